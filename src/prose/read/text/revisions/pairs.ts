// "Thu ngân sách [đã báo cáo là 340 tỷ đồng. Do đấu giá đất, nay đánh giá lại là] 362 tỷ đồng": the name stands before the
// old figure, and all from there to the new one goes.
import type { Replacement, Spanned } from '../spans.ts';

type Figure = Spanned & { size: number; unit: string };

const FIGURE =
  /(?<![\d/.,A-Za-zÀ-ỹ]|(?:tháng|năm|ngày|lần) )(\d[\d.,]{0,20}\d|\d) ?(%|(?:t[ỷỉ]|triệu|nghìn) [A-Za-zÀ-ỹ]+|(?!tháng )[A-Za-zÀ-ỹ]+)/gu;
/** In characters, and in figures. */
const [REACH, MOST_BETWEEN] = [320, 3];
/** Without a word of correcting, a figure that is further from the other measures something else. */
const MOST_REVISED = 2.2;

const anyOf = (words: string) => `(?:(?:${words})(?![A-Za-zÀ-ỹ])|[\\s,;:.+*•"“”-])`;
const CORRECTS = 'sửa|đính chính|đọc|đúng';
const REVISES = `${CORRECTS}|điều chỉnh|cập nhật|(?:đánh giá|tính|xác định|kiểm tra|chốt) lại|rà soát|đối chiếu|chính thức|chính xác|thực (?:tế|hiện|thu)|thẩm định|chỉnh|nay|mới|loại trừ`;
const JOINS =
  'là|lại|thành|sang|còn|chỉ|đạt|ước|được|số|liệu|có|xuống|lên|bằng|xin|sau|khi|qua|tăng|giảm|đề nghị|kết quả|con';
const BEFORE_NEW = new RegExp(`(?<![A-Za-zÀ-ỹ])(?:${REVISES})${anyOf(JOINS)}{0,24}$`, 'iu');
const ONLY_JOINS = new RegExp(`^${anyOf(`${REVISES}|${JOINS}`)}{1,40}$`, 'iu');
const SUBJECT = /^(?:Phòng|Ban|Sở|Chi cục|Văn phòng|Trung tâm|(?:UBND|BHXH) \S+)/u;
const IS_CORRECTED = new RegExp(CORRECTS, 'iu');

const REPORTED = 'báo cáo|ghi|nêu|in|công bố|cung cấp|trước đây|trước|cũ|ban đầu|sơ bộ|dự kiến|tạm tính|ước';
const MARKS_OLD = new RegExp(
  `(?<![A-Za-zÀ-ỹ])(?:${REPORTED})(?![A-Za-zÀ-ỹ])(?<!(?:năm|tháng|kỳ) trước)`,
  'iu',
);
const BEFORE_OLD = new RegExp(
  `(?<![A-Za-zÀ-ỹ])${anyOf(`${REPORTED}|đã|tính|là|đạt|số(?: liệu)?|nhầm|được|xin|nay|tương ứng|(?:(?:nâng|tăng|giảm|hạ) )?từ|sửa(?: lại)?|đính chính|điều chỉnh`)}{0,24}$|[\\s:"“]*$`,
  'iu',
);
/** Beside these, a second figure is that of another time, or the result of a plan. */
const OF_OTHER = /năm (?:\d{4}|trước|ngoái)|tháng|quý|cùng kỳ|đầu năm|dự toán|kế hoạch|giao (?!thông|quân)/iu;
const IS_REVISED = new RegExp(`${CORRECTS}|lại|chỉnh|chính thức`, 'iu');
/** "Giảm từ 5,2% xuống 4,1%" is the change of a year. */
const FROM = /(?<!(?:tăng|giảm) )(?:từ|sửa) ["“]?$/u;

const lastClause = (words: string): string => words.split(/[.;] |\n/).at(-1) ?? '';

const isComparable = (a: Figure, b: Figure): boolean =>
  a.unit === b.unit && Math.max(a.size / b.size, b.size / a.size) <= MOST_REVISED;

function revises(text: string, old: Figure, next: Figure): boolean {
  const between = text.slice(old.end, next.start);
  if (old.unit !== next.unit || between.length > REACH || between.includes('\t')) return false;
  if (!isComparable(old, next) && !IS_CORRECTED.test(between)) return false;
  const before = lastClause(text.slice(Math.max(0, old.start - REACH), old.start));
  // The rest of a unit: "đảng [viên]".
  const joint = between.replace(/^ (?!nay|sửa)[A-Za-zÀ-ỹ]+(?=[\s,;."”])/u, (word) =>
    ONLY_JOINS.test(word) ? word : '',
  );
  if (/(?:từ|sửa) ["“]?$/u.test(before))
    return (
      FROM.test(before) &&
      ONLY_JOINS.test(joint) &&
      !OF_OTHER.test(text.slice(next.end, next.end + 20).split(/[,.;]/)[0] ?? '')
    );
  if (!BEFORE_NEW.test(between.slice(-80)) || between.split(/\n+/).length > 2) return false;
  if (OF_OTHER.test(before) && !IS_REVISED.test(between)) return false;
  if (/thực (?:tế|hiện|thu)/u.test(between) && !MARKS_OLD.test(before)) return false;
  // Without a name of its own, the new figure can only have that of the old one.
  const clause =
    lastClause(between)
      .split(/, | nên /u)
      .at(-1) ?? '';
  return ONLY_JOINS.test(joint) || ONLY_JOINS.test(clause.replace(SUBJECT, ''));
}

const TOPIC = /(?:^|\n)[^\n]{0,12}?[Vv]ề [^\n.:;]{5,120}(?=[.:][^\n]*$)/u;
const HEADING = /\n[^\n:]{4,160}[^\n:.](?=:?\n+[-+*•][^\n.]*$)/u;

/** Where the old figure's own sentence has no name, that is the topic of its paragraph or the line above. */
function findEndOfName(text: string, { start }: Figure): number {
  const from = Math.max(0, start - REACH);
  const lead = text.slice(from, start);
  const end = start - (BEFORE_OLD.exec(lead.slice(-80))?.[0].length ?? 0);
  const own = lastClause(lead.slice(0, end - from));
  const isNamed =
    own
      .replace(/^[-+*•] ?/u, '')
      .replace(SUBJECT, '')
      .trim() !== '' || /[.\n]/.test(text.slice(end, start));
  const topic = isNamed ? null : (TOPIC.exec(lead) ?? HEADING.exec(lead));
  return topic ? from + topic.index + topic[0].length : end;
}

export function findRevisedPairs(text: string): Replacement[] {
  const figures = [...text.matchAll(FIGURE)].map(({ index, 0: words, 1: digits = '', 2: unit = '' }) => ({
    start: index,
    end: index + words.length,
    size: Number(digits.replaceAll('.', '').replace(',', '.')),
    unit,
  }));
  return figures.flatMap((old, i) => {
    const later = figures.slice(i + 1, i + 2 + MOST_BETWEEN);
    const next = later.find((one) => isComparable(old, one) || revises(text, old, one));
    if (next === undefined || !revises(text, old, next)) return [];
    const start = findEndOfName(text, old);
    const verb = /(?:tăng|giảm|còn)$/u.test(text.slice(start - 4, start)) ? '' : ' đạt';
    const isEstimate = /ước(?: tính| đạt| là)? $/u.test(text.slice(next.start - 10, next.start));
    return [{ start, end: next.start, text: `${isEstimate && verb ? ' ước' : ''}${verb} ` }];
  });
}
