import { factKey, type SnapshotContent } from '../../assessments/index.ts';
import { sha256Of } from '../../documents/index.ts';

/** Equal for two snapshots that state the same, whenever they were taken. */
export const digestOf = ({ facts, rows, results }: SnapshotContent): string => {
  const lines = [
    ...facts.map((one) => [factKey(one), one.name.vi, one.value, one.unit, one.band, one.kind, one.vintage]),
    ...rows.filter(({ declared }) => declared).map(({ targetId, declared }) => [targetId, declared?.reason]),
    ...results
      .filter((one) => one.qualifier ?? one.approx)
      .map((one) => [one.subjectId, one.qualifier, one.approx]),
  ].map((fields) => fields.join());
  return sha256Of(Buffer.from(lines.sort().join('\n')));
};

/** Snapshots of earlier versions lack the second numbers of pairs, which is no change of the figures. */
export const isUnchanged = (frozen: SnapshotContent, current: SnapshotContent): boolean => {
  const hasSeconds = frozen.facts.some(({ second }) => second);
  const facts = current.facts.filter(({ second }) => hasSeconds || !second);
  return digestOf({ ...current, facts }) === digestOf(frozen);
};
