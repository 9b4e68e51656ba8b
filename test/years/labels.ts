// Compares text and figures with the labels of a year.
import { fold } from '../../src/kernel/folding.ts';
import { formatDecimal } from '../../src/kernel/format.ts';
import type { Year } from './year-file.ts';

/** Whole words and numbers only: "7,1" is not in "7,14". */
const spaced = (text: string): string =>
  ` ${fold(text)
    .match(/\d[\d.,]*\d|\d|[a-z]+|%/g)
    ?.join(' ')} `;

export const mentions = (statement: string, phrases: readonly string[]): boolean =>
  phrases.some((phrase) => spaced(statement).includes(spaced(phrase)));

type Figure = { value: string | null; unit: string | null };

const wordsOf = ({ value, unit }: Figure): string => (value ? `${formatDecimal(value)} ${unit ?? ''}` : '');

export const isMisleading = ({ misleading }: Year, figure: Figure): boolean =>
  misleading.some(({ value }) => mentions(wordsOf(figure), [value]));

/** Without a name, its value alone decides. */
export const isExpected = ({ expected }: Year, figure: Figure, name?: string): boolean =>
  expected.some(({ values, names }) => mentions(wordsOf(figure), values) && (!name || mentions(name, names)));
