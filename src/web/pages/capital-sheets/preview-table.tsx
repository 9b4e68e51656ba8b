// The person's own table in its own order. Only tinted columns are read.
import { Button, SegmentedControl } from '@mantine/core';
import { useState } from 'react';
import { CAPITAL_KIND_NAMES } from '../../../features/capital-plans/contract.ts';
import {
  type ColumnMeaning,
  isMoneyRole,
  PREVIEW_ROWS,
  type Preview,
  type PreviewRow,
  ROLE_NAMES,
  SCOPE_NAMES,
} from '../../../features/capital-sheets/contract.ts';
import { Dialog } from '../../components/dialog.tsx';
import { useFormat } from '../../format.ts';
import { useLang, useWords } from '../../i18n.ts';
import { ColumnForm } from './column-form.tsx';
import type { View } from './use-preview.ts';
import { words } from './words.ts';

type Column = Preview['columns'][number];
type Props = {
  preview: Preview;
  view: View;
  onView: (view: View) => void;
  onColumn: (letter: string, meaning: ColumnMeaning) => void;
};

const TAGS: Partial<Record<PreviewRow['state'], string>> = {
  new: 'good',
  changed: 'info',
  held: 'warn',
  error: 'bad',
};

const classOf = ({ meaning: { role } }: Column): string =>
  role === 'ignore' ? 'out' : isMoneyRole(role) ? 'in num' : `k-${role}`;

export function PreviewTable({ preview: { columns, rows, rowCount }, view, onView, onColumn }: Props) {
  const t = useWords(words);
  const [edited, setEdited] = useState<Column | null>(null);
  const finish = (letter: string, meaning: ColumnMeaning) => {
    onColumn(letter, meaning);
    setEdited(null);
  };
  return (
    <>
      <Paging {...{ view, onView, rowCount }} />
      <section className="scroll" aria-label={t('yourTable')}>
        <table className="data mirror sheet-table">
          <thead>
            <tr>
              <th className="no">{t('row')}</th>
              {columns.map((column) => (
                <ColumnHead key={column.letter} column={column} onEdit={() => setEdited(column)} />
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <Row key={row.row} row={row} columns={columns} />
            ))}
          </tbody>
        </table>
      </section>
      {rows.length === 0 && <p className="pad muted">{t('noRows')}</p>}
      <Dialog
        opened={edited !== null}
        onClose={() => setEdited(null)}
        title={t('column', { letter: edited?.letter ?? '' })}
      >
        {edited && (
          <ColumnForm
            head={edited.head}
            meaning={edited.meaning}
            onDone={(meaning) => finish(edited.letter, meaning)}
          />
        )}
      </Dialog>
    </>
  );
}

function Paging({ view, onView, rowCount }: Pick<Props, 'view' | 'onView'> & { rowCount: number }) {
  const t = useWords(words);
  const { page, show } = view;
  const pages = Math.ceil(rowCount / PREVIEW_ROWS);
  return (
    <div className="row between sheet-paging">
      <SegmentedControl<View['show']>
        aria-label={t('show')}
        data={(['all', 'changes', 'open'] as const).map((value) => ({ value, label: t(`show_${value}`) }))}
        value={show}
        onChange={(value) => onView({ ...view, show: value, page: 1 })}
      />
      {(pages > 1 || page > 1) && (
        <span className="row">
          <Button variant="default" disabled={page === 1} onClick={() => onView({ ...view, page: page - 1 })}>
            {t('previous')}
          </Button>
          <span className="small muted">{t('pageOf', { page, pages })}</span>
          <Button
            variant="default"
            disabled={page >= pages}
            onClick={() => onView({ ...view, page: page + 1 })}
          >
            {t('next')}
          </Button>
        </span>
      )}
    </div>
  );
}

function ColumnHead({ column, onEdit }: { column: Column; onEdit: () => void }) {
  const t = useWords(words);
  const lang = useLang();
  const { letter, head, meaning, note } = column;
  const { role, source, kind, isProgramme } = meaning;
  const details =
    role === 'ignore' || role === 'totalCost'
      ? []
      : [
          source && SCOPE_NAMES[source][lang],
          kind && CAPITAL_KIND_NAMES[kind][lang],
          isProgramme && t('programme'),
        ];
  return (
    <th className={classOf(column)} scope="col">
      <span className="head-text" title={head}>
        {letter}. {head}
      </span>
      <button type="button" className="sheet-role" onClick={onEdit}>
        <span className="sr">{t('column', { letter })}: </span>
        {ROLE_NAMES[role][lang]}&nbsp;<span aria-hidden="true">▾</span>
      </button>
      <span className="sheet-note">{[...details, note?.[lang]].filter(Boolean).join(', ')}</span>
    </th>
  );
}

function Row({ row: { row, state, note, cells }, columns }: { row: PreviewRow; columns: Column[] }) {
  const t = useWords(words);
  const f = useFormat();
  const isProject = state !== 'heading' && state !== 'left_out';
  const nameAt = Math.max(
    0,
    columns.findIndex(({ meaning }) => meaning.role === 'name'),
  );
  return (
    <tr className={state}>
      <td className="no">{row}</td>
      {columns.map((column, at) => {
        const { text = '', value, before, mark = '' } = cells[at] ?? {};
        const shown = value === undefined || mark === 'asked' ? text : f.num(value);
        return (
          <td
            key={column.letter}
            className={`${classOf(column)} ${mark === 'error' ? 'bad' : mark}${value === undefined ? ' text' : ''}`}
          >
            {before !== undefined && <span className="said">{f.num(before)} →</span>}
            {value !== undefined && (state === 'new' || state === 'changed') ? <b>{shown}</b> : shown}
            {at === nameAt && (isProject || note) && (
              <span className="sheet-note">
                {isProject && <span className={`tag ${TAGS[state] ?? ''}`}>{t(`state_${state}`)}</span>}{' '}
                {note?.[f.lang]}
              </span>
            )}
          </td>
        );
      })}
    </tr>
  );
}
