import { Link } from '@tanstack/react-router';
import type { Conclusion, Outcome } from '../../../features/steering/contract.ts';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { words } from './words.ts';

const LOOKS: Record<Outcome, string> = {
  overdue: 'tag bad',
  in_time: 'tag info',
  submitted: 'tag warn',
  done: 'tag good',
  refused: 'tag bad',
  paused: 'tag',
  cancelled: 'tag',
};

type Props = { conclusion: Conclusion; no?: number; children?: React.ReactNode };

/** Without a number, it is one of an earlier meeting and names its day. */
export function ConclusionLine({ conclusion: { text, task, concludedOn }, no, children }: Props) {
  const t = useWords(words);
  const f = useFormat();
  const seesAllTasks = useMay()('late.read');
  const facts = [
    task?.unitName,
    task?.dueOn && t('before', { day: f.day(task.dueOn) }),
    !no && t('concludedOn', { day: f.day(concludedOn) }),
  ]
    .filter(Boolean)
    .join(' · ');
  return (
    <li>
      <div>
        <div className="steering-text">
          {no && `${no}. `}
          {text}
        </div>
        <div className="row small muted">
          {task && seesAllTasks ? (
            <Link to="/tasks/$id" params={{ id: task.id }}>
              {facts}
            </Link>
          ) : (
            facts
          )}
          {children}
        </div>
      </div>
      {task && (
        <span className={LOOKS[task.outcome]}>
          {t(task.outcome, { time: f.span(task.daysLate), percent: task.percent })}
        </span>
      )}
    </li>
  );
}

export function FollowUp({ conclusions }: { conclusions: Conclusion[] }) {
  const t = useWords(words);
  if (conclusions.length === 0) return null;
  const outcomes = conclusions.flatMap(({ task }) =>
    task && task.outcome !== 'cancelled' ? task.outcome : [],
  );
  return (
    <section className="card pad stack tight">
      <h2>
        {t('followUp', { done: outcomes.filter((one) => one === 'done').length, all: outcomes.length })}
      </h2>
      <ul className="plain lines steering-conclusions">
        {conclusions.map((one) => (
          <ConclusionLine key={one.id} conclusion={one} />
        ))}
      </ul>
    </section>
  );
}
