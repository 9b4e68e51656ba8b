// What is known about the inputs of computed figures.
import type { Kysely } from 'kysely';
import { mustGet } from '../../../kernel/must-get.ts';
import type { Database } from '../../../store/tables.ts';
import { cellsOf, type EffectiveValue, effectiveKey } from '../rules/year-figures.ts';
import { mapCoverage } from './coverage.ts';
import { listOwing } from './owing.ts';

type Traceable = Pick<EffectiveValue, 'indicatorId' | 'unitId' | 'period' | 'how' | 'ofPart' | 'inputs'>;
export type Trace = {
  /** The number of units below that have not reported yet. */
  owing: number;
  /** The reported figures that it was computed from; empty if there are more than `maxInputs`. */
  inputIds: string[];
  /** True if any of them is an estimate. */
  isEstimate: boolean;
  /** True if any of them was read from a document. */
  isRead: boolean;
};

/** Finding the inputs costs more than `owing`, so figures of other periods than `inputsIn` are returned without any. */
export const traceFigures = async <T extends Traceable>(
  db: Kysely<Database>,
  figures: readonly T[],
  { inputsIn = [], maxInputs = 0 }: { inputsIn?: readonly string[]; maxInputs?: number } = {},
): Promise<(T & Trace)[]> => {
  const distinct = (field: 'indicatorId' | 'unitId' | 'period') => [
    ...new Set(figures.map((one) => one[field])),
  ];
  const dues = await listOwing(db, {
    indicatorIds: distinct('indicatorId'),
    unitIds: distinct('unitId'),
    periods: distinct('period'),
  });
  const due = new Map(dues.map((one) => [effectiveKey(one.indicatorId, one.unitId, one.period), one.units]));
  const isTraced = ({ period }: T) => inputsIn.includes(period);
  const coverage = await mapCoverage(
    db,
    figures.flatMap(cellsOf),
    figures.filter(isTraced).map(cellsOf),
    maxInputs,
  );
  return figures.map((figure) => {
    const covered = cellsOf(figure).map((one) =>
      mustGet(coverage, effectiveKey(one.indicatorId, one.unitId, one.period)),
    );
    const owed = due.get(effectiveKey(figure.indicatorId, figure.unitId, figure.period)) ?? 0;
    const inputs = isTraced(figure) ? covered : [];
    const inputIds = [...new Set(inputs.flatMap((one) => one.figures.map(({ id }) => id)))];
    return {
      ...figure,
      // Where units have due dates for the very period, only those count.
      owing: Math.max(owed, ...covered.map(({ missing, hasDues }) => (hasDues ? 0 : missing))),
      inputIds: inputIds.length > maxInputs || inputs.some(({ unread }) => unread > 0) ? [] : inputIds,
      isEstimate: inputs.some(({ hasEstimate }) => hasEstimate),
      isRead: inputs.some(({ hasPassage }) => hasPassage),
    };
  });
};
