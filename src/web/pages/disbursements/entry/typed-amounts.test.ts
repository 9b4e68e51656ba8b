import { describe, expect, it } from 'vitest';
import { type Notation, readAmount, showAmount, splitPasted } from './typed-amounts.ts';

const MILLIONS: Notation = { unit: 'million', reading: null, lang: 'vi' };
const read = (typed: string, notation: Partial<Notation> = {}) => {
  const { amount, fault } = readAmount(typed, { ...MILLIONS, ...notation });
  return fault ?? amount;
};

describe('a typed amount', () => {
  it('becomes million đồng from the chosen unit, or from the one written after it', () => {
    expect(read('1.250.000.001', { unit: 'dong' })).toBe('1250.000001');
    expect([read('1,5', { unit: 'billion' }), read('1,5 tỷ đồng'), read(' - '), read('')]).toEqual([
      '1500',
      '1500',
      '0',
      null,
    ]);
    expect(showAmount('1250.000001', { ...MILLIONS, unit: 'dong' })).toBe('1.250.000.001');
  });

  it('is asked about where a separator can mean two things', () => {
    expect([read('1.750'), read('1,750', { lang: 'en' })]).toEqual(['ambiguous', 'ambiguous']);
    expect([read('1.750', { reading: 'whole' }), read('1.750', { reading: 'fraction' })]).toEqual([
      '1750',
      '1.75',
    ]);
  });

  it('is refused when it is no number, negative or finer than one đồng', () => {
    expect([read('12x'), read('(5)'), read('0,5', { unit: 'dong' })]).toEqual([
      'notANumber',
      'negative',
      'tooFine',
    ]);
  });
});

it('a pasted block keeps its empty cells and rows', () => {
  expect(splitPasted('1\t\t3\r\n\r\n4\r\n')).toEqual([['1', '', '3'], [''], ['4']]);
});
