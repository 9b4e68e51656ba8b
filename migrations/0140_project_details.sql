-- What a project needs from its policy decision to its settlement. Amounts are million đồng.

alter table project drop constraint project_status_check;
alter table project add constraint project_status_check check (status in (
  'idea', 'appraisal', 'preparing', 'approved', 'budgeted', 'building', 'finished', 'settled', 'closed', 'paused', 'stopped', 'rejected'));

alter table project add column size text;
alter table project add column latitude numeric check (latitude between -90 and 90);
alter table project add column longitude numeric check (longitude between -180 and 180);
alter table project add column managed_by text;
alter table project add column national_criterion text;
-- True where investment_group was computed and not stated; it then follows the cost, the field class and the date.
alter table project add column is_group_computed boolean not null default false;
alter table project add column is_public boolean not null default false;

alter table project add column photo_file_id uuid;
alter table project add column photo_alt text;
alter table project add foreign key (body_id, photo_file_id) references file (body_id, id);
create index project_photo_file on project (body_id, photo_file_id);

alter table project_milestone add column forecast_on date;

-- The sources of capital as decided for the whole project.
create table project_source (
  body_id uuid not null references body (id),
  project_id uuid not null,
  source text not null,
  -- Null where the decision names the source without an amount.
  amount numeric check (amount >= 0),
  primary key (body_id, project_id, source),
  foreign key (body_id, project_id) references project (body_id, id)
);
select plenum_protect('project_source');

create table project_decision (
  body_id uuid not null references body (id),
  id uuid not null,
  project_id uuid not null,
  kind text not null,
  decider text not null,
  decided_on date not null,
  -- The number of a document that is not in the register.
  symbol text,
  document_id uuid,
  amount numeric check (amount >= 0),
  note text,
  primary key (body_id, id),
  foreign key (body_id, project_id) references project (body_id, id),
  foreign key (body_id, document_id) references document (body_id, id)
);
create index project_decision_project on project_decision (body_id, project_id);
create index project_decision_document on project_decision (body_id, document_id);
select plenum_protect('project_decision');

-- The decision that a project is waiting for.
create table project_next_decision (
  body_id uuid not null references body (id),
  project_id uuid not null,
  subject text not null,
  decider text not null,
  due_on date,
  -- [{ name, amount, note }]
  options jsonb not null,
  document_id uuid,
  primary key (body_id, project_id),
  foreign key (body_id, project_id) references project (body_id, id),
  foreign key (body_id, document_id) references document (body_id, id)
);
create index project_next_decision_document on project_next_decision (body_id, document_id);
select plenum_protect('project_next_decision');

create table project_link (
  body_id uuid not null references body (id),
  id uuid not null,
  project_id uuid not null,
  target_id uuid,
  document_id uuid,
  primary key (body_id, id),
  unique nulls not distinct (body_id, project_id, target_id, document_id),
  foreign key (body_id, project_id) references project (body_id, id),
  foreign key (body_id, target_id) references target (body_id, id) on delete cascade,
  foreign key (body_id, document_id) references document (body_id, id) on delete cascade,
  check (num_nonnulls(target_id, document_id) = 1)
);
create index project_link_target on project_link (body_id, target_id);
create index project_link_document on project_link (body_id, document_id);
select plenum_protect('project_link');
