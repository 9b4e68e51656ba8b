// The audit events, notices and indicator figures that follow a report.
import { newId } from '../../../kernel/ids.ts';
import { firstOf } from '../../../kernel/must-get.ts';
import type { Context } from '../../../store/context.ts';
import { refreshInvestmentIndicators } from '../../investment-indicators/index.ts';
import { listPersonsWithRole, notify } from '../../notices/index.ts';
import type { StoredLine } from '../queries/series.ts';
import { formatMonth } from '../rules/calendar.ts';
import type { Change } from '../rules/findings.ts';

import { settleReminders } from './reminders.ts';

type Changed = StoredLine & { changes: readonly Change[] };

/** One notice for each unit, however many of its figures fell. */
const notifyOfDecreases = async (ctx: Context, lines: readonly Changed[]): Promise<void> => {
  const decreases = lines.flatMap((line) =>
    line.changes.filter(({ isDecrease }) => isDecrease).map(({ entry }) => ({ line, entry })),
  );
  if (!decreases.length) return;
  const to = await listPersonsWithRole(ctx.db, 'office');
  const notices = [...Map.groupBy(decreases, ({ line }) => line.unitId).values()].map((group) => {
    const { line, entry } = firstOf(group);
    const month = formatMonth(line.year, entry.month);
    const more = group.length - 1;
    return {
      to,
      kind: 'disbursement_decrease' as const,
      key: `disbursement_decrease:${newId()}`,
      objectType: 'disbursement',
      objectId: line.planId,
      title: {
        vi: `Số lũy kế tháng ${month} giảm: ${line.projectName}${more ? ` và ${more} số liệu khác` : ''}`,
        en: `A cumulative figure of ${month} fell: ${line.projectName}${more ? ` and ${more} more` : ''}`,
      },
      detail: entry.reason ?? '',
      link: `/investment/report?year=${line.year}&month=${entry.month}&unit=${line.unitId}`,
    };
  });
  await notify(ctx, ...notices);
};

export const announceFigures = async (ctx: Context, changed: readonly Changed[]): Promise<void> => {
  for (const [planId, lines] of Map.groupBy(changed, (line) => line.planId)) {
    const { year } = firstOf(lines);
    refreshInvestmentIndicators(ctx, year);
    const months = [...new Set(lines.flatMap(({ changes }) => changes.map(({ entry }) => entry.month)))];
    ctx.record({
      verb: 'disbursements.report',
      objectType: 'disbursement',
      objectId: planId,
      data: {
        year,
        lines: lines.length,
        months: months
          .sort((a, b) => a - b)
          .map((month) => formatMonth(year, month))
          .join(', '),
      },
    });
  }
  await notifyOfDecreases(ctx, changed);
  await settleReminders(ctx, changed);
};
