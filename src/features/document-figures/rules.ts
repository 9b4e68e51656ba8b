// Selects the result of a year from the figures stated in documents. Pure.

import { decimal } from '../../kernel/decimal.ts';
import { convertMeasure } from '../../kernel/measure.ts';
import { isResultKind } from '../../kernel/measure-kinds.ts';
import { firstOf } from '../../kernel/must-get.ts';
import { getPeriod, samePeriodBefore } from '../../kernel/period.ts';
import { isRoundingOf, lastPlaceOf, SAME_FIGURE, type Worded } from '../../kernel/rounding.ts';
import { completes } from '../../kernel/running-totals.ts';
import type { MeasureRelation, YearResult } from '../../kernel/stated.ts';
import type { DocumentFigure } from './contract.ts';
import { isCount } from './rules/count-subjects.ts';
import { findQuotedParts, findTooSmall } from './rules/flows.ts';
import { isOneOrganisation } from './rules/organisations.ts';
import { findOutliers } from './rules/outliers.ts';
import { findRival } from './rules/rivals.ts';
import { indexAsGrowth, isTableRow, preferSentence, withUsualDecimals } from './rules/table-rows.ts';

export { isRoundingOf };

type Result = DocumentFigure & { kind: YearResult['kind'] };
const isResult = (figure: DocumentFigure): figure is Result => isResultKind(figure.kind);

const hasNumber = ({ value, valueMin, relations }: DocumentFigure): boolean =>
  value !== null || valueMin !== null || relations.length > 0;

/** A larger revision changes the growth and the share that were stated with the figure. */
const SAME_UNROUNDED = 0.002;

type Amount = Pick<DocumentFigure, 'value' | 'unit' | 'qualifier' | 'kind'>;

/**
 * A comparison applies only to the figure with which it was stated, so it is not taken from a document with another
 * figure.
 */
export const agree = (a: Amount, b: Amount): boolean => {
  if (a.value === null || b.value === null) return true;
  const other = a.unit && b.unit ? convertMeasure(b.value, b.unit, a.unit) : b.value;
  if (other === null) return false;
  const [x, y] = [decimal(a.value), decimal(other)];
  const off = x.minus(y).abs();
  if (off.lte(x.abs().times(SAME_UNROUNDED))) return true;
  const rough = x.precision() < y.precision() ? x : y;
  // "Trên 20.000" does not round 19.680.
  const [{ qualifier }, exact] = rough === x ? [a, y] : [b, x];
  if (qualifier !== null && exact.lt(rough) !== qualifier.startsWith('<')) return false;
  const isRevised = rough === y && a.kind === 'actual' && b.kind === 'estimate';
  return !isRevised && off.lt(lastPlaceOf(rough)) && off.lte(x.abs().times(SAME_FIGURE));
};

/** "Vượt mốc 50 nghìn tỷ đồng" is still said of an amount that is larger by this factor. */
const MOST_ABOVE_BOUND = 1.25;

type Compared = Partial<Omit<Worded, 'kind'>> & { relations: readonly MeasureRelation[] };

const wordedOf = ({ value = null, unit = null, qualifier = null, approx = null }: Compared): Worded => ({
  value,
  unit,
  qualifier,
  approx,
  kind: 'actual',
});

/** Of two figures of one subject in one document: the first is a rounding or a bare lower bound of the second. */
export const isRestatementOf = (rough: Compared, full: Compared): boolean => {
  const { value, unit, qualifier, approx, relations } = rough;
  if (!value || !unit || !(qualifier ?? approx) || !full.value || !full.unit) return false;
  if (isRoundingOf(wordedOf(rough), wordedOf(full))) return true;
  if (qualifier !== '>' || unit === '%' || relations.some(({ type }) => type !== 'rank')) return false;
  const [bound, amount] = [decimal(value), decimal(convertMeasure(full.value, full.unit, unit) ?? 0)];
  return (
    amount.precision() > bound.precision() && amount.gt(bound) && amount.lt(bound.times(MOST_ABOVE_BOUND))
  );
};

const groupOf = ({ type }: MeasureRelation): string =>
  type === 'pct_of_prior' || type === 'yoy_times' ? 'yoy_pct' : type === 'vs_plan_pct' ? 'pct_of_plan' : type;

/** "Vượt 1,9% dự toán" says no more than "bằng 101,9% dự toán Trung ương giao". */
const restatesShare = (excess: MeasureRelation, share: MeasureRelation): boolean =>
  excess.type === 'vs_plan_pct' &&
  share.type.endsWith('_estimate') &&
  !!excess.value &&
  !!share.value &&
  decimal(excess.value).plus(100).eq(share.value);

const mergeRelations = (newest: DocumentFigure, all: readonly DocumentFigure[]): YearResult['relations'] => {
  const merged: YearResult['relations'] = [];
  const known = new Set<string>();
  // Comparisons without a figure belong to the figure of their own document.
  const replaced = new Set(all.filter((one) => !agree(newest, one)).map(({ source }) => source.documentId));
  replaced.delete(newest.source.documentId);
  for (const figure of all) {
    if (figure.value === null ? replaced.has(figure.source.documentId) : !agree(newest, figure)) continue;
    const own = figure.relations.filter((relation) => !known.has(groupOf(relation)));
    for (const relation of own) {
      known.add(groupOf(relation));
      merged.push(withUsualDecimals({ ...relation, source: figure.source }));
    }
  }
  const agreeing = all.filter((one) => agree(newest, one));
  const once = merged.filter((relation) => !merged.some((share) => restatesShare(relation, share)));
  // The quotient of two rates is no growth.
  return newest.unit === '%' ? once : once.map((relation) => indexAsGrowth(relation, agreeing));
};

/**
 * The figure whose comparisons `newest` takes although it is above any rounding of it: 64.180 for 65.000. Offices publish
 * such a pair, but no document states it.
 */
const findLender = (
  newest: DocumentFigure,
  all: readonly DocumentFigure[],
  relations: YearResult['relations'],
): YearResult['lender'] => {
  const { value, unit } = newest;
  if (!value || !unit) return undefined;
  const isBelow = (one: DocumentFigure) => {
    const amount = one.value && one.unit && convertMeasure(one.value, one.unit, unit);
    const most = lastPlaceOf(decimal(value)).div(2);
    const off = decimal(value).minus(amount || value);
    return off.gt(most) && off.gt(decimal(value).abs().times(SAME_UNROUNDED));
  };
  const lent = relations.filter(({ type }) => type !== 'rank');
  const lender = all.find((one) => lent.some(({ source }) => source === one.source) && isBelow(one));
  return lender?.value && lender.unit
    ? { value: lender.value, unit: lender.unit, source: lender.source }
    : undefined;
};

/**
 * The latest document that states the figure itself, and not only its comparisons; within it, a result before an
 * estimate, then the first, unless that only restates another.
 */
const chooseNewest = (figures: readonly Result[]): Result => {
  // Of the capital paid, "98%" and "98% kế hoạch" state the same.
  const isRate = figures.some(({ name, unit }) => unit === '%' && /giải ngân/iu.test(name));
  const numbered = figures.filter(
    ({ value, valueMin, relations }) =>
      value !== null || valueMin !== null || (isRate && relations.some(({ type }) => type === 'pct_of_plan')),
  );
  const dated = numbered[0] ?? firstOf(figures);
  // A document without a date is as new as the time it was saved, as it is for the scorecard.
  const first = numbered.find(({ issuedOn, savedAt }) => !issuedOn && savedAt > dated.savedAt) ?? dated;
  const own = numbered.filter(({ source }) => source.documentId === first.source.documentId);
  const chosen = own.find(({ kind }) => kind === 'actual') ?? first;
  return own.find((full) => isRestatementOf(chosen, full)) ?? chosen;
};

/** A table leaves out the word that the resolution has: "có thêm 4 xã". */
const countsAdditions = ({ isAddition, name, relations }: DocumentFigure, target?: DocumentFigure): boolean =>
  isAddition ||
  /^số .* tăng thêm$/iu.test(name) ||
  (target?.isAddition === true && relations.every(({ type }) => type !== 'ratio'));

const totalOf = ({ subjectId, relations }: DocumentFigure): number =>
  isCount(subjectId) ? Number(relations.find(({ type }) => type === 'ratio')?.denominator ?? 0) : 0;

/** A list of targets can shrink a little; a count of far fewer is that of one area. */
const LEAST_OF_TOTAL = 0.75;

/** Of the counts of targets met, "14/16" says more than a later "7/9" or "hoàn thành 21 chỉ tiêu". */
const withTotal = (figures: readonly Result[]): readonly Result[] => {
  const most = Math.max(...figures.map(totalOf));
  return figures.filter((figure) => totalOf(figure) >= most * LEAST_OF_TOTAL);
};

/** The figure of one organisation does not revise that of the locality. */
const preferWhole = (figures: readonly Result[]): readonly Result[] => {
  const ofWhole = figures.filter(({ issuer }) => !isOneOrganisation(issuer));
  return ofWhole.length ? ofWhole : figures;
};

/** Parts of a total that moved by less than this still describe it. */
const MOST_REVISED = 0.02;

const isReplacedBy = (stated: DocumentFigure, current: YearResult): boolean => {
  const { value, unit, source } = current;
  if (source.documentId === stated.source.documentId && isRestatementOf(stated, current)) return false;
  const other = value && unit && stated.unit ? convertMeasure(value, unit, stated.unit) : null;
  return (
    other !== null &&
    stated.value !== null &&
    decimal(other).minus(stated.value).abs().gt(decimal(other).abs().times(MOST_REVISED))
  );
};

type Chosen = { result: YearResult; figure: DocumentFigure };

const isGrowthOnly = ({ unit, value, relations }: DocumentFigure): boolean =>
  unit === '%' && relations.some((one) => one.type === 'yoy_pct' && one.value === value);

const currencyOf = ({ unit }: DocumentFigure): string | undefined =>
  /đồng(?! chí)|USD/u.exec(unit ?? '')?.[0];

const isRevisedSince = (stated: DocumentFigure, current: YearResult): boolean =>
  !agree(current, stated) &&
  !(current.source.documentId === stated.source.documentId && isRestatementOf(stated, current));

/** "90 triệu đồng, tương đương 3.600 USD" and "900 tỷ đồng; tăng 9%" are one figure, which a revision replaces as a whole. */
const withOwnAmounts = (chosen: readonly Chosen[], figures: readonly DocumentFigure[]): Chosen[] => {
  const keyOf = ({ source, period, name }: DocumentFigure) =>
    [source.documentId, period, name.toLowerCase()].join();
  const amounts = Map.groupBy(
    figures.filter((one) => isResult(one) && one.unit !== '%'),
    keyOf,
  );
  const results = new Map(chosen.map(({ result }) => [result.subjectId, result]));
  return chosen.map(({ result, figure }) => {
    const leads = ({ unit }: DocumentFigure) =>
      isGrowthOnly(figure) || (figure.unit?.startsWith('USD') && unit?.startsWith('triệu đồng'));
    const beside = amounts.get(keyOf(figure)) ?? [];
    const amount = beside.find(leads);
    const current = amount && results.get(amount.subjectId);
    const isOutdated = amount && current && isRevisedSince(amount, current);
    const currency = currencyOf(figure);
    const other = currency ? beside.find((one) => (currencyOf(one) ?? currency) !== currency) : undefined;
    const equivalent = other?.value && other.unit && { value: other.value, unit: other.unit };
    return {
      result: { ...result, ...(isOutdated && { isOutdated }), ...(equivalent && { equivalent }) },
      figure,
    };
  });
};

/** Trailing zeros are taken for rounding only after so many digits. */
const LEAST_DIGITS = 3;

/** A figure that is only rounded in one of the two documents is not revised. */
const isRevisedBy = (stated: DocumentFigure, { value, unit, source }: YearResult): boolean => {
  const other = value && unit && stated.unit ? convertMeasure(value, unit, stated.unit) : null;
  if (other === null || stated.value === null || source.documentId === stated.source.documentId) return false;
  const [a, b] = [decimal(other), decimal(stated.value)];
  const digits = Math.max(LEAST_DIGITS, Math.min(a.precision(), b.precision()));
  return !a.toSignificantDigits(digits).eq(b.toSignificantDigits(digits));
};

const withWholes = (chosen: readonly Chosen[], figures: readonly DocumentFigure[]): YearResult[] => {
  const byId = new Map<string | null, DocumentFigure>(figures.map((figure) => [figure.id, figure]));
  const results = new Map(chosen.map(({ result }) => [result.subjectId, result]));
  return chosen.map(({ result, figure }) => {
    const stated = byId.get(figure.wholeId);
    const whole = stated?.period === figure.period ? results.get(stated.subjectId) : undefined;
    if (!stated || !whole || whole === result) return result;
    const own = { subjectId: whole.subjectId, isReplaced: isReplacedBy(stated, whole) };
    return { ...result, whole: isRevisedBy(stated, whole) ? { ...own, isRevised: true as const } : own };
  });
};

/** Whether a document is from before the last two months of a year, and so can only forecast it. */
export const isForecast = (issuedOn: string | null, year: string): boolean =>
  issuedOn !== null && issuedOn < `${year}-11`;

/** Months can pass a rate without outdating it. `figures`: those of its subject, newest first. */
const findPassing = (forecast: Result, figures: readonly Result[]): YearResult['passedBy'] => {
  const isSoFar = ({ period, issuedOn }: Result) =>
    period.startsWith(`${forecast.period}-`) &&
    getPeriod(period).fromMonth === 1 &&
    (issuedOn === null || issuedOn > (forecast.issuedOn ?? ''));
  const [latest] = figures
    .filter(isSoFar)
    .sort((a, b) => getPeriod(b.period).toMonth - getPeriod(a.period).toMonth);
  const { unit } = forecast;
  if (!latest?.value || !latest.unit || !forecast.value || !unit || unit === '%') return undefined;
  const value = convertMeasure(latest.value, latest.unit, unit);
  return value !== null && decimal(value).gt(forecast.value)
    ? { value, unit, period: latest.period, source: latest.source }
    : undefined;
};

/**
 * One result for each subject of a period. `figures` must belong to one unit, be sorted by newest document, and cover
 * the year and the previous one. A figure for part of the period is never its result; it only counts as a mention of
 * the subject. A withdrawn figure is none either, but shows what was stated with it to be outdated.
 */
export const chooseYearResults = (
  saved: readonly DocumentFigure[],
  period: string,
  targetOf: (subjectId: string) => string | null,
): YearResult[] => {
  const figures = saved.filter(({ withdrawnAt }) => withdrawnAt === null);
  const before = samePeriodBefore(getPeriod(period)).code;
  const bySubject = Map.groupBy(figures.filter(isResult), ({ subjectId }) => subjectId);
  const aims = new Map(
    figures
      .filter((one) => one.kind === 'target' && one.period === period)
      .map((one) => [one.subjectId, one]),
  );
  const outliers = findOutliers(figures, period);
  const tooSmall = new Set([...findTooSmall(figures, period), ...findQuotedParts(figures, period)]);
  const isEarly = ({ issuedOn }: DocumentFigure) => isForecast(issuedOn, period);
  const isReviewed = figures.some((one) => one.period === period && isResult(one) && !isEarly(one));
  const chosen = [...bySubject].flatMap(([subjectId, all]): Chosen[] => {
    const stated = preferWhole(all.filter((figure) => figure.period === period && hasNumber(figure)));
    if (!stated.length) return [];
    const plausible = stated.filter((one) => !outliers.has(one.source.documentId) && !tooSmall.has(one));
    const comparable = withTotal(plausible.length ? plausible : stated);
    // A count of targets up to October stands for the year only until the year itself is counted.
    const isRecounted =
      isCount(subjectId) && comparable.some((one) => one.kind === 'actual' && !isEarly(one));
    const ofPeriod = comparable.filter(
      (one) =>
        (!isRecounted || one.kind === 'actual') &&
        !(one.countedTo && comparable.some((whole) => completes(whole, one))),
    );
    const latest = preferSentence(chooseNewest(ofPeriod), ofPeriod);
    const newest =
      ofPeriod.find((one) => isRoundingOf(latest, one) && (isEarly(latest) || !isEarly(one))) ?? latest;
    // An article of last year has an early estimate, which has been revised since.
    const last = all.find(
      ({ period, value, isOfficial, source }) =>
        period === before &&
        value !== null &&
        (isOfficial || stated.some((one) => one.source.documentId === source.documentId)),
    );
    const rival = findRival(newest, ofPeriod);
    const relations = mergeRelations(newest, [newest, ...ofPeriod.filter((one) => one !== newest)]);
    const lender = findLender(newest, ofPeriod, relations);
    const isEarlyEstimate = period.length === 4 && newest.kind === 'estimate' && isEarly(newest);
    const passedBy = isEarlyEstimate && targetOf(subjectId) !== null && findPassing(newest, all);
    const result: YearResult = {
      subjectId,
      targetId: targetOf(subjectId),
      name: newest.name,
      area: newest.area,
      value: newest.value,
      valueMin: newest.valueMin,
      valueMax: newest.valueMax,
      unit: newest.unit,
      kind: newest.kind,
      period,
      qualifier: newest.qualifier,
      approx: newest.approx,
      change: newest.change,
      ...(countsAdditions(newest, aims.get(subjectId)) && { isAddition: true as const }),
      ...(newest.countedTo !== null && { countedTo: newest.countedTo }),
      priceBasis: newest.priceBasis,
      source: newest.source,
      reportedBy: newest.recordedBy,
      reportedAt: newest.recordedAt,
      ...(newest.issuedOn !== null && { issuedOn: newest.issuedOn }),
      ...(newest.isOfficial && { isOfficial: true as const }),
      ...(isOneOrganisation(newest.issuer) && { isOfOrganisation: true as const }),
      ...(ofPeriod.every(({ source }) => isTableRow(source)) && { isOnlyInTables: true as const }),
      relations,
      ...(lender && { lender }),
      previous: last
        ? {
            value: last.value,
            valueMin: last.valueMin,
            valueMax: last.valueMax,
            unit: last.unit,
            period: before,
            source: last.source,
            ...(last.kind === 'estimate' && { isEstimate: true as const }),
          }
        : null,
      mentions: new Set(
        all.filter((one) => one.period.startsWith(period)).map(({ source }) => source.documentId),
      ).size,
      ...(rival && { rival }),
      ...(plausible.length === 0 && { isOutlier: true as const }),
      ...(isEarlyEstimate && isReviewed && { isForecast: true as const }),
      ...(passedBy && { passedBy }),
    };
    return [{ result, figure: newest }];
  });
  return withWholes(withOwnAmounts(chosen, saved), saved);
};
