// All rows for a group of columns, to read or to enter.
import { Button } from '@mantine/core';
import { useState } from 'react';
import {
  columnOf,
  listColumns,
  listYears,
  type PlanPeriod,
  readColumn,
} from '../../../features/financial-plans/contract.ts';
import { useWords } from '../../i18n.ts';
import { EntryGrid } from './entry-grid.tsx';
import { FiguresTable } from './figures-table.tsx';
import { useEdits } from './use-edits.ts';
import { usePlan } from './use-plan.ts';
import { words } from './words.ts';

/** `group`: "frame", "previous" or a year. */
const listColumnsOf = (plan: PlanPeriod, group: string): string[] => {
  const all = listColumns(plan);
  if (plan.kind === 'three_year') return all;
  if (group === 'frame') return ['frame', ...listYears(plan).map((year) => columnOf(year, 'plan'))];
  if (group === 'previous') return all.slice(0, all.indexOf('frame') + 1);
  return all.filter((column) => String(readColumn(column)?.year) === group);
};

export function FiguresView() {
  const t = useWords(words);
  const { plan, mayEdit } = usePlan();
  const edits = useEdits();
  const [group, setGroup] = useState('frame');
  const [isEntering, setIsEntering] = useState(plan.values.length === 0 || edits.count > 0);
  const groups = plan.kind === 'five_year' ? ['frame', 'previous', ...listYears(plan).map(String)] : [];
  const columns = listColumnsOf(plan, group);
  const isGrid = mayEdit && isEntering;
  return (
    <>
      <div className="row between no-print">
        <div className="row">
          {groups.map((one) => (
            <button
              key={one}
              type="button"
              className={one === group ? 'pick on' : 'pick'}
              aria-pressed={one === group}
              onClick={() => setGroup(one)}
            >
              {one === 'frame' || one === 'previous' ? t(`group_${one}`) : one}
            </button>
          ))}
        </div>
        {mayEdit && !isEntering && <Button onClick={() => setIsEntering(true)}>{t('enter')}</Button>}
      </div>
      {isGrid ? (
        <EntryGrid columns={columns} edits={edits} onDone={() => setIsEntering(false)} />
      ) : (
        <FiguresTable columns={columns} hasGrowth={group === 'frame'} />
      )}
    </>
  );
}
