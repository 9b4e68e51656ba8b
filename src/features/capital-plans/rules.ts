export { type CalendarItem, findCalendar, isDivided } from './rules/calendar.ts';
export { findCarryOverAuthority, findLawOf, lastDayOfCarryOver } from './rules/law.ts';
export { keyOfLine, nameOfPlan, plannedOf, yearsOfPlan } from './rules/lines.ts';
