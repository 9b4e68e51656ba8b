-- What people corrected or answered while importing capital tables, to be reused for the next file.
create table capital_sheet_memory (
  body_id uuid not null references body (id),
  id uuid not null,
  -- Null for the office, whose entries apply to everybody; a reporter's apply only to that person.
  person_id uuid,
  -- "columns <hash of the header>", "file <hash of the file> <table>" or "answer <key of the question>".
  key text not null,
  value jsonb not null,
  saved_at timestamptz not null,
  primary key (body_id, id),
  unique nulls not distinct (body_id, person_id, key),
  foreign key (body_id, person_id) references person (body_id, id) on delete cascade
);
select plenum_protect('capital_sheet_memory');
