// A letter of correction quotes the wrong statement beside the right one, and says where it stood. Without those, the
// right one reads like any other.
import { mergeRevisedColumns } from './revised-columns.ts';
import { byStart, type Replacement } from './spans.ts';

const HEAD_LENGTH = 900;
const SUBJECT =
  /(?:^|[\n\t]) *(?:(?:V\/v|Về việc):? (?:xin )?đính chính|(?:THÔNG BÁO\s+(?:Về việc )?)?đính chính [^\n.]*\n|ĐÍNH CHÍNH\n)/iu;

const PART =
  '(?:(?:tiểu )?mục|khoản|điểm|điều|phần|trang|dòng|đoạn|hàng|cột|gạch đầu dòng|phụ lục|biểu|bảng|số thứ tự|STT)(?: số| thứ)? (?:\\d[\\d.]{0,7}|[IVX]{1,4}|[a-zđA-E]|nhất|hai|ba|tư|cuối(?: cùng)?)(?![A-Za-zÀ-ỹ\\d])(?: từ (?:trên xuống|dưới lên))?';
const REPORT = '(?:của )?(?:báo cáo|văn bản)(?: số \\d[^\\s,:]{0,30})?(?: (?:nêu|nói) trên)?';
const OPENING = '(?<=^|\\n|\\. |[-+•)] )';
/** "Tại khoản 2 mục I, trang 3 của Báo cáo". */
const WHERE = `(?:tại|ở) (?:${REPORT},? )?${PART}(?:,? (?:${PART}|${REPORT})){0,7}`;

const QUOTED = '["“][^"“”\\n]{1,600}["”]';
const WROTE =
  '(?:(?:nội dung|số liệu|báo cáo) )?(?:(?:đã |có )?(?:ghi|viết|nêu|in)(?: nhầm| sai)?|đã báo cáo|cũ)(?: là| như sau)?';
const AMEND = '(?:sửa(?: đổi)?|đính chính|điều chỉnh|đọc|thay(?: thế)?)(?: lại)?';
const NOW = `(?:(?:nay |xin |được |đề nghị |nội dung |số |liệu |sau ){0,4}(?:${AMEND}|đúng)(?: (?:là|thành|bằng|như sau))?|thành|bằng cụm từ)(?: cụm từ)?`;
const TO_NEXT = '[,;.]?\\s{1,8}(?:[-+•] )?';
const ELLIPSIS = '(?:…|\\.{3})';
/** A correction that gives the figure alone needs the name in the wrong statement. */
const FIGURE_ALONE = '\\d[\\d.,]* ?[^\\d\\s"”]{0,8}(?: [^\\d\\s"”]{1,8}){0,2}(?:["”]|[.;]?(?:\\n|$))';
const FROM = 'từ \\d[\\d.,]{0,20}[^\\d\\n;:()]{0,30}? (?:thành|sang)(?= \\d)';

const reword = (pattern: string, usual = '') => ({ pattern: new RegExp(pattern, 'giu'), usual });

/** Of two that begin together, the first holds. */
const REWORDINGS = [
  // Sửa cụm từ "…" thành "
  reword(
    `${OPENING}(?:${WHERE}[,:]?\\s{1,8}(?:[-+•] )?)?(?:${AMEND} )?(?:(?:${WROTE}|cụm từ|số liệu|nội dung|câu):? )?${QUOTED}${TO_NEXT}${NOW}:? ["“](?!${FIGURE_ALONE})(?:${ELLIPSIS} ?)?`,
  ),
  // The same on two lines, without quotation marks
  reword(
    `${OPENING}(?:${WHERE}[,:]? )?${WROTE}: [^\\n]{1,600}\\n+(?:[-+•] )?${NOW}: (?!["“]?${FIGURE_ALONE})`,
  ),
  reword(`${OPENING}${WHERE}(?:[,:] |(?: ${WROTE}:?)? ["“]?)(?:${AMEND} (?:số liệu )?)?`),
  reword(`${OPENING}(?:nay |xin ){0,2}${AMEND} (?:số liệu )?(?=[^\\n;:]{3,120} từ \\d)`),
  reword(`(?:nay |xin |được ){0,3}${AMEND} ${FROM}`, 'đạt'),
  reword(`(?=từ \\d)(?<=(?:đính chính|sửa) (?:[^\\n;:.]|\\.\\d){3,130})${FROM}`, 'đạt'),
  reword(
    `(?<=\\d[^\\d\\n]{0,30})(?:["”]${TO_NEXT}|[,;.]\\s{1,8}(?:[-+•] )?)${NOW}:? ["“]?(?=${FIGURE_ALONE})`,
    ', nay sửa là ',
  ),
  reword(`(?<=${WROTE}:? )["“](?=\\d)`),
  reword(`(?: ?${ELLIPSIS})?["”](?=[.;]?(?:\\n|$))`),
];

/** In the order of the text, without overlaps. */
export function findErrata(text: string): Replacement[] {
  const inTables = mergeRevisedColumns(text);
  if (!SUBJECT.test(text.slice(0, HEAD_LENGTH))) return inTables;
  const inProse = REWORDINGS.flatMap(({ pattern, usual }) =>
    [...text.matchAll(pattern)].map(({ index, 0: words }) => ({
      start: index,
      end: index + words.length,
      text: usual,
    })),
  );
  let end = 0;
  return [...inTables, ...inProse].sort(byStart).filter((one) => {
    const isFree = one.start >= end;
    if (isFree) end = one.end;
    return isFree;
  });
}
