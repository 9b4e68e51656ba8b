import { sumAmounts } from '../../../kernel/money.ts';
import type { Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { selectYear } from '../queries/year.ts';
import { thresholdsOf } from '../rules/calendar.ts';
import { proposeMoves } from '../rules/moves.ts';
import { assessProjects } from '../rules/signals.ts';

const MAX_MOVES = 100;

export const listMoveProposals: Verb<typeof contract.listMoveProposals> = async (ctx, cutOff) => {
  const data = await selectYear(ctx, cutOff);
  const { forecastPercent } = thresholdsOf(data.year).value;
  const all = data.month ? proposeMoves(assessProjects(data.projects, data), forecastPercent) : [];
  const moves = all.slice(0, MAX_MOVES);
  return {
    moves,
    total: sumAmounts(moves.map(({ amount }) => amount)),
    more: all.length - moves.length,
    pending: '0',
    forecastPercent,
  };
};
