-- The steering group on disbursement, its meetings and their conclusions.

create table steering_group (
  body_id uuid primary key references body (id),
  name text not null,
  -- The decision that set it up.
  basis text,
  illustrative boolean not null default false
);
select plenum_protect('steering_group');

create table steering_member (
  body_id uuid not null references body (id),
  position integer not null,
  -- Null for a member without an account.
  person_id uuid,
  name text not null,
  title text,
  role text not null check (role in ('head', 'deputy', 'member', 'secretary')),
  area text,
  primary key (body_id, position),
  unique (body_id, person_id),
  foreign key (body_id, person_id) references person (body_id, id)
);
select plenum_protect('steering_member');

create table steering_meeting (
  body_id uuid not null references body (id),
  id uuid not null,
  title text not null,
  held_on date not null,
  starts_at text,
  place text,
  -- The plan and the cut-off that the meeting looks at; month 13 is January of the next year.
  year integer not null,
  month integer not null check (month between 1 and 13),
  chair text,
  attendance text,
  assessment text,
  -- What the meeting saw, stored at its closing.
  figures jsonb,
  closed_at timestamptz,
  illustrative boolean not null default false,
  revision integer not null default 1,
  primary key (body_id, id),
  check (closed_at is null or figures is not null)
);
select plenum_protect('steering_meeting');

create table steering_conclusion (
  body_id uuid not null references body (id),
  id uuid not null,
  meeting_id uuid not null,
  text text not null,
  task_id uuid,
  primary key (body_id, id),
  unique (body_id, task_id),
  foreign key (body_id, meeting_id) references steering_meeting (body_id, id) on delete cascade,
  foreign key (body_id, task_id) references task (body_id, id)
);
create index steering_conclusion_meeting on steering_conclusion (body_id, meeting_id);
select plenum_protect('steering_conclusion');
