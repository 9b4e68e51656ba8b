// The result of the year from all documents: the latest figure of each target, rated against its plan.
import { decimal } from '../../../kernel/decimal.ts';
import { isPartial, senseOf } from '../../../kernel/figures.ts';
import { hedgeNote, notedSide } from '../../../kernel/hedges.ts';
import { getPeriod } from '../../../kernel/period.ts';
import { asTypedFigure } from '../../../kernel/typed-figures.ts';
import { DEFAULT_EDGES, type Edge, rateWhole } from '../../assessments/rules.ts';
import { guessIndicatorFields } from '../../readings/rules.ts';
import type { YearColumn } from '../contract.ts';
import type { Column } from './columns.ts';
import { extentIn, type Figure, isPlan, toStated } from './paper.ts';
import { inUnit } from './same-figure.ts';
import { type Filed, findOverTyped, findStoredResult } from './stored-result.ts';

/** The year, unless the target is set only for a part of it, such as its last six months. */
const ratedPeriodOf = ({ plans }: Column, year: number): string => {
  const parts = plans.filter(({ period }) => {
    const { kind, year: from } = getPeriod(period);
    return from === year && kind !== 'year' && kind !== 'span';
  });
  return (parts.length === plans.length && parts[0]?.period) || String(year);
};

/** For parts of the year: the latest of a level, else the longest; as on the scorecard. Null also where a typed result stays. */
const newestOf = (
  { row, name, unit }: Column,
  figures: readonly Filed[],
  year: number,
  period: string,
): { figure: Filed; isWhole: boolean } | null => {
  const ofPeriod = figures.filter((one) => one.period.code === period);
  const stored = row?.result?.period === period ? row.result : null;
  const typed = stored && asTypedFigure(stored, unit);
  const whole = typed ? findOverTyped(ofPeriod, typed, stored) : findStoredResult(ofPeriod);
  if (whole) return { figure: whole, isWhole: true };
  if (typed) return null;
  const isLevel = guessIndicatorFields(name, unit).timeAggregation === 'last';
  const parts = figures
    .filter((one) => extentIn(one, year) === 'part')
    .toSorted(({ period: a }, { period: b }) => {
      const later = a.toMonth - b.toMonth;
      const longer = later - (a.fromMonth - b.fromMonth);
      return isLevel ? later || longer : longer || later;
    });
  const part = parts.at(-1) ?? figures.at(-1);
  return part ? { figure: part, isWhole: false } : null;
};

/** The scorecard also sums the months or units so far under the period of the year, which is no result of it. */
export const savedResult = ({ row }: Column): YearColumn['result'] =>
  row?.result?.value && !isPartial(row.result)
    ? {
        value: row.result.value,
        valueMin: null,
        valueMax: null,
        unit: row.indicator?.unit ?? null,
        period: row.result.period,
        isEstimate: row.result.kind === 'estimate' || row.result.vintage === 'estimate',
        share: null,
      }
    : null;

/** Whether the user chose the figure over those of newer documents, and it is still the stored result. */
export const isPreferredResult = (column: Column, { state, fact }: Figure): boolean => {
  const saved = state.isPreferred ? savedResult(column) : null;
  const value = saved && inUnit(fact.value, fact.unit, saved.unit);
  return !!saved?.value && !!value && decimal(value).eq(saved.value);
};

/** `figures`: those that will be saved, in the order of the documents. */
export const rateColumn = (
  column: Column,
  figures: readonly Filed[],
  { year, edges = DEFAULT_EDGES, isWaiting }: { year: number; edges?: readonly Edge[]; isWaiting: boolean },
): YearColumn => {
  const period = ratedPeriodOf(column, year);
  const newest = newestOf(
    column,
    figures.filter((one) => !isPlan(one)),
    year,
    period,
  );
  const { id, name, unit, area, targetId, plans, row } = column;
  const isCeiling = senseOf(column.operator, column.direction) === 'down' || undefined;
  const shown = { id, name, unit, area, targetId, plans, isCeiling, isWaiting };
  const saved = savedResult(column);
  if (!newest || (saved && !newest.isWhole)) return { ...shown, result: saved, band: row?.band ?? 'no_data' };
  const { fact } = newest.figure;
  const value = inUnit(fact.value, fact.unit, unit);
  // "2,901797 triệu lượt" is harder to read than the figure as it was stated.
  const isReadable = value !== null && !/\.\d{4}/.test(value);
  const result = { ...toStated(newest.figure), ...(isReadable && unit && { value, unit }) };
  // As when it is saved, a range is rated by its worse end.
  const reached =
    value ?? inUnit(column.direction === 'down' ? fact.valueMax : fact.valueMin, fact.unit, unit);
  // Once its figures are saved, the page shows what the scorecard has, and so what a draft will state.
  const isSettled = figures.every((one) => one.isSaved || isPlan(one) || one.period.code !== period);
  if (row && saved?.value && saved.period === result.period && isSettled) {
    const isSame = reached !== null && decimal(reached).eq(saved.value);
    return { ...shown, result: isSame ? { ...result, isEstimate: saved.isEstimate } : saved, band: row.band };
  }
  if (!newest.isWhole || reached === null) return { ...shown, result, band: 'no_data' };
  const side = notedSide(fact.note ?? hedgeNote(fact));
  const rated = rateWhole(
    {
      ...column,
      indicator: { direction: column.direction },
      result: { value: reached, numerator: null, denominator: null, madeOf: null, owing: 0, ...side },
      parts: [],
    },
    edges,
  );
  return { ...shown, result, band: row?.declared?.band ?? rated.computedBand };
};
