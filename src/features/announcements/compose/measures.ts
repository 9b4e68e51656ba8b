// Converts a row of a frozen scorecard for the prose writer.
import { Decimal } from '../../../kernel/decimal.ts';
import { type BaselineName, isPartial, type Method } from '../../../kernel/figures.ts';
import { formatDecimal, upperFirst } from '../../../kernel/format.ts';
import { convertMeasure } from '../../../kernel/measure.ts';
import { getPeriod, periodName } from '../../../kernel/period.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import { isYesNo } from '../../../kernel/yes-no.ts';
import {
  lowerFirst,
  type MeasureToWrite,
  PLAN_OF_YEAR,
  type RelationToWrite,
} from '../../../prose/write/index.ts';
import {
  type Fact,
  type factKey,
  hidesGrowth,
  isPlannedAsMore,
  planQualifier,
  type ScorecardRow,
} from '../../assessments/index.ts';
import { excessOf } from '../rules/excess.ts';
import { writeOutName } from './abbreviations.ts';
import { rateName, withQuantity } from './complete-names.ts';
import { PERCENT_DECIMALS } from './fact-text.ts';
import { isSameWords } from './related-targets.ts';
import { asRise, officialUnit } from './stated.ts';
import {
  addedRelations,
  findPrinted,
  HEDGED,
  isRough,
  statesBetterShare,
  statesOtherChange,
} from './target-comparisons.ts';

type Baseline = ScorecardRow['baselines'][number];

const SHARES: Record<BaselineName, RelationToWrite['type']> = {
  plan: 'pct_of_plan',
  central: 'pct_of_central_estimate',
  local: 'pct_of_local_estimate',
  revised: 'pct_of_plan',
};
/** Only here is the score a share of the plan; elsewhere it is points or progress and must not be called one. */
const SCORES_ARE_SHARES: ReadonlySet<Method> = new Set(['ratio', 'complete']);

const percent = (score: string): string => new Decimal(score).toDecimalPlaces(PERCENT_DECIMALS).toFixed();

const basisOf = (baseline: Baseline): Pick<RelationToWrite, 'basis' | 'basisEn'> => {
  if (baseline.label) return { basis: baseline.label, basisEn: baseline.label };
  return baseline.name === 'revised' ? { basis: 'kế hoạch điều chỉnh', basisEn: 'the revised plan' } : {};
};

/** Beside the result of a part of the year, a plan names its own period. */
const withPlanPeriod = ({ planPeriod }: ScorecardRow): Pick<RelationToWrite, 'basis' | 'basisEn'> => {
  if (!planPeriod) return {};
  const period = getPeriod(planPeriod);
  const basisEn = `the plan for ${periodName(period, 'en')}`;
  return { basis: period.kind === 'year' ? PLAN_OF_YEAR : `kế hoạch ${periodName(period)}`, basisEn };
};

type Named = { relation: RelationToWrite; key: Parameters<typeof factKey>[0] };
export const keyed = (targetId: string, part: Fact['part'], baseline: BaselineName | null): Named['key'] => ({
  targetId,
  part,
  baseline,
  band: null,
});

const BOUNDS = { '>': 'trên', '<': 'dưới', '<=': 'không quá', '>=': undefined };

/** Without its word, "CPI 3% (kế hoạch 4,5%)" reads as a shortfall, and "10% (kế hoạch 10%)" as met. */
export const boundOf = (row: ScorecardRow, baseline: Baseline): string | undefined => {
  if (row.operator === 'approx') return 'khoảng';
  const isWorded = baseline.source?.text && !baseline.value?.startsWith('-');
  const qualifier = isWorded ? planQualifier(row, baseline) : undefined;
  return qualifier && BOUNDS[qualifier];
};

/** The share of "trên 900 tỷ đồng" is no more exact than that figure. Near 100 %, its decimals decide the rating. */
const roughShare = (score: string, hedge: string | undefined): Partial<RelationToWrite> => {
  const whole = new Decimal(score).toDecimalPlaces(0);
  return whole.eq(score) || whole.eq(100) ? { approx: hedge } : { value: whole.toFixed(), approx: 'khoảng' };
};

/** In the words and digits of the result's document, where that states the same share: "vượt 16%" for 116,02%. */
const shareOf = (
  row: ScorecardRow,
  baseline: BaselineName,
  score: string,
  result?: YearResult,
): RelationToWrite => {
  const type = SHARES[baseline];
  const share = findPrinted(row, result, 'share', score);
  const excess = type === 'pct_of_plan' ? findPrinted(row, result, 'excess', excessOf(score)) : null;
  const printed = share ?? (Number(excess?.value) > 0 ? excess : undefined);
  const { approx, qualifier } = asStated(row, result);
  const isEstimate = printed?.type.endsWith('_estimate') || printed?.basis?.startsWith('dự toán');
  return {
    type: printed?.type === 'vs_plan_pct' ? printed.type : type,
    value: printed?.value ?? percent(score),
    ...(share?.approx && { approx: share.approx }),
    ...(!printed && isRough(result) && roughShare(score, approx ?? (qualifier === '>' ? 'trên' : undefined))),
    ...(type === 'pct_of_plan' && isEstimate && { basis: 'dự toán' }),
  };
};

const OF_STRUCTURE =
  /^cơ cấu |^t[ỷỉ] trọng (?:GRDP |khu vực |ngành )?(?:nông|công nghiệp|thương mại|dịch vụ)/iu;

const relationOf = (row: ScorecardRow, baseline: Baseline, result?: YearResult): Named | null => {
  const { score } = baseline.attainment;
  const { value, valueMin, valueMax } = baseline;
  const unit = officialUnit(row.indicator?.unit ?? null) ?? undefined;
  const range = value === null && valueMin !== null && valueMax !== null ? { valueMin, valueMax } : null;
  const isStructure = unit === '%' && (row.indicator?.direction === 'none' || OF_STRUCTURE.test(row.name.vi));
  // A share of a range, of a sector's share or of "gần 40%" has no single meaning, and one of 0 or 100 % repeats the figure.
  const isShare =
    !range &&
    !isStructure &&
    row.result?.value !== '0' &&
    !isJustBelowPlan(row, result) &&
    !asStated(row, result).valueMin &&
    !(unit === '%' && Number(score) === 100 && result?.qualifier === '>') &&
    !(
      unit === '%' &&
      (Number(value) === 100 || (isRough(result) && result?.approx != null && result.qualifier !== '>'))
    );
  if (baseline.name === 'plan' && statesBetterShare(row, result)) return null;
  const ofYear = baseline.name === 'plan' && withPlanPeriod(row);
  if (score !== null && isShare && SCORES_ARE_SHARES.has(row.method))
    return {
      relation: { ...ofYear, ...shareOf(row, baseline.name, score, result), ...basisOf(baseline) },
      key: keyed(row.targetId, 'attainment', baseline.name),
    };
  const plan = range ?? (value === null ? null : { value });
  if (!plan || !baseline.isRating) return null;
  return {
    relation: {
      type: 'plan_value',
      ...plan,
      unit,
      ...ofYear,
      ...basisOf(baseline),
      approx: boundOf(row, baseline),
    },
    key: keyed(row.targetId, 'plan', baseline.name),
  };
};

const SMALL_COUNT = 30;

/** Nobody states the change of a reduction or a rank in per cent, or computes a growth from 13 communes to 11. */
const isIdleChange = ({ name, operator, change, result, indicator }: ScorecardRow): boolean =>
  change?.basis === 'computed' &&
  (operator === 'reduce_by' ||
    operator === 'rank' ||
    /^(?:mức )?giảm /iu.test(name.vi) ||
    (change.mode !== 'points' &&
      /^\p{L}+$/u.test(indicator?.unit ?? '') &&
      /^\d+$/.test(result?.value ?? '') &&
      Number(result?.value) < SMALL_COUNT));

/** "GRDP tăng 10%, giảm 11 điểm phần trăm" reads as a fall. Where the year before is known, its growth is stated itself. */
const isBetweenGrowths = ({ method, change }: ScorecardRow): boolean =>
  method === 'difference' && change?.mode === 'points' && change.basis === 'computed';

/** The draft has left out the growth that the result's own document states, because a later one revises it. */
const isWithheld = ({ change, result: reported }: ScorecardRow, result?: YearResult): boolean =>
  change?.basis !== 'computed' &&
  result?.relations.every(({ type }) => !/^(?:yoy_|pct_of_prior|prior_value)/.test(type)) === true &&
  isSameWords(reported?.source, result.source);

const changeOf = (row: ScorecardRow, result?: YearResult): Named | null => {
  const { targetId, change } = row;
  if (
    !change ||
    isWithheld(row, result) ||
    statesOtherChange(row, result) ||
    isIdleChange(row) ||
    isBetweenGrowths(row)
  )
    return null;
  // The writer recognises a growth that is the result itself by its digits.
  const value = change.value === row.result?.value ? change.value : percent(change.value);
  const stated = result?.relations.find((one) => one.type === 'yoy_pct' && one.value === value);
  const approx = change.basis === 'computed' ? undefined : (stated?.approx ?? undefined);
  return {
    relation:
      change.mode === 'points'
        ? { type: 'yoy_pp', value }
        : {
            type: 'yoy_pct',
            value: findPrinted(row, result, 'growth', change.value)?.value ?? value,
            approx,
          },
    key: keyed(targetId, 'change', null),
  };
};

export const relationsOf = (row: ScorecardRow, result?: YearResult): Named[] => [
  ...[...row.baselines.map((baseline) => relationOf(row, baseline, result)), changeOf(row, result)].filter(
    (one) => one !== null,
  ),
  ...(result
    ? addedRelations(row, result).map(({ relation, number }) => ({
        relation,
        key: { ...keyed(row.targetId, 'comparison', null), stated: { subjectId: result.subjectId, number } },
      }))
    : []),
];

type Worded = Pick<MeasureToWrite, 'value' | 'valueMin' | 'valueMax' | 'unit' | 'qualifier' | 'approx'>;

/**
 * The snapshot has no figure for a result that was taken from a comparison ("900 tấn, tăng [gần 10%]"), nor for one
 * that a later estimate follows.
 */
const hedgeInSource = (result: ScorecardRow['result']): Worded => {
  const own = result?.value && formatDecimal(result.value.replace('-', ''));
  const approx = [...(result?.source?.text ?? '').matchAll(HEDGED)].find(([, , size]) => size === own)?.[1];
  return approx ? { approx } : {};
};

/** The scorecard has 4.550 for "trên 4.550", 8 for "8 - 9" and its own unit; the text keeps what the document states. */
export const asStated = ({ result, indicator }: ScorecardRow, stated?: YearResult): Worded => {
  if (!stated || !isSameWords(result?.source, stated.source)) return hedgeInSource(result);
  const { valueMin, valueMax, unit } = stated;
  const isInUnit = unit && indicator && convertMeasure('1', unit, indicator.unit) === '1';
  if (valueMin !== null && valueMax !== null && isInUnit) return { value: undefined, valueMin, valueMax };
  if (valueMin !== null) return { approx: 'khoảng' };
  const hedges = { qualifier: stated.qualifier ?? undefined, approx: stated.approx ?? undefined };
  const isOwn =
    stated.value && unit && indicator && convertMeasure(stated.value, unit, indicator.unit) === result?.value;
  return isOwn && !isInUnit
    ? { ...hedges, value: stated.value ?? undefined, unit: officialUnit(unit) ?? undefined }
    : hedges;
};

/** "Gần 900" against a plan of 900. Older snapshots, and values whose note was replaced, rate it as met. */
export const isJustBelowPlan = (row: ScorecardRow, stated?: YearResult): boolean => {
  if (row.rating.isJustBelow) return true;
  const { approx, qualifier } = asStated(row, stated);
  const plan = row.baselines.find(({ isRating }) => isRating);
  const isAtPlan = Number(plan?.value ?? plan?.valueMin) === Number(row.result?.value);
  return isAtPlan && row.operator !== 'lte' && (approx === 'gần' || qualifier === '<');
};

/** "Còn trên 3%" against a limit of 3%. A value without that note rates it as met. */
export const isJustAboveLimit = (row: ScorecardRow, stated?: YearResult): boolean => {
  const plan = row.baselines.find(({ isRating }) => isRating);
  const limit = Number(plan?.value ?? plan?.valueMax);
  const isAtLimit = row.operator === 'lte' && limit > 0 && limit === Number(row.result?.value);
  return isAtLimit && asStated(row, stated).qualifier === '>';
};

/** The day up to which the scorecard's result was counted, if its document states one. */
export const cutOffOf = ({ result }: ScorecardRow, stated?: YearResult): string | undefined =>
  stated && isSameWords(result?.source, stated.source) ? stated.countedTo : undefined;

export const OF_PLAN = / so với kế hoạch$/u;

/** "Giao quân đạt 100% kế hoạch", where the target is a share of a plan set elsewhere. */
export const asShareOfPlan = ({ name, indicator }: ScorecardRow): Partial<MeasureToWrite> =>
  indicator?.unit === '%' && OF_PLAN.test(name.vi)
    ? { indicator: name.vi.replace(OF_PLAN, ''), unit: '% kế hoạch', unitEn: '% of the plan', relations: [] }
    : {};

const REDUCED = /^(?:mức )?giảm ((?!nghèo|sinh)\S+ .+)/iu;

/** "Đàn bò tăng thêm 185 con", where the target is named after the change. */
export const asChange = ({
  name,
  indicator,
  method,
  operator,
  params,
}: ScorecardRow): Partial<MeasureToWrite> => {
  if (method !== 'ratio' || params.base || operator === 'lte') return {};
  const reduced = /^(?:%|‰|điểm)/u.test(indicator?.unit ?? '') ? REDUCED.exec(name.vi)?.[1] : undefined;
  return reduced ? { indicator: writeOutName(upperFirst(reduced)), change: 'by' } : asRise(name.vi);
};

/** The name of a target for growth that does not say so itself; null for any other. */
export const growthName = (row: ScorecardRow): string | null =>
  hidesGrowth(row) ? `Tốc độ tăng ${lowerFirst(row.name.vi)}` : null;

/** "GRDP tăng 8%" needs the growth as a comparison; beside a change in points it is "tốc độ tăng GRDP đạt 8%". */
const growthSubject = (row: ScorecardRow, relations: readonly RelationToWrite[]): string =>
  (relations.some(({ type }) => type === 'yoy_pct') ? null : growthName(row)) ?? row.name.vi;

/** Null where there is no figure to write a sentence about. */
export const resultToWrite = (row: ScorecardRow, stated?: YearResult): MeasureToWrite | null => {
  const { indicator, result } = row;
  if (!indicator || result?.value == null || isPartial(result)) return null;
  const basic = {
    id: row.targetId,
    indicatorEn: row.name.en,
    value: result.value,
    kind: result.kind === 'estimate' || result.vintage === 'estimate' ? 'estimate' : 'actual',
    period: row.period,
    met: row.planPeriod ? undefined : row.band === 'met_or_exceeded',
  } as const;
  if (isYesNo(indicator.unit))
    return { ...basic, indicator: row.name.vi, unit: indicator.unit, relations: [] };
  const relations = relationsOf(row, stated).map((named) => named.relation);
  const fellTo = stated?.change === 'to' && indicator.direction === 'down' ? 'to' : undefined;
  return {
    ...basic,
    indicator: writeOutName(
      row.method === 'difference'
        ? growthSubject(row, relations)
        : rateName(withQuantity(row.name.vi, indicator.unit), indicator.unit, row.operator === 'reduce_by'),
    ),
    unit: officialUnit(indicator.unit) ?? undefined,
    ...asStated(row, stated),
    // Without an initial level, the result of such a target is the size of the reduction.
    change: row.operator === 'reduce_by' && !row.params.base ? 'by' : fellTo,
    isAddition: stated?.isAddition ?? (!stated && isPlannedAsMore(row)),
    countedTo: cutOffOf(row, stated),
    priceBasis: priceBasisOf(indicator.priceBasis),
    direction: indicator.direction,
    relations,
    ...asShareOfPlan(row),
    ...asChange(row),
  };
};

const priceBasisOf = (basis: string): 'current' | 'constant' | undefined =>
  basis === 'current' ? 'current' : basis.startsWith('constant') ? 'constant' : undefined;
