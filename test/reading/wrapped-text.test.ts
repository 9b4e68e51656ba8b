// Text that was copied from a PDF or an e-mail has a break after each line.
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { toReview } from '../../src/features/readings/from-facts.ts';
import { readFacts } from '../../src/prose/read/index.ts';
import { readYear } from '../years/year-file.ts';

const { documents } = readYear(join(import.meta.dirname, '../years/working/ha-tinh-2023.txt'));

const listMeasures = (text: string) =>
  toReview(readFacts(text), text).facts.filter((fact) => fact.kind === 'measure');
const listNames = (text: string) => listMeasures(text).map(({ indicator }) => indicator);
const wrap = (text: string): string => text.replace(/(?=.{81})(.{1,80}) /gu, '$1\n');

it('names the figures of wrapped articles as those of whole paragraphs', () => {
  expect(documents.map(wrap).map(listNames)).toEqual(documents.map(listNames));
});

it('quotes the text with its breaks', () => {
  const quotes = documents
    .map(wrap)
    .flatMap((wrapped) =>
      listMeasures(wrapped).map(({ text, start, end }) => [text, wrapped.slice(start, end)]),
    );
  expect(quotes.some(([text]) => text?.includes('\n'))).toBe(true);
  expect(quotes.filter(([text, stored]) => text !== stored)).toEqual([]);
});
