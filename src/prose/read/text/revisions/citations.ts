// The words around a revised figure: where the old one stood, its quotation, and the reason for the change.
import type { Replacement } from '../spans.ts';

const PART =
  '(?:(?:tiểu )?mục|khoản|điểm|điều|phần|trang|dòng|đoạn|hàng|cột|gạch đầu dòng|phụ lục|biểu|bảng|số thứ tự|STT)(?: số| thứ)? (?:(?:[IVX]{1,4}\\.)?\\d[\\d.]{0,7}|[IVX]{1,4}|[a-zđA-E]|nhất|hai|ba|tư|cuối(?: cùng)?)(?![A-Za-zÀ-ỹ\\d])(?: từ (?:trên xuống|dưới lên))?';
const REPORT = '(?:của )?(?:báo cáo|văn bản)(?: số \\d[^\\s,:]{0,30})?(?: (?:nêu|nói) trên)?';
const OPENING = '(?<=^|\\n|\\. |[-+•*)] )';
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
const QUANTITY =
  '(?:tổng|số|t[ỷỉ] lệ|thu|chi|sản lượng|diện tích|giá trị|kim ngạch|tốc độ|năng suất|đàn|vốn) ';

const reword = (pattern: string, usual = '') => ({ pattern: new RegExp(pattern, 'giu'), usual });
type Rewording = ReturnType<typeof reword>;

const findAll = (text: string, rewordings: readonly Rewording[]): Replacement[] =>
  rewordings.flatMap(({ pattern, usual }) =>
    [...text.matchAll(pattern)].map(({ index: start, 0: words }) => {
      const end = start + words.length;
      // Without a capital, the rest would continue the sentence before it.
      const opens = usual === '' && text.endsWith('. ', start) && /\p{Ll}/u.test(text.charAt(end));
      return opens
        ? { start, end: end + 1, text: text.charAt(end).toUpperCase() }
        : { start, end, text: usual };
    }),
  );

/** Of two that begin together, the first holds. */
const CITATIONS = [
  // "[Tại Báo cáo số 24/BC-TCKH, Phòng] ước tổng thu"
  reword(
    `${OPENING}(?:tại|trong|theo) báo cáo số \\d[^\\s,]{0,30}(?: ngày [\\d/]{3,10})?, (?:(?:Phòng|Ban|Sở|Chi cục|UBND \\S+) (?:đã )?(?:ước|báo cáo|ghi|nêu) )?`,
  ),
  // Sửa cụm từ "…" thành "
  reword(
    `${OPENING}(?:${WHERE}[,:]?\\s{1,8}(?:[-+•] )?)?(?:${AMEND} )?(?:(?:${WROTE}|cụm từ|số liệu|nội dung|câu):? )?${QUOTED}${TO_NEXT}${NOW}:? ["“](?!${FIGURE_ALONE})(?:${ELLIPSIS} ?)?`,
  ),
  // The same on two lines, without quotation marks
  reword(
    `${OPENING}(?:${WHERE}[,:]? )?${WROTE}: [^\\n]{1,600}\\n+(?:[-+•] )?${NOW}: (?!["“]?${FIGURE_ALONE})`,
  ),
  reword(`${OPENING}${WHERE}(?:[,:] |(?: ${WROTE}:?)? ["“]?)(?:${AMEND} (?:số liệu )?)?`),
  // "[Nay xin điều chỉnh] số lượt tiếp công dân thành", "[báo cáo 9 tháng ghi] số người"
  reword(
    `(?<=^|\\s)(?:nay |xin |đề nghị ){0,3}${AMEND} (?=${QUANTITY}(?!liệu)[^\\n;:]{3,120} (?:từ|thành|là) ["“]?\\d)`,
  ),
  reword(`(?<=báo cáo(?: \\d+ tháng| số \\S{1,30})?) (?:đã )?(?:ghi|nêu) (?=${QUANTITY})`, ', '),
  reword(`(?: ?${ELLIPSIS})?["”](?=[.;]?(?:\\n|$))`),
];

export const findCitations = (text: string): Replacement[] => findAll(text, CITATIONS);

const CLAUSE = '(?:[^\\n.,;]|[.,]\\d){1,300}';
/** "…, do doanh thu đạt 90 tỷ đồng" has a result of its own. */
const CAUSE = `(?:do|vì|nhờ|bởi) (?![^\\n.,;]{0,80}(?:đạt|là) \\d)${CLAUSE}`;
const REASONS = [
  reword(`(?<=\\d[^\\n.;]{0,50}), ${CAUSE}`),
  reword(`(?<=\\d(?:%|(?: [A-Za-zÀ-ỹ]{1,8}){1,2})) ${CAUSE}`),
  reword(`${OPENING}(?:do|vì) (?![^\\n,.]{0,160}(?:\\d tháng|năm \\d))[^\\n,.]{5,160}, `),
];
/** The communes and months in a reason would be taken for those of the figure. */
const MISLEADS = /(?:xã|phường|thị trấn|thôn|ấp) \p{Lu}|tháng \d/u;

const VERBS = [
  // What was taken out of the old figure does not limit the new one.
  reword(`${OPENING}sau khi (?:loại )?trừ (?:[^\\n,.]{0,40} )?này, `),
  reword('(?<![A-Za-zÀ-ỹ])thành(?= \\d)(?<!(?:hoàn|hình|giá|trở) thành)(?<!từ \\d[^\\n]{0,40})', 'đạt'),
  reword(' (?:theo số (?:liệu )?)?chính thức(?= (?:là|đạt) \\d)'),
];

export const findReasons = (text: string): Replacement[] => [
  ...findAll(text, REASONS).filter(({ start, end }) => MISLEADS.test(text.slice(start, end))),
  ...findAll(text, VERBS),
];
