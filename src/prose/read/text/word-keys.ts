// The forms under which words and names are looked up and compared.
import { memoize } from '../../../kernel/memoize.ts';

const TONE_MOVES = new Map<string, string>();
for (const [open, marked] of [
  ['oa', 'oà oá oả oã oạ'],
  ['oe', 'oè oé oẻ oẽ oẹ'],
  ['uy', 'uỳ uý uỷ uỹ uỵ'],
] as const) {
  const firsts = open[0] === 'o' ? ['ò', 'ó', 'ỏ', 'õ', 'ọ'] : ['ù', 'ú', 'ủ', 'ũ', 'ụ'];
  marked.split(' ').forEach((form, i) => {
    TONE_MOVES.set(form, `${firsts[i]}${open[1]}`);
  });
}
const LATE_TONE = /(?<!q)(?:o[àáảãạèéẻẽẹ]|u[ỳýỷỹỵ])(?![A-Za-zÀ-ỹ])/u;
/** Typing errors found in published documents, and alternative spellings of one word. */
const SAME_WORD = new Map([
  ['uớc', 'ước'],
  ['ứơc', 'ước'],
  ['ươc', 'ước'],
  ['đat', 'đạt'],
  ['vói', 'với'],
  ['đạt́', 'đạt'],
  ['dồng', 'đồng'],
  ['tỉ', 'tỷ'],
  ['sỹ', 'sĩ'],
  ['ngàn', 'nghìn'],
  ['hằng', 'hàng'],
  ['kì', 'kỳ'],
]);

/**
 * V8 stores a property name once, as it does a literal, and compares two such strings by their address. The object has
 * no prototype, so that V8 makes no hidden class for each word.
 */
export const intern = (text: string): string => Object.keys({ __proto__: null, [text]: true })[0] ?? text;

const MAX_WORDS = 20_000;

/** The form under which a word is looked up: lower case, old tone placement (hòa, ủy), known typos corrected. */
export const wordKey = memoize((word) => {
  const lower = word.toLowerCase();
  const moved = LATE_TONE.test(lower) ? lower.replace(LATE_TONE, (m) => TONE_MOVES.get(m) ?? m) : lower;
  return intern(SAME_WORD.get(moved) ?? moved);
}, MAX_WORDS);

/** Findings compare the same names many times. */
const splitName = memoize((name) => {
  const words = name
    .split(/[^A-Za-zÀ-ỹ\d]+/u)
    .filter(Boolean)
    .map(wordKey);
  return { words, key: words.join(' ') };
});

/** The words of a name in their lookup form. */
export const nameWords = (name: string): readonly string[] => splitName(name).words;
/** Equal for names with the same words. */
export const nameKey = (name: string): string => splitName(name).key;
