// A table of phrases looked up word by word, longest first. Keys are in the form of wordKey.

import { intern, wordKey } from '../text/word-keys.ts';
import type { Token } from '../tokens/tokens.ts';

/** `second` repeats the second word, by which most entries are ruled out. */
type Entry<T> = { words: string[]; second: string | undefined; key: string; length: number; value: T };
export type PhraseTable<T> = {
  byFirstWord: Map<string, Entry<T>[]>;
  /** 1 in the slot of each first word. Most words open no phrase, and this is faster to check than the map. */
  slots: Uint8Array;
};

const SLOTS = 1024;
const SPACE = 32;

export const newPhraseTable = <T>(): PhraseTable<T> => ({
  byFirstWord: new Map(),
  slots: new Uint8Array(SLOTS),
});

/** A hash of the first three letters of the first word. */
function slotOf(words: string): number {
  let hash = 0;
  for (let i = 0; i < 3 && i < words.length; i++) {
    const code = words.charCodeAt(i);
    if (code === SPACE) break;
    hash = hash * 31 + code;
  }
  return hash % SLOTS;
}

/** False where no phrase of the table begins with the first of these words. */
export const mayOpenPhrase = ({ slots }: PhraseTable<unknown>, words: string): boolean =>
  slots[slotOf(words)] === 1;

/** The phrases of all the tables. */
export function mergePhraseTables<T>(tables: readonly PhraseTable<T>[]): PhraseTable<T> {
  const merged = newPhraseTable<T>();
  for (const { byFirstWord } of tables)
    for (const { key, value } of [...byFirstWord.values()].flat()) addPhrases(merged, key, value);
  return merged;
}

/** Phrases are given as "đạt | đạt được | ước đạt"; a phrase's words are separated by spaces. */
export function addPhrases<T>(table: PhraseTable<T>, phrases: string, value: T): void {
  for (const phrase of phrases.split('|')) {
    const words = phrase.trim().split(/\s+/).map(wordKey);
    const first = words[0];
    if (first === undefined || first === '') continue;
    const entries = table.byFirstWord.get(first) ?? [];
    entries.push({ words, second: words[1], key: intern(words.join(' ')), length: words.length, value });
    entries.sort((a, b) => b.words.length - a.words.length);
    table.byFirstWord.set(first, entries);
    table.slots[slotOf(first)] = 1;
  }
}

/** The longest phrase that begins at token `at`. A phrase does not run over a paragraph break. */
export function matchPhrase<T>(
  table: PhraseTable<T>,
  tokens: readonly Token[],
  at: number,
): Readonly<Entry<T>> | null {
  const entries = table.byFirstWord.get(tokens[at]?.key ?? '');
  if (entries === undefined) return null;
  const next = tokens[at + 1]?.key;
  for (const entry of entries) {
    if (entry.second !== undefined && entry.second !== next) continue;
    const { words } = entry;
    let k = 1;
    while (k < words.length) {
      const token = tokens[at + k];
      if (token === undefined || token.key !== words[k] || token.line === 'break' || token.line === 'cell')
        break;
      k++;
    }
    if (k === words.length) return entry;
  }
  return null;
}
