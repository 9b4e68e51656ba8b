// Rates the figures of units against their own plans, with the same scoring and bands as the targets of the whole
// body.
import { type DecimalString, decimal } from '../../../kernel/decimal.ts';
import type { FigureHow, MadeOf } from '../../../kernel/figures.ts';
import { type NotedSide, notedSide } from '../../../kernel/hedges.ts';
import type { Context } from '../../../store/context.ts';
import { type EffectiveValue, listBestValues, traceFigures } from '../../indicators/index.ts';
import { planKey, selectPlans } from '../../plans/index.ts';
import type { AgainstPlan } from '../contract.ts';
import { listDeclared } from '../queries/declared.ts';
import { getActiveScheme } from '../queries/schemes.ts';
import { rateWhole } from '../rules.ts';

type RatableFigure = Pick<EffectiveValue, 'ofPart' | 'inputs'> & {
  unitId: string;
  indicatorId: string;
  value: DecimalString | null;
  how: FigureHow;
  madeOf: MadeOf | null;
};

/** By unit and indicator: whether the document states "gần" or "trên" the number. */
const listNotedSides = async (
  db: Context['db'],
  figures: readonly RatableFigure[],
  period: string,
): Promise<Map<string, NotedSide>> => {
  if (figures.length === 0) return new Map();
  const values = await listBestValues(db, {
    indicatorIds: [...new Set(figures.map(({ indicatorId }) => indicatorId))],
    unitIds: [...new Set(figures.map(({ unitId }) => unitId))],
    periods: [period],
  });
  return new Map(values.map(({ unit, indicatorId, note }) => [`${unit.id} ${indicatorId}`, notedSide(note)]));
};

/** In the order of the figures; null where a unit has no plan for the indicator. */
export const rateFigures = async (
  db: Context['db'],
  figures: readonly RatableFigure[],
  period: string,
): Promise<(AgainstPlan | null)[]> => {
  const plans = await selectPlans(db, {
    unitIds: [...new Set(figures.map(({ unitId }) => unitId))],
    periods: [period],
  });
  if (plans.size === 0) return figures.map(() => null);
  const planOf = (figure: RatableFigure) => plans.get(planKey({ ...figure, period }));
  const { edges } = await getActiveScheme(db);
  const targetIds = [...plans.values()].flatMap(({ targetId }) => targetId ?? []);
  const declared = new Map(
    (await listDeclared(db, targetIds))
      .filter(({ withdrawnAt }) => withdrawnAt === null)
      .map((one) => [one.targetId, one.band]),
  );
  const made = figures.filter((figure) => figure.how !== 'own' && planOf(figure));
  const traced = await traceFigures(
    db,
    made.map((figure) => ({ ...figure, period })),
  );
  const owing = new Map(traced.map((one) => [`${one.unitId} ${one.indicatorId}`, one.owing]));
  const isAtPlan = (figure: RatableFigure) =>
    figure.how === 'own' &&
    planOf(figure)?.baselines.some(({ value, valueMin, valueMax }) =>
      [value, valueMin, valueMax].some((bound) => bound && figure.value && decimal(bound).eq(figure.value)),
    );
  const sides = await listNotedSides(db, figures.filter(isAtPlan), period);
  return figures.map((figure) => {
    const plan = planOf(figure);
    if (!plan) return null;
    const owed = figure.how === 'own' ? 0 : (owing.get(`${figure.unitId} ${figure.indicatorId}`) ?? 0);
    const result = {
      value: figure.value,
      numerator: null,
      denominator: null,
      madeOf: figure.madeOf,
      owing: owed,
      ...sides.get(`${figure.unitId} ${figure.indicatorId}`),
    };
    const rated = rateWhole({ ...plan, result, parts: [] }, edges);
    const band = declared.get(plan.targetId ?? '') ?? rated.computedBand;
    const chosen = plan.baselines.find(({ isRating }) => isRating);
    return {
      id: plan.targetId,
      operator: plan.operator,
      plan: chosen?.value ?? null,
      planMin: chosen?.valueMin ?? null,
      planMax: chosen?.valueMax ?? null,
      score: rated.rating.score,
      met: rated.rating.met,
      band,
      computedBand: rated.computedBand,
      differs: band !== rated.computedBand,
      owing: owed,
    };
  });
};
