import type { VerbsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { adjustYearTargets } from './verbs/adjust-year-targets.ts';
import { answerQuestions } from './verbs/answer-questions.ts';
import { declineAdjustments } from './verbs/decline-adjustments.ts';
import { listYearPapers } from './verbs/list-year-papers.ts';
import { saveYearPapers } from './verbs/save-year-papers.ts';

export const verbs: VerbsOf<typeof contract> = {
  listYearPapers,
  answerQuestions,
  saveYearPapers,
  adjustYearTargets,
  declineAdjustments,
};
