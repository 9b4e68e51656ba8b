import { convertMeasure } from '../../../kernel/measure.ts';
import { getPeriod } from '../../../kernel/period.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import type { Context } from '../../../store/context.ts';
import {
  chooseYearResults,
  type DocumentFigure,
  findCountSubject,
  listFigures,
} from '../../document-figures/index.ts';
import { getRootUnit } from '../../indicators/index.ts';
import type { ScorecardRow } from '../contract.ts';
import { measuredRows, showsProgress } from '../rules.ts';

const CHANGES = new Set(['yoy_pct', 'pct_of_prior', 'yoy_pp', 'yoy_abs']);

/** From the words that the plan was read from. An amount that was amended since has lost its growth. */
const findPlannedChange = (
  { baselines, indicator }: ScorecardRow,
  figures: readonly DocumentFigure[],
): YearResult['plannedChange'] => {
  const plan = baselines.find(({ isRating }) => isRating);
  if (!plan?.source || !indicator) return undefined;
  const { documentId, start } = plan.source;
  const stated = figures.find(
    ({ subjectId, source }) =>
      subjectId === indicator.id && source.documentId === documentId && source.start === start,
  );
  const amount = stated?.value ?? stated?.valueMin;
  const level = amount && convertMeasure(amount, stated?.unit ?? indicator.unit, indicator.unit);
  if (!level || Number(level) !== Number(plan.value ?? plan.valueMin)) return undefined;
  // The figure of a target for growth alone repeats itself as a comparison.
  return stated?.relations.find(
    ({ type, value, valueMin }) => CHANGES.has(type) && (value ?? valueMin) !== amount,
  );
};

/** A target can be met early, but none is missed before the year ends: "dưới 50% kế hoạch" is progress. */
const holdsBeforeEnd = ({ subjectId }: YearResult): boolean => {
  const band = findCountSubject(subjectId)?.band;
  return band === undefined || band === 'met_or_exceeded' || band === 'exceeded';
};

/**
 * The results that documents state for the whole body and period. Restricted documents are left out, because
 * snapshots are published.
 */
export const loadYearResults = async (
  { db }: Pick<Context, 'db'>,
  period: string,
  rows: readonly ScorecardRow[],
): Promise<YearResult[]> => {
  const root = await getRootUnit(db);
  const { year } = getPeriod(period);
  const figures = await listFigures(
    db,
    { sees: 'unrestricted' },
    { years: [year - 1, year], unitId: root.id, withWithdrawn: true },
  );
  const inUse = figures.filter(({ withdrawnAt }) => withdrawnAt === null);
  const targets = new Map(
    measuredRows(rows).flatMap((row) =>
      row.indicator && row.unit.id === root.id ? [[row.indicator.id, row] as const] : [],
    ),
  );
  const results = chooseYearResults(figures, period, (subjectId) => targets.get(subjectId)?.targetId ?? null);
  return (showsProgress({ rows }) ? results.filter(holdsBeforeEnd) : results).map((result) => {
    const row = targets.get(result.subjectId);
    const plannedChange = row && findPlannedChange(row, inUse);
    return plannedChange ? { ...result, plannedChange } : result;
  });
};
