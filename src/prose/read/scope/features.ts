// What the model of lead-ins sees of their words.
import { tagged, termsOf } from '../../../kernel/terms.ts';
import { wordKey } from '../text/word-keys.ts';

/** `place`: a part or another place. `time`: another time, a part of the period, or what did not happen. */
export const SCOPES = ['whole', 'place', 'time'] as const;
export type Scope = (typeof SCOPES)[number];

const NAME = /(?<=[ -])[A-ZĐ]\p{Ll}+(?: \p{Lu}\p{Ll}*)+/gu;
const WORD = /[A-Za-zÀ-ỹ]+|\d[\d.,/]*/gu;
/** The locality can be of any level. */
const LEVEL = /(?<!hợp tác )(?:thành phố|thị xã|tỉnh|huyện|quận|phường|xã(?! hội))/giu;
const SHORT = 3;

const keyOf = (word: string): string => {
  if (/^20\d\d$/.test(word)) return 'year';
  return /^\d/.test(word) ? '0' : wordKey(word);
};

/** "Dù một số xã …" and "Ở một số xã …" differ in their first word, so each word is also paired with that. */
export function featuresOf(leadIn: string): string[] {
  const phrases = leadIn
    .replace(NAME, 'name')
    .replace(LEVEL, 'level')
    .split(/[,:](?: |$)/u)
    .map((phrase) => phrase.match(WORD)?.map(keyOf) ?? [])
    .filter(({ length }) => length > 0);
  const features = phrases.flatMap((words, at) => {
    const terms = termsOf(['^', ...words, '$']);
    return [
      ...terms,
      `^ ${words.slice(0, 2).join(' ')}`,
      ...tagged(words[0] ?? '', words.slice(1)),
      ...(at > 0 && at === phrases.length - 1 ? tagged('last', terms) : []),
      ...(words.length <= SHORT ? tagged('short', words) : []),
    ];
  });
  return [...new Set([...features, `phrases=${phrases.length}`])];
}
