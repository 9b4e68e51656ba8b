// An article moves between places in more ways than rules can list. A model corrects them where it is sure, and questions a
// figure that it only suspects. weights.json is generated; test/attribution/README.md has the data, the method and the accuracy.
import { isProvince } from '../../../kernel/provinces.ts';
import { type Guess, listGuesses } from '../chain/guesses.ts';
import { isFormer } from '../lexicon/mergers.ts';
import type { PlacedDrafts } from '../placed-drafts.ts';
import type { DocumentPlace } from '../places/document-place.ts';
import { findOpeningNeighbour } from '../places/unnamed-home.ts';
import type { Owner } from './candidates.ts';
import { mayLeave, mayReturn } from './limits.ts';
import { readOwners } from './passage.ts';
import { findParts } from './rivals.ts';
import weights from './weights.json' with { type: 'json' };

const WEIGHTS: ReadonlyMap<string, number> = new Map(Object.entries(weights));

/** The probabilities of the locality below which a figure leaves it or is doubtful, and from which one returns to it. */
const LEAVES = 0.4;
const DOUBTFUL = 0.5;
const RETURNS = 0.9;

/** In figures: those of two sentences. */
const LOOK_BACK = 10;

const MAY_TURN = /[;)]|\p{Lu}|tỉnh|huyện|thành phố|thị xã|xã|địa phương|còn|khi|nhưng|song|so với|hơn(?! $)/u;

type Judged = Guess<Owner> & { owner: Owner };

function chooseOwner(
  guess: Guess<Owner>,
  earlier: readonly Guess<Owner>[],
  home: Owner,
  { located, reported }: PlacedDrafts,
): Owner {
  const { ruled, ofFirst, rival } = guess;
  if (ruled === home) return ofFirst < LEAVES && mayLeave(guess, earlier, home, located) ? rival : home;
  if (ofFirst < RETURNS || !mayReturn(guess, home, located)) return ruled;
  return ruled.role === 'same' && findOpeningNeighbour(located, reported, home.place) ? ruled : home;
}

/** "Tỉnh đã cấp mới 115 dự án và điều chỉnh [147 dự án]": nothing turns from a neighbour to the locality between them. */
function keepTogether(judged: readonly Judged[], home: Owner, text: string): void {
  for (const [i, one] of judged.entries()) {
    const before = i > 0 ? judged[i - 1] : undefined;
    if (before?.draft.sentence !== one.draft.sentence || one.owner !== home) continue;
    const between = text.slice(before.draft.end, one.draft.at);
    if (before.owner.role === 'same' && !MAY_TURN.test(between)) one.owner = before.owner;
  }
}

/** A document about a name of no known level, or about "toàn vùng", counts as the body's own. */
const isDefinite = ({ place, role }: Owner): boolean =>
  role === 'country' || (place.name !== '' && (place.level !== '' || isProvince(place.name)));

/** The one owner of the figures that had the document's place, unless its tables have more of them. */
function findSoleOwner(judged: readonly Judged[], { candidates }: PlacedDrafts): Owner | undefined {
  const owners = judged.filter(({ draft }) => draft.place === undefined).map(({ owner }) => owner);
  const all = candidates.filter(({ place }) => place === undefined);
  const isShared = owners.length > 1 && owners.length * 2 > all.length && new Set(owners).size === 1;
  return isShared ? owners[0] : undefined;
}

/** Returns the place of the document, which changes with the owner of all its figures. */
export function judgeOwners(placed: PlacedDrafts): DocumentPlace {
  const passage = readOwners(placed);
  const home = passage?.candidates[0];
  if (passage === null || home === undefined) return placed.about;
  const { text } = placed.located;
  const guesses = listGuesses(passage, WEIGHTS);
  const parts = findParts(
    guesses.map(({ draft }) => draft),
    text,
    home.place.level,
  );
  const judged = guesses.map((guess, i) => ({
    ...guess,
    owner:
      guess.ruled === home && parts.has(guess.draft)
        ? guess.rival
        : chooseOwner(guess, guesses.slice(Math.max(0, i - LOOK_BACK), i), home, placed),
  }));
  keepTogether(judged, home, text);
  const sole = findSoleOwner(judged, placed);
  const subject = sole !== undefined && isDefinite(sole) ? sole : passage.subject;
  // The targets that such an article counts are those of the same place.
  if (sole !== undefined && sole !== subject && sole !== home && sole.role !== 'example')
    for (const count of placed.counted) count.place ??= sole.place.text;
  for (const { draft, ruled, owner, ofFirst } of judged) {
    if (isFormer(draft.place)) continue;
    if (owner !== ruled) draft.place = owner === subject ? undefined : owner.place.text;
    else if (owner === subject && !isDefinite(subject) && ofFirst < DOUBTFUL)
      draft.place ??= subject.place.text;
    // Another place's figure would reach the announcement, so a person confirms each return.
    if (owner === home && (ruled !== home || ofFirst < DOUBTFUL)) draft.isFrameInDoubt = true;
  }
  return subject === passage.subject ? placed.about : { locality: subject.place, level: null, unnamed: null };
}
