// The subjects of figures while the resolution is not saved: its targets are used in place of the indicators that
// will be created for them.
import {
  candidateOf,
  indexNames,
  type Suggested,
  suggestIndicators,
  type Wanted,
} from '../../readings/index.ts';

export type NewTarget = { subject: string; wanted: Wanted };

/** Suggests targets for a figure of another document, with the same rules that link figures to indicators. */
export const matchTargets = (
  targets: readonly NewTarget[],
  ownPlace: string | null = null,
): ((wanted: Wanted) => Suggested[]) => {
  const index = indexNames(
    targets.map(({ subject, wanted }) => candidateOf(subject, wanted)),
    ownPlace,
  );
  return (wanted) => suggestIndicators(index, wanted);
};
