// Sorts the findings of a reading into contradictions, doubts about one fact, and passages that were not read.
import { decimal } from '../../../kernel/decimal.ts';
import type { DocumentFigure } from '../../document-figures/contract.ts';
import type { MeasureFact, ReviewFinding, Span, UnreadPassage } from '../contract.ts';
import { listCreated, type Review } from './review.ts';
import { toFact } from './saved-fact.ts';
import { numberInPrint } from './two-readings.ts';

const OF_READING = new Set(['unread_figure', 'table_left_out', 'unread_note', 'ambiguous_number']);

/** The document disagrees with itself or with the register. The other findings are the reader's own doubts. */
export const isContradiction = ({ code }: ReviewFinding): boolean => !OF_READING.has(code);

/** The reader's doubts, by the id of each fact that they concern. */
export const groupDoubts = (findings: readonly ReviewFinding[]): Map<string, ReviewFinding[]> => {
  const doubts = new Map<string, ReviewFinding[]>();
  for (const finding of findings.filter((one) => !isContradiction(one)))
    for (const id of finding.factIds) doubts.set(id, [...(doubts.get(id) ?? []), finding]);
  return doubts;
};

const unreadOf = (finding: ReviewFinding): UnreadPassage[] => {
  const { id, code, message, spans, factIds } = finding;
  const isFigure = code === 'unread_figure';
  // A doubt about a fact is shown with that fact.
  if (isContradiction(finding) || (!isFigure && code !== 'table_left_out' && factIds.length > 0)) return [];
  return spans.map((span, i) => ({ id: `${id}-${i}`, ...span, reason: isFigure ? null : message }));
};

/** In the order of the text. */
export const listUnread = (findings: readonly ReviewFinding[]): UnreadPassage[] =>
  findings.flatMap(unreadOf).sort((a, b) => a.start - b.start);

export const overlaps = (a: Span, b: Span): boolean => a.start < b.end && b.start < a.end;

/**
 * The figure that a person added for an unread passage. A whole sentence can be the source of one of its numbers, so
 * the figure must end with the unread one or have its value.
 */
export const findAdded = (
  text: string,
  passage: UnreadPassage,
  added: readonly MeasureFact[],
): MeasureFact | undefined => {
  const around = added.filter((one) => overlaps(one, passage));
  if (passage.reason !== null) return around[0];
  const printed = numberInPrint(text.slice(passage.start, passage.end));
  const isPrinted = ({ value }: Pick<MeasureFact, 'value'>) =>
    value != null && printed !== null && decimal(value).abs().eq(printed);
  return around.find((one) => one.end === passage.end || [one, ...one.relations].some(isPrinted));
};

type Reviewed = Pick<Review, 'facts' | 'findings' | 'states'> & { text: string };

/** `stored`: the figures of the reading's document, once it is saved. */
export const listStillUnread = (reading: Reviewed, stored: readonly DocumentFigure[]): UnreadPassage[] => {
  const later = stored.filter(({ addedAt, withdrawnAt }) => addedAt !== null && withdrawnAt === null);
  const added = [...listCreated(reading), ...later.map(toFact)];
  return listUnread(reading.findings).filter((one) => !findAdded(reading.text, one, added));
};
