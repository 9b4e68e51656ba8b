import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { prepareReading } from './verbs/readings.ts';
import { stepped, verbs } from './verbs.ts';

export type { CommitResult, FactState, MeasureFact, ReviewFact } from './contract.ts';
export { impliedShares, keptTerms, listSubstitutes, namesOtherSubject } from './linking/coverage.ts';
export { findMeantSide } from './linking/forms.ts';
export { candidateOf, indexNames } from './linking/name-index.ts';
export { isOtherStandard } from './linking/other-standard.ts';
export { type Suggested, suggestIndicators } from './linking/suggest.ts';
export { areOutputAndValueAdded } from './linking/value-added.ts';
export { getHome, getHomeUnit } from './queries/home.ts';
export { packFacts, unpackFacts } from './queries/pack-facts.ts';
export { listPlanned } from './queries/planned.ts';
export { getStoredReading, listDecisions } from './queries/readings.ts';
export {
  isReplacedFigure,
  listCurrentReadings,
  listReplaced,
} from './queries/replacements.ts';
export { listSetAside } from './queries/saved-documents.ts';
export { listTaskFacts } from './queries/task-facts.ts';
export { readUpload } from './read-upload.ts';
export { readForReview } from './review-thread.ts';
export {
  findSavedAs,
  firstSaveForm,
  GOOD_SUGGESTION,
  groupByFrame,
  isBeyondRevision,
  isCertainLink,
  isGrowthFigure,
  isNotChosen,
  listFacts,
  listSideFigures,
  listStillUnread,
  measuredName,
  periodOfFact,
  placeOfPaper,
  toCommit,
  toFact,
  unitOfFigure,
  type Wanted,
  wantedOf,
} from './rules.ts';
export { readScanAtOnce } from './scans/read-at-once.ts';
export { readWaitingScans } from './scans/read-scans.ts';
export { makeSuggester } from './suggestions.ts';
export const readings = slice({ name: 'readings', contract, verbs, stepped, prepare: prepareReading });
export { matchMeasures } from './verbs/commit/matches.ts';
export { commitReading } from './verbs/commit-reading.ts';
export { declineAdjustedPlan, saveDecisions } from './verbs/decisions.ts';
export { getWholeReading } from './verbs/get-reading.ts';
export { startReading } from './verbs/readings.ts';
export { addDocumentFigure } from './verbs/saved/add-figure.ts';
export { correctDocumentFigure } from './verbs/saved/correct-figure.ts';
export { withdrawFigures } from './verbs/saved/withdraw-figures.ts';
