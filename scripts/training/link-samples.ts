// Turns the labelled sentences of a locality into pairs of a figure and an indicator.
import {
  type Figure,
  prepareFigure,
  sizeFeatures,
  wordFeatures,
} from '../../src/features/readings/linking/features.ts';
import type { Candidate, Named, NameIndex } from '../../src/features/readings/linking/name-index.ts';
import { plausible } from '../../src/features/readings/linking/sizes.ts';
import type { Vocabulary } from '../../src/features/readings/linking/vocabulary.ts';
import type { Wanted } from '../../src/features/readings/rules.ts';
import { firstOf } from '../../src/kernel/must-get.ts';
import type { Locality } from '../../test/linking/examples.ts';
import type { Sample } from './logistic-regression.ts';

/** Pairs of two sentences are many and less typical than those with a target, so each counts less. */
const SHARE = {
  target: 1,
  otherResult: 0.25,
  otherFigure: 0.15,
  coincidence: 0.15,
  samePlan: 0.2,
  inSentence: 0.15,
  ofAmount: 0.3,
};
/** The last result of each target is a newspaper's, whose wording no resolution would use. */
const OFFICIAL_RESULTS = 3;

const toSample = (figure: Figure, of: Candidate, name: Named, label: Omit<Sample, 'features'>): Sample[] => {
  const size = of.planned ? sizeFeatures(figure, of, of.planned) : null;
  const words = size && plausible(figure.wanted, of) > 0 && wordFeatures(figure, of, name);
  return size && words ? [{ features: [...size, ...words], ...label }] : [];
};

type Labelled = { figure: Figure; isResult: boolean };

/** The names in the sentences below a target stand in for the names that other resolutions give their targets. */
const amongSentences = (group: readonly Labelled[], of: Candidate): Sample[] => {
  const official = group.filter(({ isResult }) => isResult).slice(0, OFFICIAL_RESULTS);
  return official.flatMap(({ figure: result }) =>
    group.flatMap(({ figure, isResult }) => {
      if (figure === result) return [];
      const renamed = toSample(figure, of, result.name, { isPositive: isResult, share: SHARE.otherResult });
      if (isResult) return renamed;
      const other = { ...of, unit: figure.wanted.unit ?? '', planned: figure.wanted.value };
      return [
        ...renamed,
        ...toSample(result, other, figure.name, { isPositive: false, share: SHARE.otherFigure }),
      ];
    }),
  );
};

/** Rates have round plans, so a figure of another subject often states the same plan as a target. */
const withPlanOf = (
  result: Wanted,
  figure: Figure,
  index: NameIndex,
  of: Candidate,
  name: Named,
): Sample[] => {
  const { value, plan, percentOfPlan, isRow } = result;
  if (!plan && !percentOfPlan) return [];
  const wanted = { ...figure.wanted, value, plan, percentOfPlan };
  const share = SHARE.samePlan * (isRow ? 1 : SHARE.inSentence) * (of.unit === '%' ? 1 : SHARE.ofAmount);
  return toSample(prepareFigure(wanted, index, figure.vocabulary), of, name, { isPositive: false, share });
};

/**
 * A whole report has hundreds of figures, and some are near a plan by chance. These pairs give figures of other subjects
 * the sizes of the target's results.
 */
const coincidences = (
  group: readonly Labelled[],
  others: readonly Labelled[],
  index: NameIndex,
  of: Candidate,
  name: Named,
): Sample[] => {
  const results = group.filter(({ isResult }) => isResult);
  return others.flatMap(({ figure }, i) => {
    const result = results[i % results.length]?.figure.wanted;
    if (result === undefined || result.unit !== figure.wanted.unit) return [];
    const resized = { ...figure, plan: null, wanted: { ...figure.wanted, value: result.value } };
    const label = { isPositive: false, share: SHARE.coincidence };
    return [...toSample(resized, of, name, label), ...withPlanOf(result, figure, index, of, name)];
  });
};

export const listSamples = ({ index, examples }: Locality, vocabulary: Vocabulary): Sample[] => {
  const read = examples.flatMap(({ wanted, ...label }) =>
    wanted ? [{ ...label, figure: prepareFigure(wanted, index, vocabulary) }] : [],
  );
  return index.candidates.flatMap(({ of, names }) => {
    const name = firstOf(names);
    const group = read.filter(({ target }) => target === of.id);
    const others = read.filter(({ target }) => target !== of.id);
    return [
      ...read.flatMap(({ figure, target, isResult }) =>
        toSample(figure, of, name, { isPositive: isResult && target === of.id, share: SHARE.target }),
      ),
      ...amongSentences(group, of),
      ...coincidences(group, others, index, of, name),
    ];
  });
};
