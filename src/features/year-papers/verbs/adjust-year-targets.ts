// Records the adjusted plans that documents state, as an adopted amendment of the year's resolution.
import { ruleBroken } from '../../../kernel/problem.ts';
import { amendPlans } from '../../resolutions/index.ts';
import type { Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { getChosenAdjustments } from '../rules.ts';
import { openYear } from './open-year.ts';

export const adjustYearTargets: Verb<typeof contract.adjustYearTargets> = async (ctx, input) => {
  const { view, papers } = await openYear(ctx, { year: input.year });
  if (view.resolution?.status !== 'adopted')
    throw ruleBroken('resolution_not_adopted', {
      vi: 'Năm này chưa có nghị quyết đã thông qua để điều chỉnh',
      en: 'This year has no adopted resolution to adjust',
    });
  const plans = getChosenAdjustments(papers, view.adjustments, input.adjustments).map(
    ({ adjustment: { targetId, adjusted }, documentId, figure: { fact } }) => {
      const { value, valueMin, valueMax } = adjusted;
      const source = { documentId, start: fact.start, end: fact.end, text: fact.text.slice(0, 2000) };
      return { targetId, value, valueMin, valueMax, source };
    },
  );
  // Of several documents the amendment cites the latest; each plan cites its own.
  const latest = papers.findLast((paper) =>
    plans.some(({ source }) => source.documentId === paper.documentId),
  );
  const { id } = await amendPlans(ctx, {
    id: view.resolution.id,
    adoptedOn: input.adoptedOn,
    documentId: latest?.documentId ?? null,
    plans,
  });
  return { resolutionId: id };
};
