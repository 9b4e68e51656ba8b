// Counts how the terms of targets recur in their results.
import { prepareFigure } from '../../src/features/readings/linking/features.ts';
import { listTerms, parseVocabulary, USUAL_SHARE } from '../../src/features/readings/linking/vocabulary.ts';
import type { Locality } from '../../test/linking/examples.ts';

export type Wording = { target: ReadonlySet<string>; result: ReadonlySet<string> };

export const listWordings = ({ index, examples }: Locality): Wording[] =>
  examples.flatMap(({ wanted, target, isResult }) => {
    const name = index.candidates.find(({ of }) => of.id === target)?.names[0];
    if (!wanted || !isResult || !name) return [];
    const clause = prepareFigure(wanted, index, parseVocabulary({})).getClause();
    return { target: new Set(listTerms(name.terms)), result: new Set(listTerms(clause)) };
  });

const groupByTerm = (wordings: readonly Wording[], side: keyof Wording): Map<string, Wording[]> => {
  const groups = new Map<string, Wording[]>();
  for (const wording of wordings)
    for (const term of wording[side]) {
      const group = groups.get(term) ?? [];
      group.push(wording);
      groups.set(term, group);
    }
  return groups;
};

/** Added to every count, so that a rare term stays near the usual share. */
const SMOOTHING = 2;
const LEAST = { uses: 3, substitutions: 2, share: 0.3 };

/** Most amounts in dollars are exports, but the unit must not stand in for that word. */
const OF_ANY_SUBJECT = /(?:^| )(?:usd|tri[eệ]u|ngh[iì]n|t[aă]ng|gi[aả]m|tấn|ha)(?: |$)/u;

/** `wordings`: those whose result has one term. */
const listSubstituted = (wordings: readonly Wording[]): string[] =>
  [...groupByTerm(wordings, 'target')].flatMap(([term, ofTerm]) => {
    const lacks = ({ result }: Wording) => !result.has(term);
    const count = ofTerm.filter(lacks).length;
    const share = count < LEAST.substitutions ? 0 : count / (wordings.filter(lacks).length + SMOOTHING);
    return share < LEAST.share ? [] : `${term}:${share.toFixed(1)}`;
  });

/** In the format of `parseVocabulary`. */
export const countVocabulary = (wordings: readonly Wording[]): Record<string, string> => {
  const [ofTargets, ofResults] = [groupByTerm(wordings, 'target'), groupByTerm(wordings, 'result')];
  const lines = [...new Set([...ofTargets.keys(), ...ofResults.keys()])].flatMap((term) => {
    const [targets, results] = [ofTargets.get(term) ?? [], ofResults.get(term) ?? []];
    if (targets.length + results.length < LEAST.uses) return [];
    const both = targets.filter(({ result }) => result.has(term)).length;
    const shareOf = ({ length }: Wording[], usual: number) =>
      ((both + SMOOTHING * usual) / (length + SMOOTHING)).toFixed(2);
    const shares = [shareOf(targets, USUAL_SHARE.kept), shareOf(results, USUAL_SHARE.needed)];
    return [
      [
        term,
        [...shares, ...(OF_ANY_SUBJECT.test(term) ? [] : listSubstituted(results).sort())].join(', '),
      ] as const,
    ];
  });
  return Object.fromEntries(lines);
};
