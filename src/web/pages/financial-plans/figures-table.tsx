import {
  BLOCKS,
  type BlockCode,
  depthOf,
  isPercent,
  nameColumn,
  ROW_CODES,
  ROWS,
  type RowCode,
} from '../../../features/financial-plans/contract.ts';
import { computeAverageGrowth } from '../../../features/financial-plans/rules.ts';
import { useWords } from '../../i18n.ts';
import { TracedNumber } from './traced-number.tsx';
import { useAmounts, usePlan } from './use-plan.ts';
import { words } from './words.ts';

type FrameProps = {
  rows: readonly RowCode[];
  headers: readonly string[];
  cellsOf: (row: RowCode) => React.ReactNode;
  unit: string;
};

/** Rows in their blocks. */
export function BlockTable({ rows, headers, cellsOf, unit }: FrameProps) {
  const t = useWords(words);
  const { lang } = useAmounts();
  const blocks = (Object.keys(BLOCKS) as BlockCode[]).filter((block) =>
    rows.some((row) => ROWS[row].block === block),
  );
  return (
    <div className="card tbl">
      <div className="scroll">
        <table className="data fin-rows fin-all">
          <thead>
            <tr>
              <th>{t('rowIn', { unit })}</th>
              {headers.map((header) => (
                <th key={header} className="num">
                  {header}
                </th>
              ))}
            </tr>
          </thead>
          {blocks.map((block) => (
            <tbody key={block}>
              <tr className="group">
                <th colSpan={headers.length + 1}>{BLOCKS[block][lang]}</th>
              </tr>
              {rows
                .filter((row) => ROWS[row].block === block)
                .map((row) => (
                  <tr key={row} className={isPercent(row) ? undefined : `depth-${depthOf(row)}`}>
                    <td>
                      {ROWS[row].name[lang]}
                      {isPercent(row) && ' (%)'}
                    </td>
                    {cellsOf(row)}
                  </tr>
                ))}
            </tbody>
          ))}
        </table>
      </div>
    </div>
  );
}

/** Rows without a figure are left out. */
export function FiguresTable({
  columns,
  hasGrowth = true,
}: {
  columns: readonly string[];
  hasGrowth?: boolean;
}) {
  const t = useWords(words);
  const { lang, percent } = useAmounts();
  const { plan, figures } = usePlan();
  const rows = ROW_CODES.filter((row) => columns.some((column) => figures.value(row, column) !== null));
  if (rows.length === 0) return <div className="card pad muted">{t('noFiguresHere')}</div>;
  const headers = columns.map((column) => nameColumn(plan, column)[lang]);
  return (
    <BlockTable
      rows={rows}
      unit={t('billion')}
      headers={hasGrowth ? [...headers, t('averageGrowth')] : headers}
      cellsOf={(row) => (
        <>
          {columns.map((column) => (
            <td key={column} className="num">
              <TracedNumber row={row} column={column} />
            </td>
          ))}
          {hasGrowth && <td className="num">{percent(computeAverageGrowth(figures, row))}</td>}
        </>
      )}
    />
  );
}
