// Converts an answer to decisions on the facts of the readings, so that the review of a single document shows the
// same.
import { mustGet } from '../../../kernel/must-get.ts';
import type { FactState, ReviewFinding, Winner } from '../../readings/contract.ts';
import type { Question } from '../contract.ts';
import { type Figure, isPlan, keyOf, type Paper, toStated } from './paper.ts';
import { quoteOf } from './quote.ts';
import { type Answer, type Decision, listReopening } from './reopening.ts';

export type { Decision };
export type Papers = ReadonlyMap<string, Paper>;

const decide = ({ readingId, fact }: Figure, state: FactState): Decision => ({
  readingId,
  factId: fact.id,
  state,
});

/** Saves the figure to its subject. A link selected by a user is kept. */
export const accept = (figure: Figure, more: Partial<FactState> = {}): Decision => {
  const { fact, link, side, unitId } = figure.state;
  return decide(figure, {
    ...(fact && { fact }),
    ...(link && link.to !== 'nothing' && { link }),
    ...(side && { side }),
    ...(unitId && { unitId }),
    ...more,
    status: 'accepted',
  });
};

/** Saves the figure with its document only. */
export const setApart = (figure: Figure): Decision => accept(figure, { link: { to: 'nothing' } });

/** Assigns a figure to the body or to the year. Whether it is used is left to other questions. */
export const claim = (figure: Figure, assigned: Pick<FactState, 'fact' | 'unitId'>): Decision =>
  decide(figure, { ...figure.state, ...assigned });

/** Says whether a side figure is the result of an indicator; the decision on the figure itself stays. */
export const linkSide = (figure: Figure, side: FactState['side']): Decision => ({
  ...decide(figure, { ...figure.state, side }),
  isOfSide: true,
});

export const leaveOut = (figure: Figure): Decision =>
  decide(figure, { ...accept(figure).state, status: 'left_out' });

/** Saves the figure as withdrawn, with its corrections, so that a wrong choice can be reversed after saving. */
const withdraw = (figure: Figure, winner: Winner | undefined): Decision =>
  decide(figure, { ...leaveOut(figure).state, notChosen: { indicatorId: figure.subject, winner } });

/** Rejects a figure, or its side figure, for another document's. */
export const rejectFor = (figure: Figure, { subject, period, fact: { value } }: Figure): Decision => {
  const winner = subject && value ? { indicatorId: subject, period: period.code, value } : undefined;
  const { form } = figure;
  return form ? linkSide(figure, { form, indicatorId: null, winner }) : withdraw(figure, winner);
};

export const settle = (
  readingId: string,
  finding: ReviewFinding,
  answer: NonNullable<FactState['answer']>,
): Decision => ({ readingId, factId: finding.id, state: { status: 'open', answer } });

const isSameState = (is: FactState | undefined, wanted: FactState): boolean =>
  (is?.status ?? 'open') === wanted.status &&
  (is?.answer ?? null) === (wanted.answer ?? null) &&
  (is?.link?.to === 'nothing') === (wanted.link?.to === 'nothing') &&
  (wanted.link?.to !== 'indicator' ||
    (is?.link?.to === 'indicator' && is.link.indicatorId === wanted.link.indicatorId)) &&
  (!wanted.side ||
    (is?.side?.form === wanted.side.form && is.side.indicatorId === wanted.side.indicatorId)) &&
  (!wanted.isPreferred || is?.isPreferred === true) &&
  (is?.unitId ?? null) === (wanted.unitId ?? null) &&
  (wanted.fact?.kind !== 'measure' ||
    (is?.fact?.kind === 'measure' &&
      is.fact.value === wanted.fact.value &&
      !is.fact.isInTasks === !wanted.fact.isInTasks &&
      is.fact.unit === wanted.fact.unit &&
      is.fact.period === wanted.fact.period));

type Asked = Pick<Question, 'id' | 'kind'> & {
  figures: readonly Figure[];
  answers: Answer[];
  columns?: readonly string[];
  beside?: Question['beside'];
  place?: string | null;
  note?: string | undefined;
  /** Figures held back until the answer, where these are more than the displayed ones. */
  waiting?: readonly Figure[];
};
export type Drafted = { question: Question; held: Figure[] };

/** Null where nothing can be decided any more: the documents are saved, or the question was settled in the review. */
export const ask = (papers: Papers, asked: Asked, isSettled: boolean): Drafted | null => {
  const isDraft = (readingId: string) => papers.get(readingId)?.status === 'draft';
  const answers = asked.answers
    .map((one) => ({ ...one, decisions: one.decisions.filter(({ readingId }) => isDraft(readingId)) }))
    .filter(({ decisions }) => decisions.length > 0);
  const chosen = answers.find(({ decisions }) =>
    decisions.every(({ readingId, factId, state }) =>
      isSameState(mustGet(papers, readingId).states[factId], state),
    ),
  );
  if (answers.length === 0 || (isSettled && !chosen)) return null;
  const held = (asked.waiting ?? asked.figures).filter(({ readingId }) => isDraft(readingId));
  const subjects = asked.figures.flatMap(({ subject }) => subject ?? []);
  return {
    held: chosen ? [] : held,
    question: {
      id: asked.id,
      kind: asked.kind,
      columns: [...new Set(asked.columns ?? subjects)],
      figures: toQuestionFigures(papers, asked.figures),
      beside: asked.beside ?? [],
      place: asked.place ?? null,
      ...(asked.note && { note: asked.note }),
      waiting: new Set(held.map(keyOf)).size,
      answers,
      chosen: chosen?.id ?? null,
      reopening: listReopening(papers, { kind: asked.kind, answers }, chosen),
    },
  };
};

const toQuestionFigures = (papers: Papers, figures: readonly Figure[]): Question['figures'] => {
  const quoted = figures.map((figure) => ({ figure, paper: mustGet(papers, figure.readingId) }));
  const hasNamesake = ({ id, title, issuedOn }: Paper) =>
    quoted.some(({ paper }) => paper.id !== id && paper.title === title && paper.issuedOn === issuedOn);
  return quoted.map(({ figure, paper }) => ({
    ...toQuestionFigure(paper, figure),
    ...(hasNamesake(paper) && { file: { name: paper.fileName, isSaved: paper.status === 'saved' } }),
  }));
};

export const toQuestionFigure = (paper: Paper, figure: Figure): Question['figures'][number] => ({
  ...toStated(figure),
  readingId: paper.id,
  factId: figure.fact.id,
  name: figure.fact.indicator,
  isPlan: isPlan(figure),
  paper: paper.title,
  issuedOn: paper.issuedOn,
  quote: quoteOf(paper.text, figure.fact),
});
