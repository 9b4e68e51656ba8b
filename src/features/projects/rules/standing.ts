// Status of a milestone or a project, by calendar days. Derived and never stored.
import { daysBetween } from '../../../kernel/public-holidays.ts';
import {
  FINISHED_STATUSES,
  HALTED_STATUSES,
  type MilestoneStanding,
  type ProjectStanding,
  type ProjectStatus,
} from '../contract/project.ts';

const NEAR_DAYS = 14;

type Days = { plannedOn: string; actualOn: string | null; forecastOn?: string | null };

/** A milestone that is expected after its planned day is late by the difference, even before that day. */
export const milestoneStanding = (
  { plannedOn, actualOn, forecastOn }: Days,
  today: string,
): { standing: MilestoneStanding; daysLate: number } => {
  const past = daysBetween(plannedOn, actualOn ?? today);
  if (actualOn !== null)
    return { standing: past > 0 ? 'reached_late' : 'reached', daysLate: Math.max(0, past) };
  const daysLate = Math.max(0, past, forecastOn ? daysBetween(plannedOn, forecastOn) : 0);
  if (past > 0) return { standing: 'overdue', daysLate };
  return { standing: past >= -NEAR_DAYS ? 'near' : 'waiting', daysLate };
};

type Plan = { status: ProjectStatus; endsOn: string | null; milestones: readonly Days[] };

/**
 * Behind: a milestone or the end date has passed without being reached, or a milestone is expected after its planned
 * day. A milestone that was reached late does not count.
 */
export const projectStanding = (
  { status, endsOn, milestones }: Plan,
  today: string,
): { standing: ProjectStanding; daysLate: number } => {
  if (FINISHED_STATUSES.includes(status)) return { standing: 'finished', daysLate: 0 };
  if (HALTED_STATUSES.includes(status)) return { standing: 'halted', daysLate: 0 };
  const open = milestones.filter((one) => one.actualOn === null);
  const daysLate = Math.max(
    0,
    endsOn ? daysBetween(endsOn, today) : 0,
    ...open.map((one) => milestoneStanding(one, today).daysLate),
  );
  return { standing: daysLate > 0 ? 'behind' : 'on_course', daysLate };
};
