// The period that the lines around a table give to it. They also date the table itself, the page and the documents
// that they cite, and none of those dates is that of its figures.
import { laterStretchIn, type PeriodMention, periodIn, STRETCH } from './periods.ts';

const DAY = String.raw`\d{1,2}(?:[/.-]\d{1,2}[/.-]|\s*tháng \d{1,2} năm )\d{2,4}`;
/** "Số liệu đến ngày 20/9/2026", "từ 1/1 đến 30/6/2026". */
const CUT_OFF = new RegExp(`(?:đến|hết)(?: hết)?(?: ngày)? (${DAY}|\\d{1,2}/\\d{1,2})(?!\\d)`, 'gu');
/** The months before a merger and those after it. */
const JOINS_STRETCHES = / và từ /u;
/** "Từ 1/7 đến nay, …" dates only its own sentence. */
const OPENS_SENTENCE = new RegExp(`^${STRETCH.source}, `, 'u');
const NOT_OF_FIGURES = new RegExp(
  [
    // days, also with a blank for the day, and the numbers of documents
    DAY,
    String.raw`ngày[\s.…_]*tháng \d{0,2}[\s.…_]*năm \d{4}`,
    String.raw`\d+/\d{4}/\S+`,
    // what an estimate was made from
    String.raw`^(?:từ|căn cứ|trên cơ sở|dựa (?:trên|vào)) [^,]{0,40}\d+ tháng[^,]{0,20}(?:,| và)(?: số)? ước[^,]{0,30}tháng[^,]{0,16},`,
    // an earlier report that the table replaces or is set against, and a meeting at the turn of the year
    String.raw`(?:thay (?:cho|thế)|so với) [^.,:]{0,40}(?:báo cáo|biểu|số ước)[^.,:\d]{0,30}(?:tháng \d\d?(?:/\d{4})?|\d\d? tháng|quý [iv]+)`,
    String.raw`(?:kỳ họp|phiên họp|giao ban|hội nghị) tháng (?:12|0?1)(?:/\d{4})?(?!\d)`,
    // a cause or a setback of the results, and the year that they lead to
    '^(?:mặc dù|dù|tuy(?! nhiên)|nhờ(?! đó| vậy)) [^,]{3,80},',
    String.raw`(?:tạo đà|tiền đề|động lực|nền tảng|cơ sở) (?:cho|để) [^,]{0,40}năm \d{4}`,
    // the years of a poverty line or of prices only say which one applies
    String.raw`(?:chuẩn|tiêu chí)[^\d]{0,40}\d{4} ?- ?\d{4}`,
    String.raw`giá (?:so sánh|cố định)(?: năm)? \d{4}`,
    String.raw`(?:so (?:sánh )?với|cùng kỳ)(?: cùng kỳ)?(?: năm)? \d{4}`,
  ].join('|'),
  'gu',
);
const OF_PAGE =
  /^\(?(?:hôm nay|ngày (?:lập|in|đăng|ký|cập nhật|kết xuất|ban hành)|(?:cập nhật|đăng|ban hành|lập)(?:[: ]|$))/u;
const CITES = /^\(?\s*(?:ban hành |mẫu )?(?:kèm )?theo |\((?:ban hành )?kèm [^()]*\)/u;
/** "Kết quả năm 2026 [và phương hướng năm 2027]". */
const LOOKS_AHEAD =
  /(?:,| và| -|;) (?:dự kiến )?(?:triển khai|phương hướng|nhiệm vụ|kế hoạch|dự toán|mục tiêu|chỉ tiêu năm).*$/u;
const TERM = /(?:nhiệm kỳ|giai đoạn) \d{4} ?- ?\d{4}/u;

const isEmpty = ({ year, rest }: PeriodMention): boolean => year === undefined && rest === undefined;

function reportedIn(line: string): PeriodMention {
  const words = line.replace(NOT_OF_FIGURES, ' ');
  const named = /năm \d{4}(?! ?- ?\d{4})/u.test(words.replace(TERM, '')) ? words.replace(TERM, '') : words;
  const reported = periodIn(named.replace(LOOKS_AHEAD, ''));
  if (isEmpty(reported)) return /tổng kết,? và |tổng kết, /u.test(named) ? {} : periodIn(named);
  // "6 tháng đầu năm, nhiệm vụ 6 tháng cuối năm 2026"
  const year = reported.year ?? periodIn(named).year;
  return year === undefined ? reported : { ...reported, year };
}

/** The accounts of a year close in the January after it. */
function cutOffIn(lines: readonly string[], titled: number | undefined): PeriodMention {
  const stretch = lines
    .filter((line) => !OPENS_SENTENCE.test(line))
    .map(laterStretchIn)
    .find(Boolean);
  if (stretch !== undefined) return (stretch.year ?? titled) === (titled ?? stretch.year) ? stretch : {};
  const day = lines
    .map((line) => [...line.matchAll(CUT_OFF)].at(JOINS_STRETCHES.test(line) ? -1 : 0)?.[1])
    .find(Boolean);
  const [, month, year = titled] = day?.match(/\d+/g)?.map(Number) ?? [];
  if (month === undefined || (titled !== undefined && year !== titled)) return {};
  return { ...periodIn(`${month} tháng`), ...(year !== undefined && year > 1900 && { year }) };
}

/** `lines`: in lower case, the one nearest to the table first. */
export function titlePeriod(lines: readonly string[]): PeriodMention {
  const own = lines.filter((line) => !OF_PAGE.test(line) && !CITES.test(line.replace(/(?<=.)\(.*/u, '')));
  const mentions = [
    ...own.map((line) => reportedIn(line.replace(/\([^()]*\)/g, ' '))),
    ...own.map((line) => reportedIn(line.replace(CITES, ''))),
  ].filter((one) => !isEmpty(one));
  const [nearest = {}] = mentions;
  // "Kèm theo báo cáo tổng kết năm 2026" gives the year, but its month would be that of the report.
  const dated = mentions.find(({ year }) => year !== undefined) ?? citedYear(lines);
  const period = nearest.year === undefined ? { ...dated, ...nearest } : nearest;
  return period.rest === undefined && period.toYear === undefined
    ? { ...cutOffIn(lines, period.year), ...period }
    : period;
}

function citedYear(lines: readonly string[]): PeriodMention {
  const report = lines.find((line) => CITES.test(line) && line.includes('báo cáo'));
  const { year } = report === undefined ? {} : reportedIn(report);
  return year === undefined ? {} : { year };
}
