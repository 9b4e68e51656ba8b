// Brackets in the words before a figure: which of them belong to its name.
import { EXCLUDING } from '../lexicon/exclusions.ts';
import type { Item } from '../tokens/items.ts';
import { isMark } from './phrase.ts';

/**
 * Inside open parentheses only their content counts, unless it is empty. Closed parentheses that ended the previous
 * figures are dropped.
 */
export function innermost(slice: Item[], region: { semicolon: boolean }): Item[] {
  let depth = 0;
  for (let i = slice.length - 1; i >= 0; i--) {
    if (isMark(slice[i], ')')) depth++;
    else if (isMark(slice[i], '(')) {
      if (depth > 0) {
        depth--;
        continue;
      }
      const inner = slice.slice(i + 1);
      if (inner.some((x) => x.t !== 'mark')) return inner;
      return slice.slice(0, i);
    }
  }
  if (depth > 0) {
    let at = 0;
    let open = 0;
    for (let i = 0; i < slice.length; i++) {
      if (isMark(slice[i], '(')) open++;
      else if (isMark(slice[i], ')')) {
        if (open === 0) at = i + 1;
        else open--;
      }
    }
    region.semicolon ||= slice.slice(0, at).some((x) => isMark(x, ';'));
    return slice.slice(at);
  }
  return slice;
}

export function isBracketed(slice: readonly Item[], at: number): boolean {
  let open = false;
  for (let i = 0; i < at; i++) {
    if (isMark(slice[i], '(')) open = true;
    else if (isMark(slice[i], ')')) open = false;
  }
  return open;
}

/** "Thu ngân sách (không tính tiền sử dụng đất)": what is left out belongs to the name. */
const EXCEPT = new RegExp(`^${EXCLUDING} `);

export const PROVISIONAL =
  /^(?:số (?:liệu )?)?(?:ước(?: tính| thực hiện)?|sơ bộ|tạm tính|dự kiến|chưa quyết toán)$/;

/** Drops "(theo chuẩn giai đoạn 2021-2025)" and the like; keeps "(GRDP)", "(trừ dầu khí)", price bases. */
export function dropAsides(slice: Item[]): Item[] {
  if (!slice.some((x) => isMark(x, '()'))) return slice;
  const out: Item[] = [];
  for (let i = 0; i < slice.length; i++) {
    const item = slice[i];
    if (item === undefined) break;
    if (!isMark(item, '(')) {
      if (!isMark(item, ')')) out.push(item);
      continue;
    }
    let close = i + 1;
    while (close < slice.length && !isMark(slice[close], ')')) close++;
    const inner = slice.slice(i + 1, close);
    const words = inner.filter((x) => x.t === 'word' || x.t === 'lex' || x.t === 'num').length;
    const first = inner[0]?.key ?? '';
    const price = first === 'giá' || (first === 'theo' && inner[1]?.key === 'giá');
    const phrase = inner.map((x) => x.key).join(' ');
    const excepts = EXCEPT.test(phrase);
    const isAside =
      PROVISIONAL.test(phrase) ||
      inner[0]?.key.endsWith('gồm') === true ||
      words > (excepts ? 12 : 5) ||
      inner.some((x) => x.t === 'time' || x.t === 'ref');
    if (
      out.length > 0 &&
      (price || !isAside) &&
      (excepts || !/^(?:tính|so|không|kể|theo)$/.test(price ? '' : first))
    ) {
      out.push(...slice.slice(i, close + 1));
    }
    i = close;
  }
  return out;
}
