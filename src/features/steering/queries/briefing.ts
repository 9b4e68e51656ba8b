import { localDay } from '../../../kernel/format.ts';
import type { Context } from '../../../store/context.ts';
import { isSlow, listWarnings, readYearState } from '../../investment-reports/index.ts';
import { selectObstacles } from '../../obstacles/index.ts';
import { Briefing, MAX_SLOW_PROJECTS, type Meeting } from '../contract.ts';
import { selectConclusions, selectFollowUp } from './conclusions.ts';
import { getMeetingRow, type MeetingRow } from './meetings.ts';

/** Covers all projects, whichever unit the caller belongs to; getMeetingRow() has checked that they may see it. */
export const readBriefing = async (caller: Context, meeting: MeetingRow): Promise<Briefing> => {
  const ctx = { ...caller, actor: null };
  const takenOn = localDay(ctx.now);
  const state = await readYearState(ctx, { year: meeting.year, month: meeting.month });
  const { summary } = state;
  const slow = state.projects.filter(isSlow);
  const obstacles = await selectObstacles(ctx);
  // Parsing drops the fields of the summary that are not to be stored.
  return Briefing.parse({
    takenOn,
    cutOffOn: summary.cutOffOn,
    paymentEndsOn: summary.paymentEndsOn,
    illustrative: [meeting, summary, ...obstacles].some((one) => one.illustrative),
    total: summary.planId ? summary.total : null,
    carriedOver: summary.carriedOver,
    projectCount: summary.counts.projects,
    slowCount: slow.length,
    slow: slow.slice(0, MAX_SLOW_PROJECTS).map((one) => ({ ...one, percent: one.planRate.percent })),
    obstacles,
    moves: state.moves,
    pendingTransfers: state.pendingTransfers,
    followUp: await selectFollowUp(ctx, meeting, takenOn),
    warnings: listWarnings(state),
  } satisfies Briefing);
};

export const readMeeting = async (ctx: Context, id: string): Promise<Meeting> => {
  const row = await getMeetingRow(ctx, id);
  const { figures, revision: _, ...meeting } = row;
  return {
    ...meeting,
    briefing: figures ? Briefing.parse(figures) : await readBriefing(ctx, row),
    isFrozen: figures !== null,
    conclusions: await selectConclusions(ctx, id),
  };
};
