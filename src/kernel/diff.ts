// Compares lists of lines or words by their longest common subsequence.
import { diffArrays } from 'diff';

/** What both lists have in common, followed by what differs. */
export type Hunk<T> = { same: T; removed: T; added: T };
type Tokens = readonly string[];

/** Lists that differ by more count as replaced, which bounds the time. */
const MAX_EDITS = 1000;

export const diffLists = (a: Tokens, b: Tokens): Hunk<Tokens>[] => {
  const runs = diffArrays([...a], [...b], { maxEditLength: MAX_EDITS });
  if (!runs) return [{ same: [], removed: a, added: b }];
  let hunk: Hunk<string[]> = { same: [], removed: [], added: [] };
  const hunks = [hunk];
  for (const { value, added, removed } of runs)
    if (added) hunk.added.push(...value);
    else if (removed) hunk.removed.push(...value);
    else {
      hunk = { same: value, removed: [], added: [] };
      hunks.push(hunk);
    }
  return hunks;
};

const linesOf = (text: string): Tokens => text.split(/(?=\n)/);
/** A number such as "1.512,5" or "13/24" is one word. */
const wordsOf = (lines: Tokens): Tokens =>
  lines.join('').match(/ ?[\p{L}\p{M}\p{N}]+(?:(?<=\d)[.,/]\d+)*|./gsu) ?? [];

/** Compares lines first, so that two small changes far apart in a long text stay small. */
export const diffWords = (was: string, is: string): Hunk<string>[] =>
  diffLists(linesOf(was), linesOf(is))
    .flatMap(({ same, removed, added }) => [
      { same, removed: [], added: [] },
      ...diffLists(wordsOf(removed), wordsOf(added)),
    ])
    .map(({ same, removed, added }) => ({
      same: same.join(''),
      removed: removed.join(''),
      added: added.join(''),
    }))
    .filter(({ same, removed, added }) => same || removed || added);
