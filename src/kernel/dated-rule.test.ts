import { expect, it } from 'vitest';
import { findRuleOn } from './dated-rule.ts';

const rules = [
  { basis: 'old', validFrom: '2020-01-01', validTo: '2024-12-31', isConfirmed: false, value: 1 },
  { basis: 'new', validFrom: '2025-01-01', validTo: null, isConfirmed: true, value: 2 },
];

it.each([
  ['2019-12-31', undefined],
  ['2020-01-01', 'old'],
  ['2024-12-31', 'old'],
  ['2025-01-01', 'new'],
])('finds the rule in force on %s', (day, basis) => {
  expect(findRuleOn(rules, day)?.basis).toBe(basis);
});
