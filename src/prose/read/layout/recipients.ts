// The list below "Nơi nhận:" at the foot of an official document. Its numbers count copies, and its offices get no task.
import { overlapsAny, type Spanned } from '../text/spans.ts';

const LABEL = String.raw`Nơi nhận(?<=^[ \t*]{0,12}Nơi nhận) ?(?::|$)`;
const LINE = String.raw`[^\n]{0,200}`;
/** The file copy closes the list. */
const FILE_COPY = String.raw`(?<=^[ \t]{0,12}|[-+•;:] ?)Lưu(?: ?:| (?:V[TP]|văn|hồ sơ))[^\n\t]{0,100}`;
const UP_TO_FILE_COPY = String.raw`(?:${LINE}\n(?![ \t]*(?:PHỤ LỤC|Phụ lục|BIỂU|Biểu|Nơi nhận))){0,80}?${LINE}?${FILE_COPY}`;
const BULLETS = String.raw`${LINE}(?:\n{1,2}[ \t]*[-+•]${LINE}$){1,40}`;
const RECIPIENTS = new RegExp(`${LABEL}(?:${UP_TO_FILE_COPY}|${BULLETS})`, 'gmu');

/** The list stays in the text, where the header reads it and the signature beside it. */
export function withoutRecipients<T extends Spanned>(text: string, sentences: T[]): T[] {
  if (!text.includes('Nơi nhận')) return sentences;
  const lists = [...text.matchAll(RECIPIENTS)].map(({ index, 0: list }) => ({
    start: index,
    end: index + list.length,
  }));
  const cursor = { at: 0 };
  return sentences.filter(({ start }) => !overlapsAny(lists, start, start + 1, cursor));
}
