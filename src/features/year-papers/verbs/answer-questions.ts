import { notFound, Problem } from '../../../kernel/problem.ts';
import { listDecisions, saveDecisions } from '../../readings/index.ts';
import type { Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { lockReadings } from '../queries.ts';

const questionChanged = () =>
  new Problem('conflict', 'question_changed', {
    vi: 'Người khác vừa trả lời, sửa, lưu hoặc bỏ văn bản của câu hỏi này; hãy xem lại rồi trả lời',
    en: 'Somebody else just answered this question, or changed, saved or removed its document; look at it again',
  });

export const answerQuestions: Verb<typeof contract.answerQuestions> = async (ctx, { papers }) => {
  const statuses = await lockReadings(
    ctx.db,
    papers.map(({ readingId }) => readingId),
  );
  const revisions = [];
  for (const { readingId: id, since, decisions } of papers) {
    if (!statuses.has(id)) throw notFound({ vi: 'bản đọc này', en: 'reading' });
    const changed = new Set((await listDecisions(ctx.db, id, since)).map(({ factId }) => factId));
    if (statuses.get(id) !== 'draft' || decisions.some(({ factId }) => changed.has(factId)))
      throw questionChanged();
    const { revision } = await saveDecisions(ctx, { id, since, decisions });
    revisions.push({ readingId: id, revision });
  }
  return { papers: revisions };
};
