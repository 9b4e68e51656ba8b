// An article that reports on several localities in turn: "HĐND các huyện Bình Hà, An Lộc họp kỳ cuối năm".
import type { Sentence } from '../tokens/items.ts';
import type { Locality } from './localities.ts';
import { isMain } from './sentence-places.ts';
import { opensLine } from './turns.ts';

const SEVERAL = /(?:^| )(?:các|nhiều|một số|hai|ba|\d) (?:huyện|quận|xã(?! hội)|phường|địa phương)/iu;
const BEFORE_PLACE =
  /^(?:[^,]{3,30}, )?(?:(?:còn )?(?:tại|ở) |(?:HĐND|UBND|(?:Ban Chấp hành )?Đảng bộ|Đảng ủy) )?$/iu;

const areJoined = (headline: string, a: Locality, b: Locality): boolean =>
  [', ', ' và '].some(
    (word) => headline.includes(a.name + word + b.name) || headline.includes(b.name + word + a.name),
  );

/** By sentence, the locality that it turns to, which holds until the next one. Empty for any other text. */
export function findRoundUp(
  text: string,
  sentences: readonly Sentence[],
  localities: readonly (readonly Locality[])[],
  main: Locality | null,
): ReadonlyMap<number, Locality> {
  const turns = new Map<number, Locality>();
  const headline = text.slice(0, sentences[0]?.end);
  const isOfSeveral = SEVERAL.test(headline);
  if (!isOfSeveral && (localities[0]?.length ?? 0) < 2) return turns;
  for (const [index, sentence] of sentences.entries()) {
    const [place] = localities[index] ?? [];
    if (index === 0 || !place?.name || !opensLine(text, sentence)) continue;
    const isListed = headline.includes(place.name) || (isOfSeveral && place.level !== '');
    if (isListed && BEFORE_PLACE.test(text.slice(sentence.start, place.start))) turns.set(index, place);
  }
  const own = [...turns.values()].find((place) => main === null || isMain(place, main));
  if (own === undefined) return new Map();
  // In an article on the level above, the localities are examples between its own figures.
  const level = own.level || main?.level;
  const peers = [...turns].filter(
    ([, place]) =>
      place.name === own.name ||
      (level && place.level ? place.level === level : areJoined(headline, own, place)),
  );
  return new Map(peers.some(([, { name }]) => name !== own.name) ? peers : []);
}
