// Subjects that a figure has only with some probability, because their names differ.
import { type Figure, isDecided } from './paper.ts';

/** That the figure is of its subject: 1 where the names mean the same or a user chose it. */
export const certaintyOf = (figure: Figure): number =>
  isDecided(figure) ? 1 : (figure.guesses?.find((one) => one.subject === figure.subject)?.probability ?? 1);
