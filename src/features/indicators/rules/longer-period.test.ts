import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { getPeriod } from '../../../kernel/period.ts';
import { deriveFrom, periodsWithin } from './longer-period.ts';

const figures = (of: Record<string, string>) =>
  new Map(Object.entries(of).map(([period, value]) => [period, { value }]));

describe('a longer period', () => {
  it('is computed from all its months, or gives the number of existing ones', () => {
    const months = Object.fromEntries(
      Array.from({ length: 12 }, (_, at) => [`2021-${String(at + 1).padStart(2, '0')}`, String(at + 1)]),
    );
    expect(deriveFrom('2021', 'sum', figures(months))).toEqual({
      value: '78',
      numerator: null,
      denominator: null,
      madeOf: { from: 'month', of: 12, there: 12 },
      periods: Object.keys(months),
    });
    expect(deriveFrom('2021-9M', 'mean', figures(months))).toMatchObject({ value: '5', madeOf: { of: 9 } });
    expect(deriveFrom('2021-Q2', 'last', figures(months))).toMatchObject({
      value: '6',
      madeOf: { of: 3, there: 3 },
    });
    expect(deriveFrom('2021', 'sum', figures({ '2021-01': '1', '2021-02': '2.5' }))).toMatchObject({
      value: '3.5',
      madeOf: { there: 2 },
    });
  });

  it('prefers complete parts', () => {
    const mixed = figures({
      '2021-01': '1',
      '2021-02': '1',
      '2021-03': '1',
      '2021-H1': '10',
      '2021-H2': '20',
    });
    expect(deriveFrom('2021', 'sum', mixed)).toMatchObject({
      value: '30',
      madeOf: { from: 'half', of: 2, there: 2 },
    });
  });

  it.each([
    ['2021', { Q1: '400', Q2: '420', H1: '900', Q3: '430', Q4: '440' }, '1770', 'H1 Q3 Q4'],
    ['2021', { H1: '900', Q3: '430', Q4: '440' }, '1770', 'H1 Q3 Q4'],
    ['2021', { H1: '900', '9M': '1350', Q3: '430', Q4: '440' }, '1790', '9M Q4'],
    ['2021', { '11M': '1600', 12: '150' }, '1750', '11M 12'],
    ['2021', { H1: '900', '9M': '1350', H2: '880' }, '1780', 'H1 H2'],
    ['2021', { '6M': '900', H2: '880' }, '1780', '6M H2'],
    ['2021-9M', { H1: '900', Q3: '430' }, '1330', 'H1 Q3'],
  ])('%s adds to the longest figure since January in %o', (code, parts, value, used) => {
    const all = figures(Object.fromEntries(Object.entries(parts).map(([part, n]) => [`2021-${part}`, n])));
    const derived = deriveFrom(code, 'sum', all);
    expect(derived).toMatchObject({ value, periods: used.split(' ').map((part) => `2021-${part}`) });
    expect(derived?.madeOf.there).toBe(derived?.madeOf.of);
  });

  it('is incomplete where its parts leave a gap', () =>
    expect(deriveFrom('2021', 'sum', figures({ '2021-H1': '900', '2021-Q4': '440' }))?.madeOf.there).toBe(1));

  it('does not prefer a longer total that covers fewer units', () => {
    const total = (value: string, unitCount: number) => ({ value, how: 'units' as const, unitCount });
    const totals = new Map([1, 2, 3, 4].map((q) => [`2021-Q${q}`, total('30', 3)]));
    expect(deriveFrom('2021', 'sum', totals.set('2021-H1', total('20', 1)))?.value).toBe('120');
  });

  it('counts each month once in a complete sum, whichever periods are reported', async () => {
    // Each month is a power of two, so only all twelve, once each, give 4095.
    const sumIn = (code: string) =>
      String(2 ** getPeriod(code).toMonth - 2 ** (getPeriod(code).fromMonth - 1));
    await fc.assert(
      fc.property(fc.subarray(periodsWithin('2021')), (codes) => {
        const derived = deriveFrom(
          '2021',
          'sum',
          new Map(codes.map((code) => [code, { value: sumIn(code) }])),
        );
        if (!derived) return;
        expect(derived.value === '4095').toBe(derived.madeOf.there === derived.madeOf.of);
        expect(derived.periods.reduce((sum, code) => sum + Number(sumIn(code)), 0)).toBe(
          Number(derived.value),
        );
      }),
    );
  });

  it('with cumulative figures equals the one that reaches furthest', () => {
    expect(deriveFrom('2021', 'cumulative', figures({ '2021-Q1': '3', '2021-9M': '70.5' }))).toMatchObject({
      value: '70.5',
      madeOf: { from: 'month', of: 12, there: 9 },
    });
  });

  it('of a rate is computed from numerators and denominators, where each part has them', () => {
    const rate = { unitAggregation: 'ratio', ratioScale: 100 } as const;
    const half = (numerator: string, denominator: string | null) => ({ value: '0', numerator, denominator });
    expect(
      deriveFrom(
        '2021',
        'sum',
        new Map([
          ['2021-H1', half('1', '4')],
          ['2021-H2', half('2', '2')],
        ]),
        rate,
      ),
    ).toMatchObject({ value: '50', numerator: '3', denominator: '6' });
    expect(deriveFrom('2021', 'sum', new Map([['2021-H1', half('1', null)]]), rate)).toBeNull();
    expect(deriveFrom('2021', 'sum', new Map([['2021-H1', half('1', '0')]]), rate)).toBeNull();
  });

  it('does not exist without a time aggregation', () => {
    expect(deriveFrom('2021', 'none', figures({ '2021-01': '1' }))).toBeNull();
    expect(deriveFrom('2021', 'sum', figures({}))).toBeNull();
    expect(periodsWithin('2021/2025')).toEqual([]);
  });

  it('has the same sum from months as from quarters computed from these months', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.integer({ min: -999, max: 999 }), { minLength: 12, maxLength: 12 }),
        (numbers) => {
          const months = new Map(
            numbers.map(
              (n, at) => [`2021-${String(at + 1).padStart(2, '0')}`, { value: String(n) }] as const,
            ),
          );
          const quarters = new Map(
            [1, 2, 3, 4].map((q) => [`2021-Q${q}`, deriveFrom(`2021-Q${q}`, 'sum', months)!] as const),
          );
          expect(deriveFrom('2021', 'sum', quarters)!.value).toBe(deriveFrom('2021', 'sum', months)!.value);
        },
      ),
    );
  });
});

it.each([
  ['estimate', '6000'],
  ['actual', '5700'],
] as const)('sums four results of quarters and an %s of nine months to %s', (kind, sum) => {
  const quarters = [1, 2, 3, 4].map(
    (quarter) => [`2021-Q${quarter}`, { value: '1500', kind: 'actual' }] as const,
  );
  const all = new Map<string, { value: string; kind: 'estimate' | 'actual' }>([
    ...quarters,
    ['2021-9M', { value: '4200', kind }],
  ]);
  expect(deriveFrom('2021', 'sum', all)?.value).toBe(sum);
});
