// The results of the year that can be published, one entry per target or subject, in the order of the text.
import { formatDecimal } from '../../../kernel/format.ts';
import type { MeasureRelation, YearResult } from '../../../kernel/stated.ts';
import { type MeasureToWrite, OF_PROVINCES } from '../../../prose/write/index.ts';
import type { ScorecardRow, SnapshotContent } from '../../assessments/index.ts';
import { isCount, isTableRow } from '../../document-figures/index.ts';
import { isGrowthFigure } from '../../readings/index.ts';
import { isStatedWith } from './followers.ts';
import { joinResults } from './join-results.ts';
import { resultToWrite } from './measures.ts';
import { withoutMisplacedComparisons } from './misplaced-comparisons.ts';
import { byPosition, type Position, positionTargets } from './order.ts';
import { listOtherResults, type OtherResult } from './other-results.ts';
import { hasOutdatedGrowth, hasOutdatedShare } from './outdated-results.ts';
import {
  asGrowth,
  findRelatedTarget,
  isAmountOfGrowth,
  isCountOfRate,
  isLevelAfterFall,
  withoutPlanOfWhole,
  withoutRepeated,
} from './related-targets.ts';
import { listWithdrawn, OF_EARLIER_REPORT } from './repeats.ts';
import { findSector, findSectorOfTarget, sectorName, withoutListedShares } from './sectors.ts';
import { officialUnit, previousRelation, resultMeasure, withoutPrevious } from './stated.ts';
import { listSuperseded } from './superseded.ts';
import { statesOtherChange } from './target-comparisons.ts';

export type ResultToWrite = {
  /** The target's id, or the subject's where no target is about it. */
  key: string;
  isTarget: boolean;
  position: Position;
  measure: MeasureToWrite;
  source: YearResult['source'] | null;
  /** Set into the first draft; the others wait for the editor to add them. */
  isComposed: boolean;
  needsCheck?: boolean;
  subjectId: string | undefined;
  /** The subject that it is a part of. */
  wholeId?: string | undefined;
  /** The projects or firms whose capital it is. */
  capitalOf?: string | undefined;
  equivalent?: YearResult['equivalent'];
  /** Its document states it with the growth that is the result of the target before it. */
  isGrownAmount?: boolean;
  /** Of a sector of the economy: its place among the parts of a whole. */
  rank?: number | undefined;
};

const ON_LAST_YEAR = /^(?:yoy_|pct_of_prior)/;

/** The figure of the year before adds nothing to a change on it, except to that of a growth rate. */
const withPrevious = (measure: MeasureToWrite, result: YearResult): MeasureToWrite => {
  const types = measure.relations.map(({ type }) => type);
  const isCompared = types.some((type) => ON_LAST_YEAR.test(type)) && !isGrowthFigure(result);
  return isCompared || types.includes('prior_value')
    ? measure
    : { ...measure, relations: [...measure.relations, ...previousRelation(result)] };
};

/** The scorecard's result with what documents compare it with; else what documents state in its place. */
const ofTarget = (row: ScorecardRow, result: YearResult | undefined, position: Position): ResultToWrite[] => {
  const measure = resultToWrite(row, result) ?? (result ? resultMeasure(result, row.name.vi) : null);
  if (!measure) return [];
  return [
    {
      key: row.targetId,
      isTarget: true,
      position,
      measure: result && !statesOtherChange(row, result) ? withPrevious(measure, result) : measure,
      source: row.result?.source ?? result?.source ?? null,
      isComposed: true,
      subjectId: row.indicator?.id,
      wholeId: result?.whole?.isReplaced ? undefined : result?.whole?.subjectId,
      rank: findSectorOfTarget(row)?.rank,
    },
  ];
};

const ofSubject = ({ result, position, isComposed, needsCheck, capitalOf }: OtherResult): ResultToWrite => {
  const sector = findSector(result);
  const stated = resultMeasure(result, sector ? sectorName(sector, result) : undefined);
  // The parts of a total that was revised since were provisional too.
  const measure: MeasureToWrite = result.whole?.isRevised ? { ...stated, kind: 'estimate' } : stated;
  // The parts of a breakdown are written as one list, which two years would make unreadable.
  const isPart = measure.indicator.includes(': ');
  return {
    key: result.subjectId,
    isTarget: false,
    position,
    measure: isPart ? measure : withPrevious(measure, result),
    source: result.source,
    isComposed,
    needsCheck,
    subjectId: result.subjectId,
    wholeId: result.whole?.subjectId,
    capitalOf,
    equivalent: result.equivalent,
    rank: sector?.rank,
  };
};

/** In words. A count beside its rate does not repeat a name as long as "đảng viên hoàn thành tốt nhiệm vụ". */
const LONG_NAME = 6;

const isLongCount = (row: ScorecardRow, { indicator, unit = '' }: MeasureToWrite): boolean =>
  row.indicator?.unit === '%' &&
  /^(?:đảng viên|đồng chí|tổ chức|chi bộ)/u.test(unit) &&
  indicator.split(' ').length >= LONG_NAME;

const OF_RATE = /^(?:tốc độ|tăng trưởng|mức|t[ỷỉ] lệ|chỉ số)/iu;

/** The amount of what a target names takes the target's words, so that one clause can state both. */
const nameBeside = (
  target: MeasureToWrite,
  { indicator, unit, priceBasis, relations }: MeasureToWrite,
): string =>
  target.unit?.startsWith('%') &&
  /đồng|USD/u.test(unit ?? '') &&
  !OF_RATE.test(target.indicator) &&
  !(target.unit === '%' && relations.some(({ type }) => type === 'yoy_pct')) &&
  (priceBasis ?? target.priceBasis) === target.priceBasis &&
  asGrowth(target.indicator) === asGrowth(indicator)
    ? target.indicator
    : indicator;

const besideTarget = (
  row: ScorecardRow,
  target: ResultToWrite,
  other: OtherResult,
  isFirst: boolean,
  asRead: YearResult | undefined,
): ResultToWrite => {
  const { indicator } = row;
  const own = ofSubject(other);
  const isInDollars = /^USD/u.test(own.measure.unit ?? '') && /^triệu đồng/u.test(indicator?.unit ?? '');
  const isApart = isInDollars && !isStatedWith(own, target);
  const measure = {
    // The target's sentence has its own year before.
    ...withoutPrevious(own.measure),
    indicator: nameBeside(target.measure, own.measure),
    ...(isLevelAfterFall(row, other.result) && {
      indicator: target.measure.indicator,
      change: own.measure.change ?? ('to' as const),
    }),
    continues: !isApart,
    isEquivalent:
      (isFirst && (isCountOfRate(row, other.result) || isLongCount(row, own.measure))) ||
      (isInDollars && !isApart) ||
      (target.measure.unit === '% kế hoạch' && /đồng$/u.test(own.measure.unit ?? '')),
  };
  const isGrownAmount = isAmountOfGrowth(row, asRead ?? other.result) && measure.relations.length === 0;
  const { position } = target;
  return { ...own, isTarget: true, position, measure, isGrownAmount, wholeId: undefined, rank: undefined };
};

const hasChange = (result: YearResult): boolean =>
  !isGrowthFigure(result) && result.relations.some(({ type }) => ON_LAST_YEAR.test(type));

const hasGrowth = ({ relations }: YearResult): boolean => relations.some(({ type }) => type === 'yoy_pct');

const OF_PLAN = /^(?:kế hoạch|mục tiêu|chỉ tiêu|nghị quyết|dự toán)/iu;
/** The only others whose figure an announcement quotes. */
const WIDER_PLACE = /bình quân|trung bình|chung|cả nước|toàn |vùng|khu vực|GDP/iu;
const hasShareOfPlan = ({ targetId, relations }: YearResult): boolean =>
  targetId !== null || relations.some(({ type }) => type === 'pct_of_plan');

/** "Dịch vụ tăng 6%, đóng góp 28%" is its part of the growth, and would be read as its share of the economy. */
const isContribution = (result: YearResult, share: string | null | undefined): boolean =>
  isGrowthFigure(result) && result.source.text?.includes(`góp ${share?.replace('.', ',')}`) === true;

/** "Giảm từ 5% xuống 4%" does not print the year that it started from, so the draft names none. */
const startsFrom = ({ source }: YearResult, value: string | null | undefined): boolean =>
  source.text?.includes(`từ ${formatDecimal(value ?? '0')}`) === true;

/** A plan and the share of it say one thing. A table also has the quotient of two rates, which would be read as points. */
const isRedundant = (result: YearResult, type: MeasureRelation['type']): boolean => {
  const isAmount = result.targetId === null && result.unit !== '%';
  if (isAmount && type === 'plan_value') return result.relations.some((one) => one.type === 'pct_of_plan');
  const has = (own: MeasureRelation['type']) =>
    result.relations.some((one) => one.type === own && isTableRow(one.source));
  if (result.targetId !== null || !has(type)) return false;
  if (result.unit !== '%' || isGrowthFigure(result)) return type === 'plan_value' && has('pct_of_plan');
  return type === 'pct_of_prior' || (type === 'pct_of_plan' && has('plan_value'));
};

/**
 * "Xếp thứ 3" and "tăng 7 bậc" say nothing without the ranking, nor an average without its years; a multiple of the plan repeats its share. A figure
 * that was corrected, or that of another province, is not published.
 */
const withoutAsides = (result: YearResult): YearResult => ({
  ...result,
  relations: result.relations.filter(
    ({ type, denominator, basis, unit, value }) =>
      // "Dự kiến vượt 320.000 tỷ đồng" was a level.
      !(
        type === 'vs_plan_abs' &&
        officialUnit(unit ?? null) === officialUnit(result.unit) &&
        Number(value) >= Number(result.value ?? Number.NaN)
      ) &&
      (type !== 'rank' || basis || (denominator && (unit || OF_PROVINCES.has(denominator)))) &&
      unit !== 'bậc' &&
      !(
        type === 'yoy_abs' &&
        value?.replace('-', '') === result.value &&
        / giảm(?: |$)/u.test(result.name)
      ) &&
      !isRedundant(result, type) &&
      !(type === 'share_pct' && !basis && isContribution(result, value)) &&
      !(type === 'share_pct' && Number(value) > 100) &&
      !(type === 'avg_annual_pct' && (hasGrowth(result) || /tốc độ|tăng trưởng/iu.test(result.name))) &&
      !(type === 'other_value' && !WIDER_PLACE.test(basis ?? '')) &&
      !(unit === 'lần' && OF_PLAN.test(basis ?? '') && hasShareOfPlan(result)) &&
      !(type.startsWith('vs_other') && basis === `năm ${Number(result.period) - 1}` && hasChange(result)) &&
      !(type === 'prior_value' && (hasChange(result) || startsFrom(result, value))) &&
      !OF_EARLIER_REPORT.test(basis ?? ''),
  ),
});

type Compared = YearResult['relations'][number];

const regionOf = ({ basis }: Compared): string | undefined =>
  basis
    ?.toLowerCase()
    .replace(/^khu vực/u, 'vùng')
    .replace('đbscl', 'đồng bằng sông cửu long');

/** Two ranks among the same places can be in different rankings. */
const isSameComparison = (a: Compared, b: Compared): boolean =>
  a.type === b.type &&
  (a.type === 'rank'
    ? a.value === b.value && a.numerator === b.numerator && regionOf(a) === regionOf(b)
    : a.basis === b.basis);

/** A second comparison with the same basis was read from the clause after the figure's own. */
const withoutSecondComparisons = (result: YearResult): YearResult => {
  const relations = result.relations.filter(
    (one, _, all) => one === all.find((other) => isSameComparison(one, other)),
  );
  return result.value === null ? result : { ...result, relations };
};

const withoutOutdatedGrowth = (snapshot: SnapshotContent, result: YearResult): YearResult =>
  !isGrowthFigure(result) && hasOutdatedGrowth(snapshot, result, 0)
    ? { ...result, relations: result.relations.filter(({ type }) => type !== 'yoy_pct') }
    : result;

/** The results as they are written. Their numbers are bound by position, so the binder needs the same ones. */
export const resultsToState = (snapshot: SnapshotContent): YearResult[] =>
  withoutListedShares(snapshot.results)
    .filter(({ subjectId }) => !isCount(subjectId))
    .map((result) => withoutOutdatedGrowth(snapshot, result))
    .map(withoutMisplacedComparisons)
    .map((result) => withoutPlanOfWhole(snapshot.rows, result))
    .map((result) => withoutRepeated(snapshot.rows, withoutSecondComparisons(withoutAsides(result))));

/** An estimate is outdated together with its growth, and any figure with its share. */
const listOutdated = (snapshot: SnapshotContent): string[] =>
  snapshot.results
    .filter(
      (one) =>
        ((one.kind === 'estimate' || isGrowthFigure(one)) && hasOutdatedGrowth(snapshot, one)) ||
        hasOutdatedShare(snapshot, one),
    )
    .map(({ subjectId }) => subjectId);

/** By topic. Within one the targets come first, each followed by the results that say more about it. */
export const listResults = (snapshot: SnapshotContent): ResultToWrite[] => {
  const { rows } = snapshot;
  const results = resultsToState(snapshot);
  const byTarget = new Map(results.flatMap((result) => (result.targetId ? [[result.targetId, result]] : [])));
  const asRead = new Map(snapshot.results.map((result) => [result.subjectId, result]));
  const written = new Map(
    [...positionTargets(rows)].map(([row, position]) => [
      row,
      ofTarget(row, byTarget.get(row.targetId), position),
    ]),
  );
  const stated = rows.filter((row) => written.get(row)?.length);
  const others = Map.groupBy(
    listOtherResults(
      rows,
      results,
      new Set([
        ...listWithdrawn(snapshot.results),
        ...listOutdated(snapshot),
        ...listSuperseded(snapshot.results),
      ]),
    ),
    ({ result, isComposed }) =>
      isComposed ? findRelatedTarget(stated, asRead.get(result.subjectId) ?? result) : undefined,
  );
  const all = [
    ...[...written].flatMap(([row, own]) =>
      own.flatMap((target) => [
        target,
        ...(others.get(row) ?? []).map((other, i) =>
          besideTarget(row, target, other, i === 0, asRead.get(other.result.subjectId)),
        ),
      ]),
    ),
    ...(others.get(undefined) ?? []).map(ofSubject),
  ];
  return joinResults(all.sort((a, b) => byPosition(a.position, b.position)));
};
