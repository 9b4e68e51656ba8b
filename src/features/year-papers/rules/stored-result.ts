// Predicts the result that saving leaves for a target, with the rules that saving applies.
import { firstOf } from '../../../kernel/must-get.ts';
import type { TypedFigure } from '../../../kernel/typed-figures.ts';
import type { ScorecardRow } from '../../assessments/contract.ts';
import {
  datedOf,
  isComputed,
  isGrowthFigure,
  isOtherShare,
  judgeResult,
  type Rival,
  sideGivesWay,
  yieldsToSide,
} from '../../readings/rules.ts';
import { certaintyOf } from './guesses.ts';
import type { Figure } from './paper.ts';
import { inUnit } from './same-figure.ts';

/** With the day of its document, and whether that is saved. */
export type Filed = Figure & { issuedOn: string | null; isSaved: boolean };

/** A target has one value of each kind. `stated`: all figures but side figures, also those that are no value. */
type Store = { actual?: Filed; estimate?: Filed; stated: readonly Filed[]; typed?: Rival | undefined };

const toRival = ({ fact, period, issuedOn }: Filed): Rival => ({
  ...datedOf({ fact, period: period.code }, issuedOn),
  note: fact.note,
});

const hasNumber = ({ fact }: Filed): boolean => (fact.value ?? fact.valueMin) != null;

const isUsable = (figure: Filed, { actual, estimate, stated, typed }: Store): boolean => {
  const { form } = figure;
  if (!form) return true;
  const side = { ...figure.fact, form };
  if (!stated.every((one) => yieldsToSide(toRival(one), side, toRival(figure)))) return false;
  const known = (actual ?? estimate)?.fact ?? typed;
  if (!known) return true;
  const value = inUnit(known.value, known.unit, side.unit);
  return (
    !sideGivesWay(side, { value, note: known.note }) &&
    !(certaintyOf(figure) < 1 && isOtherShare(side, value))
  );
};

const saveDocument = (store: Store, figures: readonly Filed[]): Store => {
  const byKind = Map.groupBy(
    figures.filter(({ form }) => !form),
    ({ fact }) => fact.measureKind,
  );
  // A document's repeats of a figure change nothing.
  const stated = [...byKind.values()].map(firstOf);
  const sides = [store.actual, store.estimate].filter((one): one is Filed => one?.form !== undefined);
  const known = [...store.stated, ...sides].map(toRival).concat(store.typed ?? []);
  const candidates = stated.length ? stated : figures.toSorted((a, b) => certaintyOf(b) - certaintyOf(a));
  const values: Omit<Store, 'stated'> = {};
  for (const figure of candidates.filter((one) => isUsable(one, store))) {
    const { fact, state, form } = figure;
    const outcome = judgeResult(
      {
        ...toRival(figure),
        isStatedGrowth: isGrowthFigure(fact) && !isComputed(fact),
        isChosen: state.isPreferred === true,
        keepsKind: form !== undefined && certaintyOf(figure) < 1,
      },
      known,
    );
    if (outcome === 'superseded') continue;
    values[outcome === 'stored' && fact.measureKind === 'estimate' ? 'estimate' : 'actual'] ??= figure;
  }
  return { ...store, ...values, stated: [...store.stated, ...stated] };
};

const groupByDocument = (figures: readonly Filed[]): Filed[][] => {
  const inOrderOfSaving = figures.filter(hasNumber).sort((a, b) => Number(b.isSaved) - Number(a.isSaved));
  return [...Map.groupBy(inOrderOfSaving, ({ readingId }) => readingId).values()];
};

/** The figure under review that takes the place of a typed result. Saving stores provisional results and estimates. */
export const findOverTyped = (
  figures: readonly Filed[],
  typed: TypedFigure,
  { kind, vintage }: Pick<NonNullable<ScorecardRow['result']>, 'kind' | 'vintage'>,
): Filed | undefined => {
  const saveOver = (store: Store, own: readonly Filed[]): Store => {
    const next = saveDocument(store, own);
    // Saved documents have already given way to the typed result.
    if (firstOf(own).isSaved) return { ...store, stated: next.stated };
    const isReplaced = next.actual
      ? vintage !== 'final'
      : next.estimate && kind === 'estimate' && vintage === 'estimate';
    return isReplaced ? { ...next, typed: undefined } : next;
  };
  const last = groupByDocument(figures).reduce(saveOver, { stated: [], typed: { ...typed, isTyped: true } });
  return last.typed ? undefined : (last.actual ?? last.estimate);
};

/** `figures`: those of the whole year, in the order of their documents. One without a number counts last. */
export const findStoredResult = (figures: readonly Filed[]): Filed | undefined => {
  const { actual, estimate } = groupByDocument(figures).reduce(saveDocument, { stated: [] });
  return actual ?? estimate ?? figures.at(-1);
};
