// The plan of a year with the lines that the caller may see, at a cut-off month.
import { type Kysely, sql } from 'kysely';
import { localDay } from '../../../kernel/format.ts';
import { mustGet } from '../../../kernel/must-get.ts';
import { notFound } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import type { Database } from '../../../store/tables.ts';
import type { Source } from '../../capital-plans/contract.ts';
import { seesAllProjects } from '../../capital-plans/index.ts';
import { visibleProject } from '../../projects/index.ts';
import { DEFAULT_SCHEDULE, MONTHS, type Schedule } from '../rules/calendar.ts';
import { type Dong, toDong } from '../rules/dong.ts';
import type { Project } from '../rules/signals.ts';
import type { Decided, YearData } from '../rules/summary.ts';
import type { Line } from '../rules/sums.ts';
import { parseAmounts } from './series.ts';

type Db = Kysely<Database>;
export type YearPlan = { id: string; year: number; illustrative: boolean; schedule: Schedule };

export const findYearPlan = async (db: Db, year: number): Promise<YearPlan | null> => {
  const row = await db
    .selectFrom('capital_plan as c')
    .leftJoin('disbursement_schedule as s', 's.plan_id', 'c.id')
    .select(['c.id', 'c.illustrative', 's.curve', 's.due_day'])
    .where('c.kind', '=', 'yearly')
    .where('c.first_year', '=', year)
    .executeTakeFirst();
  if (!row) return null;
  const schedule = row.due_day ? { curve: row.curve as string[], dueDay: row.due_day } : DEFAULT_SCHEDULE;
  return { id: row.id, year, illustrative: row.illustrative, schedule };
};

export const getYearPlan = async (db: Db, year: number): Promise<YearPlan> => {
  const plan = await findYearPlan(db, year);
  if (!plan) throw notFound({ vi: `kế hoạch vốn năm ${year}`, en: `capital plan for ${year}` });
  return plan;
};

/** `capital_line as l` with `project as p` and `disbursement_series as s`. */
export const fromVisibleLines = (ctx: Context, planId: string) =>
  ctx.db
    .selectFrom('project as p')
    .where(visibleProject(ctx))
    .innerJoin('capital_line as l', 'l.project_id', 'p.id')
    .leftJoin('disbursement_series as s', (join) =>
      join.onRef('s.line_id', '=', 'l.id').on('s.plan_id', '=', planId),
    )
    .where('l.plan_id', '=', planId);

const selectLatestMonth = async (ctx: Context, planId: string): Promise<number> => {
  const { rows } = await sql<{ month: number | null }>`
    select greatest((select max(reported_month) from capital_line where plan_id = ${planId}),
      (select max(month) from disbursement_statement where plan_id = ${planId})) as month`.execute(ctx.db);
  return rows[0]?.month ?? 0;
};

export type LineFilter = { folded?: string; unitId?: string; source?: Source; sector?: string };

const selectLineRows = (ctx: Context, planId: string, month: number, filter: LineFilter) => {
  const at = (column: string, index: number) =>
    sql<string>`coalesce(${sql.ref(column)}[${index}::integer], 0)`;
  let query = fromVisibleLines(ctx, planId)
    .select([
      'l.id',
      'l.project_id',
      'l.source',
      'l.kind',
      'l.programme',
      'l.payable_until',
      'l.assigned',
      'l.added',
      'l.adjusted',
    ])
    .select(['p.code', 'p.name', 'p.investment_group', 'p.sector', 'p.owner_unit_id'])
    .select([
      at('s.accepted', month).as('accepted'),
      at('s.paid', month).as('paid'),
      at('s.advance', month).as('advance'),
      at('s.paid', month - 1).as('paid_before'),
      sql<boolean>`coalesce(s.versions[${month}::integer], 0) > 0`.as('is_reported'),
      sql<number | null>`array_position(s.paid, nullif(s.paid[${month}::integer], 0))`.as('last_paid_month'),
      sql<string | null>`s.registered::text`.as('registered'),
    ]);
  if (filter.unitId) query = query.where('p.owner_unit_id', '=', filter.unitId);
  if (filter.source) query = query.where('l.source', '=', filter.source);
  if (filter.sector) query = query.where('p.sector', '=', filter.sector);
  for (const word of filter.folded?.split(' ') ?? [])
    query = query.where(sql<boolean>`strpos(p.folded, ${word}) > 0`);
  return query.execute();
};

const toLine = (row: Awaited<ReturnType<typeof selectLineRows>>[number], month: number): Line => {
  const registered = row.registered ? parseAmounts(row.registered) : [];
  let registeredAfter = 0n;
  for (let index = month; index < registered.length; index++) registeredAfter += registered[index] ?? 0n;
  return {
    id: row.id,
    projectId: row.project_id,
    source: row.source as Source,
    kind: row.kind as Line['kind'],
    programme: row.programme as Line['programme'],
    payableUntil: row.payable_until,
    assigned: toDong(row.assigned),
    added: toDong(row.added),
    adjusted: toDong(row.adjusted),
    accepted: toDong(row.accepted),
    paid: toDong(row.paid),
    advance: toDong(row.advance),
    paidBefore: toDong(row.paid_before),
    isReported: row.is_reported,
    lastPaidMonth: row.last_paid_month ?? 0,
    registered,
    registeredAfter,
  };
};

const selectProjects = async (
  ctx: Context,
  planId: string,
  month: number,
  filter: LineFilter,
): Promise<Project[]> => {
  const rows = await selectLineRows(ctx, planId, month, filter);
  const unitRows = await ctx.db
    .selectFrom('org_unit')
    .select(['id', 'name', 'kind'])
    .where(sql<boolean>`id = any(${[...new Set(rows.map((row) => row.owner_unit_id))]}::uuid[])`)
    .execute();
  const units = new Map(unitRows.map((unit) => [unit.id, unit]));
  const projects = new Map<string, Project>();
  for (const row of rows) {
    const { project_id: id, code, name, investment_group: group, sector } = row;
    const project = projects.get(id) ?? {
      id,
      code,
      name,
      group,
      sector,
      unit: mustGet(units, row.owner_unit_id),
      lines: [],
    };
    project.lines.push(toLine(row, month));
    projects.set(id, project);
  }
  return [...projects.values()];
};

const selectDecided = async (db: Db, planId: string): Promise<Decided[]> =>
  (
    await db
      .selectFrom('capital_plan_source')
      .select(['source', 'assigned', 'added'])
      .where('plan_id', '=', planId)
      .execute()
  ).map((row) => ({
    source: row.source as Source,
    assigned: toDong(row.assigned),
    added: toDong(row.added),
  }));

export const selectYear = async (
  ctx: Context,
  cutOff: { year: number; month?: number | undefined },
  filter: LineFilter = {},
): Promise<YearData> => {
  const plan = await findYearPlan(ctx.db, cutOff.year);
  const isPartial = !seesAllProjects(ctx);
  const latestMonth = plan ? await selectLatestMonth(ctx, plan.id) : 0;
  const month = cutOff.month ?? latestMonth;
  return {
    year: cutOff.year,
    month,
    latestMonth,
    today: localDay(ctx.now),
    schedule: plan?.schedule ?? DEFAULT_SCHEDULE,
    planId: plan?.id ?? null,
    illustrative: plan?.illustrative ?? false,
    isPartial,
    projects: plan ? await selectProjects(ctx, plan.id, month, filter) : [],
    decided: plan && !isPartial ? await selectDecided(ctx.db, plan.id) : [],
  };
};

/** The cumulative payments of each month, over the lines that count in the rates. */
export const selectCumulative = async (ctx: Context, planId: string): Promise<Dong[]> => {
  const sums = MONTHS.map((month) => sql`sum(s.paid[${sql.lit(month)}])`);
  const { paid } = await fromVisibleLines(ctx, planId)
    .select(sql<string>`array[${sql.join(sums)}]::text`.as('paid'))
    .where('l.kind', '=', 'current')
    .where('l.source', '<>', 'own_revenue')
    .executeTakeFirstOrThrow();
  return parseAmounts(paid).map((amount) => amount ?? 0n);
};

/** Waits for reports and changes of the plan that are under way, and holds back new ones. */
export const lockYearPlan = async (db: Db, year: number): Promise<YearPlan> => {
  const plan = await getYearPlan(db, year);
  await db.selectFrom('capital_plan').select('id').where('id', '=', plan.id).forNoKeyUpdate().execute();
  return plan;
};
