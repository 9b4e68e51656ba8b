// The current figures, newest period first, each with its origin and a link to its versions.
import { Button } from '@mantine/core';
import { useState } from 'react';
import type { Value } from '../../../features/indicators/contract.ts';
import { DataTable } from '../../components/data-table.tsx';
import { Ill } from '../../components/num.tsx';
import { FigureSource } from '../../components/source-link.tsx';
import { sortText } from '../../figure-words.ts';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { words as shared } from '../../words.ts';
import type { IndicatorData } from './indicator-page.tsx';
import { ValueNumber } from './value-number.tsx';
import { ValueWarnings } from './value-warnings.tsx';
import { words } from './words.ts';

/** Limits the initial rows, because years of monthly figures would push the rest of the page out of reach. */
const SHOWN = 12;

type Props = {
  data: IndicatorData;
  onHistory: (period: string) => void;
  onCorrect?: (value: Value) => void;
};

export function ValueTable({ data, onHistory, onCorrect }: Props) {
  const t = useWords(words);
  const s = useWords(shared);
  const f = useFormat();
  const [isWhole, setWhole] = useState(false);
  const isLong = data.values.length > SHOWN + 3;
  return (
    <div>
      <DataTable
        caption={t('values')}
        rows={isLong && !isWhole ? data.values.slice(0, SHOWN) : data.values}
        rowKey={(value) => value.id}
        columns={[
          {
            key: 'period',
            head: s('period'),
            lead: true,
            cell: (value) => <span className="nowrap">{f.period(value.period)}</span>,
          },
          {
            key: 'value',
            head: s('value'),
            numeric: true,
            cell: (value) => (
              <span>
                <ValueNumber value={value} indicator={data} />
                {value.illustrative && <Ill />}
                {value.warnings.length > 0 && <ValueWarnings value={value} />}
              </span>
            ),
          },
          {
            key: 'kind',
            head: t('kind'),
            cell: (value) => <span className="small">{sortText(value, f.lang)}</span>,
          },
          {
            key: 'source',
            head: s('source'),
            cell: (value) => (
              <span className="small">
                <FigureSource figure={value} />
              </span>
            ),
          },
          {
            key: 'reported',
            head: t('reported'),
            wideOnly: true,
            cell: (value) => <span className="small muted nowrap">{f.day(value.reportedAt)}</span>,
          },
          {
            key: 'version',
            head: s('version'),
            cell: (value) => (
              <span className="row small" style={{ gap: '2px 10px' }}>
                <button type="button" className="linkish" onClick={() => onHistory(value.period)}>
                  {value.version} · {t('history').toLowerCase()}
                </button>
                {onCorrect && (
                  <button type="button" className="linkish no-print" onClick={() => onCorrect(value)}>
                    {t('correct')}
                  </button>
                )}
              </span>
            ),
          },
        ]}
      />
      {isLong && !isWhole && (
        <Button variant="subtle" onClick={() => setWhole(true)}>
          {t('allPeriods', { count: data.values.length })}
        </Button>
      )}
    </div>
  );
}
