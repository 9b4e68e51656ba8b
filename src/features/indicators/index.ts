import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { edits } from './edits.ts';
import { together } from './verbs/report-values.ts';
import { verbs } from './verbs.ts';

export type { Composite, Dimension, Indicator, RowError, Value, ValueEntry } from './contract.ts';
export { DimensionFields, IndicatorFields } from './contract.ts';
export { examineRollups } from './examine-rollups.ts';
export { selectDimensions } from './queries/breakdowns.ts';
export { listShortIndicators } from './queries/calculation-inputs.ts';
export { findIndicatorByCode, selectIndicators, toIndicatorRef } from './queries/catalogue.ts';
export { listDescribed } from './queries/catalogue-fields.ts';
export { listCompositeRows } from './queries/composites.ts';
export { selectReportDues } from './queries/dues.ts';
export { listEffectiveValues, listYearValues } from './queries/effective-values.ts';
export { listFedIndicators, setFeed } from './queries/feeds.ts';
export { lockReporting } from './queries/locked-cells.ts';
export { openRestated } from './queries/restated.ts';
export { findDocumentHeads, toSource } from './queries/sources.ts';
export { findWithFigures, listUnitsBelow } from './queries/stored-values.ts';
export { listUnitSums } from './queries/totals.ts';
export { findTouched, type Touched } from './queries/touched.ts';
export { type Trace, traceFigures } from './queries/trace-figures.ts';
export { type DatedUnit, findUnits, getRootUnit, listAllUnits, listUnitCodes } from './queries/units.ts';
export { listBestValues, selectValues } from './queries/values.ts';
export { MAIN_HIERARCHY } from './rules/calculator.ts';
export type { FedFigure } from './rules/feed.ts';
export { openGeography } from './rules/restating.ts';
export type { EffectiveValue } from './rules/year-figures.ts';
export {
  checkDecimals,
  checkUnitInPeriod,
  comparePeriods,
  compareStanding,
  fitsFrequency,
  isDueFor,
  readTypedFigure,
} from './rules.ts';
export { createIndicator, createIndicatorAs } from './verbs/create-indicator.ts';
export { createDimension, updateDimension } from './verbs/dimensions.ts';
export { compareFeed, type Feed, type FeedHold, writeFeed } from './verbs/feed-values.ts';
export { keepComposite } from './verbs/keep-composite.ts';
export { firmerEntries, nothingToPromote } from './verbs/promote-values.ts';
export { reportValues } from './verbs/report-values.ts';
export { toMadePoint, toPoint } from './verbs/series-points.ts';
export { updateIndicator } from './verbs/update-indicator.ts';
export { writeEntries } from './verbs/write-entries.ts';
export const indicators = slice({ name: 'indicators', contract, verbs, edits, together });
export { reportValue } from './verbs/report-values.ts';
