// One cell of the entry grid, with the keys and the clipboard of a spreadsheet.
import { useState } from 'react';
import {
  isPercent,
  isTotal,
  MONEY_UNITS,
  nameColumn,
  ROW_CODES,
  ROWS,
  type RowCode,
} from '../../../features/financial-plans/contract.ts';
import { isSameAmount, keyOf } from '../../../features/financial-plans/rules.ts';
import { decimal, toDecimalString } from '../../../kernel/decimal.ts';
import { typedOf } from '../../components/exact-number.ts';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import type { Edits } from './use-edits.ts';
import { words } from './words.ts';

type Props = { row: RowCode; column: string; columns: readonly string[]; edits: Edits };

/** Left and right move the caret first, unless the whole text is selected. */
const findMove = ({ key, shiftKey, currentTarget: input }: React.KeyboardEvent<HTMLInputElement>) => {
  if (key === 'Enter') return { down: shiftKey ? -1 : 1, right: 0 };
  if (key === 'ArrowDown' || key === 'ArrowUp') return { down: key === 'ArrowUp' ? -1 : 1, right: 0 };
  if (shiftKey) return null;
  if (key === 'ArrowLeft' && input.selectionStart === 0) return { down: 0, right: -1 };
  return key === 'ArrowRight' && input.selectionEnd === input.value.length ? { down: 0, right: 1 } : null;
};

const moveFocus = (event: React.KeyboardEvent<HTMLInputElement>, { row, column, columns }: Props): void => {
  const move = findMove(event);
  if (!move) return;
  event.preventDefault();
  const name = `${ROW_CODES[ROW_CODES.indexOf(row) + move.down]}/${columns[columns.indexOf(column) + move.right]}`;
  event.currentTarget.closest('table')?.querySelector<HTMLInputElement>(`[name="${name}"]`)?.focus();
};

/** Returns the number of filled cells that lie outside the grid. */
const pasteBlock = (text: string, { row, column, columns, edits }: Props): number => {
  const cells = text
    .replace(/\r?\n$/, '')
    .split(/\r?\n/)
    .flatMap((line, down) =>
      line.split('\t').map((typed, right) => ({
        row: ROW_CODES[ROW_CODES.indexOf(row) + down],
        column: columns[columns.indexOf(column) + right],
        typed: typed.trim().slice(0, MAX_TYPED),
      })),
    );
  edits.type(
    cells.flatMap((one) =>
      one.row && one.column ? [{ row: one.row, column: one.column, typed: one.typed }] : [],
    ),
  );
  return cells.filter((one) => one.typed && !(one.row && one.column)).length;
};

const MAX_TYPED = 40;

export function GridCell({ onOverflow, ...props }: Props & { onOverflow: (count: number) => void }) {
  const { row, column, edits } = props;
  const t = useWords(words);
  const f = useFormat();
  const [isFocused, setIsFocused] = useState(false);
  const edit = edits.byKey.get(keyOf({ row, column }));
  const { value, formula, entered } = edits.figures.figure(row, column);
  const inUnit = (amount: string) =>
    isPercent(row) ? amount : toDecimalString(decimal(amount).div(MONEY_UNITS[edits.unit].millions));
  const isComputed = isTotal(row) && formula !== null && entered === null && !edit;
  const known = isComputed ? value : entered;
  const isTyped = edit && (edit.fault || edit.readings || (isFocused && edit.unit === edits.unit));
  const write = (amount: string) => f.num(inUnit(amount), isPercent(row) ? { decimals: 2 } : {});
  const shown = known === null ? '' : isFocused && !isComputed ? typedOf(inUnit(known)).typed : write(known);
  const differs = formula && value !== null && entered !== null && !isSameAmount(value, entered);
  return (
    <td className="num">
      <input
        name={keyOf({ row, column })}
        aria-label={`${ROWS[row].name[f.lang]}, ${nameColumn(edits.figures.plan, column)[f.lang]}`}
        aria-invalid={Boolean(edit?.fault || edit?.readings)}
        className={edit ? 'changed' : undefined}
        inputMode="decimal"
        autoComplete="off"
        maxLength={MAX_TYPED}
        readOnly={isComputed}
        value={isTyped ? edit.typed : shown}
        placeholder={formula && value !== null ? write(value) : undefined}
        ref={isFocused ? selectText : undefined}
        onFocus={() => setIsFocused(true)}
        onBlur={() => setIsFocused(false)}
        onChange={(event) => edits.type([{ row, column, typed: event.currentTarget.value }])}
        onKeyDown={(event) =>
          event.key === 'Escape' ? edits.undo({ row, column }) : moveFocus(event, props)
        }
        onPaste={(event) => {
          const text = event.clipboardData.getData('text/plain');
          if (!/[\t\n]/.test(text)) return;
          event.preventDefault();
          onOverflow(pasteBlock(text, props));
        }}
      />
      {differs && <div className="small fin-bad">{t('formulaGives', { value: write(value) })}</div>}
    </td>
  );
}

const selectText = (input: HTMLInputElement | null): void => input?.select();
