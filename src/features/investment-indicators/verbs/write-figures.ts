// Writes the figures of the connected indicators, in the transaction that changed plans or reports.
import type { Context } from '../../../store/context.ts';
import { type FeedHold, writeFeed } from '../../indicators/index.ts';
import { listPersonsWithRole, notify, settle } from '../../notices/index.ts';
import type { Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { listPlanYears, lockYear } from '../queries.ts';
import { listConnected, loadFeed } from './load-feed.ts';

/** One notice for each indicator and period, however often the figure changes; it ends when nothing is held back. */
const notifyOfHolds = async (ctx: Context, year: number, holds: readonly FeedHold[]): Promise<void> => {
  const key = `investment-indicators:${year}`;
  const hold = holds.at(-1);
  if (!hold) return settle(ctx, key);
  const { indicatorId, period } = hold.figure;
  // Without an actor, so that the officer whose entry was held back is notified too.
  await notify(
    { ...ctx, actor: null },
    {
      to: await listPersonsWithRole(ctx.db, 'office'),
      kind: 'investment_indicator',
      key: `${key}/${indicatorId}-${period}`,
      objectType: 'indicator',
      objectId: indicatorId,
      title: {
        vi: `Có số liệu đầu tư công năm ${year} chưa ghi được vào chỉ tiêu`,
        en: `Some public investment figures of ${year} were not written to their indicators`,
      },
      detail: hold.message.vi,
      link: `/investment/indicators?year=${year}`,
    },
  );
};

export const writeYear = async (ctx: Context, year: number, replacesTyped = false) => {
  const connected = await listConnected(ctx);
  if (connected.length === 0) return { saved: 0, held: 0 };
  await lockYear(ctx.db, year);
  const { saved, holds } = await writeFeed(ctx, { ...(await loadFeed(ctx, connected, year)), replacesTyped });
  await notifyOfHolds(ctx, year, holds);
  return { saved, held: holds.length };
};

export const writeAllYears = async (ctx: Context) => {
  const total = { saved: 0, held: 0 };
  for (const year of await listPlanYears(ctx.db)) {
    const { saved, held } = await writeYear(ctx, year);
    total.saved += saved;
    total.held += held;
  }
  return total;
};

/**
 * To be called by whatever changes the plan or the reports of a year, or, without a year, the owner of a project. The
 * figures are written once, at the end of the transaction.
 */
export const refreshInvestmentIndicators = (ctx: Context, year?: number): void =>
  ctx.beforeCommit(`investment-indicators:${year ?? 'all'}`, () =>
    year === undefined ? writeAllYears(ctx) : writeYear(ctx, year),
  );

export const writeInvestmentIndicators: Verb<typeof contract.writeInvestmentIndicators> = (
  ctx,
  { year, replacesTyped },
) => writeYear(ctx, year, replacesTyped);
