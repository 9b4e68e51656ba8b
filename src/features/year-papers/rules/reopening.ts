// Undoes one answer. A figure has one state for all questions and corrections, so each kind of question resets only
// the fields that it decides.
import type { FactState, MeasureFact } from '../../readings/contract.ts';
import type { Question, QuestionKind } from '../contract.ts';
import type { Paper } from './paper.ts';

/** `isOfSide`: it decides only the link of a side figure. It is not sent to the client. */
export type Decision = Question['reopening'][number] & { isOfSide?: true };
export type Answer = Omit<Question['answers'][number], 'decisions'> & { decisions: Decision[] };

/** Keeps the corrections, the link and the unit. */
export const reopenState = ({ notChosen, isPreferred, answer, ...state }: FactState): FactState => ({
  ...state,
  status: 'open',
});

export const withoutSide = ({ side, ...state }: FactState): FactState => state;
const withoutLink = ({ link, ...state }: FactState): FactState => state;

const asRead = (state: FactState, fields: Partial<MeasureFact>): FactState =>
  state.fact?.kind === 'measure' ? { ...state, fact: { ...state.fact, ...fields } } : state;

type Answered = { kind: QuestionKind; chosen: Answer; isOfSide: boolean; hasOpenFigure: boolean };

const undo = (state: FactState, read: MeasureFact | undefined, answered: Answered): FactState => {
  const { kind, chosen, isOfSide, hasOpenFigure } = answered;
  if (isOfSide) return withoutSide(state);
  const open = reopenState(state);
  switch (kind) {
    case 'place': {
      // Accepted without a unit is the other answer, so at least one figure must be open.
      const { unitId, ...rest } = state;
      return state.status === 'accepted' && !hasOpenFigure ? { ...rest, status: 'open' } : rest;
    }
    case 'year':
      return asRead(
        state.status === 'left_out' ? open : state,
        chosen.act === 'use' ? { period: read?.period } : {},
      );
    case 'listed':
      return asRead(open, { isInTasks: read?.isInTasks });
    case 'unread_plan':
      return chosen.act === 'drop' ? open : { ...open, fact: null };
    case 'two_readings':
      return read ? asRead(open, { value: read.value, confidence: read.confidence }) : open;
    case 'two_plans':
      return state.link?.to === 'nothing' ? withoutLink(open) : open;
    case 'link':
      return withoutLink(state);
    default:
      return open;
  }
};

const keyOf = ({ readingId, factId }: Decision): string => `${readingId} ${factId}`;

/** Without a chosen answer, the current states of all facts that an answer would change. */
export const listReopening = (
  papers: ReadonlyMap<string, Paper>,
  { kind, answers }: { kind: QuestionKind; answers: readonly Answer[] },
  chosen: Answer | undefined,
): Decision[] => {
  const decided = (chosen ? [chosen] : answers).flatMap(({ decisions }) => decisions);
  const current = [...new Map(decided.map((one) => [keyOf(one), one])).values()].map(
    (one): Decision => ({
      ...one,
      state: papers.get(one.readingId)?.states[one.factId] ?? { status: 'open' },
    }),
  );
  if (!chosen) return current;
  const sides = new Set(chosen.decisions.filter(({ isOfSide }) => isOfSide).map(keyOf));
  const hasOpenFigure = current.some(({ state }) => state.status === 'open');
  return current.map((one) => {
    const read = papers.get(one.readingId)?.figures.find(({ fact }) => fact.id === one.factId)?.read;
    const isOfSide = sides.has(keyOf(one));
    return { ...one, state: undo(one.state, read, { kind, chosen, isOfSide, hasOpenFigure }) };
  });
};
