-- How a body publishes its projects as open data (OC4IDS).
create table open_data_settings (
  body_id uuid primary key references body (id),
  -- Registered with the Open Contracting Partnership; null until then.
  project_prefix text,
  license_url text
);
select plenum_protect('open_data_settings');
