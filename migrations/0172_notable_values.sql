-- The coverage of a total counts plain figures by the total's number of units, and reads only these (queries/coverage.ts).
create index indicator_value_notable on indicator_value (body_id, indicator_id, period)
  where superseded_at is null and (value is null or kind = 'estimate' or vintage = 'estimate' or source_start is not null);
