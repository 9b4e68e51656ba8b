// Finds the results that repeat another one under a different name, or that a later document replaces.
import { type Decimal, decimal } from '../../../kernel/decimal.ts';
import { convertMeasure } from '../../../kernel/measure.ts';
import { meaningOf } from '../../../kernel/name-meaning.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import { isRestatementOf, isRoundingOf } from '../../document-figures/index.ts';
import { areOutputAndValueAdded, isBeyondRevision } from '../../readings/index.ts';
import { withoutOwnPlace } from './own-place.ts';
import { officialUnit } from './stated.ts';

/** `grown`: what grows, without its place and year. `hasGrdp`: the body computes one, unlike a district. */
type Named = { result: YearResult; words: string; core: string[]; grown: string; hasGrdp?: boolean };

/** Words that one document adds to a name and another leaves out. They can matter, so the figures must be close. */
const OPTIONAL = new Set(
  'dang ky vao chung binh quan xa hoi quy doi moi cap tinh thanh pho huyen von dau phat trien san xuat =HIENHANH =SOSANH =GTSX =GTTT =SANLUONG =DIENTICH =MOILAP'.split(
    ' ',
  ),
);
const PLACE = / (?:\p{Lu}\p{Ll}+ \p{Lu}\p{Ll}+|Thủ đô|TP\.?(?: ?HCM)?)(?!\p{L})/gu;
const REVENUE_FROM = /(?:nguồn |khoản )?thu (?:NSNN |ngân sách (?:nhà nước )?)?từ/iu;

const nameOf = (result: YearResult): Named => {
  const meaning = (name: string) =>
    meaningOf(name, { isRate: result.unit === '%', isGrowing: false, level: null }).words;
  const name = withoutOwnPlace(result.name)
    .replace(REVENUE_FROM, 'thu từ')
    .replace(/^sản xuất công nghiệp$/iu, (own) => (result.unit === '%' ? `chỉ số ${own}` : own))
    .replace(/\([^()]*giá [^()]*\)/giu, '');
  const placeless = name.replace(PLACE, (place) => (/Xuân|Thu$/u.test(place) ? place : ''));
  const grown = meaningOf(placeless.replace(/ \d{4}$/, ''), {
    isRate: true,
    isGrowing: true,
    level: null,
  }).words;
  const core = meaning(placeless)
    .split(' ')
    .filter((word) => word && !OPTIONAL.has(word));
  return { result, words: meaning(name), core, grown };
};

const grows = ({ relations }: YearResult): boolean =>
  relations.some(({ type }) => type === 'yoy_pct' || type === 'yoy_times' || type === 'pct_of_prior');

const isPartWithGrowth = (result: YearResult): boolean => result.whole !== undefined && grows(result);

/**
 * A rate or a comparison alone says the same as an amount `a` with its growth or share; two amounts do if their units
 * can be converted.
 */
const saysTheSame = (a: YearResult, b: YearResult): boolean => {
  if (a.change !== b.change && (a.change === 'by' || b.change === 'by')) return false;
  if (a.priceBasis && b.priceBasis && a.priceBasis !== b.priceBasis) return false;
  // A sentence leaves the constant prices of a sector to its whole, and a table adds the current ones.
  if (
    [a, b].some((one) => one.isOnlyInTables && one.priceBasis === 'current') &&
    [a, b].some(isPartWithGrowth)
  )
    return false;
  if (b.unit === '%' && !grows(b) && a.unit !== '%' && a.relations.some(({ type }) => type === 'share_pct'))
    return true;
  if (a.unit === '%' || b.unit === '%')
    return a.unit === b.unit ? grows(a) === grows(b) : grows(a) && grows(b);
  return a.unit !== null && b.unit !== null && convertMeasure('1', a.unit, b.unit) !== null;
};

/** Both values in the unit of the first; null where they cannot be compared. */
const valuesOf = (a: YearResult, b: YearResult): [Decimal, Decimal] | null => {
  const other = b.value && a.unit && b.unit ? convertMeasure(b.value, b.unit, a.unit) : null;
  return a.value && other ? [decimal(a.value), decimal(other)] : null;
};

/** Two subjects rarely have the same amount with this many digits, and less often the more their names agree. */
const TELLING_DIGITS = 4;
const MOST_REVISED = 0.15;

const isSameAmount = (a: Named, b: Named): boolean => {
  const [x, y] = valuesOf(a.result, b.result) ?? [];
  if (!x || !y?.eq(x) || a.result.source.documentId === b.result.source.documentId) return false;
  const common = a.core.filter((word) => b.core.includes(word));
  if (a.result.unit === '%') return x.precision() >= TELLING_DIGITS - Number(common.includes('=GRDP'));
  if (growthOf(a) != null && growthOf(a) === growthOf(b)) return true;
  if (common.length === 0) return x.precision() >= TELLING_DIGITS;
  const isWithinName = common.length === Math.min(a.core.length, b.core.length);
  if (isWithinName && a.result.isAddition && b.result.isAddition) return true;
  return x.precision() >= TELLING_DIGITS - (isWithinName && MEASURED.test(a.result.unit ?? '') ? 2 : 1);
};

/** "=BANLE" and "=BANLEDICHVU" have one stem. */
const STEM = 6;

const MOST_REWORDED = 0.05;
const LEAST_SHARED = 0.6;

/** A later document words a large amount otherwise and moves it by a few per cent, which two subjects rarely are apart. */
const isReworded = (a: Named, b: Named): boolean => {
  const [x, y] = valuesOf(a.result, b.result) ?? [];
  if (!x || !y || !MEASURED.test(a.result.unit ?? '') || a.result.unit === '%') return false;
  if (a.result.source.documentId === b.result.source.documentId || !isNewer(a.result, b.result)) return false;
  const [own, other] = [a.words.split(' '), b.words.split(' ')];
  const shared = own.filter((word) => other.includes(word)).length;
  return (
    x.precision() >= TELLING_DIGITS &&
    y.minus(x).abs().lte(x.abs().times(MOST_REWORDED)) &&
    shared >= LEAST_SHARED * Math.min(own.length, other.length)
  );
};

/** "Vốn đăng ký tăng 41%", before a document that states the amount with its growth. */
const isGrowthOf = (amount: Named, rate: Named): boolean =>
  amount.core.length > 0 &&
  amount.core.join() === rate.core.join() &&
  amount.result.unit !== '%' &&
  rate.result.unit === '%' &&
  !areOutputAndValueAdded([amount.result, rate.result], amount.hasGrdp === true) &&
  // A growth alone is at constant prices, unless it says otherwise.
  (amount.result.priceBasis !== 'current' || rate.result.priceBasis === 'current') &&
  grows(rate.result) &&
  isNewer(amount.result, rate.result);

const growthOf = ({ result }: Named) => result.relations.find(({ type }) => type === 'yoy_pct')?.value;

/** "Tổng mức bán lẻ tăng 52,4%" beside an amount with that growth, under a longer or shorter name. */
const restatesGrowth = (amount: Named, rate: Named): boolean => {
  const isStated = ({ type, value }: YearResult['relations'][number]) =>
    amount.result.relations.some((own) => own.type === type && own.value === value);
  if (amount.result.unit === '%' || rate.result.unit !== '%' || !rate.result.relations.every(isStated))
    return false;
  const growth = growthOf(rate);
  if (!growth || growth !== growthOf(amount)) return false;
  if (amount.words === rate.words) return true;
  const stems = ({ core }: Named) => core.map((word) => word.slice(0, STEM));
  return (
    decimal(growth).precision() >= TELLING_DIGITS - 1 &&
    stems(rate).some((one) => stems(amount).includes(one))
  );
};

const MOST_ROUNDED_GROWTH = 0.5;

/** "Kinh tế An Sơn tăng hơn 9%" in a headline, beside the 9,03% of a report. */
const roundsGrowth = (exact: Named, rough: Named): boolean => {
  const [x, y] = [growthOf(exact), growthOf(rough)];
  if (!x || !y || rough.result.unit !== '%' || rough.result.relations.length > 1) return false;
  return (
    exact.grown === rough.grown &&
    decimal(x).decimalPlaces() > decimal(y).decimalPlaces() &&
    decimal(x).minus(y).abs().lt(MOST_ROUNDED_GROWTH)
  );
};

const isRevised = (a: Named, b: Named): boolean => {
  const [x, y] = valuesOf(a.result, b.result) ?? [];
  return (
    a.core.length > 0 &&
    a.core.join() === b.core.join() &&
    !areOutputAndValueAdded([a.result, b.result], a.hasGrdp === true) &&
    a.result.source.documentId !== b.result.source.documentId &&
    x !== undefined &&
    y?.minus(x).abs().lte(x.abs().times(MOST_REVISED)) === true
  );
};

/** All visitors, as opposed to the foreign ones or those who stayed. */
const isVisitors = ({ result: { name, unit } }: Named): boolean =>
  /lượt/u.test(unit ?? '') &&
  /khách.*(?:du lịch|tham quan)/iu.test(name) &&
  !/quốc tế|nội địa|lưu trú|nước ngoài|trong nước/iu.test(name);

/** One report counts "khách tham quan", and the next "khách du lịch". */
const revisesVisitors = (a: Named, b: Named): boolean => {
  const [x, y] = (isVisitors(a) && isVisitors(b) && valuesOf(a.result, b.result)) || [];
  const isClose = x !== undefined && y?.minus(x).abs().lte(x.times(MOST_REWORDED)) === true;
  return isClose && a.result.source.documentId !== b.result.source.documentId;
};

export type Dated = Pick<YearResult, 'issuedOn' | 'reportedAt'>;

/** By the days of the documents; where one has none, by the order of saving. */
export const isNewer = (a: Dated, b: Dated): boolean =>
  a.issuedOn && b.issuedOn && a.issuedOn !== b.issuedOn
    ? a.issuedOn > b.issuedOn
    : a.reportedAt > b.reportedAt;

const isLater = (a: YearResult, b: YearResult): boolean =>
  a.source.documentId === b.source.documentId ? (a.source.start ?? 0) < (b.source.start ?? 0) : isNewer(a, b);

/** A target, else the result with more comparisons. */
export const isFuller = (a: YearResult, b: YearResult): boolean => {
  const weight = ({ targetId, relations }: YearResult) => (targetId ? 100 : relations.length);
  return weight(a) === weight(b) ? isLater(a, b) : weight(a) > weight(b);
};

const MEASURED = /đồng(?! chí)|USD|đô la|t[ỷỉ]$|tấn|ha$|lượt|%/iu;

/** "10 xã đạt chuẩn" in the year and "319/411 xã đạt chuẩn" in all are two results under one name. */
const isTotalAndAddition = (a: YearResult, b: YearResult): boolean => {
  const [x, y] = valuesOf(a, b) ?? [];
  return (
    x !== undefined &&
    y !== undefined &&
    !MEASURED.test(a.unit ?? '') &&
    (x.gt(y.times(2)) || y.gt(x.times(2)))
  );
};

const LEAST_TRANSFERS = 1.25;
/** A mountain district lives almost wholly on transfers. */
const MOST_TRANSFERS = 40;

/** A district's "tổng thu ngân sách" includes what the province transfers, unlike its revenue "trên địa bàn". */
const isRevenueWithTransfers = (total: YearResult, own: YearResult): boolean => {
  const [x, y] = valuesOf(total, own) ?? [];
  const isPair = /^tổng thu ngân sách(?!.*địa bàn)/iu.test(total.name) && own.name.includes('địa bàn');
  return (
    isPair &&
    x !== undefined &&
    y !== undefined &&
    x.gt(y.times(LEAST_TRANSFERS)) &&
    x.lt(y.times(MOST_TRANSFERS))
  );
};

const isOnlyCompared = ({ value, valueMin, unit }: YearResult): boolean =>
  (value === null && valueMin === null) || unit === 'lần';

const hasOtherPlan = (one: YearResult, other: YearResult): boolean =>
  one.relations.some(
    ({ type, basis }) =>
      type === 'pct_of_plan' && basis && other.relations.every((its) => its.basis !== basis),
  );

/** An article that rounds an estimate seldom calls it one. */
const rounds = (rough: YearResult, exact: YearResult): boolean =>
  isRoundingOf({ ...rough, kind: exact.kind }, exact) ||
  (rough.source.documentId === exact.source.documentId && isRestatementOf(rough, exact));

/** Too far apart for one to revise the other, so the figure of the subject that more documents follow stays. */
const isDisputed = (a: YearResult, b: YearResult): boolean => {
  const [x, y] = valuesOf(a, b) ?? [];
  return (
    x !== undefined &&
    y !== undefined &&
    a.mentions !== b.mentions &&
    a.source.documentId !== b.source.documentId &&
    !grows(a) &&
    !grows(b) &&
    (isBeyondRevision(x.toFixed(), y.toFixed(), a.unit ?? '') ||
      isBeyondRevision(y.toFixed(), x.toFixed(), a.unit ?? ''))
  );
};

/** A bare amount far below a compared or exact one of the same name is a part or a difference. */
const isFractionOf = (bare: YearResult, full: YearResult): boolean => {
  const [x, y] = valuesOf(bare, full) ?? [];
  if (!x || !y?.gt(x) || bare.unit === '%' || bare.targetId !== null) return false;
  const isFirmer = full.relations.length > 0 || (bare.qualifier !== null && full.qualifier === null);
  return (
    bare.relations.length === 0 && isFirmer && isBeyondRevision(x.toFixed(), y.toFixed(), bare.unit ?? '')
  );
};

/** "Xuất khẩu 4 tỷ USD, trong đó xuất khẩu hàng hóa 3 tỷ USD": here the total includes services. */
const isGoodsOf = (part: YearResult, total: YearResult): boolean =>
  part.whole?.subjectId === total.subjectId &&
  /hàng h(?:óa|oá)$/u.test(part.name) &&
  !total.name.includes('hàng');

/** "191 sản phẩm OCOP, trong đó 149 sản phẩm hạng 3 sao". */
const isGradeOf = (part: YearResult, total: YearResult): boolean =>
  part.whole?.subjectId === total.subjectId && / \d sao/u.test(part.name);

/** An amount outlasts a rate alone. Within one document, the first figure is that of the whole. */
const replaces = (kept: Named, other: Named): boolean => {
  const [a, b] = [kept.result, other.result];
  if (isSameAmount(kept, other)) return isFuller(a, b);
  if (restatesGrowth(kept, other) || roundsGrowth(kept, other)) return true;
  const isSameSubject =
    (kept.words !== '' && kept.words === other.words) ||
    isRevised(kept, other) ||
    isReworded(kept, other) ||
    revisesVisitors(kept, other) ||
    isGrowthOf(kept, other);
  if (!isSameSubject || isGoodsOf(b, a) || isGradeOf(b, a)) return false;
  if (a.value !== null && a.value === b.value && a.targetId !== null) return true;
  if (a.value !== null && a.value === b.value && a.unit !== '%' && saysTheSame(a, b)) return isFuller(a, b);
  if (isOnlyCompared(b)) return !isOnlyCompared(a) && !hasOtherPlan(b, a) && (grows(a) || !isNewer(b, a));
  if (rounds(a, b) || rounds(b, a)) return rounds(b, a);
  if (!saysTheSame(a, b) || isTotalAndAddition(a, b) || isRevenueWithTransfers(b, a)) return false;
  const isAlike = (a.unit === '%') === (b.unit === '%');
  if (a.targetId === null && b.targetId === null && isDisputed(a, b)) return a.mentions > b.mentions;
  if (isFractionOf(a, b) || isFractionOf(b, a)) return isFractionOf(b, a);
  return (a.targetId !== null && isAlike) || (isLater(a, b) && (a.unit !== '%' || b.unit === '%'));
};

/** Two amounts within `MOST_REWORDED` are in one class for one of the two shifts. */
const sizeClassOf = ({ value, unit, subjectId }: YearResult, shift: number): string =>
  value && unit !== '%'
    ? `${unit} ${Math.floor(Math.log(Number(value)) / (2.2 * MOST_REWORDED) + shift)}`
    : subjectId;

/** Targets are always stated. */
export const listRepeats = (results: readonly YearResult[]): Set<YearResult> => {
  const hasGrdp = results.some(({ name }) => name.includes('GRDP'));
  const named = results.map((result): Named => ({ ...nameOf(result), hasGrdp }));
  const groups = [
    named.filter(isVisitors),
    ...Map.groupBy(named, ({ words }) => words).values(),
    ...Map.groupBy(named, (one) => (growthOf(one) ? one.grown : one)).values(),
    ...Map.groupBy(named, ({ core }) => core.join()).values(),
    ...Map.groupBy(named, ({ result }) => result.value?.replace(/^[0.]+|\D|0+$/g, '')).values(),
    ...Map.groupBy(named, (one) => growthOf(one) ?? one).values(),
    ...[0, 0.5].flatMap((shift) => [
      ...Map.groupBy(named, ({ result }) => sizeClassOf(result, shift)).values(),
    ]),
  ];
  // Of two results that replace each other, one must stay.
  const outlasts = (kept: Named, one: Named) =>
    replaces(kept, one) && (!replaces(one, kept) || isFuller(kept.result, one.result));
  const repeats = groups.flatMap((alike) =>
    alike.filter((one) => !one.result.targetId && alike.some((kept) => kept !== one && outlasts(kept, one))),
  );
  return new Set(repeats.map(({ result }) => result));
};

/** Up to the locality or its year, where that is the subject of a clause: "[Nhờ vậy, cả năm tỉnh] xuất siêu". */
const NARRATION = /^.*(?:, | cả | toàn |năm )(?:năm|tỉnh|thành phố|huyện) /u;

/** The estimates that a later document revises under a name that is too narrative to be stated itself. */
const listRevisedInNarration = (results: readonly YearResult[]): string[] => {
  const narrated = results
    .filter(({ name, isOutlier }) => !isOutlier && NARRATION.test(name))
    .map((one) => nameOf({ ...one, name: one.name.replace(NARRATION, '') }));
  if (!narrated.length) return [];
  const byName = Map.groupBy(narrated, ({ words }) => words);
  const revises = ({ result: later }: Named, { result }: Named) =>
    isNewer(later, result) &&
    later.value !== result.value &&
    saysTheSame(later, result) &&
    !rounds(later, result);
  return results
    .filter(({ kind, approx }) => kind === 'estimate' || approx !== null)
    .map(nameOf)
    .filter((one) => byName.get(one.words)?.some((later) => isRevised(later, one) && revises(later, one)))
    .map(({ result }) => result.subjectId);
};

export const OF_EARLIER_REPORT = /^(?:con )?số$|(?<!\p{L})ước(?!\p{L})|báo cáo|số trình|trước đó/iu;

/** The subjects whose figure a later document revises, or quotes as an earlier estimate whatever it calls them. */
export const listWithdrawn = (results: readonly YearResult[]): Set<string> => {
  const quoted = new Set(
    results.flatMap(({ relations, unit }) =>
      relations
        .filter(({ type, basis }) => type === 'other_value' && OF_EARLIER_REPORT.test(basis ?? ''))
        .map(({ value }) => `${value} ${officialUnit(unit)}`),
    ),
  );
  return new Set([
    ...results
      .filter(({ value, unit }) => quoted.has(`${value} ${officialUnit(unit)}`))
      .map((one) => one.subjectId),
    ...listRevisedInNarration(results),
  ]);
};
