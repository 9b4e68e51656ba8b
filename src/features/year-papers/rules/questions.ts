// All questions about the documents of a year. Each figure is in at most one open question.
import { firstOf } from '../../../kernel/must-get.ts';
import { SURE } from '../../readings/rules.ts';
import type { Question } from '../contract.ts';
import type { Drafted, Papers } from './answers.ts';
import { askFalls, askTwoPapers, comparable, listYearResults } from './ask-between.ts';
import { askLinks } from './ask-links.ts';
import { askListed } from './ask-listed.ts';
import { askDoubtful, askFinding, askPlaces, askTwoPlans, askYear } from './ask-within.ts';
import type { Column } from './columns.ts';
import { type Figure, isPlan, keyOf, type Paper, toStated } from './paper.ts';
import { quoteOf } from './quote.ts';
import { waitsForSavedAs } from './versions.ts';

export type Asked = {
  questions: Question[] /** Keys of figures that wait for an answer. */;
  held: Set<string>;
};

const MOST_BESIDE = 3;

const besideOf = (figure: Figure, columns: readonly Column[], known: readonly Figure[]) => {
  const column = columns.find(({ id }) => id === figure.subject);
  const alike = known.filter((one) => one.subject === figure.subject && one.readingId !== figure.readingId);
  // A later figure replaces an earlier estimate for the same period.
  const others = [...new Map(alike.map((one) => [one.period.code, one])).values()];
  return [
    ...(isPlan(figure) ? [] : (column?.plans ?? []).slice(0, 1)).map((plan) => ({ ...plan, isPlan: true })),
    ...others.slice(-MOST_BESIDE).map((one) => ({ ...toStated(one), isPlan: false })),
  ];
};

/** Long reports raise many questions about details, which must not bury those that decide a target. */
const targetsFirst = (
  questions: readonly Question[],
  papers: Papers,
  columns: readonly Column[],
): Question[] => {
  const isAside = ({ kind, figures, columns: own }: Question) =>
    ['doubtful', 'contradiction', 'part_exceeds_whole'].includes(kind) &&
    !figures.some(({ readingId }) => papers.get(readingId)?.setsTargets) &&
    !columns.some(({ id }) => own.includes(id));
  const asides = questions.filter(isAside);
  return [
    ...questions.filter((one) => !isAside(one)),
    ...asides.filter(({ kind }) => kind !== 'doubtful'),
    ...asides.filter(({ kind }) => kind === 'doubtful').map((one): Question => ({ ...one, isDetail: true })),
  ];
};

/** A report can give last year's result beside this year's, and saving it would change that year's ratings. */
const listRestated = (papers: readonly Paper[], earlier: readonly Paper[], year: number): Figure[] => {
  const saved = listYearResults(earlier, year);
  const subjects = new Set(saved.map(({ subject }) => subject));
  return [...saved, ...listYearResults(papers, year).filter(({ subject }) => subjects.has(subject))];
};

/** `all` must be sorted by date, as must `earlier`, the saved ones of the year before. */
export const askQuestions = (
  all: readonly Paper[],
  columns: readonly Column[],
  year: number,
  earlier: readonly Paper[] = [],
): Asked => {
  const papers = all.filter((paper) => !waitsForSavedAs(paper));
  const byId: Papers = new Map([...earlier, ...papers].map((paper) => [paper.id, paper]));
  const drafts = papers.filter(({ status }) => status === 'draft');
  const asked: Drafted[] = [];
  const taken = new Set<string>();
  const take = (found: readonly (Drafted | null)[]) => {
    for (const one of found) {
      if (!one) continue;
      // A question about a document's place or year concerns all its figures; after the answer, each may cause a
      // question of its own.
      const shown = ['place', 'year'].includes(one.question.kind) ? [] : one.question.figures;
      const keys = shown.map(({ readingId, factId }) => `${readingId} ${factId}`);
      // Of three values, the one that was chosen over the second is still compared with the third.
      const isRepeated = one.question.kind !== 'two_papers' && keys.every((key) => taken.has(key));
      if (keys.length > 0 && isRepeated) continue;
      asked.push(one);
      for (const key of [...keys, ...one.held.map(keyOf)]) taken.add(key);
    }
  };
  const isFree = (figure: Figure) => !taken.has(keyOf(figure));

  take(askPlaces(byId, drafts));
  take(drafts.map((paper) => askYear(byId, paper)));
  const setting = drafts.filter(({ setsTargets }) => setsTargets);
  take(setting.flatMap((paper) => askListed(byId, paper)));
  take(askTwoPlans(byId, setting));
  take(
    drafts.flatMap((paper) =>
      paper.figures.some(isFree) ? paper.findings.map((finding) => askFinding(byId, paper, finding)) : [],
    ),
  );
  const known = comparable(
    papers.flatMap(({ figures }) => figures.filter(({ isOwn }) => isOwn)),
    year,
  );
  const waiting = new Set(asked.flatMap((one) => one.held.map(keyOf)));
  take(
    askTwoPapers(
      byId,
      [...known, ...listRestated(papers, earlier, year - 1)].filter((one) => !waiting.has(keyOf(one))),
    ),
  );
  take(askFalls(byId, known.filter(isFree)));
  const doubtful = drafts.flatMap((paper) => {
    const open = paper.figures.filter((one) => isFree(one) && one.fact.confidence < SURE && !one.repeatsPlan);
    return [...Map.groupBy(open, ({ fact }) => quoteOf(paper.text, fact).text).values()];
  });
  take(doubtful.map((figures) => askDoubtful(byId, figures, besideOf(firstOf(figures), columns, known))));
  const held = new Set(asked.flatMap((one) => one.held.map(keyOf)));
  const links = askLinks(byId, columns, { year, held });
  for (const figure of links.flatMap((one) => one.held)) held.add(keyOf(figure));
  for (const figure of all.filter(waitsForSavedAs).flatMap(({ figures }) => figures)) held.add(keyOf(figure));
  return {
    questions: targetsFirst(
      [...asked, ...links].map(({ question }) => question),
      byId,
      columns,
    ),
    held,
  };
};
