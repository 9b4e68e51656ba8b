// Tells the text of a document from the lines of a stamp or of a list of recipients, which name offices and count copies.
import { LOWER } from './letters.ts';

const ENDS_WORD = '(?![A-Za-zÀ-ỹ])';
/** No part of a date, a time or a code. */
const NUMBER = String.raw`(?<![A-Za-zÀ-ỹ\d/:.,])\d[\d.,]{0,20}(?<=\d)`;
const COPIES = 'bản|b|bộ';
const TIMES = 'ngày|tháng|năm|giờ|h';
/** "UBND 12 xã", "Ban Chỉ đạo 389 tỉnh" */
const RECIPIENTS =
  'tỉnh|thành|huyện|quận|thị|xã|phường|thôn|tổ|sở|ban|phòng|cơ quan|đơn vị|trường|chi|đảng|đại biểu|đồng chí|đ/c|ủy viên|uỷ viên|và|để';

const figureWithout = (units: string): RegExp =>
  new RegExp(`${NUMBER} ?(?:[%‰]|USD|HTX|DN|MW|(?!(?:${units})${ENDS_WORD})[${LOWER}])`, 'u');
const FIGURE = figureWithout(`${COPIES}|${TIMES}`);
const FIGURE_OF_RESULT = figureWithout(`${COPIES}|${TIMES}|${RECIPIENTS}`);
const VERB = new RegExp(
  `(?<![A-Za-zÀ-ỹ])(?:đạt|đã|được|là|còn|thêm|tăng|giảm(?! nghèo)|tiếp tục|[Cc]ó(?! liên quan| tên)|[Cc]ông nhận|[Tt]hành lập|[Xx]ây|[Ss]áp nhập)${ENDS_WORD}`,
  'u',
);
/** The name of an office has a capital or a comma every few words. */
const CLAUSE = new RegExp(`(?: [${LOWER}]+){6}`, 'u');
const FULL_STOP = /[.…!?]\s*$/u;

/** The line has a figure with a unit, or reads as a sentence. */
export function isRunningText(line: string): boolean {
  if (FIGURE_OF_RESULT.test(line)) return true;
  const isSentence = FULL_STOP.test(line);
  return VERB.test(line) ? isSentence || FIGURE.test(line) : isSentence && CLAUSE.test(line);
}
