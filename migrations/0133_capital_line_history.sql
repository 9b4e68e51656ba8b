-- Finds the latest change of a line up to a version.
create index capital_line_change_line on capital_line_change (body_id, line_id, version);
