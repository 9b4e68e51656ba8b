import type { InputOf } from '../../../kernel/endpoint.ts';
import { fold } from '../../../kernel/folding.ts';
import type { Context } from '../../../store/context.ts';
import type { Verb } from '../../slice.ts';
import type { contract, ProjectFigures, Summary } from '../contract.ts';
import { selectFilteredProjects, selectYear } from '../queries/year.ts';
import { selectMonthSums } from '../queries/year-lines.ts';
import { descending } from '../rules/dong.ts';
import { type Assessment, assessProjects, rateOf, toProjectFigures } from '../rules/signals.ts';
import { summarise } from '../rules/summary.ts';
import { planOf } from '../rules/sums.ts';

type CutOff = InputOf<typeof contract.getDisbursementSummary>;
type Order = InputOf<typeof contract.listDisbursementProjects>['order'];

/** Below every share, so that projects without a rate come last. */
const LAST = -(10n ** 30n);
const SORT_KEYS: Record<Order, (one: Assessment) => bigint> = {
  behind: ({ behind }) => behind ?? LAST,
  plan: ({ sums }) => planOf(sums),
  at_risk: ({ sums }) => planOf(sums) - sums.forecast,
  rate: (one) => rateOf(one) ?? LAST,
  code: () => 0n,
};

const sortProjects = (assessments: readonly Assessment[], order: Order): Assessment[] =>
  assessments
    .map((one) => ({ one, key: SORT_KEYS[order](one) }))
    .sort((a, b) => descending(a.key, b.key) || (a.one.project.code < b.one.project.code ? -1 : 1))
    .map(({ one }) => one);

const assessYear = async (ctx: Context, cutOff: CutOff) => {
  const data = await selectYear(ctx, cutOff);
  const assessments = assessProjects(data.projects, data);
  const months = data.planId ? await selectMonthSums(ctx, data.planId, data.month) : [];
  return { assessments, summary: summarise(data, assessments, months) };
};

export const getDisbursementSummary: Verb<typeof contract.getDisbursementSummary> = async (ctx, cutOff) =>
  (await assessYear(ctx, cutOff)).summary;

/** The summary with all projects that the caller may see, the slowest first. */
export const readDisbursementYear = async (
  ctx: Context,
  cutOff: CutOff,
): Promise<{ summary: Summary; projects: ProjectFigures[] }> => {
  const { summary, assessments } = await assessYear(ctx, cutOff);
  return { summary, projects: sortProjects(assessments, 'behind').map(toProjectFigures) };
};

export const listDisbursementProjects: Verb<typeof contract.listDisbursementProjects> = async (
  ctx,
  input,
) => {
  const { q, unitId, source, sector, pace, signal, offset } = input;
  const data = await selectFilteredProjects(ctx, input, { unitId, source, sector, folded: q && fold(q) });
  const found = assessProjects(data.projects, data).filter(
    (one) =>
      (!pace || (pace === 'slow' ? one.pace !== 'on_track' : one.pace === pace)) &&
      (!signal || one.signals.includes(signal)),
  );
  const page = sortProjects(found, input.order).slice(offset, offset + input.limit);
  return { items: page.map(toProjectFigures), total: found.length };
};
