import type { Question, QuestionFigure } from '../contract.ts';

/** The figures of a reading that disagree with another document, whether or not that is answered. */
export const listRivalPairs = (
  questions: readonly Question[],
  readingId: string,
): { own: QuestionFigure; other: QuestionFigure }[] =>
  questions
    .filter(({ kind }) => kind === 'two_papers' || kind === 'falls')
    .flatMap(({ figures }) =>
      figures.flatMap((own, i) => {
        // These questions list their figures in pairs.
        const other = figures[i % 2 ? i - 1 : i + 1];
        return own.readingId === readingId && other && other.readingId !== readingId ? [{ own, other }] : [];
      }),
    );
