// "Tỉnh An Sơn (cũ)" is a part of the province that has its name since a merger.
import { asFormer, FORMER_MARK, isFormer, MERGING } from '../lexicon/mergers.ts';
import type { Sentence } from '../tokens/items.ts';
import type { LocatedText } from './home.ts';
import type { Locality } from './localities.ts';
import { setsScene } from './sentence-places.ts';

const MARK = new RegExp(`^${FORMER_MARK}`, 'iu');
const LONGEST_MARK = 30;
/** "Hợp nhất từ xã An Hòa (cũ) và [xã Tân Lập (cũ)], xã có …" goes on about the merged unit. */
const ORIGIN = new RegExp(
  `(?:(?<!(?:trước|sau)(?: khi)? )${MERGING}|(?:thành lập|hình thành) (?:từ|trên cơ sở))[^;:]*$`,
  'iu',
);
const REACH = 200;

/** Gives former units names of their own, so that no later step takes them for the document's place. */
export function withFormerUnits(located: LocatedText): LocatedText {
  const { text, sentences } = located;
  const rename = (place: Locality, sentence: Sentence): Locality => {
    const mark = MARK.exec(text.slice(place.end, place.end + LONGEST_MARK))?.[0];
    if (mark === undefined || place.name === '') return place;
    const start = Math.max(sentence.start, place.start - REACH);
    if (ORIGIN.test(text.slice(start, place.start))) return place;
    const end = place.end + mark.length;
    // "Đã sửa trụ sở [xã An Hòa (cũ)], giải ngân …" only locates something.
    if (text[end] === ',' && !setsScene(text, sentence, place)) return place;
    return { ...place, text: asFormer(place.text), name: asFormer(place.name), end, known: true };
  };
  const localities = sentences.map((sentence, at) =>
    (located.localities[at] ?? []).map((place) => rename(place, sentence)),
  );
  return { ...located, localities };
}

export function withoutFormerUnits(located: LocatedText): LocatedText {
  const { localities } = withFormerUnits(located);
  return { ...located, localities: localities.map((places) => places.filter(({ text }) => !isFormer(text))) };
}
