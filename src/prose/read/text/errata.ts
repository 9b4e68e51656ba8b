// A letter of correction quotes the wrong statement beside the right one, and says where it stood. Without those, the
// right one reads like any other. A table that updates figures does the same with its columns.
import { byStart, type Replacement } from './spans.ts';

const HEAD_LENGTH = 900;
const SUBJECT =
  /(?:^|[\n\t]) *(?:(?:V\/v|Về việc):? (?:xin )?đính chính|(?:THÔNG BÁO\s+(?:Về việc )?)?đính chính [^\n.]*\n|ĐÍNH CHÍNH\n)/iu;

const PART =
  '(?:(?:tiểu )?mục|khoản|điểm|điều|phần|trang|dòng|đoạn|hàng|cột|gạch đầu dòng|phụ lục|biểu|bảng|số thứ tự|STT)(?: số| thứ)? (?:\\d[\\d.]{0,7}|[IVX]{1,4}|[a-zđA-E]|nhất|hai|ba|tư|cuối(?: cùng)?)(?![A-Za-zÀ-ỹ\\d])(?: từ (?:trên xuống|dưới lên))?';
const REPORT = '(?:của )?(?:báo cáo|văn bản)(?: số \\d[^\\s,:]*)?(?: (?:nêu|nói) trên)?';
const OPENING = '(?<=^|\\n|\\. |[-+•)] )';
/** "Tại khoản 2 mục I, trang 3 của Báo cáo". */
const WHERE = `(?:tại|ở) (?:${REPORT},? )?${PART}(?:,? (?:${PART}|${REPORT})){0,7}`;

const QUOTED = '["“][^"“”\\n]{1,600}["”]';
const WROTE =
  '(?:(?:nội dung|số liệu|báo cáo) )?(?:(?:đã |có )?(?:ghi|viết|nêu|in)(?: nhầm| sai)?|đã báo cáo|cũ)(?: là| như sau)?';
const AMEND = '(?:sửa(?: đổi)?|đính chính|điều chỉnh|đọc|thay(?: thế)?)(?: lại)?';
const NOW = `(?:(?:nay |xin |được |đề nghị |nội dung |số liệu |sau )*(?:${AMEND}|đúng)(?: (?:là|thành|bằng|như sau))?|thành|bằng)(?: cụm từ)?`;
const TO_NEXT = '[,;.]?\\s{1,8}(?:[-+•] )?';
const NUMBER = '\\d[\\d.,]*';

const REWORDINGS: readonly (readonly [RegExp, string])[] = [
  // Sửa cụm từ "…" thành "
  [
    new RegExp(
      `${OPENING}(?:${WHERE}[,:]?\\s{1,8}(?:[-+•] )?)?(?:${AMEND} )?(?:(?:${WROTE}|cụm từ|số liệu|nội dung|câu):? )?${QUOTED}${TO_NEXT}${NOW}:? ["“](?:(?:…|\\.{3}) ?)?`,
      'giu',
    ),
    '',
  ],
  // The same on two lines, without quotation marks
  [new RegExp(`${OPENING}(?:${WHERE}[,:]? )?${WROTE}: [^\\n]{1,600}\\n+(?:[-+•] )?${NOW}: `, 'giu'), ''],
  [new RegExp(`${OPENING}${WHERE}(?:[,:] |(?: ${WROTE})? )(?:${AMEND} (?:số liệu )?)?`, 'giu'), ''],
  [new RegExp(`${OPENING}(?:nay |xin )*${AMEND} (?:số liệu )?(?=[^\\n;:]{3,120} từ \\d)`, 'giu'), ''],
  [
    new RegExp(
      `(?:(?:nay |xin |được )*${AMEND} )?từ ${NUMBER}[^\\d\\n;:()]{0,30}? (?:thành|sang)(?= \\d)`,
      'giu',
    ),
    'đạt',
  ],
  [/;(?= (?:nay |số (?:liệu )?(?:đúng|chính xác)))/giu, ','],
  [/(?: ?(?:…|\.{3}))?["”](?=[.;]?(?:\n|$))/gu, ''],
];

/** The columns of a table that revises figures. The group of `revised` is what follows its name: "đến 31/12". */
type Columns = { withdrawn: RegExp; revised: RegExp };

const DIFFERENCE = 'chênh lệch(?: \\(.*\\))?$';
const OF_ERRATA: Columns = {
  withdrawn: new RegExp(
    `^(?:(?:số |thông tin )?(?:${WROTE}|sai|trước (?:khi )?đính chính)$|(?:số )?đã báo cáo|vị trí|trang|dòng|${DIFFERENCE})`,
    'iu',
  ),
  revised: new RegExp(`^(?:số |thông tin )?${NOW}()$`, 'iu'),
};
const OF_UPDATE: Columns = {
  withdrawn: new RegExp(`^(?:(?:số |liệu |ước |tính |kết quả )*(?:đã báo cáo|cũ$)|${DIFFERENCE})`, 'iu'),
  revised:
    /^(?:số |liệu |kết quả )*(?:cập nhật|chính thức|đính chính|sau (?:khi )?rà soát)((?: đến| năm)? .*|)$/iu,
};

const HAS_UPDATE = /\t[^\t\n]{0,20}(?:ã báo cáo|cũ\t)/u;

/** Empties the columns with the withdrawn figures, and heads the revised ones as results. */
function findInTables(text: string, { withdrawn, revised }: Columns): Replacement[] {
  const found: Replacement[] = [];
  let old: number[] = [];
  for (const { index, 0: line } of text.matchAll(/^.+$/gmu)) {
    const cells = line.split('\t');
    const newAt = cells.findIndex((cell) => revised.test(cell));
    if (cells.length === 1) old = [];
    else if (newAt >= 0) old = cells.flatMap((cell, c) => (withdrawn.test(cell) ? c : []));
    if (old.length === 1 && newAt >= 0 && /^chênh lệch/iu.test(cells[old[0] ?? 0] ?? '')) old = [];
    let start = index;
    for (const [c, cell] of old.length > 0 ? cells.entries() : []) {
      const end = start + cell.length;
      if (c === newAt) found.push({ start, end, text: cell.replace(revised, 'Thực hiện$1') });
      else if (old.includes(c)) found.push({ start, end, text: '' });
      start = end + 1;
    }
  }
  return found;
}

/** In the order of the text, without overlaps. */
export function findErrata(text: string): Replacement[] {
  if (!SUBJECT.test(text.slice(0, HEAD_LENGTH)))
    return HAS_UPDATE.test(text) ? findInTables(text, OF_UPDATE) : [];
  const inProse = REWORDINGS.flatMap(([pattern, usual]) =>
    [...text.matchAll(pattern)].map(({ index, 0: words }) => ({
      start: index,
      end: index + words.length,
      text: usual,
    })),
  );
  let end = 0;
  return [...findInTables(text, OF_ERRATA), ...inProse].sort(byStart).filter((one) => {
    const isFree = one.start >= end;
    if (isFree) end = one.end;
    return isFree;
  });
}
