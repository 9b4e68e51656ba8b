import { getPeriod } from '../../../kernel/period.ts';
import type { Context } from '../../../store/context.ts';
import { coversYear, listTargetsOf, type ResolutionHead } from '../../resolutions/index.ts';
import type { Scheme, ScorecardRow } from '../contract.ts';
import { getActiveScheme } from '../queries/schemes.ts';
import { inPartOfYear } from '../rules.ts';
import { type Figures, loadRows } from './load-rows.ts';

/** Adopted before draft, one for exactly this year before one that spans it, then the oldest. */
const preference = (head: ResolutionHead): number =>
  (head.status === 'adopted' ? 0 : 2) + (getPeriod(head.period).kind === 'year' ? 0 : 1);

export const currentOfYear = (heads: readonly ResolutionHead[], year: number): ResolutionHead[] =>
  heads
    .filter((head) => !head.replacedById && coversYear(head.period, year))
    .sort((a, b) => preference(a) - preference(b));

/** The targets of one resolution with all their current data; with that of `period`, where it is a part of their year. */
export const loadScorecard = async (
  ctx: Pick<Context, 'db' | 'body'>,
  resolutionId: string,
  period?: string,
): Promise<Scorecard> => {
  const scheme = await getActiveScheme(ctx.db);
  const targets = (await listTargetsOf(ctx.db, resolutionId)).map((target) =>
    period
      ? { ...inPartOfYear(target, period), parts: target.parts.map((one) => inPartOfYear(one, period)) }
      : target,
  );
  return { ...(await loadRows(ctx, targets, scheme)), scheme };
};

export type Scorecard = { rows: ScorecardRow[]; figures: Figures; scheme: Scheme };
