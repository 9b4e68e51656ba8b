// In text copied from a PDF, the mark of a footnote is a plain digit that joins the word before it: "triệu USD2,".
// Mark and note get the form "[2]" only where both are found.
import { byStart, type Replacement } from './spans.ts';

const NOTE = /^(\d\d?) (?=\p{Lu}[^\t\n]{10})/gmu;
/** Not the power of a unit ("m2"), nor a code in capitals ("CO2", "QL1"). */
const MARK =
  /(?=\d)(?<=(?:[A-Za-zÀ-ỹ]\p{Ll}|USD|GRDP|[%)])[.,;]?|năm \d{4})(?<!(?<![A-Za-zÀ-ỹ])[kcdhK]m)\d\d?(?=[.,;:)]?(?:\s|$))/gu;
/** A count that lost its space: "thêm3 xã". */
const COUNT =
  /(?<=(?<![A-Za-zÀ-ỹ])(?:thêm|là|đạt|có|còn|gồm|hơn|gần|khoảng|với|cho))\d+ (?!và )\p{Ll}|\d+ (?:tỷ|triệu|nghìn|ha|tấn|km|xã|phường|thôn|huyện|hộ|người|trường|dự án|doanh nghiệp|HTX|sản phẩm|công trình|chỉ tiêu)(?![A-Za-zÀ-ỹ])/uy;
/** In characters: a mark is on the page of its note. */
const PAGE_LENGTH = 5000;

function isCountAt(text: string, index: number): boolean {
  COUNT.lastIndex = index;
  return COUNT.test(text);
}

/** In the order of the text. */
export function findPastedFootnotes(text: string): Replacement[] {
  const notes = [...text.matchAll(NOTE)];
  if (notes.length === 0) return [];
  // The last mark comes first, so that each note pops those before it.
  const marks = Map.groupBy(
    [...text.matchAll(MARK)].filter(({ index }) => !isCountAt(text, index)).reverse(),
    ([number]) => number,
  );
  return notes
    .flatMap(({ index, 1: number = '' }) => {
      const open = marks.get(number) ?? [];
      let mark: RegExpExecArray | undefined;
      while ((open.at(-1)?.index ?? Infinity) <= index) mark = open.pop();
      if (mark === undefined || index - mark.index > PAGE_LENGTH) return [];
      return [mark.index, index].map((start) => ({ start, end: start + number.length, text: `[${number}]` }));
    })
    .sort(byStart);
}
