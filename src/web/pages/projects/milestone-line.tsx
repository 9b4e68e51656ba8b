// The milestones of a project as one line: reached, the one it is stuck at, and those to come.
import type { Milestone } from '../../../features/projects/contract.ts';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { words } from './words.ts';

/** Later milestones that are late only follow from the first one, so only that is marked. */
export const stepClassOf = (milestone: Milestone, all: readonly Milestone[]): string => {
  if (milestone.actualOn) return 'is-reached';
  return milestone === all.find((one) => !one.actualOn && one.daysLate > 0) ? 'is-stuck' : 'is-open';
};

type Props = { milestones: readonly Milestone[]; onReport: ((milestone: Milestone) => void) | null };

export function MilestoneLine({ milestones, onReport }: Props) {
  const t = useWords(words);
  if (milestones.length === 0) return <p className="muted milestone-line">{t('noMilestones')}</p>;
  return (
    <ol className="plain milestone-line" aria-label={t('milestones')}>
      {milestones.map((one) => (
        <li key={one.id} className={stepClassOf(one, milestones)}>
          <b>{one.name}</b>
          <MilestoneDays milestone={one} />
          {one.note && <div className="small muted">{one.note}</div>}
          {onReport && (
            <button
              type="button"
              className="linkish small no-print"
              aria-label={t('reportOf', { name: one.name })}
              onClick={() => onReport(one)}
            >
              {t('report')}
            </button>
          )}
        </li>
      ))}
    </ol>
  );
}

export function MilestoneDays({ milestone }: { milestone: Milestone }) {
  const t = useWords(words);
  const f = useFormat();
  const { plannedOn, forecastOn, actualOn, standing, daysLate } = milestone;
  const isOverdue = standing === 'overdue';
  const day = actualOn ?? forecastOn ?? plannedOn;
  const expected = forecastOn
    ? t('expectedOn', { day: f.day(day) })
    : isOverdue
      ? t('overdueBy', { time: f.span(daysLate) })
      : t('plannedOn', { day: f.day(day) });
  return (
    <>
      <div className="milestone-day">{actualOn ? t('reachedOn', { day: f.day(day) }) : expected}</div>
      {(day !== plannedOn || isOverdue) && (
        <div className="small muted">{t('plannedOn', { day: f.day(plannedOn) })}</div>
      )}
    </>
  );
}
