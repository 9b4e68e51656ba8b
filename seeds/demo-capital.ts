// Creates the capital plans and monthly figures of the demo data. Amounts here are whole million đồng, which a
// `number` holds exactly.
import {
  type CapitalKind,
  type NationalProgramme,
  type Priority,
  contract as plans,
  type Source,
} from '../src/features/capital-plans/contract.ts';
import { listCapitalLines } from '../src/features/capital-plans/index.ts';
import { contract as disbursements } from '../src/features/disbursements/contract.ts';
import { itemAt, mustGet } from '../src/kernel/must-get.ts';
import type { Seeder } from './seeder.ts';

export type DemoLine = {
  code: string;
  source: Source;
  kind?: CapitalKind;
  programme?: NationalProgramme | undefined;
  priority?: Priority;
  assigned: number;
  added: number;
  /** Cumulative, at the last reported month. */
  paid: number;
  /** Accepted and still to be paid. */
  waiting?: number;
};

export const sumOf = <Item>(items: readonly Item[], amountOf: (item: Item) => number): number =>
  items.reduce((sum, item) => sum + amountOf(item), 0);

/** Whole parts in proportion to the weights that add up to the total exactly. */
export const spread = (total: number, weights: readonly number[]): number[] => {
  const all = sumOf(weights, (weight) => weight);
  let before = 0;
  let weightSoFar = 0;
  return weights.map((weight) => {
    weightSoFar += weight;
    const part = Math.round((total * weightSoFar) / all) - before;
    before += part;
    return part;
  });
};

export const millions = (billions: number): number => Math.round(billions * 1000);

export type Office = { seeder: Seeder; who: string; projects: ReadonlyMap<string, string> };
type PlanOfYears = {
  kind: 'medium_term' | 'yearly';
  firstYear: number;
  at: string;
  lines: readonly DemoLine[];
};

/** The decided total of each source is the sum of its lines. Returns the id of the plan. */
export const seedPlan = async (
  { seeder: { call }, who, projects }: Office,
  { kind, firstYear, at, lines }: PlanOfYears,
): Promise<string> => {
  const { id } = await call(who, at, plans.createCapitalPlan, { kind, firstYear, illustrative: true });
  const bySource = Map.groupBy(
    lines.filter((line) => line.kind !== 'carried_over'),
    (line) => line.source,
  );
  await call(who, at, plans.setCapitalTotals, {
    id,
    reason: 'Tổng mức vốn theo nguồn (minh họa)',
    totals: [...bySource].map(([source, some]) => ({
      source,
      assigned: String(sumOf(some, (line) => line.assigned)),
      added: String(sumOf(some, (line) => line.added)),
    })),
  });
  await call(who, at, plans.saveCapitalLines, {
    id,
    reason: 'Phân bổ chi tiết cho các dự án (minh họa)',
    lines: lines.map((line) => ({
      projectId: mustGet(projects, line.code),
      source: line.source,
      kind: line.kind,
      programme: line.programme,
      priority: line.priority,
      assigned: String(line.assigned),
      added: String(line.added),
    })),
  });
  return id;
};

type Payments = {
  planId: string;
  at: string;
  lines: readonly DemoLine[];
  /** Month → the share of `paid` that had been paid by its end. */
  shares: ReadonlyMap<number, number>;
  /** Month → amount. */
  registered?: (line: DemoLine) => [number, number][];
};

export const seedPayments = async (
  { seeder: { call, run }, who }: Office,
  { planId, at, lines, shares, registered }: Payments,
): Promise<void> => {
  const stored = await run(who, at, (ctx) => listCapitalLines(ctx, { planId }));
  const ids = new Map(stored.map((line) => [`${line.projectCode} ${line.source} ${line.kind}`, line.id]));
  const idOf = ({ code, source, kind = 'current' }: DemoLine) => mustGet(ids, `${code} ${source} ${kind}`);
  const lastMonth = itemAt([...shares.keys()], -1);
  await call(who, at, disbursements.reportDisbursements, {
    figures: lines.flatMap((line) =>
      [...shares].map(([month, share]) => {
        const paid = Math.round(line.paid * share);
        const advance = month < 13 && !line.waiting ? Math.round(paid / 10) : 0;
        const waiting = month === lastMonth ? (line.waiting ?? 0) : 0;
        return {
          lineId: idOf(line),
          month,
          paid: String(paid),
          advance: String(advance),
          accepted: String(paid - advance + waiting),
        };
      }),
    ),
  });
  if (registered)
    await call(who, at, disbursements.registerDisbursements, {
      amounts: lines.flatMap((line) =>
        registered(line).map(([month, amount]) => ({ lineId: idOf(line), month, amount: String(amount) })),
      ),
    });
};
