// Times that a sentence states in words, counted from the document's year: "cách đây năm năm", "ba năm gần đây", "hồi giữa
// năm". Each holds up to the next time in its sentence, and for no later sentence.

import { firstMonths, parsePeriod } from '../../../../kernel/period.ts';
import { TERM, termStart } from '../../frame/terms.ts';
import { endOfFigure } from '../../layout/notes.ts';
import { NUMBER_WORDS } from '../../lexicon/number-words.ts';
import { type Draft, isResult, type Prose } from '../../site.ts';
import { findAll, unwrap } from '../../text/clause.ts';
import { addsUpOverYears, isYearlyFlow } from './years-of-work.ts';

const COUNT = `(?:hơn |gần |đúng |tròn |khoảng )?(\\d{1,2}|${NUMBER_WORDS.join('|')})`;
const YEARS = `${COUNT}( năm| mươi năm| thập (?:kỷ|niên))`;
const SUMMING = '(?:tính|cộng|gộp)(?: chung| gộp| ra| lại| dồn)?';
const CLAUSE = '(?<=^|cho (?:biết|hay) |[,;:(“"] ?|(?:còn|nếu|nếu như|khi|nhớ|riêng|chỉ|mới) )';

const lastYears = (year: number, count: number): string | null =>
  count > 1 ? `${year - count + 1}/${year}` : null;

type Wording = {
  pattern: RegExp;
  /** `today`: the year of the document's date, which in January is after the reported one. */
  periodOf: (year: number, count: number, today: number) => string | null;
  /** "Sau ba năm, tỷ lệ hộ nghèo còn 3%" is still of this year. */
  isForSums: boolean;
};
const wording = (words: string, periodOf: Wording['periodOf'], isForSums = false): Wording => ({
  pattern: new RegExp(`${CLAUSE}(?:${words})(?![A-Za-zÀ-ỹ])`, 'gu'),
  periodOf,
  isForSums,
});

const WORDINGS: readonly Wording[] = [
  wording(`cách (?:đây|nay) ${YEARS}`, (year, count) => String(year - count)),
  wording(`${YEARS} (?:về )?trước(?: đó)?`, (year, count) => String(year - count)),
  wording(`trước (?:đó|đấy) ${YEARS}`, (year, count) => String(year - count)),
  wording('trong khi năm (?:ngoái|trước)|năm (?:liền trước|trước đó|trước(?=,))', (year) => String(year - 1)),
  wording(
    '(?:(?:đến |tính đến |hồi )?cuối|(?:giờ|tầm|dịp) này) năm (?:ngoái|trước)',
    (_year, _count, today) => String(today - 1),
  ),
  wording('(?:theo )?quyết toán niên độ (\\d{4})', (_, year) => String(year)),
  wording(`(?:qua|hết) ${COUNT} tháng(?=,)`, (year, count) => (count < 12 ? firstMonths(year, count) : null)),
  wording('(?:tại|vào) thời điểm (?:ngày )?3[01]/([1-9])(?=,)', firstMonths),
  wording('năm kia', (year) => String(year - 2)),
  wording('(?:hồi |vào |ở |thời điểm )?đầu nhiệm kỳ', (year) => String(termStart(year) - 1)),
  wording('(?:trong |ở |cả )?(?:nhiệm kỳ|giai đoạn) trước', (year) => lastYears(termStart(year) - 1, TERM)),
  wording(
    `(?:${SUMMING} )?(?:trong |trong vòng |suốt )?(?:cả )?${YEARS} (?:gần đây|(?:trở )?lại đây|(?:vừa )?qua)`,
    lastYears,
    true,
  ),
  wording(`(?:${SUMMING}(?: trong)?(?: cả)?|(?:trong )?cả) ${YEARS}(?! tới| \\d| nữa)`, lastYears, true),
  wording(
    `(?:sau|qua|trong|trong vòng|tổng kết|sơ kết|nhìn lại) ${YEARS}(?! tới| \\d| nữa)`,
    lastYears,
    true,
  ),
  wording(
    '(?:trong |tính |tính chung )?(?:cả|suốt|từ đầu) (?:giai đoạn|nhiệm kỳ|khóa)|tính chung (?:giai đoạn|nhiệm kỳ)',
    (year) => lastYears(year, year - termStart(year) + 1),
    true,
  ),
  wording(
    '(?:hồi|đến|tới|vào|tính đến)(?: kỳ họp)? giữa năm|(?:đi được|sau|qua|hết) nửa năm',
    (year) => `${year}-H1`,
  ),
  wording(`(?:trong |sau |qua |hết )?${COUNT} quý đầu`, (year, count) =>
    count < 4 ? firstMonths(year, 3 * count) : null,
  ),
  wording('(?:trong )?nửa (?:cuối|sau của) năm(?= (?:đạt|ước|được))', (year) => `${year}-H2`),
  wording('(?:trong )?(?:hai |2 )?tháng cuối (?:cùng(?: của năm)?|năm)(?=,)', (year) => `${year}-12`),
  wording(
    '(?:vì vậy )?trong (?:vòng )?(?:1 |một )?tuần cuối(?: cùng)?(?: của)? năm(?: \\d{4})?',
    (year) => `${year}-12`,
  ),
];

/** Few sentences have one of these. */
const MAY_HAVE_TIME =
  /năm (?:trước|kia|liền|ngoái)|(?:\d|một|hai|ba|bốn|năm|sáu|bảy|tám|chín|mười|mươi|giữa|nửa|cuối|của) năm(?! \d)|thập|nhiệm kỳ|giai đoạn|khóa|quý đầu|cuối cùng|tuần cuối|niên độ|tháng,|điểm (?:ngày )?3/u;
const TURNS_TO_YEAR =
  /(?<![A-Za-zÀ-ỹ]|thực |đến |tới )(?:nay|hiện|giờ|(?:cả|trong|cuối|hết) năm|năm (?:vừa )?qua|năm cuối)(?![A-Za-zÀ-ỹ])/u;
/** The second figure of "hồi đầu nhiệm kỳ là 9%, đã giảm còn 3%". */
const TURNS_FROM_PAST = /(?:đến|tới) (?:nay|giờ)| nhưng | thì | song |\d.* (?:lên|xuống|còn) |\)/u;
const REACH = 300;

const countOf = ([, number = '', unit = ' năm']: readonly (string | undefined)[]): number =>
  (Number(number) || NUMBER_WORDS.indexOf(number) + 1) * (unit === ' năm' ? 1 : 10);

/** "4.300 tỷ đồng [trong cả nhiệm kỳ].", "196 tỷ đồng [sau ba quý],": the rest of the clause. */
const REST_OF_CLAUSE = /^ \(?(?:chỉ )?([^,;.()]+ (?:năm|qua|quý|kỳ|đoạn))[,;.)]/u;
/** An earlier time behind a figure makes it the base of a comparison instead. */
const SUMS = WORDINGS.filter(({ isForSums }) => isForSums);
const QUARTERS = wording(`(?:sau|qua) ${COUNT} quý`, (year, count) =>
  count < 4 ? firstMonths(year, 3 * count) : null,
);
const AVERAGE = wording(`bình quân ${YEARS}(?: qua)?`, lastYears);

function readBehind(draft: Draft, prose: Prose, year: number): string | null {
  const end = endOfFigure(draft, prose);
  const words = REST_OF_CLAUSE.exec(prose.text.slice(end, end + 40))?.[1];
  if (words === undefined) return null;
  for (const { pattern, periodOf } of [QUARTERS, AVERAGE, ...(addsUpOverYears(draft) ? SUMS : [])]) {
    const [match] = findAll(pattern, words);
    if (match?.[0] === words) return periodOf(year, countOf(match), year);
  }
  return null;
}

const IN_ALL = `(?:l(?:ũy|uỹ) kế|${SUMMING}|cả|suốt)(?: trong)?(?: cả)?`;
/** "Cả 5 năm, thu ngân sách đạt", "Thu ngân sách trong 5 năm đạt". */
const SUM_BEFORE = new RegExp(
  `(?:^${IN_ALL} ${YEARS},[^,;\\d]*|(?<!nhất|tiên|đầu|sau|qua|với|so|trong|hơn|gần|tròn|của) (?:${IN_ALL} |(?:chỉ )?trong )?${YEARS}(?: gần nhất)? (?:ước )?(?:đạt|là|được) (?:\\S+ )?)$`,
  'u',
);
const SUM_BEHIND = new RegExp(`^(?:${IN_ALL}|(?:chỉ )?trong) ${YEARS}$`, 'u');

/** "tăng từ 400 lên 900 tỷ đồng trong 5 năm" is the amount of the last year. */
const REACHES =
  /(?<![A-Za-zÀ-ỹ])(?:tăng|giảm|gấp|lên|vươn|kỷ lục|về đích|năm (?:cuối|thứ)|cây)(?![A-Za-zÀ-ỹ])/u;

/** The years that an amount is the sum of. */
function readSum(draft: Draft, prose: Prose, before: string, year: number): string | null {
  const end = endOfFigure(draft, prose);
  const behind = REST_OF_CLAUSE.exec(prose.text.slice(end, end + 40))?.[1] ?? '';
  const match = SUM_BEHIND.exec(behind) ?? (before.includes(' năm') ? SUM_BEFORE.exec(before) : null);
  if (match === null || REACHES.test(before)) return null;
  const [number, unit] = match.slice(1).filter(Boolean);
  return lastYears(year, countOf(['', number, unit]));
}

export function dateWordedTimes(drafts: readonly Draft[], prose: Prose): void {
  const { text, sentences, cuesOf, paper } = prose;
  const { year } = paper;
  if (year === null) return;
  const today = paper.writtenIn ?? year;
  for (const draft of drafts) {
    // A share of the plan or a growth on last year shows the figure to be this year's.
    const isCompared = !draft.growth && draft.relations.length > 0;
    if (draft.period !== String(year) || !isResult(draft) || isCompared) continue;
    const at = draft.at ?? draft.start;
    const start = Math.max(sentences[draft.sentence]?.start ?? 0, at - REACH);
    const before = unwrap(text.slice(start, at).toLowerCase());
    const behind =
      readBehind(draft, prose, year) ?? (isYearlyFlow(draft) ? readSum(draft, prose, before, year) : null);
    if (behind !== null && parsePeriod(behind) !== null) draft.period = behind;
    if (!MAY_HAVE_TIME.test(before)) continue;
    for (const { pattern, periodOf, isForSums } of WORDINGS) {
      const match = findAll(pattern, before).at(-1);
      if (match === undefined) continue;
      const end = match.index + match[0].length;
      const rest = before.slice(end);
      const isDated = cuesOf[draft.sentence]?.some(
        (cue) => !cue.compared && cue.start >= start + end && cue.start < draft.end,
      );
      if (isDated || TURNS_TO_YEAR.test(rest)) continue;
      if (isForSums ? !addsUpOverYears(draft) : TURNS_FROM_PAST.test(rest)) continue;
      const period = periodOf(year, countOf(match), today);
      if (period !== null && parsePeriod(period) !== null) draft.period = period;
    }
  }
}
