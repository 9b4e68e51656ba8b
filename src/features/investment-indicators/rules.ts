export { checkIndicator, MEASURE_DEFINITIONS } from './rules/measures.ts';
