import { Button, NativeSelect } from '@mantine/core';
import { useState } from 'react';
import {
  type Cell,
  MONEY_UNITS,
  nameColumn,
  ROW_CODES,
  ROWS,
} from '../../../features/financial-plans/contract.ts';
import { keyOf } from '../../../features/financial-plans/rules.ts';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { BlockTable } from './figures-table.tsx';
import { GridCell } from './grid-cell.tsx';
import { SaveForm } from './save-form.tsx';
import type { Edits, GridUnit } from './use-edits.ts';
import { useAmounts, usePlan } from './use-plan.ts';
import { words } from './words.ts';

type Props = { columns: readonly string[]; edits: Edits; onDone: () => void };

export function EntryGrid({ columns, edits, onDone }: Props) {
  const t = useWords(words);
  const { lang } = useAmounts();
  const { plan } = usePlan();
  const [overflow, setOverflow] = useState(0);
  const isBlocked = edits.faults.length > 0 || edits.conflicts.length > 0 || edits.ambiguous !== undefined;
  const close = () => {
    edits.reset();
    onDone();
  };
  return (
    <>
      <div className="row">
        <NativeSelect
          aria-label={t('unit')}
          value={edits.unit}
          data={(['billion', 'million'] as const).map((value) => ({
            value,
            label: t('enterIn', { unit: MONEY_UNITS[value][lang] }),
          }))}
          onChange={(event) => edits.choose({ unit: event.currentTarget.value as GridUnit })}
        />
        <span className="muted small">{t('gridHelp')}</span>
      </div>
      <BlockTable
        rows={ROW_CODES}
        unit={MONEY_UNITS[edits.unit][lang]}
        headers={columns.map((column) => nameColumn(plan, column)[lang])}
        cellsOf={(row) =>
          columns.map((column) => (
            <GridCell key={column} {...{ row, column, columns, edits }} onOverflow={setOverflow} />
          ))
        }
      />
      <div className="card pad stack tight fin-save">
        {overflow > 0 && (
          <div className="note warn" role="alert">
            {t('overflow', { count: overflow })}
          </div>
        )}
        <Questions edits={edits} />
        <SaveForm
          changes={edits.changes}
          isDisabled={isBlocked}
          onSaved={close}
          actions={
            <Button variant="default" onClick={close}>
              {t(edits.count > 0 ? 'discard' : 'closeGrid')}
            </Button>
          }
        />
      </div>
    </>
  );
}

function Questions({ edits }: { edits: Edits }) {
  const t = useWords(words);
  const f = useFormat();
  const { lang, exact } = useAmounts();
  const { plan } = usePlan();
  const nameOf = ({ row, column }: Cell) => `${ROWS[row].name[lang]}, ${nameColumn(plan, column)[lang]}`;
  const answer = (text: string, onClick: () => void) => (
    <Button key={text} size="compact-sm" variant="default" onClick={onClick}>
      {text}
    </Button>
  );
  return (
    <div className="stack tight fin-questions" aria-live="polite">
      {edits.ambiguous && (
        <div className="ask">
          <span>{t('whichReading', { typed: edits.ambiguous.typed })}</span>
          {edits.ambiguous.readings?.map((reading, at) =>
            answer(at === 0 ? reading : f.num(reading), () => edits.choose({ reading: at === 0 ? 0 : 1 })),
          )}
        </div>
      )}
      {edits.faults.map((edit) => (
        <div key={keyOf(edit)} className="note bad">
          {nameOf(edit)}: “{edit.typed}”. {edit.fault?.[lang]}
        </div>
      ))}
      {edits.conflicts.map((conflict) => (
        <div key={keyOf(conflict)} className="ask">
          <span>{t('conflict', { cell: nameOf(conflict) })}</span>
          {answer(t('keepMine', { value: exact(conflict.row, conflict.value) }), () =>
            edits.overrule(conflict),
          )}
          {answer(t('takeTheirs', { value: exact(conflict.row, conflict.theirs) }), () =>
            edits.undo(conflict),
          )}
        </div>
      ))}
    </div>
  );
}
