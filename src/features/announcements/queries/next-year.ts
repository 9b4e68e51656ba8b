import { getPeriod } from '../../../kernel/period.ts';
import type { Context } from '../../../store/context.ts';
import { getSnapshotContent, takeSnapshot } from '../../assessments/index.ts';
import { readResolution, selectResolutions } from '../../resolutions/index.ts';
import type { NextYear } from '../compose/next-year.ts';

export const findNextResolution = async ({ db }: Context, period: string) => {
  const year = String(getPeriod(period).year + 1);
  return (await selectResolutions(db)).find(
    (one) => one.period === year && one.status === 'adopted' && one.replacedById === null,
  );
};

/** A review of up to nine months does not announce the next year. */
const LAST_MONTH_OF_REVIEW = 9;

/** The targets of the following year are frozen too, so that their numbers can be resolved. */
export const freezeNextYear = async (
  ctx: Context,
  period: string,
  conferenceDays: readonly string[] = [],
): Promise<NextYear | null> => {
  const { kind, toMonth } = getPeriod(period);
  const head = (kind === 'span' || toMonth > LAST_MONTH_OF_REVIEW) && (await findNextResolution(ctx, period));
  if (!head) return null;
  const resolution = await readResolution(ctx, head.id);
  const reason = `Chỉ tiêu năm ${head.period} nêu trong thông báo`;
  const { id } = await takeSnapshot(ctx, { period: head.period, resolutionId: head.id, reason });
  return {
    resolution,
    snapshot: await getSnapshotContent(ctx, id),
    isOfConference: conferenceDays.some((day) => day === resolution.adoptedOn),
  };
};
