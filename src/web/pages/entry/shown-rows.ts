// The row filter of the grid: relevant rows, rows with a figure that is due, rows with a rejected edit, or all.
import type { Grid, GridRow } from '../../../features/forms/contract.ts';
import { fitsFrequency } from '../../../features/indicators/rules.ts';
import { itemAt } from '../../../kernel/must-get.ts';
import { getPeriod } from '../../../kernel/period.ts';
import type { Edits } from './use-cells.ts';

export const SHOWS = ['usual', 'missing', 'wrong', 'all'] as const;
export type Show = (typeof SHOWS)[number];

type Context = { period: string; isRoot: boolean; mayEnter: (row: GridRow, unitId: string) => boolean };

/**
 * Rows that match the period, that the person may edit and that are not filled from other records. For units below the
 * root only those with any data, because a district does not report the whole catalogue. Null if no rows are left.
 */
const usualRows = (grid: Grid, { period, isRoot, mayEnter }: Context): ReadonlySet<string> | null => {
  const selected = getPeriod(period);
  const mine = grid.rows.filter(
    (row) =>
      !row.feed &&
      fitsFrequency(selected, row.frequency) &&
      grid.columns.some(({ unit }) => mayEnter(row, unit.id)),
  );
  const { cells, dues, locks, firmer, before, totals } = grid;
  const known = new Set(
    [cells, dues, locks, firmer, before, totals].flatMap((all) =>
      all.map(([row]) => itemAt(grid.rows, row).id),
    ),
  );
  const met = isRoot ? mine : mine.filter(({ id }) => known.has(id));
  const rows = met.length ? met : mine;
  return rows.length ? new Set(rows.map(({ id }) => id)) : null;
};

/** Null means all rows. */
export const shownRows = (
  show: Show,
  grid: Grid,
  edits: Edits,
  context: Context,
): ReadonlySet<string> | null => {
  if (show === 'all') return null;
  if (show === 'usual') return usualRows(grid, context);
  if (show === 'missing') return new Set(grid.dues.map(([row]) => itemAt(grid.rows, row).id));
  return new Set(
    Object.values(edits)
      .filter(({ state }) => state !== 'saved' && state !== 'saving')
      .map(({ cell }) => cell.indicatorId),
  );
};
