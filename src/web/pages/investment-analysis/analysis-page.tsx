// Public investment over the years, and the units that are slow among those of their kind.
import './analysis.css';
import { Select } from '@mantine/core';
import { useNavigate } from '@tanstack/react-router';
import { contract } from '../../../features/investment-analysis/contract.ts';
import { LinkButton } from '../../components/link-button.tsx';
import { Ill } from '../../components/num.tsx';
import { PageHead } from '../../components/page-head.tsx';
import { Await, Empty } from '../../components/states.tsx';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { useRead } from '../../use-endpoint.ts';
import { useChosenYear } from '../../use-overview.ts';
import { InvestmentTabs } from '../investment/investment-tabs.tsx';
import { analysisRoute } from './routes.tsx';
import { TrendTable } from './trend-table.tsx';
import { UnitRankings } from './unit-rankings.tsx';
import { words } from './words.ts';
import { YearBars } from './year-bars.tsx';

export function AnalysisPage() {
  const t = useWords(words);
  const manages = useMay()('investment.manage');
  const { from, to } = analysisRoute.useSearch();
  const year = useChosenYear();
  const query = useRead(
    contract.getInvestmentTrends,
    { ...(from && { from }), ...(to && { to }) },
    { keep: true },
  );
  return (
    <>
      <PageHead
        title={t('title')}
        under={
          <>
            {t(query.data?.isPartial ? 'underOwn' : 'under')} {query.data?.illustrative && <Ill />}
          </>
        }
        actions={
          manages && (
            <LinkButton to="/investment/indicators" variant="default">
              {t('joinTitle')}
            </LinkButton>
          )
        }
      />
      <InvestmentTabs />
      <Await
        query={query}
        isEmpty={({ planYears }) => planYears.length === 0}
        empty={<Empty title={t('none')}>{t('noneWhy')}</Empty>}
      >
        {(trends) => (
          <div className="stack">
            <YearBars trends={trends} range={<YearRange years={trends.planYears} />} />
            {trends.bySource.length > 0 && <TrendTable trends={trends} />}
            <UnitRankings
              years={trends.planYears}
              year={
                year ?? trends.years.findLast(({ month }) => month > 0)?.year ?? Math.max(...trends.planYears)
              }
            />
          </div>
        )}
      </Await>
    </>
  );
}

function YearRange({ years }: { years: readonly number[] }) {
  const t = useWords(words);
  const navigate = useNavigate({ from: '/investment/analysis' });
  const { from = Math.min(...years), to = Math.max(...years) } = analysisRoute.useSearch();
  if (years.length < 2) return null;
  const select = (name: 'from' | 'to', value: number, choices: readonly number[]) => (
    <Select
      label={t(name)}
      w={100}
      allowDeselect={false}
      value={String(value)}
      data={choices.map(String)}
      onChange={(chosen) => navigate({ search: (before) => ({ ...before, [name]: Number(chosen) }) })}
    />
  );
  return (
    <div className="row no-print">
      {select(
        'from',
        from,
        years.filter((year) => year <= to),
      )}
      {select(
        'to',
        to,
        years.filter((year) => year >= from),
      )}
    </div>
  );
}
