// The name of a newspaper before the lead of its article: "(Baoanson.vn) - ", "VOV.VN - ", "TTH - ". Many rules read the first
// words of that sentence, so the name is removed once instead of being allowed for in each rule.
import type { Replacement } from './spans.ts';

const BRACKETED = String.raw`[(\[][A-ZĐ][A-Za-zÀ-ỹ&. ]{1,28}[)\]]`;
const SITE = String.raw`[A-Z][A-Za-z]{1,20}(?:\.[A-Za-z]{2,3}){1,2}`;
const INITIALS = '(?![IVX]+ |GR?DP|FDI|CPI|IIP|PCI|UBND|HĐND|HTX|GTSX|TTCN|NSNN)[A-ZĐ]{3,5}(?: Online)?';
const JOINED_WORDS = String.raw`(?:\p{Lu}\p{Ll}+){2}|[A-Z][a-z]{8,20}`;
const CREDIT = new RegExp(
  `^(?:${[
    String.raw`(?:${BRACKETED} ?-|(?:${SITE}|${INITIALS}|${JOINED_WORDS}) -) (?=\p{Lu}|["“])`,
    // After other initials, a figure can be that of an abbreviated indicator.
    String.raw`(?:${BRACKETED} ?-|(?:${SITE}|B[A-ZĐ]{2,4}) -) (?=\d)`,
    String.raw`B[A-ZĐ]{1,4}- ?(?=\p{Lu}[\p{Ll} ])`,
    String.raw`${SITE}\. (?=\p{Lu})`,
    String.raw`\((?:Cổng|Báo) [A-Za-zÀ-ỹ ]{2,24}\) (?=\p{Lu})`,
  ].join('|')})(?=[^\n]{30})`,
  'mu',
);
/** In characters: the headline, a date and the start of the lead. */
const HEAD_LENGTH = 450;

export function findCredit(text: string): Replacement | undefined {
  const credit = CREDIT.exec(text.slice(0, HEAD_LENGTH));
  return credit === null
    ? undefined
    : { start: credit.index, end: credit.index + credit[0].length, text: '' };
}

/** For one paragraph as it was typed, with any kind of dash. */
export const withoutCredit = (paragraph: string): string =>
  paragraph.slice(findCredit(paragraph.slice(0, HEAD_LENGTH).replace(/[–—]/gu, '-'))?.end ?? 0);
