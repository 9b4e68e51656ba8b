// All translations exist in both languages and have the same placeholders.
import { readFileSync } from 'node:fs';
import i18next from 'i18next';
import { describe, expect, it } from 'vitest';
import { listFiles, ROOT } from './source.ts';

const files = listFiles(['src/web'], ['words.ts']).filter(
  (file) => file.endsWith('/words.ts') || readFileSync(`${ROOT}/${file}`, 'utf8').includes('defineWords('),
);
for (const file of files) await import(`${ROOT}/${file}`);
const areas = Object.keys(i18next.services.resourceStore.data.vi ?? {}).sort();
const bundle = (lang: string, area: string) =>
  i18next.getResourceBundle(lang, area) as Record<string, string>;
const baseKey = (key: string) => key.replace(/_(one|other)$/, '');
const places = (text: string) => [...text.matchAll(/\{\{(\w+)\}\}/g)].map((match) => match[1]).sort();

/** "{{count}} targets", "{{count}} late units". */
const COUNTED_PLURAL = /\{\{count[^}]*\}\} (?:\w+ )?\w+[^s ]s\b/;
/** Their count is never 1. */
const ALWAYS_SEVERAL = new Set([
  'arePages',
  'ask_many_papers',
  'firstOnly',
  'foundMore',
  'joinedName',
  'several',
  'splitDone',
  'splitWhy',
  'spreadWords',
  'tableOf',
]);

describe.each(areas)('translations of %s', (area) => {
  const [vi, en] = [bundle('vi', area), bundle('en', area)];

  it('exist in Vietnamese and English', () => {
    const missing = Object.keys(vi).filter((key) => !(key in en));
    const extra = Object.keys(en).filter((key) => !(key in vi) && !(baseKey(key) in vi));
    expect({ missing, extra }).toEqual({ missing: [], extra: [] });
    const empty = [...Object.entries(vi), ...Object.entries(en)].filter(([, text]) => !text.trim());
    expect(empty).toEqual([]);
  });

  it('have the same placeholders', () => {
    const differing = Object.keys(vi).filter(
      (key) => key in en && places(vi[key]!).join() !== places(en[key]!).join(),
    );
    expect(differing).toEqual([]);
  });

  it('have an English singular for each count', () => {
    const counted = Object.entries(en).filter(([, text]) => COUNTED_PLURAL.test(text));
    const missing = counted.filter(([key]) => !(`${baseKey(key)}_one` in en) && !ALWAYS_SEVERAL.has(key));
    expect(missing).toEqual([]);
  });
});

it('every area of pages has translations', () => {
  expect(areas.length).toBeGreaterThanOrEqual(files.filter((file) => file.includes('/pages/')).length);
});
