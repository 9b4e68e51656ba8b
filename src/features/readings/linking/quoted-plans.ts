// A row of an appendix repeats the plan of its target, but shortens its name: "Giảm số vụ PPHS | % | 5 | 7,2".
import { decimal } from '../../../kernel/decimal.ts';
import { fold } from '../../../kernel/folding.ts';
import { convertMeasure } from '../../../kernel/measure.ts';
import type { Wanted } from '../rules/wanted.ts';
import type { Candidate, NameIndex } from './name-index.ts';

export const repeatsPlan = ({ isRow, isOfYear, plan, unit }: Wanted, of: Candidate): boolean => {
  const quoted = isRow && isOfYear && plan && unit && of.planned ? convertMeasure(plan, unit, of.unit) : null;
  return quoted !== null && decimal(quoted).eq(of.planned ?? 0);
};

/** The targets that have exactly the plan in the figure's row. */
export const listQuoted = ({ candidates }: NameIndex, wanted: Wanted): Candidate[] =>
  wanted.isRow ? candidates.map(({ of }) => of).filter((of) => repeatsPlan(wanted, of)) : [];

const INITIALS = /(?<![\p{L}\d])\p{Lu}{2,8}(?![\p{L}\d])/gu;

/** "Đ" is a letter of its own: ĐV are Party members, and DV services. */
const initialOf = (word: string): string => (/^đ/iu.test(word) ? 'đ' : fold(word).charAt(0));

const wordsOf = (name: string): string[] =>
  (name.toLowerCase().match(/\p{L}+/gu) ?? []).filter((word) => word !== 'và');

const OF_ANY_NAME = new Set(['tỷ', 'tỉ', 'lệ', 'số', 'tổng', 'so', 'với', 'có', 'được', 'đạt', 'trong']);

const wordsWith = (initials: string, name: string, { nameVi }: Candidate): string | undefined => {
  const words = wordsOf(nameVi);
  const at = words
    .map(initialOf)
    .join('')
    .indexOf([...initials].map(initialOf).join(''));
  // Two letters fit many names by chance.
  const isEvident =
    initials.length > 2 || wordsOf(name).some((word) => !OF_ANY_NAME.has(word) && words.includes(word));
  return at >= 0 && isEvident ? words.slice(at, at + initials.length).join(' ') : undefined;
};

/** Writes out the abbreviations whose words stand in the name of one of these targets. */
export const withInitialsOf = (quoted: readonly Candidate[], name: string): string =>
  name.replace(INITIALS, (initials) => {
    if (quoted.some(({ nameVi }) => nameVi.includes(initials))) return initials;
    return quoted.map((of) => wordsWith(initials, name, of)).find(Boolean) ?? initials;
  });
