// The cells of the table of targets. They must not be more exact than the documents, or contradict the text above.
import { decimal } from '../../../kernel/decimal.ts';
import { getPeriod, periodName } from '../../../kernel/period.ts';
import type { Words } from '../../../kernel/problem.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import { type Hedged, withHedge } from '../../../prose/write/index.ts';
import type { Fact, ScorecardRow } from '../../assessments/index.ts';
import { factText, planText } from './fact-text.ts';
import { asStated, boundOf, isJustBelowPlan } from './measures.ts';
import { statedShareOfPlan, statesBetterShare } from './target-comparisons.ts';

type Baseline = ScorecardRow['baselines'][number];

const hedged = ({ vi, en }: Words, hedge: Hedged): Words => ({
  vi: withHedge(vi, hedge, 'vi'),
  en: withHedge(en, hedge, 'en'),
});

/** Rather than "41,9676 vạn tấn", a cell has the 419.676 tấn of the document. */
const MOST_DECIMALS = 2;

export const resultCell = (row: ScorecardRow, value: Fact, stated?: YearResult): Words => {
  const { valueMin = null, valueMax = null, ...own } = asStated(row, stated);
  const isLong = own.value && own.unit && decimal(value.value ?? 0).decimalPlaces() > MOST_DECIMALS;
  const figure = isLong ? { ...value, value: own.value ?? null, unit: own.unit ?? null } : value;
  return planText({ value: null, valueMin, valueMax }, value.unit) ?? hedged(factText(figure), own);
};

export const planCell = (row: ScorecardRow, baseline: Baseline): Words | null => {
  const text = planText(baseline, row.indicator?.unit ?? null);
  const cell = text && hedged(text, { approx: boundOf(row, baseline) });
  const period = row.planPeriod ? getPeriod(row.planPeriod) : null;
  // The column is headed "Kế hoạch năm".
  if (!cell || period?.kind !== 'span') return cell;
  return { vi: `${cell.vi} (${periodName(period)})`, en: `${cell.en} (${periodName(period, 'en')})` };
};

/** In percentage points. Less is a difference in rounding. */
const OTHER_SHARE = 1;

/** The share is computed from the bare number of "gần 900", "8 - 9" or "trên 3 tỷ USD, đạt 171% kế hoạch". */
export const showsShare = (row: ScorecardRow, baseline: Baseline, stated?: YearResult): boolean => {
  if (asStated(row, stated).valueMin || (baseline.isRating && isJustBelowPlan(row, stated))) return false;
  const share = baseline.name === 'plan' && statesBetterShare(row, stated) && statedShareOfPlan(row, stated);
  const { score } = baseline.attainment;
  return !share || score === null || decimal(score).minus(share).abs().lt(OTHER_SHARE);
};
