// Corrects the period and kind of a result by what its document can know on the day it was written.
import { firstMonths, parsePeriod } from '../../kernel/period.ts';
import type { Facts } from '../../prose/facts.ts';
import type { MeasureFact } from './contract.ts';
import { issueDay, monthsReported } from './header.ts';
import { isPlanned } from './proposals.ts';
import { guessIndicatorFields } from './rules/new-indicator.ts';

const WHOLE_YEAR =
  /(?<!(?:% (?:so với )?|vượt )(?:kế hoạch|dự toán|mục tiêu|chỉ tiêu) )cả năm|ước (?:thực hiện |tính )?năm|đến cuối năm/iu;
const FORECASTS = /(?<!\p{L})(?:ước|dự kiến|khả năng)(?!\p{L})/iu;
const SENTENCE_LENGTH = 300;
const ONE_OF_SEASONS = /vụ (?:lúa )?(?:đông|xuân|hè|chiêm|mùa|thu đông|cá)/iu;
/** A crop with one harvest, such as lychees, has its result for the year when that is over. */
const SEASON_OVER =
  /(?<!nhiệm |dịch |phục )vụ [^.,;]{2,40} (?:đã )?(?:kết thúc|khép lại)|(?:kết thúc|khép lại|tổng kết) (?:(?:niên |mùa )?vụ|mùa (?:vải|nhãn)) /iu;

/** Recruits are called up once a year, in spring. */
const CALL_UP = /(?:giao(?: nhận)?|tuyển) quân|nhập ngũ/iu;

const sentenceUpTo = (text: string, { end }: MeasureFact): string =>
  text
    .slice(Math.max(0, end - SENTENCE_LENGTH), end)
    .split(/\n|\. /)
    .at(-1) ?? '';

const isOtherYear = ({ period }: MeasureFact, months: string): boolean =>
  period != null && !period.startsWith(months.slice(0, 4));

/** The review in a resolution on the second half of a year inherits that half from the title. */
const isToCome = ({ period, measureKind, text }: MeasureFact, months: string): boolean => {
  const [own, past] = [parsePeriod(period ?? ''), parsePeriod(months)];
  if (measureKind !== 'actual' || !own || !past || /tháng|quý|\t/iu.test(text)) return false;
  return /-[HQ]/.test(own.code) && own.year === past.year && own.fromMonth > past.toMonth;
};

/**
 * A result in a document written during the year covers the months until then, although it inherits the year from a
 * title or an earlier sentence. It stays a result of the year if its own sentence states so, but not for one crop
 * or for a sum of money, which grows until the year ends.
 */
export const withinReport = (read: Facts, text: string) => {
  const months = monthsReported(read);
  const isHarvested = SEASON_OVER.test(text.slice(0, 2 * SENTENCE_LENGTH)) && !ONE_OF_SEASONS.test(text);
  const forecastAt = text.search(WHOLE_YEAR);
  return (fact: MeasureFact): MeasureFact => {
    if (months && isHarvested && fact.measureKind === 'actual')
      return { ...fact, period: fact.period ?? months.slice(0, 4) };
    if (months && fact.measureKind === 'actual' && CALL_UP.test(fact.indicator) && !isOtherYear(fact, months))
      return { ...fact, period: months.slice(0, 4) };
    if (months && !isPlanned(fact) && isToCome(fact, months)) return { ...fact, period: months };
    if (!months || isPlanned(fact) || fact.period !== months.slice(0, 4)) return fact;
    if (fact.text.includes('\t')) return fact;
    const sentence = sentenceUpTo(text, fact);
    if (forecastAt >= 0 && forecastAt < fact.end)
      return FORECASTS.test(sentence) ? { ...fact, measureKind: 'estimate' } : fact;
    if (fact.measureKind === 'estimate' && !ONE_OF_SEASONS.test(sentence)) return fact;
    const isSum = /(?:đồng|USD)$/u.test(fact.unit ?? '') || /giải ngân/iu.test(fact.indicator);
    const isOfYear = !isSum && sentence.includes(fact.period) && !ONE_OF_SEASONS.test(sentence);
    return isOfYear ? fact : { ...fact, period: months };
  };
};

const QUARTER = /(?<!\p{L})quý(?!\p{L})/iu;
const OF_QUARTER = /riêng|trong quý|(?:kế hoạch|dự toán|KH) (?:giao |của )?quý|quý trước/iu;
const OF_YEAR_PLAN = /(?:kế hoạch|dự toán|KH|nghị quyết)[^,;.%\d]{0,25} năm(?! trước| ngoái)/iu;
const ON_PLAN = /^pct_of_(?:plan|.+_estimate)$/;
/** In per cent of the year's plan: far above the 25 of an even quarter. */
const MOST_IN_QUARTER = 40;
/** In points: how far a total since January is from the elapsed share of the year. */
const NEAR = 25;

/** A plan that is not called the year's may be the quarter's, whose shares are near 100. */
const isShareSoFar = ({ relations }: MeasureFact, sentence: string, months: number): boolean => {
  const elapsed = (100 * months) / 12;
  const isOfYear = OF_YEAR_PLAN.test(sentence);
  if (!isOfYear && QUARTER.test(sentence) && months > 6) return false;
  return relations.some(({ type, value }) => {
    if (!value || (type !== 'vs_plan_pct' && !ON_PLAN.test(type))) return false;
    const share = Number(value) + (type === 'vs_plan_pct' ? 100 : 0);
    return share >= Math.max(MOST_IN_QUARTER, elapsed - NEAR) && (isOfYear || share < elapsed + NEAR);
  });
};

/**
 * "Đạt 69,5% dự toán" in the report of the third quarter shows a total since January. So are the flows that follow it
 * in its sentence. The function is called with the facts in the order of the text.
 */
export const sinceJanuary = (text: string) => {
  let total: MeasureFact | undefined;
  return (fact: MeasureFact): MeasureFact => {
    const period = parsePeriod(fact.period ?? '');
    if (period?.kind !== 'quarter' || period.fromMonth === 1 || isPlanned(fact)) return fact;
    const sentence = sentenceUpTo(text, fact);
    if (fact.text.includes('\t') || OF_QUARTER.test(sentence)) return fact;
    const isFlow =
      fact.isAddition || guessIndicatorFields(fact.indicator, fact.unit ?? null).timeAggregation === 'sum';
    if (!isFlow) return fact;
    const between = total && total.period === fact.period ? text.slice(total.end, fact.end) : '';
    const follows = between !== '' && sentence.endsWith(between) && !QUARTER.test(between);
    if (!follows && !isShareSoFar(fact, sentence, period.toMonth)) return fact;
    total = fact;
    return { ...fact, period: firstMonths(period.year, period.toMonth) };
  };
};

/**
 * Before December nobody knows a year's sum of money, so "đạt" states an estimate, which a later one must be able to
 * replace.
 */
export const estimatedBefore =
  (issuedOn: string | null) =>
  (fact: MeasureFact): MeasureFact => {
    const isEarly = issuedOn?.startsWith(`${fact.period}-`) === true && issuedOn < `${fact.period}-12`;
    // The head of a table says what its figures are.
    const isSum = /t[ỷỉ] đồng|USD$/iu.test(fact.unit ?? '') && !fact.text.includes('\t');
    return isEarly && isSum && fact.measureKind === 'actual' && fact.period?.length === 4
      ? { ...fact, measureKind: 'estimate' }
      : fact;
  };

/** A school year's result counts for the calendar year that its document reports on. */
export const schoolYearIn = (read: Facts, text: string) => {
  const schoolYears = new Set(
    Array.from(text.matchAll(/năm học (\d{4}) ?[-–] ?(\d{4})/giu), ([, from, to]) => `${from}/${to}`),
  );
  const year = read.measures.find(({ kind, period }) => kind !== 'target' && period?.length === 4)?.period;
  const reported = year ?? issueDay(read)?.slice(0, 4) ?? '-';
  return (fact: MeasureFact): MeasureFact =>
    fact.period && schoolYears.has(fact.period) && fact.period.includes(reported) && !isPlanned(fact)
      ? { ...fact, period: reported }
      : fact;
};
