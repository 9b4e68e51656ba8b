// Predicts the result that saving leaves for a target, with the rules that saving applies.
import { firstOf } from '../../../kernel/must-get.ts';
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
type Store = { actual?: Filed; estimate?: Filed; stated: readonly Filed[] };

const toRival = ({ fact, period, issuedOn }: Filed): Rival => ({
  ...datedOf({ fact, period: period.code }, issuedOn),
  note: fact.note,
});

const hasNumber = ({ fact }: Filed): boolean => (fact.value ?? fact.valueMin) != null;

const isUsable = (figure: Filed, { actual, estimate, stated }: Store): boolean => {
  const { form } = figure;
  if (!form) return true;
  const side = { ...figure.fact, form };
  if (!stated.every((one) => yieldsToSide(toRival(one), side, toRival(figure)))) return false;
  const known = (actual ?? estimate)?.fact;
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
  const known = [...store.stated, ...sides].map(toRival);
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

/** `figures`: those of the whole year, in the order of their documents. One without a number counts last. */
export const findStoredResult = (figures: readonly Filed[]): Filed | undefined => {
  const inOrderOfSaving = figures.filter(hasNumber).sort((a, b) => Number(b.isSaved) - Number(a.isSaved));
  const documents = [...Map.groupBy(inOrderOfSaving, ({ readingId }) => readingId).values()];
  const { actual, estimate } = documents.reduce(saveDocument, { stated: [] });
  return actual ?? estimate ?? figures.at(-1);
};
