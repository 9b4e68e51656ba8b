// Results that say more about another one and share its sentence: the amount in another currency, and the capital or total
// of what it counts.
import { convertMeasure } from '../../../kernel/measure.ts';
import { type MeasureToWrite, RAISED_TOTAL } from '../../../prose/write/index.ts';
import { agree } from '../../document-figures/index.ts';
import { capitalWords } from '../selection/investments.ts';
import { asAmount } from './related-targets.ts';
import type { ResultToWrite } from './results.ts';
import { withoutPrevious } from './stated.ts';

/** In characters: the two figures are in one sentence. */
const MOST_APART = 60;

const isRightAfter = ({ source: own }: ResultToWrite, { source: lead }: ResultToWrite): boolean =>
  own?.documentId === lead?.documentId &&
  own?.start != null &&
  own.start >= (lead?.start ?? Infinity) &&
  own.start - (lead?.end ?? 0) < MOST_APART;

/** Đồng for a US dollar, since 2010. */
const [LEAST_RATE, MOST_RATE] = [18_000, 30_000];

const amountIn = ({ value, unit }: MeasureToWrite, currency: string): number =>
  Number((value && unit && convertMeasure(value, unit.replace(/\/.*/, ''), currency)) ?? Number.NaN);

const isConverted = (dong: MeasureToWrite, dollars: MeasureToWrite): boolean => {
  const rate = amountIn(dong, 'đồng') / amountIn(dollars, 'USD');
  return rate >= LEAST_RATE && rate <= MOST_RATE;
};

const meaningOf = ({ indicator }: MeasureToWrite): string =>
  asAmount(indicator.replace(/ \(giá hiện hành\)/u, ''));

const asFigure = ({ value, unit, qualifier }: Pick<MeasureToWrite, 'value' | 'unit' | 'qualifier'>) => ({
  value: value ?? null,
  unit: unit?.replace(/\/.*/, '') ?? null,
  qualifier: qualifier ?? null,
  kind: 'actual' as const,
});

/** Of two amounts in different currencies: whether one document states both. */
export const isStatedWith = ({ equivalent, source }: ResultToWrite, lead: ResultToWrite): boolean =>
  equivalent
    ? agree(asFigure(lead.measure), asFigure(equivalent))
    : source?.documentId === lead.source?.documentId;

/** "Xuất khẩu gạo đạt 580.000 tấn, tương đương 339 triệu USD". */
const isEquivalent = (one: ResultToWrite, lead: ResultToWrite): boolean => {
  const [own, first] = [one.measure, lead.measure];
  if (one.wholeId || lead.wholeId) return false;
  if (isConverted(first, own) || (isConverted(own, first) && (lead.isTarget || isRightAfter(one, lead))))
    return meaningOf(own) === meaningOf(first) && isStatedWith(one, lead);
  const isValueOfGoods = own.unit?.includes('USD') && /tấn/u.test(first.unit ?? '');
  return isValueOfGoods === true && own.indicator === first.indicator && isRightAfter(one, lead);
};

const CAPITAL =
  /^((?:tổng )?(?:số )?(?:vốn|mức)(?: đầu tư| đăng ký| điều lệ)*) (?:của )?(?:các )?(dự án|doanh nghiệp|hợp tác xã)/iu;

const ORIGINS = [/FDI|nước ngoài/u, /DDI|trong nước/u];

/** "147 dự án trong nước và 46 dự án FDI, vốn đăng ký 110 nghìn tỷ đồng và 500 triệu USD". */
const isOfOtherOrigin = (...names: string[]): boolean =>
  ORIGINS.every((origin) => names.some((name) => origin.test(name)));

/** "Có 786 doanh nghiệp thành lập mới, [tổng vốn đăng ký] 6.050 tỷ đồng". */
const nameCapital = (one: ResultToWrite, lead: ResultToWrite): string | undefined => {
  const { indicator, unit = '' } = one.measure;
  // "Thu hút 31 dự án với 412 triệu USD" gives both figures one name.
  const isUnnamed = indicator === lead.measure.indicator && /đồng$|USD$/u.test(unit);
  const [, words, counted] = isUnnamed ? ['', 'vốn', 'dự án'] : (CAPITAL.exec(indicator) ?? []);
  if (!words && one.source && one.capitalOf === lead.subjectId) return capitalWords(one.source) ?? undefined;
  const isOwn = counted === lead.measure.unit && !isOfOtherOrigin(indicator, lead.measure.indicator);
  return isOwn && isRightAfter(one, lead) ? words : undefined;
};

const isTotalOf = (name: string, counted: string): boolean =>
  asAmount(name) === asAmount(counted.replace('về đích', 'đạt chuẩn'));

/** "Có thêm 7 sản phẩm OCOP, [nâng tổng số] lên 38 sản phẩm", "785 cơ sở lưu trú và 35.615 [phòng]". */
const nameDetail = (one: ResultToWrite, lead: ResultToWrite): string | undefined => {
  const [own, first] = [one.measure, lead.measure];
  if (!isRightAfter(one, lead)) return undefined;
  const name = own.indicator.toLowerCase();
  const counted = first.indicator.toLowerCase().replace(/^số | tăng thêm$| trong năm/gu, '');
  if (first.isAddition && !own.isAddition && own.unit === first.unit && isTotalOf(name, counted))
    return RAISED_TOTAL;
  if (name === `${own.unit} ${counted}`) return `số ${own.unit}`;
  return name === `kinh phí ${counted}` ? 'kinh phí' : undefined;
};

const shortNameOf = (one: ResultToWrite, lead: ResultToWrite): string | undefined =>
  nameCapital(one, lead) ?? nameDetail(one, lead);

const follow = (one: ResultToWrite, lead: ResultToWrite): ResultToWrite => {
  const shortName = shortNameOf(one, lead);
  const words = shortName ? { shortName } : { isEquivalent: true };
  const measure = { ...withoutPrevious(one.measure), ...words, continues: true };
  return { ...one, measure, position: lead.position, wholeId: undefined };
};

/** `results`: in the order of the text. Moves each follower behind its lead. */
export const attachFollowers = (results: readonly ResultToWrite[]): ResultToWrite[] => {
  const composed = results.filter(({ isComposed }) => isComposed);
  const followers = new Map<ResultToWrite, ResultToWrite>();
  const moved = new Set<ResultToWrite>();
  for (const one of composed.filter(({ isTarget, measure }) => !isTarget && !measure.continues)) {
    const leads = composed.filter(
      (lead) => lead !== one && (isEquivalent(one, lead) || shortNameOf(one, lead) !== undefined),
    );
    const [lead] = leads.sort((a, b) => (b.source?.start ?? 0) - (a.source?.start ?? 0));
    if (!lead || followers.has(lead) || followers.get(one) === lead) continue;
    // Another result already follows a target's, and would seem to be what this one is about.
    if (results[results.indexOf(lead) + 1]?.measure.continues) continue;
    followers.set(lead, one);
    moved.add(one);
  }
  const withFollowers = (lead: ResultToWrite, written = lead): ResultToWrite[] => {
    const one = followers.get(lead);
    return one ? [written, ...withFollowers(one, follow(one, written))] : [written];
  };
  return results.filter((one) => !moved.has(one)).flatMap((one) => withFollowers(one));
};
