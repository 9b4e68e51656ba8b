import { type Kysely, sql } from 'kysely';
import { notFound } from '../../kernel/problem.ts';
import { scopeOf } from '../../kernel/rights.ts';
import type { Context } from '../../store/context.ts';
import type { Database } from '../../store/tables.ts';
import { readerOf, visibleTo } from '../documents/index.ts';
import {
  type Assumptions,
  lastYearOf,
  type PlanKind,
  type PlanPeriod,
  type RowCode,
  type StepCode,
  type Value,
  type Version,
} from './contract.ts';
import type { CapitalTotal } from './rules/checks.ts';

type Db = Kysely<Database>;

export const seesDrafts = ({ actor }: Context): boolean =>
  !actor || scopeOf(actor.grants, 'finance.drafts') !== null;

export const selectPlans = (ctx: Context) =>
  ctx.db
    .selectFrom('financial_plan')
    .select(['id', 'kind', 'first_year as firstYear', 'version', 'is_draft as isDraft', 'illustrative'])
    .$if(!seesDrafts(ctx), (query) => query.where('is_draft', '=', false))
    .$narrowType<{ kind: PlanKind }>();

/** A draft that the caller may not see is not found. */
export const getPlanRow = async (ctx: Context, id: string, { isLocked = false } = {}) => {
  const plan = await selectPlans(ctx)
    .select(['review', 'general_aim as generalAim', 'specific_aims as specificAims', 'measures'])
    .where('id', '=', id)
    .$if(isLocked, (query) => query.forNoKeyUpdate())
    .executeTakeFirst();
  if (!plan) throw notFound({ vi: 'kế hoạch tài chính này', en: 'financial plan' });
  return plan;
};

/** Earlier versions include the figures of the draft, so they are for those who see drafts. */
export const chooseVersion = (ctx: Context, plan: { version: number }, version = plan.version): number => {
  if (version > plan.version || (version < plan.version && !seesDrafts(ctx)))
    throw notFound({ vi: 'bản này của kế hoạch', en: 'version of the plan' });
  return version;
};

/** The cells of all versions up to this one, the earliest first. */
export const selectChanges = (db: Db, planId: string, version: number) =>
  db
    .selectFrom('financial_value')
    .select(['version', 'row_code as row', 'column_code as column', 'value', 'place'])
    .where('plan_id', '=', planId)
    .where('version', '<=', version)
    .orderBy('version')
    .$narrowType<{ row: RowCode }>()
    .execute();

export const selectValues = async (db: Db, planId: string, version: number): Promise<Value[]> => {
  const { rows } = await sql<Value>`
    select * from (
      select distinct on (row_code, column_code) row_code as "row", column_code as "column", value
      from financial_value where plan_id = ${planId} and version <= ${version}
      order by row_code, column_code, version desc) as latest
    where value is not null`.execute(db);
  return rows;
};

export const selectVersions = (db: Db, planId: string) =>
  db
    .selectFrom('financial_version as v')
    .innerJoin('person as p', (join) =>
      join.onRef('p.body_id', '=', 'v.body_id').onRef('p.id', '=', 'v.created_by'),
    )
    .select(['v.version', 'v.reason', 'v.document_id as documentId', 'v.file_name as fileName'])
    .select(['p.name as author', 'v.created_at as createdAt'])
    .where('v.plan_id', '=', planId)
    .orderBy('v.version', 'desc')
    .execute();

export const selectSteps = (db: Db, planId: string) =>
  db
    .selectFrom('financial_step')
    .select(['step', 'done_on as doneOn', 'document_id as documentId', 'note'])
    .where('plan_id', '=', planId)
    .orderBy('done_on')
    .$narrowType<{ step: StepCode }>()
    .execute();

export const selectScenarios = (db: Db, planId: string) =>
  db
    .selectFrom('financial_scenario')
    .select(['id', 'name', 'driver', 'growth', 'shortfall'])
    .where('plan_id', '=', planId)
    .orderBy('id')
    .$narrowType<Pick<Assumptions, 'driver'>>()
    .execute();

/** Replaces the document id of each row by the document, or by null where the caller may not see it. */
export const withDocuments = async <Row extends { documentId: string | null }>(
  ctx: Context,
  rows: readonly Row[],
) => {
  const ids = rows.flatMap(({ documentId }) => documentId ?? []);
  const documents = ids.length
    ? await ctx.db
        .selectFrom('document')
        .select(['id', 'symbol', 'type', 'title', 'issued_on as issuedOn', 'confidentiality'])
        .where('id', 'in', ids)
        .where(visibleTo(readerOf(ctx)))
        .$narrowType<Pick<NonNullable<Version['document']>, 'type' | 'confidentiality'>>()
        .execute()
    : [];
  return rows.map(({ documentId, ...row }) => ({
    ...row,
    document: documents.find(({ id }) => id === documentId) ?? null,
  }));
};

/** The capital plans within the period, on budget funds: by source the decided total, else the sum of its lines. */
export const selectCapitalTotals = async (db: Db, plan: PlanPeriod): Promise<CapitalTotal[]> => {
  const { rows } = await sql<CapitalTotal>`
    with plans as (
      select id, first_year, last_year from capital_plan
      where first_year >= ${plan.firstYear} and last_year <= ${lastYearOf(plan)}),
    amounts as (
      select s.plan_id, s.source, s.assigned + s.added as amount
      from capital_plan_source s join plans p on p.id = s.plan_id
      union all
      select l.plan_id, l.source, l.assigned + l.added + l.adjusted
      from capital_line l join plans p on p.id = l.plan_id
      where l.kind = 'current'
        and not exists (select from capital_plan_source s where s.plan_id = l.plan_id and s.source = l.source))
    select p.first_year as "firstYear", p.last_year as "lastYear", sum(a.amount) as total
    from plans p join amounts a on a.plan_id = p.id
    where a.source <> 'own_revenue'
    group by p.first_year, p.last_year order by p.last_year - p.first_year desc, p.first_year`.execute(db);
  return rows;
};
