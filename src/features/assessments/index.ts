import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { verbs } from './verbs.ts';

export type { Fact, Scheme, ScorecardRow, SnapshotContent } from './contract.ts';
export { findFacts, getSnapshotContent, getSnapshotHead } from './queries/snapshots.ts';
export {
  factKey,
  factsByKey,
  findUnusedFigure,
  hidesGrowth,
  isPlannedAsMore,
  levelName,
  measuredRows,
  nameAddition,
  partRows,
  planQualifier,
  showsProgress,
  statedKey,
  successorsIn,
  tableName,
  withoutDoubled,
} from './rules.ts';
export { verifySnapshotFile } from './snapshot-file.ts';
export { rateFigures } from './verbs/rate-figures.ts';
export { listChangedFacts } from './verbs/snapshot-changes.ts';
export { buildSnapshot, storeSnapshot, takeSnapshot } from './verbs/take-snapshot.ts';
export const assessments = slice({
  name: 'assessments',
  contract,
  verbs,
  cacheable: {
    getUnitScorecard: ({ unit, below, year }) => ({ unitIds: [unit.id, ...below.map(({ id }) => id)], year }),
  },
});
export { getOverview } from './verbs/get-overview.ts';
export { currentOfYear } from './verbs/load-scorecard.ts';
export { downloadSnapshot } from './verbs/snapshots.ts';
