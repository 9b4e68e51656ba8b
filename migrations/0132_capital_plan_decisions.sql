-- Decisions about a capital plan: its three steps, transfers, carry-over, and exceptions to its checks. A decision
-- names a document of the register, or only its number where the document is not registered.

create table capital_plan_step (
  body_id uuid not null references body (id),
  plan_id uuid not null,
  step text not null check (step in ('opinion', 'decision', 'assignment')),
  decided_on date not null,
  document_id uuid,
  document_number text,
  note text,
  primary key (body_id, plan_id, step),
  foreign key (body_id, plan_id) references capital_plan (body_id, id) on delete cascade,
  foreign key (body_id, document_id) references document (body_id, id)
);
create index capital_plan_step_document on capital_plan_step (body_id, document_id);
select plenum_protect('capital_plan_step');

create table capital_transfer (
  body_id uuid not null references body (id),
  id uuid not null,
  plan_id uuid not null,
  reason text not null,
  state text not null default 'proposed' check (state in ('proposed', 'decided', 'rejected', 'withdrawn')),
  proposed_by uuid,
  proposed_at timestamptz not null,
  decided_on date,
  document_id uuid,
  document_number text,
  note text,
  -- The version of the plan that a decided transfer made.
  version integer,
  primary key (body_id, id),
  foreign key (body_id, plan_id) references capital_plan (body_id, id) on delete cascade,
  foreign key (body_id, proposed_by) references person (body_id, id),
  foreign key (body_id, document_id) references document (body_id, id),
  check ((state = 'decided') = (version is not null))
);
create index capital_transfer_plan on capital_transfer (body_id, plan_id);
create index capital_transfer_proposed_by on capital_transfer (body_id, proposed_by);
create index capital_transfer_document on capital_transfer (body_id, document_id);
select plenum_protect('capital_transfer');

-- Both ends share source, kind and programme, so a move changes no total.
create table capital_transfer_move (
  body_id uuid not null references body (id),
  transfer_id uuid not null,
  ordinal integer not null,
  from_project_id uuid not null,
  to_project_id uuid not null,
  source text not null,
  kind text not null,
  programme text,
  amount numeric not null check (amount > 0),
  primary key (body_id, transfer_id, ordinal),
  foreign key (body_id, transfer_id) references capital_transfer (body_id, id) on delete cascade,
  foreign key (body_id, from_project_id) references project (body_id, id),
  foreign key (body_id, to_project_id) references project (body_id, id),
  check (from_project_id <> to_project_id)
);
create index capital_transfer_move_from on capital_transfer_move (body_id, from_project_id);
create index capital_transfer_move_to on capital_transfer_move (body_id, to_project_id);
select plenum_protect('capital_transfer_move');

-- What became of a line's unpaid capital. The line keeps its plan, so the rates of its year do not change.
create table capital_carry_over (
  body_id uuid not null references body (id),
  line_id uuid not null,
  carried numeric not null check (carried >= 0),
  cancelled numeric not null check (cancelled >= 0),
  carry_case text,
  payable_until date,
  decided_on date not null,
  document_id uuid,
  document_number text,
  primary key (body_id, line_id),
  foreign key (body_id, line_id) references capital_line (body_id, id),
  foreign key (body_id, document_id) references document (body_id, id),
  check ((carried > 0) = (carry_case is not null))
);
create index capital_carry_over_document on capital_carry_over (body_id, document_id);
select plenum_protect('capital_carry_over');

-- Findings are computed, not stored. Their key contains the facts found, so an explanation lapses when those change.
create table capital_explanation (
  body_id uuid not null references body (id),
  plan_id uuid not null,
  finding_key text not null,
  text text not null,
  document_id uuid,
  made_by uuid,
  made_at timestamptz not null,
  primary key (body_id, plan_id, finding_key),
  foreign key (body_id, plan_id) references capital_plan (body_id, id) on delete cascade,
  foreign key (body_id, document_id) references document (body_id, id),
  foreign key (body_id, made_by) references person (body_id, id)
);
create index capital_explanation_document on capital_explanation (body_id, document_id);
create index capital_explanation_made_by on capital_explanation (body_id, made_by);
select plenum_protect('capital_explanation');
