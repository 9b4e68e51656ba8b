// Finds projects that are probably entered twice under two names. Names are looked up by their sorted words, so the
// work grows with the number of projects and not with the number of pairs.
import { type NameWord, wordsOfName } from './name-words.ts';

type Named = { name: string; place?: string | null | undefined };
type Entry<Item> = { item: Item; words: NameWord[]; commune: NameWord[] };

const MAX_MATCHES = 5;
/** Of the entries with the same words; keeps a list of thousands of equal names quick. */
const MAX_COMPARED = 100;
const MIN_WORDS = 3;
/** Kinds of works, which can move or be left alone in a name without changing it. */
const MOVABLE = new Set(['cau', 'duong', 'ke', 'de', 'cong', 'cho', 'ho', 'khu', 'doan']);

const keyOf = (words: readonly NameWord[]): string =>
  words
    .map(({ text }) => text)
    .sort()
    .join(' ');
const hasDigit = ({ text }: NameWord): boolean => /\d/.test(text);

/** The keys of the name without its last parts: "…, huyện Ba Tri, tỉnh Bến Tre". Numbers are never dropped. */
const shortKeysOf = (words: readonly NameWord[]): string[] => {
  const from = Math.max(MIN_WORDS, words.findLastIndex(hasDigit) + 1);
  return words.flatMap((word, at) => (at >= from && word.startsPart ? [keyOf(words.slice(0, at))] : []));
};

/** Phrases may change places, the words of a phrase may not: An Phú is not Phú An. */
const keepsPhrases = (short: readonly NameWord[], long: readonly NameWord[]): boolean => {
  const pairs = new Set(long.map((word, at) => `${long[at - 1]?.text} ${word.text}`));
  return (
    short.length === 1 ||
    short.every(
      ({ text }, at) =>
        MOVABLE.has(text) ||
        text.startsWith('giaidoan') ||
        (at > 0 && pairs.has(`${short[at - 1]?.text} ${text}`)) ||
        pairs.has(`${text} ${short[at + 1]?.text}`),
    )
  );
};

/** The marks of a word wherever they are placed ("hoà", "hòa"); the tones hỏi and ngã are often confused. */
const marksOf = ({ written }: NameWord): string =>
  (written.normalize('NFD').replaceAll('\u0303', '\u0309').match(/\p{M}/gu) ?? []).sort().join('');

/** Tân Thành and Tân Thạnh are two communes; Tan Thanh can be either. */
const isOtherCommune = (one: readonly NameWord[], other: readonly NameWord[]): boolean => {
  if (!one.length || !other.length) return false;
  const areMarked = [one, other].every((words) => words.some((word) => marksOf(word)));
  const spell = (words: readonly NameWord[]) =>
    words
      .slice(0, 2)
      .map((word) => word.text + (areMarked ? marksOf(word) : ''))
      .join(' ');
  return spell(one) !== spell(other);
};

const toEntry = <Item extends Named>(item: Item): Entry<Item> => {
  const words = wordsOfName(item.name);
  const named = words.filter((word) => word.isOfCommune);
  const commune = named.length ? named : wordsOfName(item.place ?? '').filter((word) => word.isOfCommune);
  // A road through several communes is not identified by the first.
  return { item, words, commune: commune.length > 2 ? [] : commune };
};

const areAlike = (a: Entry<unknown>, b: Entry<unknown>): boolean =>
  !isOtherCommune(a.commune, b.commune) &&
  (a.words.length <= b.words.length ? keepsPhrases(a.words, b.words) : keepsPhrases(b.words, a.words));

/**
 * For each candidate that has any, up to five of the known projects and earlier candidates that are probably the same
 * project. Abbreviations, diacritics, the order of phrases and an added place are ignored; other numbers, phases and
 * communes make another project.
 */
export const findLikelyDuplicates = <Candidate extends Named, Known extends Named>(
  candidates: readonly Candidate[],
  known: readonly Known[],
): Map<Candidate, (Known | Candidate)[]> => {
  type Index = Map<string, Entry<Known | Candidate>[]>;
  const [byWhole, byShort]: [Index, Index] = [new Map(), new Map()];
  const put = (index: Index, key: string, entry: Entry<Known | Candidate>) => {
    if (!index.get(key)?.push(entry)) index.set(key, [entry]);
  };
  const add = (entry: Entry<Known | Candidate>) => {
    put(byWhole, keyOf(entry.words), entry);
    put(byWhole, `${keyOf(entry.words)}@${keyOf(entry.commune)}`, entry);
    for (const key of shortKeysOf(entry.words)) put(byShort, key, entry);
  };
  for (const item of known) add(toEntry(item));
  const found = new Map<Candidate, (Known | Candidate)[]>();
  for (const candidate of candidates) {
    const entry = toEntry(candidate);
    if (!entry.words.length) continue;
    const whole = keyOf(entry.words);
    const keys = [`${whole}@${keyOf(entry.commune)}`, whole, ...shortKeysOf(entry.words)];
    const lists = [...keys.map((key) => byWhole.get(key)), byShort.get(whole)];
    const matches = new Set<Known | Candidate>();
    for (const other of lists.flatMap((list) => list?.slice(0, MAX_COMPARED) ?? []))
      if (matches.size < MAX_MATCHES && areAlike(entry, other)) matches.add(other.item);
    if (matches.size) found.set(candidate, [...matches]);
    add(entry);
  }
  return found;
};
