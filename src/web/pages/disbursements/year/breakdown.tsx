// The year's capital by source, unit, sector or kind.
import { Fragment, useState } from 'react';
import {
  CAPITAL_KIND_NAMES,
  CAPITAL_KINDS,
  SOURCE_NAMES,
} from '../../../../features/capital-plans/contract.ts';
import { BUDGET_NAMES, type Figures, type Summary } from '../../../../features/disbursements/contract.ts';
import type { Lang } from '../../../../kernel/problem.ts';
import { MoneyBar, MoneyLegend } from '../../../components/money-bar.tsx';
import { useWords } from '../../../i18n.ts';
import { isPositive, useMoney } from '../use-money.ts';
import { words } from '../words.ts';
import type { ListFilter } from './project-list.tsx';
import { RateText } from './rate-text.tsx';
import { nameSector } from './sector-name.ts';

const VIEWS = ['source', 'unit', 'sector', 'kind'] as const;
type View = (typeof VIEWS)[number];
type Props = { summary: Summary; onPick: (filter: ListFilter) => void };
type Row = { name: string | null; figures: Figures; filter: ListFilter | null; programmes?: Figures | null };

const SHOWN_ROWS = 8;

const listRows = (summary: Summary, view: Exclude<View, 'kind'>, lang: Lang): Row[] => {
  if (view === 'unit')
    return summary.byUnit.map((figures) => ({ name: figures.name, figures, filter: { unitId: figures.id } }));
  if (view === 'sector')
    return summary.bySector.map(({ sector, ...figures }) => ({
      name: sector && nameSector(sector, lang),
      figures,
      filter: sector ? { sector } : null,
    }));
  return summary.bySource.map(({ source, programmes, ...figures }) => ({
    name: SOURCE_NAMES[source][lang],
    figures,
    programmes,
    filter: { source },
  }));
};

export function Breakdown({ summary, onPick }: Props) {
  const t = useWords(words);
  const [view, setView] = useState<View>('source');
  return (
    <section className="card pad breakdown">
      <div className="row between">
        <h2>{t(`by_${view}`)}</h2>
        <div className="views no-print">
          {VIEWS.map((one) => (
            <button key={one} type="button" aria-pressed={one === view} onClick={() => setView(one)}>
              {t(one)}
            </button>
          ))}
        </div>
      </div>
      {view === 'kind' ? (
        <KindTable byKind={summary.byKind} />
      ) : (
        <RateTable key={view} {...{ summary, view, onPick }} />
      )}
    </section>
  );
}

function RateTable({ summary, view, onPick }: Props & { view: Exclude<View, 'kind'> }) {
  const t = useWords(words);
  const m = useMoney();
  const [showsAll, setShowsAll] = useState(false);
  const rows = listRows(summary, view, m.lang);
  const scale = String(Math.max(0, ...rows.map(({ figures }) => Number(figures.plan))));
  const hidden = showsAll ? 0 : Math.max(0, rows.length - SHOWN_ROWS);
  const { total } = summary;
  return (
    <>
      <table>
        <thead>
          <tr>
            <th scope="col">{t(view)}</th>
            <th scope="col" className="num">
              {t('plan')}
            </th>
            <th scope="col" className="num wide">
              {t('paid')}
            </th>
            <th scope="col" className="wide">
              {t('untilColumn', { day: m.day(summary.paymentEndsOn) })}
            </th>
            <th scope="col" className="num">
              <abbr title={t('againstAssigned')}>{t('rateAssigned')}</abbr>
            </th>
            <th scope="col" className="num">
              <abbr title={t('againstPlan')}>{t('ratePlan')}</abbr>
            </th>
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, rows.length - hidden).map(({ name, figures, filter, programmes }) => (
            <Fragment key={JSON.stringify(filter)}>
              <FigureRow figures={figures} scale={scale}>
                {filter ? (
                  <button type="button" className="linkish" onClick={() => onPick(filter)}>
                    {name}
                  </button>
                ) : (
                  t('noSector')
                )}
              </FigureRow>
              {programmes && (
                <FigureRow figures={programmes} scale={scale} className="subset">
                  {t('ofItProgrammes')}
                </FigureRow>
              )}
            </Fragment>
          ))}
          {hidden > 0 && (
            <tr>
              <td colSpan={6}>
                <button type="button" className="linkish" onClick={() => setShowsAll(true)}>
                  {t('moreRows', { count: hidden })}
                </button>
              </td>
            </tr>
          )}
          {view !== 'source' && total.undivided !== '0' && (
            <tr>
              <th scope="row">{t('undividedRow')}</th>
              <td className="num">{m.billions(total.undivided)}</td>
              <td colSpan={4} />
            </tr>
          )}
          <FigureRow figures={total} className="sum">
            {t('sum')}
          </FigureRow>
        </tbody>
      </table>
      <div className="row between">
        <span className="wide">
          <MoneyLegend paid={t('legendPaid')} planned={t('legendRegistered')} short={t('legendAtRisk')} />
        </span>
        {rows.some(({ figures }) => figures.assignedRate.noRateReason === 'not_assigned') && (
          <span className="small muted">– {t('noRate_not_assigned')}</span>
        )}
      </div>
    </>
  );
}

type RowProps = { figures: Figures; scale?: string; className?: string; children: React.ReactNode };

function FigureRow({ figures, scale, className, children }: RowProps) {
  const m = useMoney();
  return (
    <tr className={className}>
      <th scope="row">{children}</th>
      <td className="num">{m.billions(figures.plan)}</td>
      <td className="num wide">{m.billions(figures.paid)}</td>
      <td className="wide bar-cell">
        {scale && (
          <MoneyBar scale={scale} paid={figures.paid} planned={figures.registered} short={figures.atRisk} />
        )}
      </td>
      <td className="num">
        <RateText rate={figures.assignedRate} />
      </td>
      <td className="num">
        <RateText rate={figures.planRate} />
      </td>
    </tr>
  );
}

function KindTable({ byKind }: Pick<Summary, 'byKind'>) {
  const t = useWords(words);
  const m = useMoney();
  const pair = ({ paid, plan }: { paid: string; plan: string }) =>
    isPositive(plan) ? `${m.billions(paid)} / ${m.billions(plan)}` : '–';
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">{t('paidOfPlan')}</th>
          {Object.values(BUDGET_NAMES).map((name) => (
            <th key={name.en} scope="col" className="num">
              {name[m.lang]}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {CAPITAL_KINDS.map((kind) => (
          <tr key={kind}>
            <th scope="row">{CAPITAL_KIND_NAMES[kind][m.lang]}</th>
            {byKind.cells
              .filter((cell) => cell.kind === kind)
              .map((cell) => (
                <td key={cell.budget} className="num">
                  {pair(cell)}
                </td>
              ))}
          </tr>
        ))}
        <tr className="sum">
          <th scope="row">{t('sumOfProjects')}</th>
          <td colSpan={2} className="num">
            {pair(byKind)}
          </td>
        </tr>
        <tr className="subset">
          <th scope="row">{t('ofItProgrammes')}</th>
          <td colSpan={2} className="num">
            {pair({ paid: byKind.programmePaid, plan: byKind.programmePlan })}
          </td>
        </tr>
      </tbody>
    </table>
  );
}
