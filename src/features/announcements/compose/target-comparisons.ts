// Which comparisons of a target's result are taken from the scorecard, and which from the document that states it.
import { decimal } from '../../../kernel/decimal.ts';
import { formatDecimal } from '../../../kernel/format.ts';
import { convertMeasure } from '../../../kernel/measure.ts';
import { lastPlaceOf } from '../../../kernel/rounding.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import type { RelationToWrite } from '../../../prose/write/index.ts';
import type { ScorecardRow } from '../../assessments/index.ts';
import { type StatedRelation, statedRelations } from './stated.ts';

const AGAINST_LAST_YEAR = new Set<RelationToWrite['type']>([
  'yoy_pct',
  'yoy_pp',
  'pct_of_prior',
  'yoy_times',
]);
const BASELINE_OF: Partial<Record<RelationToWrite['type'], string>> = {
  pct_of_plan: 'plan',
  vs_plan_pct: 'plan',
  pct_of_central_estimate: 'central',
  pct_of_local_estimate: 'local',
};
/** Plans come from the scorecard only. */
const LEFT_OUT = new Set<RelationToWrite['type']>(['plan_value', 'vs_plan_abs']);

type Relation = YearResult['relations'][number];

type Based = { type: string; basis?: string | null | undefined };
const isOfCentralPlan = ({ basis }: Based): boolean =>
  /Thủ tướng|Chính phủ|Trung ương|Bộ Tài chính/u.test(basis ?? '');
const isOfOwnPlan = (one: Based): boolean =>
  /^(?:pct_of_plan|vs_plan_pct)$/.test(one.type) &&
  !isOfCentralPlan(one) &&
  !/Đại hội|nhiệm kỳ/u.test(one.basis ?? '');

const baselineOf = (relation: RelationToWrite): string | undefined => {
  if (isOfCentralPlan(relation)) return 'central';
  return relation.basis?.endsWith('điều chỉnh') ? 'revised' : BASELINE_OF[relation.type];
};

export const isSameFigure = (row: ScorecardRow, result: YearResult): boolean => {
  const value = row.result?.value;
  if (!value || !row.indicator) return false;
  const stated =
    result.value && result.unit
      ? convertMeasure(result.value, result.unit, row.indicator.unit)
      : (result.value ?? value);
  return stated !== null && Number(stated) === Number(value);
};

/** The comparisons that documents make of a target's result; none where the result is another figure. */
export const comparisonsOf = (row: ScorecardRow, result: YearResult | undefined): Relation[] =>
  result && isSameFigure(row, result) ? result.relations : [];

const isRounded = (exact: string, printed: string): boolean =>
  decimal(exact).toDecimalPlaces(decimal(printed).decimalPlaces()).eq(printed);

const PRINTED_AS: Record<'share' | 'excess' | 'growth', readonly Relation['type'][]> = {
  excess: ['vs_plan_pct'],
  share: ['pct_of_plan', 'pct_of_central_estimate', 'pct_of_local_estimate'],
  growth: ['yoy_pct'],
};

/** The scorecard's share of a plan, or its growth, as a document prints it: 134,2% for 134,17%. */
export const findPrinted = (
  row: ScorecardRow,
  result: YearResult | undefined,
  what: keyof typeof PRINTED_AS,
  exact: string,
): Relation | undefined =>
  comparisonsOf(row, result).find(
    // "Trên 100% dự toán" must not become exactly the plan.
    ({ type, value }) =>
      PRINTED_AS[what].includes(type) && value && value !== '100' && isRounded(exact, value),
  );

/** The document's share of a plan is the scorecard's, rounded or cut off. */
const isScored = ({ baselines }: ScorecardRow, share: string | null | undefined): boolean =>
  share != null &&
  baselines.some(
    ({ attainment: { score } }) =>
      score !== null &&
      decimal(score)
        .minus(share)
        .abs()
        .lt(share.includes('.') ? 0.1 : 1),
  );

const isPrintedScore = ({ baselines }: ScorecardRow, share: string | null | undefined): boolean =>
  share != null && baselines.some(({ attainment: { score } }) => score !== null && isRounded(score, share));

const shareOf = ({ type, value }: Pick<Relation, 'type' | 'value'>): string | null =>
  type === 'vs_plan_pct' && value ? decimal(value).plus(100).toFixed() : (value ?? null);

export const ownShareOfPlan = (relations: readonly Relation[]): string | null => {
  const stated = relations.find(isOfOwnPlan);
  return stated ? shareOf(stated) : null;
};

/** The share of the body's own plan that a document states with the target's result. */
export const statedShareOfPlan = (row: ScorecardRow, result: YearResult | undefined): string | null =>
  ownShareOfPlan(comparisonsOf(row, result));

const LEAST_HEDGED = 0.05;

/** A hedge hides less than the last digit of its figure. A share further off is of another value, such as a corrected one. */
const isWithinHedge = ({ baselines }: ScorecardRow, { value }: YearResult, share: string | null): boolean => {
  const scores = baselines.flatMap(({ attainment }) => attainment.score ?? []);
  if (!value || share === null || scores.length === 0) return true;
  const most = Math.max(LEAST_HEDGED, Number(lastPlaceOf(decimal(value))) / Math.abs(Number(value)));
  return scores.some((score) => Math.abs(Number(share) / Number(score) - 1) <= most);
};

/** "Trên 3 tỷ USD, đạt 171% kế hoạch": the document computed its share from the exact figure, which we do not have. */
export const statesBetterShare = (row: ScorecardRow, result: YearResult | undefined): boolean =>
  result !== undefined &&
  (result.qualifier ?? result.approx) !== null &&
  comparisonsOf(row, result)
    .filter(isOfOwnPlan)
    .map(shareOf)
    .some((share) => !isPrintedScore(row, share) && isWithinHedge(row, result, share));

export const HEDGED = /(?<!cao |thấp |nhiều |ít )(gần|khoảng|xấp xỉ|trên|hơn) (\d+(?:[.,]\d+)*)/gu;

const ROUGH_DIGITS = 2;
/** "Trên 50 nghìn tấn" gives no growth with decimals. */
export const isRough = (result: YearResult | undefined): boolean =>
  (result?.qualifier ?? result?.approx) != null && decimal(result?.value ?? 0).precision() <= ROUGH_DIGITS;

const hasRoughPrevious = ({ previous }: Partial<YearResult> = {}): boolean =>
  [...(previous?.source?.text ?? '').matchAll(HEDGED)].some(
    ([, , size]) => size === formatDecimal(previous?.value ?? '0'),
  );

/** What the rounding of a stated difference or multiple can do to its growth. */
const [MOST_POINTS_OFF, MOST_TIMES_OFF] = [0.5, 0.1];

/** The document compares with a figure of the year before that has been revised since, or one of the two is too rough. */
export const statesOtherChange = (row: ScorecardRow, result: YearResult | undefined): boolean => {
  const { change } = row;
  if (change?.basis !== 'computed') return false;
  if (isRough(result) || hasRoughPrevious(result)) return true;
  // A rate that "fell to" its level did not rise, so the figure of the year before is of something else.
  if (change.mode === 'points')
    return result?.change === 'to' && row.indicator?.direction === 'down' && Number(change.value) > 0;
  // The rounding of "khoảng 16,6 nghìn" is as large as a change of 0,4%.
  if ((result?.qualifier ?? result?.approx) != null && Math.abs(Number(change.value)) < 1) return true;
  // Only an article states the year before, with a round amount.
  const before = decimal(change.previousValue ?? 0);
  const isRound = before.gte(1000)
    ? before.precision() <= ROUGH_DIGITS
    : before.gte(50) && before.precision() === 1;
  if (result?.previous === null && isRound) return true;
  // The scorecard has kept the figure of an earlier document, whose own growth is not in the snapshot.
  if (result && row.result?.source && !isSameFigure(row, result)) return true;
  return comparisonsOf(row, result).some(({ type, value, unit = result?.unit }) => {
    if (!value) return false;
    if (type === 'yoy_times')
      return Math.abs(1 + Number(change.value) / 100 - Number(value)) > MOST_TIMES_OFF;
    if (type === 'yoy_abs' && unit === result?.unit) {
      const growth = (100 * Number(value)) / (Number(result?.value) - Number(value));
      return Math.abs(growth - Number(change.value)) > MOST_POINTS_OFF;
    }
    const growth = type === 'pct_of_prior' ? decimal(value).minus(100).toFixed() : value;
    return (type === 'yoy_pct' || type === 'pct_of_prior') && !isRounded(change.value, growth);
  });
};

/** "40/51 xã", where the second number counts all communes and is no plan. */
const isOutOfAll = ({ indicator, result, baselines }: ScorecardRow, ratio: RelationToWrite): boolean =>
  /^(?:xã|thôn|ấp|huyện|trường|tiêu chí)$/u.test(indicator?.unit ?? '') &&
  ratio.numerator === result?.value &&
  [result, ...baselines].every((one) => Number(one?.value) < Number(ratio.denominator));

/** "33,6 vạn tấn, hụt so với mức 34 vạn tấn", where that is the plan. */
const isUndatedPlan = (
  { baselines }: ScorecardRow,
  { source }: YearResult,
  level: string | undefined,
): boolean => baselines.some(({ value }) => value === level) && !/năm|kỳ/u.test(source.text ?? '');

/** The comparisons that documents make of a target's result and the scorecard does not, or makes less well. */
export const addedRelations = (row: ScorecardRow, result: YearResult | undefined): StatedRelation[] => {
  if (!result) return [];
  return statedRelations({ ...result, relations: comparisonsOf(row, result) }).filter(({ relation }) => {
    const { type, value: share } = relation;
    if (type === 'ratio') return isOutOfAll(row, relation);
    if (isOfOwnPlan(relation) && statesBetterShare(row, result)) return true;
    if (LEFT_OUT.has(type) || (BASELINE_OF[type] && isScored(row, shareOf(relation)))) return false;
    if (type === 'prior_value' && row.change?.mode === 'points' && row.method !== 'difference') return false;
    if (type === 'prior_value' && isUndatedPlan(row, result, share)) return false;
    if (type === 'year_end_pct' && row.change && share && decimal(share).eq(row.change.value)) return false;
    if (AGAINST_LAST_YEAR.has(type)) return row.change === null || statesOtherChange(row, result);
    const baseline = baselineOf(relation);
    return !baseline || !row.baselines.some(({ name, attainment }) => name === baseline && attainment.score);
  });
};
