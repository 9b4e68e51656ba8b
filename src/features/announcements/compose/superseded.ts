// Finds the estimates that a later document probably revises under another name. The evidence is too weak to store the
// two as one subject, but enough to keep the estimate out of the first draft.
import { convertMeasure } from '../../../kernel/measure.ts';
import { foldName } from '../../../kernel/name-meaning.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import { isRoundingOf, isTableRow } from '../../document-figures/index.ts';
import {
  areOutputAndValueAdded,
  candidateOf,
  indexNames,
  isBeyondRevision,
  isGrowthFigure,
  namesOtherSubject,
  suggestIndicators,
  type Wanted,
} from '../../readings/index.ts';
import { isWorthStating, worthOf } from '../selection/worth-stating.ts';
import { isNewer } from './repeats.ts';

/** Twice as many as a draft states, so that the time grows linearly with the results of a year. */
const MOST_ESTIMATES = 120;

/** By the link model. Names of one meaning have no probability; `repeats.ts` decides between them. */
const LEAST_PROBABILITY = { usual: 0.35, possiblePart: 0.5 };

/** A smaller amount can be a part of the estimate, and the estimate can be a part of a target. */
const leastProbability = ({ value, unit, targetId }: YearResult, estimate: YearResult): number => {
  const amount = convertMeasure(value ?? '0', unit ?? '', estimate.unit ?? '');
  const isSmaller = unit !== '%' && Number(amount) < Number(estimate.value);
  return LEAST_PROBABILITY[isSmaller || targetId !== null ? 'possiblePart' : 'usual'];
};

const toWanted = (result: YearResult): Wanted => ({
  name: result.name,
  clause: isTableRow(result.source) ? undefined : (result.source.text ?? undefined),
  unit: result.unit,
  value: result.value,
  isGrowth: isGrowthFigure(result),
  isOfYear: true,
});

const isOfSameSize = (later: YearResult, { value, unit }: YearResult): boolean => {
  const amount = later.value && later.unit && unit ? convertMeasure(later.value, later.unit, unit) : null;
  return unit === '%' || amount === null || value === null || !isBeyondRevision(amount, value, '%');
};

const canRevise = (later: YearResult, estimate: YearResult): boolean =>
  later.source.documentId !== estimate.source.documentId &&
  isNewer(later, estimate) &&
  later.value !== estimate.value &&
  isOfSameSize(later, estimate) &&
  !areOutputAndValueAdded([later, estimate], false) &&
  (later.change === 'by') === (estimate.change === 'by') &&
  isGrowthFigure(later) === isGrowthFigure(estimate) &&
  (later.priceBasis ?? estimate.priceBasis) === (estimate.priceBasis ?? later.priceBasis) &&
  later.whole?.subjectId !== estimate.subjectId &&
  estimate.whole?.subjectId !== later.subjectId &&
  !isRoundingOf({ ...later, kind: estimate.kind }, estimate);

const listRevisedEstimates = (results: readonly YearResult[]): string[] => {
  const figures = results.filter(
    ({ value, unit, isOutlier }) => value !== null && unit !== null && !isOutlier,
  );
  const estimates = figures
    .filter((one) => one.kind === 'estimate' && one.targetId === null && isWorthStating(one))
    .map((result) => ({ result, weight: result.mentions + worthOf(result) }))
    .sort((a, b) => b.weight - a.weight)
    .slice(0, MOST_ESTIMATES)
    .map(({ result }) => result);
  const byId = new Map(estimates.map((one) => [one.subjectId, one]));
  const index = indexNames(estimates.map((one) => candidateOf(one.subjectId, toWanted(one))));
  return figures.flatMap((later) => {
    if (!estimates.some((one) => canRevise(later, one))) return [];
    const best = suggestIndicators(index, toWanted(later)).find(({ id, probability = 0 }) => {
      const estimate = byId.get(id);
      return estimate && canRevise(later, estimate) && probability >= leastProbability(later, estimate);
    });
    return best ? [best.id] : [];
  });
};

const LEAST_OF_REVISION = 0.75;

/** "Xóa 135 căn nhà tạm", before "xóa 149 căn nhà tạm cho hộ nghèo": a whole below its later part is outdated. */
const isBelowLaterPart = (earlier: YearResult, part: YearResult): boolean => {
  const amount =
    part.unit !== '%' && convertMeasure(earlier.value ?? '0', earlier.unit ?? '', part.unit ?? '');
  const share = Number(amount) / Number(part.value);
  if (!(share < 1 && share >= LEAST_OF_REVISION) || !canRevise(part, earlier)) return false;
  const words = foldName(part.name).split(' ');
  return (
    foldName(earlier.name)
      .split(' ')
      .every((word) => words.includes(word)) && !namesOtherSubject(earlier.name, earlier.name, part.name)
  );
};

export const listSuperseded = (results: readonly YearResult[]): string[] => {
  const ofTargets = results.filter(({ targetId }) => targetId !== null);
  const outdated = results.filter(
    (one) => one.targetId === null && ofTargets.some((part) => isBelowLaterPart(one, part)),
  );
  return [...listRevisedEstimates(results), ...outdated.map(({ subjectId }) => subjectId)];
};
