// Stores figures of documents as values of their indicators.

import type { Kind, Stated, Vintage } from '../../../../kernel/figures.ts';
import { STATED_TYPES } from '../../../../kernel/figures.ts';
import { formatDay, formatDecimal } from '../../../../kernel/format.ts';
import { hedgeNote } from '../../../../kernel/hedges.ts';
import { convertMeasure } from '../../../../kernel/measure.ts';
import { itemAt } from '../../../../kernel/must-get.ts';
import type { Words } from '../../../../kernel/problem.ts';
import type { Context } from '../../../../store/context.ts';
import type { DocumentFigure } from '../../../document-figures/index.ts';
import { type Indicator, reportValues, type Value, type ValueEntry } from '../../../indicators/index.ts';
import type { CommitResult } from '../../contract.ts';
import { cutOffOf } from '../../rules.ts';
import type { Linked } from './subjects.ts';

type Saved = Pick<CommitResult, 'values' | 'errors'>;
export type FigureToStore = Pick<
  DocumentFigure,
  | 'name'
  | 'value'
  | 'valueMin'
  | 'valueMax'
  | 'unit'
  | 'kind'
  | 'period'
  | 'countedTo'
  | 'qualifier'
  | 'approx'
  | 'relations'
> & {
  /** Null for a figure that is no fact of this reading: one of an earlier document, or a side figure. */
  factId: string | null;
  indicator: Indicator;
  unitId: string;
  note?: string;
  source: NonNullable<ValueEntry['source']>;
};

/** Typed or imported, not read from a place in a document. */
export const isEntered = ({ value, source }: Value): boolean => value !== null && source?.start == null;

export const toStore = (
  one: Pick<Linked, 'fact' | 'period' | 'indicator' | 'whose'>,
  documentId: string,
): FigureToStore => ({
  factId: one.fact.id,
  name: one.fact.indicator,
  value: one.fact.value ?? null,
  valueMin: one.fact.valueMin ?? null,
  valueMax: one.fact.valueMax ?? null,
  unit: one.fact.unit ?? null,
  kind: one.fact.measureKind,
  period: one.period,
  countedTo: cutOffOf(one),
  qualifier: one.fact.qualifier ?? null,
  approx: one.fact.approx ?? null,
  relations: one.fact.relations,
  indicator: one.indicator,
  unitId: one.whose.unitId!,
  source: { documentId, start: one.fact.start, end: one.fact.end, text: one.fact.text.slice(0, 2000) },
});

const statedOf = ({ relations }: FigureToStore): Stated[] =>
  relations.flatMap(({ type, value }) =>
    value && (STATED_TYPES as readonly string[]).includes(type)
      ? [{ type: type as Stated['type'], value }]
      : [],
  );

/** Of a range, the end that is certainly reached: a target counts as met only if the whole range meets it. */
const worseEnd = ({ valueMin, valueMax, indicator }: FigureToStore): string | null =>
  valueMin && valueMax ? (indicator.direction === 'down' ? valueMax : valueMin) : null;

const noteOf = (figure: FigureToStore): string | null => {
  const { value, valueMin, valueMax, unit, countedTo, note } = figure;
  if (!value && valueMin && valueMax) {
    const range = `${formatDecimal(valueMin)} - ${formatDecimal(valueMax)} ${unit ?? ''}`.trim();
    return note ?? `Văn bản nêu ${range}; ghi mức chắc chắn đạt được`;
  }
  const cutOff = value && countedTo ? `Tính đến ngày ${formatDay(countedTo)} (theo văn bản)` : null;
  return [note ?? cutOff, hedgeNote(figure)].filter(Boolean).join('; ') || null;
};

/** The figure in the indicator's unit, or why it cannot be converted; null where there is no figure. */
const convertedValue = (figure: FigureToStore): { value: string } | { message: Words } | null => {
  const { indicator, unit, name } = figure;
  const read =
    figure.value ?? worseEnd(figure) ?? figure.relations.find((one) => one.type === 'ratio')?.numerator;
  if (!read) return null;
  const value = unit ? convertMeasure(read, unit, indicator.unit) : read;
  if (value !== null) return { value };
  return {
    message: {
      vi: `Đơn vị “${unit}” của “${name}” không đổi được sang “${indicator.unit}” của chỉ tiêu ${indicator.nameVi}`,
      en: `“${unit}” of “${name}” cannot be converted to “${indicator.unit}” of ${indicator.nameVi}`,
    },
  };
};

const entryOf = (figure: FigureToStore, value: string, defaultVintage: Vintage): ValueEntry => {
  const ratio = figure.relations.find((relation) => relation.type === 'ratio');
  const kind: Kind = figure.kind === 'estimate' ? 'estimate' : 'actual';
  return {
    indicatorId: figure.indicator.id,
    unitId: figure.unitId,
    period: figure.period,
    kind,
    vintage: kind === 'estimate' ? 'estimate' : defaultVintage,
    value,
    numerator: ratio?.numerator,
    denominator: ratio?.denominator,
    stated: statedOf(figure).slice(0, 12),
    note: noteOf(figure),
    reason: null,
    illustrative: false,
    source: figure.source,
  };
};

/** Null for a figure without a number, or in a unit that cannot be converted. */
export const toEntry = (figure: FigureToStore, vintage: Vintage): ValueEntry | null => {
  const read = convertedValue(figure);
  return read && 'value' in read ? entryOf(figure, read.value, vintage) : null;
};

const secondFigure = ({ nameVi }: Indicator): Words => ({
  vi: `Văn bản đã cho một số khác về ${nameVi} trong cùng kỳ; chỉ số thứ nhất được ghi`,
  en: `The paper gives another figure of ${nameVi} for this period; only the first was stored`,
});

/** Stores the valid figures, and returns the reasons for the others. */
export const storeValues = async (
  ctx: Context,
  figures: readonly FigureToStore[],
  vintage: Vintage,
): Promise<Saved> => {
  const errors: Saved['errors'] = [];
  const refuse = ({ factId }: FigureToStore, message: Words): void => {
    if (factId) errors.push({ factId, message });
  };
  const rows: { figure: FigureToStore; entry: ValueEntry }[] = [];
  const taken = new Map<string, string>();
  for (const figure of figures) {
    const read = convertedValue(figure);
    if (!read) continue;
    if ('message' in read) {
      refuse(figure, read.message);
      continue;
    }
    const entry = entryOf(figure, read.value, vintage);
    const cell = [entry.indicatorId, entry.unitId, entry.period, entry.kind, entry.vintage].join('|');
    const first = taken.get(cell);
    if (first !== undefined) {
      if (first !== read.value) refuse(figure, secondFigure(figure.indicator));
      continue;
    }
    taken.set(cell, read.value);
    rows.push({ figure, entry });
  }
  if (!rows.length) return { values: [], errors };
  const written = await reportValues(ctx, { values: rows.map((row) => row.entry), keepGood: true });
  const ids = new Map(written.saved.map((row) => [row.row, row.id]));
  for (const { row, message } of written.errors) refuse(itemAt(rows, row).figure, message);
  const bad = new Set(written.errors.map((error) => error.row));
  const values = rows.flatMap(({ figure: { factId, indicator, period } }, row) =>
    bad.has(row) || !factId
      ? []
      : [
          {
            factId,
            valueId: ids.get(row) ?? null,
            indicatorId: indicator.id,
            name: indicator.nameVi,
            period,
          },
        ],
  );
  return { values, errors };
};
