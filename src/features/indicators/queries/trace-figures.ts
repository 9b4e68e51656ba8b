// What is known about the inputs of computed figures.
import type { Kysely } from 'kysely';
import type { Database } from '../../../store/tables.ts';
import { cellsOf, type EffectiveValue, effectiveKey } from '../rules/year-figures.ts';
import { mapCoverage } from './coverage.ts';
import { listOwing } from './owing.ts';

type Traceable = Pick<EffectiveValue, 'indicatorId' | 'unitId' | 'period' | 'how' | 'ofPart' | 'inputs'>;
export type Trace = {
  /** The number of units below that have not reported yet. */
  owing: number;
  /** The reported figures that it was computed from. */
  inputIds: string[];
  /** True if any of them is an estimate. */
  isEstimate: boolean;
  /** True if any of them was read from a document. */
  isRead: boolean;
};

export const traceFigures = async <T extends Traceable>(
  db: Kysely<Database>,
  figures: readonly T[],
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
  const coverage = await mapCoverage(db, figures.flatMap(cellsOf));
  return figures.map((figure) => {
    const inputs = cellsOf(figure).map((one) =>
      coverage.get(effectiveKey(one.indicatorId, one.unitId, one.period)),
    );
    const owed = due.get(effectiveKey(figure.indicatorId, figure.unitId, figure.period)) ?? 0;
    return {
      ...figure,
      owing: Math.max(owed, ...inputs.map((one) => one?.missing ?? 0)),
      inputIds: [...new Set(inputs.flatMap((one) => one?.valueIds ?? []))],
      isEstimate: inputs.some((one) => one?.hasEstimate),
      isRead: inputs.some((one) => one?.hasPassage),
    };
  });
};
