export { paidThrough, yearsOf } from './rules/capital.ts';
