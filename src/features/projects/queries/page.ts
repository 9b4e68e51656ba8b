// One page of the list. The database ranks and counts the projects, by the same rule as projectStanding().
import { sql } from 'kysely';
import { decimal, toDecimalString } from '../../../kernel/decimal.ts';
import { localDay } from '../../../kernel/format.ts';
import { firstOf } from '../../../kernel/must-get.ts';
import type { Context } from '../../../store/context.ts';
import { FINISHED_STATUSES, HALTED_STATUSES, type ProjectFilter } from '../contract.ts';
import { isAmong, selectMatching, selectRows, toHeads } from './list.ts';

type Totals = Record<'total' | 'onCourse' | 'behind' | 'finished' | 'halted', number> & {
  cost: string;
  ids: string[];
};

export const selectPage = async (
  ctx: Context,
  filter: ProjectFilter,
  { limit, offset }: { limit: number; offset: number },
) => {
  const today = sql`${localDay(ctx.now)}::date`;
  const matching = selectMatching(ctx, filter).select([
    'p.body_id',
    'p.id',
    'p.code',
    'p.status',
    'p.ends_on',
    'p.total_cost',
  ]);
  const { rows } = await sql<Totals>`
    with judged as materialized (
      select p.id, p.code, p.total_cost, m.next_on, late.days,
        case when p.status in (${sql.join(FINISHED_STATUSES)}) then 'finished'
          when p.status in (${sql.join(HALTED_STATUSES)}) then 'halted'
          when late.days > 0 then 'behind' else 'on_course' end as standing
      from ${matching} as p,
        lateral (
          select max(greatest(${today}, forecast_on) - planned_on) as days, (array_agg(planned_on order by ordinal))[1] as next_on
          from project_milestone where body_id = p.body_id and project_id = p.id and actual_on is null) as m,
        lateral (select greatest(0, ${today} - p.ends_on, m.days) as days) as late
    ), found as (select * from judged where ${filter.standing ? sql`standing = ${filter.standing}` : sql`true`})
    select count(*)::int as total, coalesce(sum(total_cost), 0)::text as cost,
      count(*) filter (where standing = 'on_course')::int as "onCourse",
      count(*) filter (where standing = 'behind')::int as behind,
      count(*) filter (where standing = 'finished')::int as finished,
      count(*) filter (where standing = 'halted')::int as halted,
      array(select id::text from found
        order by case when standing = 'behind' then days else 0 end desc, next_on, code
        limit ${limit} offset ${offset}) as ids
    from found`.execute(ctx.db);
  const { ids, cost, ...counts } = firstOf(rows);
  const heads = await toHeads(ctx, await selectRows(ctx).where(isAmong('p.id', ids)).execute());
  return {
    projects: heads.sort((a, b) => ids.indexOf(a.id) - ids.indexOf(b.id)),
    counts,
    totalCost: toDecimalString(decimal(cost)),
  };
};
