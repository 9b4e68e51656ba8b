// Finds a fact of one snapshot again among the facts of a later one.
import type { YearResult } from '../../../kernel/stated.ts';
import type { Fact, SnapshotContent } from '../contract.ts';

type Keyed = Pick<Fact, 'targetId' | 'part' | 'baseline' | 'band'> & Partial<Pick<Fact, 'stated' | 'second'>>;

export const statedKey = ({ subjectId, number, repeat }: NonNullable<Fact['stated']>): string =>
  `stated|${subjectId}|${number}${repeat ? `|${repeat}` : ''}`;

/** Identifies a fact within its snapshot, so that the same fact can be found in another one. */
export const factKey = ({ targetId, part, baseline, band, stated, second }: Keyed): string =>
  (stated
    ? statedKey(stated)
    : [targetId ?? '', part, baseline ?? '', part === 'count' ? band : ''].join('|')) +
  (second ? `|${second}` : '');

export const factsByKey = (facts: readonly Fact[]): Map<string, Fact> =>
  new Map(facts.map((fact) => [factKey(fact), fact]));

/** A subject gets the id of its indicator when it becomes a target, so its words have to identify it. */
const isStatedBy = ({ name, source }: Fact, result: YearResult): boolean =>
  name.vi === result.name ||
  (source?.documentId === result.source.documentId && source.start === result.source.start);

/** A stated result whose subject has become a target since is succeeded by that target's result. */
export const successorsIn = ({
  facts,
  results,
}: Pick<SnapshotContent, 'facts' | 'results'>): ((fact: Fact) => Fact | undefined) => {
  const byKey = factsByKey(facts);
  const ofTargets = results.filter(({ targetId }) => targetId !== null);
  const asTarget = (fact: Fact): Fact | undefined => {
    const { stated } = fact;
    const result =
      ofTargets.find(({ subjectId }) => subjectId === stated?.subjectId) ??
      ofTargets.find((one) => isStatedBy(fact, one));
    if (!stated || !result) return undefined;
    const { subjectId, targetId } = result;
    const scored = factKey({ targetId, part: 'value', baseline: null, band: null });
    const successor =
      byKey.get(factKey({ ...fact, stated: { ...stated, subjectId } })) ??
      (stated.number === 'value' ? byKey.get(scored) : undefined);
    // The unit is part of the text around the number.
    return successor?.unit === fact.unit ? successor : undefined;
  };
  return (fact) => byKey.get(factKey(fact)) ?? asTarget(fact);
};
