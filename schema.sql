-- Generated from migrations/ by "npm run generate". Do not edit.

CREATE OR REPLACE FUNCTION public.add_to_totals(in_body uuid, INOUT indicators uuid[], INOUT units uuid[], INOUT periods text[], amounts numeric[], counts integer[])
 RETURNS record
 LANGUAGE plpgsql
 SET jit TO 'off'
 SET enable_seqscan TO 'off'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
begin
  with recursive above (i, u, p, amount, n) as (
    select i, u, p, sum(amount), sum(n) from unnest(indicators, units, periods, amounts, counts) as given (i, u, p, amount, n)
    group by i, u, p having sum(amount) <> 0 or sum(n) <> 0
    union all
    select b.i, o.parent_id, b.p, b.amount, b.n from above b
    cross join lateral (select o.parent_id from org_unit o where o.body_id = in_body and o.id = b.u limit 1) as o
    where o.parent_id is not null and (
      select true from indicator_value v where v.body_id = in_body and v.indicator_id = b.i and v.unit_id = b.u and v.period = b.p
        and v.superseded_at is null and v.kind <> 'forecast' and v.value is not null limit 1) is null),
  made as (
    select m.i, m.u, m.p, trim_scale(coalesce(t.total, 0) + m.amount) as total, coalesce(t.unit_count, 0) + m.n as unit_count, t.place
    from (select i, u, p, sum(amount) as amount, sum(n)::int as n from above group by i, u, p having sum(amount) <> 0 or sum(n) <> 0) as m
    left join lateral (select t.total, t.unit_count, t.ctid as place from unit_total t where t.body_id = in_body and t.indicator_id = m.i and t.unit_id = m.u
      and t.period = m.p and t.hierarchy_id = main_hierarchy() limit 1) as t on true),
  gone as (
    delete from unit_total t where t.ctid = any (array(select m.place from made m where m.unit_count <= 0))
    returning t.indicator_id, t.unit_id, t.period),
  kept as (
    insert into unit_total (body_id, hierarchy_id, indicator_id, unit_id, period, total, unit_count)
    select in_body, main_hierarchy(), i, u, p, total, unit_count from made where unit_count > 0
    on conflict (body_id, indicator_id, unit_id, period, hierarchy_id) do update set total = excluded.total, unit_count = excluded.unit_count
    returning indicator_id, unit_id, period)
  select coalesce(array_agg(indicator_id), '{}'), coalesce(array_agg(unit_id), '{}'), coalesce(array_agg(period), '{}')
  into indicators, units, periods from (select * from gone union all select * from kept) as different;
end
$function$;

CREATE OR REPLACE FUNCTION public.event_words(body_id uuid, actor_name text, verb text, data jsonb)
 RETURNS tsvector
 LANGUAGE plpgsql
 IMMUTABLE PARALLEL SAFE COST 10000
AS $function$
declare
  said text := regexp_replace(left(data::text, 20000), '\\[nrtbf"]|"\w+": |[0-9a-f]{8}-[0-9a-f-]{27}|[0-9a-f]{40,}', ' ', 'g');
  folded text := lower(translate(regexp_replace(normalize(actor_name || ' ' || said, NFD), '[\u0300-\u036f]+', '', 'g'), 'đĐ', 'dd'));
begin
  return array_to_tsvector(array(
    select distinct left(word, 60) from unnest(string_to_array(regexp_replace(folded, '[^a-z0-9]+', ' ', 'g'), ' ')) as word
    where word <> '') || array['=' || verb, '@' || body_id]);
end
$function$;

CREATE OR REPLACE FUNCTION public.figure_place(vintage text, kind text)
 RETURNS integer
 LANGUAGE sql
 IMMUTABLE
AS $function$
  select 2 * case vintage when 'final' then 0 when 'provisional' then 1 else 2 end + case kind when 'actual' then 0 else 1 end
$function$;

CREATE OR REPLACE FUNCTION public.figure_stays()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  raise exception 'a figure keeps its indicator, unit and author' using errcode = 'restrict_violation';
end
$function$;

CREATE OR REPLACE FUNCTION public.figures_refer()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  insert into indicator_with_figures select distinct body_id, indicator_id from written order by 1, 2 on conflict do nothing;
  insert into unit_with_figures select distinct body_id, unit_id from written order by 1, 2 on conflict do nothing;
  insert into person_with_figures select distinct body_id, reported_by from written where reported_by is not null order by 1, 2 on conflict do nothing;
  return null;
end
$function$;

CREATE OR REPLACE FUNCTION public.file_content(body_id uuid, file_id uuid, content bytea)
 RETURNS bytea
 LANGUAGE sql
 STABLE
AS $function$
  select coalesce($3, (
    select string_agg(piece.content, ''::bytea order by piece.ordinal)
    from file_piece piece
    where piece.body_id = $1 and piece.file_id = $2))
$function$;

CREATE OR REPLACE FUNCTION public.find_events(sought tsquery, below bigint, wanted integer, of_actor uuid, of_verbs text[], of_type text, of_object text, since timestamp with time zone, until timestamp with time zone)
 RETURNS SETOF bigint
 LANGUAGE plpgsql
 STABLE SECURITY DEFINER
 SET search_path TO 'public'
 SET enable_seqscan TO 'off'
AS $function$
#variable_conflict use_column
declare
  me constant uuid := plenum_body();
  top constant bigint := least(below, (select h.seq + 1 from event_head h where h.body_id = me));
  near constant bigint := top - 500;
  met integer;
begin
  return query select e.seq from (
      select * from event where event.body_id = me and event.seq < top and event.seq >= near order by event.seq desc limit 500) as e
    where (of_actor is null or e.actor_id = of_actor) and (of_verbs is null or e.verb = any (of_verbs))
      and (of_type is null or e.object_type = of_type) and (of_object is null or e.object_id = of_object)
      and (since is null or e.at >= since) and (until is null or e.at < until)
      and event_words(e.body_id, e.actor_name, e.verb, e.data) @@ sought
    order by e.seq desc limit wanted;
  get diagnostics met = row_count;
  if met = wanted then return; end if;
  return query select e.seq from event e
    where event_words(e.body_id, e.actor_name, e.verb, e.data) @@ (sought && cast('''@' || me || '''' as tsquery))
      and e.body_id = me and e.seq < near
      and (of_actor is null or e.actor_id = of_actor) and (of_verbs is null or e.verb = any (of_verbs))
      and (of_type is null or e.object_type = of_type) and (of_object is null or e.object_id = of_object)
      and (since is null or e.at >= since) and (until is null or e.at < until)
    order by e.seq desc limit wanted - met;
end
$function$;
revoke execute on function find_events(tsquery,bigint,integer,uuid,text[],text,text,timestamp with time zone,timestamp with time zone) from public;
grant execute on function find_events(tsquery,bigint,integer,uuid,text[],text,text,timestamp with time zone,timestamp with time zone) to plenum_app;

CREATE OR REPLACE FUNCTION public.formula_divide(a numeric, b numeric)
 RETURNS numeric
 LANGUAGE sql
 IMMUTABLE
AS $function$
  select round(round(a, greatest(60, scale(a))) / nullif(b, 0), 24)
$function$;

CREATE OR REPLACE FUNCTION public.formula_refs(formula jsonb)
 RETURNS TABLE(key text, input_id uuid, years_back integer, periods_back integer)
 LANGUAGE sql
 IMMUTABLE
AS $function$
  select distinct r ->> 'indicatorId' || ' ' || coalesce(r ->> 'yearsBack', '0') || ' ' || coalesce(r ->> 'periodsBack', '0'),
    (r ->> 'indicatorId')::uuid, coalesce((r ->> 'yearsBack')::int, 0), coalesce((r ->> 'periodsBack')::int, 0)
  from jsonb_path_query(formula, 'strict $.** ? (@.op == "ref")') as r
$function$;

CREATE OR REPLACE FUNCTION public.formula_sql(formula jsonb, keys text[])
 RETURNS text
 LANGUAGE plpgsql
 IMMUTABLE
AS $function$
declare
  op text := formula ->> 'op';
begin
  return case op
    when 'number' then quote_literal((formula ->> 'value')::numeric) || '::numeric'
    when 'ref' then 's' || array_position(keys, formula ->> 'indicatorId' || ' ' || coalesce(formula ->> 'yearsBack', '0') || ' '
      || coalesce(formula ->> 'periodsBack', '0')) || '.value'
    when 'neg' then '(-' || formula_sql(formula -> 'of', keys) || ')'
    when '/' then 'formula_divide(' || formula_sql(formula -> 'left', keys) || ', ' || formula_sql(formula -> 'right', keys) || ')'
    when '+' then '(' || formula_sql(formula -> 'left', keys) || ' + ' || formula_sql(formula -> 'right', keys) || ')'
    when '-' then '(' || formula_sql(formula -> 'left', keys) || ' - ' || formula_sql(formula -> 'right', keys) || ')'
    when '*' then '(' || formula_sql(formula -> 'left', keys) || ' * ' || formula_sql(formula -> 'right', keys) || ')'
  end;
end
$function$;

CREATE OR REPLACE FUNCTION public.gather_unit_reports(of_body uuid, periods text[], units uuid[])
 RETURNS void
 LANGUAGE plpgsql
AS $function$
begin
  -- Two who ask for figures at once: the second sees what the first has asked for.
  perform pg_advisory_xact_lock(hashtext('unit_report'), hashtext(of_body::text));
  with asked as (select distinct a.period, a.unit_id from unnest(periods, units) as a (period, unit_id)),
  line as (
    select a.period, a.unit_id, d.due_on from asked a
    join org_unit u on u.body_id = of_body and u.id = a.unit_id and u.parent_id is not null
    join report_due d on d.body_id = of_body and d.unit_id = a.unit_id and d.period = a.period
    union all
    select a.period, a.unit_id, d.due_on from org_unit r
    join report_due d on d.body_id = of_body and d.unit_id = r.id and d.period = any(periods)
    join indicator i on i.body_id = of_body and i.id = d.indicator_id
    join asked a on a.period = d.period and a.unit_id = coalesce(i.owner_unit_id, d.unit_id)
    where r.body_id = of_body and r.parent_id is null),
  owed as (select period, unit_id, min(due_on) as first, max(due_on) as last, count(*) as figures from line group by 1, 2),
  gone as (
    delete from unit_report r using asked a where r.body_id = of_body and r.period = a.period and r.unit_id = a.unit_id
      and not exists (select from owed o where o.period = a.period and o.unit_id = a.unit_id))
  insert into unit_report as r (body_id, period, unit_id, due_on, last_due_on, figures)
  select of_body, period, unit_id, first, last, figures from owed
  on conflict (body_id, period, unit_id) do update
    set due_on = excluded.due_on, last_due_on = excluded.last_due_on, figures = excluded.figures
    where (r.due_on, r.last_due_on, r.figures) is distinct from (excluded.due_on, excluded.last_due_on, excluded.figures);
end
$function$;

CREATE OR REPLACE FUNCTION public.indicator_making_passes()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  insert into indicator_making_past values (old.body_id, old.id, old.unit_aggregation, old.time_aggregation, old.ratio_scale,
    old.weight_indicator_id, old.numerator_indicator_id, old.denominator_indicator_id, old.formula, plenum_now())
  on conflict do nothing;
  return new;
end
$function$;

CREATE OR REPLACE FUNCTION public.indicator_owner_gathered()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  perform gather_unit_reports(new.body_id, array_agg(p.period), array_agg(p.unit_id)) from (
    select d.period, o.id as unit_id from report_due d
    join org_unit r on r.body_id = d.body_id and r.id = d.unit_id and r.parent_id is null
    cross join lateral (values (coalesce(old.owner_unit_id, r.id)), (coalesce(new.owner_unit_id, r.id))) o (id)
    where d.body_id = new.body_id and d.indicator_id = new.id) p having count(*) > 0;
  return null;
end
$function$;

CREATE OR REPLACE FUNCTION public.indicator_totals()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
declare
  one record;
begin
  for one in
    select a.body_id, array_agg(a.id) as ids from after_change a join before_change b on b.body_id = a.body_id and b.id = a.id
    where (a.unit_aggregation, a.ratio_scale, a.weight_indicator_id, a.numerator_indicator_id, a.denominator_indicator_id, a.formula)
      is distinct from (b.unit_aggregation, b.ratio_scale, b.weight_indicator_id, b.numerator_indicator_id, b.denominator_indicator_id, b.formula)
    group by a.body_id
  loop
    perform restate_indicators(one.body_id, one.ids);
  end loop;
  return null;
end
$function$;

CREATE OR REPLACE FUNCTION public.indicator_value_totals()
 RETURNS trigger
 LANGUAGE plpgsql
 SET jit TO 'off'
 SET enable_seqscan TO 'off'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
declare
  one record;
  -- Of the indicators written those that something is made of, and of these the plain sums.
  used uuid[];
  sums uuid[];
  i uuid[];
  u uuid[];
  p text[];
  amounts numeric[];
  counts int[];
begin
  for one in
    select w.body_id, array_agg(distinct w.indicator_id) as ids, array_agg(distinct w.period) as periods from written w group by w.body_id
  loop
    perform take_turn(one.body_id, one.ids, one.periods);
    select coalesce(array_agg(d.id) filter (where only_adds_up(d)), '{}'), array_agg(d.id) into sums, used from indicator d
    where d.body_id = one.body_id and d.id = any (one.ids)
      and (d.unit_aggregation <> 'none' or exists (select from indicator_feed f where f.body_id = d.body_id and f.input_id = d.id));
    continue when used is null;
    with cell as (
      select w.indicator_id, w.unit_id, w.period, array_agg(w.id) as written_ids from written w
      where w.body_id = one.body_id and w.indicator_id = any (sums) and w.kind <> 'forecast' group by w.indicator_id, w.unit_id, w.period),
    figure as (
      -- The best vintage stands: the smallest of these pairs.
      select c.*, f.before, f.now from cell c cross join lateral (
        select (min(array[v.place, v.before]) filter (where v.before is not null))[2] as before,
          (min(array[v.place, v.value]) filter (where v.value is not null))[2] as now
        from (
          select figure_place(v.vintage, v.kind)::numeric as place, v.value, case when v.id <> all (c.written_ids) then v.value when v.version > 1 then (
            -- The order leaves the planner the one index that ends with the version.
            select past.value from indicator_value past where past.body_id = one.body_id and past.indicator_id = c.indicator_id
              and past.unit_id = c.unit_id and past.period = c.period and past.kind = v.kind and past.vintage = v.vintage
              and past.version < v.version order by past.version desc limit 1) end as before
          from indicator_value v
          where v.body_id = one.body_id and v.indicator_id = c.indicator_id and v.unit_id = c.unit_id and v.period = c.period
            and v.superseded_at is null and v.kind <> 'forecast') as v) as f)
    select array_agg(f.indicator_id), array_agg(o.parent_id), array_agg(f.period),
      array_agg(coalesce(f.now, t.total, 0) - coalesce(f.before, t.total, 0)),
      array_agg(case when f.now is not null then 1 else coalesce(t.unit_count, 0) end - case when f.before is not null then 1 else coalesce(t.unit_count, 0) end)
    into i, u, p, amounts, counts from figure f
    cross join lateral (select o.parent_id from org_unit o where o.body_id = one.body_id and o.id = f.unit_id limit 1) as o
    -- Without a figure of its own a unit gives what those below it add up to.
    left join lateral (select t.total, t.unit_count from unit_total t where (f.now is null or f.before is null) and t.body_id = one.body_id
      and t.indicator_id = f.indicator_id and t.unit_id = f.unit_id and t.period = f.period and t.hierarchy_id = main_hierarchy() limit 1) as t on true
    where o.parent_id is not null;
    select * into i, u, p from add_to_totals(one.body_id, i, u, p, amounts, counts);
    select i || array_agg(n.indicator_id), u || array_agg(n.unit_id), p || array_agg(n.period) into i, u, p
    from (select distinct w.indicator_id, w.unit_id, w.period from written w where w.body_id = one.body_id and w.indicator_id = any (used)) as n;
    perform restate_cells(one.body_id, null, null, i, u, p, in_added => sums);
  end loop;
  return null;
end
$function$;

CREATE OR REPLACE FUNCTION public.indicators_reached(in_body uuid, in_ids uuid[])
 RETURNS TABLE(id uuid, rank integer)
 LANGUAGE sql
 STABLE
AS $function$
  with recursive reached (id, rank) as (
    select distinct r, 0 from unnest(in_ids) r
    union
    -- Rings are refused when they are made; the bound keeps a mistake from running for ever.
    select f.indicator_id, reached.rank + 1 from reached
    join indicator_feed f on f.body_id = in_body and f.input_id = reached.id where reached.rank < 64)
  select r.id, max(r.rank) from reached r group by r.id
$function$;

CREATE OR REPLACE FUNCTION public.main_hierarchy()
 RETURNS uuid
 LANGUAGE sql
 IMMUTABLE
AS $function$ select '00000000-0000-0000-0000-000000000000'::uuid $function$;

CREATE OR REPLACE FUNCTION public.new_indicator_totals()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
declare
  one record;
begin
  for one in
    select body_id, array_agg(id) as ids from written where formula is not null or numerator_indicator_id is not null group by body_id
  loop
    perform restate_indicators(one.body_id, one.ids);
  end loop;
  return null;
end
$function$;

CREATE OR REPLACE FUNCTION public.only_adds_up(made indicator)
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE
AS $function$
  select made.unit_aggregation = 'sum' and made.formula is null
$function$;

CREATE OR REPLACE FUNCTION public.org_unit_totals()
 RETURNS trigger
 LANGUAGE plpgsql
 SET jit TO 'off'
 SET enable_seqscan TO 'off'
AS $function$
declare
  one record;
  sums uuid[];
  i uuid[];
  u uuid[];
  p text[];
  amounts numeric[];
  counts int[];
  anew_i uuid[];
  anew_u uuid[];
  anew_p text[];
begin
  for one in
    select a.body_id, array_agg(a.id) as ids, array_agg(b.parent_id) as from_units, array_agg(a.parent_id) as to_units from after_change a
    join before_change b on b.body_id = a.body_id and b.id = a.id and b.parent_id is distinct from a.parent_id group by a.body_id
  loop
    perform take_all_turns(one.body_id);
    select coalesce(array_agg(d.id), '{}') into sums from indicator d where d.body_id = one.body_id and only_adds_up(d);
    with given as (
      -- The unit's own figure, else what those below it add up to.
      select distinct on (c.unit_id, c.indicator_id, c.period) c.* from (
        select v.unit_id, v.indicator_id, v.period, v.value, 1 as n, figure_place(v.vintage, v.kind) as place from indicator_value v
        where v.body_id = one.body_id and v.unit_id = any (one.ids) and v.superseded_at is null and v.kind <> 'forecast' and v.value is not null
        union all
        select t.unit_id, t.indicator_id, t.period, t.total, t.unit_count, 100 from unit_total t
        where t.body_id = one.body_id and t.unit_id = any (one.ids) and t.hierarchy_id = main_hierarchy()) as c
      where c.indicator_id = any (sums) order by c.unit_id, c.indicator_id, c.period, c.place)
    select array_agg(indicator_id), array_agg(unit_id), array_agg(period), array_agg(amount), array_agg(n) into i, u, p, amounts, counts from (
      select g.indicator_id, s.unit_id, g.period, sum(s.sign * g.value) as amount, sum(s.sign * g.n)::int as n
      from given g join unnest(one.ids, one.from_units, one.to_units) as m (id, from_unit, to_unit) on m.id = g.unit_id
      cross join lateral (values (m.from_unit, -1), (m.to_unit, 1)) as s (unit_id, sign)
      where s.unit_id is not null group by g.indicator_id, s.unit_id, g.period) as moved;
    select * into i, u, p from add_to_totals(one.body_id, i, u, p, amounts, counts);
    select coalesce(array_agg(cell.indicator_id), '{}'), coalesce(array_agg(cell.unit_id), '{}'), coalesce(array_agg(cell.period), '{}')
    into anew_i, anew_u, anew_p from (
      select distinct c.indicator_id, s.unit_id, c.period
      from indicator d
      cross join unnest(one.ids, one.from_units, one.to_units) as m (id, from_unit, to_unit)
      cross join lateral (
        select v.indicator_id, v.period from indicator_value v
        where v.body_id = one.body_id and v.unit_id = m.id and v.indicator_id = d.id and v.superseded_at is null
        union select t.indicator_id, t.period from unit_total t where t.body_id = one.body_id and t.unit_id = m.id and t.indicator_id = d.id) as c
      cross join lateral (values (m.from_unit), (m.to_unit)) as s (unit_id)
      where d.body_id = one.body_id and d.unit_aggregation <> 'none' and not only_adds_up(d) and s.unit_id is not null) as cell;
    perform restate_cells(one.body_id, null, null, i, u, p, anew_i, anew_u, anew_p, in_added => sums);
  end loop;
  return null;
end
$function$;

CREATE OR REPLACE FUNCTION public.own_figure(in_body uuid, in_indicator uuid, in_unit uuid, in_period text)
 RETURNS TABLE(value numeric, numerator numeric, denominator numeric, reported_at timestamp with time zone)
 LANGUAGE sql
 STABLE
AS $function$
  select v.value, v.numerator, v.denominator, v.reported_at from indicator_value v
  where v.body_id = in_body and v.indicator_id = in_indicator and v.unit_id = in_unit and v.period = in_period
    and v.superseded_at is null and v.kind <> 'forecast' and v.value is not null
  order by array_position('{final,provisional,estimate}', v.vintage), array_position('{actual,estimate}', v.kind) limit 1
$function$;

CREATE OR REPLACE FUNCTION public.period_end(code text)
 RETURNS date
 LANGUAGE sql
 IMMUTABLE
AS $function$
  select (make_date(case when code like '%/%' then right(code, 4) else left(code, 4) end::int, case
    when code ~ '-H' then 6 * right(code, 1)::int when code ~ '-Q' then 3 * right(code, 1)::int
    when code ~ 'M$' then substring(code from '-(\d+)M')::int when code ~ '-' then right(code, 2)::int else 12 end, 1)
    + interval '1 month - 1 day')::date
$function$;

CREATE OR REPLACE FUNCTION public.plenum_body()
 RETURNS uuid
 LANGUAGE sql
 STABLE PARALLEL SAFE
AS $function$
  select nullif(current_setting('plenum.body', true), '')::uuid
$function$;

CREATE OR REPLACE FUNCTION public.plenum_end_proceedings()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
declare
  ended timestamptz := coalesce(
    (select break_started_at from hall where body_id = new.body_id and conference_id = new.id),
    new.closed_at, new.cancelled_at);
  items uuid[] := array(select id from agenda_item where body_id = new.body_id and conference_id = new.id);
begin
  update item_stage set ended_at = ended
    where body_id = new.body_id and agenda_item_id = any (items) and ended_at is null;
  update speech set ended_at = ended
    where body_id = new.body_id and agenda_item_id = any (items) and started_at is not null and ended_at is null;
  delete from hall where body_id = new.body_id and conference_id = new.id;
  return null;
end $function$;

CREATE OR REPLACE FUNCTION public.plenum_millions(dong numeric)
 RETURNS numeric
 LANGUAGE sql
 IMMUTABLE
AS $function$
  select trim_scale(dong * 0.000001)
$function$;

CREATE OR REPLACE FUNCTION public.plenum_now()
 RETURNS timestamp with time zone
 LANGUAGE sql
 STABLE
AS $function$
  select coalesce(nullif(current_setting('plenum.now', true), '')::timestamptz, now())
$function$;

CREATE OR REPLACE FUNCTION public.plenum_protect(table_name text)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
begin
  execute format('alter table %I enable row level security', table_name);
  execute format('alter table %I force row level security', table_name);
  execute format('create policy body on %I to plenum_app using (body_id = (select plenum_body())) with check (body_id = (select plenum_body()))', table_name);
  execute format('create policy owner on %I to %I using (true) with check (true)', table_name, current_user);
  execute format('grant select, insert, update, delete on %I to plenum_app', table_name);
end
$function$;

CREATE OR REPLACE FUNCTION public.report_due_gathered()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
declare
  one record;
begin
  for one in
    select c.body_id, array_agg(c.period) as periods, array_agg(c.answers) as units from (
      select distinct d.body_id, d.period,
        case when u.parent_id is null then coalesce(i.owner_unit_id, d.unit_id) else d.unit_id end as answers
      from changed d join org_unit u on u.body_id = d.body_id and u.id = d.unit_id
      join indicator i on i.body_id = d.body_id and i.id = d.indicator_id) c
    group by c.body_id
  loop
    perform gather_unit_reports(one.body_id, one.periods, one.units);
  end loop;
  return null;
end
$function$;

CREATE OR REPLACE FUNCTION public.restate_cells(in_body uuid, in_only uuid[], in_hierarchies uuid[], changed_i uuid[], changed_u uuid[], changed_p text[], target_i uuid[] DEFAULT '{}'::uuid[], target_u uuid[] DEFAULT '{}'::uuid[], target_p text[] DEFAULT '{}'::text[], in_added uuid[] DEFAULT '{}'::uuid[])
 RETURNS void
 LANGUAGE plpgsql
 SET jit TO 'off'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
declare
  hierarchies uuid[] := in_hierarchies;
  ids uuid[];
  ranks int[];
  ways uuid[];
  here uuid;
  one uuid;
  at_i uuid[];
  at_u uuid[];
  at_p text[];
begin
  select array_agg(r.id), array_agg(r.rank) into ids, ranks from indicators_reached(in_body, coalesce(in_only, changed_i || target_i)) r;
  if hierarchies is null then
    select array[main_hierarchy()] || coalesce(array_agg(id order by id), '{}') into hierarchies from unit_hierarchy where body_id = in_body;
  end if;
  if ids is null or ids <@ in_added and hierarchies = array[main_hierarchy()] then
    return;
  end if;
  perform take_turn(in_body, coalesce(in_only, changed_i || target_i), changed_p || target_p);
  for rank_now in 0 .. (select max(r) from unnest(ranks) r) loop
    select array_agg(d.id) into ways from unnest(ids, ranks) as r (id, rank) join indicator d on d.body_id = in_body and d.id = r.id
      where r.rank = rank_now and d.unit_aggregation <> 'none' and d.numerator_indicator_id is null;
    if ways is not null then
      foreach here in array hierarchies loop
        select coalesce(array_agg(i), '{}'), coalesce(array_agg(u), '{}'), coalesce(array_agg(p), '{}') into at_i, at_u, at_p from (
          select below.i, a.unit_id as u, below.p from (
            select c.i, c.u, c.p from unnest(changed_i, changed_u, changed_p) as c (i, u, p)
            where c.i = any (ways) and not (here = main_hierarchy() and c.i = any (in_added))
            union all
            -- A changed weight moves the mean it weighs.
            select d.id, c.u, c.p from unnest(changed_i, changed_u, changed_p) as c (i, u, p)
            join indicator d on d.body_id = in_body and d.weight_indicator_id = c.i and d.id = any (ways)) as below
          cross join lateral units_above(in_body, here, below.u, below.p) a
          union
          select t.i, t.u, t.p from unnest(target_i, target_u, target_p) as t (i, u, p) where t.i = any (ways)) as above;
        while cardinality(at_i) > 0 loop
          select * into at_i, at_u, at_p from restate_level(in_body, here, at_i, at_u, at_p);
          changed_i := changed_i || at_i;
          changed_u := changed_u || at_u;
          changed_p := changed_p || at_p;
          select coalesce(array_agg(i), '{}'), coalesce(array_agg(u), '{}'), coalesce(array_agg(p), '{}') into at_i, at_u, at_p from (
            select distinct c.i, a.unit_id as u, c.p from unnest(at_i, at_u, at_p) as c (i, u, p)
            cross join lateral units_above(in_body, here, c.u, c.p) a) as above;
        end loop;
      end loop;
    end if;
    for one in select d.id from unnest(ids, ranks) as r (id, rank) join indicator d on d.body_id = in_body and d.id = r.id
      where r.rank = rank_now and coalesce(d.numerator_indicator_id::text, d.formula::text) is not null
    loop
      foreach here in array hierarchies loop
        select * into at_i, at_u, at_p from restate_formula(in_body, here, one, changed_i, changed_u, changed_p);
        changed_i := changed_i || at_i;
        changed_u := changed_u || at_u;
        changed_p := changed_p || at_p;
      end loop;
    end loop;
  end loop;
end
$function$;

CREATE OR REPLACE FUNCTION public.restate_formula(in_body uuid, in_hierarchy uuid, in_indicator uuid, INOUT indicators uuid[], INOUT units uuid[], INOUT periods text[])
 RETURNS record
 LANGUAGE plpgsql
 SET jit TO 'off'
AS $function$
declare
  made indicator;
  keys text[];
  cells text;
  inputs text;
  found text;
  here text;
  defined text;
  expression text;
begin
  select * into made from indicator where body_id = in_body and id = in_indicator;
  if made.numerator_indicator_id is not null then
    made.formula := jsonb_build_object('op', '/', 'right', jsonb_build_object('op', 'ref', 'indicatorId', made.denominator_indicator_id),
      'left', jsonb_build_object('op', '*', 'left', jsonb_build_object('op', 'number', 'value', made.ratio_scale),
        'right', jsonb_build_object('op', 'ref', 'indicatorId', made.numerator_indicator_id)));
  end if;
  select array_agg(key order by key) into keys from formula_refs(made.formula);
  select
    string_agg(format('select c.u, %s from changed c where c.i = %L', case when is_there then 'c.p' else format('shift_period(c.p, %s, %s)', years_back, periods_back) end, input_id), ' union '),
    string_agg(format('left join lateral (select true as found, f.value, f.in_hierarchy_only from standing_figure($1, $2, %L, c.u, %s) f) s%s on true',
      input_id, case when is_there then 'c.p' else format('shift_period(c.p, -%s, -%s)', years_back, periods_back) end, n), ' '),
    string_agg(format('s%s.found', n), ' and '), string_agg(format('s%s.in_hierarchy_only', n), ' or '), string_agg(format('s%s.value is not null', n), ' and ')
  into cells, inputs, found, here, defined
  from (select r.*, array_position(keys, r.key) as n, r.years_back = 0 and r.periods_back = 0 as is_there from formula_refs(made.formula) r) as refs;
  -- A formula without inputs is reckoned nowhere: there is no cell that would touch it.
  expression := case when keys is null then null else formula_sql(made.formula, keys) end;
  execute format($sql$
    with changed as (select * from unnest($3, $4, $5) as c (i, u, p)),
    cell (u, p) as (%1$s select c.u, c.p from changed c where c.i = $6),
    reckoned as (
      select c.u, c.p, coalesce(%2$s, false) and (%3$s) and not exists (
          select from unit_total t where t.body_id = $1 and t.indicator_id = $6 and t.unit_id = c.u and t.period = c.p and t.how = 'units'
            and t.hierarchy_id in ($2, main_hierarchy())) as stands,
        %4$s as defined, trim_scale(round(%5$s, 12)) as value, %6$s as numerator, %7$s as denominator
      from cell c %8$s where c.p is not null),
    -- Found one by one: a join could read all totals for each of these cells, where the planner knows too little of them.
    gone as (
      delete from unit_total t where t.ctid = any (array(
        select (select k.ctid from unit_total k where k.body_id = $1 and k.hierarchy_id = $2 and k.indicator_id = $6 and k.unit_id = r.u and k.period = r.p
          and k.how <> 'units') from reckoned r where not r.stands))
      returning t.unit_id, t.period),
    kept as (
      insert into unit_total as t (body_id, hierarchy_id, indicator_id, unit_id, period, how, total, numerator, denominator, unit_count, reason)
      select $1, $2, $6, u, p, $7, value, numerator, denominator, 0,
        case when value is null then case when defined then 'division_by_zero' else 'input_not_defined' end end
      from reckoned where stands
      on conflict (body_id, indicator_id, unit_id, period, hierarchy_id) do update
        set how = excluded.how, total = excluded.total, numerator = excluded.numerator, denominator = excluded.denominator, unit_count = 0,
          reason = excluded.reason
        where (t.how, t.total, t.numerator, t.denominator, t.reason)
          is distinct from (excluded.how, excluded.total, excluded.numerator, excluded.denominator, excluded.reason)
      returning t.unit_id, t.period)
    select coalesce(array_agg($6), '{}'), coalesce(array_agg(unit_id), '{}'), coalesce(array_agg(period), '{}')
    from (select * from gone union all select * from kept) as different$sql$,
    cells || ' union ', coalesce(found, 'false'), case when in_hierarchy = main_hierarchy() then 'true' else coalesce(here, 'false') end,
    coalesce(defined, 'false'), coalesce(expression, 'null::numeric'),
    case when made.numerator_indicator_id is null then 'null::numeric' else 's' || array_position(keys, made.numerator_indicator_id || ' 0 0') || '.value' end,
    case when made.numerator_indicator_id is null then 'null::numeric' else 's' || array_position(keys, made.denominator_indicator_id || ' 0 0') || '.value' end,
    coalesce(inputs, ''))
  into indicators, units, periods
  using in_body, in_hierarchy, indicators, units, periods, in_indicator, case when made.numerator_indicator_id is null then 'formula' else 'indicators' end;
end
$function$;

CREATE OR REPLACE FUNCTION public.restate_indicators(in_body uuid, in_ids uuid[])
 RETURNS void
 LANGUAGE plpgsql
AS $function$
declare
  inputs uuid[];
  i uuid[];
  u uuid[];
  p text[];
begin
  perform take_all_turns(in_body);
  select array_agg(r.id) into inputs from indicator d cross join lateral (
    select d.numerator_indicator_id as id union select d.denominator_indicator_id union select f.input_id from formula_refs(d.formula) f) as r
  where d.body_id = in_body and d.id = any (in_ids) and r.id is not null;
  with gone as (
    delete from unit_total t using indicator d
    where t.body_id = in_body and t.indicator_id = any (in_ids) and d.body_id = t.body_id and d.id = t.indicator_id
      and (t.how = 'units' or coalesce(d.formula::text, d.numerator_indicator_id::text) is null)
    returning t.indicator_id, t.unit_id, t.period)
  select array_agg(c.indicator_id), array_agg(c.unit_id), array_agg(c.period) into i, u, p from (
    select * from gone
    union select v.indicator_id, v.unit_id, v.period from indicator_value v
      where v.body_id = in_body and v.indicator_id = any (in_ids || inputs) and v.superseded_at is null
    union select t.indicator_id, t.unit_id, t.period from unit_total t where t.body_id = in_body and t.indicator_id = any (in_ids || inputs)) as c;
  if i is not null then
    perform restate_cells(in_body, in_ids, null, i, u, p);
  end if;
end
$function$;

CREATE OR REPLACE FUNCTION public.restate_level(in_body uuid, in_hierarchy uuid, INOUT indicators uuid[], INOUT units uuid[], INOUT periods text[])
 RETURNS record
 LANGUAGE plpgsql
 SET jit TO 'off'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
begin
  with below as (
    select c.i, c.u, c.p, d.unit_aggregation as way, d.ratio_scale as scale, o.unit_id,
      -- A rate without its numerator and denominator, or without its weight, cannot be put together with others.
      case d.unit_aggregation when 'ratio' then own.numerator is not null and own.denominator is not null
        when 'weighted_mean' then own.value is not null and weight.value is not null else own.value is not null end as reported,
      own.value, own.numerator, own.denominator, own.reported_at, weight.value as weight
    from unnest(indicators, units, periods) as c (i, u, p)
    join indicator d on d.body_id = in_body and d.id = c.i and d.numerator_indicator_id is null
    cross join lateral (select b.unit_id from units_below(in_body, in_hierarchy, c.u, c.p) b where d.unit_aggregation <> 'none') as o
    left join lateral (
      select v.value, v.numerator, v.denominator, v.reported_at from indicator_value v
      where v.body_id = in_body and v.indicator_id = c.i and v.unit_id = o.unit_id and v.period = c.p
        and v.superseded_at is null and v.kind <> 'forecast' and v.value is not null
      order by figure_place(v.vintage, v.kind) limit 1) as own on true
    cross join lateral (select case when d.unit_aggregation = 'weighted_mean' then
      (select s.value from standing_figure(in_body, in_hierarchy, d.weight_indicator_id, o.unit_id, c.p) s) end as value) as weight),
  part as (
    select b.i, b.u, b.p, b.way, b.scale,
      case when b.reported then b.value else t.total end as value,
      case when b.reported then case b.way when 'ratio' then b.numerator when 'weighted_mean' then b.value * b.weight end else t.numerator end as numerator,
      case when b.reported then case b.way when 'ratio' then b.denominator when 'weighted_mean' then b.weight end else t.denominator end as denominator,
      case when b.reported then 1 else t.unit_count end as unit_count,
      case when b.reported then b.reported_at else t.latest_at end as latest_at,
      case when b.reported then b.unit_id else t.latest_unit end as latest_unit
    from below b
    left join lateral (
      select h.total, h.numerator, h.denominator, h.unit_count, h.latest_at, h.latest_unit from unit_total h
      where not b.reported and h.body_id = in_body and h.indicator_id = b.i and h.unit_id = b.unit_id and h.period = b.p
        and h.how = 'units' and h.hierarchy_id in (in_hierarchy, main_hierarchy())
      order by h.hierarchy_id = in_hierarchy desc limit 1) as t on true),
  sums as (
    select i, u, p, way, scale, sum(value) filter (where way = 'sum') as total, sum(numerator) as numerator, sum(denominator) as denominator,
      sum(unit_count) as unit_count,
      (array_agg(row (value, latest_at, latest_unit)::latest_figure order by latest_at desc, latest_unit desc) filter (where way = 'last'))[1] as latest
    from part where unit_count is not null group by i, u, p, way, scale),
  made as (
    select c.i, c.u, c.p, s.unit_count, s.latest,
      trim_scale(case way when 'sum' then total when 'last' then (latest).value
        else round(round(numerator * case way when 'ratio' then scale else 1 end, 24) / nullif(denominator, 0), 12) end) as total,
      case when way in ('ratio', 'weighted_mean') then trim_scale(numerator) end as numerator,
      case when way in ('ratio', 'weighted_mean') then trim_scale(denominator) end as denominator
    from unnest(indicators, units, periods) as c (i, u, p) left join sums s on s.i = c.i and s.u = c.u and s.p = c.p),
  gone as (
    delete from unit_total t using made m
    where m.unit_count is null and t.body_id = in_body and t.hierarchy_id = in_hierarchy and t.indicator_id = m.i and t.unit_id = m.u and t.period = m.p
      and t.how = 'units'
    returning t.indicator_id, t.unit_id, t.period),
  kept as (
    insert into unit_total as t (body_id, hierarchy_id, indicator_id, unit_id, period, how, total, numerator, denominator, unit_count, reason, latest_at, latest_unit)
    select in_body, in_hierarchy, i, u, p, 'units', total, numerator, denominator, unit_count,
      case when total is null then 'division_by_zero' end, (latest).at, (latest).unit
    from made where unit_count is not null
    on conflict (body_id, indicator_id, unit_id, period, hierarchy_id) do update
      set how = 'units', total = excluded.total, numerator = excluded.numerator, denominator = excluded.denominator,
        unit_count = excluded.unit_count, reason = excluded.reason, latest_at = excluded.latest_at, latest_unit = excluded.latest_unit
      where (t.how, t.total, t.numerator, t.denominator, t.unit_count, t.latest_at, t.latest_unit)
        is distinct from ('units', excluded.total, excluded.numerator, excluded.denominator, excluded.unit_count, excluded.latest_at, excluded.latest_unit)
    returning t.indicator_id, t.unit_id, t.period)
  select coalesce(array_agg(indicator_id), '{}'), coalesce(array_agg(unit_id), '{}'), coalesce(array_agg(period), '{}')
  into indicators, units, periods from (select * from gone union all select * from kept) as different;
end
$function$;

CREATE OR REPLACE FUNCTION public.search_beginnings(words text[])
 RETURNS text
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
AS $function$
  select regexp_replace(array_to_string(words, ','), '([^,]{8})[^,]+', '\1', 'g')
$function$;

CREATE OR REPLACE FUNCTION public.search_follow()
 RETURNS trigger
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public'
AS $function$
declare
  one record;
begin
  for one in execute format('select body_id, array_agg(distinct %I) as ids from changed group by body_id', tg_argv[1]) loop
    perform search_refresh(one.body_id, tg_argv[0], one.ids);
  end loop;
  return null;
end
$function$;
revoke execute on function search_follow() from public;

CREATE OR REPLACE FUNCTION public.search_is_open(open_to text, audience uuid[], sees_all boolean, seer_ids uuid[])
 RETURNS boolean
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
AS $function$
  select open_to = 'everybody' or (open_to = 'seers' and sees_all) or audience && seer_ids
$function$;

CREATE OR REPLACE FUNCTION public.search_keys(part integer, list text)
 RETURNS text[]
 LANGUAGE sql
 IMMUTABLE PARALLEL SAFE
AS $function$
  select string_to_array(part || replace(list, ',', ',' || part), ',')
$function$;

CREATE OR REPLACE FUNCTION public.search_lexemes(words text, object_id uuid)
 RETURNS text[]
 LANGUAGE plpgsql
 IMMUTABLE PARALLEL SAFE
AS $function$
declare
  part constant text := get_byte(uuid_send(object_id), 15) % 4;
  found text[] := '{}';
  w text;
begin
  foreach w in array string_to_array(btrim(words), ' ') loop
    w := part || w;
    found := found || array[left(w, 2), left(w, 3), left(w, 4), left(w, 5), left(w, 6), left(w, 7), left(w, 8), left(w, 9), w || '$'];
  end loop;
  return found;
end
$function$;

CREATE OR REPLACE FUNCTION public.search_names(typed text, prefixes text[], marked text[], kinds text[], sees_all boolean, seer_ids uuid[], wanted integer)
 RETURNS TABLE(level integer, rank integer, kind text, object_id uuid)
 LANGUAGE plpgsql
 STABLE SECURITY DEFINER
 SET search_path TO 'public'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
#variable_conflict use_column
declare
  me constant uuid := plenum_body();
  like_prefixes constant text[] := string_to_array('% ' || array_to_string(prefixes, '%,% ') || '%', ',');
  like_whole constant text[] := string_to_array('% ' || array_to_string(prefixes, ' %,% ') || ' %', ',');
  like_marked constant text[] := coalesce(string_to_array('% ' || array_to_string(marked, '%,% ') || '%', ','), '{}');
  rarest constant text[] := search_rarest(prefixes);
  all_fitting constant text := search_beginnings(rarest);
  best_fitting constant text := case when marked is null then array_to_string(rarest, '$,') || '$' else search_beginnings(marked) end;
  best_level constant integer := case when marked is null then 2 else 3 end;
  keys text[];
  best integer := 0;
  fitting integer := 0;
  before integer;
begin
  return query select case when e.words like all (like_marked) then 0 else 4 end + (e.name_key <> typed)::integer, e.rank, e.kind, e.object_id
    from (select * from search_entry s where s.body_id = me and s.name_key >= typed and s.name_key < typed || chr(1114111)
      order by s.name_key limit 200) as e
    where e.kind = any (kinds) and search_is_open(e.open_to, e.audience, sees_all, seer_ids) order by 1, 2 limit wanted;
  -- What very many fit is soon met on a walk along the order, the first ones first. More than two words seldom are.
  if cardinality(prefixes) <= 2 then
    for level, rank, kind, object_id in
      select case when e.words like all (like_marked) then 0 else 4 end + case when e.words like all (like_whole) then 2 else 3 end,
        e.rank, e.kind, e.object_id
      from unnest(kinds) as k, lateral (
        select * from search_entry s where s.body_id = me and s.kind = k order by s.rank, s.object_id limit 150) as e
      where e.words like all (like_prefixes) and search_is_open(e.open_to, e.audience, sees_all, seer_ids)
      order by 1, 2 limit wanted * 2 loop
      fitting := fitting + 1;
      best := best + (level <= best_level)::integer;
      return next;
    end loop;
    if best >= wanted then return; end if;
    best := 0;
    -- The index gives the same ones again.
    if fitting < wanted then fitting := 0; end if;
  end if;
  for part in 0..3 loop
    if fitting < wanted then
      before := fitting;
      keys := search_keys(part, all_fitting);
      for level, rank, kind, object_id in
        select case when s.words like all (like_marked) then 0 else 4 end + case when s.words like all (like_whole) then 2 else 3 end,
          s.rank, s.kind, s.object_id
        from search_entry s
        where search_lexemes(s.words, s.object_id) @> keys and s.body_id = me and s.kind = any (kinds) and s.words like all (like_prefixes)
          and search_is_open(s.open_to, s.audience, sees_all, seer_ids) limit wanted * 2 loop
        fitting := fitting + 1;
        best := best + (level <= best_level)::integer;
        return next;
      end loop;
      exit when best >= wanted;
      continue when fitting - before < wanted * 2;
    end if;
    -- Enough fit: from here on only those that fit best are looked for.
    keys := search_keys(part, best_fitting);
    return query select best_level, s.rank, s.kind, s.object_id from search_entry s
      where search_lexemes(s.words, s.object_id) @> keys and s.body_id = me and s.kind = any (kinds)
        and s.words like all (case when marked is null then like_whole else like_marked end)
        and search_is_open(s.open_to, s.audience, sees_all, seer_ids) limit wanted;
    get diagnostics before = row_count;
    best := best + before;
    exit when best >= wanted;
  end loop;
end
$function$;
revoke execute on function search_names(text,text[],text[],text[],boolean,uuid[],integer) from public;
grant execute on function search_names(text,text[],text[],text[],boolean,uuid[],integer) to plenum_app;

CREATE OR REPLACE FUNCTION public.search_near(others text[], candidates text[], kinds text[], sees_all boolean, seer_ids uuid[], wanted integer)
 RETURNS TABLE(kind text, object_id uuid)
 LANGUAGE plpgsql
 STABLE SECURITY DEFINER
 SET search_path TO 'public'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
#variable_conflict use_column
declare
  me constant uuid := plenum_body();
  like_others constant text[] := array(select '% ' || w || '%' from unnest(others) as w);
  any_key text[];
  other_keys text[];
  found_here integer;
begin
  for part in 0..3 loop
    any_key := search_keys(part, array_to_string(candidates, '$,') || '$');
    other_keys := case when others = '{}' then '{}' else search_keys(part, search_beginnings(others)) end;
    return query select s.kind, s.object_id from search_entry s
      where search_lexemes(s.words, s.object_id) && any_key and search_lexemes(s.words, s.object_id) @> other_keys
        and s.body_id = me and s.kind = any (kinds) and s.words like all (like_others)
        and search_is_open(s.open_to, s.audience, sees_all, seer_ids) limit wanted;
    get diagnostics found_here = row_count;
    wanted := wanted - found_here;
    exit when wanted <= 0;
  end loop;
end
$function$;
revoke execute on function search_near(text[],text[],text[],boolean,uuid[],integer) from public;
grant execute on function search_near(text[],text[],text[],boolean,uuid[],integer) to plenum_app;

CREATE OR REPLACE FUNCTION public.search_parts(title text, others text, OUT name_key text, OUT words text)
 RETURNS record
 LANGUAGE plpgsql
 IMMUTABLE PARALLEL SAFE
AS $function$
declare
  decomposed text := lower(replace(normalize(title || chr(1) || others, NFD), 'Đ', 'đ'));
  folded text := replace(regexp_replace(decomposed, '[\u0300-\u036f]+', '', 'g'), 'đ', 'd');
  between_words text := '[\u0001-\u002f\u003a-\u0040\u005b-\u0060\u007b-\u00bf\u2000-\u206f\u2190-\u2bff\u3000-\u303f]+';
  marked text := btrim(regexp_replace(normalize(decomposed, NFC), between_words, ' ', 'g'));
begin
  name_key := left(btrim(regexp_replace(split_part(folded, chr(1), 1), between_words, ' ', 'g')), 200);
  folded := btrim(regexp_replace(folded, between_words, ' ', 'g'));
  words := ' ' || folded || case when marked = folded then '' else ' ' || marked end || ' ';
  -- An entry of the index has its limit.
  if length(words) > 100 then words := regexp_replace(words, '([^ ]{100})[^ ]+', '\1', 'g'); end if;
end
$function$;

CREATE OR REPLACE FUNCTION public.search_rarest(words text[])
 RETURNS text[]
 LANGUAGE plpgsql
 STABLE SECURITY DEFINER
 SET search_path TO 'public'
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
begin
  if cardinality(words) <= 6 then return words; end if;
  return coalesce((
    select array(select w from unnest(words) as w order by c.shares[array_position(c.elements, '0' || left(w, 8))] nulls first limit 6)
    from (select most_common_elems::text::text[] as elements, most_common_elem_freqs as shares from pg_stats
      where schemaname = 'public' and tablename = 'search_entry_lexemes' offset 0) as c), words[:6]);
end
$function$;
revoke execute on function search_rarest(text[]) from public;

CREATE OR REPLACE FUNCTION public.search_refresh(in_body uuid, in_kind text, ids uuid[])
 RETURNS void
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public'
 SET gin_pending_list_limit TO '256'
AS $function$
declare
  is_many constant boolean := cardinality(ids) > 200;
  gone uuid[];
begin
  if is_many then perform set_config('gin_pending_list_limit', '65536', true); end if;
  -- The kind stands in the text of the statement, so that only its branch of the view is planned.
  execute format($q$
    with source as materialized (
      select * from search_source s where s.kind = %L and s.body_id = $1 and s.object_id = any ($2)),
    written as (
      insert into search_entry as e (body_id, kind, object_id, title, label, also, open_to, audience, rank, name_key, words)
      select s.body_id, s.kind, s.object_id, s.title, s.label, s.also, s.open_to, s.audience, s.rank, p.name_key, p.words
      from source s
      cross join lateral search_parts(s.title, concat_ws(' ', s.label, s.also)) as p
      on conflict (body_id, kind, object_id) do update set title = excluded.title, label = excluded.label, also = excluded.also,
        open_to = excluded.open_to, audience = excluded.audience, rank = excluded.rank, name_key = excluded.name_key,
        words = excluded.words
      where (e.title, e.label, e.also, e.open_to, e.audience, e.rank)
        is distinct from (excluded.title, excluded.label, excluded.also, excluded.open_to, excluded.audience, excluded.rank))
    select array(select unnest($2) except select object_id from source)$q$, in_kind)
    into gone using in_body, ids;
  if is_many then perform gin_clean_pending_list('search_entry_lexemes'); end if;
  if gone <> '{}' then
    delete from search_entry e where e.body_id = in_body and e.kind = in_kind and e.object_id = any (gone);
  end if;
end
$function$;
revoke execute on function search_refresh(uuid,text,uuid[]) from public;

CREATE OR REPLACE FUNCTION public.shift_period(code text, years integer, periods integer)
 RETURNS text
 LANGUAGE plpgsql
 IMMUTABLE
AS $function$
declare
  y int := left(code, 4)::int;
  parts int;
  at int;
begin
  if years = 0 and periods = 0 then
    return code;
  elsif code like '%/%' then
    at := (right(code, 4)::int - y + 1) * (years + periods);
    return (y + at) || '/' || (right(code, 4)::int + at);
  elsif length(code) = 4 then
    return (y + years + periods)::text;
  elsif code ~ 'M$' then
    return case when periods = 0 then (y + years) || substr(code, 5) end;
  end if;
  parts := case substr(code, 6, 1) when 'H' then 2 when 'Q' then 4 else 12 end;
  at := (y + years) * parts + case when parts = 12 then right(code, 2)::int else right(code, 1)::int end - 1 + periods;
  return (at / parts) || '-' || case parts when 2 then 'H' || at % 2 + 1 when 4 then 'Q' || at % 4 + 1 else lpad((at % 12 + 1)::text, 2, '0') end;
end
$function$;

CREATE OR REPLACE FUNCTION public.sign_in_bodies(of_user text)
 RETURNS integer
 LANGUAGE sql
 STABLE SECURITY DEFINER
 SET search_path TO 'public'
AS $function$
  select case when exists (select from person where body_id = plenum_body() and user_id = of_user)
    then (select count(distinct body_id)::integer from person where user_id = of_user and is_active) end
$function$;
revoke execute on function sign_in_bodies(text) from public;
grant execute on function sign_in_bodies(text) to plenum_app;

CREATE OR REPLACE FUNCTION public.sign_in_create_user(new_id text, address text, full_name text, password_hash text)
 RETURNS void
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public'
AS $function$
begin
  insert into auth_user (id, name, email, email_verified) values (new_id, full_name, lower(address), true);
  insert into auth_account (id, account_id, provider_id, user_id, password)
  values (gen_random_uuid()::text, new_id, 'credential', new_id, password_hash);
end
$function$;
revoke execute on function sign_in_create_user(text,text,text,text) from public;
grant execute on function sign_in_create_user(text,text,text,text) to plenum_app;

CREATE OR REPLACE FUNCTION public.sign_in_end_sessions(of_user text)
 RETURNS void
 LANGUAGE sql
 SECURITY DEFINER
 SET search_path TO 'public'
AS $function$
  delete from auth_session where user_id = of_user
    and exists (select from person where body_id = plenum_body() and user_id = of_user)
$function$;
revoke execute on function sign_in_end_sessions(text) from public;
grant execute on function sign_in_end_sessions(text) to plenum_app;

CREATE OR REPLACE FUNCTION public.sign_in_overview()
 RETURNS TABLE(user_id text, has_second_factor boolean, last_seen_at timestamp with time zone, locked_until timestamp with time zone)
 LANGUAGE sql
 STABLE SECURITY DEFINER
 SET search_path TO 'public'
AS $function$
  select u.id, u.two_factor_enabled,
    (select max(s.updated_at) from auth_session s where s.user_id = u.id),
    (select a.locked_until from sign_in_attempt a where a.email = u.email and a.locked_until > now())
  from auth_user u where u.id in (select p.user_id from person p where p.body_id = plenum_body())
$function$;
revoke execute on function sign_in_overview() from public;
grant execute on function sign_in_overview() to plenum_app;

CREATE OR REPLACE FUNCTION public.sign_in_remove_second_factor(of_user text)
 RETURNS void
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public'
AS $function$
begin
  perform sign_in_require_own(of_user);
  delete from auth_two_factor where user_id = of_user;
  update auth_user set two_factor_enabled = false, updated_at = now() where id = of_user;
  delete from auth_session where user_id = of_user;
end
$function$;
revoke execute on function sign_in_remove_second_factor(text) from public;
grant execute on function sign_in_remove_second_factor(text) to plenum_app;

CREATE OR REPLACE FUNCTION public.sign_in_require_own(of_user text)
 RETURNS void
 LANGUAGE plpgsql
 STABLE SECURITY DEFINER
 SET search_path TO 'public'
AS $function$
begin
  if not exists (select from person where body_id = plenum_body() and user_id = of_user)
    or exists (select from person where body_id <> plenum_body() and user_id = of_user and is_active) then
    raise exception 'user % does not belong to this body alone', of_user using errcode = '42501';
  end if;
end
$function$;
revoke execute on function sign_in_require_own(text) from public;
grant execute on function sign_in_require_own(text) to plenum_app;

CREATE OR REPLACE FUNCTION public.sign_in_set_email(of_user text, address text)
 RETURNS void
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public'
AS $function$
begin
  perform sign_in_require_own(of_user);
  update auth_user set email = lower(address), updated_at = now() where id = of_user;
end
$function$;
revoke execute on function sign_in_set_email(text,text) from public;
grant execute on function sign_in_set_email(text,text) to plenum_app;

CREATE OR REPLACE FUNCTION public.sign_in_set_password(of_user text, password_hash text)
 RETURNS void
 LANGUAGE plpgsql
 SECURITY DEFINER
 SET search_path TO 'public'
AS $function$
begin
  perform sign_in_require_own(of_user);
  update auth_account set password = password_hash, updated_at = now() where user_id = of_user and provider_id = 'credential';
  if not found then
    insert into auth_account (id, account_id, provider_id, user_id, password)
    values (gen_random_uuid()::text, of_user, 'credential', of_user, password_hash);
  end if;
  delete from auth_session where user_id = of_user;
  delete from sign_in_attempt where email = (select email from auth_user where id = of_user);
end
$function$;
revoke execute on function sign_in_set_password(text,text) from public;
grant execute on function sign_in_set_password(text,text) to plenum_app;

CREATE OR REPLACE FUNCTION public.sign_in_user_of(address text)
 RETURNS text
 LANGUAGE sql
 STABLE SECURITY DEFINER
 SET search_path TO 'public'
AS $function$
  select id from auth_user where email = lower(address)
$function$;
revoke execute on function sign_in_user_of(text) from public;
grant execute on function sign_in_user_of(text) to plenum_app;

CREATE OR REPLACE FUNCTION public.standing_figure(in_body uuid, in_hierarchy uuid, in_indicator uuid, in_unit uuid, in_period text)
 RETURNS TABLE(value numeric, how text, in_hierarchy_only boolean)
 LANGUAGE sql
 STABLE
AS $function$
  select coalesce(own.value, made.total), coalesce(own.how, made.how), own.how is null and made.hierarchy_id <> main_hierarchy()
  from (values (true)) as one (row)
  left join lateral (
    select v.value, 'own' as how from indicator_value v
    where v.body_id = in_body and v.indicator_id = in_indicator and v.unit_id = in_unit and v.period = in_period
      and v.superseded_at is null and v.kind <> 'forecast' and v.value is not null
    order by figure_place(v.vintage, v.kind) limit 1) as own on true
  left join lateral (
    select t.total, t.how, t.hierarchy_id from unit_total t
    where own.how is null and t.body_id = in_body and t.indicator_id = in_indicator and t.unit_id = in_unit and t.period = in_period
      and t.hierarchy_id in (in_hierarchy, main_hierarchy())
    order by t.hierarchy_id = in_hierarchy desc limit 1) as made on true
  where own.how is not null or made.how is not null
$function$;

CREATE OR REPLACE FUNCTION public.take_all_turns(in_body uuid)
 RETURNS void
 LANGUAGE sql
AS $function$
  select pg_advisory_xact_lock(7236014, hashtext(in_body::text))
$function$;

CREATE OR REPLACE FUNCTION public.take_turn(in_body uuid, in_ids uuid[], in_periods text[])
 RETURNS void
 LANGUAGE plpgsql
 SET plan_cache_mode TO 'force_generic_plan'
AS $function$
begin
  perform pg_advisory_xact_lock_shared(7236014, hashtext(in_body::text));
  -- A formula may read two years back, and one that reads it two more.
  perform pg_advisory_xact_lock(7236013, slot) from (
    select distinct abs(hashtext(in_body::text || m.id || (m.year + later)) % 1024) as slot
    from (select i.id, i.rank, p.year from indicators_reached(in_body, in_ids) i cross join (select distinct left(p, 4)::int as year from unnest(in_periods) p) as p) as m
    cross join generate_series(0, 2 * least(m.rank, 3)) as later order by 1) as slots;
end
$function$;

CREATE OR REPLACE FUNCTION public.unit_parent_passes()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  insert into unit_parent_past values (old.body_id, old.id, old.parent_id, plenum_now()) on conflict do nothing;
  return new;
end
$function$;

CREATE OR REPLACE FUNCTION public.unit_place_passes()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  insert into unit_place_past
  values (old.body_id, old.hierarchy_id, old.unit_id, old.parent_id, old.valid_from, old.valid_to, old.recorded_at, plenum_now(), old.id)
  on conflict do nothing;
  if tg_op = 'DELETE' then
    return old;
  end if;
  new.recorded_at := plenum_now();
  return new;
end
$function$;

CREATE OR REPLACE FUNCTION public.unit_place_totals()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
declare
  one record;
begin
  for one in
    select cell.body_id, cell.hierarchy_id, array_agg(cell.indicator_id) as indicators, array_agg(cell.unit_id) as units, array_agg(cell.period) as periods
    from (
      select distinct m.body_id, m.hierarchy_id, c.indicator_id, m.parent_id as unit_id, c.period
      from (select body_id, hierarchy_id, unit_id, parent_id from changed_place where parent_id is not null) as m
      cross join lateral (
        select v.indicator_id, v.period from indicator_value v where v.body_id = m.body_id and v.unit_id = m.unit_id and v.superseded_at is null
        union select t.indicator_id, t.period from unit_total t where t.body_id = m.body_id and t.unit_id = m.unit_id) as c) as cell
    group by cell.body_id, cell.hierarchy_id
  loop
    perform restate_cells(one.body_id, null, array[one.hierarchy_id], '{}', '{}', '{}', one.indicators, one.units, one.periods);
  end loop;
  return null;
end
$function$;

CREATE OR REPLACE FUNCTION public.unit_root_gathered()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  perform gather_unit_reports(new.body_id, array_agg(p.period), array_agg(p.unit_id)) from (
    select d.period, o.id as unit_id from report_due d join indicator i on i.body_id = d.body_id and i.id = d.indicator_id
    cross join lateral (values (d.unit_id), (coalesce(i.owner_unit_id, d.unit_id))) o (id)
    where d.body_id = new.body_id and d.unit_id = new.id) p having count(*) > 0;
  return null;
end
$function$;

CREATE OR REPLACE FUNCTION public.units_above(in_body uuid, in_hierarchy uuid, in_unit uuid, in_period text)
 RETURNS TABLE(unit_id uuid)
 LANGUAGE sql
 STABLE
AS $function$
  select o.parent_id from org_unit o where in_hierarchy = main_hierarchy() and o.body_id = in_body and o.id = in_unit and o.parent_id is not null
  union all
  select p.parent_id from unit_place p where in_hierarchy <> main_hierarchy() and p.body_id = in_body and p.unit_id = in_unit and p.parent_id is not null
    and p.hierarchy_id = in_hierarchy and p.valid_from <= period_end(in_period) and (p.valid_to is null or p.valid_to > period_end(in_period))
$function$;

CREATE OR REPLACE FUNCTION public.units_below(in_body uuid, in_hierarchy uuid, in_unit uuid, in_period text)
 RETURNS TABLE(unit_id uuid)
 LANGUAGE sql
 STABLE
AS $function$
  select o.id from org_unit o where in_hierarchy = main_hierarchy() and o.body_id = in_body and o.parent_id = in_unit
  union all
  select p.unit_id from unit_place p where in_hierarchy <> main_hierarchy() and p.body_id = in_body and p.parent_id = in_unit
    and p.hierarchy_id = in_hierarchy and p.valid_from <= period_end(in_period) and (p.valid_to is null or p.valid_to > period_end(in_period))
$function$;

CREATE OR REPLACE FUNCTION public.webhook_keep_former()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
begin
  new.former_secret := case when new.former_until is not null then old.secret end;
  return new;
end $function$;

create table adopted_paper (
  body_id uuid not null,
  agenda_item_id uuid not null,
  document_id uuid not null,
  PRIMARY KEY (body_id, agenda_item_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, agenda_item_id) REFERENCES agenda_item(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id) ON DELETE CASCADE
);
CREATE INDEX adopted_paper_document ON public.adopted_paper USING btree (body_id, document_id);
alter table adopted_paper enable row level security;
alter table adopted_paper force row level security;
create policy body on adopted_paper to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on adopted_paper to current_user using (true) with check (true);
grant delete, insert, select, update on adopted_paper to plenum_app;

create table agenda_item (
  body_id uuid not null,
  id uuid not null,
  conference_id uuid not null,
  ordinal integer not null,
  title text not null,
  kind text not null,
  held_on date,
  presenter text,
  confidentiality text not null default 'internal'::text,
  document_id uuid,
  planned_minutes integer,
  members_only boolean not null default false,
  UNIQUE (body_id, conference_id, ordinal) DEFERRABLE INITIALLY DEFERRED,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, conference_id) REFERENCES conference(body_id, id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  CHECK (((NOT members_only) OR (confidentiality = 'restricted'::text))),
  CHECK ((confidentiality = ANY (ARRAY['public'::text, 'internal'::text, 'restricted'::text]))),
  CHECK ((kind = ANY (ARRAY['report'::text, 'discussion'::text, 'decision'::text, 'personnel'::text, 'other'::text]))),
  CHECK ((ordinal > 0)),
  CHECK ((planned_minutes > 0))
);
CREATE INDEX agenda_item_document ON public.agenda_item USING btree (body_id, document_id);
alter table agenda_item enable row level security;
alter table agenda_item force row level security;
create policy body on agenda_item to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on agenda_item to current_user using (true) with check (true);
grant delete, insert, select, update on agenda_item to plenum_app;

create table announcement (
  body_id uuid not null,
  id uuid not null,
  conference_id uuid,
  snapshot_id uuid not null,
  title text not null,
  slug text,
  content jsonb not null,
  official jsonb not null,
  revision integer not null default 1,
  comments_open boolean not null default true,
  created_by uuid,
  created_at timestamp with time zone not null,
  updated_by uuid,
  updated_at timestamp with time zone not null,
  added_fact_ids jsonb not null default '[]'::jsonb,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, conference_id) REFERENCES conference(body_id, id),
  FOREIGN KEY (body_id, created_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, snapshot_id) REFERENCES snapshot(body_id, id),
  FOREIGN KEY (body_id, updated_by) REFERENCES person(body_id, id),
  CHECK ((slug ~ '^[a-z0-9]+(-[a-z0-9]+)*$'::text))
);
CREATE INDEX announcement_conference ON public.announcement USING btree (body_id, conference_id);
CREATE INDEX announcement_created_by ON public.announcement USING btree (body_id, created_by);
CREATE INDEX announcement_snapshot ON public.announcement USING btree (body_id, snapshot_id);
CREATE INDEX announcement_updated_by ON public.announcement USING btree (body_id, updated_by);
CREATE UNIQUE INDEX announcement_slug ON public.announcement USING btree (body_id, slug);
CREATE TRIGGER announcement_found AFTER INSERT ON public.announcement REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('announcement', 'id');
CREATE TRIGGER announcement_found_anew AFTER UPDATE ON public.announcement REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('announcement', 'id');
CREATE TRIGGER announcement_lost AFTER DELETE ON public.announcement REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('announcement', 'id');
alter table announcement enable row level security;
alter table announcement force row level security;
create policy body on announcement to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on announcement to current_user using (true) with check (true);
grant delete, insert, select, update on announcement to plenum_app;

create table announcement_photo (
  body_id uuid not null,
  id uuid not null,
  announcement_id uuid not null,
  file_id uuid not null,
  width integer not null,
  height integer not null,
  added_at timestamp with time zone not null,
  published_at timestamp with time zone,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, announcement_id) REFERENCES announcement(body_id, id),
  FOREIGN KEY (body_id, file_id) REFERENCES file(body_id, id),
  CHECK ((height > 0)),
  CHECK ((width > 0))
);
CREATE INDEX announcement_photo_announcement ON public.announcement_photo USING btree (body_id, announcement_id);
CREATE INDEX announcement_photo_file ON public.announcement_photo USING btree (body_id, file_id);
alter table announcement_photo enable row level security;
alter table announcement_photo force row level security;
create policy body on announcement_photo to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on announcement_photo to current_user using (true) with check (true);
grant delete, insert, select, update on announcement_photo to plenum_app;

create table announcement_revision (
  body_id uuid not null,
  announcement_id uuid not null,
  revision integer not null,
  title text not null,
  content jsonb not null,
  snapshot_id uuid not null,
  saved_by uuid,
  saved_at timestamp with time zone not null,
  replaced_by text not null,
  replaced_at timestamp with time zone not null,
  PRIMARY KEY (body_id, announcement_id, revision),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, announcement_id) REFERENCES announcement(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, saved_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, snapshot_id) REFERENCES snapshot(body_id, id),
  CHECK ((replaced_by = ANY (ARRAY['edit'::text, 'update'::text, 'restore'::text])))
);
CREATE INDEX announcement_revision_saved_by ON public.announcement_revision USING btree (body_id, saved_by);
CREATE INDEX announcement_revision_snapshot ON public.announcement_revision USING btree (body_id, snapshot_id);
alter table announcement_revision enable row level security;
alter table announcement_revision force row level security;
create policy body on announcement_revision to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on announcement_revision to current_user using (true) with check (true);
grant delete, insert, select, update on announcement_revision to plenum_app;

create table announcement_version (
  body_id uuid not null,
  announcement_id uuid not null,
  version integer not null,
  title text not null,
  content text not null,
  hash text not null,
  note text,
  snapshot_id uuid not null,
  published_by uuid,
  published_at timestamp with time zone not null,
  PRIMARY KEY (body_id, announcement_id, version),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, announcement_id) REFERENCES announcement(body_id, id),
  FOREIGN KEY (body_id, published_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, snapshot_id) REFERENCES snapshot(body_id, id),
  CHECK (((version = 1) = (note IS NULL))),
  CHECK ((hash ~ '^[0-9a-f]{64}$'::text)),
  CHECK ((version > 0))
);
CREATE INDEX announcement_version_at ON public.announcement_version USING btree (body_id, published_at DESC);
CREATE INDEX announcement_version_published_by ON public.announcement_version USING btree (body_id, published_by);
CREATE INDEX announcement_version_snapshot ON public.announcement_version USING btree (body_id, snapshot_id);
alter table announcement_version enable row level security;
alter table announcement_version force row level security;
create policy body on announcement_version to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on announcement_version to current_user using (true) with check (true);
grant insert, select on announcement_version to plenum_app;

create table approval (
  body_id uuid not null,
  id uuid not null,
  resolution_id uuid,
  announcement_id uuid,
  state text not null default 'waiting'::text,
  lines jsonb not null,
  text_hash text not null,
  note text,
  needed_on date,
  needed_time text,
  submitted_by uuid,
  submitted_at timestamp with time zone not null,
  decided_by uuid,
  decided_at timestamp with time zone,
  remarks text,
  closed_at timestamp with time zone,
  correction_note text,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, announcement_id) REFERENCES announcement(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, decided_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, resolution_id) REFERENCES resolution(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, submitted_by) REFERENCES person(body_id, id),
  CHECK (((state = ANY (ARRAY['approved'::text, 'returned'::text])) = (decided_at IS NOT NULL))),
  CHECK ((needed_time ~ '^([01][0-9]|2[0-3]):[0-5][0-9]$'::text)),
  CHECK ((num_nonnulls(resolution_id, announcement_id) = 1)),
  CHECK ((state = ANY (ARRAY['waiting'::text, 'approved'::text, 'returned'::text, 'withdrawn'::text])))
);
CREATE INDEX approval_announcement ON public.approval USING btree (body_id, announcement_id);
CREATE INDEX approval_decided_by ON public.approval USING btree (body_id, decided_by, decided_at);
CREATE INDEX approval_resolution ON public.approval USING btree (body_id, resolution_id);
CREATE INDEX approval_submitted_by ON public.approval USING btree (body_id, submitted_by);
CREATE UNIQUE INDEX approval_waiting_announcement ON public.approval USING btree (body_id, announcement_id) WHERE (state = 'waiting'::text);
CREATE UNIQUE INDEX approval_waiting_resolution ON public.approval USING btree (body_id, resolution_id) WHERE (state = 'waiting'::text);
alter table approval enable row level security;
alter table approval force row level security;
create policy body on approval to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on approval to current_user using (true) with check (true);
grant delete, insert, select, update on approval to plenum_app;

create table attendance (
  body_id uuid not null,
  id uuid not null,
  conference_id uuid not null,
  ordinal integer not null,
  person_id uuid,
  name text not null,
  title text,
  role text not null,
  state text not null,
  reason text,
  email text,
  seat text,
  revision integer not null default 1,
  invited_for text,
  answer jsonb,
  movements jsonb not null default '[]'::jsonb,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, conference_id) REFERENCES conference(body_id, id),
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id),
  CHECK ((role = ANY (ARRAY['member'::text, 'guest'::text, 'secretary'::text]))),
  CHECK ((state = ANY (ARRAY['present'::text, 'absent'::text, 'unknown'::text])))
);
CREATE INDEX attendance_conference ON public.attendance USING btree (body_id, conference_id, ordinal);
CREATE INDEX attendance_person ON public.attendance USING btree (body_id, person_id);
CREATE UNIQUE INDEX attendance_once ON public.attendance USING btree (body_id, conference_id, person_id);
alter table attendance enable row level security;
alter table attendance force row level security;
create policy body on attendance to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on attendance to current_user using (true) with check (true);
grant delete, insert, select, update on attendance to plenum_app;

create table auth_account (
  id text not null,
  account_id text not null,
  provider_id text not null,
  user_id text not null,
  access_token text,
  refresh_token text,
  id_token text,
  access_token_expires_at timestamp with time zone,
  refresh_token_expires_at timestamp with time zone,
  scope text,
  password text,
  created_at timestamp with time zone not null default now(),
  updated_at timestamp with time zone not null default now(),
  UNIQUE (provider_id, account_id),
  PRIMARY KEY (id),
  FOREIGN KEY (user_id) REFERENCES auth_user(id) ON DELETE CASCADE
);
CREATE INDEX auth_account_user ON public.auth_account USING btree (user_id);

create table auth_session (
  id text not null,
  token text not null,
  user_id text not null,
  expires_at timestamp with time zone not null,
  ip_address text,
  user_agent text,
  created_at timestamp with time zone not null default now(),
  updated_at timestamp with time zone not null default now(),
  UNIQUE (token),
  PRIMARY KEY (id),
  FOREIGN KEY (user_id) REFERENCES auth_user(id) ON DELETE CASCADE
);
CREATE INDEX auth_session_expires ON public.auth_session USING btree (expires_at);
CREATE INDEX auth_session_user ON public.auth_session USING btree (user_id);

create table auth_two_factor (
  id text not null,
  secret text not null,
  backup_codes text not null,
  user_id text not null,
  verified boolean not null default true,
  failed_verification_count integer not null default 0,
  locked_until timestamp with time zone,
  PRIMARY KEY (id),
  FOREIGN KEY (user_id) REFERENCES auth_user(id) ON DELETE CASCADE
);
CREATE INDEX auth_two_factor_user ON public.auth_two_factor USING btree (user_id);

create table auth_user (
  id text not null,
  name text not null,
  email text not null,
  email_verified boolean not null default false,
  image text,
  two_factor_enabled boolean not null default false,
  created_at timestamp with time zone not null default now(),
  updated_at timestamp with time zone not null default now(),
  UNIQUE (email),
  PRIMARY KEY (id)
);

create table auth_verification (
  id text not null,
  identifier text not null,
  value text not null,
  expires_at timestamp with time zone not null,
  created_at timestamp with time zone not null default now(),
  updated_at timestamp with time zone not null default now(),
  PRIMARY KEY (id)
);
CREATE INDEX auth_verification_expires ON public.auth_verification USING btree (expires_at);
CREATE INDEX auth_verification_identifier ON public.auth_verification USING btree (identifier);

create table ballot_box (
  body_id uuid not null,
  poll_id uuid not null,
  sealed_key text not null,
  sealed_tally text not null,
  PRIMARY KEY (body_id, poll_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, poll_id) REFERENCES poll(body_id, id) ON DELETE CASCADE
);
alter table ballot_box enable row level security;
alter table ballot_box force row level security;
create policy body on ballot_box to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on ballot_box to current_user using (true) with check (true);
grant delete, insert, select, update on ballot_box to plenum_app;

create table band_scheme (
  body_id uuid not null,
  id uuid not null,
  name text not null,
  version integer not null,
  edges jsonb not null,
  note text,
  is_active boolean not null default false,
  created_by uuid,
  created_at timestamp with time zone not null,
  UNIQUE (body_id, name, version),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, created_by) REFERENCES person(body_id, id),
  CHECK ((version > 0))
);
CREATE INDEX band_scheme_created_by ON public.band_scheme USING btree (body_id, created_by);
CREATE UNIQUE INDEX band_scheme_active ON public.band_scheme USING btree (body_id) WHERE is_active;
alter table band_scheme enable row level security;
alter table band_scheme force row level security;
create policy body on band_scheme to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on band_scheme to current_user using (true) with check (true);
grant insert, select on band_scheme to plenum_app;
grant update (is_active) on band_scheme to plenum_app;

create table baseline (
  body_id uuid not null,
  id uuid not null,
  target_id uuid not null,
  name text not null,
  label text,
  value numeric,
  value_min numeric,
  value_max numeric,
  is_rating boolean not null default false,
  illustrative boolean not null default false,
  note text,
  source_document_id uuid,
  source_start integer,
  source_end integer,
  source_text text,
  UNIQUE (body_id, target_id, name),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, source_document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, target_id) REFERENCES target(body_id, id),
  CHECK (((value_min IS NULL) OR (value_max IS NULL) OR (value_min <= value_max))),
  CHECK ((name = ANY (ARRAY['plan'::text, 'central'::text, 'local'::text, 'revised'::text])))
);
CREATE INDEX baseline_source ON public.baseline USING btree (body_id, source_document_id);
CREATE UNIQUE INDEX baseline_rating ON public.baseline USING btree (body_id, target_id) WHERE is_rating;
alter table baseline enable row level security;
alter table baseline force row level security;
create policy body on baseline to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on baseline to current_user using (true) with check (true);
grant delete, insert, select, update on baseline to plenum_app;

create table body (
  id uuid not null,
  slug text not null,
  name text not null,
  short_name text not null,
  kind text not null,
  place text not null,
  settings jsonb not null default '{}'::jsonb,
  created_at timestamp with time zone not null default now(),
  approvals text not null default 'offered'::text,
  UNIQUE (slug),
  PRIMARY KEY (id),
  CHECK ((approvals = ANY (ARRAY['required'::text, 'offered'::text, 'off'::text]))),
  CHECK ((kind = ANY (ARRAY['party'::text, 'council'::text, 'administration'::text, 'other'::text]))),
  CHECK ((slug ~ '^[a-z0-9]+(-[a-z0-9]+)*$'::text))
);
alter table body enable row level security;
alter table body force row level security;
create policy body on body to plenum_app using ((id = plenum_body()));
create policy owner on body to current_user using (true) with check (true);
grant select, update on body to plenum_app;

create table capital_carry_over (
  body_id uuid not null,
  line_id uuid not null,
  carried numeric not null,
  cancelled numeric not null,
  carry_case text,
  payable_until date,
  decided_on date not null,
  document_id uuid,
  document_number text,
  PRIMARY KEY (body_id, line_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, line_id) REFERENCES capital_line(body_id, id),
  CHECK (((carried > (0)::numeric) = (carry_case IS NOT NULL))),
  CHECK ((cancelled >= (0)::numeric)),
  CHECK ((carried >= (0)::numeric))
);
CREATE INDEX capital_carry_over_document ON public.capital_carry_over USING btree (body_id, document_id);
alter table capital_carry_over enable row level security;
alter table capital_carry_over force row level security;
create policy body on capital_carry_over to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on capital_carry_over to current_user using (true) with check (true);
grant delete, insert, select, update on capital_carry_over to plenum_app;

create table capital_explanation (
  body_id uuid not null,
  plan_id uuid not null,
  finding_key text not null,
  text text not null,
  document_id uuid,
  made_by uuid,
  made_at timestamp with time zone not null,
  PRIMARY KEY (body_id, plan_id, finding_key),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, made_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, plan_id) REFERENCES capital_plan(body_id, id) ON DELETE CASCADE
);
CREATE INDEX capital_explanation_document ON public.capital_explanation USING btree (body_id, document_id);
CREATE INDEX capital_explanation_made_by ON public.capital_explanation USING btree (body_id, made_by);
alter table capital_explanation enable row level security;
alter table capital_explanation force row level security;
create policy body on capital_explanation to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on capital_explanation to current_user using (true) with check (true);
grant delete, insert, select, update on capital_explanation to plenum_app;

create table capital_line (
  body_id uuid not null,
  id uuid not null,
  plan_id uuid not null,
  project_id uuid not null,
  source text not null,
  kind text not null,
  programme text,
  assigned numeric not null default 0,
  added numeric not null default 0,
  adjusted numeric not null default 0,
  accepted numeric not null default 0,
  paid numeric not null default 0,
  advance numeric not null default 0,
  reported_month integer,
  priority text,
  payable_until date,
  UNIQUE NULLS NOT DISTINCT (body_id, plan_id, project_id, source, kind, programme),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, plan_id) REFERENCES capital_plan(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, project_id) REFERENCES project(body_id, id),
  CHECK ((((assigned + added) + adjusted) >= (0)::numeric)),
  CHECK (((reported_month >= 1) AND (reported_month <= 13))),
  CHECK ((added >= (0)::numeric)),
  CHECK ((assigned >= (0)::numeric)),
  CHECK ((kind = ANY (ARRAY['current'::text, 'carried_over'::text, 'other'::text])))
);
CREATE INDEX capital_line_project ON public.capital_line USING btree (body_id, project_id);
alter table capital_line enable row level security;
alter table capital_line force row level security;
create policy body on capital_line to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on capital_line to current_user using (true) with check (true);
grant delete, insert, select, update on capital_line to plenum_app;

create table capital_line_change (
  body_id uuid not null,
  plan_id uuid not null,
  version integer not null,
  line_id uuid not null,
  project_id uuid not null,
  source text not null,
  kind text not null,
  programme text,
  old_assigned numeric,
  old_added numeric,
  old_adjusted numeric,
  old_priority text,
  assigned numeric,
  added numeric,
  adjusted numeric,
  priority text,
  PRIMARY KEY (body_id, plan_id, version, line_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, plan_id, version) REFERENCES capital_plan_version(body_id, plan_id, version) ON DELETE CASCADE,
  FOREIGN KEY (body_id, project_id) REFERENCES project(body_id, id)
);
CREATE INDEX capital_line_change_line ON public.capital_line_change USING btree (body_id, line_id, version);
CREATE INDEX capital_line_change_project ON public.capital_line_change USING btree (body_id, project_id);
alter table capital_line_change enable row level security;
alter table capital_line_change force row level security;
create policy body on capital_line_change to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on capital_line_change to current_user using (true) with check (true);
grant delete, insert, select, update on capital_line_change to plenum_app;

create table capital_plan (
  body_id uuid not null,
  id uuid not null,
  kind text not null,
  first_year integer not null,
  last_year integer not null,
  version integer not null default 1,
  illustrative boolean not null default false,
  created_by uuid,
  created_at timestamp with time zone not null,
  UNIQUE (body_id, kind, first_year),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, created_by) REFERENCES person(body_id, id),
  CHECK (
CASE kind
    WHEN 'yearly'::text THEN (last_year = first_year)
    ELSE (last_year > first_year)
END),
  CHECK ((kind = ANY (ARRAY['medium_term'::text, 'yearly'::text])))
);
CREATE INDEX capital_plan_created_by ON public.capital_plan USING btree (body_id, created_by);
CREATE TRIGGER capital_plan_found AFTER INSERT ON public.capital_plan REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('capital_plan', 'id');
CREATE TRIGGER capital_plan_found_anew AFTER UPDATE ON public.capital_plan REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('capital_plan', 'id');
CREATE TRIGGER capital_plan_lost AFTER DELETE ON public.capital_plan REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('capital_plan', 'id');
alter table capital_plan enable row level security;
alter table capital_plan force row level security;
create policy body on capital_plan to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on capital_plan to current_user using (true) with check (true);
grant delete, insert, select, update on capital_plan to plenum_app;

create table capital_plan_source (
  body_id uuid not null,
  plan_id uuid not null,
  source text not null,
  assigned numeric not null,
  added numeric not null,
  PRIMARY KEY (body_id, plan_id, source),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, plan_id) REFERENCES capital_plan(body_id, id) ON DELETE CASCADE,
  CHECK ((added >= (0)::numeric)),
  CHECK ((assigned >= (0)::numeric))
);
alter table capital_plan_source enable row level security;
alter table capital_plan_source force row level security;
create policy body on capital_plan_source to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on capital_plan_source to current_user using (true) with check (true);
grant delete, insert, select, update on capital_plan_source to plenum_app;

create table capital_plan_step (
  body_id uuid not null,
  plan_id uuid not null,
  step text not null,
  decided_on date not null,
  document_id uuid,
  document_number text,
  note text,
  PRIMARY KEY (body_id, plan_id, step),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, plan_id) REFERENCES capital_plan(body_id, id) ON DELETE CASCADE,
  CHECK ((step = ANY (ARRAY['opinion'::text, 'decision'::text, 'assignment'::text])))
);
CREATE INDEX capital_plan_step_document ON public.capital_plan_step USING btree (body_id, document_id);
alter table capital_plan_step enable row level security;
alter table capital_plan_step force row level security;
create policy body on capital_plan_step to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on capital_plan_step to current_user using (true) with check (true);
grant delete, insert, select, update on capital_plan_step to plenum_app;

create table capital_plan_version (
  body_id uuid not null,
  plan_id uuid not null,
  version integer not null,
  kind text not null,
  reason text,
  document_id uuid,
  totals jsonb,
  changed_lines integer not null default 0,
  made_by uuid,
  made_at timestamp with time zone not null,
  PRIMARY KEY (body_id, plan_id, version),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, made_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, plan_id) REFERENCES capital_plan(body_id, id) ON DELETE CASCADE,
  CHECK ((kind = ANY (ARRAY['created'::text, 'totals'::text, 'lines'::text, 'transfer'::text, 'carry_over'::text])))
);
CREATE INDEX capital_plan_version_document ON public.capital_plan_version USING btree (body_id, document_id);
CREATE INDEX capital_plan_version_made_by ON public.capital_plan_version USING btree (body_id, made_by);
alter table capital_plan_version enable row level security;
alter table capital_plan_version force row level security;
create policy body on capital_plan_version to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on capital_plan_version to current_user using (true) with check (true);
grant delete, insert, select, update on capital_plan_version to plenum_app;

create table capital_sheet_memory (
  body_id uuid not null,
  id uuid not null,
  person_id uuid,
  key text not null,
  value jsonb not null,
  saved_at timestamp with time zone not null,
  UNIQUE NULLS NOT DISTINCT (body_id, person_id, key),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id) ON DELETE CASCADE
);
alter table capital_sheet_memory enable row level security;
alter table capital_sheet_memory force row level security;
create policy body on capital_sheet_memory to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on capital_sheet_memory to current_user using (true) with check (true);
grant delete, insert, select, update on capital_sheet_memory to plenum_app;

create table capital_transfer (
  body_id uuid not null,
  id uuid not null,
  plan_id uuid not null,
  reason text not null,
  state text not null default 'proposed'::text,
  proposed_by uuid,
  proposed_at timestamp with time zone not null,
  decided_on date,
  document_id uuid,
  document_number text,
  note text,
  version integer,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, plan_id) REFERENCES capital_plan(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, proposed_by) REFERENCES person(body_id, id),
  CHECK (((state = 'decided'::text) = (version IS NOT NULL))),
  CHECK ((state = ANY (ARRAY['proposed'::text, 'decided'::text, 'rejected'::text, 'withdrawn'::text])))
);
CREATE INDEX capital_transfer_document ON public.capital_transfer USING btree (body_id, document_id);
CREATE INDEX capital_transfer_plan ON public.capital_transfer USING btree (body_id, plan_id);
CREATE INDEX capital_transfer_proposed_by ON public.capital_transfer USING btree (body_id, proposed_by);
alter table capital_transfer enable row level security;
alter table capital_transfer force row level security;
create policy body on capital_transfer to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on capital_transfer to current_user using (true) with check (true);
grant delete, insert, select, update on capital_transfer to plenum_app;

create table capital_transfer_move (
  body_id uuid not null,
  transfer_id uuid not null,
  ordinal integer not null,
  from_project_id uuid not null,
  to_project_id uuid not null,
  source text not null,
  kind text not null,
  programme text,
  amount numeric not null,
  PRIMARY KEY (body_id, transfer_id, ordinal),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, from_project_id) REFERENCES project(body_id, id),
  FOREIGN KEY (body_id, to_project_id) REFERENCES project(body_id, id),
  FOREIGN KEY (body_id, transfer_id) REFERENCES capital_transfer(body_id, id) ON DELETE CASCADE,
  CHECK ((amount > (0)::numeric)),
  CHECK ((from_project_id <> to_project_id))
);
CREATE INDEX capital_transfer_move_from ON public.capital_transfer_move USING btree (body_id, from_project_id);
CREATE INDEX capital_transfer_move_to ON public.capital_transfer_move USING btree (body_id, to_project_id);
alter table capital_transfer_move enable row level security;
alter table capital_transfer_move force row level security;
create policy body on capital_transfer_move to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on capital_transfer_move to current_user using (true) with check (true);
grant delete, insert, select, update on capital_transfer_move to plenum_app;

create table cascade_duty (
  body_id uuid not null,
  id uuid not null,
  document_id uuid not null,
  unit_id uuid not null,
  document_type text,
  due_on date,
  owner_id uuid,
  note text,
  answer_id uuid,
  answered_on date,
  excused text,
  illustrative boolean not null default false,
  revision integer not null default 1,
  created_by uuid,
  created_at timestamp with time zone not null,
  UNIQUE (body_id, document_id, unit_id),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, answer_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, created_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, owner_id) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id),
  CHECK (((answer_id IS NULL) = (answered_on IS NULL))),
  CHECK (((answer_id IS NULL) OR (answer_id <> document_id)))
);
CREATE INDEX cascade_duty_answer ON public.cascade_duty USING btree (body_id, answer_id);
CREATE INDEX cascade_duty_created_by ON public.cascade_duty USING btree (body_id, created_by);
CREATE INDEX cascade_duty_due ON public.cascade_duty USING btree (body_id, due_on) WHERE ((answer_id IS NULL) AND (excused IS NULL));
CREATE INDEX cascade_duty_owner ON public.cascade_duty USING btree (body_id, owner_id);
CREATE INDEX cascade_duty_unit ON public.cascade_duty USING btree (body_id, unit_id);
alter table cascade_duty enable row level security;
alter table cascade_duty force row level security;
create policy body on cascade_duty to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on cascade_duty to current_user using (true) with check (true);
grant delete, insert, select, update on cascade_duty to plenum_app;

create table cascade_review (
  body_id uuid not null,
  id uuid not null,
  document_id uuid not null,
  kind text not null,
  years integer,
  due_on date not null,
  quote text,
  owner_id uuid,
  report_id uuid,
  held_on date,
  illustrative boolean not null default false,
  revision integer not null default 1,
  created_by uuid,
  created_at timestamp with time zone not null,
  UNIQUE (body_id, document_id, kind, due_on),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, created_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, owner_id) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, report_id) REFERENCES document(body_id, id),
  CHECK (((report_id IS NULL) OR (held_on IS NOT NULL))),
  CHECK (((years >= 1) AND (years <= 30))),
  CHECK ((kind = ANY (ARRAY['interim'::text, 'final'::text])))
);
CREATE INDEX cascade_review_created_by ON public.cascade_review USING btree (body_id, created_by);
CREATE INDEX cascade_review_due ON public.cascade_review USING btree (body_id, due_on) WHERE (held_on IS NULL);
CREATE INDEX cascade_review_owner ON public.cascade_review USING btree (body_id, owner_id);
CREATE INDEX cascade_review_report ON public.cascade_review USING btree (body_id, report_id);
alter table cascade_review enable row level security;
alter table cascade_review force row level security;
create policy body on cascade_review to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on cascade_review to current_user using (true) with check (true);
grant delete, insert, select, update on cascade_review to plenum_app;

create table cascade_submission (
  body_id uuid not null,
  id uuid not null,
  duty_id uuid not null,
  symbol text not null,
  issued_on date not null,
  title text not null,
  summary text,
  file_id uuid not null,
  format text not null,
  text text not null,
  state text not null default 'submitted'::text,
  submitted_by uuid,
  submitted_at timestamp with time zone not null,
  decided_by uuid,
  decided_at timestamp with time zone,
  note text,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, decided_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, duty_id) REFERENCES cascade_duty(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, file_id) REFERENCES file(body_id, id),
  FOREIGN KEY (body_id, submitted_by) REFERENCES person(body_id, id),
  CHECK (((state <> 'returned'::text) OR (note IS NOT NULL))),
  CHECK (((state = ANY (ARRAY['accepted'::text, 'returned'::text])) = (decided_at IS NOT NULL))),
  CHECK ((state = ANY (ARRAY['submitted'::text, 'accepted'::text, 'returned'::text, 'replaced'::text])))
);
CREATE INDEX cascade_submission_decided_by ON public.cascade_submission USING btree (body_id, decided_by);
CREATE INDEX cascade_submission_duty ON public.cascade_submission USING btree (body_id, duty_id, submitted_at DESC);
CREATE INDEX cascade_submission_file ON public.cascade_submission USING btree (body_id, file_id);
CREATE INDEX cascade_submission_submitted_by ON public.cascade_submission USING btree (body_id, submitted_by);
CREATE UNIQUE INDEX cascade_submission_waiting ON public.cascade_submission USING btree (body_id, duty_id) WHERE (state = 'submitted'::text);
alter table cascade_submission enable row level security;
alter table cascade_submission force row level security;
create policy body on cascade_submission to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on cascade_submission to current_user using (true) with check (true);
grant delete, insert, select, update on cascade_submission to plenum_app;

create table comment (
  body_id uuid not null,
  id uuid not null,
  announcement_id uuid not null,
  name text not null,
  text text not null,
  status text not null default 'held'::text,
  created_at timestamp with time zone not null,
  decided_by uuid,
  decided_at timestamp with time zone,
  decide_reason text,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, announcement_id) REFERENCES announcement(body_id, id),
  FOREIGN KEY (body_id, decided_by) REFERENCES person(body_id, id),
  CHECK (((status = 'held'::text) = (decided_at IS NULL))),
  CHECK ((status = ANY (ARRAY['held'::text, 'approved'::text, 'rejected'::text])))
);
CREATE INDEX comment_announcement ON public.comment USING btree (body_id, announcement_id, status, created_at);
CREATE INDEX comment_decided_by ON public.comment USING btree (body_id, decided_by);
CREATE INDEX comment_held ON public.comment USING btree (body_id, created_at) WHERE (status = 'held'::text);
alter table comment enable row level security;
alter table comment force row level security;
create policy body on comment to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on comment to current_user using (true) with check (true);
grant delete, insert, select, update on comment to plenum_app;

create table composite (
  body_id uuid not null,
  id uuid not null,
  code text not null,
  name_vi text not null,
  name_en text,
  publisher text,
  score_indicator_id uuid not null,
  rank_indicator_id uuid not null,
  version integer not null default 1,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, rank_indicator_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, score_indicator_id) REFERENCES indicator(body_id, id)
);
CREATE INDEX composite_rank_indicator ON public.composite USING btree (body_id, rank_indicator_id);
CREATE INDEX composite_score_indicator ON public.composite USING btree (body_id, score_indicator_id);
CREATE UNIQUE INDEX composite_code ON public.composite USING btree (body_id, lower(code));
alter table composite enable row level security;
alter table composite force row level security;
create policy body on composite to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on composite to current_user using (true) with check (true);
grant delete, insert, select, update on composite to plenum_app;

create table composite_component (
  body_id uuid not null,
  composite_id uuid not null,
  indicator_id uuid not null,
  position integer not null,
  weight numeric,
  max_score numeric,
  from_year integer not null,
  rank_indicator_id uuid,
  PRIMARY KEY (body_id, composite_id, from_year, indicator_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, composite_id) REFERENCES composite(body_id, id),
  FOREIGN KEY (body_id, composite_id, from_year) REFERENCES composite_version(body_id, composite_id, from_year),
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, rank_indicator_id) REFERENCES indicator(body_id, id),
  CHECK ((max_score > (0)::numeric)),
  CHECK ((weight > (0)::numeric))
);
CREATE INDEX composite_component_indicator ON public.composite_component USING btree (body_id, indicator_id);
CREATE INDEX composite_component_rank ON public.composite_component USING btree (body_id, rank_indicator_id);
alter table composite_component enable row level security;
alter table composite_component force row level security;
create policy body on composite_component to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on composite_component to current_user using (true) with check (true);
grant delete, insert, select, update on composite_component to plenum_app;

create table composite_edition (
  body_id uuid not null,
  composite_id uuid not null,
  period text not null,
  ranked_count integer not null,
  published_on date,
  PRIMARY KEY (body_id, composite_id, period),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, composite_id) REFERENCES composite(body_id, id),
  CHECK ((ranked_count > 0))
);
alter table composite_edition enable row level security;
alter table composite_edition force row level security;
create policy body on composite_edition to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on composite_edition to current_user using (true) with check (true);
grant delete, insert, select, update on composite_edition to plenum_app;

create table composite_version (
  body_id uuid not null,
  composite_id uuid not null,
  from_year integer not null,
  combine text not null,
  PRIMARY KEY (body_id, composite_id, from_year),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, composite_id) REFERENCES composite(body_id, id),
  CHECK (((from_year = 0) OR ((from_year >= 1990) AND (from_year <= 2200)))),
  CHECK ((combine = ANY (ARRAY['sum'::text, 'weighted_mean'::text, 'as_published'::text])))
);
alter table composite_version enable row level security;
alter table composite_version force row level security;
create policy body on composite_version to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on composite_version to current_user using (true) with check (true);
grant delete, insert, select, update on composite_version to plenum_app;

create table conclusion (
  body_id uuid not null,
  id uuid not null,
  agenda_item_id uuid not null,
  text text not null,
  recorded_at timestamp with time zone not null,
  recorded_by uuid,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, agenda_item_id) REFERENCES agenda_item(body_id, id),
  FOREIGN KEY (body_id, recorded_by) REFERENCES person(body_id, id)
);
CREATE INDEX conclusion_agenda_item ON public.conclusion USING btree (body_id, agenda_item_id);
CREATE INDEX conclusion_recorded_by ON public.conclusion USING btree (body_id, recorded_by);
alter table conclusion enable row level security;
alter table conclusion force row level security;
create policy body on conclusion to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on conclusion to current_user using (true) with check (true);
grant delete, insert, select, update on conclusion to plenum_app;

create table conference (
  body_id uuid not null,
  id uuid not null,
  title text not null,
  no integer,
  organ text not null,
  term text,
  extended boolean not null default false,
  period text not null,
  place text,
  incumbents integer not null,
  status text not null default 'planned'::text,
  snapshot_id uuid,
  opened_at timestamp with time zone,
  closed_at timestamp with time zone,
  revision integer not null default 1,
  reopened_at timestamp with time zone,
  reopen_reason text,
  cancelled_at timestamp with time zone,
  cancel_reason text,
  chair_id uuid,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, chair_id) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, snapshot_id) REFERENCES snapshot(body_id, id),
  CHECK (((cancelled_at IS NULL) OR (closed_at IS NULL))),
  CHECK (((status = 'closed'::text) = (closed_at IS NOT NULL))),
  CHECK (((status = 'planned'::text) = (opened_at IS NULL))),
  CHECK ((incumbents > 0)),
  CHECK ((no > 0)),
  CHECK ((num_nulls(cancelled_at, cancel_reason) = ANY (ARRAY[0, 2]))),
  CHECK ((num_nulls(reopened_at, reopen_reason) = ANY (ARRAY[0, 2]))),
  CHECK ((status = ANY (ARRAY['planned'::text, 'open'::text, 'closed'::text])))
);
CREATE INDEX conference_chair ON public.conference USING btree (body_id, chair_id);
CREATE INDEX conference_snapshot ON public.conference USING btree (body_id, snapshot_id);
CREATE TRIGGER conference_found AFTER INSERT ON public.conference REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('conference', 'id');
CREATE TRIGGER conference_found_anew AFTER UPDATE ON public.conference REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('conference', 'id');
CREATE TRIGGER conference_lost AFTER DELETE ON public.conference REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('conference', 'id');
CREATE TRIGGER end_proceedings AFTER UPDATE OF closed_at, cancelled_at ON public.conference FOR EACH ROW WHEN (((new.closed_at IS NOT NULL) OR (new.cancelled_at IS NOT NULL))) EXECUTE FUNCTION plenum_end_proceedings();
alter table conference enable row level security;
alter table conference force row level security;
create policy body on conference to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on conference to current_user using (true) with check (true);
grant delete, insert, select, update on conference to plenum_app;

create table conference_day (
  body_id uuid not null,
  conference_id uuid not null,
  held_on date not null,
  PRIMARY KEY (body_id, conference_id, held_on),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, conference_id) REFERENCES conference(body_id, id)
);
CREATE INDEX conference_day_held_on ON public.conference_day USING btree (body_id, held_on);
alter table conference_day enable row level security;
alter table conference_day force row level security;
create policy body on conference_day to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on conference_day to current_user using (true) with check (true);
grant delete, insert, select, update on conference_day to plenum_app;

create table conference_paper (
  body_id uuid not null,
  id uuid not null,
  conference_id uuid not null,
  agenda_item_id uuid,
  title text not null,
  confidentiality text not null,
  document_id uuid,
  file_id uuid,
  added_at timestamp with time zone not null,
  unit_id uuid,
  due_on date,
  version integer not null default 1,
  released_at timestamp with time zone,
  announced_version integer not null default 1,
  is_confidential boolean not null default false,
  revision integer not null default 1,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, agenda_item_id) REFERENCES agenda_item(body_id, id),
  FOREIGN KEY (body_id, conference_id) REFERENCES conference(body_id, id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, file_id) REFERENCES file(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id),
  CHECK (((NOT is_confidential) OR ((confidentiality = 'restricted'::text) AND (document_id IS NULL)))),
  CHECK (((released_at IS NULL) OR (version > 0))),
  CHECK ((confidentiality = ANY (ARRAY['public'::text, 'internal'::text, 'restricted'::text]))),
  CHECK ((num_nonnulls(document_id, file_id) = LEAST(version, 1)))
);
CREATE INDEX conference_paper_agenda_item ON public.conference_paper USING btree (body_id, agenda_item_id);
CREATE INDEX conference_paper_conference ON public.conference_paper USING btree (body_id, conference_id);
CREATE INDEX conference_paper_document ON public.conference_paper USING btree (body_id, document_id);
CREATE INDEX conference_paper_file ON public.conference_paper USING btree (body_id, file_id);
CREATE INDEX conference_paper_unit ON public.conference_paper USING btree (body_id, unit_id);
alter table conference_paper enable row level security;
alter table conference_paper force row level security;
create policy body on conference_paper to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on conference_paper to current_user using (true) with check (true);
grant delete, insert, select, update on conference_paper to plenum_app;

create table convening (
  body_id uuid not null,
  conference_id uuid not null,
  start_times jsonb not null default '[]'::jsonb,
  answer_days integer not null default 1,
  number text,
  authority text,
  signer_title text,
  signer_name text,
  note text,
  revision integer not null default 1,
  issued_on date,
  current_sitting integer,
  check_in_key text,
  PRIMARY KEY (body_id, conference_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, conference_id) REFERENCES conference(body_id, id) ON DELETE CASCADE,
  CHECK ((answer_days >= 0)),
  CHECK ((current_sitting > 0))
);
alter table convening enable row level security;
alter table convening force row level security;
create policy body on convening to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on convening to current_user using (true) with check (true);
grant delete, insert, select, update on convening to plenum_app;

create table correction (
  body_id uuid not null,
  id uuid not null,
  value_id uuid not null,
  kind text not null,
  vintage text not null,
  proposed_value numeric,
  no_figure_reason text,
  reason text not null,
  source text,
  document_id uuid,
  state text not null default 'proposed'::text,
  proposed_by uuid,
  proposed_at timestamp with time zone not null,
  answer text,
  answered_by uuid,
  answered_at timestamp with time zone,
  new_value_id uuid,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, answered_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, new_value_id) REFERENCES indicator_value(body_id, id),
  FOREIGN KEY (body_id, proposed_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, value_id) REFERENCES indicator_value(body_id, id),
  CHECK (((proposed_value IS NULL) <> (no_figure_reason IS NULL))),
  CHECK (((state = ANY (ARRAY['accepted'::text, 'refused'::text])) = (answered_at IS NOT NULL))),
  CHECK ((kind = ANY (ARRAY['actual'::text, 'estimate'::text, 'forecast'::text]))),
  CHECK ((no_figure_reason = ANY (ARRAY['not_yet_available'::text, 'not_collected'::text, 'not_applicable'::text, 'nothing_occurred'::text, 'being_checked'::text, 'classified'::text]))),
  CHECK ((state = ANY (ARRAY['proposed'::text, 'accepted'::text, 'refused'::text, 'withdrawn'::text]))),
  CHECK ((vintage = ANY (ARRAY['estimate'::text, 'provisional'::text, 'final'::text])))
);
CREATE INDEX correction_answered_by ON public.correction USING btree (body_id, answered_by);
CREATE INDEX correction_document ON public.correction USING btree (body_id, document_id);
CREATE INDEX correction_new_value ON public.correction USING btree (body_id, new_value_id);
CREATE INDEX correction_proposed_by ON public.correction USING btree (body_id, proposed_by);
CREATE INDEX correction_state ON public.correction USING btree (body_id, state, proposed_at);
CREATE INDEX correction_value ON public.correction USING btree (body_id, value_id);
alter table correction enable row level security;
alter table correction force row level security;
create policy body on correction to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on correction to current_user using (true) with check (true);
grant delete, insert, select, update on correction to plenum_app;

create table declared_rating (
  body_id uuid not null,
  id uuid not null,
  target_id uuid not null,
  band text not null,
  reason text not null,
  declared_by uuid,
  declared_at timestamp with time zone not null,
  withdrawn_by uuid,
  withdrawn_at timestamp with time zone,
  withdraw_reason text,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, declared_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, target_id) REFERENCES target(body_id, id),
  FOREIGN KEY (body_id, withdrawn_by) REFERENCES person(body_id, id),
  CHECK ((band = ANY (ARRAY['met_or_exceeded'::text, 'nearly_met'::text, 'over_80'::text, '50_to_80'::text, 'under_50'::text, 'not_scored'::text, 'no_data'::text])))
);
CREATE INDEX declared_rating_declared_by ON public.declared_rating USING btree (body_id, declared_by);
CREATE INDEX declared_rating_target ON public.declared_rating USING btree (body_id, target_id, declared_at DESC);
CREATE INDEX declared_rating_withdrawn_by ON public.declared_rating USING btree (body_id, withdrawn_by);
CREATE UNIQUE INDEX declared_rating_current ON public.declared_rating USING btree (body_id, target_id) WHERE (withdrawn_at IS NULL);
alter table declared_rating enable row level security;
alter table declared_rating force row level security;
create policy body on declared_rating to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on declared_rating to current_user using (true) with check (true);
grant insert, select on declared_rating to plenum_app;
grant update (withdraw_reason, withdrawn_at, withdrawn_by) on declared_rating to plenum_app;

create table dimension (
  body_id uuid not null,
  id uuid not null,
  code text not null,
  name_vi text not null,
  name_en text,
  version integer not null default 1,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id)
);
CREATE UNIQUE INDEX dimension_code ON public.dimension USING btree (body_id, lower(code));
alter table dimension enable row level security;
alter table dimension force row level security;
create policy body on dimension to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on dimension to current_user using (true) with check (true);
grant delete, insert, select, update on dimension to plenum_app;

create table dimension_member (
  body_id uuid not null,
  id uuid not null,
  dimension_id uuid not null,
  position integer not null,
  code text not null,
  name_vi text not null,
  name_en text,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, dimension_id) REFERENCES dimension(body_id, id)
);
CREATE UNIQUE INDEX dimension_member_code ON public.dimension_member USING btree (body_id, dimension_id, lower(code));
alter table dimension_member enable row level security;
alter table dimension_member force row level security;
create policy body on dimension_member to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on dimension_member to current_user using (true) with check (true);
grant delete, insert, select, update on dimension_member to plenum_app;

create table disbursement (
  body_id uuid not null,
  line_id uuid not null,
  month integer not null,
  version integer not null,
  accepted numeric not null,
  paid numeric not null,
  advance numeric not null,
  reason text,
  document_id uuid,
  reported_by uuid,
  reported_at timestamp with time zone not null,
  PRIMARY KEY (body_id, line_id, month, version),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, line_id) REFERENCES capital_line(body_id, id),
  FOREIGN KEY (body_id, reported_by) REFERENCES person(body_id, id),
  CHECK (((month >= 1) AND (month <= 13))),
  CHECK ((accepted >= (0)::numeric)),
  CHECK ((advance <= paid)),
  CHECK ((advance >= (0)::numeric)),
  CHECK ((paid >= (0)::numeric))
);
CREATE INDEX disbursement_document ON public.disbursement USING btree (body_id, document_id);
CREATE INDEX disbursement_reported_by ON public.disbursement USING btree (body_id, reported_by);
alter table disbursement enable row level security;
alter table disbursement force row level security;
create policy body on disbursement to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on disbursement to current_user using (true) with check (true);
grant delete, insert, select, update on disbursement to plenum_app;

create table disbursement_publication (
  body_id uuid not null,
  id uuid not null,
  plan_id uuid not null,
  month integer not null,
  summary jsonb not null,
  projects jsonb not null,
  published_by uuid,
  published_at timestamp with time zone not null,
  reopened_by uuid,
  reopened_at timestamp with time zone,
  reopen_reason text,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, plan_id) REFERENCES capital_plan(body_id, id),
  FOREIGN KEY (body_id, published_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, reopened_by) REFERENCES person(body_id, id),
  CHECK (((month >= 1) AND (month <= 13))),
  CHECK (((reopened_at IS NULL) = (reopen_reason IS NULL)))
);
CREATE INDEX disbursement_publication_plan ON public.disbursement_publication USING btree (body_id, plan_id);
CREATE INDEX disbursement_publication_published_by ON public.disbursement_publication USING btree (body_id, published_by);
CREATE INDEX disbursement_publication_reopened_by ON public.disbursement_publication USING btree (body_id, reopened_by);
CREATE UNIQUE INDEX disbursement_publication_month ON public.disbursement_publication USING btree (body_id, plan_id, month) WHERE (reopened_at IS NULL);
alter table disbursement_publication enable row level security;
alter table disbursement_publication force row level security;
create policy body on disbursement_publication to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on disbursement_publication to current_user using (true) with check (true);
grant delete, insert, select, update on disbursement_publication to plenum_app;

create table disbursement_schedule (
  body_id uuid not null,
  plan_id uuid not null,
  curve jsonb not null,
  due_day integer not null,
  PRIMARY KEY (body_id, plan_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, plan_id) REFERENCES capital_plan(body_id, id) ON DELETE CASCADE,
  CHECK (((due_day >= 1) AND (due_day <= 28)))
);
alter table disbursement_schedule enable row level security;
alter table disbursement_schedule force row level security;
create policy body on disbursement_schedule to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on disbursement_schedule to current_user using (true) with check (true);
grant delete, insert, select, update on disbursement_schedule to plenum_app;

create table disbursement_series (
  body_id uuid not null,
  line_id uuid not null,
  plan_id uuid not null,
  versions integer[] not null default array_fill(0, ARRAY[13]),
  accepted bigint[] not null default array_fill((0)::bigint, ARRAY[13]),
  paid bigint[] not null default array_fill((0)::bigint, ARRAY[13]),
  advance bigint[] not null default array_fill((0)::bigint, ARRAY[13]),
  registered bigint[] not null default array_fill(NULL::bigint, ARRAY[13]),
  PRIMARY KEY (body_id, line_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, line_id) REFERENCES capital_line(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, plan_id) REFERENCES capital_plan(body_id, id) ON DELETE CASCADE
);
CREATE INDEX disbursement_series_plan ON public.disbursement_series USING btree (body_id, plan_id);
alter table disbursement_series enable row level security;
alter table disbursement_series force row level security;
create policy body on disbursement_series to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on disbursement_series to current_user using (true) with check (true);
grant delete, insert, select, update on disbursement_series to plenum_app;

create table disbursement_statement (
  body_id uuid not null,
  plan_id uuid not null,
  month integer not null,
  issuer text not null,
  document_id uuid,
  totals jsonb not null,
  PRIMARY KEY (body_id, plan_id, month),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, plan_id) REFERENCES capital_plan(body_id, id) ON DELETE CASCADE,
  CHECK (((month >= 1) AND (month <= 13)))
);
CREATE INDEX disbursement_statement_document ON public.disbursement_statement USING btree (body_id, document_id);
alter table disbursement_statement enable row level security;
alter table disbursement_statement force row level security;
create policy body on disbursement_statement to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on disbursement_statement to current_user using (true) with check (true);
grant delete, insert, select, update on disbursement_statement to plenum_app;

create table discussion_group (
  body_id uuid not null,
  id uuid not null,
  conference_id uuid not null,
  name text not null,
  place text,
  revision integer not null default 1,
  UNIQUE (body_id, conference_id, name),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, conference_id) REFERENCES conference(body_id, id) ON DELETE CASCADE
);
alter table discussion_group enable row level security;
alter table discussion_group force row level security;
create policy body on discussion_group to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on discussion_group to current_user using (true) with check (true);
grant delete, insert, select, update on discussion_group to plenum_app;

create table discussion_member (
  body_id uuid not null,
  attendance_id uuid not null,
  group_id uuid not null,
  duty text,
  UNIQUE (body_id, group_id, duty),
  PRIMARY KEY (body_id, attendance_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, attendance_id) REFERENCES attendance(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, group_id) REFERENCES discussion_group(body_id, id) ON DELETE CASCADE,
  CHECK ((duty = ANY (ARRAY['head'::text, 'secretary'::text])))
);
alter table discussion_member enable row level security;
alter table discussion_member force row level security;
create policy body on discussion_member to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on discussion_member to current_user using (true) with check (true);
grant delete, insert, select, update on discussion_member to plenum_app;

create table dismissed_result (
  body_id uuid not null,
  indicator_id uuid not null,
  year integer not null,
  document_id uuid not null,
  value numeric not null,
  PRIMARY KEY (body_id, indicator_id, year, document_id, value),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id) ON DELETE CASCADE
);
CREATE INDEX dismissed_result_document ON public.dismissed_result USING btree (body_id, document_id);
alter table dismissed_result enable row level security;
alter table dismissed_result force row level security;
create policy body on dismissed_result to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on dismissed_result to current_user using (true) with check (true);
grant delete, insert, select, update on dismissed_result to plenum_app;

create table document (
  body_id uuid not null,
  id uuid not null,
  side text not null,
  type text not null,
  form text not null,
  number integer,
  symbol text,
  issuer_symbol text,
  issuer text,
  term_id uuid,
  year integer,
  series text not null,
  issued_on date,
  title text not null,
  confidentiality text not null default 'internal'::text,
  note text,
  folded text not null,
  revision integer not null default 1,
  created_by uuid,
  created_at timestamp with time zone not null,
  updated_at timestamp with time zone not null,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, created_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, term_id) REFERENCES term(body_id, id),
  CHECK (((number IS NULL) = (symbol IS NULL))),
  CHECK (((number IS NULL) OR (issuer_symbol IS NOT NULL))),
  CHECK ((confidentiality = ANY (ARRAY['public'::text, 'internal'::text, 'restricted'::text]))),
  CHECK ((form = ANY (ARRAY['party'::text, 'normative'::text, 'individual'::text, 'assembly'::text, 'none'::text]))),
  CHECK ((number > 0)),
  CHECK ((side = ANY (ARRAY['party'::text, 'state'::text])))
);
CREATE INDEX document_created_by ON public.document USING btree (body_id, created_by);
CREATE INDEX document_issued ON public.document USING btree (body_id, issued_on DESC, id);
CREATE INDEX document_symbol ON public.document USING btree (body_id, lower(symbol));
CREATE INDEX document_term ON public.document USING btree (body_id, term_id);
CREATE UNIQUE INDEX document_number ON public.document USING btree (body_id, series, number);
CREATE TRIGGER document_found AFTER INSERT ON public.document REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('document', 'id');
CREATE TRIGGER document_found_anew AFTER UPDATE ON public.document REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('document', 'id');
CREATE TRIGGER document_lost AFTER DELETE ON public.document REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('document', 'id');
alter table document enable row level security;
alter table document force row level security;
create policy body on document to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on document to current_user using (true) with check (true);
grant delete, insert, select, update on document to plenum_app;

create table document_figure (
  body_id uuid not null,
  id uuid not null,
  document_id uuid not null,
  subject_id uuid not null,
  name text not null,
  folded text not null,
  value numeric,
  value_min numeric,
  value_max numeric,
  unit text,
  qualifier text,
  approx text,
  change text,
  kind text not null,
  period text not null,
  price_basis text,
  relations jsonb not null default '[]'::jsonb,
  area text not null,
  unit_id uuid,
  place text,
  start_at integer not null,
  end_at integer not null,
  quote text not null,
  recorded_by uuid,
  recorded_at timestamp with time zone not null,
  is_addition boolean not null default false,
  corrected_at timestamp with time zone,
  withdrawn_at timestamp with time zone,
  whole_id uuid,
  counted_to date,
  added_at timestamp with time zone,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, recorded_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id),
  FOREIGN KEY (body_id, whole_id) REFERENCES document_figure(body_id, id),
  CHECK ((change = ANY (ARRAY['by'::text, 'to'::text]))),
  CHECK ((kind = ANY (ARRAY['actual'::text, 'estimate'::text, 'plan'::text, 'target'::text]))),
  CHECK ((price_basis = ANY (ARRAY['current'::text, 'constant'::text]))),
  CHECK ((qualifier = ANY (ARRAY['>'::text, '>='::text, '<'::text, '<='::text])))
);
CREATE INDEX document_figure_document ON public.document_figure USING btree (body_id, document_id);
CREATE INDEX document_figure_recorded_by ON public.document_figure USING btree (body_id, recorded_by) WHERE (recorded_by IS NOT NULL);
CREATE INDEX document_figure_subject ON public.document_figure USING btree (body_id, subject_id);
CREATE INDEX document_figure_unit ON public.document_figure USING btree (body_id, unit_id) WHERE (unit_id IS NOT NULL);
CREATE INDEX document_figure_whole ON public.document_figure USING btree (body_id, whole_id) WHERE (whole_id IS NOT NULL);
CREATE INDEX document_figure_year ON public.document_figure USING btree (body_id, "left"(period, 4));
alter table document_figure enable row level security;
alter table document_figure force row level security;
create policy body on document_figure to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on document_figure to current_user using (true) with check (true);
grant delete, insert, select, update on document_figure to plenum_app;

create table document_file (
  body_id uuid not null,
  file_id uuid not null,
  document_id uuid not null,
  ordinal integer not null,
  format text not null,
  text text not null default ''::text,
  added_by uuid,
  added_at timestamp with time zone not null,
  removed_at timestamp with time zone,
  replaced_at timestamp with time zone,
  PRIMARY KEY (body_id, file_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, added_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, file_id) REFERENCES file(body_id, id)
);
CREATE INDEX document_file_added_by ON public.document_file USING btree (body_id, added_by);
CREATE INDEX document_file_document ON public.document_file USING btree (body_id, document_id, ordinal);
alter table document_file enable row level security;
alter table document_file force row level security;
create policy body on document_file to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on document_file to current_user using (true) with check (true);
grant delete, insert, select, update on document_file to plenum_app;

create table document_reader (
  body_id uuid not null,
  document_id uuid not null,
  person_id uuid not null,
  PRIMARY KEY (body_id, document_id, person_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id)
);
CREATE INDEX document_reader_person ON public.document_reader USING btree (body_id, person_id);
CREATE TRIGGER document_reader_found AFTER INSERT ON public.document_reader REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('document', 'document_id');
CREATE TRIGGER document_reader_found_anew AFTER UPDATE ON public.document_reader REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('document', 'document_id');
CREATE TRIGGER document_reader_lost AFTER DELETE ON public.document_reader REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('document', 'document_id');
alter table document_reader enable row level security;
alter table document_reader force row level security;
create policy body on document_reader to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on document_reader to current_user using (true) with check (true);
grant delete, insert, select, update on document_reader to plenum_app;

create table document_relation (
  body_id uuid not null,
  id uuid not null,
  from_id uuid not null,
  to_id uuid not null,
  kind text not null,
  note text,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, from_id) REFERENCES document(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, to_id) REFERENCES document(body_id, id) ON DELETE CASCADE,
  CHECK ((from_id <> to_id)),
  CHECK ((kind = ANY (ARRAY['implements'::text, 'amends'::text, 'replaces'::text, 'refers'::text])))
);
CREATE INDEX document_relation_to ON public.document_relation USING btree (body_id, to_id);
CREATE UNIQUE INDEX document_relation_once ON public.document_relation USING btree (body_id, from_id, to_id, kind);
alter table document_relation enable row level security;
alter table document_relation force row level security;
create policy body on document_relation to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on document_relation to current_user using (true) with check (true);
grant delete, insert, select, update on document_relation to plenum_app;

create table due_move (
  body_id uuid not null,
  id uuid not null,
  period text not null,
  unit_id uuid,
  was_due_on date not null,
  due_on date not null,
  reason text not null,
  moved_by uuid,
  moved_at timestamp with time zone not null,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, moved_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id)
);
CREATE INDEX due_move_moved_by ON public.due_move USING btree (body_id, moved_by);
CREATE INDEX due_move_period ON public.due_move USING btree (body_id, period, moved_at);
CREATE INDEX due_move_unit ON public.due_move USING btree (body_id, unit_id);
alter table due_move enable row level security;
alter table due_move force row level security;
create policy body on due_move to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on due_move to current_user using (true) with check (true);
grant delete, insert, select, update on due_move to plenum_app;

create table event (
  body_id uuid not null,
  seq bigint not null,
  id uuid not null,
  at timestamp with time zone not null,
  actor_id uuid,
  actor_name text not null,
  verb text not null,
  object_type text not null,
  object_id text not null,
  data jsonb not null default '{}'::jsonb,
  hash text not null,
  PRIMARY KEY (body_id, seq),
  FOREIGN KEY (body_id) REFERENCES body(id)
);
CREATE INDEX event_actor ON public.event USING btree (body_id, actor_id, seq DESC);
CREATE INDEX event_found ON public.event USING gin (event_words(body_id, actor_name, verb, data)) WITH (gin_pending_list_limit='256');
CREATE INDEX event_object ON public.event USING btree (body_id, object_type, object_id, seq DESC);
CREATE INDEX event_verb ON public.event USING btree (body_id, verb, seq DESC);
alter table event enable row level security;
alter table event force row level security;
create policy body on event to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on event to current_user using (true) with check (true);
grant insert, select on event to plenum_app;

create table event_head (
  body_id uuid not null,
  seq bigint not null,
  hash text not null,
  PRIMARY KEY (body_id),
  FOREIGN KEY (body_id) REFERENCES body(id)
);
alter table event_head enable row level security;
alter table event_head force row level security;
create policy body on event_head to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on event_head to current_user using (true) with check (true);
grant delete, insert, select, update on event_head to plenum_app;

create table exchange_link (
  body_id uuid not null,
  system text not null,
  external_id text not null,
  task_id uuid not null,
  first_at timestamp with time zone not null,
  last_at timestamp with time zone not null,
  UNIQUE (body_id, system, task_id),
  PRIMARY KEY (body_id, system, external_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, task_id) REFERENCES task(body_id, id) ON DELETE CASCADE
);
CREATE INDEX exchange_link_task ON public.exchange_link USING btree (body_id, task_id);
alter table exchange_link enable row level security;
alter table exchange_link force row level security;
create policy body on exchange_link to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on exchange_link to current_user using (true) with check (true);
grant delete, insert, select, update on exchange_link to plenum_app;

create table field_edit (
  body_id uuid not null,
  record text not null,
  field text not null,
  former jsonb,
  edited_by uuid,
  edited_at timestamp with time zone not null,
  PRIMARY KEY (body_id, record, field),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, edited_by) REFERENCES person(body_id, id)
);
CREATE INDEX field_edit_edited_by ON public.field_edit USING btree (body_id, edited_by);
alter table field_edit enable row level security;
alter table field_edit force row level security;
create policy body on field_edit to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on field_edit to current_user using (true) with check (true);
grant delete, insert, select, update on field_edit to plenum_app;

create table file (
  body_id uuid not null,
  id uuid not null,
  name text not null,
  content_type text not null,
  size integer not null,
  sha256 text not null,
  content bytea,
  created_at timestamp with time zone not null default now(),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  CHECK ((size >= 0))
);
alter table file enable row level security;
alter table file force row level security;
create policy body on file to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on file to current_user using (true) with check (true);
grant delete, insert, select, update on file to plenum_app;

create table file_piece (
  body_id uuid not null,
  file_id uuid not null,
  ordinal integer not null,
  content bytea not null,
  added_at timestamp with time zone not null default now(),
  PRIMARY KEY (body_id, file_id, ordinal),
  FOREIGN KEY (body_id) REFERENCES body(id)
);
alter table file_piece enable row level security;
alter table file_piece force row level security;
create policy body on file_piece to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on file_piece to current_user using (true) with check (true);
grant delete, insert, select, update on file_piece to plenum_app;

create table financial_plan (
  body_id uuid not null,
  id uuid not null,
  kind text not null,
  first_year integer not null,
  version integer not null default 0,
  is_draft boolean not null default true,
  illustrative boolean not null default false,
  review text,
  general_aim text,
  specific_aims text,
  measures text,
  UNIQUE (body_id, kind, first_year),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  CHECK ((kind = ANY (ARRAY['five_year'::text, 'three_year'::text])))
);
CREATE TRIGGER financial_plan_found AFTER INSERT ON public.financial_plan REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('financial_plan', 'id');
CREATE TRIGGER financial_plan_found_anew AFTER UPDATE ON public.financial_plan REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('financial_plan', 'id');
CREATE TRIGGER financial_plan_lost AFTER DELETE ON public.financial_plan REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('financial_plan', 'id');
alter table financial_plan enable row level security;
alter table financial_plan force row level security;
create policy body on financial_plan to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on financial_plan to current_user using (true) with check (true);
grant delete, insert, select, update on financial_plan to plenum_app;

create table financial_scenario (
  body_id uuid not null,
  id uuid not null,
  plan_id uuid not null,
  name text not null,
  driver text not null,
  growth numeric,
  shortfall numeric not null,
  UNIQUE (body_id, plan_id, name),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, plan_id) REFERENCES financial_plan(body_id, id) ON DELETE CASCADE,
  CHECK (((shortfall >= (0)::numeric) AND (shortfall <= (100)::numeric))),
  CHECK ((driver = ANY (ARRAY['revenue'::text, 'grdp'::text])))
);
alter table financial_scenario enable row level security;
alter table financial_scenario force row level security;
create policy body on financial_scenario to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on financial_scenario to current_user using (true) with check (true);
grant delete, insert, select, update on financial_scenario to plenum_app;

create table financial_step (
  body_id uuid not null,
  plan_id uuid not null,
  step text not null,
  done_on date not null,
  document_id uuid,
  note text,
  PRIMARY KEY (body_id, plan_id, step),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, plan_id) REFERENCES financial_plan(body_id, id) ON DELETE CASCADE
);
CREATE INDEX financial_step_document ON public.financial_step USING btree (body_id, document_id);
alter table financial_step enable row level security;
alter table financial_step force row level security;
create policy body on financial_step to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on financial_step to current_user using (true) with check (true);
grant delete, insert, select, update on financial_step to plenum_app;

create table financial_value (
  body_id uuid not null,
  plan_id uuid not null,
  version integer not null,
  row_code text not null,
  column_code text not null,
  value numeric,
  place text,
  PRIMARY KEY (body_id, plan_id, version, row_code, column_code),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, plan_id, version) REFERENCES financial_version(body_id, plan_id, version) ON DELETE CASCADE
);
alter table financial_value enable row level security;
alter table financial_value force row level security;
create policy body on financial_value to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on financial_value to current_user using (true) with check (true);
grant insert, select on financial_value to plenum_app;

create table financial_version (
  body_id uuid not null,
  plan_id uuid not null,
  version integer not null,
  reason text not null,
  document_id uuid,
  file_name text,
  created_by uuid not null,
  created_at timestamp with time zone not null,
  PRIMARY KEY (body_id, plan_id, version),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, created_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, plan_id) REFERENCES financial_plan(body_id, id) ON DELETE CASCADE
);
CREATE INDEX financial_version_created_by ON public.financial_version USING btree (body_id, created_by);
CREATE INDEX financial_version_document ON public.financial_version USING btree (body_id, document_id);
alter table financial_version enable row level security;
alter table financial_version force row level security;
create policy body on financial_version to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on financial_version to current_user using (true) with check (true);
grant insert, select on financial_version to plenum_app;

create table follow_up_item (
  body_id uuid not null,
  agenda_item_id uuid not null,
  PRIMARY KEY (body_id, agenda_item_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, agenda_item_id) REFERENCES agenda_item(body_id, id) ON DELETE CASCADE
);
alter table follow_up_item enable row level security;
alter table follow_up_item force row level security;
create policy body on follow_up_item to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on follow_up_item to current_user using (true) with check (true);
grant delete, insert, select, update on follow_up_item to plenum_app;

create table formula_input (
  body_id uuid not null,
  indicator_id uuid not null,
  input_id uuid not null,
  PRIMARY KEY (body_id, indicator_id, input_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, input_id) REFERENCES indicator(body_id, id)
);
CREATE INDEX formula_input_input ON public.formula_input USING btree (body_id, input_id);
alter table formula_input enable row level security;
alter table formula_input force row level security;
create policy body on formula_input to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on formula_input to current_user using (true) with check (true);
grant delete, insert, select, update on formula_input to plenum_app;

create table grading_mark (
  body_id uuid not null,
  id uuid not null,
  unit_id uuid not null,
  period text not null,
  kind text not null,
  task_id uuid,
  reason text not null,
  marked_by uuid,
  marked_at timestamp with time zone not null,
  UNIQUE (body_id, period, task_id),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, marked_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, task_id) REFERENCES task(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id),
  CHECK (((kind = 'exceeded'::text) = (task_id IS NOT NULL))),
  CHECK ((kind = ANY (ARRAY['exceeded'::text, 'disciplined'::text])))
);
CREATE INDEX grading_mark_marked_by ON public.grading_mark USING btree (body_id, marked_by);
CREATE INDEX grading_mark_task ON public.grading_mark USING btree (body_id, task_id);
CREATE INDEX grading_mark_unit ON public.grading_mark USING btree (body_id, unit_id, period);
alter table grading_mark enable row level security;
alter table grading_mark force row level security;
create policy body on grading_mark to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on grading_mark to current_user using (true) with check (true);
grant delete, insert, select, update on grading_mark to plenum_app;

create table grading_scheme (
  body_id uuid not null,
  id uuid not null,
  name text not null,
  version integer not null,
  content jsonb not null,
  note text,
  is_active boolean not null default false,
  created_by uuid,
  created_at timestamp with time zone not null,
  UNIQUE (body_id, name, version),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, created_by) REFERENCES person(body_id, id),
  CHECK ((version > 0))
);
CREATE INDEX grading_scheme_created_by ON public.grading_scheme USING btree (body_id, created_by);
CREATE UNIQUE INDEX grading_scheme_active ON public.grading_scheme USING btree (body_id) WHERE is_active;
alter table grading_scheme enable row level security;
alter table grading_scheme force row level security;
create policy body on grading_scheme to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on grading_scheme to current_user using (true) with check (true);
grant insert, select on grading_scheme to plenum_app;
grant update (is_active) on grading_scheme to plenum_app;

create table grading_sheet (
  body_id uuid not null,
  id uuid not null,
  unit_id uuid not null,
  period text not null,
  general_points numeric,
  general_reason text,
  general_by uuid,
  general_at timestamp with time zone,
  self_grade text,
  self_reason text,
  self_by uuid,
  self_at timestamp with time zone,
  decided_grade text,
  decided_reason text,
  decided_by uuid,
  decided_at timestamp with time zone,
  frozen jsonb,
  illustrative boolean not null default false,
  revision integer not null default 1,
  UNIQUE (body_id, period, unit_id),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, decided_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, general_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, self_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id),
  CHECK (((decided_grade IS NULL) = (decided_at IS NULL))),
  CHECK (((decided_grade IS NULL) = (frozen IS NULL))),
  CHECK (((self_grade IS NULL) = (self_at IS NULL))),
  CHECK ((decided_grade = ANY (ARRAY['excellent'::text, 'good'::text, 'completed'::text, 'not_completed'::text]))),
  CHECK ((general_points >= (0)::numeric)),
  CHECK ((self_grade = ANY (ARRAY['excellent'::text, 'good'::text, 'completed'::text, 'not_completed'::text])))
);
CREATE INDEX grading_sheet_decided_by ON public.grading_sheet USING btree (body_id, decided_by);
CREATE INDEX grading_sheet_general_by ON public.grading_sheet USING btree (body_id, general_by);
CREATE INDEX grading_sheet_self_by ON public.grading_sheet USING btree (body_id, self_by);
CREATE INDEX grading_sheet_unit ON public.grading_sheet USING btree (body_id, unit_id);
alter table grading_sheet enable row level security;
alter table grading_sheet force row level security;
create policy body on grading_sheet to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on grading_sheet to current_user using (true) with check (true);
grant delete, insert, select, update on grading_sheet to plenum_app;

create table hall (
  body_id uuid not null,
  conference_id uuid not null,
  screen text not null default 'agenda'::text,
  speech_minutes integer,
  in_closed_part boolean not null default false,
  break_started_at timestamp with time zone,
  break_ends_at timestamp with time zone,
  last_step_at timestamp with time zone,
  PRIMARY KEY (body_id, conference_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, conference_id) REFERENCES conference(body_id, id) ON DELETE CASCADE,
  CHECK (((break_ends_at IS NULL) OR (break_started_at IS NOT NULL))),
  CHECK ((screen = ANY (ARRAY['agenda'::text, 'check_in'::text, 'targets'::text]))),
  CHECK ((speech_minutes > 0))
);
alter table hall enable row level security;
alter table hall force row level security;
create policy body on hall to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on hall to current_user using (true) with check (true);
grant delete, insert, select, update on hall to plenum_app;

create table import_mapping (
  body_id uuid not null,
  unit_id uuid not null,
  signature text not null,
  mapping jsonb not null,
  saved_by uuid,
  saved_at timestamp with time zone not null,
  PRIMARY KEY (body_id, unit_id, signature),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, saved_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id)
);
CREATE INDEX import_mapping_saved_by ON public.import_mapping USING btree (body_id, saved_by);
alter table import_mapping enable row level security;
alter table import_mapping force row level security;
create policy body on import_mapping to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on import_mapping to current_user using (true) with check (true);
grant delete, insert, select, update on import_mapping to plenum_app;

create table indicator (
  body_id uuid not null,
  id uuid not null,
  code text not null,
  name_vi text not null,
  name_en text,
  definition text,
  unit text not null,
  decimals smallint not null default 2,
  direction text not null,
  price_basis text not null default 'none'::text,
  method text not null,
  area text not null,
  frequency text not null,
  owner_unit_id uuid,
  growth_of_id uuid,
  synonyms text[] not null default '{}'::text[],
  folded text not null,
  version integer not null default 1,
  created_at timestamp with time zone not null default now(),
  unit_aggregation text not null default 'none'::text,
  ratio_scale integer not null default 100,
  weight_indicator_id uuid,
  numerator_indicator_id uuid,
  denominator_indicator_id uuid,
  formula jsonb,
  formula_text text,
  time_aggregation text not null default 'none'::text,
  data_source text,
  due_calendar text,
  due_working_days integer,
  due_unit_kinds text[] not null default '{}'::text[],
  part_of_id uuid,
  member_id uuid,
  feed text,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, denominator_indicator_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, growth_of_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, member_id) REFERENCES dimension_member(body_id, id),
  FOREIGN KEY (body_id, numerator_indicator_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, owner_unit_id) REFERENCES org_unit(body_id, id),
  FOREIGN KEY (body_id, part_of_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, weight_indicator_id) REFERENCES indicator(body_id, id),
  CHECK (((decimals >= 0) AND (decimals <= 10))),
  CHECK (((due_calendar IS NULL) = (due_working_days IS NULL))),
  CHECK (((due_working_days >= 0) AND (due_working_days <= 60))),
  CHECK (((formula IS NULL) = (formula_text IS NULL))),
  CHECK (((numerator_indicator_id IS NULL) = (denominator_indicator_id IS NULL))),
  CHECK (((numerator_indicator_id IS NULL) OR (unit_aggregation = 'ratio'::text))),
  CHECK (((part_of_id IS NULL) = (member_id IS NULL))),
  CHECK (((unit_aggregation = 'weighted_mean'::text) = (weight_indicator_id IS NOT NULL))),
  CHECK (((weight_indicator_id <> id) AND (numerator_indicator_id <> id) AND (denominator_indicator_id <> id))),
  CHECK ((area = ANY (ARRAY['economy'::text, 'society'::text, 'environment'::text, 'defence_security'::text, 'party_building'::text, 'government'::text, 'other'::text]))),
  CHECK ((direction = ANY (ARRAY['up'::text, 'down'::text, 'keep'::text, 'none'::text]))),
  CHECK ((due_calendar = ANY (ARRAY['calendar'::text, 'decree-09-2019'::text]))),
  CHECK ((frequency = ANY (ARRAY['month'::text, 'quarter'::text, 'half'::text, 'year'::text, 'once'::text]))),
  CHECK ((growth_of_id <> id)),
  CHECK ((method = ANY (ARRAY['ratio'::text, 'inverse'::text, 'progress'::text, 'difference'::text, 'complete'::text, 'rank'::text, 'milestone'::text, 'compound'::text]))),
  CHECK ((price_basis = ANY (ARRAY['none'::text, 'current'::text, 'constant_1994'::text, 'constant_2010'::text, 'constant_2020'::text]))),
  CHECK ((ratio_scale > 0)),
  CHECK ((time_aggregation = ANY (ARRAY['sum'::text, 'last'::text, 'mean'::text, 'cumulative'::text, 'none'::text]))),
  CHECK ((unit_aggregation = ANY (ARRAY['sum'::text, 'weighted_mean'::text, 'ratio'::text, 'last'::text, 'none'::text])))
);
CREATE INDEX indicator_denominator ON public.indicator USING btree (body_id, denominator_indicator_id);
CREATE INDEX indicator_growth_of ON public.indicator USING btree (body_id, growth_of_id);
CREATE INDEX indicator_member ON public.indicator USING btree (body_id, member_id);
CREATE INDEX indicator_numerator ON public.indicator USING btree (body_id, numerator_indicator_id);
CREATE INDEX indicator_owner ON public.indicator USING btree (body_id, owner_unit_id);
CREATE INDEX indicator_weight ON public.indicator USING btree (body_id, weight_indicator_id);
CREATE UNIQUE INDEX indicator_by_feed ON public.indicator USING btree (body_id, feed) WHERE (feed IS NOT NULL);
CREATE UNIQUE INDEX indicator_code ON public.indicator USING btree (body_id, lower(code));
CREATE UNIQUE INDEX indicator_part ON public.indicator USING btree (body_id, part_of_id, member_id);
CREATE TRIGGER indicator_found AFTER INSERT ON public.indicator REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('indicator', 'id');
CREATE TRIGGER indicator_found_anew AFTER UPDATE ON public.indicator REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('indicator', 'id');
CREATE TRIGGER indicator_lost AFTER DELETE ON public.indicator REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('indicator', 'id');
CREATE TRIGGER indicator_making_passes BEFORE UPDATE ON public.indicator FOR EACH ROW WHEN ((((((((old.unit_aggregation IS DISTINCT FROM new.unit_aggregation) OR (old.time_aggregation IS DISTINCT FROM new.time_aggregation)) OR (old.ratio_scale IS DISTINCT FROM new.ratio_scale)) OR (old.weight_indicator_id IS DISTINCT FROM new.weight_indicator_id)) OR (old.numerator_indicator_id IS DISTINCT FROM new.numerator_indicator_id)) OR (old.denominator_indicator_id IS DISTINCT FROM new.denominator_indicator_id)) OR (old.formula IS DISTINCT FROM new.formula))) EXECUTE FUNCTION indicator_making_passes();
CREATE TRIGGER indicator_owner_gathered AFTER UPDATE OF owner_unit_id ON public.indicator FOR EACH ROW WHEN ((old.owner_unit_id IS DISTINCT FROM new.owner_unit_id)) EXECUTE FUNCTION indicator_owner_gathered();
CREATE TRIGGER indicator_totals AFTER UPDATE ON public.indicator REFERENCING OLD TABLE AS before_change NEW TABLE AS after_change FOR EACH STATEMENT EXECUTE FUNCTION indicator_totals();
CREATE TRIGGER new_indicator_totals AFTER INSERT ON public.indicator REFERENCING NEW TABLE AS written FOR EACH STATEMENT EXECUTE FUNCTION new_indicator_totals();
alter table indicator enable row level security;
alter table indicator force row level security;
create policy body on indicator to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on indicator to current_user using (true) with check (true);
grant delete, insert, select, update on indicator to plenum_app;

create table indicator_breakdown (
  body_id uuid not null,
  indicator_id uuid not null,
  dimension_id uuid not null,
  severity text not null,
  tolerance numeric not null default 0,
  PRIMARY KEY (body_id, indicator_id, dimension_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, dimension_id) REFERENCES dimension(body_id, id),
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id),
  CHECK ((severity = ANY (ARRAY['refuse'::text, 'warn'::text]))),
  CHECK ((tolerance >= (0)::numeric))
);
CREATE INDEX indicator_breakdown_dimension ON public.indicator_breakdown USING btree (body_id, dimension_id);
alter table indicator_breakdown enable row level security;
alter table indicator_breakdown force row level security;
create policy body on indicator_breakdown to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on indicator_breakdown to current_user using (true) with check (true);
grant delete, insert, select, update on indicator_breakdown to plenum_app;

create table indicator_making_past (
  body_id uuid not null,
  indicator_id uuid not null,
  unit_aggregation text not null,
  time_aggregation text not null,
  ratio_scale integer not null,
  weight_indicator_id uuid,
  numerator_indicator_id uuid,
  denominator_indicator_id uuid,
  formula jsonb,
  known_until timestamp with time zone not null,
  PRIMARY KEY (body_id, indicator_id, known_until),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id)
);
alter table indicator_making_past enable row level security;
alter table indicator_making_past force row level security;
create policy body on indicator_making_past to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on indicator_making_past to current_user using (true) with check (true);
grant insert, select on indicator_making_past to plenum_app;

create table indicator_rule (
  body_id uuid not null,
  id uuid not null,
  indicator_id uuid not null,
  position integer not null,
  kind text not null,
  severity text not null,
  low numeric,
  high numeric,
  against text,
  operator text,
  formula jsonb,
  formula_text text,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id),
  CHECK (
CASE kind
    WHEN 'range'::text THEN ((COALESCE(low, high) IS NOT NULL) AND (against IS NULL) AND (operator IS NULL) AND (formula IS NULL))
    WHEN 'change'::text THEN ((COALESCE(low, high) IS NOT NULL) AND (against IS NOT NULL) AND (operator IS NULL) AND (formula IS NULL))
    ELSE ((low IS NULL) AND (high IS NULL) AND (against IS NULL) AND (operator IS NOT NULL) AND (formula IS NOT NULL) AND (formula_text IS NOT NULL))
END),
  CHECK ((against = ANY (ARRAY['period_before'::text, 'year_before'::text]))),
  CHECK ((kind = ANY (ARRAY['range'::text, 'change'::text, 'relation'::text]))),
  CHECK ((operator = ANY (ARRAY['<'::text, '<='::text, '='::text, '>='::text, '>'::text]))),
  CHECK ((severity = ANY (ARRAY['refuse'::text, 'warn'::text])))
);
CREATE INDEX indicator_rule_indicator ON public.indicator_rule USING btree (body_id, indicator_id, "position");
alter table indicator_rule enable row level security;
alter table indicator_rule force row level security;
create policy body on indicator_rule to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on indicator_rule to current_user using (true) with check (true);
grant delete, insert, select, update on indicator_rule to plenum_app;

create table indicator_value (
  body_id uuid not null,
  id uuid not null,
  indicator_id uuid not null,
  unit_id uuid not null,
  period text not null,
  kind text not null,
  vintage text not null,
  value numeric,
  no_figure_reason text,
  numerator numeric,
  denominator numeric,
  stated jsonb not null default '[]'::jsonb,
  note text,
  reason text,
  illustrative boolean not null default false,
  source_document_id uuid,
  source_start integer,
  source_end integer,
  source_text text,
  version integer not null,
  reported_by uuid,
  reported_at timestamp with time zone not null,
  superseded_at timestamp with time zone,
  warnings jsonb,
  source_page text,
  UNIQUE (body_id, indicator_id, unit_id, period, kind, vintage, version),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id, source_document_id) REFERENCES document(body_id, id),
  CHECK (((superseded_at IS NULL) OR (superseded_at >= reported_at))),
  CHECK (((value IS NULL) <> (no_figure_reason IS NULL))),
  CHECK ((kind = ANY (ARRAY['actual'::text, 'estimate'::text, 'forecast'::text]))),
  CHECK ((no_figure_reason = ANY (ARRAY['not_yet_available'::text, 'not_collected'::text, 'not_applicable'::text, 'nothing_occurred'::text, 'being_checked'::text, 'classified'::text]))),
  CHECK ((version > 0)),
  CHECK ((vintage = ANY (ARRAY['estimate'::text, 'provisional'::text, 'final'::text])))
);
CREATE INDEX indicator_value_illustrative ON public.indicator_value USING btree (body_id, indicator_id, period) WHERE (illustrative AND (superseded_at IS NULL));
CREATE INDEX indicator_value_notable ON public.indicator_value USING btree (body_id, indicator_id, period) WHERE ((superseded_at IS NULL) AND ((value IS NULL) OR (kind = 'estimate'::text) OR (vintage = 'estimate'::text) OR (source_start IS NOT NULL)));
CREATE INDEX indicator_value_source ON public.indicator_value USING btree (body_id, source_document_id) WHERE (source_document_id IS NOT NULL);
CREATE INDEX indicator_value_unit_now ON public.indicator_value USING btree (body_id, unit_id, period, indicator_id) INCLUDE (kind, vintage, value) WHERE (superseded_at IS NULL);
CREATE UNIQUE INDEX indicator_value_current ON public.indicator_value USING btree (body_id, indicator_id, unit_id, period, kind, vintage) WHERE (superseded_at IS NULL);
CREATE TRIGGER figure_stays BEFORE UPDATE ON public.indicator_value FOR EACH ROW WHEN (((((old.body_id IS DISTINCT FROM new.body_id) OR (old.indicator_id IS DISTINCT FROM new.indicator_id)) OR (old.unit_id IS DISTINCT FROM new.unit_id)) OR (old.reported_by IS DISTINCT FROM new.reported_by))) EXECUTE FUNCTION figure_stays();
CREATE TRIGGER figures_refer AFTER INSERT ON public.indicator_value REFERENCING NEW TABLE AS written FOR EACH STATEMENT EXECUTE FUNCTION figures_refer();
CREATE TRIGGER indicator_value_totals AFTER INSERT ON public.indicator_value REFERENCING NEW TABLE AS written FOR EACH STATEMENT EXECUTE FUNCTION indicator_value_totals();
alter table indicator_value enable row level security;
alter table indicator_value force row level security;
create policy body on indicator_value to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on indicator_value to current_user using (true) with check (true);
grant insert, select on indicator_value to plenum_app;
grant update (superseded_at) on indicator_value to plenum_app;

create table indicator_with_figures (
  body_id uuid not null,
  indicator_id uuid not null,
  PRIMARY KEY (body_id, indicator_id),
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id)
);
alter table indicator_with_figures enable row level security;
alter table indicator_with_figures force row level security;
create policy body on indicator_with_figures to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on indicator_with_figures to current_user using (true) with check (true);
grant insert, select on indicator_with_figures to plenum_app;

create table invitation (
  body_id uuid not null,
  id uuid not null,
  person_id uuid not null,
  purpose text not null,
  token_hash text not null,
  created_by uuid,
  created_at timestamp with time zone not null default now(),
  expires_at timestamp with time zone not null,
  used_at timestamp with time zone,
  UNIQUE (token_hash),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, created_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id),
  CHECK ((purpose = ANY (ARRAY['invite'::text, 'reset'::text])))
);
CREATE INDEX invitation_created_by ON public.invitation USING btree (body_id, created_by);
CREATE INDEX invitation_person ON public.invitation USING btree (body_id, person_id);
alter table invitation enable row level security;
alter table invitation force row level security;
create policy body on invitation to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on invitation to current_user using (true) with check (true);
grant delete, insert, select, update on invitation to plenum_app;

create table item_stage (
  body_id uuid not null,
  id uuid not null,
  agenda_item_id uuid not null,
  stage text not null,
  started_at timestamp with time zone not null,
  ended_at timestamp with time zone,
  break_seconds integer not null default 0,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, agenda_item_id) REFERENCES agenda_item(body_id, id) ON DELETE CASCADE,
  CHECK ((stage = ANY (ARRAY['presentation'::text, 'discussion'::text, 'vote'::text, 'conclusion'::text])))
);
CREATE INDEX item_stage_item ON public.item_stage USING btree (body_id, agenda_item_id);
CREATE UNIQUE INDEX item_stage_current ON public.item_stage USING btree (body_id, agenda_item_id) WHERE (ended_at IS NULL);
alter table item_stage enable row level security;
alter table item_stage force row level security;
create policy body on item_stage to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on item_stage to current_user using (true) with check (true);
grant delete, insert, select, update on item_stage to plenum_app;

create table learned_name (
  body_id uuid not null,
  folded text not null,
  indicator_id uuid not null,
  uses integer not null default 1,
  last_used_at timestamp with time zone not null,
  PRIMARY KEY (body_id, folded, indicator_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id) ON DELETE CASCADE
);
CREATE INDEX learned_name_indicator ON public.learned_name USING btree (body_id, indicator_id);
alter table learned_name enable row level security;
alter table learned_name force row level security;
create policy body on learned_name to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on learned_name to current_user using (true) with check (true);
grant delete, insert, select, update on learned_name to plenum_app;

create table mail (
  body_id uuid not null,
  id uuid not null,
  recipient text not null,
  subject text not null,
  text text not null,
  created_at timestamp with time zone not null default now(),
  sent_at timestamp with time zone,
  attempts integer not null default 0,
  last_error text,
  attachment_id uuid,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, attachment_id) REFERENCES mail_attachment(body_id, id)
);
CREATE INDEX mail_attachment_id ON public.mail USING btree (body_id, attachment_id) WHERE (attachment_id IS NOT NULL);
CREATE INDEX mail_waiting ON public.mail USING btree (created_at) WHERE (sent_at IS NULL);
alter table mail enable row level security;
alter table mail force row level security;
create policy body on mail to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on mail to current_user using (true) with check (true);
grant delete, insert, select, update on mail to plenum_app;

create table mail_attachment (
  body_id uuid not null,
  id uuid not null,
  file_name text not null,
  content bytea not null,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id)
);
alter table mail_attachment enable row level security;
alter table mail_attachment force row level security;
create policy body on mail_attachment to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on mail_attachment to current_user using (true) with check (true);
grant delete, insert, select, update on mail_attachment to plenum_app;

create table minutes_edit (
  body_id uuid not null,
  conference_id uuid not null,
  key text not null,
  text text,
  composed text not null,
  revision integer not null,
  PRIMARY KEY (body_id, conference_id, key),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, conference_id) REFERENCES conference(body_id, id) ON DELETE CASCADE
);
alter table minutes_edit enable row level security;
alter table minutes_edit force row level security;
create policy body on minutes_edit to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on minutes_edit to current_user using (true) with check (true);
grant delete, insert, select, update on minutes_edit to plenum_app;

create table minutes_submission (
  body_id uuid not null,
  id uuid not null,
  conference_id uuid not null,
  kind text not null,
  content jsonb not null,
  text_hash text not null,
  correction text,
  secretary_id uuid not null,
  secretary_name text not null,
  submitted_at timestamp with time zone not null,
  state text not null default 'waiting'::text,
  decided_by uuid,
  decider_name text,
  decided_at timestamp with time zone,
  remarks text,
  document_id uuid,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, conference_id) REFERENCES conference(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, decided_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id) ON DELETE SET NULL (document_id),
  FOREIGN KEY (body_id, secretary_id) REFERENCES person(body_id, id),
  CHECK (((state <> 'signed'::text) OR (decided_by <> secretary_id))),
  CHECK ((kind = ANY (ARRAY['open'::text, 'closed'::text, 'notice'::text]))),
  CHECK ((num_nulls(decided_by, decider_name, decided_at) =
CASE state
    WHEN 'waiting'::text THEN 3
    ELSE 0
END)),
  CHECK ((state = ANY (ARRAY['waiting'::text, 'signed'::text, 'returned'::text, 'withdrawn'::text])))
);
CREATE INDEX minutes_submission_conference ON public.minutes_submission USING btree (body_id, conference_id, kind);
CREATE INDEX minutes_submission_decided_by ON public.minutes_submission USING btree (body_id, decided_by);
CREATE INDEX minutes_submission_document ON public.minutes_submission USING btree (body_id, document_id);
CREATE INDEX minutes_submission_secretary ON public.minutes_submission USING btree (body_id, secretary_id);
CREATE UNIQUE INDEX minutes_submission_waiting ON public.minutes_submission USING btree (body_id, conference_id, kind) WHERE (state = 'waiting'::text);
alter table minutes_submission enable row level security;
alter table minutes_submission force row level security;
create policy body on minutes_submission to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on minutes_submission to current_user using (true) with check (true);
grant insert, select on minutes_submission to plenum_app;
grant update (decided_at, decided_by, decider_name, document_id, remarks, state) on minutes_submission to plenum_app;

create table motion (
  body_id uuid not null,
  id uuid not null,
  agenda_item_id uuid not null,
  text text not null,
  eligible integer not null,
  votes_for integer not null,
  votes_against integer not null,
  abstained integer not null,
  recorded_at timestamp with time zone not null,
  recorded_by uuid,
  withdrawn_at timestamp with time zone,
  withdraw_reason text,
  majority text not null default 'half'::text,
  majority_of text not null default 'members'::text,
  present integer,
  is_amendment boolean not null default false,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, agenda_item_id) REFERENCES agenda_item(body_id, id),
  FOREIGN KEY (body_id, recorded_by) REFERENCES person(body_id, id),
  CHECK (((((votes_for + votes_against) + abstained) >= 1) AND (((votes_for + votes_against) + abstained) <= eligible))),
  CHECK (((majority_of = 'members'::text) OR (present IS NOT NULL))),
  CHECK (((withdrawn_at IS NULL) = (withdraw_reason IS NULL))),
  CHECK ((abstained >= 0)),
  CHECK ((eligible > 0)),
  CHECK ((majority = ANY (ARRAY['half'::text, 'two_thirds'::text, 'over_two_thirds'::text, 'three_quarters'::text]))),
  CHECK ((majority_of = ANY (ARRAY['members'::text, 'present'::text]))),
  CHECK ((present > 0)),
  CHECK ((votes_against >= 0)),
  CHECK ((votes_for >= 0))
);
CREATE INDEX motion_agenda_item ON public.motion USING btree (body_id, agenda_item_id);
CREATE INDEX motion_recorded_by ON public.motion USING btree (body_id, recorded_by);
alter table motion enable row level security;
alter table motion force row level security;
create policy body on motion to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on motion to current_user using (true) with check (true);
grant insert, select on motion to plenum_app;
grant update (withdraw_reason, withdrawn_at) on motion to plenum_app;

create table notice (
  body_id uuid not null,
  id uuid not null,
  person_id uuid not null,
  kind text not null,
  key text not null,
  object_type text not null,
  object_id text not null,
  title_vi text not null,
  title_en text not null,
  link text not null,
  due_on date,
  urgent boolean not null default false,
  made_at timestamp with time zone not null,
  read_at timestamp with time zone,
  done_at timestamp with time zone,
  mailed_at timestamp with time zone,
  line_key text,
  line_vi text,
  line_en text,
  line_link text,
  detail_vi text,
  UNIQUE (body_id, person_id, key),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id),
  CHECK ((num_nulls(line_key, line_vi, line_en, line_link) = ANY (ARRAY[0, 4])))
);
CREATE INDEX notice_key ON public.notice USING btree (body_id, key text_pattern_ops) WHERE (done_at IS NULL);
CREATE INDEX notice_newest ON public.notice USING btree (body_id, person_id, made_at DESC);
CREATE INDEX notice_unmailed ON public.notice USING btree (body_id, person_id) WHERE ((mailed_at IS NULL) AND (done_at IS NULL));
alter table notice enable row level security;
alter table notice force row level security;
create policy body on notice to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on notice to current_user using (true) with check (true);
grant delete, insert, select, update on notice to plenum_app;

create table notice_mail (
  body_id uuid not null,
  person_id uuid not null,
  muted_kinds text[] not null default '{}'::text[],
  digest_on date,
  urgent_on date,
  urgent_count integer not null default 0,
  PRIMARY KEY (body_id, person_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id)
);
alter table notice_mail enable row level security;
alter table notice_mail force row level security;
create policy body on notice_mail to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on notice_mail to current_user using (true) with check (true);
grant delete, insert, select, update on notice_mail to plenum_app;

create table obstacle (
  body_id uuid not null,
  id uuid not null,
  project_id uuid not null,
  cause text not null,
  text text not null,
  since_on date not null,
  task_id uuid,
  closed_on date,
  closing_note text,
  illustrative boolean not null default false,
  raised_by uuid,
  raised_at timestamp with time zone not null,
  UNIQUE (body_id, task_id),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, project_id) REFERENCES project(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, raised_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, task_id) REFERENCES task(body_id, id),
  CHECK (((closed_on IS NULL) = (closing_note IS NULL)))
);
CREATE INDEX obstacle_project ON public.obstacle USING btree (body_id, project_id);
CREATE INDEX obstacle_raised_by ON public.obstacle USING btree (body_id, raised_by);
alter table obstacle enable row level security;
alter table obstacle force row level security;
create policy body on obstacle to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on obstacle to current_user using (true) with check (true);
grant delete, insert, select, update on obstacle to plenum_app;

create table office_template (
  body_id uuid not null,
  profile text not null,
  version integer not null,
  file_id uuid not null,
  uploaded_by uuid,
  uploaded_at timestamp with time zone not null,
  withdrawn_at timestamp with time zone,
  PRIMARY KEY (body_id, profile, version),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, file_id) REFERENCES file(body_id, id),
  FOREIGN KEY (body_id, uploaded_by) REFERENCES person(body_id, id),
  CHECK ((profile = ANY (ARRAY['party@2018'::text, 'party@2026'::text, 'state@2020'::text]))),
  CHECK ((version > 0))
);
CREATE INDEX office_template_file ON public.office_template USING btree (body_id, file_id);
CREATE INDEX office_template_uploaded_by ON public.office_template USING btree (body_id, uploaded_by);
CREATE UNIQUE INDEX office_template_in_force ON public.office_template USING btree (body_id, profile) WHERE (withdrawn_at IS NULL);
alter table office_template enable row level security;
alter table office_template force row level security;
create policy body on office_template to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on office_template to current_user using (true) with check (true);
grant delete, insert, select, update on office_template to plenum_app;

create table open_data_settings (
  body_id uuid not null,
  project_prefix text,
  license_url text,
  PRIMARY KEY (body_id),
  FOREIGN KEY (body_id) REFERENCES body(id)
);
alter table open_data_settings enable row level security;
alter table open_data_settings force row level security;
create policy body on open_data_settings to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on open_data_settings to current_user using (true) with check (true);
grant delete, insert, select, update on open_data_settings to plenum_app;

create table opinion (
  body_id uuid not null,
  id uuid not null,
  agenda_item_id uuid not null,
  kind text not null,
  attendance_id uuid,
  speaker text not null,
  speaker_title text,
  by_author boolean not null default false,
  group_id uuid,
  speech_id uuid,
  topic text,
  text text not null,
  recorded_at timestamp with time zone not null,
  revision integer not null default 1,
  UNIQUE (body_id, speech_id),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, agenda_item_id) REFERENCES agenda_item(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, attendance_id) REFERENCES attendance(body_id, id) ON DELETE SET NULL (attendance_id),
  FOREIGN KEY (body_id, group_id) REFERENCES discussion_group(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, speech_id) REFERENCES speech(body_id, id) ON DELETE CASCADE,
  CHECK (((NOT by_author) OR (kind = 'written'::text))),
  CHECK (((kind = 'group'::text) = (group_id IS NOT NULL))),
  CHECK ((kind = ANY (ARRAY['plenary'::text, 'group'::text, 'written'::text, 'answer'::text])))
);
CREATE INDEX opinion_attendance ON public.opinion USING btree (body_id, attendance_id);
CREATE INDEX opinion_group ON public.opinion USING btree (body_id, group_id);
CREATE INDEX opinion_item ON public.opinion USING btree (body_id, agenda_item_id);
CREATE UNIQUE INDEX opinion_by_author ON public.opinion USING btree (body_id, agenda_item_id, attendance_id) WHERE by_author;
alter table opinion enable row level security;
alter table opinion force row level security;
create policy body on opinion to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on opinion to current_user using (true) with check (true);
grant delete, insert, select, update on opinion to plenum_app;

create table org_unit (
  body_id uuid not null,
  id uuid not null,
  code text not null,
  name text not null,
  short_name text,
  kind text not null,
  parent_id uuid,
  valid_from date not null default '1900-01-01'::date,
  valid_to date,
  head_person_id uuid,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, head_person_id) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, parent_id) REFERENCES org_unit(body_id, id),
  CHECK (((valid_to IS NULL) OR (valid_to > valid_from))),
  CHECK ((kind = ANY (ARRAY['province'::text, 'district'::text, 'commune'::text, 'department'::text, 'party_organ'::text, 'front'::text, 'armed_force'::text, 'company'::text, 'other'::text])))
);
CREATE INDEX org_unit_head ON public.org_unit USING btree (body_id, head_person_id);
CREATE INDEX org_unit_parent ON public.org_unit USING btree (body_id, parent_id);
CREATE UNIQUE INDEX org_unit_code ON public.org_unit USING btree (body_id, code, valid_from);
CREATE TRIGGER org_unit_found AFTER INSERT ON public.org_unit REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('unit', 'id');
CREATE TRIGGER org_unit_found_anew AFTER UPDATE ON public.org_unit REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('unit', 'id');
CREATE TRIGGER org_unit_lost AFTER DELETE ON public.org_unit REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('unit', 'id');
CREATE TRIGGER org_unit_totals AFTER UPDATE ON public.org_unit REFERENCING OLD TABLE AS before_change NEW TABLE AS after_change FOR EACH STATEMENT EXECUTE FUNCTION org_unit_totals();
CREATE TRIGGER unit_parent_passes BEFORE UPDATE ON public.org_unit FOR EACH ROW WHEN ((old.parent_id IS DISTINCT FROM new.parent_id)) EXECUTE FUNCTION unit_parent_passes();
CREATE TRIGGER unit_root_gathered AFTER UPDATE OF parent_id ON public.org_unit FOR EACH ROW WHEN (((old.parent_id IS NULL) <> (new.parent_id IS NULL))) EXECUTE FUNCTION unit_root_gathered();
alter table org_unit enable row level security;
alter table org_unit force row level security;
create policy body on org_unit to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on org_unit to current_user using (true) with check (true);
grant delete, insert, select, update on org_unit to plenum_app;

create table paper_note (
  body_id uuid not null,
  person_id uuid not null,
  id uuid not null,
  paper_id uuid not null,
  file_id uuid,
  page integer,
  start integer,
  quote text,
  prefix text,
  text text,
  written_at timestamp with time zone not null,
  PRIMARY KEY (body_id, person_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, paper_id) REFERENCES conference_paper(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id),
  CHECK (((quote IS NOT NULL) OR (text IS NOT NULL)))
);
CREATE INDEX paper_note_paper ON public.paper_note USING btree (body_id, paper_id, person_id);
alter table paper_note enable row level security;
alter table paper_note force row level security;
create policy body on paper_note to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on paper_note to current_user using (true) with check (true);
grant delete, insert, select, update on paper_note to plenum_app;

create table paper_opening (
  body_id uuid not null,
  id uuid not null,
  paper_id uuid not null,
  version integer not null,
  person_id uuid not null,
  opened_at timestamp with time zone not null,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, paper_id) REFERENCES conference_paper(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id)
);
CREATE INDEX paper_opening_paper ON public.paper_opening USING btree (body_id, paper_id);
CREATE INDEX paper_opening_person ON public.paper_opening USING btree (body_id, person_id);
alter table paper_opening enable row level security;
alter table paper_opening force row level security;
create policy body on paper_opening to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on paper_opening to current_user using (true) with check (true);
grant delete, insert, select, update on paper_opening to plenum_app;

create table paper_reader (
  body_id uuid not null,
  paper_id uuid not null,
  person_id uuid not null,
  PRIMARY KEY (body_id, paper_id, person_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, paper_id) REFERENCES conference_paper(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id)
);
CREATE INDEX paper_reader_person ON public.paper_reader USING btree (body_id, person_id);
alter table paper_reader enable row level security;
alter table paper_reader force row level security;
create policy body on paper_reader to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on paper_reader to current_user using (true) with check (true);
grant delete, insert, select, update on paper_reader to plenum_app;

create table paper_receipt (
  body_id uuid not null,
  paper_id uuid not null,
  person_id uuid not null,
  version integer not null,
  is_finished boolean not null,
  recorded_at timestamp with time zone not null,
  PRIMARY KEY (body_id, paper_id, person_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, paper_id) REFERENCES conference_paper(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id)
);
CREATE INDEX paper_receipt_person ON public.paper_receipt USING btree (body_id, person_id);
alter table paper_receipt enable row level security;
alter table paper_receipt force row level security;
create policy body on paper_receipt to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on paper_receipt to current_user using (true) with check (true);
grant delete, insert, select, update on paper_receipt to plenum_app;

create table paper_version (
  body_id uuid not null,
  paper_id uuid not null,
  no integer not null,
  file_id uuid not null,
  text text,
  changes text,
  state text not null,
  remark text,
  was_released boolean not null default false,
  submitted_by uuid,
  submitted_at timestamp with time zone not null,
  PRIMARY KEY (body_id, paper_id, no),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, file_id) REFERENCES file(body_id, id),
  FOREIGN KEY (body_id, paper_id) REFERENCES conference_paper(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, submitted_by) REFERENCES person(body_id, id),
  CHECK ((state = ANY (ARRAY['submitted'::text, 'accepted'::text, 'returned'::text])))
);
CREATE INDEX paper_version_file ON public.paper_version USING btree (body_id, file_id);
CREATE INDEX paper_version_submitter ON public.paper_version USING btree (body_id, submitted_by);
alter table paper_version enable row level security;
alter table paper_version force row level security;
create policy body on paper_version to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on paper_version to current_user using (true) with check (true);
grant delete, insert, select, update on paper_version to plenum_app;

create table person (
  body_id uuid not null,
  id uuid not null,
  user_id text,
  name text not null,
  email text not null,
  title text,
  is_active boolean not null default true,
  created_at timestamp with time zone not null default now(),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id)
);
CREATE INDEX person_user ON public.person USING btree (user_id);
CREATE UNIQUE INDEX person_email ON public.person USING btree (body_id, lower(email));
CREATE TRIGGER person_found AFTER INSERT ON public.person REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('person', 'id');
CREATE TRIGGER person_found_anew AFTER UPDATE ON public.person REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('person', 'id');
CREATE TRIGGER person_lost AFTER DELETE ON public.person REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('person', 'id');
alter table person enable row level security;
alter table person force row level security;
create policy body on person to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on person to current_user using (true) with check (true);
grant delete, insert, select, update on person to plenum_app;

create table person_with_figures (
  body_id uuid not null,
  person_id uuid not null,
  PRIMARY KEY (body_id, person_id),
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id)
);
alter table person_with_figures enable row level security;
alter table person_with_figures force row level security;
create policy body on person_with_figures to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on person_with_figures to current_user using (true) with check (true);
grant insert, select on person_with_figures to plenum_app;

create table plan_path (
  body_id uuid not null,
  indicator_id uuid not null,
  unit_id uuid not null,
  year smallint not null,
  month smallint not null,
  value numeric not null,
  PRIMARY KEY (body_id, indicator_id, unit_id, year, month),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id),
  CHECK (((month >= 1) AND (month <= 12)))
);
CREATE INDEX plan_path_unit ON public.plan_path USING btree (body_id, unit_id);
alter table plan_path enable row level security;
alter table plan_path force row level security;
create policy body on plan_path to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on plan_path to current_user using (true) with check (true);
grant delete, insert, select, update on plan_path to plenum_app;

create table poll (
  body_id uuid not null,
  id uuid not null,
  conference_id uuid not null,
  agenda_item_id uuid not null,
  kind text not null,
  method text not null,
  status text not null default 'draft'::text,
  text text not null,
  majority text not null,
  majority_of text not null,
  basis text,
  amends_id uuid,
  seats integer,
  candidates jsonb not null,
  public_key text,
  present integer,
  electronic_tally jsonb,
  manual_tally jsonb,
  board jsonb not null default '[]'::jsonb,
  paper_record text,
  motion_id uuid,
  opened_at timestamp with time zone,
  closed_at timestamp with time zone,
  cancelled_at timestamp with time zone,
  cancel_reason text,
  revision integer not null default 1,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, agenda_item_id) REFERENCES agenda_item(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, amends_id) REFERENCES poll(body_id, id),
  FOREIGN KEY (body_id, conference_id) REFERENCES conference(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, motion_id) REFERENCES motion(body_id, id),
  CHECK (((kind = 'election'::text) = (seats IS NOT NULL))),
  CHECK (((kind = 'motion'::text) OR (method = ANY (ARRAY['secret'::text, 'paper'::text])))),
  CHECK ((kind = ANY (ARRAY['motion'::text, 'election'::text, 'confidence'::text]))),
  CHECK ((majority = ANY (ARRAY['half'::text, 'two_thirds'::text, 'over_two_thirds'::text, 'three_quarters'::text]))),
  CHECK ((majority_of = ANY (ARRAY['members'::text, 'present'::text]))),
  CHECK ((method = ANY (ARRAY['hands'::text, 'named'::text, 'secret'::text, 'paper'::text]))),
  CHECK ((seats > 0)),
  CHECK ((status = ANY (ARRAY['draft'::text, 'open'::text, 'counting'::text, 'closed'::text, 'cancelled'::text])))
);
CREATE INDEX poll_agenda_item ON public.poll USING btree (body_id, agenda_item_id);
CREATE INDEX poll_amends ON public.poll USING btree (body_id, amends_id);
CREATE INDEX poll_conference ON public.poll USING btree (body_id, conference_id);
CREATE INDEX poll_motion ON public.poll USING btree (body_id, motion_id);
CREATE UNIQUE INDEX poll_one_open ON public.poll USING btree (body_id, conference_id) WHERE (status = 'open'::text);
alter table poll enable row level security;
alter table poll force row level security;
create policy body on poll to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on poll to current_user using (true) with check (true);
grant delete, insert, select, update on poll to plenum_app;

create table poll_correction (
  body_id uuid not null,
  id uuid not null,
  poll_id uuid not null,
  corrected_at timestamp with time zone not null,
  corrector_name text not null,
  reason text not null,
  voter_name text,
  result_before jsonb not null,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, poll_id) REFERENCES poll(body_id, id) ON DELETE CASCADE
);
CREATE INDEX poll_correction_poll ON public.poll_correction USING btree (body_id, poll_id);
alter table poll_correction enable row level security;
alter table poll_correction force row level security;
create policy body on poll_correction to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on poll_correction to current_user using (true) with check (true);
grant insert, select on poll_correction to plenum_app;

create table poll_voter (
  body_id uuid not null,
  poll_id uuid not null,
  seat_id uuid not null,
  person_id uuid,
  name text not null,
  channel text not null,
  choice text,
  request_hash text,
  UNIQUE (body_id, person_id, poll_id),
  PRIMARY KEY (body_id, poll_id, seat_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, poll_id) REFERENCES poll(body_id, id) ON DELETE CASCADE,
  CHECK (((choice IS NULL) = (channel = ANY (ARRAY['token'::text, 'paper'::text])))),
  CHECK ((channel = ANY (ARRAY['device'::text, 'hand'::text, 'token'::text, 'paper'::text]))),
  CHECK ((choice = ANY (ARRAY['for'::text, 'against'::text, 'abstain'::text])))
);
alter table poll_voter enable row level security;
alter table poll_voter force row level security;
create policy body on poll_voter to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on poll_voter to current_user using (true) with check (true);
grant delete, insert, select, update on poll_voter to plenum_app;

create table programme_adoption (
  body_id uuid not null,
  id uuid not null,
  year integer,
  term_id uuid,
  conference_id uuid not null,
  adopted_on date not null,
  UNIQUE (body_id, term_id),
  UNIQUE (body_id, year),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, conference_id) REFERENCES conference(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, term_id) REFERENCES term(body_id, id) ON DELETE CASCADE,
  CHECK (((year IS NULL) <> (term_id IS NULL)))
);
CREATE INDEX programme_adoption_conference ON public.programme_adoption USING btree (body_id, conference_id);
alter table programme_adoption enable row level security;
alter table programme_adoption force row level security;
create policy body on programme_adoption to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on programme_adoption to current_user using (true) with check (true);
grant delete, insert, select, update on programme_adoption to plenum_app;

create table programme_change (
  body_id uuid not null,
  id uuid not null,
  adoption_id uuid not null,
  content text not null,
  kind text not null,
  fields jsonb not null,
  reason text not null,
  changed_at timestamp with time zone not null,
  author_name text,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, adoption_id) REFERENCES programme_adoption(body_id, id) ON DELETE CASCADE,
  CHECK ((kind = ANY (ARRAY['added'::text, 'changed'::text, 'dropped'::text, 'restored'::text])))
);
CREATE INDEX programme_change_adoption ON public.programme_change USING btree (body_id, adoption_id);
alter table programme_change enable row level security;
alter table programme_change force row level security;
create policy body on programme_change to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on programme_change to current_user using (true) with check (true);
grant delete, insert, select, update on programme_change to plenum_app;

create table programme_feed (
  body_id uuid not null,
  person_id uuid not null,
  token_hash text not null,
  made_at timestamp with time zone not null,
  UNIQUE (body_id, token_hash),
  PRIMARY KEY (body_id, person_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id)
);
alter table programme_feed enable row level security;
alter table programme_feed force row level security;
create policy body on programme_feed to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on programme_feed to current_user using (true) with check (true);
grant delete, insert, select, update on programme_feed to plenum_app;

create table programme_item (
  body_id uuid not null,
  id uuid not null,
  year integer not null,
  no integer not null,
  content text not null,
  lead_unit_id uuid not null,
  review_unit_id uuid,
  document_type text,
  opinion_month text,
  conference_month text,
  basis text,
  note text,
  adopted_month text,
  delay_reason text,
  submitted_on date,
  decided_on date,
  dropped_for text,
  illustrative boolean not null default false,
  revision integer not null default 1,
  term_id uuid,
  conference_id uuid,
  agenda_item_id uuid,
  proposal_key text,
  delayed_on date,
  carried_over boolean not null default false,
  UNIQUE (body_id, year, no),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, agenda_item_id) REFERENCES agenda_item(body_id, id) ON DELETE SET NULL (agenda_item_id),
  FOREIGN KEY (body_id, conference_id) REFERENCES conference(body_id, id) ON DELETE SET NULL (conference_id),
  FOREIGN KEY (body_id, lead_unit_id) REFERENCES org_unit(body_id, id),
  FOREIGN KEY (body_id, review_unit_id) REFERENCES org_unit(body_id, id),
  FOREIGN KEY (body_id, term_id) REFERENCES term(body_id, id) ON DELETE SET NULL (term_id),
  CHECK ((((adopted_month)::integer >= 1) AND ((adopted_month)::integer <= 12))),
  CHECK ((((conference_month)::integer >= 1) AND ((conference_month)::integer <= 12))),
  CHECK ((((opinion_month)::integer >= 1) AND ((opinion_month)::integer <= 12))),
  CHECK (((year >= 1945) AND (year <= 2200))),
  CHECK ((no > 0))
);
CREATE INDEX programme_item_agenda_item ON public.programme_item USING btree (body_id, agenda_item_id);
CREATE INDEX programme_item_conference ON public.programme_item USING btree (body_id, conference_id);
CREATE INDEX programme_item_lead_unit ON public.programme_item USING btree (body_id, lead_unit_id);
CREATE INDEX programme_item_review_unit ON public.programme_item USING btree (body_id, review_unit_id);
CREATE INDEX programme_item_term ON public.programme_item USING btree (body_id, term_id);
alter table programme_item enable row level security;
alter table programme_item force row level security;
create policy body on programme_item to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on programme_item to current_user using (true) with check (true);
grant delete, insert, select, update on programme_item to plenum_app;

create table project (
  body_id uuid not null,
  id uuid not null,
  code text not null,
  name text not null,
  folded text not null,
  kind text not null,
  investment_group text,
  owner_unit_id uuid not null,
  investor text,
  document_id uuid,
  total_cost numeric,
  starts_on date,
  ends_on date,
  status text not null default 'preparing'::text,
  place text,
  note text,
  illustrative boolean not null default false,
  revision integer not null default 1,
  created_by uuid,
  created_at timestamp with time zone not null,
  sector text,
  field_class text,
  decided_on date,
  size text,
  latitude numeric,
  longitude numeric,
  managed_by text,
  national_criterion text,
  is_group_computed boolean not null default false,
  is_public boolean not null default false,
  photo_file_id uuid,
  photo_alt text,
  UNIQUE (body_id, code),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, created_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, owner_unit_id) REFERENCES org_unit(body_id, id),
  FOREIGN KEY (body_id, photo_file_id) REFERENCES file(body_id, id),
  CHECK (((latitude >= ('-90'::integer)::numeric) AND (latitude <= (90)::numeric))),
  CHECK (((longitude >= ('-180'::integer)::numeric) AND (longitude <= (180)::numeric))),
  CHECK ((ends_on >= starts_on)),
  CHECK ((investment_group = ANY (ARRAY['national'::text, 'a'::text, 'b'::text, 'c'::text]))),
  CHECK ((kind = ANY (ARRAY['key_work'::text, 'public_investment'::text]))),
  CHECK ((status = ANY (ARRAY['idea'::text, 'appraisal'::text, 'preparing'::text, 'approved'::text, 'budgeted'::text, 'building'::text, 'finished'::text, 'settled'::text, 'closed'::text, 'paused'::text, 'stopped'::text, 'rejected'::text]))),
  CHECK ((total_cost >= (0)::numeric))
);
CREATE INDEX project_created_by ON public.project USING btree (body_id, created_by);
CREATE INDEX project_document ON public.project USING btree (body_id, document_id);
CREATE INDEX project_owner_unit ON public.project USING btree (body_id, owner_unit_id);
CREATE INDEX project_photo_file ON public.project USING btree (body_id, photo_file_id);
CREATE TRIGGER project_found AFTER INSERT ON public.project REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('project', 'id');
CREATE TRIGGER project_found_anew AFTER UPDATE ON public.project REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('project', 'id');
CREATE TRIGGER project_lost AFTER DELETE ON public.project REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('project', 'id');
alter table project enable row level security;
alter table project force row level security;
create policy body on project to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on project to current_user using (true) with check (true);
grant delete, insert, select, update on project to plenum_app;

create table project_change (
  body_id uuid not null,
  id uuid not null,
  project_id uuid not null,
  reason text not null,
  changes jsonb not null,
  made_by uuid,
  made_at timestamp with time zone not null,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, made_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, project_id) REFERENCES project(body_id, id)
);
CREATE INDEX project_change_made_by ON public.project_change USING btree (body_id, made_by);
CREATE INDEX project_change_project ON public.project_change USING btree (body_id, project_id, made_at);
alter table project_change enable row level security;
alter table project_change force row level security;
create policy body on project_change to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on project_change to current_user using (true) with check (true);
grant delete, insert, select, update on project_change to plenum_app;

create table project_contributor (
  body_id uuid not null,
  project_id uuid not null,
  unit_id uuid not null,
  PRIMARY KEY (body_id, project_id, unit_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, project_id) REFERENCES project(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id)
);
CREATE INDEX project_contributor_unit ON public.project_contributor USING btree (body_id, unit_id);
CREATE TRIGGER project_contributor_found AFTER INSERT ON public.project_contributor REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('project', 'project_id');
CREATE TRIGGER project_contributor_found_anew AFTER UPDATE ON public.project_contributor REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('project', 'project_id');
CREATE TRIGGER project_contributor_lost AFTER DELETE ON public.project_contributor REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('project', 'project_id');
alter table project_contributor enable row level security;
alter table project_contributor force row level security;
create policy body on project_contributor to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on project_contributor to current_user using (true) with check (true);
grant delete, insert, select, update on project_contributor to plenum_app;

create table project_decision (
  body_id uuid not null,
  id uuid not null,
  project_id uuid not null,
  kind text not null,
  decider text not null,
  decided_on date not null,
  symbol text,
  document_id uuid,
  amount numeric,
  note text,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, project_id) REFERENCES project(body_id, id),
  CHECK ((amount >= (0)::numeric))
);
CREATE INDEX project_decision_document ON public.project_decision USING btree (body_id, document_id);
CREATE INDEX project_decision_project ON public.project_decision USING btree (body_id, project_id);
alter table project_decision enable row level security;
alter table project_decision force row level security;
create policy body on project_decision to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on project_decision to current_user using (true) with check (true);
grant delete, insert, select, update on project_decision to plenum_app;

create table project_link (
  body_id uuid not null,
  id uuid not null,
  project_id uuid not null,
  target_id uuid,
  document_id uuid,
  UNIQUE NULLS NOT DISTINCT (body_id, project_id, target_id, document_id),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, project_id) REFERENCES project(body_id, id),
  FOREIGN KEY (body_id, target_id) REFERENCES target(body_id, id) ON DELETE CASCADE,
  CHECK ((num_nonnulls(target_id, document_id) = 1))
);
CREATE INDEX project_link_document ON public.project_link USING btree (body_id, document_id);
CREATE INDEX project_link_target ON public.project_link USING btree (body_id, target_id);
alter table project_link enable row level security;
alter table project_link force row level security;
create policy body on project_link to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on project_link to current_user using (true) with check (true);
grant delete, insert, select, update on project_link to plenum_app;

create table project_milestone (
  body_id uuid not null,
  id uuid not null,
  project_id uuid not null,
  ordinal integer not null,
  name text not null,
  planned_on date not null,
  actual_on date,
  note text,
  forecast_on date,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, project_id) REFERENCES project(body_id, id)
);
CREATE INDEX project_milestone_project ON public.project_milestone USING btree (body_id, project_id, ordinal);
alter table project_milestone enable row level security;
alter table project_milestone force row level security;
create policy body on project_milestone to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on project_milestone to current_user using (true) with check (true);
grant delete, insert, select, update on project_milestone to plenum_app;

create table project_next_decision (
  body_id uuid not null,
  project_id uuid not null,
  subject text not null,
  decider text not null,
  due_on date,
  options jsonb not null,
  document_id uuid,
  PRIMARY KEY (body_id, project_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, project_id) REFERENCES project(body_id, id)
);
CREATE INDEX project_next_decision_document ON public.project_next_decision USING btree (body_id, document_id);
alter table project_next_decision enable row level security;
alter table project_next_decision force row level security;
create policy body on project_next_decision to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on project_next_decision to current_user using (true) with check (true);
grant delete, insert, select, update on project_next_decision to plenum_app;

create table project_source (
  body_id uuid not null,
  project_id uuid not null,
  source text not null,
  amount numeric,
  PRIMARY KEY (body_id, project_id, source),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, project_id) REFERENCES project(body_id, id),
  CHECK ((amount >= (0)::numeric))
);
alter table project_source enable row level security;
alter table project_source force row level security;
create policy body on project_source to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on project_source to current_user using (true) with check (true);
grant delete, insert, select, update on project_source to plenum_app;

create table published_fact (
  body_id uuid not null,
  fact_id uuid not null,
  announcement_id uuid not null,
  version integer not null,
  PRIMARY KEY (body_id, fact_id, announcement_id, version),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, announcement_id, version) REFERENCES announcement_version(body_id, announcement_id, version),
  FOREIGN KEY (body_id, fact_id) REFERENCES snapshot_fact(body_id, id)
);
CREATE INDEX published_fact_version ON public.published_fact USING btree (body_id, announcement_id, version);
alter table published_fact enable row level security;
alter table published_fact force row level security;
create policy body on published_fact to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on published_fact to current_user using (true) with check (true);
grant insert, select on published_fact to plenum_app;

create table reading (
  body_id uuid not null,
  id uuid not null,
  file_id uuid not null,
  file_name text not null,
  format text not null,
  text text not null,
  facts jsonb not null,
  notes jsonb not null default '[]'::jsonb,
  status text not null default 'draft'::text,
  revision integer not null default 0,
  document_id uuid,
  result jsonb,
  started_by uuid,
  started_at timestamp with time zone not null,
  updated_at timestamp with time zone not null,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, file_id) REFERENCES file(body_id, id),
  FOREIGN KEY (body_id, started_by) REFERENCES person(body_id, id),
  CHECK ((status = ANY (ARRAY['draft'::text, 'saved'::text, 'thrown_away'::text])))
);
CREATE INDEX reading_document ON public.reading USING btree (body_id, document_id);
CREATE INDEX reading_file ON public.reading USING btree (body_id, file_id);
CREATE INDEX reading_started_by ON public.reading USING btree (body_id, started_by);
CREATE INDEX reading_status ON public.reading USING btree (body_id, status, updated_at DESC);
alter table reading enable row level security;
alter table reading force row level security;
create policy body on reading to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on reading to current_user using (true) with check (true);
grant delete, insert, select, update on reading to plenum_app;

create table reading_decision (
  body_id uuid not null,
  reading_id uuid not null,
  fact_id text not null,
  state jsonb not null,
  revision integer not null,
  changed_by uuid,
  changed_at timestamp with time zone not null,
  PRIMARY KEY (body_id, reading_id, fact_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, changed_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, reading_id) REFERENCES reading(body_id, id) ON DELETE CASCADE
);
CREATE INDEX reading_decision_changed_by ON public.reading_decision USING btree (body_id, changed_by);
CREATE INDEX reading_decision_revision ON public.reading_decision USING btree (body_id, reading_id, revision);
alter table reading_decision enable row level security;
alter table reading_decision force row level security;
create policy body on reading_decision to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on reading_decision to current_user using (true) with check (true);
grant delete, insert, select, update on reading_decision to plenum_app;

create table reading_page (
  body_id uuid not null,
  reading_id uuid not null,
  page integer not null,
  content jsonb,
  picture bytea,
  width integer,
  height integer,
  is_poor boolean not null,
  PRIMARY KEY (body_id, reading_id, page),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, reading_id) REFERENCES reading_scan(body_id, reading_id) ON DELETE CASCADE,
  CHECK ((page > 0))
);
alter table reading_page enable row level security;
alter table reading_page force row level security;
create policy body on reading_page to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on reading_page to current_user using (true) with check (true);
grant delete, insert, select, update on reading_page to plenum_app;

create table reading_scan (
  body_id uuid not null,
  reading_id uuid not null,
  pages integer not null,
  state text not null default 'reading'::text,
  problem jsonb,
  claimed_until timestamp with time zone,
  sights jsonb not null default '{}'::jsonb,
  PRIMARY KEY (body_id, reading_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, reading_id) REFERENCES reading(body_id, id) ON DELETE CASCADE,
  CHECK ((pages > 0)),
  CHECK ((state = ANY (ARRAY['reading'::text, 'stopped'::text, 'read'::text, 'failed'::text])))
);
alter table reading_scan enable row level security;
alter table reading_scan force row level security;
create policy body on reading_scan to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on reading_scan to current_user using (true) with check (true);
grant delete, insert, select, update on reading_scan to plenum_app;

create table regulation (
  body_id uuid not null,
  id uuid not null,
  title text not null,
  document_id uuid,
  effective_on date not null,
  original jsonb not null,
  illustrative boolean not null default false,
  revision integer not null default 1,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id)
);
CREATE INDEX regulation_document ON public.regulation USING btree (body_id, document_id);
alter table regulation enable row level security;
alter table regulation force row level security;
create policy body on regulation to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on regulation to current_user using (true) with check (true);
grant delete, insert, select, update on regulation to plenum_app;

create table regulation_amendment (
  body_id uuid not null,
  id uuid not null,
  regulation_id uuid not null,
  title text not null,
  changes jsonb not null,
  worded_at timestamp with time zone not null,
  agenda_item_id uuid,
  motion_id uuid,
  document_id uuid,
  effective_on date,
  ordinal integer,
  revision integer not null default 1,
  UNIQUE (body_id, regulation_id, ordinal),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, agenda_item_id) REFERENCES agenda_item(body_id, id) ON DELETE SET NULL (agenda_item_id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, motion_id) REFERENCES motion(body_id, id) ON DELETE SET NULL (motion_id),
  FOREIGN KEY (body_id, regulation_id) REFERENCES regulation(body_id, id),
  CHECK (((effective_on IS NULL) = (ordinal IS NULL)))
);
CREATE INDEX regulation_amendment_agenda_item ON public.regulation_amendment USING btree (body_id, agenda_item_id);
CREATE INDEX regulation_amendment_document ON public.regulation_amendment USING btree (body_id, document_id);
CREATE INDEX regulation_amendment_motion ON public.regulation_amendment USING btree (body_id, motion_id);
alter table regulation_amendment enable row level security;
alter table regulation_amendment force row level security;
create policy body on regulation_amendment to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on regulation_amendment to current_user using (true) with check (true);
grant delete, insert, select, update on regulation_amendment to plenum_app;

create table report_due (
  body_id uuid not null,
  id uuid not null,
  period text not null,
  indicator_id uuid not null,
  unit_id uuid not null,
  due_on date not null,
  UNIQUE (body_id, period, indicator_id, unit_id),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id)
);
CREATE INDEX report_due_indicator ON public.report_due USING btree (body_id, indicator_id);
CREATE INDEX report_due_unit_period ON public.report_due USING btree (body_id, unit_id, period);
CREATE TRIGGER report_due_gathered AFTER INSERT ON public.report_due REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION report_due_gathered();
CREATE TRIGGER report_due_gathered_anew AFTER UPDATE ON public.report_due REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION report_due_gathered();
CREATE TRIGGER report_due_gathered_less AFTER DELETE ON public.report_due REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION report_due_gathered();
alter table report_due enable row level security;
alter table report_due force row level security;
create policy body on report_due to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on report_due to current_user using (true) with check (true);
grant delete, insert, select, update on report_due to plenum_app;

create table resolution (
  body_id uuid not null,
  id uuid not null,
  title text not null,
  theme text,
  period text not null,
  status text not null default 'draft'::text,
  adopted_on date,
  version integer not null default 1,
  amends_id uuid,
  document_id uuid,
  revision integer not null default 1,
  created_at timestamp with time zone not null default now(),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, amends_id) REFERENCES resolution(body_id, id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  CHECK (((status = 'adopted'::text) = (adopted_on IS NOT NULL))),
  CHECK (((version > 1) = (amends_id IS NOT NULL))),
  CHECK ((status = ANY (ARRAY['draft'::text, 'adopted'::text]))),
  CHECK ((version > 0))
);
CREATE INDEX resolution_document ON public.resolution USING btree (body_id, document_id);
CREATE INDEX resolution_period ON public.resolution USING btree (body_id, period);
CREATE UNIQUE INDEX resolution_amends ON public.resolution USING btree (body_id, amends_id);
CREATE TRIGGER resolution_found AFTER INSERT ON public.resolution REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('resolution', 'id');
CREATE TRIGGER resolution_found_anew AFTER UPDATE ON public.resolution REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('resolution', 'id');
CREATE TRIGGER resolution_lost AFTER DELETE ON public.resolution REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('resolution', 'id');
alter table resolution enable row level security;
alter table resolution force row level security;
create policy body on resolution to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on resolution to current_user using (true) with check (true);
grant delete, insert, select, update on resolution to plenum_app;

create table resolution_clause (
  body_id uuid not null,
  id uuid not null,
  resolution_id uuid not null,
  ordinal integer not null,
  level smallint not null,
  marker text,
  title text,
  text text,
  UNIQUE (body_id, resolution_id, ordinal),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, resolution_id) REFERENCES resolution(body_id, id),
  CHECK (((level >= 1) AND (level <= 6)))
);
alter table resolution_clause enable row level security;
alter table resolution_clause force row level security;
create policy body on resolution_clause to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on resolution_clause to current_user using (true) with check (true);
grant delete, insert, select, update on resolution_clause to plenum_app;

create table resolution_target (
  body_id uuid not null,
  resolution_id uuid not null,
  target_id uuid not null,
  ordinal integer not null,
  PRIMARY KEY (body_id, resolution_id, target_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, resolution_id) REFERENCES resolution(body_id, id),
  FOREIGN KEY (body_id, target_id) REFERENCES target(body_id, id)
);
CREATE INDEX resolution_target_target ON public.resolution_target USING btree (body_id, target_id);
alter table resolution_target enable row level security;
alter table resolution_target force row level security;
create policy body on resolution_target to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on resolution_target to current_user using (true) with check (true);
grant delete, insert, select, update on resolution_target to plenum_app;

create table role_grant (
  body_id uuid not null,
  id uuid not null,
  person_id uuid not null,
  role text not null,
  unit_id uuid,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id),
  CHECK (((role <> 'reporter'::text) OR (unit_id IS NOT NULL))),
  CHECK ((role = ANY (ARRAY['administrator'::text, 'office'::text, 'reporter'::text, 'leader'::text, 'member'::text, 'inspector'::text])))
);
CREATE INDEX role_grant_person ON public.role_grant USING btree (body_id, person_id);
CREATE INDEX role_grant_unit ON public.role_grant USING btree (body_id, unit_id);
CREATE UNIQUE INDEX role_grant_once ON public.role_grant USING btree (body_id, person_id, role, COALESCE(unit_id, '00000000-0000-0000-0000-000000000000'::uuid));
alter table role_grant enable row level security;
alter table role_grant force row level security;
create policy body on role_grant to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on role_grant to current_user using (true) with check (true);
grant delete, insert, select, update on role_grant to plenum_app;

create table round_closing (
  body_id uuid not null,
  period text not null,
  reason text not null,
  closed_by uuid,
  closed_at timestamp with time zone not null,
  PRIMARY KEY (body_id, period),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, closed_by) REFERENCES person(body_id, id)
);
CREATE INDEX round_closing_closed_by ON public.round_closing USING btree (body_id, closed_by);
alter table round_closing enable row level security;
alter table round_closing force row level security;
create policy body on round_closing to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on round_closing to current_user using (true) with check (true);
grant delete, insert, select, update on round_closing to plenum_app;

create table rule_input (
  body_id uuid not null,
  rule_id uuid not null,
  input_id uuid not null,
  PRIMARY KEY (body_id, rule_id, input_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, input_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, rule_id) REFERENCES indicator_rule(body_id, id)
);
CREATE INDEX rule_input_input ON public.rule_input USING btree (body_id, input_id);
alter table rule_input enable row level security;
alter table rule_input force row level security;
create policy body on rule_input to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on rule_input to current_user using (true) with check (true);
grant delete, insert, select, update on rule_input to plenum_app;

create table schema_migration (
  name text not null,
  hash text not null,
  applied_at timestamp with time zone not null default now(),
  PRIMARY KEY (name)
);

create table search_entry (
  body_id uuid not null,
  kind text not null,
  object_id uuid not null,
  title text not null,
  label text,
  also text,
  open_to text not null,
  audience uuid[] not null default '{}'::uuid[],
  rank integer not null,
  name_key text not null,
  words text not null,
  PRIMARY KEY (body_id, kind, object_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  CHECK ((kind = ANY (ARRAY['resolution'::text, 'indicator'::text, 'unit'::text, 'document'::text, 'task'::text, 'project'::text, 'conference'::text, 'announcement'::text, 'person'::text, 'capital_plan'::text, 'financial_plan'::text, 'steering_meeting'::text]))),
  CHECK ((open_to = ANY (ARRAY['everybody'::text, 'seers'::text, 'named'::text])))
);
CREATE INDEX search_entry_lexemes ON public.search_entry USING gin (search_lexemes(words, object_id));
CREATE INDEX search_entry_name ON public.search_entry USING btree (body_id, name_key);
CREATE INDEX search_entry_rank ON public.search_entry USING btree (body_id, kind, rank, object_id);
alter table search_entry enable row level security;
alter table search_entry force row level security;
create policy body on search_entry to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on search_entry to current_user using (true) with check (true);
grant select on search_entry to plenum_app;

create table self_review (
  body_id uuid not null,
  id uuid not null,
  conference_id uuid not null,
  person_id uuid,
  name text not null,
  title text,
  reason text,
  text text not null default ''::text,
  state text not null default 'writing'::text,
  conclusion text,
  signer_name text,
  signed_at timestamp with time zone,
  revision integer not null default 1,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, conference_id) REFERENCES conference(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id),
  CHECK ((num_nulls(conclusion, signer_name, signed_at) =
CASE
    WHEN (state = 'concluded'::text) THEN 0
    ELSE 3
END)),
  CHECK ((state = ANY (ARRAY['writing'::text, 'submitted'::text, 'released'::text, 'concluded'::text])))
);
CREATE INDEX self_review_conference ON public.self_review USING btree (body_id, conference_id);
CREATE INDEX self_review_person ON public.self_review USING btree (body_id, person_id);
alter table self_review enable row level security;
alter table self_review force row level security;
create policy body on self_review to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on self_review to current_user using (true) with check (true);
grant delete, insert, select, update on self_review to plenum_app;

create table self_review_entry (
  body_id uuid not null,
  id uuid not null,
  review_id uuid not null,
  kind text not null,
  name text not null,
  text text,
  recorded_by uuid not null,
  recorded_at timestamp with time zone not null,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, recorded_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, review_id) REFERENCES self_review(body_id, id) ON DELETE CASCADE,
  CHECK (((kind = 'opening'::text) = (text IS NULL))),
  CHECK ((kind = ANY (ARRAY['comment'::text, 'answer'::text, 'opening'::text])))
);
CREATE INDEX self_review_entry_recorded_by ON public.self_review_entry USING btree (body_id, recorded_by);
CREATE INDEX self_review_entry_review ON public.self_review_entry USING btree (body_id, review_id);
alter table self_review_entry enable row level security;
alter table self_review_entry force row level security;
create policy body on self_review_entry to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on self_review_entry to current_user using (true) with check (true);
grant insert, select on self_review_entry to plenum_app;

create table sign_in_attempt (
  email text not null,
  failures integer not null,
  last_at timestamp with time zone not null,
  locked_until timestamp with time zone,
  PRIMARY KEY (email)
);

create table sitting_attendance (
  body_id uuid not null,
  attendance_id uuid not null,
  sitting integer not null,
  state text not null,
  reason text,
  movements jsonb not null,
  PRIMARY KEY (body_id, attendance_id, sitting),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, attendance_id) REFERENCES attendance(body_id, id) ON DELETE CASCADE,
  CHECK ((sitting > 0)),
  CHECK ((state = ANY (ARRAY['present'::text, 'absent'::text, 'unknown'::text])))
);
alter table sitting_attendance enable row level security;
alter table sitting_attendance force row level security;
create policy body on sitting_attendance to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on sitting_attendance to current_user using (true) with check (true);
grant delete, insert, select, update on sitting_attendance to plenum_app;

create table snapshot (
  body_id uuid not null,
  id uuid not null,
  period text not null,
  resolution_id uuid,
  reason text not null,
  taken_by uuid,
  taken_at timestamp with time zone not null,
  content text not null,
  hash text not null,
  target_count integer not null,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, resolution_id) REFERENCES resolution(body_id, id),
  FOREIGN KEY (body_id, taken_by) REFERENCES person(body_id, id),
  CHECK ((hash ~ '^[0-9a-f]{64}$'::text))
);
CREATE INDEX snapshot_period ON public.snapshot USING btree (body_id, period, taken_at DESC);
CREATE INDEX snapshot_resolution ON public.snapshot USING btree (body_id, resolution_id);
CREATE INDEX snapshot_taken_by ON public.snapshot USING btree (body_id, taken_by);
alter table snapshot enable row level security;
alter table snapshot force row level security;
create policy body on snapshot to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on snapshot to current_user using (true) with check (true);
grant insert, select on snapshot to plenum_app;

create table snapshot_fact (
  body_id uuid not null,
  id uuid not null,
  snapshot_id uuid not null,
  content jsonb not null,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, snapshot_id) REFERENCES snapshot(body_id, id)
);
CREATE INDEX snapshot_fact_snapshot ON public.snapshot_fact USING btree (body_id, snapshot_id);
alter table snapshot_fact enable row level security;
alter table snapshot_fact force row level security;
create policy body on snapshot_fact to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on snapshot_fact to current_user using (true) with check (true);
grant insert, select on snapshot_fact to plenum_app;

create table speech (
  body_id uuid not null,
  id uuid not null,
  agenda_item_id uuid not null,
  attendance_id uuid,
  name text not null,
  title text,
  topic text,
  limit_seconds integer,
  started_at timestamp with time zone,
  ended_at timestamp with time zone,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, agenda_item_id) REFERENCES agenda_item(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, attendance_id) REFERENCES attendance(body_id, id) ON DELETE SET NULL (attendance_id),
  CHECK (((ended_at IS NULL) OR (started_at IS NOT NULL))),
  CHECK (((started_at IS NULL) = (limit_seconds IS NULL))),
  CHECK ((limit_seconds > 0))
);
CREATE INDEX speech_attendance ON public.speech USING btree (body_id, attendance_id);
CREATE INDEX speech_item ON public.speech USING btree (body_id, agenda_item_id);
alter table speech enable row level security;
alter table speech force row level security;
create policy body on speech to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on speech to current_user using (true) with check (true);
grant delete, insert, select, update on speech to plenum_app;

create table spent_token (
  body_id uuid not null,
  poll_id uuid not null,
  hash text not null,
  PRIMARY KEY (body_id, poll_id, hash),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, poll_id) REFERENCES poll(body_id, id) ON DELETE CASCADE
);
alter table spent_token enable row level security;
alter table spent_token force row level security;
create policy body on spent_token to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on spent_token to current_user using (true) with check (true);
grant delete, insert, select, update on spent_token to plenum_app;

create table steering_conclusion (
  body_id uuid not null,
  id uuid not null,
  meeting_id uuid not null,
  text text not null,
  task_id uuid,
  UNIQUE (body_id, task_id),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, meeting_id) REFERENCES steering_meeting(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, task_id) REFERENCES task(body_id, id)
);
CREATE INDEX steering_conclusion_meeting ON public.steering_conclusion USING btree (body_id, meeting_id);
alter table steering_conclusion enable row level security;
alter table steering_conclusion force row level security;
create policy body on steering_conclusion to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on steering_conclusion to current_user using (true) with check (true);
grant delete, insert, select, update on steering_conclusion to plenum_app;

create table steering_group (
  body_id uuid not null,
  name text not null,
  basis text,
  illustrative boolean not null default false,
  PRIMARY KEY (body_id),
  FOREIGN KEY (body_id) REFERENCES body(id)
);
alter table steering_group enable row level security;
alter table steering_group force row level security;
create policy body on steering_group to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on steering_group to current_user using (true) with check (true);
grant delete, insert, select, update on steering_group to plenum_app;

create table steering_meeting (
  body_id uuid not null,
  id uuid not null,
  title text not null,
  held_on date not null,
  starts_at text,
  place text,
  year integer not null,
  month integer not null,
  chair text,
  attendance text,
  assessment text,
  figures jsonb,
  closed_at timestamp with time zone,
  illustrative boolean not null default false,
  revision integer not null default 1,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  CHECK (((closed_at IS NULL) OR (figures IS NOT NULL))),
  CHECK (((month >= 1) AND (month <= 13)))
);
CREATE TRIGGER steering_meeting_found AFTER INSERT ON public.steering_meeting REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('steering_meeting', 'id');
CREATE TRIGGER steering_meeting_found_anew AFTER UPDATE ON public.steering_meeting REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('steering_meeting', 'id');
CREATE TRIGGER steering_meeting_lost AFTER DELETE ON public.steering_meeting REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('steering_meeting', 'id');
alter table steering_meeting enable row level security;
alter table steering_meeting force row level security;
create policy body on steering_meeting to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on steering_meeting to current_user using (true) with check (true);
grant delete, insert, select, update on steering_meeting to plenum_app;

create table steering_member (
  body_id uuid not null,
  position integer not null,
  person_id uuid,
  name text not null,
  title text,
  role text not null,
  area text,
  UNIQUE (body_id, person_id),
  PRIMARY KEY (body_id, "position"),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id),
  CHECK ((role = ANY (ARRAY['head'::text, 'deputy'::text, 'member'::text, 'secretary'::text])))
);
alter table steering_member enable row level security;
alter table steering_member force row level security;
create policy body on steering_member to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on steering_member to current_user using (true) with check (true);
grant delete, insert, select, update on steering_member to plenum_app;

create table submission (
  body_id uuid not null,
  id uuid not null,
  unit_id uuid not null,
  period text not null,
  state text not null,
  first_submitted_at timestamp with time zone,
  submitted_at timestamp with time zone,
  submitted_by uuid,
  decided_at timestamp with time zone,
  decided_by uuid,
  returns integer not null default 0,
  revision integer not null default 1,
  UNIQUE (body_id, unit_id, period),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, decided_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, submitted_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id),
  CHECK ((state = ANY (ARRAY['draft'::text, 'submitted'::text, 'returned'::text, 'accepted'::text])))
);
CREATE INDEX submission_decided_by ON public.submission USING btree (body_id, decided_by);
CREATE INDEX submission_period ON public.submission USING btree (body_id, period);
CREATE INDEX submission_state ON public.submission USING btree (body_id, state, submitted_at);
CREATE INDEX submission_submitted_by ON public.submission USING btree (body_id, submitted_by);
alter table submission enable row level security;
alter table submission force row level security;
create policy body on submission to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on submission to current_user using (true) with check (true);
grant delete, insert, select, update on submission to plenum_app;

create table submission_remark (
  body_id uuid not null,
  step_id uuid not null,
  indicator_id uuid not null,
  unit_id uuid not null,
  text text not null,
  PRIMARY KEY (body_id, step_id, indicator_id, unit_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, step_id) REFERENCES submission_step(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id)
);
CREATE INDEX submission_remark_indicator ON public.submission_remark USING btree (body_id, indicator_id);
CREATE INDEX submission_remark_unit ON public.submission_remark USING btree (body_id, unit_id);
alter table submission_remark enable row level security;
alter table submission_remark force row level security;
create policy body on submission_remark to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on submission_remark to current_user using (true) with check (true);
grant delete, insert, select, update on submission_remark to plenum_app;

create table submission_reply (
  body_id uuid not null,
  id uuid not null,
  submission_id uuid not null,
  indicator_id uuid not null,
  unit_id uuid not null,
  text text not null,
  written_by uuid,
  written_at timestamp with time zone not null,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, submission_id) REFERENCES submission(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id),
  FOREIGN KEY (body_id, written_by) REFERENCES person(body_id, id)
);
CREATE INDEX submission_reply_indicator ON public.submission_reply USING btree (body_id, indicator_id);
CREATE INDEX submission_reply_submission ON public.submission_reply USING btree (body_id, submission_id, written_at);
CREATE INDEX submission_reply_unit ON public.submission_reply USING btree (body_id, unit_id);
CREATE INDEX submission_reply_written_by ON public.submission_reply USING btree (body_id, written_by);
alter table submission_reply enable row level security;
alter table submission_reply force row level security;
create policy body on submission_reply to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on submission_reply to current_user using (true) with check (true);
grant delete, insert, select, update on submission_reply to plenum_app;

create table submission_step (
  body_id uuid not null,
  id uuid not null,
  submission_id uuid not null,
  act text not null,
  note text,
  taken_by uuid,
  taken_at timestamp with time zone not null,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, submission_id) REFERENCES submission(body_id, id),
  FOREIGN KEY (body_id, taken_by) REFERENCES person(body_id, id),
  CHECK ((act = ANY (ARRAY['submit'::text, 'withdraw'::text, 'return'::text, 'accept'::text, 'reopen'::text, 'promote'::text])))
);
CREATE INDEX submission_step_submission ON public.submission_step USING btree (body_id, submission_id, taken_at);
CREATE INDEX submission_step_taken_by ON public.submission_step USING btree (body_id, taken_by);
alter table submission_step enable row level security;
alter table submission_step force row level security;
create policy body on submission_step to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on submission_step to current_user using (true) with check (true);
grant delete, insert, select, update on submission_step to plenum_app;

create table target (
  body_id uuid not null,
  id uuid not null,
  indicator_id uuid,
  title text,
  unit_id uuid not null,
  period text not null,
  operator text not null,
  method text not null,
  params jsonb not null default '{}'::jsonb,
  area text not null,
  owner_unit_id uuid,
  illustrative boolean not null default false,
  part_of_id uuid,
  part_no integer,
  replaces_id uuid,
  created_at timestamp with time zone not null default now(),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, owner_unit_id) REFERENCES org_unit(body_id, id),
  FOREIGN KEY (body_id, part_of_id) REFERENCES target(body_id, id),
  FOREIGN KEY (body_id, replaces_id) REFERENCES target(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id),
  CHECK (((operator <> 'all_of'::text) OR (title IS NOT NULL))),
  CHECK (((operator = 'all_of'::text) = (indicator_id IS NULL))),
  CHECK (((operator = 'all_of'::text) = (method = 'compound'::text))),
  CHECK (((part_of_id IS NULL) = (part_no IS NULL))),
  CHECK ((area = ANY (ARRAY['economy'::text, 'society'::text, 'environment'::text, 'defence_security'::text, 'party_building'::text, 'government'::text, 'other'::text]))),
  CHECK ((method = ANY (ARRAY['ratio'::text, 'inverse'::text, 'progress'::text, 'difference'::text, 'complete'::text, 'rank'::text, 'milestone'::text, 'compound'::text]))),
  CHECK ((operator = ANY (ARRAY['eq'::text, 'gte'::text, 'lte'::text, 'range'::text, 'approx'::text, 'reduce_to'::text, 'reduce_by'::text, 'keep'::text, 'complete'::text, 'rank'::text, 'milestone'::text, 'all_of'::text])))
);
CREATE INDEX target_indicator ON public.target USING btree (body_id, indicator_id, period);
CREATE INDEX target_owner ON public.target USING btree (body_id, owner_unit_id);
CREATE INDEX target_part_of ON public.target USING btree (body_id, part_of_id);
CREATE INDEX target_replaces ON public.target USING btree (body_id, replaces_id);
CREATE INDEX target_unit ON public.target USING btree (body_id, unit_id);
alter table target enable row level security;
alter table target force row level security;
create policy body on target to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on target to current_user using (true) with check (true);
grant delete, insert, select, update on target to plenum_app;

create table task (
  body_id uuid not null,
  id uuid not null,
  code text not null,
  title text not null,
  folded text not null,
  parent_id uuid,
  weight numeric not null default 1,
  lead_unit_id uuid not null,
  lead_person_id uuid,
  deadline date,
  urgent boolean not null default false,
  product text,
  responsibility text,
  authority text,
  source text,
  document_id uuid,
  task_group_id uuid,
  confidential boolean not null default false,
  illustrative boolean not null default false,
  state text not null default 'assigned'::text,
  percent integer not null default 0,
  submitted_on date,
  asked_deadline date,
  extensions integer not null default 0,
  assigned_by uuid,
  assigned_at timestamp with time zone not null,
  revision integer not null default 1,
  decided_on date,
  entry_due date,
  origin text,
  series_id uuid,
  occurrence integer,
  recurs text,
  recurs_every integer,
  recurs_from date,
  recurs_until date,
  from_lead boolean not null default false,
  UNIQUE (body_id, code),
  UNIQUE (body_id, series_id, occurrence),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, assigned_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, lead_person_id) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, lead_unit_id) REFERENCES org_unit(body_id, id),
  FOREIGN KEY (body_id, parent_id) REFERENCES task(body_id, id),
  FOREIGN KEY (body_id, task_group_id) REFERENCES task_group(body_id, id),
  CHECK (((parent_id IS NULL) OR (parent_id <> id))),
  CHECK (((percent >= 0) AND (percent <= 100))),
  CHECK (((state = ANY (ARRAY['submitted'::text, 'done'::text])) = (submitted_on IS NOT NULL))),
  CHECK ((num_nulls(series_id, occurrence, recurs, recurs_every, recurs_from) = ANY (ARRAY[0, 5]))),
  CHECK ((occurrence > 0)),
  CHECK ((recurs = ANY (ARRAY['week'::text, 'month'::text, 'quarter'::text, 'working_days'::text, 'working_day_of_month'::text]))),
  CHECK ((recurs_every > 0)),
  CHECK ((state = ANY (ARRAY['assigned'::text, 'accepted'::text, 'in_progress'::text, 'submitted'::text, 'returned'::text, 'done'::text, 'refused'::text, 'paused'::text, 'cancelled'::text]))),
  CHECK ((weight > (0)::numeric))
);
CREATE INDEX task_assigned_by ON public.task USING btree (body_id, assigned_by);
CREATE INDEX task_deadline ON public.task USING btree (body_id, deadline);
CREATE INDEX task_document ON public.task USING btree (body_id, document_id);
CREATE INDEX task_lead_person ON public.task USING btree (body_id, lead_person_id);
CREATE INDEX task_lead_unit ON public.task USING btree (body_id, lead_unit_id);
CREATE INDEX task_origin ON public.task USING btree (body_id, origin);
CREATE INDEX task_parent ON public.task USING btree (body_id, parent_id);
CREATE INDEX task_task_group ON public.task USING btree (body_id, task_group_id);
CREATE TRIGGER task_found AFTER INSERT ON public.task REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('task', 'id');
CREATE TRIGGER task_found_anew AFTER UPDATE ON public.task REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('task', 'id');
CREATE TRIGGER task_lost AFTER DELETE ON public.task REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('task', 'id');
alter table task enable row level security;
alter table task force row level security;
create policy body on task to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on task to current_user using (true) with check (true);
grant delete, insert, select, update on task to plenum_app;

create table task_bulk (
  body_id uuid not null,
  id uuid not null,
  before jsonb not null,
  made_by uuid,
  made_at timestamp with time zone not null,
  undone_at timestamp with time zone,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, made_by) REFERENCES person(body_id, id)
);
CREATE INDEX task_bulk_made_by ON public.task_bulk USING btree (body_id, made_by);
alter table task_bulk enable row level security;
alter table task_bulk force row level security;
create policy body on task_bulk to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on task_bulk to current_user using (true) with check (true);
grant delete, insert, select, update on task_bulk to plenum_app;

create table task_contributor (
  body_id uuid not null,
  task_id uuid not null,
  unit_id uuid not null,
  PRIMARY KEY (body_id, task_id, unit_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, task_id) REFERENCES task(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id)
);
CREATE INDEX task_contributor_unit ON public.task_contributor USING btree (body_id, unit_id);
CREATE TRIGGER task_contributor_found AFTER INSERT ON public.task_contributor REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('task', 'task_id');
CREATE TRIGGER task_contributor_found_anew AFTER UPDATE ON public.task_contributor REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('task', 'task_id');
CREATE TRIGGER task_contributor_lost AFTER DELETE ON public.task_contributor REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('task', 'task_id');
alter table task_contributor enable row level security;
alter table task_contributor force row level security;
create policy body on task_contributor to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on task_contributor to current_user using (true) with check (true);
grant delete, insert, select, update on task_contributor to plenum_app;

create table task_feed (
  body_id uuid not null,
  person_id uuid not null,
  token_hash text not null,
  made_at timestamp with time zone not null,
  UNIQUE (body_id, token_hash),
  PRIMARY KEY (body_id, person_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id)
);
alter table task_feed enable row level security;
alter table task_feed force row level security;
create policy body on task_feed to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on task_feed to current_user using (true) with check (true);
grant delete, insert, select, update on task_feed to plenum_app;

create table task_file (
  body_id uuid not null,
  task_id uuid not null,
  file_id uuid not null,
  added_by uuid,
  added_at timestamp with time zone not null,
  PRIMARY KEY (body_id, task_id, file_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, added_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, file_id) REFERENCES file(body_id, id),
  FOREIGN KEY (body_id, task_id) REFERENCES task(body_id, id)
);
CREATE INDEX task_file_added_by ON public.task_file USING btree (body_id, added_by);
CREATE INDEX task_file_file ON public.task_file USING btree (body_id, file_id);
alter table task_file enable row level security;
alter table task_file force row level security;
create policy body on task_file to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on task_file to current_user using (true) with check (true);
grant delete, insert, select, update on task_file to plenum_app;

create table task_group (
  body_id uuid not null,
  id uuid not null,
  resolution_id uuid not null,
  no integer not null,
  title text not null,
  text text,
  UNIQUE (body_id, resolution_id, no),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, resolution_id) REFERENCES resolution(body_id, id),
  CHECK (((no >= 1) AND (no <= 99)))
);
alter table task_group enable row level security;
alter table task_group force row level security;
create policy body on task_group to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on task_group to current_user using (true) with check (true);
grant delete, insert, select, update on task_group to plenum_app;

create table task_import_part (
  body_id uuid not null,
  id uuid not null,
  imported_by uuid,
  tasks bytea not null,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, imported_by) REFERENCES person(body_id, id)
);
CREATE INDEX task_import_part_imported_by ON public.task_import_part USING btree (body_id, imported_by);
alter table task_import_part enable row level security;
alter table task_import_part force row level security;
create policy body on task_import_part to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on task_import_part to current_user using (true) with check (true);
grant delete, insert, select, update on task_import_part to plenum_app;

create table task_link (
  body_id uuid not null,
  id uuid not null,
  task_id uuid not null,
  target_id uuid,
  indicator_id uuid,
  document_id uuid,
  agenda_item_id uuid,
  project_id uuid,
  UNIQUE NULLS NOT DISTINCT (body_id, task_id, target_id, indicator_id, document_id, agenda_item_id, project_id),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, agenda_item_id) REFERENCES agenda_item(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, project_id) REFERENCES project(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, target_id) REFERENCES target(body_id, id) ON DELETE CASCADE,
  FOREIGN KEY (body_id, task_id) REFERENCES task(body_id, id),
  CHECK ((num_nonnulls(target_id, indicator_id, document_id, agenda_item_id, project_id) = 1))
);
CREATE INDEX task_link_agenda_item ON public.task_link USING btree (body_id, agenda_item_id);
CREATE INDEX task_link_document ON public.task_link USING btree (body_id, document_id);
CREATE INDEX task_link_indicator ON public.task_link USING btree (body_id, indicator_id);
CREATE INDEX task_link_project ON public.task_link USING btree (body_id, project_id);
CREATE INDEX task_link_target ON public.task_link USING btree (body_id, target_id);
alter table task_link enable row level security;
alter table task_link force row level security;
create policy body on task_link to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on task_link to current_user using (true) with check (true);
grant delete, insert, select, update on task_link to plenum_app;

create table task_reader (
  body_id uuid not null,
  task_id uuid not null,
  person_id uuid not null,
  PRIMARY KEY (body_id, task_id, person_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, person_id) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, task_id) REFERENCES task(body_id, id)
);
CREATE INDEX task_reader_person ON public.task_reader USING btree (body_id, person_id);
CREATE TRIGGER task_reader_found AFTER INSERT ON public.task_reader REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('task', 'task_id');
CREATE TRIGGER task_reader_found_anew AFTER UPDATE ON public.task_reader REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('task', 'task_id');
CREATE TRIGGER task_reader_lost AFTER DELETE ON public.task_reader REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('task', 'task_id');
alter table task_reader enable row level security;
alter table task_reader force row level security;
create policy body on task_reader to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on task_reader to current_user using (true) with check (true);
grant delete, insert, select, update on task_reader to plenum_app;

create table task_settings (
  body_id uuid not null,
  required text[] not null,
  warned text[] not null,
  urgent_days integer not null,
  single_days integer not null,
  many_days integer not null,
  many_from integer not null,
  PRIMARY KEY (body_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  CHECK (((many_days >= 0) AND (many_days <= 30))),
  CHECK (((single_days >= 0) AND (single_days <= 30))),
  CHECK (((urgent_days >= 0) AND (urgent_days <= 30))),
  CHECK ((many_from > 1))
);
alter table task_settings enable row level security;
alter table task_settings force row level security;
create policy body on task_settings to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on task_settings to current_user using (true) with check (true);
grant delete, insert, select, update on task_settings to plenum_app;

create table task_step (
  body_id uuid not null,
  id uuid not null,
  task_id uuid not null,
  act text not null,
  note text,
  percent integer,
  difficulties text,
  proposals text,
  deadline date,
  taken_by uuid,
  taken_at timestamp with time zone not null,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, taken_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, task_id) REFERENCES task(body_id, id),
  CHECK (((percent >= 0) AND (percent <= 100)))
);
CREATE INDEX task_step_taken_by ON public.task_step USING btree (body_id, taken_by);
CREATE INDEX task_step_task ON public.task_step USING btree (body_id, task_id, taken_at);
alter table task_step enable row level security;
alter table task_step force row level security;
create policy body on task_step to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on task_step to current_user using (true) with check (true);
grant delete, insert, select, update on task_step to plenum_app;

create table term (
  body_id uuid not null,
  id uuid not null,
  issuer_symbol text not null,
  name text not null,
  starts_on date not null,
  ends_on date,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  CHECK (((ends_on IS NULL) OR (ends_on >= starts_on)))
);
CREATE UNIQUE INDEX term_once ON public.term USING btree (body_id, issuer_symbol, starts_on);
alter table term enable row level security;
alter table term force row level security;
create policy body on term to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on term to current_user using (true) with check (true);
grant delete, insert, select, update on term to plenum_app;

create table unit_change (
  body_id uuid not null,
  id uuid not null,
  changed_on date not null,
  kind text not null,
  legal_document text not null,
  old_name text,
  new_name text,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  CHECK (((kind = 'rename'::text) = ((old_name IS NOT NULL) AND (new_name IS NOT NULL)))),
  CHECK ((kind = ANY (ARRAY['merge'::text, 'split'::text, 'transfer'::text, 'rename'::text])))
);
alter table unit_change enable row level security;
alter table unit_change force row level security;
create policy body on unit_change to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on unit_change to current_user using (true) with check (true);
grant delete, insert, select, update on unit_change to plenum_app;

create table unit_change_part (
  body_id uuid not null,
  change_id uuid not null,
  from_unit_id uuid not null,
  to_unit_id uuid not null,
  weight numeric not null default 1,
  PRIMARY KEY (body_id, change_id, from_unit_id, to_unit_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, change_id) REFERENCES unit_change(body_id, id),
  FOREIGN KEY (body_id, from_unit_id) REFERENCES org_unit(body_id, id),
  FOREIGN KEY (body_id, to_unit_id) REFERENCES org_unit(body_id, id),
  CHECK (((weight > (0)::numeric) AND (weight <= (1)::numeric)))
);
CREATE INDEX unit_change_part_from ON public.unit_change_part USING btree (body_id, from_unit_id);
CREATE INDEX unit_change_part_to ON public.unit_change_part USING btree (body_id, to_unit_id);
CREATE TRIGGER unit_change_part_found AFTER INSERT ON public.unit_change_part REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('unit', 'to_unit_id');
CREATE TRIGGER unit_change_part_found_anew AFTER UPDATE ON public.unit_change_part REFERENCING NEW TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('unit', 'to_unit_id');
CREATE TRIGGER unit_change_part_lost AFTER DELETE ON public.unit_change_part REFERENCING OLD TABLE AS changed FOR EACH STATEMENT EXECUTE FUNCTION search_follow('unit', 'to_unit_id');
alter table unit_change_part enable row level security;
alter table unit_change_part force row level security;
create policy body on unit_change_part to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on unit_change_part to current_user using (true) with check (true);
grant delete, insert, select, update on unit_change_part to plenum_app;

create table unit_hierarchy (
  body_id uuid not null,
  id uuid not null,
  code text not null,
  name_vi text not null,
  name_en text,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id)
);
CREATE UNIQUE INDEX unit_hierarchy_code ON public.unit_hierarchy USING btree (body_id, lower(code));
alter table unit_hierarchy enable row level security;
alter table unit_hierarchy force row level security;
create policy body on unit_hierarchy to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on unit_hierarchy to current_user using (true) with check (true);
grant delete, insert, select, update on unit_hierarchy to plenum_app;

create table unit_parent_past (
  body_id uuid not null,
  unit_id uuid not null,
  parent_id uuid,
  known_until timestamp with time zone not null,
  PRIMARY KEY (body_id, unit_id, known_until),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id)
);
alter table unit_parent_past enable row level security;
alter table unit_parent_past force row level security;
create policy body on unit_parent_past to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on unit_parent_past to current_user using (true) with check (true);
grant insert, select on unit_parent_past to plenum_app;

create table unit_place (
  body_id uuid not null,
  id uuid not null,
  hierarchy_id uuid not null,
  unit_id uuid not null,
  parent_id uuid,
  valid_from date not null default '1900-01-01'::date,
  valid_to date,
  recorded_at timestamp with time zone not null default plenum_now(),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, hierarchy_id) REFERENCES unit_hierarchy(body_id, id),
  FOREIGN KEY (body_id, parent_id) REFERENCES org_unit(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id),
  CHECK (((valid_to IS NULL) OR (valid_to > valid_from))),
  CHECK ((parent_id <> unit_id))
);
CREATE INDEX unit_place_parent ON public.unit_place USING btree (body_id, parent_id, hierarchy_id);
CREATE INDEX unit_place_unit ON public.unit_place USING btree (body_id, unit_id);
CREATE UNIQUE INDEX unit_place_once ON public.unit_place USING btree (body_id, hierarchy_id, unit_id, valid_from);
CREATE TRIGGER unit_place_ended AFTER UPDATE ON public.unit_place REFERENCING NEW TABLE AS changed_place FOR EACH STATEMENT EXECUTE FUNCTION unit_place_totals();
CREATE TRIGGER unit_place_given AFTER INSERT ON public.unit_place REFERENCING NEW TABLE AS changed_place FOR EACH STATEMENT EXECUTE FUNCTION unit_place_totals();
CREATE TRIGGER unit_place_passes BEFORE DELETE OR UPDATE ON public.unit_place FOR EACH ROW EXECUTE FUNCTION unit_place_passes();
CREATE TRIGGER unit_place_removed AFTER DELETE ON public.unit_place REFERENCING OLD TABLE AS changed_place FOR EACH STATEMENT EXECUTE FUNCTION unit_place_totals();
alter table unit_place enable row level security;
alter table unit_place force row level security;
create policy body on unit_place to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on unit_place to current_user using (true) with check (true);
grant delete, insert, select on unit_place to plenum_app;
grant update (valid_to) on unit_place to plenum_app;

create table unit_place_past (
  body_id uuid not null,
  hierarchy_id uuid not null,
  unit_id uuid not null,
  parent_id uuid,
  valid_from date not null,
  valid_to date,
  recorded_at timestamp with time zone not null,
  known_until timestamp with time zone not null,
  id uuid not null,
  PRIMARY KEY (body_id, hierarchy_id, unit_id, id, known_until),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, hierarchy_id) REFERENCES unit_hierarchy(body_id, id)
);
alter table unit_place_past enable row level security;
alter table unit_place_past force row level security;
create policy body on unit_place_past to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on unit_place_past to current_user using (true) with check (true);
grant insert, select on unit_place_past to plenum_app;

create table unit_plan (
  body_id uuid not null,
  id uuid not null,
  indicator_id uuid not null,
  unit_id uuid not null,
  period text not null,
  name text not null,
  value numeric,
  operator text not null,
  method text not null,
  base numeric,
  note text,
  illustrative boolean not null default false,
  document_id uuid,
  version integer not null,
  assigned_by uuid,
  assigned_at timestamp with time zone not null,
  superseded_at timestamp with time zone,
  UNIQUE (body_id, indicator_id, period, unit_id, name, version),
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, assigned_by) REFERENCES person(body_id, id),
  FOREIGN KEY (body_id, document_id) REFERENCES document(body_id, id),
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id),
  CHECK (((superseded_at IS NULL) OR (superseded_at >= assigned_at))),
  CHECK ((method = ANY (ARRAY['ratio'::text, 'inverse'::text, 'progress'::text, 'difference'::text, 'complete'::text, 'rank'::text]))),
  CHECK ((name = ANY (ARRAY['plan'::text, 'central'::text, 'local'::text, 'revised'::text]))),
  CHECK ((operator = ANY (ARRAY['eq'::text, 'gte'::text, 'lte'::text, 'approx'::text, 'reduce_to'::text, 'reduce_by'::text, 'keep'::text, 'complete'::text, 'rank'::text]))),
  CHECK ((version > 0))
);
CREATE INDEX unit_plan_assigned_by ON public.unit_plan USING btree (body_id, assigned_by);
CREATE INDEX unit_plan_document ON public.unit_plan USING btree (body_id, document_id);
CREATE INDEX unit_plan_unit ON public.unit_plan USING btree (body_id, unit_id);
CREATE UNIQUE INDEX unit_plan_current ON public.unit_plan USING btree (body_id, unit_id, period, indicator_id, name) WHERE (superseded_at IS NULL);
alter table unit_plan enable row level security;
alter table unit_plan force row level security;
create policy body on unit_plan to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on unit_plan to current_user using (true) with check (true);
grant insert, select on unit_plan to plenum_app;
grant update (superseded_at) on unit_plan to plenum_app;

create table unit_report (
  body_id uuid not null,
  period text not null,
  unit_id uuid not null,
  due_on date not null,
  last_due_on date not null,
  figures integer not null,
  PRIMARY KEY (body_id, period, unit_id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id)
);
CREATE INDEX unit_report_due ON public.unit_report USING btree (body_id, due_on);
CREATE INDEX unit_report_unit ON public.unit_report USING btree (body_id, unit_id, due_on);
alter table unit_report enable row level security;
alter table unit_report force row level security;
create policy body on unit_report to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on unit_report to current_user using (true) with check (true);
grant delete, insert, select, update on unit_report to plenum_app;

create table unit_total (
  body_id uuid not null,
  indicator_id uuid not null,
  unit_id uuid not null,
  period text not null,
  total numeric,
  numerator numeric,
  denominator numeric,
  unit_count integer not null,
  hierarchy_id uuid not null default '00000000-0000-0000-0000-000000000000'::uuid,
  how text not null default 'units'::text,
  reason text,
  latest_at timestamp with time zone,
  latest_unit uuid,
  PRIMARY KEY (body_id, indicator_id, unit_id, period, hierarchy_id),
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id),
  CHECK (((unit_count > 0) OR (how <> 'units'::text))),
  CHECK ((how = ANY (ARRAY['units'::text, 'indicators'::text, 'formula'::text]))),
  CHECK ((reason = ANY (ARRAY['division_by_zero'::text, 'input_not_defined'::text])))
);
CREATE INDEX unit_total_unit ON public.unit_total USING btree (body_id, unit_id, period, indicator_id);
alter table unit_total enable row level security;
alter table unit_total force row level security;
create policy body on unit_total to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on unit_total to current_user using (true) with check (true);
grant delete, insert, select, update on unit_total to plenum_app;

create table unit_with_figures (
  body_id uuid not null,
  unit_id uuid not null,
  PRIMARY KEY (body_id, unit_id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id)
);
alter table unit_with_figures enable row level security;
alter table unit_with_figures force row level security;
create policy body on unit_with_figures to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on unit_with_figures to current_user using (true) with check (true);
grant insert, select on unit_with_figures to plenum_app;

create table used_code (
  user_id text not null,
  code text not null,
  used_at timestamp with time zone not null default now(),
  PRIMARY KEY (user_id, code),
  FOREIGN KEY (user_id) REFERENCES auth_user(id) ON DELETE CASCADE
);

create table value_file (
  body_id uuid not null,
  value_id uuid not null,
  file_id uuid not null,
  PRIMARY KEY (body_id, value_id, file_id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, file_id) REFERENCES file(body_id, id),
  FOREIGN KEY (body_id, value_id) REFERENCES indicator_value(body_id, id)
);
CREATE INDEX value_file_file ON public.value_file USING btree (body_id, file_id);
alter table value_file enable row level security;
alter table value_file force row level security;
create policy body on value_file to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on value_file to current_user using (true) with check (true);
grant delete, insert, select, update on value_file to plenum_app;

create table value_lock (
  body_id uuid not null,
  indicator_id uuid not null,
  unit_id uuid not null,
  period text not null,
  submission_id uuid not null,
  is_accepted boolean not null,
  PRIMARY KEY (body_id, indicator_id, unit_id, period),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, indicator_id) REFERENCES indicator(body_id, id),
  FOREIGN KEY (body_id, submission_id) REFERENCES submission(body_id, id),
  FOREIGN KEY (body_id, unit_id) REFERENCES org_unit(body_id, id)
);
CREATE INDEX value_lock_submission ON public.value_lock USING btree (body_id, submission_id);
CREATE INDEX value_lock_unit ON public.value_lock USING btree (body_id, unit_id);
alter table value_lock enable row level security;
alter table value_lock force row level security;
create policy body on value_lock to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on value_lock to current_user using (true) with check (true);
grant delete, insert, select, update on value_lock to plenum_app;

create table webhook (
  body_id uuid not null,
  id uuid not null,
  name text not null,
  url text not null,
  kinds text[] not null,
  secret text not null,
  is_active boolean not null default true,
  seen_seq bigint not null,
  created_by uuid,
  created_at timestamp with time zone not null,
  former_secret text,
  former_until timestamp with time zone,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, created_by) REFERENCES person(body_id, id),
  CHECK ((num_nulls(former_secret, former_until) = ANY (ARRAY[0, 2])))
);
CREATE INDEX webhook_created_by ON public.webhook USING btree (body_id, created_by);
CREATE TRIGGER webhook_keep_former BEFORE UPDATE OF secret ON public.webhook FOR EACH ROW EXECUTE FUNCTION webhook_keep_former();
alter table webhook enable row level security;
alter table webhook force row level security;
create policy body on webhook to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on webhook to current_user using (true) with check (true);
grant delete, insert, update on webhook to plenum_app;
grant select (body_id, created_at, created_by, former_until, id, is_active, kinds, name, seen_seq, url) on webhook to plenum_app;

create table webhook_delivery (
  body_id uuid not null,
  id uuid not null,
  webhook_id uuid not null,
  event_kind text not null,
  payload text not null,
  state text not null default 'waiting'::text,
  attempts integer not null default 0,
  next_at timestamp with time zone not null,
  status integer,
  last_error text,
  made_at timestamp with time zone not null,
  delivered_at timestamp with time zone,
  PRIMARY KEY (body_id, id),
  FOREIGN KEY (body_id) REFERENCES body(id),
  FOREIGN KEY (body_id, webhook_id) REFERENCES webhook(body_id, id) ON DELETE CASCADE,
  CHECK ((state = ANY (ARRAY['waiting'::text, 'delivered'::text, 'failed'::text])))
);
CREATE INDEX webhook_delivery_waiting ON public.webhook_delivery USING btree (next_at) WHERE (state = 'waiting'::text);
CREATE INDEX webhook_delivery_webhook ON public.webhook_delivery USING btree (body_id, webhook_id, made_at DESC);
alter table webhook_delivery enable row level security;
alter table webhook_delivery force row level security;
create policy body on webhook_delivery to plenum_app using ((body_id = ( SELECT plenum_body() AS plenum_body))) with check ((body_id = ( SELECT plenum_body() AS plenum_body)));
create policy owner on webhook_delivery to current_user using (true) with check (true);
grant delete, insert, select, update on webhook_delivery to plenum_app;

create view indicator_feed as
SELECT formula_input.body_id,
    formula_input.input_id,
    formula_input.indicator_id
   FROM formula_input
UNION
 SELECT indicator.body_id,
    indicator.weight_indicator_id AS input_id,
    indicator.id AS indicator_id
   FROM indicator
  WHERE indicator.weight_indicator_id IS NOT NULL
UNION
 SELECT indicator.body_id,
    indicator.numerator_indicator_id AS input_id,
    indicator.id AS indicator_id
   FROM indicator
  WHERE indicator.numerator_indicator_id IS NOT NULL
UNION
 SELECT indicator.body_id,
    indicator.denominator_indicator_id AS input_id,
    indicator.id AS indicator_id
   FROM indicator
  WHERE indicator.denominator_indicator_id IS NOT NULL;
grant select on indicator_feed to plenum_app;

create view search_source as
SELECT u.body_id,
    'unit'::text AS kind,
    u.id AS object_id,
    u.name AS title,
    NULL::text AS label,
    concat_ws(' '::text, u.code, u.short_name, ( SELECT string_agg(c.old_name, ' '::text) AS string_agg
           FROM unit_change c
             JOIN unit_change_part p ON p.body_id = c.body_id AND p.change_id = c.id
          WHERE c.body_id = u.body_id AND c.kind = 'rename'::text AND p.to_unit_id = u.id)) AS also,
    'everybody'::text AS open_to,
    '{}'::uuid[] AS audience,
        CASE
            WHEN u.valid_to IS NULL THEN 0
            ELSE 1
        END AS rank
   FROM org_unit u
UNION ALL
 SELECT person.body_id,
    'person'::text AS kind,
    person.id AS object_id,
    person.name AS title,
    NULL::text AS label,
    person.title AS also,
    'everybody'::text AS open_to,
    '{}'::uuid[] AS audience,
    0 AS rank
   FROM person
  WHERE person.is_active
UNION ALL
 SELECT d.body_id,
    'document'::text AS kind,
    d.id AS object_id,
    d.title,
    d.symbol AS label,
    d.issuer AS also,
        CASE d.confidentiality
            WHEN 'restricted'::text THEN 'seers'::text
            ELSE 'everybody'::text
        END AS open_to,
        CASE d.confidentiality
            WHEN 'restricted'::text THEN ARRAY( SELECT r.person_id
               FROM document_reader r
              WHERE r.body_id = d.body_id AND r.document_id = d.id)
            ELSE '{}'::uuid[]
        END AS audience,
    COALESCE('1900-01-01'::date - d.issued_on, 0) AS rank
   FROM document d
UNION ALL
 SELECT indicator.body_id,
    'indicator'::text AS kind,
    indicator.id AS object_id,
    indicator.name_vi AS title,
    indicator.code AS label,
    concat_ws(' '::text, indicator.name_en, array_to_string(indicator.synonyms, ' '::text)) AS also,
    'everybody'::text AS open_to,
    '{}'::uuid[] AS audience,
    0 AS rank
   FROM indicator
UNION ALL
 SELECT resolution.body_id,
    'resolution'::text AS kind,
    resolution.id AS object_id,
    resolution.title,
    resolution.period AS label,
    resolution.theme AS also,
    'everybody'::text AS open_to,
    '{}'::uuid[] AS audience,
    COALESCE('1900-01-01'::date - resolution.adopted_on, 0) AS rank
   FROM resolution
UNION ALL
 SELECT conference.body_id,
    'conference'::text AS kind,
    conference.id AS object_id,
    conference.title,
    conference.period AS label,
    conference.place AS also,
    'everybody'::text AS open_to,
    '{}'::uuid[] AS audience,
    0 AS rank
   FROM conference
UNION ALL
 SELECT announcement.body_id,
    'announcement'::text AS kind,
    announcement.id AS object_id,
    announcement.title,
    NULL::text AS label,
    NULL::text AS also,
    'everybody'::text AS open_to,
    '{}'::uuid[] AS audience,
    '1900-01-01'::date - (announcement.created_at AT TIME ZONE 'UTC'::text)::date AS rank
   FROM announcement
UNION ALL
 SELECT t.body_id,
    'task'::text AS kind,
    t.id AS object_id,
    t.title,
    t.code AS label,
    NULL::text AS also,
        CASE
            WHEN t.confidential THEN 'named'::text
            ELSE 'seers'::text
        END AS open_to,
    (array_remove(ARRAY[t.lead_person_id, t.assigned_by], NULL::uuid) || (ARRAY( SELECT r.person_id
           FROM task_reader r
          WHERE r.body_id = t.body_id AND r.task_id = t.id))) ||
        CASE
            WHEN t.confidential THEN '{}'::uuid[]
            ELSE t.lead_unit_id || (ARRAY( SELECT c.unit_id
               FROM task_contributor c
              WHERE c.body_id = t.body_id AND c.task_id = t.id))
        END AS audience,
    '1900-01-01'::date - (t.assigned_at AT TIME ZONE 'UTC'::text)::date AS rank
   FROM task t
UNION ALL
 SELECT p.body_id,
    'project'::text AS kind,
    p.id AS object_id,
    p.name AS title,
    p.code AS label,
    concat_ws(' '::text, p.investor, p.place) AS also,
    'seers'::text AS open_to,
    p.owner_unit_id || (ARRAY( SELECT c.unit_id
           FROM project_contributor c
          WHERE c.body_id = p.body_id AND c.project_id = p.id)) AS audience,
    0 AS rank
   FROM project p
UNION ALL
 SELECT c.body_id,
    'capital_plan'::text AS kind,
    c.id AS object_id,
        CASE c.kind
            WHEN 'yearly'::text THEN 'Kế hoạch vốn đầu tư công năm '::text || c.first_year
            ELSE (('Kế hoạch vốn đầu tư công trung hạn '::text || c.first_year) || '–'::text) || c.last_year
        END AS title,
    NULL::text AS label,
    NULL::text AS also,
    'everybody'::text AS open_to,
    '{}'::uuid[] AS audience,
    - c.first_year AS rank
   FROM capital_plan c
UNION ALL
 SELECT f.body_id,
    'financial_plan'::text AS kind,
    f.id AS object_id,
        CASE f.kind
            WHEN 'five_year'::text THEN (('Kế hoạch tài chính 5 năm '::text || f.first_year) || '–'::text) || (f.first_year + 4)
            ELSE (('Kế hoạch tài chính – ngân sách 3 năm '::text || f.first_year) || '–'::text) || (f.first_year + 2)
        END AS title,
    NULL::text AS label,
    NULL::text AS also,
    'everybody'::text AS open_to,
    '{}'::uuid[] AS audience,
    - f.first_year AS rank
   FROM financial_plan f
UNION ALL
 SELECT m.body_id,
    'steering_meeting'::text AS kind,
    m.id AS object_id,
    m.title,
    NULL::text AS label,
    NULL::text AS also,
    'everybody'::text AS open_to,
    '{}'::uuid[] AS audience,
    '1900-01-01'::date - m.held_on AS rank
   FROM steering_meeting m;
