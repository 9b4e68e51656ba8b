// Questions about figures that may be the year's result of a target under another name, or far below its plan.
import {
  CERTAIN_LINK,
  contradicts,
  isGrowthFigure,
  isSmallRevision,
  PROBABLE_LINK,
} from '../../readings/rules.ts';
import { accept, ask, type Drafted, linkSide, type Papers, setApart } from './answers.ts';
import type { Column } from './columns.ts';
import { certaintyOf } from './guesses.ts';
import { extentIn, type Figure, isDecided, isInPlay, isPlan, keyOf, toStated } from './paper.ts';
import { savedResult } from './rate-columns.ts';
import { inUnit } from './same-figure.ts';

/** Below this probability, a target that has a result is not asked about. */
const LEAST_TO_ASK = 0.3;

/** `known`: the latest result that the target has without this figure. */
type Guess = { figure: Figure; column: Column; probability: number; known: Figure | undefined };

const askLink = (papers: Papers, { figure, column, probability, known }: Guess): Drafted | null => {
  const { form } = figure;
  const [yes, no] = form
    ? [linkSide(figure, { form, indicatorId: column.id }), linkSide(figure, { form, indicatorId: null })]
    : [accept(figure, { link: { to: 'indicator', indicatorId: column.id } }), setApart(figure)];
  const drafted = ask(
    papers,
    {
      id: `link-${figure.readingId}-${figure.fact.id}`,
      kind: 'link',
      figures: [figure],
      columns: [column.id],
      beside: [
        ...column.plans.slice(0, 1).map((plan) => ({ ...plan, isPlan: true })),
        ...(known ? [{ ...toStated(known), isPlan: false }] : []),
      ],
      // A figure that saving would not link is still a result of the year, so it need not wait.
      waiting: form || probability < PROBABLE_LINK ? [] : [figure],
      answers: [
        { id: 'use', act: 'use', figure: null, decisions: [yes] },
        { id: 'document_only', act: 'document_only', figure: null, decisions: [no] },
      ],
    },
    isDecided(figure),
  );
  return drafted && { ...drafted, question: { ...drafted.question, target: column.name } };
};

/** The target has a result near its plan, which a figure of another name and a very different size does not revise. */
const isRuledOut = ({ fact }: Figure, known: Figure, { name, plans: [plan] }: Column): boolean => {
  const { value: stored, unit, measureKind } = known.fact;
  const value = inUnit(fact.value, fact.unit, unit ?? null);
  if (!value || !stored || !unit) return false;
  const planned = inUnit(plan?.value, plan?.unit, unit);
  const result = { value: stored, isOfTable: false, isEstimate: measureKind === 'estimate' };
  return contradicts(value, result, { nameVi: name, unit, planned, isGrowth: isGrowthFigure(known.fact) });
};

/** Whether the answer can change the target's result. `order`: the ids of the documents by date. */
const isDecisive = (
  { figure, column, probability, known }: Guess,
  order: readonly string[],
  year: number,
): boolean => {
  if (isDecided(figure)) return true;
  if (figure.form && (figure.subject !== null || known || !isInPlay(figure))) return false;
  const isLinked = figure.subject === column.id;
  // Once the earlier document is saved, no guess that is far from its result is linked.
  const isFar = !!known?.fact.value && !isSmallRevision(figure.fact, known.fact.value, known.fact.unit ?? '');
  if (isLinked ? probability >= CERTAIN_LINK && !isFar : figure.subject !== null) return false;
  if (!known) return isLinked || savedResult(column)?.period !== String(year);
  return (
    probability >= LEAST_TO_ASK &&
    (isLinked || !isRuledOut(figure, known, column)) &&
    order.indexOf(figure.readingId) > order.indexOf(known.readingId) &&
    inUnit(figure.fact.value, figure.fact.unit, known.fact.unit ?? null) !== known.fact.value
  );
};

/**
 * At most one question for each figure. `papers` are sorted by date. `held`:
 * keys of figures that wait for another answer.
 */
export const askLinks = (
  papers: Papers,
  columns: readonly Column[],
  { year, held }: { year: number; held: ReadonlySet<string> },
): Drafted[] => {
  const isResult = (one: Figure) => one.isOwn && !isPlan(one) && extentIn(one, year) === 'full';
  const reported = Map.groupBy(
    [...papers.values()]
      .flatMap(({ figures, sides = [] }) => [...sides, ...figures])
      .filter((one) => isResult(one) && isInPlay(one) && certaintyOf(one) >= CERTAIN_LINK),
    (one) => one.subject,
  );
  const guesses = [...papers.values()]
    .flatMap(({ status, figures, sides = [] }) => (status === 'draft' ? [...figures, ...sides] : []))
    .filter((one) => isResult(one) && one.state.status !== 'left_out' && !held.has(keyOf(one)))
    .flatMap((figure) =>
      (figure.guesses ?? []).flatMap(({ subject, probability }): Guess[] => {
        const column = columns.find(({ id }) => id === subject);
        const known = reported.get(subject)?.findLast((one) => one !== figure);
        return column ? [{ figure, column, probability, known }] : [];
      }),
    );
  const order = [...papers.keys()];
  const asked = new Set<string>();
  return guesses
    .filter((guess) => isDecisive(guess, order, year))
    .sort((a, b) => b.probability - a.probability)
    .flatMap((guess) => {
      const { figure, column, probability } = guess;
      const cell = `${figure.readingId} ${column.id}`;
      // While the best guess waits or is rejected, saving would link the next probable one.
      if (asked.has(keyOf(figure)) || (asked.has(cell) && (figure.form || probability < PROBABLE_LINK)))
        return [];
      asked.add(keyOf(figure)).add(cell);
      return askLink(papers, guess) ?? [];
    });
};
