export { formatMonth, lastEndedMonth, MONTHS, monthEndsOn } from './rules/calendar.ts';
