import { Button } from '@mantine/core';
import { useState } from 'react';
import {
  BUDGET_OF,
  type CapitalPlan,
  SOURCE_NAMES,
  type SourceSummary,
} from '../../../features/capital-plans/contract.ts';
import { decimal } from '../../../kernel/decimal.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import { DataTable } from '../../components/data-table.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { useMay } from '../../session.ts';
import { TotalsForm } from './totals-form.tsx';
import { usePlanWords } from './use-plan-words.ts';

/** Without a source: the total. */
type Row = Omit<SourceSummary, 'source'> & Partial<Pick<SourceSummary, 'source'>>;

const totalOf = (sources: readonly SourceSummary[]): Row => {
  const summed = sources.filter(({ source }) => BUDGET_OF[source]);
  const sum = (amount: (row: SourceSummary) => string | null | undefined) =>
    sumAmounts(summed.map((row) => amount(row) ?? '0'));
  const isDecided = summed.some((row) => row.decided);
  return {
    decided: isDecided
      ? {
          assigned: sum((row) => row.decided?.assigned),
          added: sum((row) => row.decided?.added),
          total: sum((row) => row.decided?.total),
        }
      : null,
    allotted: sum((row) => row.allotted),
    programmes: sum((row) => row.programmes),
    // An excess in one source does not use up what another has left.
    undivided: sum((row) => (row.undivided?.startsWith('-') ? '0' : row.undivided)),
    carriedOver: sum((row) => row.carriedOver),
    other: sum((row) => row.other),
  };
};

export function SourcesCard({ plan }: { plan: CapitalPlan }) {
  const { t, money } = usePlanWords();
  const manages = useMay()('investment.manage');
  const [isEditing, setIsEditing] = useState(false);
  const total = totalOf(plan.sources);
  const amounts = { allotted: money(total.allotted), decided: money(total.decided?.total ?? '0') };
  const isComplete = plan.sources.every(
    (row) => !BUDGET_OF[row.source] || decimal(row.undivided ?? row.allotted).isZero(),
  );
  const decided = isComplete ? 'leadComplete' : 'leadDecided';
  const whole = total.decided ? decided : plan.sources.length ? 'leadAllotted' : 'leadEmpty';
  return (
    <div className="card capital-card">
      <div className="row between capital-head">
        <p className="money-lead">{t(plan.isWhole ? whole : 'leadOwn', amounts)}</p>
        {manages && (
          <Button variant="default" className="no-print" onClick={() => setIsEditing(true)}>
            {t('setTotals')}
          </Button>
        )}
      </div>
      {plan.sources.length > 0 && <SourcesTable sources={plan.sources} total={total} />}
      <Dialog opened={isEditing} onClose={() => setIsEditing(false)} title={t('setTotals')} size={640}>
        <TotalsForm plan={plan} onDone={() => setIsEditing(false)} />
      </Dialog>
    </div>
  );
}

function SourcesTable({ sources, total }: { sources: SourceSummary[]; total: Row }) {
  const { t, f, money, cell } = usePlanWords();
  const isApart = ({ source }: Row) => source !== undefined && !BUDGET_OF[source];
  const rows: Row[] = [...sources.filter((row) => !isApart(row)), total, ...sources.filter(isApart)];
  const column = (
    key: 'assigned' | 'added' | 'allotted' | 'carriedOver' | 'otherCapital',
    amount: (row: Row) => string | undefined,
  ) =>
    rows.some((row) => cell(amount(row))) && {
      key,
      head: t(key),
      numeric: true,
      wideOnly: key === 'assigned' || key === 'added',
      cell: (row: Row) => (row.source ? cell(amount(row)) : <b>{cell(amount(row))}</b>),
    };
  const name = (row: Row) => (
    <>
      {row.source ? SOURCE_NAMES[row.source][f.lang] : <b>{t('sum')}</b>}{' '}
      {cell(row.programmes) && (
        <span className="unit capital-part">{t('ofProgrammes', { amount: money(row.programmes) })}</span>
      )}
      {isApart(row) && <span className="unit capital-part">{t('apart')}</span>}
    </>
  );
  const rest = ({ undivided }: Row) =>
    undivided && decimal(undivided).lt(0) ? (
      <span className="tag bad">{t('above', { amount: money(undivided.slice(1)) })}</span>
    ) : (
      cell(undivided)
    );
  return (
    <DataTable
      caption={t('bySource')}
      rows={rows}
      rowKey={(row) => row.source ?? ''}
      columns={[
        { key: 'source', head: t('source'), lead: true, cell: name },
        column('assigned', (row) => row.decided?.assigned),
        column('added', (row) => row.decided?.added),
        column('allotted', (row) => row.allotted),
        rows.some((row) => cell(row.undivided)) && {
          key: 'undivided',
          head: t('undivided'),
          numeric: true,
          cell: rest,
        },
        column('carriedOver', (row) => row.carriedOver),
        column('otherCapital', (row) => row.other),
      ]}
    />
  );
}
