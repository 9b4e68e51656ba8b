export { formatMonth, lastBegunMonth, lastEndedMonth, MONTHS } from './rules/calendar.ts';
