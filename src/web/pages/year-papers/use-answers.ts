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

type Decision = Question['answers'][number]['decisions'][number];

const decisionsOf = ({ answers }: Question, answerId: string): Decision[] =>
  answers.find(({ id }) => id === answerId)?.decisions ?? [];

export const useAnswers = ({ papers }: YearPapers) => {
  const queries = useQueryClient();
  const [answering, setAnswering] = useState<Answering>(null);
  /** Resolves to whether all were saved. */
  const send = async (at: NonNullable<Answering>, decisions: readonly Decision[]) => {
    setAnswering(at);
    let isSaved = true;
    try {
      await call(contract.answerQuestions, toAnswerRequest(papers, decisions));
    } catch (error) {
      isSaved = false;
      toastProblem(error);
    }
    await queries.invalidateQueries({
      predicate: ({ queryKey }) =>
        [contract.listYearPapers.path, '/api/readings'].some((path) => String(queryKey[0]).startsWith(path)),
    });
    setAnswering(null);
    return isSaved;
  };
  /** Reopens questions by resetting all decisions of their answers. */
  const reopen = (questions: readonly Question[]) => {
    const all = questions.flatMap(({ answers }) => answers.flatMap(({ decisions }) => decisions));
    const once = new Map(all.map((one) => [`${one.readingId} ${one.factId}`, one]));
    return send(
      { questionId: '', answerId: '' },
      [...once.values()].map((one) => ({ ...one, state: { status: 'open' } })),
    );
  };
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
