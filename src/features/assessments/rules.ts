// Pure rules of rating: scores, bands, findings, snapshots. They import only the kernel, so that the web can use them
// too.
export * from './rules/bands.ts';
export * from './rules/change.ts';
export * from './rules/danger.ts';
export * from './rules/facts.ts';
export * from './rules/findings.ts';
export * from './rules/measured-rows.ts';
export * from './rules/plan-qualifier.ts';
export * from './rules/progress.ts';
export * from './rules/rate.ts';
export * from './rules/round-made.ts';
export * from './rules/score.ts';
export * from './rules/successors.ts';
export * from './rules/table-name.ts';
export * from './rules/typed-rivals.ts';
export * from './rules/verify.ts';
