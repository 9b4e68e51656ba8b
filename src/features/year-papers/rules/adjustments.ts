// The targets for which a saved document states an adjusted plan that the resolution does not have yet.
import { baselineIn } from '../../../kernel/baseline-labels.ts';
import { invalidField } from '../../../kernel/problem.ts';
import type { Adjustment, AdjustmentRef, YearPapers } from '../contract.ts';
import type { Column } from './columns.ts';
import { extentIn, type Figure, isInPlay, isPlan, type Paper, toStated } from './paper.ts';
import { quoteOf } from './quote.ts';
import { inUnit, isSameLevel, type Level } from './same-figure.ts';

type Stating = { paper: Paper; figure: Figure };

/** In the unit of the target; null where the figure has no adjusted plan, or one in a unit that does not fit. */
const findAdjustedLevel = ({ paper, figure }: Stating, unit: string | null): Level | null => {
  const { fact } = figure;
  const plan = isPlan(figure)
    ? (fact.isAdjusted || (paper.correctsTargets && !fact.isInTasks)) && fact
    : fact.relations.find(
        ({ type, basis }) => type === 'plan_value' && baselineIn(basis ?? '') === 'revised',
      );
  if (!plan) return null;
  const convert = (value: string | null | undefined) => inUnit(value, plan.unit ?? fact.unit, unit);
  const level = {
    value: convert(plan.value),
    valueMin: convert(plan.valueMin),
    valueMax: convert(plan.valueMax),
  };
  return level.value || (level.valueMin && level.valueMax) ? level : null;
};

/** The last adjustment of a target counts. Declining a level also declines the earlier documents that state it. */
const listOfTarget = ({ targetId, name, unit, plans: [rated], row }: Column, stated: readonly Stating[]) => {
  if (!targetId || !rated) return { offered: [], declined: [] };
  const originals = row?.baselines.filter((one) => one.name !== 'revised') ?? [];
  const declined: Adjustment[] = [];
  for (const { paper, figure } of stated.toReversed()) {
    const level = findAdjustedLevel({ paper, figure }, unit);
    // A decision often repeats the level that it replaces.
    const passed = [...originals, ...declined.map(({ adjusted }) => adjusted)];
    if (!level || passed.some((one) => isSameLevel(one, level))) continue;
    if (isSameLevel(rated, level)) break;
    const adjustment = {
      targetId,
      name,
      plan: rated,
      adjusted: { ...rated, ...level, qualifier: isPlan(figure) ? toStated(figure).qualifier : undefined },
      readingId: paper.id,
      factId: figure.fact.id,
      paper: paper.title,
      issuedOn: paper.issuedOn,
      quote: quoteOf(paper.text, figure.fact),
    };
    if (!figure.state.isDeclined) return { offered: [adjustment], declined };
    declined.push(adjustment);
  }
  return { offered: [], declined };
};

/** `papers` must be sorted by date. */
export const listAdjustments = (
  papers: readonly Paper[],
  columns: readonly Column[],
  year: number,
): Pick<YearPapers, 'adjustments' | 'declinedAdjustments'> => {
  const stated = papers
    .filter(
      ({ status, setsTargets, correctsTargets }) => status === 'saved' && (!setsTargets || correctsTargets),
    )
    .flatMap((paper) => paper.figures.map((figure) => ({ paper, figure })))
    .filter(({ figure }) => figure.isOwn && isInPlay(figure) && extentIn(figure, year) === 'full');
  const bySubject = Map.groupBy(stated, ({ figure }) => figure.subject);
  const ofTargets = columns.map((column) => listOfTarget(column, bySubject.get(column.id) ?? []));
  return {
    adjustments: ofTargets.flatMap(({ offered }) => offered),
    declinedAdjustments: ofTargets.flatMap(({ declined }) => declined),
  };
};

/** Each with its figure and document. Throws for one that is no longer among those offered. */
export const getChosenAdjustments = (
  papers: readonly Paper[],
  offered: readonly Adjustment[],
  chosen: readonly AdjustmentRef[],
): { adjustment: Adjustment; figure: Figure; documentId: string }[] =>
  chosen.map(({ targetId, readingId, factId }, i) => {
    const adjustment = offered.find(
      (one) => one.targetId === targetId && one.readingId === readingId && one.factId === factId,
    );
    const { documentId, figures = [] } = papers.find(({ id }) => id === readingId) ?? {};
    const figure = figures.find(({ fact }) => fact.id === factId);
    if (adjustment && figure && documentId) return { adjustment, figure, documentId };
    throw invalidField(`adjustments.${i}`, 'unknown', {
      vi: 'Mức điều chỉnh này đã được xử lý hoặc văn bản vừa thay đổi; hãy xem lại danh sách',
      en: 'This adjustment was decided on already, or its document has changed; look at the list again',
    });
  });
