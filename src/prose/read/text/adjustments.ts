// Decisions that adjust targets during the year name the old level beside the new one. Without the old level and the
// words of adjusting, each reads like any other target.
import { byStart, type Replacement, type Spanned } from './spans.ts';

const PLAN = '(?:chỉ tiêu|mục tiêu|kế hoạch|dự toán)';
const ADJUST = '(?:điều chỉnh|sửa đổi|giao lại)';

const TYPE = /^ *(?:(?:NGHỊ QUYẾT|QUYẾT ĐỊNH|KẾT LUẬN|THÔNG BÁO)\s+|(?=V\/v))/mu;
/** After the type, and perhaps after the body that decides. */
const SUBJECT = new RegExp(
  `^(?:(?:của|hội nghị) [^\\n]{0,120}?\\s+(?=về))?(?:về (?:việc )?|v/v:? )?(?:(?:phê duyệt|thông qua|thống nhất) )?${ADJUST}(?! (?:số liệu|kết quả|báo cáo))[^\\n]{0,60}?(?:${PLAN}(?! (?:tiêm|thi|vốn|sử dụng đất|tổ chức))|nghị quyết)`,
  'iu',
);
const DRAFT = /^ *\(?dự thảo\)? *$/imu;
const HEAD_LENGTH = 900;

const UNDECIDED =
  /(?:không|chưa|đề nghị|kiến nghị|đề xuất|xin|muốn|cần|nếu|trước khi|dự kiến|xem xét|trình)(?: [^\s,;.]+){0,5} $/iu;

const NUMBER = '\\d[\\d.,]*(?: ?%? ?- ?\\d[\\d.,]*)?';
const HEDGE = '(?:(?:mức|khoảng|trên|dưới|hơn) )*';
const CHANGE = `(?:(?:nay |được )*${ADJUST} )?(?:(?:được )?(?:tăng|giảm|nâng|hạ|rút) )?`;
const FROM_TO = `${CHANGE}từ ${HEDGE}${NUMBER}[^\\d\\n;:()]{0,30}? ${CHANGE}(?:xuống|lên|thành|còn|về)(?: (?:còn|thành))?(?: mức)?(?= ${HEDGE}\\d)`;
const TO = `(?:xuống(?: còn)?|lên)(?= ${HEDGE}\\d)`;
const FORMER = `(?:thay (?:cho|vì)|đầu năm giao|trước (?:đây|điều chỉnh|khi)|(?:${PLAN}|nghị quyết|NQ|KH|mức) (?:cũ|ban đầu|(?:giao )?đầu năm|đã (?:giao|đề ra)))`;

const AGREES = '(?:quyết nghị|thống nhất|quyết định|nhất trí|biểu quyết|đồng ý)';
const HOW_MANY = '(?:(?:một số|các|hai|ba|bốn|năm|\\d{1,2}) )?';
const DECIDES = `(?:${ADJUST}(?:,? (?:giảm|tăng|lại|bổ sung))*|(?<=${AGREES} )(?:nâng|hạ|giảm|đẩy)) ${HOW_MANY}`;
const ITEMS = '(?:\\n+ *(?:[-+•]|\\(?\\d{1,2}[.)]|[a-zđ]\\)) [^\\n]{0,600}){1,40}';
const IN_LINE = '(?:[^\\n.]|\\.\\d){10,600}';
const LIST = `[^\\n:]{0,300}:(?: ?${ITEMS}|(?<!ngày.{0,6}) ${IN_LINE})`;
/** A name holds no comma before a clause: "điều chỉnh chỉ tiêu, nâng tỷ lệ giải ngân từ 60% lên 92%" reports. */
const LEVELS = `[^\\n,;.]{3,120}? (?:${FROM_TO}|${TO}) ${HEDGE}${NUMBER}[^\\n,;.(]{0,30}`;
const WAS_DECIDED = `${PLAN}[^\\n,;.]{0,20} đã được [^\\n,;.]{0,30}${ADJUST}`;
/** With the list that it introduces, or with the levels that it goes on to name. */
const DECISION = new RegExp(
  `(?:${DECIDES}${PLAN}|${WAS_DECIDED})(?:(?=[^\\n.:]{0,300}:)${LIST}| ${LEVELS}(?:; ${LEVELS}){0,20})|${PLAN} [^\\n,;.]{3,80} đã được ${FROM_TO} ${HEDGE}${NUMBER}`,
  'giu',
);
/** To the end of its paragraph. */
const PASSAGE = new RegExp(`${DECIDES}${PLAN}(?! (?:sản xuất|vốn|sử dụng đất|đầu tư))[^\\n]{0,800}`, 'giu');

const QUOTED = '["“][^"“”\\n]{1,300}["”]';
const BECOMES = '(?:nay )?(?:được )?(?:(?:sửa(?: đổi)?|điều chỉnh) )?(?:thành|bằng(?: cụm từ)?):? ["“]';
const NEW_LINE = '[,;.]?(?: |\\s{1,8}[-+•] )';

const REWORDINGS: readonly (readonly [RegExp, string])[] = [
  [new RegExp(FROM_TO, 'giu'), 'đạt'],
  [new RegExp(`(?<=Điều \\d\\. )${DECIDES}${PLAN} (?=[^\\n;:]{3,120}? từ ${HEDGE}\\d)`, 'giu'), 'Mục tiêu '],
  [
    new RegExp(
      `(?:${DECIDES}|^(?:nâng|hạ|giảm|đẩy) )${PLAN} (?=[^\\n;:]{3,120}? (?:từ|xuống|lên) ${HEDGE}\\d)`,
      'giu',
    ),
    ': ',
  ],
  [new RegExp(`đã được ${FROM_TO}`, 'giu'), 'đạt'],
  [new RegExp(`(?:đã ghi|ghi là) ${QUOTED},? ${BECOMES}`, 'giu'), 'đạt '],
  [new RegExp(`(?:(?:thay )?(?:cụm từ|chỉ tiêu) )?${QUOTED},? ${BECOMES}`, 'giu'), ''],
  [new RegExp(` ?\\((?=[^()\\n]{0,60}${FORMER})[^()\\n]{0,60}\\d[^()\\n]{0,80}\\)`, 'giu'), ''],
  [/,? thay (?:cho|vì) (?:mức )?\d(?:[^\n;.]|\.\d){0,100}/giu, ''],
  [
    new RegExp(
      `(?<=:)(?: |\\s{1,8}[-+•] )(?:${PLAN}|nghị quyết|NQ|KH)[^\\n;]{0,80}?\\d[^\\n;:]{0,30}?${NEW_LINE}(?:nay |sau )?${ADJUST}(?::| là| thành| còn)?(?= (?:tăng |giảm )?${HEDGE}\\d[^\\n;]*(?:\\n|$))`,
      'giu',
    ),
    ' phấn đấu',
  ],
];

/** Each figure of a decision is a new level. In a passage that speaks of adjusting, only the targets are. */
export type Adjustments = { decisions: readonly Spanned[]; passages: readonly Spanned[] };

export function findAdjustments(text: string): Adjustments {
  const head = text.slice(0, HEAD_LENGTH);
  if (
    !/iều chỉnh|ửa đổi|IỀU CHỈNH|ỬA ĐỔI|iao lại|(?:nâng|hạ|giảm|đẩy) (?:các )?(?:chỉ|mục) tiêu/u.test(text) ||
    DRAFT.test(head)
  )
    return { decisions: [], passages: [] };
  const findDecided = (pattern: RegExp): Spanned[] =>
    [...text.matchAll(pattern)]
      .filter(({ index }) => !UNDECIDED.test(text.slice(Math.max(0, index - 60), index)))
      .map(({ index, 0: words }) => ({ start: index, end: index + words.length }));
  const isWholeText = SUBJECT.test(head.split(TYPE)[1] ?? '');
  const decisions = findDecided(DECISION);
  if (isWholeText) return { decisions, passages: [{ start: 0, end: text.length }] };
  const starts = new Set(decisions.map(({ start }) => start));
  return { decisions, passages: findDecided(PASSAGE).filter(({ start }) => !starts.has(start)) };
}

/** In the order of the text; they may overlap. */
export const rewordAdjustments = (text: string, { decisions, passages }: Adjustments): Replacement[] =>
  (passages[0]?.start === 0 && passages[0].end === text.length ? passages : decisions)
    .flatMap(({ start, end }) =>
      REWORDINGS.flatMap(([pattern, usual]) =>
        [...text.slice(start, end).matchAll(pattern)].map(({ index, 0: words }) => ({
          start: start + index,
          end: start + index + words.length,
          text: usual,
        })),
      ),
    )
    .sort(byStart);
