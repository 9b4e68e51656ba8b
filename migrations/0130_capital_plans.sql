-- Capital plans: how much public money each project gets, by source and year. Amounts are million đồng with up to six
-- decimals, that is exact to the đồng.

alter table project add column sector text;
alter table project add column field_class text;
-- The day of the investment policy decision; it selects the law by which the group is computed.
alter table project add column decided_on date;

create table capital_plan (
  body_id uuid not null references body (id),
  id uuid not null,
  kind text not null check (kind in ('medium_term', 'yearly')),
  first_year integer not null,
  last_year integer not null,
  -- Counts the changes of the plan's amounts; each has a reason.
  version integer not null default 1,
  illustrative boolean not null default false,
  created_by uuid,
  created_at timestamptz not null,
  primary key (body_id, id),
  unique (body_id, kind, first_year),
  foreign key (body_id, created_by) references person (body_id, id),
  check (case kind when 'yearly' then last_year = first_year else last_year > first_year end)
);
create index capital_plan_created_by on capital_plan (body_id, created_by);
select plenum_protect('capital_plan');

-- The decided total of a source. What its lines do not use up is capital not yet divided.
create table capital_plan_source (
  body_id uuid not null references body (id),
  plan_id uuid not null,
  source text not null,
  -- By the Prime Minister.
  assigned numeric not null check (assigned >= 0),
  -- By the province, on top of that.
  added numeric not null check (added >= 0),
  primary key (body_id, plan_id, source),
  foreign key (body_id, plan_id) references capital_plan (body_id, id) on delete cascade
);
select plenum_protect('capital_plan_source');

create table capital_line (
  body_id uuid not null references body (id),
  id uuid not null,
  plan_id uuid not null,
  project_id uuid not null,
  source text not null,
  kind text not null check (kind in ('current', 'carried_over', 'other')),
  -- Marks the line as money of a national target programme, which is therefore always a subset of its source.
  programme text,
  assigned numeric not null default 0 check (assigned >= 0),
  added numeric not null default 0 check (added >= 0),
  -- The sum of later increases and decreases.
  adjusted numeric not null default 0,
  -- The latest cumulative figures, copied from the monthly reports so that lists and checks need not read those.
  accepted numeric not null default 0,
  paid numeric not null default 0,
  advance numeric not null default 0,
  -- Their month; 13 is January of the next year. Null before the first report.
  reported_month integer check (reported_month between 1 and 13),
  primary key (body_id, id),
  unique nulls not distinct (body_id, plan_id, project_id, source, kind, programme),
  foreign key (body_id, plan_id) references capital_plan (body_id, id) on delete cascade,
  foreign key (body_id, project_id) references project (body_id, id),
  check (assigned + added + adjusted >= 0)
);
create index capital_line_project on capital_line (body_id, project_id);
select plenum_protect('capital_line');
