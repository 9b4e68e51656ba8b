// Questions that result from comparing several documents: different figures for one period, decreasing cumulative
// figures.

import { decimal } from '../../../kernel/decimal.ts';
import { firstOf, itemAt, mustGet } from '../../../kernel/must-get.ts';
import { completes } from '../../../kernel/running-totals.ts';
import {
  datedOf,
  findWholes,
  guessIndicatorFields,
  isGrowthFigure,
  isTooFarToRevise,
  SURE,
} from '../../readings/rules.ts';
import { accept, ask, type Decision, type Drafted, leaveOut, type Papers, rejectFor } from './answers.ts';
import { dayOfPaper, extentIn, type Figure, isInPlay, isPlan, type Paper, toStated } from './paper.ts';
import { inUnit, isSameFigure } from './same-figure.ts';

/** Results of the year with a known subject, in the order of the documents. */
export const comparable = (figures: readonly Figure[], year: number): Figure[] =>
  figures.filter((one) => one.subject && one.fact.value && !isPlan(one) && extentIn(one, year) !== 'outside');

/** The body's own results of that whole year. */
export const listYearResults = (papers: readonly Paper[], year: number): Figure[] =>
  papers
    .flatMap(({ figures }) => comparable(figures, year))
    .filter((one) => one.isOwn && extentIn(one, year) === 'full');

const cellOf = ({ subject, period }: Figure): string =>
  `${subject} ${period.year} ${period.fromMonth}-${period.toMonth}`;

type Side = 'older' | 'newer';
/** `alike`: for each side, its figure and those that other documents state with the same value. */
type Pair = Record<Side, Figure> & { alike: Record<Side, Figure[]> };

/** The figures of one value. "7,8" may round both 7,76 and 7,78, so each must agree with all the others. */
const groupByValue = (cell: readonly Figure[]): Figure[][] => {
  const values: { figures: Figure[]; distinct: Map<string, Figure> }[] = [];
  const read = new Set<string>();
  for (const figure of cell) {
    const { fact, readingId } = figure;
    const words = [fact.value, fact.unit, fact.qualifier, fact.approx].join();
    const alike = values.find(({ distinct }) =>
      distinct.values().every((one) => isSameFigure(one.fact, fact)),
    );
    alike?.figures.push(figure);
    alike?.distinct.set(words, figure);
    // Two values within one document are a question of their own.
    if (!alike && !read.has(readingId))
      values.push({ figures: [figure], distinct: new Map([[words, figure]]) });
    read.add(readingId);
  }
  return values.map(({ figures }) => figures);
};

const digitsOf = ({ fact }: Figure): number => decimal(fact.value ?? 0).precision();

const mostExact = (alike: readonly Figure[]): Figure =>
  (alike.some(isInPlay) ? alike.filter(isInPlay) : alike).reduce((a, b) =>
    digitsOf(b) > digitsOf(a) ? b : a,
  );

/** Of several saved values only one is in use, and choosing another would change nothing. */
const withoutReplaced = (papers: Papers, values: readonly Figure[][]): Figure[][] => {
  const isSaved = (one: Figure) => isInPlay(one) && papers.get(one.readingId)?.status === 'saved';
  const saved = values.filter((alike) => alike.some(isSaved));
  const used = saved.findLast((alike) => alike.some(({ state }) => state.isPreferred)) ?? saved.at(-1);
  return values.filter((alike) => alike === used || !alike.every(isSaved));
};

/** Each value with the one before it. Where that was rejected, also with the one that remained. */
const listPairs = (papers: Papers, figures: readonly Figure[], groupOf: (figure: Figure) => string): Pair[] =>
  [...Map.groupBy(figures, groupOf).values()].flatMap((cell) => {
    const values = withoutReplaced(papers, groupByValue(cell));
    return values.flatMap((newer, i) => {
      const before = values.slice(0, i);
      const remaining = before.findLastIndex((one) => one.some(isInPlay));
      return before
        .slice(Math.max(0, remaining))
        .map((older) => ({ older: mostExact(older), newer: mostExact(newer), alike: { older, newer } }));
    });
  });

const isOpen = ({ older, newer }: Pair): boolean => isInPlay(older) && isInPlay(newer);

/** One figure was rejected for the other, and not for a third. */
const isAnswered = (papers: Papers, { older, newer }: Pair): boolean =>
  [older, newer].some(
    (one) =>
      isInPlay(one) && (one.state.status === 'accepted' || papers.get(one.readingId)?.status === 'saved'),
  );

const isFarApart = ({ older: { fact: older }, newer: { fact: newer, isDisputed } }: Pair): boolean => {
  if (isDisputed) return true;
  const value = inUnit(newer.value, newer.unit, older.unit);
  if (!value || !older.value) return false;
  return isTooFarToRevise(value, {
    name: older.indicator,
    value: older.value,
    unit: older.unit ?? '',
    isGrowth: isGrowthFigure(older),
    isEstimate: older.measureKind === 'estimate',
  });
};

/** Every estimate of a year that was made before December is revised. */
const revisesForecast = (papers: Papers, { older, newer, alike }: Pair): boolean => {
  const dayOf = ({ readingId }: Figure) => dayOfPaper(mustGet(papers, readingId));
  const isForecast = (one: Figure) => {
    const day = dayOf(one);
    return !!day && day < `${one.period.year}-12` && day < (dayOf(newer) ?? '');
  };
  return (
    older.fact.measureKind === 'estimate' && older.period.kind === 'year' && alike.older.every(isForecast)
  );
};

/**
 * A result replaces an estimate without a question, as a later estimate does a forecast, unless the two are too far
 * apart to be of the same thing.
 */
const differingPairs = (papers: Papers, figures: readonly Figure[]): Pair[] => [
  ...listPairs(papers, figures, (one) => `${cellOf(one)} ${one.fact.measureKind}`).filter(
    (pair) =>
      isSameFigure(pair.older.fact, pair.newer.fact) === false &&
      (!revisesForecast(papers, pair) || isFarApart(pair)),
  ),
  ...listPairs(papers, figures, cellOf).filter(
    (pair) => pair.older.fact.measureKind !== pair.newer.fact.measureKind && isFarApart(pair),
  ),
];

/** A total up to mid-December is no rival of any figure once another document states the whole year. */
const withoutCompleted = (papers: Papers, figures: readonly Figure[]): Figure[] => {
  const dated = ({ fact, period, readingId }: Figure) =>
    datedOf({ fact, period: period.code }, dayOfPaper(mustGet(papers, readingId)));
  const byCell = Map.groupBy(figures.filter(isInPlay), cellOf);
  return figures.filter((one) => {
    const own = dated(one);
    return !own.countedTo || !byCell.get(cellOf(one))?.some((whole) => completes(dated(whole), own));
  });
};

/** Saving does not by itself link a figure that contradicts an earlier one, which a third document may also state. */
const linkDespiteOlder = (pair: Pair) =>
  pair.newer.subject && isFarApart(pair)
    ? { link: { to: 'indicator' as const, indicatorId: pair.newer.subject } }
    : {};

const overSaved = (papers: Papers, others: readonly Figure[]) =>
  others.some(({ readingId }) => papers.get(readingId)?.status === 'saved') ? { isPreferred: true } : {};

/** Parts of a total that moved by less than this still describe it. */
const MOST_REVISED = 0.02;
const MOST_PARTS = 20;

/** The parts that the documents of one side list below its figure. That of a target may be its only result. */
const listParts = (papers: Papers, pair: Pair, side: Side): Figure[] => {
  const [{ fact: older }, { fact: newer }] = [pair.older, pair.newer];
  if (Math.abs(Number(inUnit(newer.value, newer.unit, older.unit)) / Number(older.value) - 1) <= MOST_REVISED)
    return [];
  return pair.alike[side].flatMap(({ readingId, fact: whole }) => {
    const { text, figures } = mustGet(papers, readingId);
    const near = figures.filter(({ fact }) => fact.start >= whole.start).slice(0, MOST_PARTS);
    const wholes = findWholes(
      text,
      near.map(({ fact }) => fact),
    );
    return near.filter(
      ({ fact, subject }) => wholes.get(fact.id) === whole.id && !subject && fact.confidence >= SURE,
    );
  });
};

/**
 * Until the answer, a saved figure stays in use. Of two new ones the later is used, as when they are saved one by one;
 * neither is where their order is unknown or they are too far apart for a revision.
 */
const listWaitingSides = (papers: Papers, pair: Pair): Side[] => {
  const paperOf = ({ readingId }: Figure) => mustGet(papers, readingId);
  const later = dayOfPaper(paperOf(pair.newer)) ?? '';
  const isRevised = pair.alike.older
    .map(paperOf)
    .every((paper) => paper.status === 'draft' && (dayOfPaper(paper) ?? later) < later);
  return isRevised && !isFarApart(pair) ? ['older'] : ['older', 'newer'];
};

type ResultsByCell = ReadonlyMap<string, Figure[]>;

/** With side figures, and those without a number. */
const groupResults = (papers: Papers): ResultsByCell =>
  Map.groupBy(
    [...papers.values()]
      .flatMap(({ figures, sides = [] }) => [...figures, ...sides])
      .filter((one) => one.isOwn && !isPlan(one)),
    cellOf,
  );

/**
 * The rejected value where a document states it as the other kind or beside another figure, and the comparisons that
 * its documents state without it.
 */
const rejectRepeats = (results: ResultsByCell, pair: Pair, rejected: Side): Decision[] => {
  const { fact } = pair[rejected];
  const listed = new Set([...pair.alike.older, ...pair.alike.newer]);
  const isRepeat = (one: Figure) =>
    (one.fact.value ?? one.fact.valueMin)
      ? inUnit(one.fact.value, one.fact.unit, fact.unit) === fact.value
      : pair.alike[rejected].some(({ readingId }) => readingId === one.readingId);
  return (results.get(cellOf(pair.older)) ?? [])
    .filter((one) => !listed.has(one) && isRepeat(one))
    .map((one) => rejectFor(one, pair[rejected === 'older' ? 'newer' : 'older']));
};

/** The other figure is withdrawn: in use with its document, it would be a second result of the year. */
const decideFor = (
  papers: Papers,
  results: ResultsByCell,
  pairs: readonly Pair[],
  chosen: Side,
): Decision[] => {
  const decisions = pairs.flatMap((pair) => {
    const { older, newer } = pair.alike;
    const withdraw = (one: Figure) => rejectFor(one, pair[chosen]);
    const totals =
      chosen === 'older'
        ? [...older.map((one) => accept(one, overSaved(papers, newer))), ...newer.map(withdraw)]
        : [...older.map(withdraw), ...newer.map((one) => accept(one, linkDespiteOlder(pair)))];
    const parts = (side: Side) =>
      listParts(papers, pair, side).map((one) => (side === chosen ? accept(one) : withdraw(one)));
    return [...totals, ...parts('older'), ...parts('newer')];
  });
  const repeats = pairs.flatMap((pair) =>
    rejectRepeats(results, pair, chosen === 'older' ? 'newer' : 'older'),
  );
  const byFact = Map.groupBy([...decisions, ...repeats], ({ readingId, factId }) => `${readingId} ${factId}`);
  return [...byFact.values()].map(firstOf);
};

/** One question for two documents, for any number of differing figures. */
export const askTwoPapers = (papers: Papers, figures: readonly Figure[]): Drafted[] => {
  const byPapers = Map.groupBy(
    differingPairs(papers, withoutCompleted(papers, figures)),
    ({ older, newer }) => `${older.readingId}-${newer.readingId}`,
  );
  const results = groupResults(papers);
  return [...byPapers].flatMap(([key, all]) => {
    const isSettled = !all.some(isOpen);
    const pairs = all.filter((pair) => (isSettled ? isAnswered(papers, pair) : isOpen(pair)));
    const use = (chosen: Side) => ({
      id: `use-${chosen}`,
      act: 'use' as const,
      figure: chosen === 'older' ? 0 : 1,
      decisions: decideFor(papers, results, pairs, chosen),
    });
    const question = {
      id: `papers-${key}`,
      kind: 'two_papers' as const,
      figures: pairs.flatMap(({ older, newer }) => [older, newer]),
      waiting: pairs.flatMap((pair) =>
        listWaitingSides(papers, pair).flatMap((side) => [
          ...pair.alike[side],
          ...listParts(papers, pair, side),
        ]),
      ),
      answers: [use('older'), use('newer')],
    };
    return ask(papers, question, isSettled) ?? [];
  });
};

/** True for an amount that adds up over the year, unlike a level, a share or a rate. */
const addsUp = ({ fact }: Figure): boolean =>
  guessIndicatorFields(fact.indicator, fact.unit ?? null).timeAggregation === 'sum';

type Point = { figure: Figure; value: string };

/** The first decrease of a cumulative figure that is not due to rounding. */
const findFall = (points: readonly Point[]): [number, number] | null => {
  const at = points.findIndex(
    ({ figure, value }, i) =>
      i > 0 &&
      decimal(value).lt(itemAt(points, i - 1).value) &&
      isSameFigure(itemAt(points, i - 1).figure.fact, figure.fact) === false,
  );
  return at < 1 ? null : [at - 1, at];
};

export const askFalls = (papers: Papers, figures: readonly Figure[]): Drafted[] => {
  const running = figures.filter((one) => one.period.fromMonth === 1 && addsUp(one));
  return [...Map.groupBy(running, ({ subject }) => subject)].flatMap(([subject, ofSubject]) => {
    const unit = firstOf(ofSubject).fact.unit;
    const byReach = new Map(ofSubject.map((one) => [one.period.toMonth, one]));
    const points = [...byReach]
      .sort(([a], [b]) => a - b)
      .flatMap(([, figure]) => {
        const value = inUnit(figure.fact.value, figure.fact.unit, unit);
        return value === null ? [] : [{ figure, value }];
      });
    const fall = findFall(points);
    if (!fall) return [];
    const pair = fall.map((at) => itemAt(points, at).figure);
    const others = points.filter((_, i) => Math.abs(i - fall[0]) <= 2 && !fall.includes(i));
    return (
      ask(
        papers,
        {
          id: `falls-${subject}-${fall[1]}`,
          kind: 'falls',
          figures: pair,
          beside: others.map(({ figure }) => ({ ...toStated(figure), isPlan: false })),
          answers: [
            ...pair.map((dropped, i) => ({
              id: `drop-${i}`,
              act: 'drop' as const,
              figure: i,
              decisions: pair.map((one) => (one === dropped ? leaveOut(one) : accept(one))),
            })),
            { id: 'use_all', act: 'use_all', figure: null, decisions: pair.map((one) => accept(one)) },
          ],
        },
        !pair.every(isInPlay),
      ) ?? []
    );
  });
};
