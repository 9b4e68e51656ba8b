// Sources or sectors by year. Capital that counts in no rate follows below the total.
import { SegmentedControl } from '@mantine/core';
import { Link, useNavigate } from '@tanstack/react-router';
import { SOURCE_NAMES } from '../../../features/capital-plans/contract.ts';
import type { Money, Trends } from '../../../features/investment-analysis/contract.ts';
import { projectFields } from '../../../features/projects/contract.ts';
import { decimal, toDecimalString } from '../../../kernel/decimal.ts';
import { sumAmounts, toBillions } from '../../../kernel/money.ts';
import type { Lang, Words } from '../../../kernel/problem.ts';
import { MoneyBar } from '../../components/money-bar.tsx';
import { TakeTable } from '../../components/take-table.tsx';
import { type KeyOf, type Say, useLang, useWords } from '../../i18n.ts';
import { analysisRoute } from './routes.tsx';
import { largestOf, useAmounts } from './use-amounts.ts';
import { words } from './words.ts';

type By = 'source' | 'sector';
type Amounts = Pick<Money, 'planned' | 'paid'>;
type Line = { name: string; cells: (Amounts | null)[]; look?: 'total' | 'apart' };

const NAMES: Record<By, Record<string, Words>> = {
  source: SOURCE_NAMES,
  sector: projectFields.sector.options,
};

const linesOf = (
  { years, bySource, bySector }: Trends,
  by: By,
  t: Say<KeyOf<typeof words>>,
  lang: Lang,
): Line[] => {
  const undivided = years.map((one) =>
    by === 'sector' && one.undivided !== '0' ? { planned: one.undivided, paid: '0' } : null,
  );
  const lines: Line[] = [
    ...(by === 'source' ? bySource : bySector).map(({ key, cells }) => ({
      name: NAMES[by][key ?? '']?.[lang] ?? t('noSector'),
      cells,
    })),
    { name: t('undivided'), cells: undivided },
    { name: t('sum'), cells: years, look: 'total' },
    ...(['carriedOver', 'otherCapital', 'ownRevenue'] as const).map(
      (key): Line => ({ name: t(key), cells: years.map((one) => one[key]), look: 'apart' }),
    ),
  ];
  return lines.filter(({ cells }) => cells.some(Boolean));
};

/** Carried-over capital is the rest of an earlier year's plan, so its years are not added up. */
const withSum = (line: Line): Line => {
  const sum = (key: keyof Amounts) => sumAmounts(line.cells.map((cell) => cell?.[key] ?? '0'));
  return {
    ...line,
    cells: [...line.cells, line.look === 'apart' ? null : { planned: sum('planned'), paid: sum('paid') }],
  };
};

export function TrendTable({ trends }: { trends: Trends }) {
  const t = useWords(words);
  const lang = useLang();
  const navigate = useNavigate({ from: '/investment/analysis' });
  const { by = 'source' } = analysisRoute.useSearch();
  const hasSum = trends.years.length > 1;
  const heads = [...trends.years.map(({ year }) => String(year)), ...(hasSum ? [t('allYears')] : [])];
  const lines = linesOf(trends, by, t, lang).map((line) => (hasSum ? withSum(line) : line));
  const isReported = (at: number) => trends.years[at]?.month !== 0;
  const title = t(`title_${by}`);
  return (
    <section className="card tbl" aria-label={title}>
      <div className="row between analysis-head">
        <h2>
          {title} <span className="small muted">{t('cellsWhy')}</span>
        </h2>
        <SegmentedControl
          className="no-print"
          aria-label={t('by')}
          value={by}
          data={(['source', 'sector'] as const).map((value) => ({ value, label: t(value) }))}
          onChange={(value) =>
            navigate({ search: (before) => ({ ...before, by: value as By }), resetScroll: false })
          }
        />
      </div>
      <Matrix
        caption={title}
        corner={t(by)}
        heads={heads}
        lines={lines}
        years={trends.years.length}
        isReported={isReported}
      />
      <div className="analysis-foot">
        <TakeTable
          title={title}
          notes={[
            t(trends.isPartial ? 'underOwn' : 'under'),
            ...(trends.illustrative ? [t('illustrative')] : []),
          ]}
          decimals={1}
          columns={[
            { header: t(by), isFigure: false },
            ...heads.flatMap((head) =>
              [t('planned'), t('paid')].map((what) => ({ header: `${what} ${head}`, isFigure: true })),
            ),
          ]}
          rows={lines.map(({ name, cells }) => [
            name,
            ...cells.flatMap((cell, at) =>
              cell ? [toBillions(cell.planned), isReported(at) ? toBillions(cell.paid) : null] : [null, null],
            ),
          ])}
        />
      </div>
    </section>
  );
}

type MatrixProps = {
  caption: string;
  corner: string;
  heads: string[];
  lines: Line[];
  years: number;
  isReported: (at: number) => boolean;
};

function Matrix({ caption, corner, heads, lines, years, isReported }: MatrixProps) {
  const { billions } = useAmounts();
  const scale = largestOf(
    lines.flatMap(({ cells, look }) =>
      look ? [] : cells.slice(0, years).map((cell) => cell?.planned ?? '0'),
    ),
  );
  return (
    <div className="scroll">
      <table className="data trend-table">
        <caption className="sr">{caption}</caption>
        <thead>
          <tr>
            <th scope="col">{corner}</th>
            {heads.map((head, at) => (
              <th key={head} scope="col" className="num">
                {at < years ? (
                  <Link to="/investment" search={{ year: Number(head) }}>
                    {head}
                  </Link>
                ) : (
                  head
                )}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {lines.map(({ name, cells, look }) => (
            <tr key={name} className={look}>
              <td>{name}</td>
              {cells.map((cell, at) => (
                <td key={heads[at]} className="num">
                  {cell && isReported(at) ? billions(cell.paid) : '–'}
                  {cell && <span className="muted"> / {billions(cell.planned)}</span>}
                  {cell && !look && at < years && (
                    <MoneyBar
                      scale={scale}
                      paid={cell.paid}
                      planned={toDecimalString(decimal(cell.planned).minus(cell.paid))}
                    />
                  )}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
