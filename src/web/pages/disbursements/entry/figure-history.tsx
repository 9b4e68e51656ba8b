import { Link } from '@tanstack/react-router';
import { contract, type EntryLine } from '../../../../features/disbursements/contract.ts';
import { formatMonth } from '../../../../features/disbursements/rules.ts';
import type { ResponseOf } from '../../../../kernel/endpoint.ts';
import { type Column, DataTable } from '../../../components/data-table.tsx';
import { Await } from '../../../components/states.tsx';
import { useFormat } from '../../../format.ts';
import { useWords } from '../../../i18n.ts';
import { useRead } from '../../../use-endpoint.ts';
import { nameCapital } from './grid.tsx';
import { type Notation, showAmount } from './typed-amounts.ts';
import { FIELDS } from './use-figure-draft.ts';
import { words } from './words.ts';

type Version = ResponseOf<typeof contract.listDisbursementVersions>['versions'][number];

export function FigureHistory({
  year,
  line,
  notation,
}: {
  year: number;
  line: EntryLine;
  notation: Notation;
}) {
  const t = useWords(words);
  const f = useFormat();
  const query = useRead(contract.listDisbursementVersions, { id: line.id });
  const columns: Column<Version>[] = [
    {
      key: 'month',
      head: t('month'),
      lead: true,
      cell: ({ month, isCurrent }) => (
        <>
          {formatMonth(year, month)} {!isCurrent && <span className="tag">{t('replaced')}</span>}
        </>
      ),
    },
    ...FIELDS.map((field) => ({
      key: field,
      head: t(field),
      numeric: true,
      cell: (one: Version) => showAmount(one[field], notation),
    })),
    {
      key: 'author',
      head: t('reportedBy'),
      cell: ({ reportedBy, reportedAt, reason, document }) => (
        <div>
          {reportedBy ?? 'Plenum'}, {f.instant(reportedAt)}
          {reason && <div className="small muted">{reason}</div>}
          {document && (
            <Link to="/documents/$id" params={{ id: document.id }} className="small">
              <div>{document.title}</div>
            </Link>
          )}
        </div>
      ),
    },
  ];
  return (
    <>
      <p className="muted">
        {nameCapital(line, f.lang)} · {t(`unit_${notation.unit}`)}
      </p>
      <Await query={query}>
        {({ versions }) => (
          <DataTable
            caption={t('history')}
            columns={columns}
            rows={versions}
            rowKey={({ month, version }) => `${month} ${version}`}
          />
        )}
      </Await>
    </>
  );
}
