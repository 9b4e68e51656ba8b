// Letters of Vietnamese as character ranges. A pattern for any letter uses [A-Za-zÀ-ỹ]: the Unicode property of all
// letters compiles to about 15 kB at each use, and V8 stops optimising patterns once a thread has 16 MB of code.
export const LOWER = 'a-zà-öø-ýăđĩũơưạảấầẩẫậắằẳẵặẹẻẽếềểễệỉịọỏốồổỗộớờởỡợụủứừửữựỳỵỷỹ';
export const SIGN_BEFORE_WORD = '[\\t-@[\\]|“”‘’«…•]';
/** The start of a text or the sign before a word. Matching it is up to three times faster than looking behind for a letter. */
export const BEFORE_WORD = `(?:^|${SIGN_BEFORE_WORD})`;
export const UPPER = 'A-ZÀ-ÖØ-ÝĂĐĨŨƠƯẠẢẤẦẨẪẬẮẰẲẴẶẸẺẼẾỀỂỄỆỈỊỌỎỐỒỔỖỘỚỜỞỠỢỤỦỨỪỬỮỰỲỴỶỸ';

/** Vietnamese has all its letters and punctuation below this code. */
const CODES = 0x2100;

/** A pattern for one character as a lookup of character codes, which is many times faster. */
export function characterTest(pattern: RegExp): (code: number) => boolean {
  const matches = Uint8Array.from({ length: CODES }, (_, code) =>
    Number(pattern.test(String.fromCharCode(code))),
  );
  return (code) => matches[code] === 1;
}

const isCapital = characterTest(/\p{Lu}/u);

export const startsWithCapital = (word: string): boolean => isCapital(word.charCodeAt(0));
