// The unsaved cells of the entry grid. They survive a reload, and are compared with what colleagues save meanwhile.
import { useMemo } from 'react';
import { type Cell, isPercent, isTotal, MONEY_UNITS } from '../../../features/financial-plans/contract.ts';
import {
  applyChanges,
  computeFigures,
  findValueFault,
  isSameAmount,
  keyOf,
  rounded,
} from '../../../features/financial-plans/rules.ts';
import { decimal } from '../../../kernel/decimal.ts';
import { readTypedNumber } from '../../../kernel/format.ts';
import { readNoFigureSign } from '../../../kernel/no-figure-signs.ts';
import type { Words } from '../../../kernel/problem.ts';
import { useDraft } from '../../use-draft.ts';
import { usePlan } from './use-plan.ts';

export type GridUnit = 'billion' | 'million';
type Typed = Cell & { typed: string; unit: GridUnit; before: string | null };
type State = {
  cells: Record<string, Typed>;
  unit: GridUnit;
  /** The answer for texts such as "4.960": 0 is 4960, 1 is 4,96. */
  reading: 0 | 1 | null;
};
export type Edit = Typed & { value: string | null; fault?: Words; readings?: string[] };

const NOT_A_NUMBER = { vi: 'Không phải một con số', en: 'This is not a number' };

const readEdit = (cell: Typed, reading: State['reading']): Edit => {
  if (cell.typed.trim() === '' || readNoFigureSign(cell.typed)) return { ...cell, value: null };
  const unit = isPercent(cell.row) ? { vi: '%', millions: '1' } : MONEY_UNITS[cell.unit];
  const read = readTypedNumber(cell.typed, { unit: unit.vi });
  if (!read.ok && read.reason === 'not_a_number') return { ...cell, value: null, fault: NOT_A_NUMBER };
  const number = read.ok ? read.value : read.readings[reading ?? -1];
  if (number === undefined) return { ...cell, value: null, readings: read.ok ? [] : read.readings };
  const value = rounded(decimal(number).times(unit.millions));
  const fault = findValueFault(cell.row, value);
  return fault ? { ...cell, value: null, fault } : { ...cell, value };
};

export const useEdits = () => {
  const { plan, figures: stored } = usePlan();
  const initial: State = { cells: {}, unit: 'billion', reading: null };
  const { value: state, change, reset } = useDraft(`financial-plan.${plan.id}`, initial);
  const storedIn = ({ row, column }: Cell) => stored.figure(row, column).entered;
  const { all, valid, figures } = useMemo(() => {
    const read = Object.values(state.cells).map((cell) => readEdit(cell, state.reading));
    const usable = read.filter(({ fault, readings }) => !fault && !readings);
    return { all: read, valid: usable, figures: computeFigures(plan, applyChanges(plan.values, usable)) };
  }, [state, plan]);
  // A pasted total that agrees with its parts is not stored, so that it follows them later.
  const changes = valid
    .map(({ row, column, value, before }) => {
      const { formula, value: computed } = figures.figure(row, column);
      const isComputed = isTotal(row) && formula && isSameAmount(computed, value);
      return { row, column, before, value: isComputed ? null : value };
    })
    .filter(({ value, before }) => !isSameAmount(value, before));
  const setCells = (next: (cells: State['cells']) => State['cells']) =>
    change((old) => ({ ...old, cells: next(old.cells) }));
  return {
    ...state,
    figures,
    changes,
    count: all.length,
    byKey: new Map(all.map((edit) => [keyOf(edit), edit])),
    faults: all.filter(({ fault }) => fault),
    ambiguous: all.find(({ readings }) => readings),
    conflicts: changes
      .map((one) => ({ ...one, theirs: storedIn(one) }))
      .filter(({ theirs, before, value }) => !isSameAmount(theirs, before) && !isSameAmount(theirs, value)),
    type: (typed: readonly (Cell & { typed: string })[]) =>
      setCells((cells) => ({
        ...cells,
        ...Object.fromEntries(
          typed.map((one) => [
            keyOf(one),
            { before: storedIn(one), ...cells[keyOf(one)], ...one, unit: state.unit },
          ]),
        ),
      })),
    undo: (cell: Cell) => setCells(({ [keyOf(cell)]: _, ...others }) => others),
    /** Keeps one's own value over that of a colleague. */
    overrule: (cell: Cell) =>
      setCells((cells) => {
        const own = cells[keyOf(cell)];
        return own ? { ...cells, [keyOf(cell)]: { ...own, before: storedIn(cell) } } : cells;
      }),
    choose: (part: Partial<Pick<State, 'unit' | 'reading'>>) => change((old) => ({ ...old, ...part })),
    reset,
  };
};

export type Edits = ReturnType<typeof useEdits>;
