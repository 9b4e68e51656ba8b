import { localDay } from '../../../kernel/format.ts';
import { ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import {
  getDisbursementReconciliation,
  getDisbursementSummary,
  listMoveProposals,
  readDisbursementYear,
} from '../../disbursements/index.ts';
import { selectObstacles } from '../../obstacles/index.ts';
import type { ReportChoice } from '../contract.ts';
import type { ReportData, YearState } from '../report-data.ts';
import { isZero } from '../text/phrases.ts';
import { readOutlook } from './outlook.ts';

export const readYearState = async (
  ctx: Context,
  cutOff: Pick<ReportChoice, 'year' | 'month'>,
): Promise<YearState> => {
  const { summary, projects } = await readDisbursementYear(ctx, cutOff);
  const { discrepancies } = await getDisbursementReconciliation(ctx, cutOff);
  // Capital can be moved only while it can still be paid.
  const { moves, pending } =
    summary.cutOffOn < summary.paymentEndsOn
      ? await listMoveProposals(ctx, cutOff)
      : { moves: [], pending: '0' };
  return {
    summary,
    projects,
    moves: moves.map(({ from, to, source, amount }) => ({
      from: { id: from.projectId, name: from.name },
      to: { id: to.projectId, name: to.name },
      source,
      amount,
    })),
    pendingTransfers: pending,
    disagreements: discrepancies.map(({ message }) => message.vi),
  };
};

export const readReportData = async (
  ctx: Context,
  { kind, ...cutOff }: ReportChoice,
): Promise<ReportData> => {
  const state = await readYearState(ctx, { year: cutOff.year, month: cutOff.month });
  const { year, month, latestMonth, cutOffOn, planId } = state.summary;
  if (!planId || latestMonth === 0)
    throw ruleBroken('nothing_to_report', {
      vi: `Năm ${year} chưa có ${planId ? 'số liệu giải ngân' : 'kế hoạch vốn'} để báo cáo`,
      en: `There is no ${planId ? 'disbursement' : 'capital plan'} of ${year} to report on`,
    });
  const today = localDay(ctx.now);
  const on = cutOffOn < today ? cutOffOn : today;
  const before = await getDisbursementSummary(ctx, { year: year - 1, month });
  const isComparable = before.planId !== null && !isZero(before.total.paidInMonth);
  const obstacles = await selectObstacles(ctx, { on });
  const outlook = kind === 'yearly' ? await readOutlook(ctx, state, on) : null;
  return {
    ...state,
    yearBefore: isComparable ? before.total : null,
    obstacles,
    outlook,
    illustrative: [state.summary, isComparable ? before : null, outlook, ...obstacles].some(
      (one) => one?.illustrative,
    ),
  };
};
