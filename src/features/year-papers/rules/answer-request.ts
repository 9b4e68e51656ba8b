import type { RequestOf } from '../../../kernel/endpoint.ts';
import type { contract, YearPaper } from '../contract.ts';
import type { Decision } from './answers.ts';

/** `papers`: with the revisions from which the decisions were computed. */
export const toAnswerRequest = (
  papers: readonly Pick<YearPaper, 'readingId' | 'revision'>[],
  decisions: readonly Decision[],
): RequestOf<typeof contract.answerQuestions> => ({
  papers: [...Map.groupBy(decisions, ({ readingId }) => readingId)].map(([readingId, own]) => ({
    readingId,
    since: papers.find((paper) => paper.readingId === readingId)?.revision ?? 0,
    decisions: own.map(({ factId, state }) => ({ factId, state })),
  })),
});
