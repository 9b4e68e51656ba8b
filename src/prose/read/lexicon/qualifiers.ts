// Phrases that limit what a figure counts. Their first words are listed and the rest is open, because no list can hold all
// parts of a total. Adding such a phrase to a name is always true to the document, while leaving it out may not be.
import { EXCLUDING, LOCAL_POVERTY_LINE } from './exclusions.ts';

export type Qualifier = {
  /** A way of counting ("không kể …"), a choice ("chỉ tính …"), or an area or group ("ở …"). */
  kind: 'basis' | 'selection' | 'part';
  /** As they go behind the name. */
  words: string;
  /** In the text. */
  length: number;
};

/** These begin a cause, a comparison, a time or the next item. */
const NEXT =
  'nhờ|do|so|nhưng|song|để|khi|thì|là|đạt(?! chuẩn)|ước|tăng|giảm|còn(?! lại)|bằng(?! cấp)|vượt|chiếm|đang|sẽ|trong đó|với|tương|gồm';
const WORD = `(?!(?:${NEXT}|và \\d|và đạt|năm (?:\\d|nay|qua))(?![A-Za-zÀ-ỹ]))(?:[A-Za-zÀ-ỹ]+|\\d\\d?(?= tuổi))`;
const ENDS = `(?=[,;.)]| \\(|$| (?:(?:nhờ|do|so|nhưng|song) |và (?:đạt )?\\d|năm (?:\\d|nay|qua)))`;
/** "học sinh[, sinh viên]": short items that run to the end of the clause. */
const MORE = `(?:(?:, ${WORD}(?: ${WORD}){0,3}){1,2}(?=[;.)]))?`;
const REST = `${WORD}(?: ${WORD}){0,9}?${ENDS}${MORE}`;

const AREAS = 'khu vực|vùng|miền|vụ|bậc|nông thôn|đô thị|thành thị';
const KINDS = `${AREAS}|khối|nhóm|cấp|tuyến|ngành|lĩnh vực|khâu|nguồn vốn|thị trường|lưu vực|thị trấn|đồng bào|dân tộc`;
const PEOPLE = 'lao động|thanh niên|học sinh|người|trẻ|hộ|doanh nghiệp';
const UNITS = 'xã|phường|thị trấn|huyện|quận|thị xã|thành phố|thôn|bản|ấp|cơ quan|đơn vị|sở|ngành';
/** The whole, a time, a rank or an occasion. */
const NO_PART = [
  'cả|tất cả|toàn|hầu hết|mọi|nhiều|mức|ngưỡng|đây|đó|chỉ|vị trí|thứ|thời|kỳ|giai đoạn|cùng kỳ|kế hoạch|dự toán|năm|tháng|quý|đầu|cuối|địa bàn|địa phương|tỉnh|huyện|xã|thành phố',
  'nhóm (?:dẫn|đầu|cao|thấp|khá|tốt|trung bình|cuối|các tỉnh|tỉnh|địa phương)',
  'các (?:năm|tháng|quý|địa phương|tỉnh|lĩnh vực(?![^,;.])|cấp|bậc|mặt|tiêu chí|chỉ|hội nghị|khu vực(?![^,;.]))',
  `các (?:${UNITS})(?:(?:,| và) (?:${UNITS}|lĩnh vực))+`,
].join('|');
const NOT_WHOLE = `(?!(?:${NO_PART})(?![A-Za-zÀ-ỹ]))`;
const PART = [
  `(?:ở|đối với) ${NOT_WHOLE}(?=\\p{Ll})`,
  `(?:tại|trong) ${NOT_WHOLE}(?=(?:các|${KINDS}|${PEOPLE})(?![A-Za-zÀ-ỹ]))`,
  `trên ${NOT_WHOLE}(?=các |diện tích (?:tham gia|mô hình|áp dụng))`,
  'thuộc (?=nguồn )',
  'sang (?=thị trường )',
  'của (?=khối |khu vực (?:FDI|kinh tế|doanh nghiệp|có vốn))',
].join('|');

/** "Tỷ lệ thu gom rác [ở] nông thôn" is usually written without it. */
const BEFORE_AREA = new RegExp(`^(?:ở|tại|trong|đối với) (?=(?:${AREAS})(?: |$))`, 'u');

const without = (words: string): string => `(?![^,;.()]* (?:${words})(?![A-Za-zÀ-ỹ]))`;
/** "(ở vùng cao thấp hơn)" is a statement of its own. */
const NO_STATEMENT = without('hơn|nhất|vẫn|nên|khá|rất|bị');
/** Without a preposition, so is "(vụ mùa chưa thu hoạch)". */
const NO_VERB = NO_STATEMENT + without('chưa|đã|không|được|có|mất');

const form = (kind: Qualifier['kind'], pattern: string, name = (rest: string) => rest) => ({
  kind,
  pattern: new RegExp(`^${pattern}`, 'u'),
  name,
});

const FORMS = [
  form(
    'basis',
    `(?:nếu |khi )?${EXCLUDING} (?:đến |tới )?(?!yếu tố|nhiều|một số|đến|tới|khi)(${REST})`,
    (rest) => `(trừ ${rest})`,
  ),
  // Without "nếu", "kể cả" only spells out the usual total.
  form('basis', `nếu (?:tính|kể|cộng) (?:cả|thêm|gộp) (?!năm)(${REST})`, (rest) => `(kể cả ${rest})`),
  form(
    'basis',
    `(?:nếu |(?=tính trên số))(tính (?:theo|trên) (?!giá|đầu người)${REST})`,
    (rest) => `(${rest})`,
  ),
  // The national poverty line is the usual one.
  form('basis', `(${LOCAL_POVERTY_LINE})(?![A-Za-zÀ-ỹ])`),
  form(
    'selection',
    `(?:nếu )?(?:chỉ tính|tính riêng)(?: riêng)? ${NOT_WHOLE}(${REST})`,
    (rest) => `(riêng ${rest})`,
  ),
  form('part', `${NO_STATEMENT}((?:${PART})${REST})`, (rest) => rest.replace(BEFORE_AREA, '')),
  form('part', `trong (đợt \\d)${ENDS}`),
];
/** An area in brackets needs no preposition: "98% (khu vực đô thị)". A sector there can be who is in charge. */
const BRACKETED_FORMS = [
  ...FORMS,
  form('part', `${NOT_WHOLE}${NO_VERB}(?=(?:${AREAS}|cấp (?:tỉnh|huyện|xã))[ )])(${REST})(?=\\))`),
];

/** The qualifier that `words` begin with. */
export function readQualifier(words: string, isBracketed: boolean): Qualifier | undefined {
  for (const { kind, pattern, name } of isBracketed ? BRACKETED_FORMS : FORMS) {
    const found = pattern.exec(words);
    if (found !== null) return { kind, words: name(found[1] ?? ''), length: found[0].length };
  }
  return undefined;
}
