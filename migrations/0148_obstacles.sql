-- What holds a project up. Who removes it, until when, extensions and completion belong to its task.

create table obstacle (
  body_id uuid not null references body (id),
  id uuid not null,
  project_id uuid not null,
  cause text not null,
  text text not null,
  since_on date not null,
  -- Null until the office assigns it.
  task_id uuid,
  -- Only for an obstacle that ended without a completed task.
  closed_on date,
  closing_note text,
  illustrative boolean not null default false,
  raised_by uuid,
  raised_at timestamptz not null,
  primary key (body_id, id),
  unique (body_id, task_id),
  foreign key (body_id, project_id) references project (body_id, id) on delete cascade,
  foreign key (body_id, task_id) references task (body_id, id),
  foreign key (body_id, raised_by) references person (body_id, id),
  check ((closed_on is null) = (closing_note is null))
);
create index obstacle_project on obstacle (body_id, project_id);
create index obstacle_raised_by on obstacle (body_id, raised_by);
select plenum_protect('obstacle');
