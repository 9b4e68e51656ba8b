// The list below "Nơi nhận:" at the foot of an official document. Its numbers count copies, and its offices get no task.
import { isRunningText } from '../text/running-text.ts';
import { overlapsAny, type Spanned } from '../text/spans.ts';

const LABEL = /Nơi nhận(?<=^[ \t*]{0,12}Nơi nhận) ?(?::|$)/gmu;
/** The file copy closes the list. */
const FILE_COPY = /(?<=^[ \t]{0,12}|[-+•;:] ?)Lưu(?: ?:|\.| (?:V[TP]|văn|hồ sơ)|$)[^\t]{0,100}/u;
const NEXT_PART = /^[ \t*]*(?:PHỤ LỤC|Phụ lục|BIỂU|Biểu|Nơi nhận)/u;
const BULLET = /^[ \t]*[-+•]/u;
const MOST_LINES = 80;
/** In characters. */
const LONGEST_LINE = 300;

/** At the file copy. If the text goes on before one, at the last of the bullets below the label. */
function findListEnd(text: string, label: number): number {
  let bulletsEnd = label;
  let isBulleted = true;
  for (let count = 0, start = label; count <= MOST_LINES && start < text.length; count++) {
    const [line = ''] = text.slice(start, start + LONGEST_LINE + 1).split('\n', 1);
    if (line.length > LONGEST_LINE || (count > 0 && NEXT_PART.test(line)) || isRunningText(line)) break;
    const copy = FILE_COPY.exec(line);
    if (copy !== null) return start + copy.index + copy[0].length;
    if (count > 0 && line.trim() !== '') isBulleted &&= BULLET.test(line);
    if (isBulleted) bulletsEnd = start + line.length;
    start += line.length + 1;
  }
  return bulletsEnd;
}

/** The list stays in the text, where the header reads it and the signature beside it. */
export function withoutRecipients<T extends Spanned>(text: string, sentences: T[]): T[] {
  if (!text.includes('Nơi nhận')) return sentences;
  const lists = [...text.matchAll(LABEL)]
    .map(({ index }) => ({ start: index, end: findListEnd(text, index) }))
    .filter(({ start, end }) => start < end);
  const cursor = { at: 0 };
  return sentences.filter(({ start }) => !overlapsAny(lists, start, start + 1, cursor));
}
