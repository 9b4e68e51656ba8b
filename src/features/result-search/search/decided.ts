// What a person has decided about a found number. The reader's guesses only lower its score (score.ts).
import type { DocumentFigure } from '../../document-figures/index.ts';
import type { Found } from './find.ts';
import { isYearResult } from './linking.ts';
import type { Target } from './target.ts';

/** The figure that has the number; else those whose words contain it, because a corrected one has another value. */
const figuresAt = ({ figure, numeral, sentence }: Found): DocumentFigure[] => {
  if (figure || !numeral) return figure ? [figure] : [];
  const at = sentence.start + numeral.start;
  return sentence.figures.filter(({ source }) => Number(source.start) <= at && at < Number(source.end));
};

const isEdited = ({ sentence }: Found, { correctedAt, source }: DocumentFigure): boolean =>
  correctedAt !== null || sentence.of.review.editedStarts.has(source.start);

/** The answer about a whole document also covers its unread numbers, unless their sentence is about the body. */
export const isPlacedElsewhere = (found: Found, { unitId }: Target): boolean => {
  const { of, figures } = found.sentence;
  const isOwn = ({ orgUnit }: DocumentFigure) => orgUnit?.id === unitId;
  if (figuresAt(found).some((one) => isEdited(found, one) && !isOwn(one))) return true;
  // The document may have been moved to the body after it was saved.
  const isStillElsewhere = of.review.isOfOtherPlace && !of.figures.every(isOwn);
  return isStillElsewhere && !(found.figure ? [found.figure] : figures).some(isOwn);
};

/** An edit in the review can also be what gave the figure this year or this place, which does not speak against it. */
export const isCorrected = (found: Found, target: Target): boolean =>
  figuresAt(found).some(
    (one) =>
      one.correctedAt !== null ||
      (isEdited(found, one) && !(one === found.figure && isYearResult(one, target))),
  );
