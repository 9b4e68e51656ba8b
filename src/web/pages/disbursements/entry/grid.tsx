// What both grids share: cells that are walked with the keyboard and filled by pasting, and the bar that saves them.
import { Button } from '@mantine/core';
import { useId } from 'react';
import {
  CAPITAL_KIND_NAMES,
  NATIONAL_PROGRAMME_NAMES,
  SOURCE_NAMES,
} from '../../../../features/capital-plans/contract.ts';
import type { EntryLine, EntrySheet } from '../../../../features/disbursements/contract.ts';
import type { Lang } from '../../../../kernel/problem.ts';
import { ErrorBox } from '../../../components/states.tsx';
import { toast } from '../../../components/undo-toast.tsx';
import { useFormat } from '../../../format.ts';
import { say, useWords } from '../../../i18n.ts';
import { type Notation, readAmount, splitPasted } from './typed-amounts.ts';
import { words } from './words.ts';

export type GridProps = {
  year: number;
  sheet: EntrySheet;
  notation: Notation;
  onReading: (reading: Notation['reading']) => void;
};

export const nameCapital = ({ source, kind, programme }: EntryLine, lang: Lang): string =>
  [
    SOURCE_NAMES[source],
    kind !== 'current' && CAPITAL_KIND_NAMES[kind],
    programme && NATIONAL_PROGRAMME_NAMES[programme],
  ]
    .flatMap((name) => (name ? name[lang] : []))
    .join(' · ');

/** Enter and the vertical arrows move to the next cell of the column that can be changed. */
const moveFocus = (event: React.KeyboardEvent<HTMLInputElement>, column: number): void => {
  const step = { ArrowDown: 1, ArrowUp: -1, Enter: event.shiftKey ? -1 : 1 }[event.key];
  if (!step) return;
  event.preventDefault();
  const table = event.currentTarget.closest('table');
  const cells = [
    ...(table?.querySelectorAll<HTMLInputElement>(`input[data-column="${column}"]:not([readonly])`) ?? []),
  ];
  cells[cells.indexOf(event.currentTarget) + step]?.focus();
};

type CellProps = {
  label: string;
  column: number;
  value: string;
  isChanged: boolean;
  isReadOnly: boolean;
  error: string | undefined;
  hint?: string | undefined;
  /** The figure that stays when the cell is left empty. */
  placeholder?: string | undefined;
  /** The typed text as a block of one cell, or a pasted block that begins at this cell. */
  onFill: (block: string[][]) => void;
};

export function AmountCell(props: CellProps) {
  const { label, column, value, isChanged, isReadOnly, error, hint, placeholder, onFill } = props;
  const id = useId();
  const paste = (event: React.ClipboardEvent) => {
    const text = event.clipboardData.getData('text/plain');
    if (isReadOnly || !/[\t\n]/.test(text)) return;
    event.preventDefault();
    onFill(splitPasted(text));
  };
  return (
    <>
      <input
        className={isChanged ? 'amount-cell changed' : 'amount-cell'}
        inputMode="decimal"
        enterKeyHint="next"
        autoComplete="off"
        maxLength={40}
        aria-label={label}
        aria-invalid={error ? true : undefined}
        aria-describedby={error || hint ? id : undefined}
        data-column={column}
        readOnly={isReadOnly}
        value={value}
        placeholder={placeholder}
        onChange={(event) => onFill([[event.currentTarget.value]])}
        onFocus={(event) => event.currentTarget.select()}
        onKeyDown={(event) => moveFocus(event, column)}
        onPaste={paste}
      />
      {(error || hint) && (
        <small id={id} className={error ? 'cell-error' : undefined}>
          {error || hint}
        </small>
      )}
    </>
  );
}

export type Placed = { line: EntryLine; column: number; text: string };

/** The cells of a block that fall on cells that can be changed; the person is notified of the others. */
export const placeBlock = (
  block: readonly string[][],
  linesFrom: readonly EntryLine[],
  firstColumn: number,
  mayChange: (line: EntryLine, column: number) => boolean,
): Placed[] => {
  const isTyped = block.length === 1 && block[0]?.length === 1;
  const cells = block
    .flatMap((row, down) =>
      row.map((text, across) => ({ line: linesFrom[down], column: firstColumn + across, text })),
    )
    .filter(({ text }) => isTyped || text.trim());
  const placed = cells.flatMap(({ line, ...cell }) =>
    line && mayChange(line, cell.column) ? { line, ...cell } : [],
  );
  if (placed.length < cells.length) toast(say(words, 'notPlaced', { count: cells.length - placed.length }));
  return placed;
};

type BarProps = Pick<GridProps, 'notation' | 'onReading'> & {
  /** All typed amounts, also those of lines that are not shown. */
  texts: readonly string[];
  changedLines: number;
  /** The names of changed lines that have an error and are not shown. */
  hiddenFaults: readonly string[];
  status: string;
  error: unknown;
  isSaving: boolean;
  onSave: () => void;
  onDiscard: () => void;
};

export function SaveBar({
  texts,
  notation,
  onReading,
  changedLines,
  hiddenFaults,
  status,
  ...props
}: BarProps) {
  const t = useWords(words);
  const f = useFormat();
  const [question] = texts.flatMap((text) => {
    const read = readAmount(text, { ...notation, reading: null });
    return read.fault === 'ambiguous' ? { text, readings: read.readings } : [];
  });
  return (
    <div className="save-bar no-print">
      {question && (
        <div className={notation.reading ? 'row small muted' : 'ask'}>
          <span>{t('whichNumber', { typed: question.text.trim() })}</span>
          {(['whole', 'fraction'] as const).map((reading, at) => (
            <button
              key={reading}
              type="button"
              className={notation.reading === reading ? 'pick on' : 'pick'}
              aria-pressed={notation.reading === reading}
              onClick={() => onReading(reading)}
            >
              {f.num(question.readings[at] ?? '0').replace(at ? '' : /\D/, '')} {t(`unit_${notation.unit}`)}
            </button>
          ))}
        </div>
      )}
      <ErrorBox error={props.error} />
      {hiddenFaults.length > 0 && (
        <div className="note bad">{t('hiddenFaults', { names: hiddenFaults.slice(0, 5).join('; ') })}</div>
      )}
      <div className="row">
        <Button disabled={changedLines === 0} loading={props.isSaving} onClick={props.onSave}>
          {changedLines ? t('saveLines', { count: changedLines }) : t('save')}
        </Button>
        {changedLines > 0 && (
          <Button variant="default" onClick={props.onDiscard}>
            {t('discard')}
          </Button>
        )}
        <span role="status" className="muted">
          {status}
        </span>
      </div>
    </div>
  );
}

/** After the errors have been rendered. */
export const focusFirstError = (): void => {
  setTimeout(() => document.querySelector<HTMLElement>('.amount-grid [aria-invalid="true"]')?.focus());
};
