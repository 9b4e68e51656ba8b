// A footnote goes on from the figure that refers to it, and the text after it from where it was interrupted.
import { findFootnotes } from '../layout/footnotes.ts';
import { type Draft, newShared, type Shared } from '../site.ts';
import { countBefore, type Spanned } from '../text/spans.ts';
import type { Sentence } from '../tokens/items.ts';

/** In characters: how far a mark can be above its footnote. */
const REACH = 5000;
/** In measures. */
const MOST_ABOVE = 100;
const MARK = /^ *(\[\d+\])/;

/** Word and PDF files give no place for the mark; there the paragraph above must have a single measure. */
function findReferring(
  text: string,
  sentences: readonly Sentence[],
  above: readonly Draft[],
  mark: string,
  notesStart: number,
): Draft | undefined {
  const from = Math.max(0, notesStart - REACH);
  const at = text.slice(from, notesStart).lastIndexOf(mark);
  if (at >= 0) {
    const sentence = countBefore(sentences, from + at) - 1;
    return above.findLast((draft) => draft.sentence === sentence && draft.start < from + at);
  }
  const { paragraph } = sentences[countBefore(sentences, notesStart) - 1] ?? {};
  const own = above.filter(({ sentence }) => sentences[sentence]?.paragraph === paragraph);
  return own.length === 1 ? own[0] : undefined;
}

/** Returns a function for each sentence in turn, which sets `shared` and gives the measures that it can look back at. */
export function followFootnotes(text: string, sentences: readonly Sentence[], shared: Shared, out: Draft[]) {
  const footnotes = findFootnotes(text);
  let interrupted: { shared: Shared; above: Draft[]; start: number } | undefined;
  let current: string | undefined;
  let near = out;
  return (sentence: Spanned): Draft[] => {
    if (footnotes.length === 0) return out;
    const note = footnotes[countBefore(footnotes, sentence.start + 1) - 1];
    const mark =
      note && sentence.start < note.end ? MARK.exec(text.slice(note.start, note.end))?.[1] : undefined;
    if (mark === current) return near;
    current = mark;
    if (note === undefined || mark === undefined) {
      Object.assign(shared, interrupted?.shared);
      interrupted = undefined;
      near = out;
      return near;
    }
    interrupted ??= { shared: { ...shared }, above: out.slice(-MOST_ABOVE), start: note.start };
    const open = findReferring(text, sentences, interrupted.above, mark, interrupted.start) ?? null;
    Object.assign(shared, newShared(), { open, main: open, basis: interrupted.shared.basis });
    near = open ? [open] : [];
    return near;
  };
}
