// The line with which a separate annex names its document: "(Kèm theo Nghị quyết số 05-NQ/ĐU ngày 22/12/2025 của …)".
import type { Facts } from '../../prose/facts.ts';

/** In characters and in lines. Further down, the line heads an annex within its own document. */
const HEAD = 1500;
const HEAD_LINES = 10;
const CITATION = /(?:^|[\n\t(]) *(?:ban hành )?kèm theo:? ([^\t)]{3,200})/iu;

/** `words`: from the type of the document to the end of the line, or of the next if the date is there. */
export type AnnexLine = { words: string; issuedOn: string | null };

export const findAnnexLine = ({ header, dates }: Facts, text: string): AnnexLine | null => {
  if (header.number || header.symbol) return null;
  const head = text.slice(0, HEAD).split('\n').slice(0, HEAD_LINES).join('\n');
  const found = CITATION.exec(head);
  if (!found) return null;
  const [whole, rest = ''] = found;
  const words = /^.*(?:\n *ngày .*)?/u.exec(rest)?.[0] ?? '';
  const from = found.index + whole.length - rest.length;
  const day = dates.find(
    ({ start, iso = '' }) => start >= from && start < from + words.length && /^\d{4}-\d\d-\d\d$/.test(iso),
  );
  return { words, issuedOn: day?.iso ?? null };
};
