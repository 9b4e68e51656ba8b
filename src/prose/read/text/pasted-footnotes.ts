// In text copied from a PDF, the mark of a footnote is a plain digit that joins the word before it: "triệu USD2,".
// Mark and note get the form "[2]" only where both are found.
import { byStart, type Replacement } from './spans.ts';

const NOTE = /^(\d\d?) (?=\p{Lu}[^\t\n]{10})/gmu;
/** Not the power of a unit ("m2"), nor a code in capitals ("CO2", "QL1"). */
const MARK =
  /(?=\d)(?<=(?:[A-Za-zÀ-ỹ]\p{Ll}|USD|GRDP|[%)])[.,;]?|năm \d{4})(?<!(?<![A-Za-zÀ-ỹ])[kcdhK]m)\d\d?(?=[.,;:)]?(?:\s|$))/gu;
/** In characters: a mark is on the page of its note. */
const PAGE_LENGTH = 5000;

/** In the order of the text. */
export function findPastedFootnotes(text: string): Replacement[] {
  const notes = [...text.matchAll(NOTE)];
  if (notes.length === 0) return [];
  const marks = Map.groupBy(text.matchAll(MARK), ([number]) => number);
  return notes
    .flatMap(({ index, 1: number = '' }) => {
      const open = marks.get(number) ?? [];
      const after = open.findIndex((mark) => mark.index > index);
      const mark = open.splice(0, after < 0 ? open.length : after).at(-1);
      if (mark === undefined || index - mark.index > PAGE_LENGTH) return [];
      return [mark.index, index].map((start) => ({ start, end: start + number.length, text: `[${number}]` }));
    })
    .sort(byStart);
}
