// Reporting: each figure is a new version, and earlier ones are kept. One figure and thousands use the same code.

import { localDay } from '../../../kernel/format.ts';
import { firstOf, itemAt, mustGet } from '../../../kernel/must-get.ts';
import { type FieldError, notAllowed, Problem } from '../../../kernel/problem.ts';
import { type Actor, actingAs, type Context } from '../../../store/context.ts';
import type { RowError, ValueEntry } from '../contract.ts';
import { selectIndicators } from '../queries/catalogue.ts';
import { findLockedCells, placeKey } from '../queries/locked-cells.ts';
import { findUnits } from '../queries/units.ts';
import {
  type CurrentValue,
  cellKey,
  insertValues,
  lockCurrentValues,
  type NewValue,
} from '../queries/write-values.ts';
import { adaptToFigures } from './adapt-indicators.ts';
import { type CheckedEntry, checkEntry, type Entry } from './check-entry.ts';
import { findComputedValues, overComputed } from './computed-values.ts';
import { locked } from './locked.ts';
import { changedMeanwhile, isUnchanged, toNewValue, withParts } from './new-version.ts';
import { type Finding, findOdd } from './plausibility.ts';

export type Written = {
  saved: { row: number; id: string; version: number }[];
  unchanged: { row: number; id: string }[];
  errors: RowError[];
  /** For rows that were written, or would have been. */
  warnings: RowError[];
};

const loadKnown = async (ctx: Context, entries: readonly ValueEntry[]) => ({
  indicators: new Map(
    (await selectIndicators(ctx.db, { ids: [...new Set(entries.map((entry) => entry.indicatorId))] })).map(
      (indicator) => [indicator.id, indicator],
    ),
  ),
  units: await findUnits(ctx.db, [...new Set(entries.map((entry) => entry.unitId))]),
  today: localDay(ctx.now),
});

type Fresh = { entry: CheckedEntry; before: CurrentValue | undefined; value: NewValue };

/** Separates figures that the rules reject from those with warnings, which are stored. */
const holdAgainstRules = async (ctx: Context, fresh: Fresh[]) => {
  const findings = Map.groupBy(
    await findOdd(
      ctx,
      fresh.map(({ entry }) => entry),
    ),
    ({ row }) => row,
  );
  const toError = ({ row, code, message, suggested }: Finding): RowError => ({
    row,
    field: 'value',
    code,
    message,
    ...(suggested && { suggested }),
  });
  const refused: RowError[] = [];
  const warnings: RowError[] = [];
  const kept: Fresh[] = [];
  for (const one of fresh) {
    const found = findings.get(one.entry.row) ?? [];
    const refusal = found.find(({ severity }) => severity === 'refuse');
    if (refusal) refused.push(toError(refusal));
    else {
      kept.push(
        found.length
          ? { ...one, value: { ...one.value, warnings: found.map(({ message }) => message) } }
          : one,
      );
      warnings.push(...found.map(toError));
    }
  }
  return { refused, warnings, kept };
};

const isError = (checked: CheckedEntry | FieldError): checked is FieldError => !('figure' in checked);

/** The entries of one request; without `keepGood` an invalid entry prevents the others from being written. */
type Sent = { actor: Actor | null; entries: readonly ValueEntry[]; keepGood: boolean };
type Row = { entry: ValueEntry; ctx: Context };

/** The valid entries by cell, and the errors of the others. Rows are numbered across all requests. */
const check = async (ctx: Context, rows: readonly Row[]) => {
  const known = await loadKnown(
    ctx,
    rows.map(({ entry }) => entry),
  );
  const errors: RowError[] = [];
  const good = new Map<string, CheckedEntry>();
  rows.forEach(({ entry, ctx }, row) => {
    let checked = checkEntry(ctx, entry, row, known);
    const key = cellKey(entry);
    const first = good.get(key);
    if (!isError(checked) && first)
      checked = {
        field: 'period',
        code: 'twice',
        message: {
          vi: `Trùng với dòng ${first.row + 1}`,
          en: `Given already in row ${first.row + 1}`,
        },
      };
    if (isError(checked)) errors.push({ row, ...checked });
    else good.set(key, checked);
  });
  return { good, errors };
};

/** Separates unchanged entries, locked ones and conflicts. */
const compare = async (ctx: Context, rows: readonly Row[], good: ReadonlyMap<string, CheckedEntry>) => {
  const fresh: Fresh[] = [];
  const unchanged: Written['unchanged'] = [];
  const errors: RowError[] = [];
  if (good.size === 0) return { fresh, unchanged, errors };
  const locks = await findLockedCells(ctx.db, [...good.values()]);
  const current = await lockCurrentValues(ctx.db, [...good.values()].map(cellOf));
  const computed = await findComputedValues(ctx, [...good.values()]);
  for (const [key, given] of good) {
    const before = current.get(key);
    const judged = overComputed(given, computed.get(placeKey(given)));
    if ('error' in judged) errors.push({ row: given.row, ...judged.error });
    if ('sameAs' in judged) unchanged.push({ row: given.row, id: judged.sameAs });
    if (!('entry' in judged)) continue;
    const entry = withParts(judged.entry, before);
    const expected = entry.expectedVersion ?? null;
    if (before && isUnchanged(entry, before)) unchanged.push({ row: entry.row, id: before.id });
    else if (locks.has(placeKey(entry)))
      errors.push({
        row: entry.row,
        ...locked(entry.unit.name, entry.period, mustGet(locks, placeKey(entry))),
      });
    else if (expected !== null && expected !== (before?.version ?? 0))
      errors.push({ row: entry.row, ...changedMeanwhile(entry, before) });
    else {
      const author = itemAt(rows, entry.row).ctx.actor?.personId ?? null;
      fresh.push({ entry, before, value: toNewValue(entry, (before?.version ?? 0) + 1, author) });
    }
  }
  return { fresh, unchanged, errors };
};

/** Writes several requests in one pass; null when each must be written alone. A trial never writes. */
const writeInOnePass = async (
  ctx: Context,
  sent: readonly Sent[],
  isTrial: boolean,
): Promise<Written[] | null> => {
  const rows = sent.flatMap(({ actor, entries }) => {
    const own = actor === ctx.actor ? ctx : actingAs(ctx, actor);
    return entries.map((entry): Row => ({ entry, ctx: own }));
  });
  const { good, errors } = await check(ctx, rows);
  const { fresh, unchanged, errors: late } = await compare(ctx, rows, good);
  const { refused, warnings, kept } = await holdAgainstRules(ctx, fresh);
  // The rules counted the rejected figures as written when they checked the other requests.
  if (sent.length > 1 && refused.length) return null;
  errors.push(...late, ...refused);
  errors.sort((a, b) => a.row - b.row);
  const writing: { ctx: Context; fresh: Fresh[] }[] = [];
  let start = 0;
  const written = sent.map(({ entries, keepGood }): Written => {
    const [from, to] = [start, start + entries.length];
    start = to;
    const own = <T extends { row: number }>(all: readonly T[]): T[] =>
      all.flatMap((one) => (one.row >= from && one.row < to ? [{ ...one, row: one.row - from }] : []));
    const wrong = own(errors);
    const mine = kept.filter(({ entry }) => entry.row >= from && entry.row < to);
    const writes = !isTrial && (keepGood || wrong.length === 0);
    if (writes && mine.length) writing.push({ ctx: itemAt(rows, from).ctx, fresh: mine });
    return {
      saved: writes
        ? mine.map(({ entry, value }) => ({ row: entry.row - from, id: value.id, version: value.version }))
        : [],
      unchanged: own(unchanged),
      errors: wrong,
      warnings: own(warnings),
    };
  });
  await write(ctx, writing);
  return written;
};

/** Writes the valid entries, or nothing when an entry is invalid and `keepGood` is false. */
export const writeEntries = async (
  ctx: Context,
  entries: readonly Entry[],
  keepGood: boolean,
  isTrial = false,
): Promise<Written> =>
  firstOf((await writeInOnePass(ctx, [{ actor: ctx.actor, entries, keepGood }], isTrial)) ?? []);

/** Writes several requests together; null for those that must be written alone afterwards. */
export const writeSent = async (ctx: Context, sent: readonly Sent[]): Promise<(Written | null)[]> => {
  const cells = new Set<string>();
  const joins = sent.map(({ entries, keepGood }) => {
    const keys = entries.map(cellKey);
    const fits = (keepGood || entries.length === 1) && !keys.some((key) => cells.has(key));
    for (const key of fits ? keys : []) cells.add(key);
    return fits;
  });
  const written = await writeInOnePass(
    ctx,
    sent.filter((_, i) => joins[i]),
    false,
  );
  let next = 0;
  return joins.map((fits) => (fits && written ? itemAt(written, next++) : null));
};
const cellOf = ({ indicatorId, unitId, period, kind, vintage }: ValueEntry) => ({
  indicatorId,
  unitId,
  period,
  kind,
  vintage,
});

/**
 * Always one statement: it locks the totals that it changes in a fixed order. A second statement in the transaction
 * could deadlock with another transaction.
 */
const write = async (ctx: Context, writing: readonly { ctx: Context; fresh: Fresh[] }[]): Promise<void> => {
  const fresh = writing.flatMap((one) => one.fresh);
  if (fresh.length === 0) return;
  try {
    const isWhole = await insertValues(
      ctx.db,
      { bodyId: ctx.body.id, at: ctx.now },
      fresh.map((one) => one.value),
      fresh.flatMap((one) => (one.before ? [one.before.id] : [])),
    );
    if (!isWhole) throw concurrent();
  } catch (error) {
    // Two concurrent writes to the same empty cell: the unique index on current versions rejects the second.
    if ((error as { code?: string }).code === '23505') throw concurrent();
    throw error;
  }
  for (const one of writing) {
    recordWritten(one.ctx, one.fresh);
    await adaptToFigures(
      one.ctx,
      one.fresh.map(({ entry }) => entry),
    );
  }
};

const concurrent = (): Problem =>
  new Problem('conflict', 'value_changed', {
    vi: 'Có người vừa ghi cùng số liệu này; tải lại để xem cả hai',
    en: 'Somebody just wrote the same figure; reload to see both',
  });

/** One audit log entry for a single figure, or one for a whole batch that names every figure. */
const recordWritten = (ctx: Context, fresh: Fresh[]): void => {
  const lines = fresh.map(({ entry, before, value }) => ({
    id: value.id,
    indicator: entry.indicator.code,
    unit: entry.unit.code,
    period: value.period,
    kind: value.kind,
    vintage: value.vintage,
    version: value.version,
    value: value.value ?? value.noFigureReason,
    ...(before && { before: before.value ?? before.noFigureReason }),
    ...(value.reason && { reason: value.reason }),
  }));
  const cells = fresh.map(({ entry }) => cellOf(entry));
  const { id, ...data } = firstOf(lines);
  if (lines.length === 1)
    ctx.record({ verb: 'values.report', objectType: 'value', objectId: id, data, cells });
  else
    ctx.record({
      verb: 'values.report_many',
      objectType: 'value',
      objectId: id,
      data: { count: lines.length, values: lines },
      cells,
    });
};

/** Converts the only entry's error to a Problem; a missing permission and a conflict have their own status. */
export const problemOf = ({ field, code, message }: RowError): Problem => {
  if (code === 'other_unit') return notAllowed(code, message);
  if (code === 'locked') return new Problem('rule_broken', code, message, [{ field, code, message }]);
  if (code === 'value_changed') return new Problem('conflict', code, message, [{ field, code, message }]);
  return new Problem('invalid_input', code, message, [{ field, code, message }]);
};
