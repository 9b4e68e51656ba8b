import { expect, test } from 'vitest';
import { money, result } from '../../../../test/harness/year-results.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import { writeParagraph } from '../../../prose/write/index.ts';
import { withAmountFirst } from './amount-first.ts';
import type { ResultToWrite } from './results.ts';
import { resultMeasure } from './stated.ts';

const toWrite = (one: YearResult, isGrownAmount = false) =>
  ({ measure: { ...resultMeasure(one), continues: isGrownAmount }, isGrownAmount }) as ResultToWrite;

test.each([
  ['estimate', 'estimate', /^GRDP ước đạt 900 tỷ đồng, tăng 7%/],
  ['actual', 'actual', /^GRDP đạt 900 tỷ đồng, tăng 7%/],
  ['actual', 'estimate', /^GRDP đạt 900 tỷ đồng, ước tăng 7%/],
  ['estimate', 'actual', /^Tốc độ tăng GRDP đạt 7%; GRDP ước đạt 900 tỷ đồng/],
] as const)('states the kinds of an %s amount and its %s growth', (ofAmount, ofGrowth, words) => {
  const sentence = withAmountFirst([
    toWrite(result('Tốc độ tăng GRDP', '7', '%', 2, { kind: ofGrowth })),
    toWrite(money('GRDP', '900', 1, { kind: ofAmount }), true),
  ]);
  const measures = sentence.map(({ measure }) => measure);
  expect(writeParagraph(null, measures, { period: '2030', start: 0, order: 'given' }).text).toMatch(words);
});
