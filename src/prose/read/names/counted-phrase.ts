// The words after a counted noun that belong to its name.

import { stripAfter } from '../grammar/name-edges.ts';
import { isProper, wordCount } from '../grammar/phrase.ts';
import type { Site } from '../site.ts';
import type { Item } from '../tokens/items.ts';
import { predicateAt } from './counted-subject.ts';
import { nameAfter } from './names.ts';

const PLACE_UNIT = /^(?:xã|phường|huyện|thị|thôn|ấp|bản|làng|xóm|đơn vị|địa phương|trường)/u;
/** What may stand between the names of a list of places. */
const BETWEEN_NAMES = /^(?:,|và|-|\.|xã|phường|huyện|thị|trấn|thành|phố|thôn|ấp|tp|tx)$/;
const MAX_NAME_ITEMS = 40;

/** "3 xã [gồm An Bình, Tân Lập và Phú Hòa] đạt chuẩn", "45 xã [và huyện Bình Hà] đạt chuẩn": where the predicate begins. */
function afterNames(items: readonly Item[], from: number): number {
  let at = from + (/^(?:gồm|là|:|bao gồm|gồm có)$/.test(items[from]?.key ?? '') ? 1 : 0);
  if (items[at]?.key === ',') return from;
  if (items[at]?.key === ':') at++;
  const start = at;
  while (at < from + MAX_NAME_ITEMS && (isProper(items[at]) || BETWEEN_NAMES.test(items[at]?.key ?? '')))
    at++;
  const isListed = at > start + 1 && /^\p{Lu}\p{Ll}/u.test(wordOf(items[at - 1]));
  return isListed && predicateAt(items.slice(at, at + 4)) === 0 ? at : from;
}

const wordOf = (item: Item | undefined): string => (item?.t === 'word' ? item.text : '');

/** Without the document that sets a standard, the names of those counted, or a vague second result. */
function beforeAside(xs: Item[]): Item[] {
  const at = xs.findIndex(
    (x, i) =>
      (x.key === 'theo' && xs.some((y, k) => k > i && y.t === 'ref')) ||
      (x.key === 'là' && i > 1 && /^\p{Lu}\p{Ll}/u.test(wordOf(xs[i + 1]))) ||
      (/^(?:hàng|nhiều)$/.test(xs[i + 2]?.key ?? '') && x.key === 'thu' && xs[i + 1]?.key === 'hút'),
  );
  return at < 0 ? xs : stripAfter(xs.slice(0, at));
}

/** "25 giường bệnh [trên 1 vạn dân]". */
export function perInhabitants(items: readonly Item[], at: number): Item[] | null {
  const per = items[at + 1];
  const isPer = items[at]?.key === 'trên' && per?.t === 'figure' && per.figure.unit.text.endsWith('dân');
  return isPer ? items.slice(at, at + 2) : null;
}

export function wordsAfterCount({ items, tail, figure }: Site): { items: Item[]; to: number } {
  const per = perInhabitants(items, tail.to);
  if (per !== null) return { items: per, to: tail.to + per.length };
  // "17 tiêu chí/xã" is a ratio, of which nothing more is said.
  if (figure.unit.text === 'tiêu chí/xã') return { items: [], to: tail.to };
  const from = PLACE_UNIT.test(figure.unit.text) ? afterNames(items, tail.to) : tail.to;
  const { items: words, to } = nameAfter(items, from);
  const after = { items: beforeAside(words), to };
  // "sáp nhập 3 xã An Bình, …": some of the names are no name of the count
  if (
    PLACE_UNIT.test(figure.unit.text) &&
    Number(figure.value) > 1 &&
    after.items.length > 1 &&
    after.items.every((x) => /^\p{Lu}\p{Ll}|^và$/u.test(wordOf(x) || x.key))
  )
    return { items: [], to: after.to };
  if (/^(?:đang )?sinh hoạt$/.test(after.items.map((x) => x.key).join(' ')))
    return { items: [], to: after.to };
  const [first, second] = after.items;
  const isTense = first?.key === 'đều' || (first?.key === 'đã' && /^(?:đạt|được|có)/.test(second?.key ?? ''));
  return { items: isTense && second !== undefined ? after.items.slice(1) : after.items, to: after.to };
}

const MAX_OBJECT_WORDS = 7;
const CIRCUMSTANCE = /^(?:cho|tại|ở|theo|bằng|trong|thuộc|của|nhân|trên địa bàn|được|đúng|có|từ)(?: |$)/;

/** "[xây] 50 nhà tiêu [cho các hộ vừa đăng ký thoát nghèo]": after a verb a long object ends at its first circumstance. */
export function shortObject(xs: Item[]): Item[] {
  if (wordCount(xs) <= MAX_OBJECT_WORDS && xs[0]?.key !== 'từ') return xs;
  const at = xs.findIndex(
    (x, i) =>
      CIRCUMSTANCE.test(x.key) &&
      !/^(?:nhà|người|công|chứng|bệnh|cá|tư)$/.test(xs[i - 1]?.key ?? '') &&
      (i > 0 || /^(?:cho|bằng|từ)$/.test(x.key)),
  );
  if (at < 0) return xs;
  // "153 nhà [cho hộ nghèo] đúng tiến độ": a noun alone keeps whom it is for
  const isForWhom = xs[at]?.key === 'cho' && (at === 0 || (at === 1 && xs[0]?.key === 'nhà'));
  const next = isForWhom
    ? xs.findIndex((x, i) => i > at + 2 && (CIRCUMSTANCE.test(x.key) || x.key === 'và'))
    : -1;
  if (next > 0 && next <= MAX_OBJECT_WORDS) return xs.slice(0, next);
  return xs.slice(0, isForWhom && xs[at + 1]?.key === 'hộ' && xs[at + 2]?.key === 'nghèo' ? at + 3 : at);
}
