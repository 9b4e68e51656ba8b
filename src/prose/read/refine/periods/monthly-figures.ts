// The release of a statistics office alternates between the month and the year so far, and often names only one of them.
// A month's figure would then pass for the sum.
import { parsePeriod } from '../../../../kernel/period.ts';
import { COVERAGE } from '../../lexicon/counted-shares.ts';
import { comparesWithPlan, type Draft, isResult, type Prose, type Step, withoutScale } from '../../site.ts';

const MONTH_OR_QUARTER = /-(?:\d\d|Q\d)$/;
/** A balance can be compared with the month before, and still be that of the year's end. */
const FLOW = /bán lẻ|doanh thu|kim ngạch|(?:xuất|nhập) khẩu|sản xuất|IIP|vận (?:chuyển|tải)|khách/iu;
const ON_MONTH = /^[^;(]* (?:so (?:với )?|hơn )(?:tháng trước|cùng tháng|tháng cùng kỳ)/u;
const isOnMonth = (words: string): boolean => words.includes('tháng') && ON_MONTH.test(words);
const ON_QUARTER = /(?:so (?:với )?|hơn )quý (?:trước|I)/u;
const THEN_SUM =
  /^[,;] (?:(?:l(?:ũy|uỹ) kế|cộng dồn|tính chung|ước) )*(?:cả năm|\d\d? tháng(?: đầu năm| năm)?|quý I)(?: \d{4})? (?:ước )?đạt $/u;
const SAME_MONTH = /^(?:Cũng trong|(?:Trong c|C)ùng) tháng(?: này| đó)?, /u;
const FIRST_MONTHS = /-(?:\d+M|H1|Q1)$/;
const SECOND_BASE = /^So với (?:cùng kỳ|tháng 12)[^,]*, /u;
const BREAKDOWN = /^(?:Xét theo|Theo ngành) /u;
const IN_PASSING = /riêng|trong đó|\d(?:%| t[ỷỉ]| triệu)/iu;
const BALANCE =
  /^(?:tổng )?(?:dư nợ|(?:nguồn )?vốn huy động|huy động vốn)(?: tín dụng| cho vay)?(?: cuối)?$/iu;

/** "nhập khẩu đạt [150 triệu USD], cả năm đạt 1,5 tỷ USD". */
const precedesSum = (draft: Draft, next: Draft | undefined, text: string): boolean =>
  next?.inheritedName === true &&
  withoutScale(next.unit) === withoutScale(draft.unit) &&
  THEN_SUM.test(text.slice(draft.end, next.at));

/** A new paragraph with another comparison or the parts of the same figure. */
function goesOn(draft: Draft, monthly: Draft, { text, sentences }: Prose): boolean {
  if (draft.sentence - monthly.sentence > 1) return false;
  const before =
    draft.sentence > monthly.sentence ? text.slice(sentences[monthly.sentence]?.start, monthly.at) : '';
  if (IN_PASSING.test(before)) return false;
  const opening = text.slice(sentences[draft.sentence]?.start, draft.at);
  return (
    (BREAKDOWN.test(opening) && withoutScale(draft.unit) === withoutScale(monthly.unit)) ||
    (draft.indicator === monthly.indicator && SECOND_BASE.test(opening))
  );
}

/** The last month of the year so far; undefined for another period. */
function findLastMonth({ period = '' }: Draft, { paper }: Prose): string | undefined {
  const months = FIRST_MONTHS.test(period) ? parsePeriod(period) : null;
  const isReported =
    months === null
      ? period === String(paper.year)
      : months.year === paper.year && months.toMonth === paper.month;
  return isReported ? `${paper.year}-${String(paper.month).padStart(2, '0')}` : undefined;
}

/** Six or nine months have no growth on the quarter before. */
const isOfLastQuarter = (draft: Draft, { text }: Prose): boolean =>
  /-(?:H1|9M)$/.test(draft.period ?? '') &&
  draft.relations.some(({ type }) => type === 'prior_period_pct') &&
  ON_QUARTER.test(text.slice(draft.start, draft.end)) &&
  FLOW.test(draft.indicator);

export const dateMonthlyFigures: Step = (drafts, prose) => {
  const { text, cuesOf, sentences } = prose;
  let monthly: Draft | undefined;
  for (const [i, draft] of drafts.entries()) {
    if (!isResult(draft)) continue;
    const month = findLastMonth(draft, prose);
    if (month !== undefined) {
      const next = drafts[i + 1];
      // The time of a sum that follows is not that of the figure.
      const end = next?.sentence === draft.sentence && next.period === draft.period ? draft.end : text.length;
      const isUndated = cuesOf[draft.sentence]?.every(({ compared, start }) => compared || start >= end);
      if (monthly && draft.sentence - monthly.sentence <= 1 && precedesSum(draft, next, text))
        draft.period = monthly.period;
      else if (isUndated && monthly && monthly === drafts[i - 1] && goesOn(draft, monthly, prose))
        draft.period = monthly.period;
      else if (isUndated && isOnMonth(text.slice(draft.at, draft.end)) && FLOW.test(draft.indicator))
        draft.period = month;
      else if (isUndated && isOfLastQuarter(draft, prose))
        draft.period = `${prose.paper.year}-Q${prose.paper.month / 3}`;
      else if (
        isUndated &&
        monthly?.period === month &&
        SAME_MONTH.test(text.slice(sentences[draft.sentence]?.start, draft.at))
      )
        draft.period = month;
    }
    const isSum = month !== undefined && FIRST_MONTHS.test(draft.period ?? '');
    if (!isSum && MONTH_OR_QUARTER.test(draft.period ?? '')) monthly = draft;
  }
};

const POVERTY = /^(?:(?:tổng )?số |t[ỷỉ] lệ )?hộ (?:cận )?nghèo(?: đa chiều)?(?: của .*)?$/iu;

/** Poor households are counted once a year, at its end. */
export const dateYearEndPoverty: Step = (drafts) => {
  for (const draft of drafts)
    if (draft.period?.endsWith('-12') && isResult(draft) && POVERTY.test(draft.indicator))
      draft.period = draft.period.slice(0, 4);
};

const RATE = /^(?:t[ỷỉ] lệ|độ) /iu;
const ALL_RECOGNISED = /^tổng số (?:xã|trường) .*(?:nông thôn mới|NTM|chuẩn quốc gia)/iu;

const isCoverage = ({ indicator, unit }: Draft): boolean =>
  unit === '%' ? RATE.test(indicator) && COVERAGE.test(indicator) : ALL_RECOGNISED.test(indicator);

/** The coverage that is reached in the last quarter or month is that of the year. */
export const dateYearEndCoverage: Step = (drafts, { paper }) => {
  if (!paper.isOver && paper.month !== 12) return;
  for (const draft of drafts) {
    const { period = '', growth, change } = draft;
    if (/-(?:12|Q4)$/.test(period) && isResult(draft) && !growth && change !== 'by' && isCoverage(draft))
      draft.period = period.slice(0, 4);
  }
};

/** Plans for communes and schools that reach a standard are yearly, so a count that is compared with one is the year's. */
export const dateRatedRecognitions: Step = (drafts) => {
  for (const draft of drafts) {
    const { period = '', unit = '' } = draft;
    if (
      /-(?:12|Q4)$/.test(period) &&
      /^(?:xã|trường)$/u.test(unit) &&
      isResult(draft) &&
      comparesWithPlan(draft)
    )
      draft.period = period.slice(0, 4);
  }
};

/** The balance in December is that of the year. */
export const dateYearEndBalances: Step = (drafts, { text }) => {
  for (const draft of drafts) {
    const { period, unit, change, indicator } = draft;
    if (!period?.endsWith('-12') || !unit?.endsWith('đồng') || change) continue;
    if (
      BALANCE.test(indicator) &&
      !/trong tháng|mới/iu.test(text.slice(Math.max(0, draft.start - 25), draft.at))
    )
      Object.assign(draft, { period: period.slice(0, 4), indicator: indicator.replace(/ cuối$/u, '') });
  }
};

const GROSS_PRODUCT = /^(?:tổng sản phẩm trên địa bàn|GRDP)/iu;

const isOfGrossProduct = ({ indicator, relations }: Draft): boolean =>
  GROSS_PRODUCT.test(indicator) ||
  (/^khu vực /iu.test(indicator) && relations.some(({ type }) => type === 'contribution_pp'));

/** No office computes the GRDP of a month, so in a release on "tháng 12 và năm 2026" it is the year's. */
export const dateGrossProduct: Step = (drafts) => {
  for (const draft of drafts)
    if (draft.period?.endsWith('-12') && isOfGrossProduct(draft)) draft.period = draft.period.slice(0, 4);
};
