// The monthly reports that units still owe. A cumulative figure replaces earlier ones, so only the last month is owed.
import { type Kysely, type SqlBool, sql } from 'kysely';
import type { Words } from '../../../kernel/problem.ts';
import type { Database } from '../../../store/tables.ts';
import {
  carryOverEndsOn,
  countDays,
  formatMonth,
  lastEndedMonth,
  monthEndsOn,
  monthStartsOn,
  reportDueOn,
} from '../rules/calendar.ts';
import { selectFrozenThrough } from './publications.ts';
import { findYearPlan } from './year.ts';

type Db = Kysely<Database>;

export type OwedReport = {
  key: string;
  planId: string;
  unitId: string;
  name: Words;
  lines: number;
  dueOn: string;
  link: string;
};

/** The last report of a year is owed for this long after its month. */
const OWED_DAYS = 60;

/** A condition on `capital_line as l`: it has capital left that may be paid in the month. */
export const isPayableIn = (year: number, month: number) =>
  sql<SqlBool>`l.paid < l.assigned + l.added + l.adjusted and (l.kind <> 'carried_over'
    or coalesce(l.payable_until, ${carryOverEndsOn(year, null)}::date) >= ${monthStartsOn(year, month)}::date)`;

export const owedKey = (planId: string, unitId: string, month: number): string =>
  `disbursement_due:${planId}/${unitId}/${month}`;

const selectOwedOfYear = async (
  db: Db,
  year: number,
  day: string,
  unitIds?: readonly string[],
): Promise<OwedReport[]> => {
  const month = lastEndedMonth(year, day);
  if (!month || countDays(monthEndsOn(year, month), day) > OWED_DAYS) return [];
  const plan = await findYearPlan(db, year);
  if (!plan || (await selectFrozenThrough(db, plan.id)) >= month) return [];
  const rows = await db
    .selectFrom('capital_line as l')
    .innerJoin('project as p', 'p.id', 'l.project_id')
    .innerJoin('org_unit as u', 'u.id', 'p.owner_unit_id')
    .select(['u.id', 'u.name', sql<number>`count(*)::integer`.as('lines')])
    .where('l.plan_id', '=', plan.id)
    .where(sql<SqlBool>`coalesce(l.reported_month, 0) < ${month}`)
    .where(isPayableIn(year, month))
    .$if(unitIds !== undefined, (query) => query.where(sql<SqlBool>`u.id = any(${unitIds}::uuid[])`))
    .groupBy(['u.id', 'u.name'])
    .orderBy('u.name')
    .execute();
  const name = formatMonth(year, month);
  return rows.map((unit) => ({
    key: owedKey(plan.id, unit.id, month),
    planId: plan.id,
    unitId: unit.id,
    name: {
      vi: `Báo cáo giải ngân tháng ${name}, kế hoạch ${year}: ${unit.name}`,
      en: `Disbursement report for ${name}, plan of ${year}: ${unit.name}`,
    },
    lines: unit.lines,
    dueOn: reportDueOn(year, month, plan.schedule.dueDay),
    link: `/investment/report?year=${year}&month=${month}&unit=${unit.id}`,
  }));
};

/** Of all units unless `unitIds` names some. In January and February two plans are open. */
export const listOwedDisbursements = async (
  db: Db,
  day: string,
  unitIds?: readonly string[],
): Promise<OwedReport[]> => {
  if (unitIds?.length === 0) return [];
  const year = Number(day.slice(0, 4));
  return [
    ...(await selectOwedOfYear(db, year - 1, day, unitIds)),
    ...(await selectOwedOfYear(db, year, day, unitIds)),
  ];
};
