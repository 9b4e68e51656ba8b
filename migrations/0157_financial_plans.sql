-- Five-year financial plans, and the three-year plans of the budget years 2018 to 2025.
create table financial_plan (
  body_id uuid not null references body (id),
  id uuid not null,
  kind text not null check (kind in ('five_year', 'three_year')),
  first_year integer not null,
  -- The latest version of the figures; 0 before the first entry.
  version integer not null default 0,
  is_draft boolean not null default true,
  illustrative boolean not null default false,
  review text,
  general_aim text,
  specific_aims text,
  measures text,
  primary key (body_id, id),
  unique (body_id, kind, first_year)
);
select plenum_protect('financial_plan');

create table financial_version (
  body_id uuid not null references body (id),
  plan_id uuid not null,
  version integer not null,
  reason text not null,
  document_id uuid,
  file_name text,
  created_by uuid not null,
  created_at timestamptz not null,
  primary key (body_id, plan_id, version),
  foreign key (body_id, plan_id) references financial_plan (body_id, id) on delete cascade,
  foreign key (body_id, document_id) references document (body_id, id),
  foreign key (body_id, created_by) references person (body_id, id)
);
create index financial_version_document on financial_version (body_id, document_id);
create index financial_version_created_by on financial_version (body_id, created_by);
select plenum_protect('financial_version');
revoke update, delete on financial_version from plenum_app;

-- The cells that a version changed. Totals are computed, and stored only where somebody stated them.
create table financial_value (
  body_id uuid not null references body (id),
  plan_id uuid not null,
  version integer not null,
  row_code text not null,
  column_code text not null,
  -- Million đồng or per cent, by row. Null: the cell was emptied.
  value numeric,
  -- Sheet and cell of an imported file.
  place text,
  primary key (body_id, plan_id, version, row_code, column_code),
  foreign key (body_id, plan_id, version) references financial_version (body_id, plan_id, version) on delete cascade
);
select plenum_protect('financial_value');
revoke update, delete on financial_value from plenum_app;

create table financial_step (
  body_id uuid not null references body (id),
  plan_id uuid not null,
  step text not null,
  done_on date not null,
  document_id uuid,
  note text,
  primary key (body_id, plan_id, step),
  foreign key (body_id, plan_id) references financial_plan (body_id, id) on delete cascade,
  foreign key (body_id, document_id) references document (body_id, id)
);
create index financial_step_document on financial_step (body_id, document_id);
select plenum_protect('financial_step');

create table financial_scenario (
  body_id uuid not null references body (id),
  id uuid not null,
  plan_id uuid not null,
  name text not null,
  driver text not null check (driver in ('revenue', 'grdp')),
  -- Per cent a year; null follows the yearly plan.
  growth numeric,
  shortfall numeric not null check (shortfall between 0 and 100),
  primary key (body_id, id),
  unique (body_id, plan_id, name),
  foreign key (body_id, plan_id) references financial_plan (body_id, id) on delete cascade
);
select plenum_protect('financial_scenario');
