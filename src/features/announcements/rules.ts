export * from './rules/content.ts';
export * from './rules/copied-sentences.ts';
export * from './rules/link-numbers.ts';
export * from './rules/publishing.ts';
export * from './rules/remarks.ts';
export * from './rules/results.ts';
export * from './rules/sentences.ts';
export * from './rules/toggle-result.ts';
