// A place behind a figure: "đạt 98% (số liệu toàn tỉnh)" in the report of a district, "còn 9% ở xã Tân Lập và 7% ở xã Phú Long".
import { endOfFigure, findNotes } from '../layout/notes.ts';
import { type Draft, isResult } from '../site.ts';
import type { LocatedText } from './home.ts';
import type { Locality } from './localities.ts';
import { ABOVE, isMain } from './sentence-places.ts';

const WIDER =
  /^(?:(?:theo )?số liệu |bình quân |chung |tính |trên |của |địa bàn )*(?:toàn|cả) (tỉnh|huyện|nước|quốc)$/iu;

function readWider(words: string, own: Locality): string | undefined {
  const level = WIDER.exec(words)?.[1];
  if (level === 'nước' || level === 'quốc') return own.level === 'nước' ? undefined : 'cả nước';
  return level !== undefined && ABOVE[level]?.test(own.level) ? `toàn ${level}` : undefined;
}

const LOCATES = /^ (?:\(|\(?(?:ở|tại|riêng|đối với|trên địa bàn) )$/u;

/** "Có thêm 1 xã đạt chuẩn (xã Tân Lập)" and "trồng 20 ha tại xã Tân Lập" are results of the district too, unlike a rate. */
function findNamed(draft: Draft, located: LocatedText, own: Locality): string | undefined {
  if (!/^[%‰]|\/(?:ha|người|năm|l)/u.test(draft.unit ?? '')) return undefined;
  const end = endOfFigure(draft, located);
  const place = located.localities[draft.sentence]?.find(({ start }) => start > end);
  if (place === undefined || place.level === '' || place.level === 'nước' || isMain(place, own))
    return undefined;
  const joint = located.text.slice(end, place.start);
  const next = located.text.slice(place.end, place.end + ' và 1'.length);
  const isAlone = joint.includes('(') ? next.startsWith(')') : /^(?:[.;]|,? và \d|, \d|$)/u.test(next);
  return isAlone && LOCATES.test(joint) ? place.text : undefined;
}

function findWider(draft: Draft, located: LocatedText, own: Locality): string | undefined {
  return findNotes(draft, located)
    .filter(({ words, followsComparison }) => !followsComparison || /số liệu/iu.test(words))
    .map(({ words }) => readWider(words, own))
    .find(Boolean);
}

export function markNotedPlaces(located: LocatedText, drafts: readonly Draft[], own: Locality): void {
  /** In a list, the place behind one figure has been taken for that of the next. */
  let last: string | undefined;
  for (const draft of drafts) {
    const isOpen = isResult(draft) && draft.value !== undefined && (draft.place ?? last) === last;
    last = isOpen ? (findWider(draft, located, own) ?? findNamed(draft, located, own)) : undefined;
    if (last !== undefined) draft.place = last;
  }
}
