// The place of a document as its text alone shows it.
import { isProvince } from '../../../kernel/provinces.ts';
import type { DocumentHeader } from '../../facts.ts';
import { nameKey } from '../text/word-keys.ts';
import { type Locality, tierOf } from './localities.ts';
import { provinceOfByline } from './newspapers.ts';
import { OWN_PROVINCE, otherThanLocality } from './other-subjects.ts';
import {
  isAboveCommunes,
  isAboveDistricts,
  isOnlyOfCommune,
  levelAsSubject,
  startOfProvinceFigures,
} from './own-level.ts';
import { seatOf, taxAreaOf } from './seats.ts';
import { listMentions } from './subject-mentions.ts';

/** "Kỳ họp cuối năm của HĐND huyện": a smaller place below such a headline is only where something happened. */
function wholeInHeadline(text: string): Locality | null {
  const level =
    /^[^\n]{0,120}?(?:[Tt]oàn|HĐND|UBND|Đảng bộ) (tỉnh|huyện)(?![A-Za-zÀ-ỹ]| \p{Lu})[^\n.]{0,80}\n/u.exec(
      text,
    )?.[1];
  return level === undefined ? null : { text: `toàn ${level}`, level, name: '', start: 0, end: 0 };
}

/** About 25 pages. What follows in a longer report are its annexes and lists of parts. */
const MOST_SENTENCES = 500;

/** The place the document is about: that of its issuer; else the most frequent name in title, dateline and text. */
export function mainLocality(
  text: string,
  localities: readonly (readonly Locality[])[],
  header: DocumentHeader,
): Locality | null {
  const seat = seatOf(header.issuer?.text) ?? taxAreaOf(header.issuer?.text) ?? seatOf(header.superior?.text);
  if (seat !== null) return seat;
  const other = otherThanLocality(text, localities.flat(), header);
  if (other !== null) return other;
  const named = new Map<string, { place: Locality; score: number }>();
  const bare = new Map<string, { place: Locality; score: number }>();
  for (const { place, isInTitle, isOfOffice } of listMentions(text, localities.slice(0, MOST_SENTENCES))) {
    const score = 1 + (isInTitle ? 3 : 0) + (isOfOffice ? 2 : 0);
    const group = place.level === '' ? bare : named;
    const key = `${place.level} ${nameKey(place.name)}`;
    const known = group.get(key);
    if (known === undefined) group.set(key, { place, score });
    else known.score += score;
  }
  const dateline = header.place && nameKey(header.place.text);
  let best: { place: Locality; score: number } | null = null;
  const isHigher = named.size > 0 && isAboveCommunes(text);
  const isProvincial = isHigher && isAboveDistricts(text);
  const provinceFigures = startOfProvinceFigures(text);
  for (const { place, score } of [...named.values(), ...bare.values()]) {
    if (isHigher && score < 3 && (tierOf(place) === 0 || tierOf(place) === 1)) continue;
    if (isProvincial && score < 4 && place.level !== '' && place.level !== 'tỉnh') continue;
    const isPart = score < 4 && (tierOf(place) === 1 || tierOf(place) === 2);
    if (isPart && provinceFigures < place.start) continue;
    const name = nameKey(place.name);
    // A province in the title does not become its capital of the same name because a list mentions that.
    const alone =
      place.level === '' || (score < 3 && isProvince(name)) ? 0 : (bare.get(` ${name}`)?.score ?? 0);
    const total = score + alone + (name === dateline ? 3 : 0);
    const least = place.level === '' ? 3 : named.size === 1 ? 0 : 1;
    if (total > (best?.score ?? least)) best = { place, score: total };
  }
  if (best === null) return provinceOfByline(text);
  const whole = wholeInHeadline(text);
  const tier = tierOf(best.place);
  // A district that attends the province's meeting by video is not its subject.
  const isAttending = text.includes(`điểm cầu ${best.place.text}`) && best.place.start > text.indexOf('\n');
  if (
    whole !== null &&
    (best.score < 4 || isAttending || (isHigher && tier <= 1)) &&
    tier >= 0 &&
    tier < tierOf(whole)
  )
    return whole;
  // A commune's article names its district once, as the one that it asks or thanks.
  if (tier >= 2 && best.score < 2 && isOnlyOfCommune(text)) return null;
  const { level, name } = best.place;
  const called = level === '' && !isProvince(name) ? levelAsSubject(text, name) : null;
  if (called !== null) return { ...best.place, text: `${called} ${name}`, level: called };
  if (level === '') return { ...best.place, text: name, level: OWN_PROVINCE.test(text) ? 'tỉnh' : '' };
  return { ...best.place, text: `${level} ${name}` };
}
