// Compares the documents of a year, without a database: what each contains, the questions to the user, and the result
// of the year.
export * from './rules/adjustments.ts';
export * from './rules/answer-request.ts';
export { listYearResults } from './rules/ask-between.ts';
export { decidesFigures } from './rules/ask-within.ts';
export * from './rules/columns.ts';
export * from './rules/corrections.ts';
export * from './rules/counting.ts';
export * from './rules/guesses.ts';
export * from './rules/order.ts';
export * from './rules/paper.ts';
export * from './rules/parts.ts';
export * from './rules/plan-choices.ts';
export * from './rules/questions.ts';
export * from './rules/rate-columns.ts';
export * from './rules/rejections.ts';
export * from './rules/repeated-plans.ts';
export * from './rules/rival-pairs.ts';
export { isSameLevel } from './rules/same-figure.ts';
export * from './rules/setting.ts';
export * from './rules/table.ts';
export * from './rules/versions.ts';
export * from './rules/years.ts';
