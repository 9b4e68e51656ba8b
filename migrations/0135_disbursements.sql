-- Disbursement of the lines of yearly capital plans. Amounts are million đồng. Months run from 1 to 13, where 13 is
-- January of the next year.

-- Every version of the cumulative figures of a line at the end of a month. Rows are only added.
create table disbursement (
  body_id uuid not null references body (id),
  line_id uuid not null,
  month integer not null check (month between 1 and 13),
  version integer not null,
  accepted numeric not null check (accepted >= 0),
  paid numeric not null check (paid >= 0),
  -- The part of `paid` that is an advance not yet recovered.
  advance numeric not null check (advance >= 0),
  reason text,
  document_id uuid,
  reported_by uuid,
  reported_at timestamptz not null,
  primary key (body_id, line_id, month, version),
  foreign key (body_id, line_id) references capital_line (body_id, id),
  foreign key (body_id, document_id) references document (body_id, id),
  foreign key (body_id, reported_by) references person (body_id, id),
  check (advance <= paid)
);
create index disbursement_document on disbursement (body_id, document_id);
create index disbursement_reported_by on disbursement (body_id, reported_by);
select plenum_protect('disbursement');

-- The current figures of a line as arrays indexed by month, so that any cut-off is read from one row per line.
create table disbursement_series (
  body_id uuid not null references body (id),
  line_id uuid not null,
  plan_id uuid not null,
  -- 0 for a month without a report, whose figures repeat those of the month before.
  versions integer[] not null default array_fill(0, array[13]),
  accepted numeric[] not null default array_fill(0::numeric, array[13]),
  paid numeric[] not null default array_fill(0::numeric, array[13]),
  advance numeric[] not null default array_fill(0::numeric, array[13]),
  -- What the unit undertakes to pay within each month, not cumulative; null where it registered nothing.
  registered numeric[] not null default array_fill(null::numeric, array[13]),
  primary key (body_id, line_id),
  foreign key (body_id, line_id) references capital_line (body_id, id) on delete cascade,
  foreign key (body_id, plan_id) references capital_plan (body_id, id) on delete cascade
);
create index disbursement_series_plan on disbursement_series (body_id, plan_id);
select plenum_protect('disbursement_series');

create table disbursement_schedule (
  body_id uuid not null references body (id),
  plan_id uuid not null,
  -- Thirteen cumulative percentages of the plan.
  curve jsonb not null,
  -- The day of the next month by which units report.
  due_day integer not null check (due_day between 1 and 28),
  primary key (body_id, plan_id),
  foreign key (body_id, plan_id) references capital_plan (body_id, id) on delete cascade
);
select plenum_protect('disbursement_schedule');

-- Totals as the Treasury or an office states them, to be reconciled with the sums of the projects.
create table disbursement_statement (
  body_id uuid not null references body (id),
  plan_id uuid not null,
  month integer not null check (month between 1 and 13),
  issuer text not null,
  document_id uuid,
  -- [{ scope, key, paid, percent, base }]
  totals jsonb not null,
  primary key (body_id, plan_id, month),
  foreign key (body_id, plan_id) references capital_plan (body_id, id) on delete cascade,
  foreign key (body_id, document_id) references document (body_id, id)
);
create index disbursement_statement_document on disbursement_statement (body_id, document_id);
select plenum_protect('disbursement_statement');

-- A published month freezes the figures up to it. Its sums are stored, because the plan may still change.
create table disbursement_publication (
  body_id uuid not null references body (id),
  id uuid not null,
  plan_id uuid not null,
  month integer not null check (month between 1 and 13),
  summary jsonb not null,
  projects jsonb not null,
  published_by uuid,
  published_at timestamptz not null,
  reopened_by uuid,
  reopened_at timestamptz,
  reopen_reason text,
  primary key (body_id, id),
  foreign key (body_id, plan_id) references capital_plan (body_id, id),
  foreign key (body_id, published_by) references person (body_id, id),
  foreign key (body_id, reopened_by) references person (body_id, id),
  check ((reopened_at is null) = (reopen_reason is null))
);
create index disbursement_publication_plan on disbursement_publication (body_id, plan_id);
create unique index disbursement_publication_month on disbursement_publication (body_id, plan_id, month) where reopened_at is null;
create index disbursement_publication_published_by on disbursement_publication (body_id, published_by);
create index disbursement_publication_reopened_by on disbursement_publication (body_id, reopened_by);
select plenum_protect('disbursement_publication');
