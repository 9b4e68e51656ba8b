// Questions about a single document: its place and year, targets with two levels, inconsistent or uncertain figures.

import { firstOf, mustGet } from '../../../kernel/must-get.ts';
import type { ReviewFinding } from '../../readings/contract.ts';
import { isNotChosen } from '../../readings/rules.ts';
import {
  accept,
  ask,
  claim,
  type Decision,
  type Drafted,
  leaveOut,
  type Papers,
  setApart,
  settle,
} from './answers.ts';
import { type Figure, isInPlay, isPlan, type Paper } from './paper.ts';
import { isSameFigure } from './same-figure.ts';

const isOpen = ({ state }: Figure): boolean => state.status === 'open';
const SHOWN_OF_PAPER = 3;

/** Leaves a figure with the place that its document names, also after it was claimed. */
const disclaim = ({ state: { unitId, ...state }, ...figure }: Figure): Decision =>
  accept({ ...figure, state });

/** "tỉnh Sơn Trà" and "Sơn Trà" are the same place. */
const withoutLevel = (place: string): string =>
  place.replace(/^(?:tỉnh|thành phố|thị xã|huyện|quận|xã|phường|thị trấn|đặc khu)\s+/i, '');

/** One question for all documents about the same other place. */
export const askPlaces = (papers: Papers, drafts: readonly Paper[]): (Drafted | null)[] => {
  const elsewhere = drafts.flatMap(({ place, ...paper }) => {
    const figures = paper.figures.filter(({ namesOwnPlace }) => !namesOwnPlace);
    return place && figures.length > 0 ? [{ ...paper, figures, place }] : [];
  });
  return [...Map.groupBy(elsewhere, ({ place }) => withoutLevel(place)).values()].map((about) => {
    const names = about.map(({ place }) => place);
    const place = names.reduce((a, b) => (b.length > a.length ? b : a));
    const figures = about.flatMap((paper) => paper.figures);
    const { id, rootUnitId } = firstOf(about);
    return ask(
      papers,
      {
        id: `place-${id}`,
        kind: 'place',
        figures: about.map((paper) => firstOf(paper.figures)).slice(0, SHOWN_OF_PAPER),
        columns: [],
        waiting: figures,
        place,
        answers: [
          {
            id: 'document_only',
            act: 'document_only',
            figure: null,
            decisions: figures.map(disclaim),
          },
          {
            id: 'own',
            act: 'own',
            figure: null,
            decisions: figures.map((one) => claim(one, { unitId: rootUnitId })),
          },
        ],
      },
      !figures.some(({ state }) => (state.status === 'open' || isNotChosen(state)) && !state.unitId),
    );
  });
};

/** The results of a document that names no year are listed in the year of the documents uploaded with it. */
export const askYear = (papers: Papers, paper: Paper): Drafted | null => {
  if (!paper.isUndated || paper.setsTargets) return null;
  // Those of another place count only once the user has claimed them.
  const figures = paper.figures.filter(({ read, isOwn }) => !read.period && (isOwn || !paper.place));
  if (figures.length === 0) return null;
  const date = (one: Figure) => claim(one, { fact: { ...one.fact, period: one.period.code } });
  return ask(
    papers,
    {
      id: `year-${paper.id}`,
      kind: 'year',
      figures: figures.slice(0, SHOWN_OF_PAPER),
      columns: [],
      waiting: figures,
      answers: [
        { id: 'use', act: 'use', figure: null, decisions: figures.map(date) },
        { id: 'drop', act: 'drop', figure: null, decisions: figures.map(leaveOut) },
      ],
    },
    !figures.some((one) => isInPlay(one) && !one.fact.period),
  );
};

/** One of them is used, and the others are saved with the document only. */
const chooseOne = (figures: readonly Figure[]) =>
  figures.map((chosen, i) => ({
    id: `use-${i}`,
    act: 'use' as const,
    figure: i,
    decisions: figures.map((one) => (one === chosen ? accept(one) : setApart(one))),
  }));

/** `setting`: the files under review that set the targets. */
export const askTwoPlans = (papers: Papers, setting: readonly Paper[]): Drafted[] => {
  const plans = setting
    .flatMap(({ figures }) => figures)
    .filter((one) => isPlan(one) && one.subject && one.fact.value);
  const bySubject = Map.groupBy(plans, ({ subject, period }) => `${subject} ${period.code}`);
  return [...bySubject.values()].flatMap((levels) => {
    const first = firstOf(levels);
    const figures = [first, ...levels.filter((one) => isSameFigure(first.fact, one.fact) === false)];
    if (figures.length < 2) return [];
    const question = {
      id: `plans-${first.readingId}-${first.fact.id}`,
      kind: 'two_plans' as const,
      figures,
      answers: chooseOne(figures),
    };
    return ask(papers, question, figures.filter(isInPlay).length < 2) ?? [];
  });
};

const askReading = (papers: Papers, finding: ReviewFinding, figure: Figure): Drafted | null => {
  const values = [figure.read.value, finding.otherValue];
  const figures = values.map((value): Figure => ({ ...figure, fact: { ...figure.read, value } }));
  const done = settle(figure.readingId, finding, 'left_open');
  return ask(
    papers,
    {
      id: `finding-${figure.readingId}-${finding.id}`,
      kind: 'two_readings',
      figures,
      waiting: [figure],
      answers: figures.map(({ fact }, i) => ({
        id: `use-${i}`,
        act: 'use',
        figure: i,
        decisions: [accept(figure, { fact: { ...fact, confidence: 1 } }), done],
      })),
    },
    !isOpen(figure),
  );
};

const figuresOf = ({ factIds }: ReviewFinding, figures: readonly Figure[]): Figure[] =>
  figures.filter(({ fact }) => factIds.includes(fact.id));

/** Whether a finding affects which figures are saved. Others (sums, rates) stay open with the document. */
export const decidesFigures = (finding: ReviewFinding, figures: readonly Figure[]): boolean => {
  const about = figuresOf(finding, figures);
  if (finding.code === 'ambiguous_number') return about.length > 0 && Boolean(finding.otherValue);
  return ['contradiction', 'part_exceeds_whole'].includes(finding.code) && about.length > 1;
};

export const askFinding = (papers: Papers, paper: Paper, finding: ReviewFinding): Drafted | null => {
  const figures = figuresOf(finding, paper.figures);
  if (!decidesFigures(finding, figures)) return null;
  if (finding.code === 'ambiguous_number') return askReading(papers, finding, firstOf(figures));
  const isContradiction = finding.code === 'contradiction';
  const wrong = settle(paper.id, finding, 'one_wrong');
  return ask(
    papers,
    {
      id: `finding-${paper.id}-${finding.id}`,
      kind: isContradiction ? 'contradiction' : 'part_exceeds_whole',
      figures,
      answers: [
        ...figures.map((dropped, i) => ({
          id: `drop-${i}`,
          act: 'drop' as const,
          figure: i,
          decisions: [...figures.map((one) => (one === dropped ? leaveOut(one) : accept(one))), wrong],
        })),
        {
          id: 'use_all',
          act: 'use_all',
          figure: null,
          decisions: [
            ...figures.map((one) => accept(one)),
            settle(paper.id, finding, isContradiction ? 'other_basis' : 'left_open'),
          ],
        },
      ],
    },
    Boolean(paper.states[finding.id]?.answer) || !figures.some(isOpen),
  );
};

/** Figures of one sentence are usually all right or all wrong, so there is one question for them. */
export const askDoubtful = (
  papers: Papers,
  figures: readonly Figure[],
  beside: NonNullable<Parameters<typeof ask>[1]['beside']>,
): Drafted | null => {
  const first = firstOf(figures);
  const noted = mustGet(papers, first.readingId).unreadNotes?.find(
    (finding) => figuresOf(finding, figures).length > 0,
  );
  return ask(
    papers,
    {
      id: `fact-${first.readingId}-${first.fact.id}`,
      kind: 'doubtful',
      figures,
      beside,
      note: noted?.note,
      answers: [
        { id: 'use', act: 'use', figure: null, decisions: figures.map((one) => accept(one)) },
        { id: 'drop', act: 'drop', figure: null, decisions: figures.map(leaveOut) },
      ],
    },
    !figures.some(isOpen),
  );
};
