// Rates a target: the attainment by every baseline, the rating by the selected one, and the band. Also used to verify
// a snapshot from its own content.
import {
  type Band,
  type Direction,
  isPartial,
  type MadeOf,
  type Method,
  type Operator,
} from '../../../kernel/figures.ts';
import type { Words } from '../../../kernel/problem.ts';
import { type Edge, placeInBand } from './bands.ts';
import { explain } from './explain.ts';
import { hasShareOfPlan } from './progress.ts';
import { type Outcome, type Plan, type Reported, type Rule, scoreAllOf, scoreTarget } from './score.ts';

export type Ratable = {
  operator: Operator;
  method: Method;
  params: Rule['params'];
  indicator: { direction: Direction; unit?: string } | null;
  period?: string;
  planPeriod?: string | undefined;
  baselines: readonly (Plan & { id: string; isRating: boolean })[];
  /** A result for part of a period is shown, but not compared with the plan of the whole period. */
  result: (Reported & { madeOf: MadeOf | null; owing: number }) | null;
};
export type Rated = { attainments: Map<string, Outcome>; rating: Outcome; computedBand: Band };

const notScored = (explanation: Words): Outcome => ({
  outcome: 'no_data',
  score: null,
  met: null,
  difference: null,
  explanation,
});

const ruleOf = (target: Ratable): Rule => ({ ...target, direction: target.indicator?.direction ?? 'none' });

const measureProgress = (target: Ratable): Rated => {
  const { result, indicator, baselines } = target;
  const rating = notScored(explain.progress());
  const hasShare =
    result && !isPartial(result) && hasShareOfPlan(target, { ...target, unit: indicator?.unit ?? '' });
  const attainments = new Map(
    baselines.map((baseline) => [
      baseline.id,
      hasShare ? { ...rating, score: scoreTarget(ruleOf(target), baseline, result).score } : rating,
    ]),
  );
  return { attainments, rating, computedBand: 'no_data' };
};

const rate = (target: Ratable, edges: readonly Edge[]): Rated => {
  if (target.planPeriod) return measureProgress(target);
  const { result } = target;
  const part = result && isPartial(result) ? explain.part(result) : null;
  const rule = ruleOf(target);
  const attainments = new Map(
    target.baselines.map((baseline) => [
      baseline.id,
      part ? notScored(part) : scoreTarget(rule, baseline, result),
    ]),
  );
  const chosen = target.baselines.find((baseline) => baseline.isRating);
  const rating =
    (chosen && attainments.get(chosen.id)) ??
    notScored(part ?? (result ? explain.noPlan() : explain.noFigure()));
  return { attainments, rating, computedBand: placeInBand(rating, edges) };
};

export const rateWhole = (
  target: Ratable & { parts: readonly Ratable[] },
  edges: readonly Edge[],
): Rated & { parts: Rated[] } => {
  const parts = target.parts.map((part) => rate(part, edges));
  if (target.operator !== 'all_of' || target.planPeriod) return { ...rate(target, edges), parts };
  const rating = scoreAllOf(parts.map((part) => part.rating));
  return { attainments: new Map(), rating, computedBand: placeInBand(rating, edges), parts };
};
