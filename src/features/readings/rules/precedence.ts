// Decides between a result and the other figures of its period, by the dates of their documents and not by the order of
// saving. Saving and the preview on the page of the year both use it.
import { decimal } from '../../../kernel/decimal.ts';
import { convertMeasure } from '../../../kernel/measure.ts';
import { isRoundingOf } from '../../../kernel/rounding.ts';
import { completes } from '../../../kernel/running-totals.ts';
import { type Dated, followsUndated, isNewer, revises, revisesGrowth, rounds } from './revisions.ts';
import { isComputed } from './side-figures.ts';

export type Rival = Dated & { note?: string | null | undefined; isSavedLater?: boolean; isTyped?: boolean };

type Own = Dated & {
  /** It precedes a computed growth of any date. */
  isStatedGrowth: boolean;
  /** Final, or preferred by a user: it is never too old. */
  isChosen: boolean;
  /** As an estimate, it revises no result but a close growth of the GRDP. */
  keepsKind: boolean;
};

/**
 * superseded: it is stored only with its document. revision: an estimate that is stored as the result, because the
 * scorecard prefers any result to an estimate.
 */
type Outcome = 'superseded' | 'revision' | 'stored';

/** An estimate and a result are stored side by side, so otherwise only figures of the same kind compete. */
const replaces = (known: Dated, own: Dated): boolean =>
  (known.kind === own.kind ? isNewer(known, own) : revises(known, own)) && !isRoundingOf(known, own);

/** Where the dates do not decide, a figure that was saved later has taken its place. */
const hasFollowed = (later: Dated, own: Dated): boolean =>
  !isNewer(own, later) && !rounds(later, own) && (later.kind === own.kind || followsUndated(later, own));

/** A document that repeats a typed figure gives it a source, whatever its date. */
const confirms = ({ value, unit }: Dated, typed: Dated): boolean => {
  const converted = value && unit && typed.unit ? convertMeasure(value, unit, typed.unit) : value;
  return converted !== null && typed.value !== null && decimal(converted).eq(typed.value);
};

export const judgeResult = (own: Own, others: readonly Rival[]): Outcome => {
  const known = others.filter((other) => !(other.isTyped && confirms(own, other)));
  const rivals = own.isStatedGrowth ? known.filter((other) => !isComputed(other)) : known;
  const isReplacedBy = (other: Rival) =>
    completes(other, own) ||
    (!completes(own, other) && (replaces(other, own) || (other.isSavedLater && hasFollowed(other, own))));
  if (rivals.some((other) => rounds(own, other) || (!own.isChosen && isReplacedBy(other))))
    return 'superseded';
  // An estimate that returns to the figure of a result still replaces the revision between them.
  const isOutdated = (result: Rival) =>
    revises(own, result) ||
    completes(own, result) ||
    known.some((other) => own.kind === 'estimate' && revises(other, result) && isNewer(own, other)) ||
    (!result.isSavedLater && followsUndated(own, result));
  const actuals = known.filter(({ kind }) => kind === 'actual');
  const mayRevise =
    own.kind === 'estimate' && (!own.keepsKind || actuals.every((other) => revisesGrowth(own, other)));
  return mayRevise && actuals.length > 0 && actuals.every(isOutdated) ? 'revision' : 'stored';
};
