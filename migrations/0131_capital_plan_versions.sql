-- Versions of a capital plan: every change of its amounts, with the reason and the values before and after.

-- The line's class in the order of allotment.
alter table capital_line add column priority text;
-- The last day on which carried-over capital can be paid; null means 31 December of the plan's year.
alter table capital_line add column payable_until date;

create table capital_plan_version (
  body_id uuid not null references body (id),
  plan_id uuid not null,
  version integer not null,
  kind text not null check (kind in ('created', 'totals', 'lines', 'transfer', 'carry_over')),
  reason text,
  document_id uuid,
  -- The decided totals after this version, [{ source, assigned, added }]; null where they did not change.
  totals jsonb,
  changed_lines integer not null default 0,
  made_by uuid,
  made_at timestamptz not null,
  primary key (body_id, plan_id, version),
  foreign key (body_id, plan_id) references capital_plan (body_id, id) on delete cascade,
  foreign key (body_id, document_id) references document (body_id, id),
  foreign key (body_id, made_by) references person (body_id, id)
);
create index capital_plan_version_document on capital_plan_version (body_id, document_id);
create index capital_plan_version_made_by on capital_plan_version (body_id, made_by);
select plenum_protect('capital_plan_version');

-- A line as it was in version N is its latest change up to N. The line itself may have been removed since.
create table capital_line_change (
  body_id uuid not null references body (id),
  plan_id uuid not null,
  version integer not null,
  line_id uuid not null,
  project_id uuid not null,
  source text not null,
  kind text not null,
  programme text,
  -- The amounts before are null for a new line, those after for a removed one.
  old_assigned numeric,
  old_added numeric,
  old_adjusted numeric,
  old_priority text,
  assigned numeric,
  added numeric,
  adjusted numeric,
  priority text,
  primary key (body_id, plan_id, version, line_id),
  foreign key (body_id, plan_id, version) references capital_plan_version (body_id, plan_id, version) on delete cascade,
  foreign key (body_id, project_id) references project (body_id, id)
);
create index capital_line_change_project on capital_line_change (body_id, project_id);
select plenum_protect('capital_line_change');
