import type { Obstacle } from '../../../features/obstacles/contract.ts';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { words } from './words.ts';

/** "trước 15/12/2021, đã lùi 1 lần", with a tag where it is overdue or nobody removes it. */
export function ObstacleDue({ obstacle: { task, state } }: { obstacle: Obstacle }) {
  const t = useWords(words);
  const f = useFormat();
  if (!task)
    return state === 'raised' ? <span className="tag warn">{t('unassigned')}</span> : t('restricted');
  const parts = [
    task.dueOn && t('before', { day: f.day(task.dueOn) }),
    task.extensions > 0 && t('moved', { count: task.extensions }),
    task.isSubmitted && t('submitted'),
  ];
  return (
    <>
      {parts.filter(Boolean).join(', ')}{' '}
      {task.daysOverdue > 0 && (
        <span className="tag bad">
          <span aria-hidden="true">▲</span> {t('overdue', { time: f.span(task.daysOverdue) })}
        </span>
      )}
    </>
  );
}
