-- Capital plans, financial plans and meetings of the steering group are found by name.

alter table search_entry drop constraint search_entry_kind_check;
alter table search_entry add constraint search_entry_kind_check
  check (kind in ('resolution', 'indicator', 'unit', 'document', 'task', 'project', 'conference', 'announcement', 'person',
    'capital_plan', 'financial_plan', 'steering_meeting'));
do $$
declare
  source text;
begin
  execute 'create or replace view search_source as ' || rtrim(pg_get_viewdef('search_source'::regclass), '; ') || $q$
    union all
    select c.body_id, 'capital_plan', c.id,
      case c.kind when 'yearly' then 'Kế hoạch vốn đầu tư công năm ' || c.first_year
        else 'Kế hoạch vốn đầu tư công trung hạn ' || c.first_year || '–' || c.last_year end,
      null, null, 'everybody', '{}', -c.first_year
      from capital_plan c
    union all
    select f.body_id, 'financial_plan', f.id,
      case f.kind when 'five_year' then 'Kế hoạch tài chính 5 năm ' || f.first_year || '–' || (f.first_year + 4)
        else 'Kế hoạch tài chính – ngân sách 3 năm ' || f.first_year || '–' || (f.first_year + 2) end,
      null, null, 'everybody', '{}', -f.first_year
      from financial_plan f
    union all
    select m.body_id, 'steering_meeting', m.id, m.title, null, null, 'everybody', '{}', date '1900-01-01' - m.held_on
      from steering_meeting m$q$;
  foreach source in array array['capital_plan', 'financial_plan', 'steering_meeting'] loop
    execute format('create trigger %I after insert on %I referencing new table as changed for each statement execute function search_follow(%L, ''id'')',
      source || '_found', source, source);
    execute format('create trigger %I after update on %I referencing new table as changed for each statement execute function search_follow(%L, ''id'')',
      source || '_found_anew', source, source);
    execute format('create trigger %I after delete on %I referencing old table as changed for each statement execute function search_follow(%L, ''id'')',
      source || '_lost', source, source);
  end loop;
end
$$;
