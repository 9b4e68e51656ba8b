// The owner units of one year, slowest first, in one table for each denominator.
import { Select } from '@mantine/core';
import { useNavigate } from '@tanstack/react-router';
import { contract } from '../../../features/investment-analysis/contract.ts';
import { Await } from '../../components/states.tsx';
import { useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import { RankingTable } from './ranking-table.tsx';
import { analysisRoute } from './routes.tsx';
import { monthOf, useAmounts } from './use-amounts.ts';
import { words } from './words.ts';

type Props = { year: number; years: readonly number[] };

export function UnitRankings({ year, years }: Props) {
  const t = useWords(words);
  const { billions } = useAmounts();
  const { month: chosen } = analysisRoute.useSearch();
  const query = useRead(
    contract.rankInvestmentUnits,
    { year, ...(chosen && { month: chosen }) },
    { keep: true },
  );
  return (
    <Await query={query}>
      {({ month, latestMonth, rankings, rule, isPartial }) => (
        <>
          <section className="card pad row between">
            <div className="ranking-lead">
              <h2 className="money-lead">{t('whoIsSlow', { year })}</h2>
              <span className="small muted">
                {rankings.length
                  ? t('rankingRule', { minimum: billions(rule.minimumPlan), basis: rule.basis })
                  : t('noRanking', { year })}{' '}
                {rankings.length > 0 && !rule.isConfirmed && (
                  <span className="tag warn">{t('unconfirmed')}</span>
                )}{' '}
                {isPartial && t('ownUnitsOnly')}
              </span>
            </div>
            <CutOff {...{ year, years, month, latestMonth }} />
          </section>
          <div className="rankings">
            {rankings.map((ranking) => (
              <RankingTable key={ranking.base} ranking={ranking} month={monthOf(year, month)} />
            ))}
          </div>
        </>
      )}
    </Await>
  );
}

function CutOff({ year, years, month, latestMonth }: Props & { month: number; latestMonth: number }) {
  const t = useWords(words);
  const navigate = useNavigate({ from: '/investment/analysis' });
  const go = (part: { year?: number; month: number | undefined }) =>
    navigate({ search: (before) => ({ ...before, ...part }), resetScroll: false });
  return (
    <div className="row no-print">
      <Select
        label={t('planYear')}
        w={110}
        allowDeselect={false}
        value={String(year)}
        data={[...new Set([...years, year])].sort().map(String)}
        onChange={(value) => go({ year: Number(value), month: undefined })}
      />
      {latestMonth > 0 && (
        <Select
          label={t('month')}
          w={120}
          allowDeselect={false}
          value={String(month)}
          data={Array.from({ length: latestMonth }, (_, at) => ({
            value: String(at + 1),
            label: monthOf(year, at + 1),
          }))}
          onChange={(value) => go({ month: Number(value) })}
        />
      )}
    </div>
  );
}
