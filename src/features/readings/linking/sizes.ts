// What the size of a figure and its stated plan say about an indicator, whatever their names.
import { type DecimalString, decimal, toDecimalString } from '../../../kernel/decimal.ts';
import { convertMeasure, isPercent } from '../../../kernel/measure.ts';
import { apart } from '../rules/contradiction.ts';
import type { Wanted } from '../rules/wanted.ts';
import { isOtherForm, isRunningTotal } from './forms.ts';
import type { Candidate } from './name-index.ts';
import { repeatsPlan } from './quoted-plans.ts';

/** The plan implied by the document, in the unit of the indicator; null where it states none. */
export const impliedPlan = (wanted: Wanted, value: DecimalString): DecimalString | null => {
  const { percentOfPlan, plan } = wanted;
  if (percentOfPlan && decimal(percentOfPlan).gt(0))
    return toDecimalString(decimal(value).times(100).div(percentOfPlan));
  // The stated plan of a part of the year can be that of the same months.
  if (!plan || !wanted.isOfYear || !wanted.value || decimal(wanted.value).isZero()) return null;
  return toDecimalString(decimal(value).times(plan).div(wanted.value));
};

/** The score for implausible matches, too low to be suggested even for identical names. */
const UNLIKELY = 0.6;
const DOUBTFUL = 0.85;
const TOTAL = /^tổng số /iu;
export const MOST_OFF_PLAN = 1.2;
const IS_GRDP = /^(?:GRDP|tổng sản phẩm)/iu;
const FALL_OF_POVERTY = /giảm.*nghèo/iu;
const MOST_OFF_GRDP = 1.4;
/** Small plans are often exceeded several times over, but not by more than this. */
const SMALL_COUNT = 10;

/** No single project multiplies these, so a figure that far above them is a sum of years. */
const STEADY = /^(?:tổng )?(?:thu ngân sách|mức bán lẻ|vốn đầu tư .*xã hội|sản lượng|giá trị sản xuất)/iu;
const MOST_STEADY = 2.5;

const MOST_OFF_LAST_YEAR = 1.5;

/** Where the document states a fall. */
const impliedLastYear = ({ growth }: Wanted, value: DecimalString): DecimalString | null =>
  growth && decimal(growth).lt(0) && decimal(growth).gt(-100)
    ? toDecimalString(decimal(value).times(100).div(decimal(growth).plus(100)))
    : null;

/** Mostly a month mistaken for the year, or a town for its province. But a target can also fail that badly. */
export const isFarBelowPlan = (
  { value, unit, isOfYear }: Wanted,
  { planned, unit: own }: Candidate,
): boolean => {
  const converted = isOfYear && value && unit && !isPercent(own) ? convertMeasure(value, unit, own) : null;
  return !!converted && !!planned && decimal(converted).abs().lt(decimal(planned).div(4));
};

const CONSTANT_PRICES = /giá (?:so sánh|cố định)/iu;

/** "…; tính theo giá hiện hành là 900 tỷ đồng", beside a target at the prices of 2010. */
const isAtOtherPrices = ({ clause = '' }: Wanted, { nameVi }: Candidate): boolean =>
  CONSTANT_PRICES.test(nameVi) && /giá hiện hành/iu.test(clause) && !CONSTANT_PRICES.test(clause);

const MOST_RAISED_LOCALLY = 2;

/** A district's "tổng thu ngân sách" can count what the province transfers, which its target "trên địa bàn" does not. */
const includesTransfers = (wanted: Wanted, value: DecimalString, { nameVi, planned }: Candidate): boolean =>
  /^tổng thu (?!.*địa bàn)/iu.test(wanted.name) &&
  /thu .*trên địa bàn/iu.test(nameVi) &&
  impliedPlan(wanted, value) === null &&
  !!planned &&
  decimal(value).gt(decimal(planned).times(MOST_RAISED_LOCALLY));

export const plausible = (wanted: Wanted, of: Candidate): number => {
  const { unit, latest, planned = null } = of;
  if (!wanted.unit)
    return wanted.value && isOtherForm({ ...wanted, unit }, wanted.value, of) ? UNLIKELY : 0.9;
  const value = convertMeasure(wanted.value ?? '1', wanted.unit, unit);
  if (value === null) return 0.45;
  if (isOtherForm(wanted, value, of)) return 0;
  // A share of 23% with a plan of 24% is not the growth that is planned at 3%.
  if (isPercent(unit) && wanted.isOfYear && wanted.plan && (apart(wanted.plan, planned) ?? 1) > 2)
    return UNLIKELY;
  // "Số hộ nghèo giảm 15%" is the fall of a count, where the rate is to fall by 1,5 points.
  if (
    isPercent(unit) &&
    planned &&
    FALL_OF_POVERTY.test(wanted.name) &&
    decimal(value).gt(decimal(planned).times(2).plus(5))
  )
    return UNLIKELY;
  if (wanted.value === null || isPercent(unit) || wanted.form === 'rank') return 1;
  if (isAtOtherPrices(wanted, of)) return UNLIKELY;
  if (repeatsPlan(wanted, of)) return 1;
  if (includesTransfers(wanted, value, of)) return UNLIKELY;
  // The plan and the results are those of the whole body, so for a unit they are only upper bounds.
  if (wanted.isOfUnit && [planned, latest].some((whole) => whole && decimal(value).abs().lte(whole)))
    return 1;
  const implied = impliedPlan(wanted, value);
  // A very different plan shows that the figure is that of another place or of a part.
  if (implied && (apart(implied, planned) ?? 1) > 2) return UNLIKELY;
  // A result far from its plan is plausible where the document states so itself.
  if (implied && (apart(implied, planned) ?? 2) < MOST_OFF_PLAN) return 1;
  // No economy is that far from its plan; the amount is at other prices.
  if (wanted.isOfYear && IS_GRDP.test(wanted.name) && (apart(value, planned) ?? 1) > MOST_OFF_GRDP)
    return UNLIKELY;
  const lastYear = wanted.isOfYear && impliedLastYear(wanted, value);
  if (lastYear && (apart(lastYear, planned) ?? 2) < MOST_OFF_LAST_YEAR) return 1;
  // Another document has already given the year a result of this size.
  const stored = of.results?.get(wanted.narratedFor ?? '')?.value;
  if (isFarBelowPlan(wanted, of)) return (apart(value, stored) ?? 2) < MOST_OFF_PLAN ? 1 : UNLIKELY;
  // Communes and schools reach a standard a few at a time: several times the plan is the total of all years.
  const isStock = (!!wanted.outOf || /^(?:xã|trường)$/iu.test(unit)) && wanted.isAddition !== true;
  if (isStock && planned && decimal(value).gt(decimal(planned).times(wanted.outOf ? 2 : 3))) return UNLIKELY;
  if (isRunningTotal(wanted, value, of)) return UNLIKELY;
  // Several times the plan and any figure so far: that of the level above.
  const known = [latest, planned].flatMap((one) => (one === null ? [] : [decimal(one).abs()]));
  const most = latest !== null && !wanted.growth && STEADY.test(of.nameVi) ? MOST_STEADY : 4;
  const isBeyond = known.every(
    (one) => decimal(value).gt(one.times(most)) && decimal(value).gt(one.plus(SMALL_COUNT)),
  );
  if (planned && isBeyond) return UNLIKELY;
  // "Có thêm 10 sản phẩm, nâng tổng số lên 14": well above the plan, the total is the weaker of the two.
  if (planned && TOTAL.test(wanted.name) && decimal(value).gt(decimal(planned).times(1.5))) return DOUBTFUL;
  // The latest figure can be that of a month, so the closer of the two is used.
  const ratios = [latest, planned].flatMap((known) => apart(value, known) ?? []);
  const ratio = ratios.length ? Math.min(...ratios) : 1;
  return ratio > 50 ? UNLIKELY : ratio > 5 ? DOUBTFUL : 1;
};

/** Rates and small counts are often planned to stay as they are. */
const LEAST_TELLING_AMOUNT = 30;

/**
 * An interview repeats next year's target in words that name no aim: "Thu 900 tỷ đồng là trong tầm tay". It is then exactly that
 * target, is compared with nothing, and differs from the `stored` result.
 */
export const repeatsLaterAim = (wanted: Wanted, stored: DecimalString, of: Candidate): boolean => {
  const { value, unit, narratedFor, percentOfPlan, plan, growth } = wanted;
  if (!value || !unit || !narratedFor || percentOfPlan || plan || growth || isPercent(unit)) return false;
  const isStated = (amount: DecimalString, own: string) =>
    apart(value, convertMeasure(amount, own, unit)) === 1;
  return (
    (decimal(value).gte(LEAST_TELLING_AMOUNT) || !decimal(value).isInteger()) &&
    !isStated(stored, of.unit) &&
    (of.aims ?? []).some((aim) => aim.period > narratedFor && isStated(aim.value, aim.unit))
  );
};

const TELLING_DIGITS = 4;

/** "Đã bàn giao 390 ha/386,68 ha": a plan with so many digits identifies its target under any name. */
export const quotesItsPlan = ({ plan, unit }: Wanted, { planned, unit: own }: Candidate): boolean => {
  const stated = plan && unit && !isPercent(own) ? convertMeasure(plan, unit, own) : null;
  return (
    !!stated && !!planned && decimal(stated).eq(planned) && decimal(stated).precision() >= TELLING_DIGITS
  );
};

/** What the rounding of a printed share does to the plan. */
const MOST_ROUNDED = 1.003;

/** "1.292 triệu USD, bằng 88,2% kế hoạch" is a result of the target that plans 1.465. */
export const impliesItsPlan = (wanted: Wanted, { planned, unit: own }: Candidate): boolean => {
  // Many rates have the same plan.
  const value =
    wanted.value && wanted.unit && !isPercent(own) ? convertMeasure(wanted.value, wanted.unit, own) : null;
  const implied = value && impliedPlan(wanted, value);
  return !!implied && (apart(implied, planned) ?? 2) < MOST_ROUNDED;
};

/** The text quotes the year's stored figure as the estimate that this one replaces. A round one can be that of anything. */
export const revisesItsResult = ({ revises, unit, narratedFor }: Wanted, of: Candidate): boolean => {
  const stored = of.results?.get(narratedFor ?? '')?.value;
  const quoted = revises && unit && stored ? convertMeasure(revises, unit, of.unit) : null;
  return (
    quoted !== null &&
    apart(quoted, stored) === 1 &&
    decimal(quoted).precision() > (isPercent(of.unit) ? 2 : 1)
  );
};

/**
 * Lists are split at commas: in "bán lẻ hàng hóa, doanh thu dịch vụ: 39.000" only the second half is taken as the
 * name. The value then matches the plan of the whole indicator, which the half would not.
 */
export const isOfItsSize = ({ value, unit }: Wanted, { latest, planned, unit: own }: Candidate): boolean => {
  const known = latest ?? planned;
  const converted = value && unit && known && !isPercent(own) ? convertMeasure(value, unit, own) : null;
  if (!known || converted === null || decimal(known).lte(0)) return false;
  const ratio = decimal(converted).div(known);
  return ratio.gt(0.6) && ratio.lt(1.6);
};

const MOST_RAISED = 1.06;

/** A little above the year's stored amount, as a final figure is above its estimate and no part is above its whole. */
export const raisesItsResult = ({ value, unit, narratedFor }: Wanted, of: Candidate): boolean => {
  const stored = of.results?.get(narratedFor ?? '')?.value;
  const own = value && unit && stored && !isPercent(of.unit) ? convertMeasure(value, unit, of.unit) : null;
  return !!own && !!stored && decimal(own).gt(stored) && decimal(own).lt(decimal(stored).times(MOST_RAISED));
};

const NEAR_AMOUNT = 1.2;
const NEAR_RATE = 1.1;
const NEAR_SMALL = 2;

/** A year's result is seldom far from its plan, and another figure is seldom near it. */
export const isNearPlan = (
  { value, unit, isOfYear, isGrowth }: Wanted,
  { planned, unit: own }: Candidate,
): boolean => {
  const converted = isOfYear && value && unit && planned ? convertMeasure(value, unit, own) : null;
  if (converted === null || !planned) return false;
  const isSmall =
    decimal(converted).minus(planned).abs().lte(NEAR_SMALL) && decimal(planned).lte(10 * NEAR_SMALL);
  const most = isSmall ? NEAR_SMALL : isPercent(own) && !isGrowth ? NEAR_RATE : NEAR_AMOUNT;
  return (apart(converted, planned) ?? most) < most;
};

export const isNearLatest = (wanted: Wanted, of: Candidate): boolean =>
  isNearPlan(wanted, { ...of, planned: of.latest });
