// The disbursement of a year: one picture, then where it is slow and what can be done, then all projects.
import { NativeSelect } from '@mantine/core';
import { useNavigate } from '@tanstack/react-router';
import { useRef, useState } from 'react';
import { contract, type Reconciliation, type Summary } from '../../../../features/disbursements/contract.ts';
import { formatMonth, lastBegunMonth, MONTHS } from '../../../../features/disbursements/rules.ts';
import { localDay } from '../../../../kernel/format.ts';
import { LinkButton } from '../../../components/link-button.tsx';
import { PageHead } from '../../../components/page-head.tsx';
import { Await, Empty } from '../../../components/states.tsx';
import { useWords } from '../../../i18n.ts';
import { useMay, useMe } from '../../../session.ts';
import { useRead } from '../../../use-endpoint.ts';
import { words as shared } from '../../../words.ts';
import { SheetsMenu } from '../../capital-sheets/sheets-menu.tsx';
import { InvestmentTabs } from '../../investment/investment-tabs.tsx';
import { ReportButton } from '../../investment-reports/report-button.tsx';
import { NoPlan, OtherYears, WithYear } from '../plan-year.tsx';
import { disbursementRoute } from '../routes.tsx';
import { useMoney } from '../use-money.ts';
import { words } from '../words.ts';
import { Breakdown } from './breakdown.tsx';
import { MonthChart } from './month-chart.tsx';
import { MoveProposals } from './move-proposals.tsx';
import { PaymentPicture } from './payment-picture.tsx';
import { type ListFilter, ProjectList } from './project-list.tsx';
import { Discrepancies, ReconciliationCard } from './reconciliation-card.tsx';
import { SlowProjects } from './slow-projects.tsx';
import '../disbursements.css';

export function DisbursementPage() {
  return <WithYear>{(year) => <Year key={year} year={year} />}</WithYear>;
}

const hasFigures = ({ planId, isPartial, counts }: Summary): boolean =>
  planId !== null && (!isPartial || counts.projects > 0);

function Year({ year }: { year: number }) {
  const t = useWords(words);
  const may = useMay();
  const { month } = disbursementRoute.useSearch();
  const cutOff = { year, ...(month && { month }) };
  const query = useRead(contract.getDisbursementSummary, cutOff, { keep: true });
  const reconciliation = useRead(contract.getDisbursementReconciliation, cutOff);
  const summary = query.data && hasFigures(query.data) ? query.data : null;
  const empty = query.data?.planId ? <NoneVisible year={year} /> : <NoPlan year={year} />;
  return (
    <>
      <PageHead
        title={t('title', { year })}
        under={summary && <Subtitle summary={summary} reconciliation={reconciliation.data} />}
        actions={
          summary && (
            <>
              <CutOffSelect summary={summary} />
              <SheetsMenu year={year} month={summary.month} />
              {may('investment.report') && (
                <LinkButton to="/investment/report" variant="default">
                  {t('enter')}
                </LinkButton>
              )}
              {summary.month > 0 && <ReportButton year={year} month={summary.month} />}
            </>
          )
        }
      />
      <InvestmentTabs />
      <Await query={query} isEmpty={() => !summary} empty={empty}>
        {(data) => (
          <div className="stack">
            <Sections summary={data} discrepancies={reconciliation.data?.discrepancies ?? []} />
            {!data.isPartial && data.month > 0 && (
              <Await query={reconciliation}>
                {(one) => <ReconciliationCard summary={data} reconciliation={one} />}
              </Await>
            )}
            <OtherYears year={year} />
          </div>
        )}
      </Await>
    </>
  );
}

function NoneVisible({ year }: { year: number }) {
  const t = useWords(words);
  const { slug } = useMe().body;
  return (
    <Empty
      title={t('noneVisible', { year })}
      actions={<a href={`/cong-khai/${slug}/du-an`}>{t('seePublic')}</a>}
    >
      {t('noneVisibleWhy')}
    </Empty>
  );
}

function Sections({ summary, discrepancies }: { summary: Summary } & Pick<Reconciliation, 'discrepancies'>) {
  const [filter, setFilter] = useState<ListFilter>({});
  const list = useRef<HTMLHeadingElement>(null);
  const showInList = (next: ListFilter) => {
    setFilter(next);
    list.current?.focus({ preventScroll: true });
    list.current?.scrollIntoView();
  };
  return (
    <>
      <Discrepancies discrepancies={discrepancies} />
      <PaymentPicture summary={summary} />
      <div className="disbursement-pair">
        <Breakdown summary={summary} onPick={showInList} />
        <MonthChart summary={summary} />
      </div>
      {summary.month > 0 && <SlowProjects summary={summary} onPick={showInList} />}
      {!summary.isPartial && summary.month > 0 && summary.month >= summary.latestMonth && (
        <MoveProposals summary={summary} />
      )}
      <ProjectList summary={summary} filter={filter} onFilter={setFilter} headingRef={list} />
    </>
  );
}

function Subtitle({
  summary,
  reconciliation,
}: {
  summary: Summary;
  reconciliation: Reconciliation | undefined;
}) {
  const t = useWords(words);
  const common = useWords(shared);
  const m = useMoney();
  const isPublished = reconciliation?.publications.some(
    (one) => one.month === summary.month && !one.reopenedAt,
  );
  const state = summary.isPartial || !summary.month ? undefined : reconciliation?.state;
  return (
    <>
      {t(summary.isPartial ? 'underPartial' : 'under', { count: summary.counts.projects })}
      {' · '}
      {summary.month ? t('figuresUntil', { day: m.day(summary.cutOffOn) }) : t('nothingReported')}
      {state && ' · '}
      {state && (
        <a href="#reconciliation" className={`nowrap sums-${state}`}>
          {t(`state_${state}`)}
        </a>
      )}{' '}
      {isPublished && <span className="tag good">{t('published')}</span>}
      {summary.illustrative && <span className="ill">{common('illustrative')}</span>}
    </>
  );
}

function CutOffSelect({ summary: { year, month, latestMonth } }: { summary: Summary }) {
  const t = useWords(words);
  const navigate = useNavigate();
  const last = Math.max(month, latestMonth, lastBegunMonth(year, localDay(new Date().toISOString())));
  if (!last) return null;
  const months = MONTHS.slice(0, last).map((one) => ({
    value: String(one),
    label: t('untilMonth', { month: formatMonth(year, one) }),
  }));
  return (
    <NativeSelect
      aria-label={t('cutOff')}
      data={month ? months : [{ value: '0', label: t('cutOff') }, ...months]}
      value={String(month)}
      onChange={(event) =>
        navigate({ to: '/investment', search: { month: Number(event.currentTarget.value) } })
      }
    />
  );
}
