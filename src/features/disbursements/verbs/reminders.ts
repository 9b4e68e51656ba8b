import { localDay } from '../../../kernel/format.ts';
import type { Context } from '../../../store/context.ts';
import { remindOf, settle } from '../../notices/index.ts';
import type { Remind } from '../../slice.ts';
import { listOwedDisbursements, owedKey } from '../queries/owed.ts';
import type { StoredLine } from '../queries/series.ts';
import { lastEndedMonth } from '../rules/calendar.ts';

export const remindOfDisbursements: Remind = async (ctx, day) =>
  remindOf(
    ctx,
    day,
    (await listOwedDisbursements(ctx.db, day)).map(({ key, planId, unitId, name, dueOn, link }) => ({
      key,
      kind: 'disbursement_due',
      objectType: 'disbursement',
      objectId: planId,
      unitId,
      name,
      dueOn,
      link,
    })),
  );

/** Ends the reminders, also those of earlier months, of the units that owe nothing after reporting these lines. */
export const settleReminders = async (ctx: Context, lines: readonly StoredLine[]): Promise<void> => {
  const today = localDay(ctx.now);
  const reporting = new Map(lines.map((line) => [`${line.planId} ${line.unitId}`, line]));
  const owed = await listOwedDisbursements(ctx.db, today, [...new Set(lines.map(({ unitId }) => unitId))]);
  for (const { planId, unitId, year } of reporting.values()) {
    const key = owedKey(planId, unitId, lastEndedMonth(year, today));
    if (!owed.some((one) => one.key === key)) await settle(ctx, key.slice(0, key.lastIndexOf('/')));
  }
};
