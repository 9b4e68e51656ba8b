// What a sentence states about time: named periods, dates that something is counted up to ("đến ngày 30/6"), and
// references to the document's period ("trong tháng", "lũy kế", "cả năm"). Periods named only for comparison are
// marked.

import { firstMonths, parsePeriod } from '../../../kernel/period.ts';
import { EQUALS } from '../lexicon/equals.ts';
import { atEnd, clauseBefore, unwrap } from '../text/clause.ts';
import type { TimeMention } from '../tokens/dates.ts';
import type { Item, Sentence } from '../tokens/items.ts';
import { datesBackground, datesCause, datesStreak } from './background-times.ts';
import { feastDays, findFewDays } from './feast-days.ts';
import { PART_OF_YEAR } from './frame-scopes.ts';
import { namesMeeting } from './meeting-times.ts';
import { datesNoFigure, isRunningTerm } from './programme-titles.ts';
import { type PeriodReference, type Reported, relativePeriods } from './relative-periods.ts';

export type PeriodCue = PeriodReference & {
  compared: boolean;
  /** Named behind the period of its sentence ("năm 2026 tăng 11%, năm 2025 tăng 10%"): it holds for no later sentence. */
  aside?: boolean;
  /** A few days in that month ("7 ngày nghỉ Tết"). */
  days?: boolean;
  isSchoolYear?: boolean;
  /** Years that have begun, and that the sentence looks back on. */
  isRunning?: boolean;
  /** The words name what the aims of this period rest on. */
  isPremise?: boolean;
};

/** "đến ngày", "tính đến hết", "đến trưa ngày": what follows is how far a figure reaches. */
export const UNTIL =
  /(?:đến|(?<!năm )tới|hết|^kết thúc)(?: (?:hết|cuối|đầu|giữa|thượng tuần|trung tuần|hạ tuần|sáng|trưa|chiều|thời điểm|ngày|tháng|kỳ))* ?$/iu;
/** "từ 01/01/2026 - [19/3/2026]". */
const FROM_NEW_YEAR = atEnd(/từ (?:ngày )?0?1\/0?1(?:\/\d{4})? ?- ?(?:ngày )?/iu);
const SINCE = /(?:^|^(?:nếu )?tính (?:chung )?|^kể |l(?:ũy|uỹ) kế )từ $|^ ?cộng (?:với|cả|thêm) $/iu;
/** "báo cáo 6 tháng đầu năm và nhiệm vụ 6 tháng cuối năm, …": the second period of a title. */
const AGENDA = /^[^\d;:.]{0,25}(?:nhiệm vụ|phương hướng|giải pháp)[^\d;:.]{0,40}$/iu;
/** A character within a clause. The marks inside a number end none. */
const IN_CLAUSE = String.raw`(?:[^,;:.()]|(?<=\d)[.,](?=\d))`;
const COMPARED = new RegExp(
  String.raw`(?:so với|(?<!giá )so|đặt cạnh|(?<!đi )ngang(?: với| bằng)?(?= $| mức)|cùng kỳ|nhất(?: kể| tính)? từ|${EQUALS}(?! \d)|(?:cao|thấp|nhiều|ít|lớn|nhỉnh|kém) hơn(?! cho )|hơn (?:mức|cùng)|(?:hơn|, kém|thua|vượt|hụt)(?= năm| quý)|vượt xa|gấp (?:đôi|ba|rưỡi)|(?<!trong )(?!(?<=^)mức (?:tăng|giảm) của)mức (?:tăng|giảm)${IN_CLAUSE}{0,30} của|như(?= cùng| năm| mức))(?: (?:(?! thì )${IN_CLAUSE}){0,60})?$`,
  'iu',
);
/** "Đợt ra quân tháng 12 [đã nâng số hội viên trong năm lên 147]": the month dates the cause. */
const RAISES_YEAR = /^ (?:đã )?(?:nâng|đưa) [^\d;]{0,80} (?:trong|cả) năm /u;
/** "đạt 12% kế hoạch năm 2026": the year is the plan's. */
const SHARE_OF_PLAN =
  /%[^,;:.()]{0,20}(?:kế hoạch|KH(?![A-Za-zÀ-ỹ])|dự toán|chỉ tiêu|nghị quyết|mục tiêu)[^,;:.()]{0,40}$/iu;

/** "Đến tháng 10, vốn do tỉnh quản lý [năm 2026] đã giải ngân", "quý III của tỉnh [năm 2026]": the year of those months. */
const YEAR_OF_MONTHS =
  /(?:kế hoạch|dự toán|vốn)(?:(?! cả | ước| dự kiến| hết)[^,;.\d]){0,60} $|^ của (?:[A-Za-zÀ-ỹ]+ ){1,4}$/iu;

/** "Các công trình thuộc kế hoạch đầu tư [năm 2026]" in a report on the first months. */
const WITHIN_PLAN = /(?:thuộc|trong) (?:kế hoạch|chương trình)[^,]{0,40}$/iu;

/** "Thực hiện kế hoạch [năm 2026], nửa đầu năm …". */
const CARRIES_OUT_PLAN = /^ ?(?:Thực hiện|Triển khai) [^,]*$/u;
const NAMES_PART = /^[^,]*, (?:trong )?(?:nửa đầu|\d+ tháng|quý )/u;

const ON_THE_EVE = /^ ?Trước thềm (?:(?:năm|[Xx]uân) (?:mới )?)?$/u;

/** In a report on the first months, such words do not turn to the whole year. */
const YEAR_BEGINS = /(?:bước (?:vào|sang)|đầu) năm \d{4}$/iu;

/** "Nhờ hai phiên đấu giá cuối tháng 12, thu ngân sách đạt …": the month dates the reason. */
const REASON =
  /(?:^ ?(?:(?:Song|Nhưng) )?(?:[Nn]hờ|Do|Nguyên nhân)|, nhờ(?! đó| vậy))(?!.* nên trong) [^,]*(?:tháng \d+, )?$/u;

/** "tăng từ 4.200 tỷ đồng năm 2020 lên …": where a figure came from. */
const FROM = new RegExp(`(?:^| )từ (?:(?! (?:lên|xuống) )${IN_CLAUSE}){0,60}$`, 'iu');

/** "Từ kết quả [11 tháng], ước tính tháng 12, …": what the year's figures are estimated from. */
const DATA_BASIS =
  /^ ?(?:Từ|Trên cơ sở|Căn cứ) (?:kết quả|số liệu)(?: thực hiện| chính thức)? (?:\d+ tháng[^,]{0,20}(?:,| và) ước(?: tính)? )?$|^ ?Sau khi cập nhật [^,]*$/u;

/** "năm ngoái [là 50%,] năm nay": two times that are so near can each have a figure. */
const STATES_FIGURE = /^ (?:là|đạt|tăng|giảm|còn) \d.*[,;] $/u;

/** One look instead of one for each word. */
const NAMES_TIME =
  /tháng|(?:ũy|uỹ)\skế|niên\sđộ|quý|năm(?! \d)|(?:đầu|cả|cuối|hết)\snăm|qua|tết|đán|lễ|nghỉ|dịp|nhiệm\skỳ/iu;

/** A day that closes the accounts of the year before ("đến ngày 31/1/2027" for the capital of 2026) stays in that year. */
function upTo(code: string, year: number | null): string {
  const [ofYear = 0, month = 1] = code.split('-').map(Number);
  if (year !== null && month === 1 && ofYear === year + 1) return String(year);
  return firstMonths(ofYear, month);
}

/** "Tính đến ngày 01/4, đàn trâu có …": herds and people are counted on the first of a month, which begins no period. */
const isCountDay = (code: string, before: string): boolean =>
  code.endsWith('-01') && !/l(?:ũy|uỹ) kế|từ /iu.test(before);

/** "Qua ba phần tư chặng đường của năm 2026". */
const WAY = /(một phần tư|1\/4|nửa|ba phần tư|3\/4) (?:chặng|quãng)(?: đường)?(?: của)? $/iu;
const PARTS_OF_WAY: Record<string, string> = {
  'một phần tư': 'Q1',
  '1/4': 'Q1',
  nửa: 'H1',
  'ba phần tư': '9M',
  '3/4': '9M',
};

const LAST_YEAR_OF = /^ ?(?:(?:Ở|Trong|Vào) n|N)ăm cuối (?:cùng )?(?:của )?$/u;

export function codeOf(time: TimeMention, before: string, year: number | null): string | null {
  if (time.code === undefined) return null;
  const until = UNTIL.test(before) || FROM_NEW_YEAR.test(before);
  if (time.rest === '-12-31' && /thời điểm (?:ngày )?$/iu.test(before)) return time.code.slice(0, 4);
  if (time.kind === 'day') return until && !isCountDay(time.code, before) ? upTo(time.code, year) : null;
  if (time.to !== undefined && LAST_YEAR_OF.test(before)) return String(time.to);
  const travelled = time.kind === 'year' ? WAY.exec(before)?.[1] : undefined;
  if (travelled !== undefined) return `${time.code}-${PARTS_OF_WAY[travelled.toLowerCase()]}`;
  // "đến hết quý III"
  if (/-Q[2-4]$/.test(time.code) && /hết $/iu.test(before))
    return firstMonths(Number(time.code.slice(0, 4)), 3 * Number(time.code.at(-1)));
  return until && time.kind === 'month' ? upTo(time.code, year) : time.code;
}

/** "từ năm 2021 đến nay": a sum over several years is not that of its first or last one. */
function yearsSince(time: TimeMention, before: string, year: number | null): string | null {
  const isPast = time.kind === 'year' && year !== null && (time.year ?? year) < year;
  return isPast && (time.since === true || SINCE.test(before)) ? `${time.year}/${year}` : null;
}

/** "Lũy kế năm 2026" or "từ đầu năm 2026" in a report on nine months. */
const yearSoFar = (
  time: TimeMention,
  before: string,
  words: string,
  { period, year, month }: Reported,
): string | null => {
  if (time.kind !== 'year') return null;
  if (time.year === year && /từ $/iu.test(before) && /^đầu/iu.test(words)) return firstMonths(year, month);
  return period?.startsWith(`${time.year}-`) === true && /l(?:ũy|uỹ) kế $/iu.test(before) ? period : null;
};

const PARTS_OF_YEAR: Record<string, string> = { '4-6': 'Q2', '7-9': 'Q3', '10-12': 'Q4', '7-12': 'H2' };

/** Completes a year to a Period code. Other stretches count for their last month, so that they never stand for the year. */
export const restOfStretch = (first: number, last: number): string =>
  `-${PARTS_OF_YEAR[`${first}-${last}`] ?? String(last).padStart(2, '0')}`;

/**
 * "từ 1/1/2021 đến [30/6/2023]", "từ 1/7 đến [30/9]": a stretch that is not counted from the start of its year. A year of
 * accounts that begins in the autumn before is none.
 */
function stretchBetween(items: readonly Item[], at: number): string | null {
  const to = items[at];
  const until = /^(?:ngày|hết)$/.test(items[at - 1]?.key ?? '') ? at - 2 : at - 1;
  const from = items[until - 1];
  if (to?.t !== 'time' || from?.t !== 'time' || !/^(?:đến|tới)(?: hết)?$/.test(items[until]?.key ?? ''))
    return null;
  const [first, last] = [from.time.year, to.time.year];
  const [year, month = 1] = (from.time.code ?? '').split('-').map(Number);
  const isLater = month > 1 && from.time.kind !== 'period' && to.time.code?.startsWith(`${year}-`) === true;
  if (isLater) {
    const end = to.time.code?.slice(5, 7) ?? '';
    return `${year}-${PARTS_OF_YEAR[`${month}-${Number(end)}`] ?? end}`;
  }
  return first !== undefined && last !== undefined && last - first > 1 ? `${first}/${last}` : null;
}

/** "Từ ngày [1/7] đến nay", "từ [tháng 7] đến nay": the months since a merger or a decision are not the year. */
function stretchUntilNow(
  text: string,
  { code = '', kind, end }: TimeMention,
  before: string,
  { year, month }: Reported,
): string | null {
  const first = Number(code.slice(5, 7));
  if ((kind !== 'day' && kind !== 'month') || !code.startsWith(`${year}-`) || !(first > 1 && first <= month))
    return null;
  if (!/từ (?:ngày |đầu )?$/iu.test(before) || !/^ (?:đến|tới) nay/u.test(text.slice(end, end + 8)))
    return null;
  return `${year}${restOfStretch(first, month)}`;
}

function inOrder(cues: PeriodCue[]): PeriodCue[] {
  if (cues.length < 2) return cues;
  cues.sort((a, b) => a.start - b.start);
  let latest = 0;
  for (const cue of cues) {
    if (cue.compared) continue;
    const toYear = parsePeriod(cue.period)?.toYear ?? 0;
    if (toYear < latest || (cue.days === true && latest > 0)) cue.aside = true;
    latest = Math.max(latest, toYear);
  }
  return cues;
}

/** "…; cùng kỳ năm 2025 thu hút được 7 dự án": a clause of its own about the earlier period. */
const opensOwnClause = (before: string, after: string): boolean =>
  (/^\s*(?:trong khi )?cùng kỳ $/iu.test(before) &&
    /^,? (?!là|đạt|tăng|giảm|chỉ|ước)[A-Za-zÀ-ỹ]/u.test(after)) ||
  // "Cùng kỳ năm 2025 đạt 67% kế hoạch."
  (/^ ?Cùng kỳ $/u.test(before) && /^ đạt [\d,]+% (?:kế hoạch|dự toán)/u.test(after)) ||
  // "Đây là bước tiến so với năm 2020, khi tỷ lệ này mới là 78%"
  (!/\d/.test(before) && /^, (?:khi|lúc) [^\d.;]*(?:mới|chỉ) (?:là|đạt|có|được) /u.test(after));

/** "Phát huy kết quả năm 2026, tỉnh đặt mục tiêu …": the year that the aims or the next year's results start from. */
const isStartingPoint = (before: string, after: string): boolean =>
  /^ ?(?:Phát huy|Tiếp (?:đà|nối|tục)|Nối tiếp|Kế thừa|Sau|Trên (?:cơ sở|đà|nền)|Từ|Với) \D*(?:kết quả|thành tựu|thành công|đà|khó khăn)[^\d,]*$/u.test(
    before,
  ) &&
  /^,(?:[^;\d]{0,40}(?:phấn đấu|mục tiêu|chỉ tiêu)| (?:(?:trong|bước sang|sang) )?năm (?:\d|nay))/u.test(
    after,
  );

/** "Kể từ khi tái lập tỉnh [năm 1997], lần đầu thu ngân sách đạt …": since when something had not happened. */
const datesFirstTime = (before: string, after: string): boolean =>
  /^ ?(?:Kể t|T)ừ /u.test(before) &&
  /^(?: (?:đến|tới) nay)?, (?:đây (?:mới )?là )?(?:lần|năm) đầu/u.test(after);

/** "Từ [tháng 8], giá dầu hạ; sản lượng đạt …": since when things went otherwise, in a clause without figures. */
const datesTurn = ({ code = '' }: TimeMention, before: string, after: string): boolean =>
  /^\d{4}-(?:\d\d|Q\d)$/.test(code) &&
  /^ ?(?:Kể t|T)ừ (?:đầu |giữa |cuối )?$/u.test(before) &&
  /^,[^\d:;.]+[;.]/u.test(after);

/** "tính chung 9 [tháng] năm 2026" in a report on nine months. */
const withLostMonths = ({ kind, year }: TimeMention, before: string, reported: Reported): string | null =>
  kind === 'year' &&
  year === reported.year &&
  before.endsWith(` ${reported.month} `) &&
  PART_OF_YEAR.test(reported.period ?? '')
    ? (reported.period ?? null)
    : null;

const MONTHS_SO_FAR = /-(?:\d+M|H1|Q1)$/;

/** In their order. */
export function periodCues(text: string, sentence: Sentence, reported: Reported): PeriodCue[] {
  const cues: PeriodCue[] = [];
  for (let i = 0; sentence.times.length > 0 && i < sentence.items.length; i++) {
    const item = sentence.items[i];
    if (item?.t !== 'time' || item.time.label === true) continue;
    const before = clauseBefore(text, sentence.start, item.start, ';:.()');
    if (namesMeeting(item.time, before, text.slice(item.end, sentence.end), text, reported)) continue;
    const after = text.slice(item.end, Math.min(sentence.end, item.end + 200));
    if (datesNoFigure(item.time, before, after, reported.year)) continue;
    const untilNow = stretchUntilNow(text, item.time, before, reported);
    const period =
      untilNow ??
      stretchBetween(sentence.items, i) ??
      withLostMonths(item.time, before, reported) ??
      yearsSince(item.time, before, reported.year) ??
      yearSoFar(item.time, before, text.slice(item.start, item.end), reported) ??
      codeOf(item.time, before, reported.year);
    if (period === null || parsePeriod(period) === null) continue;
    const last = cues.at(-1);
    const compared =
      item.time.aside === true ||
      (last !== undefined &&
        PART_OF_YEAR.test(last.period) &&
        AGENDA.test(text.slice(last.end, item.start))) ||
      COMPARED.test(before) ||
      ON_THE_EVE.test(before) ||
      (item.time.kind === 'month' &&
        (REASON.test(before) || RAISES_YEAR.test(text.slice(item.end, sentence.end)))) ||
      datesTurn(item.time, before, text.slice(item.end, item.end + 150)) ||
      (period.includes('/') && datesStreak(text, item.start)) ||
      datesBackground(period, before, text.slice(item.end, sentence.end), reported) ||
      (SHARE_OF_PLAN.test(before) && !(PART_OF_YEAR.test(period) && / (?:trong|sau) $/u.test(before))) ||
      (reported.period?.length === 4 && item.time.kind !== 'year' && DATA_BASIS.test(before)) ||
      (item.time.kind === 'year' &&
        CARRIES_OUT_PLAN.test(before) &&
        NAMES_PART.test(text.slice(item.end, sentence.end))) ||
      (reported.period?.startsWith(`${period}-`) === true &&
        YEAR_BEGINS.test(before + text.slice(item.start, item.end))) ||
      (last?.period.startsWith(`${period}-`) === true &&
        !last.compared &&
        YEAR_OF_MONTHS.test(text.slice(last.end, item.start))) ||
      (reported.period?.startsWith(`${period}-`) === true && WITHIN_PLAN.test(before)) ||
      (item.time.kind === 'year' && isStartingPoint(before, text.slice(item.end, item.end + 55))) ||
      datesFirstTime(before, text.slice(item.end, item.end + 40)) ||
      (FROM.test(before) &&
        /^\)?,?[^,;:.()]{0,20}(?:lên|xuống|còn|về(?= \d))(?![A-Za-zÀ-ỹ])/u.test(
          text.slice(item.end, item.end + 30),
        ));
    // "Tháng 1 năm ngoái, kim ngạch là …"
    const opensSentence = item.time.lastYear === true && i === 0;
    const isOwn = compared && (opensSentence || opensOwnClause(before, text.slice(item.end, item.end + 80)));
    const cue: PeriodCue = { start: item.start, end: item.end, period, compared: compared && !isOwn };
    if (isOwn && item.time.kind === 'year') cue.samePart = true;
    if (isRunningTerm(item.time, before, after, reported.year)) cue.isRunning = true;
    if (untilNow !== null) cue.days = true;
    if (/^năm học/iu.test(text.slice(item.start, item.end))) cue.isSchoolYear = true;
    cues.push(cue);
  }
  const { year } = reported;
  if (year === null) return inOrder(cues);
  const words = text.slice(sentence.start, sentence.end);
  const event = cues.every(({ compared }) => compared) ? findFewDays(words) : null;
  // Events are reported soon after them.
  if (event !== null && feastDays(words.toLowerCase(), year).length === 0) {
    const period = `${year}-${String(reported.month).padStart(2, '0')}`;
    return inOrder([
      ...cues,
      {
        start: sentence.start + event.start,
        end: sentence.start + event.end,
        period,
        compared: false,
        days: true,
      },
    ]);
  }
  if (!NAMES_TIME.test(words)) return inOrder(cues);
  const stretch = unwrap(words.toLowerCase());
  for (const reference of relativePeriods(stretch, { ...reported, year })) {
    const start = sentence.start + reference.start;
    const end = sentence.start + reference.end;
    // "cả năm 2026", "lũy kế đến hết tháng 5", "quý I năm nay" name it themselves
    if (
      cues.some(
        (cue) =>
          cue.start < end + 18 &&
          cue.end + 2 > start &&
          (!cue.compared || cue.start === start) &&
          !STATES_FIGURE.test(text.slice(end, cue.start)),
      )
    )
      continue;
    // "Đến 30/9 đã thu 500 tỷ đồng; vốn đầu tư [lũy kế] 900 tỷ đồng" adds up the same months.
    const isDated = cues.some((cue) => !cue.compared && cue.end < start && MONTHS_SO_FAR.test(cue.period));
    if (isDated && text.endsWith(' kế', end)) continue;
    const before = clauseBefore(text, sentence.start, start, ';:.()');
    // "cao nhất [từ đầu nhiệm kỳ]" dates no figure
    if (reference.period.includes('/') && / nhất (?:kể |tính )?$/u.test(before)) continue;
    // "Năm 2026 quyết định các nhiệm vụ của [nửa nhiệm kỳ]"
    const isOfTerm = cues.length > 0 && reference.period.includes('/') && before.endsWith(' của ');
    const compared =
      isOfTerm ||
      COMPARED.test(before) ||
      (reference.period.endsWith('-12') && REASON.test(before)) ||
      datesCause(reference.period, before, text.slice(end, sentence.end), reported);
    // "Năm 2025 đạt 21 tỷ USD và năm nay tăng 8%": beside a year that it names, a sentence means the document's.
    const isOtherYear =
      reference.ofTargets !== undefined &&
      cues.some((cue) => !cue.compared && cue.period === String(year - 1));
    cues.push({ ...reference, start, end, compared, ...(isOtherYear && { relative: false }) });
  }
  for (const days of feastDays(stretch, year)) {
    const start = sentence.start + days.start;
    // "dịp Tết năm 2026": the year only identifies the holiday.
    const year = cues.findIndex(
      (cue) => cue.start >= start && cue.start < start + 45 && cue.period.length === 4,
    );
    if (year >= 0) cues.splice(year, 1);
    cues.push({ start, end: sentence.start + days.end, period: days.period, compared: false, days: true });
  }
  return inOrder(cues);
}

/** The last period named before a position in a sentence, ignoring comparisons; else the document's. */
export type PeriodAt = (sentence: number, at: number) => string | null;
const LOOK_BACK = 4;

export const periodFinder =
  (
    sentences: readonly Sentence[],
    cues: readonly (readonly PeriodCue[])[],
    period: string | null,
  ): PeriodAt =>
  (index, at) => {
    const paragraph = sentences[index]?.paragraph;
    for (let i = index; i >= Math.max(0, index - LOOK_BACK) && sentences[i]?.paragraph === paragraph; i--) {
      const cue = cues[i]?.findLast((c) => !c.compared && c.end <= at && (i === index || !c.aside));
      if (cue !== undefined) return cue.period;
    }
    return period;
  };
