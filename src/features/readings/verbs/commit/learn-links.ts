// Learns from the links that a user chose or refused in a review.
import type { Context } from '../../../../store/context.ts';
import { isPlanned } from '../../proposals.ts';
import { forgetLinks, learnName } from '../../queries/learned.ts';
import { GOOD_SUGGESTION, wantedOf } from '../../rules.ts';
import type { Suggester } from '../../suggestions.ts';
import { isLinked, type WithSubject } from './subjects.ts';

/** Without the name that was recognised in its words: other figures really have that one. */
export const listOwnNames = ({ fact, readName }: WithSubject): string[] => {
  const { name, narratedAs } = wantedOf(fact);
  return [readName, narratedAs || name];
};

/** Where a document has two figures of one name, refusing one of them says nothing against the name. */
export const hasLinkedNamesake = (
  one: WithSubject,
  indicatorId: string,
  measures: readonly WithSubject[],
): boolean =>
  measures.some(
    (other) =>
      other !== one &&
      other.subjectId === indicatorId &&
      other.readName === one.readName &&
      other.period === one.period &&
      other.whose.unitId === one.whose.unitId &&
      isPlanned(other.fact) === isPlanned(one.fact),
  );

/** Only users' choices are learned, so that automatic matches cannot reinforce themselves. */
export const learnLinks = async (
  { db, body, now }: Context,
  measures: readonly WithSubject[],
  suggest: Suggester,
): Promise<void> => {
  const decided = measures.filter(({ state, whose }) => state.link && whose.unitId);
  const refused = decided.flatMap((one) => {
    const [best] = suggest(wantedOf(one.fact));
    if (!best || best.score < GOOD_SUGGESTION) return [];
    const { indicatorId } = best;
    return indicatorId === one.subjectId || hasLinkedNamesake(one, indicatorId, measures)
      ? []
      : listOwnNames(one).map((name) => ({ name, indicatorId }));
  });
  await forgetLinks(db, refused);
  const links = new Map(decided.filter(isLinked).map((one) => [`${one.readName}|${one.indicator.id}`, one]));
  for (const { readName, indicator } of links.values())
    await learnName(db, { bodyId: body.id, name: readName, indicatorId: indicator.id, now });
};
