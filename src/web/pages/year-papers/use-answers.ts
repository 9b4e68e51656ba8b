// Answers are saved as decisions of the readings they concern, so that the review of a single document shows them
// too.
import { useQueryClient } from '@tanstack/react-query';
import { useState } from 'react';
import type { MeasureFact, SavedAs } from '../../../features/readings/contract.ts';
import { decideSavedAs } from '../../../features/readings/rules.ts';
import {
  contract,
  type PlanChoice,
  type Question,
  type YearPapers,
} from '../../../features/year-papers/contract.ts';
import { toAnswerRequest } from '../../../features/year-papers/rules.ts';
import { call } from '../../client.ts';
import { toastProblem } from '../../components/undo-toast.tsx';
import type { Answering } from './question-card.tsx';

type Decision = Question['reopening'][number];
type Revisions = Parameters<typeof toAnswerRequest>[0];

const decisionsOf = ({ answers }: Question, answerId: string): Decision[] =>
  answers.find(({ id }) => id === answerId)?.decisions ?? [];

export const useAnswers = ({ papers }: YearPapers) => {
  const queries = useQueryClient();
  const [answering, setAnswering] = useState<Answering>(null);
  /** Resolves to the new revisions, or to null if nothing was saved. */
  const send = async (
    at: NonNullable<Answering>,
    decisions: readonly Decision[],
    since: Revisions = papers,
  ): Promise<Revisions | null> => {
    setAnswering(at);
    const saved = await call(contract.answerQuestions, toAnswerRequest(since, decisions)).catch((error) => {
      toastProblem(error);
      return null;
    });
    await queries.invalidateQueries({
      predicate: ({ queryKey }) =>
        [contract.listYearPapers.path, '/api/readings'].some((path) => String(queryKey[0]).startsWith(path)),
    });
    setAnswering(null);
    return saved?.papers ?? null;
  };
  /** `since`: for questions that were loaded before their answer, the revisions that it returned. */
  const reopen = (questions: readonly Question[], since?: Revisions) =>
    send(
      { questionId: '', answerId: '' },
      questions.flatMap(({ reopening }) => reopening),
      since,
    );
  return {
    answering,
    reopen,
    answer: (question: Question, answerId: string) =>
      send({ questionId: question.id, answerId }, decisionsOf(question, answerId)),
    /** Answers with the target as the user has completed it. */
    enterPlan: (question: Question, plan: Partial<MeasureFact>) =>
      send(
        { questionId: question.id, answerId: 'plan' },
        decisionsOf(question, 'use').map(({ state, ...decision }) => ({
          ...decision,
          state: { ...state, ...(state.fact?.kind === 'measure' && { fact: { ...state.fact, ...plan } }) },
        })),
      ),
    answerSavedAs: (readingId: string, savedAs: SavedAs | null) =>
      send({ questionId: '', answerId: '' }, [{ readingId, ...decideSavedAs(savedAs) }]),
    switchPlans: (plans: readonly PlanChoice[]) =>
      send(
        { questionId: '', answerId: '' },
        plans.map(({ decision }) => decision),
      ),
    dropAll: (questions: readonly Question[]) =>
      send(
        { questionId: '', answerId: 'drop' },
        questions.flatMap((one) => decisionsOf(one, 'drop')),
      ),
  };
};
