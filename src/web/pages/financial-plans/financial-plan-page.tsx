// The financial plans of the body: the one that covers the chosen year, or the one named in the address.
import './financial-plans.css';
import { Button } from '@mantine/core';
import { useState } from 'react';
import { contract, lastYearOf, type PlanSummary } from '../../../features/financial-plans/contract.ts';
import { PageHead } from '../../components/page-head.tsx';
import { Await, Empty, Loading } from '../../components/states.tsx';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { useRead } from '../../use-endpoint.ts';
import { useChosenYear, useOverview } from '../../use-overview.ts';
import { InvestmentTabs } from '../investment/investment-tabs.tsx';
import { CreateDialog } from './create-dialog.tsx';
import { PlanView } from './plan-view.tsx';
import { financialPlanRoute } from './routes.tsx';
import { words } from './words.ts';

const choosePlan = (plans: readonly PlanSummary[], year: number | undefined): PlanSummary | undefined => {
  const fiveYear = plans.filter(({ kind }) => kind === 'five_year');
  const covering = fiveYear.find((plan) => year && plan.firstYear <= year && year <= lastYearOf(plan));
  return covering ?? fiveYear[0] ?? plans[0];
};

export function FinancialPlanPage() {
  const search = financialPlanRoute.useSearch();
  const overview = useOverview();
  const year = useChosenYear() ?? overview.data?.year;
  const list = useRead(contract.listFinancialPlans, {});
  const [isCreating, setIsCreating] = useState(false);
  const create = () => setIsCreating(true);
  return (
    <Await query={list}>
      {({ plans }) => {
        if (!search.plan && year === undefined && overview.isPending) return <Loading />;
        const id = search.plan ?? choosePlan(plans, year)?.id;
        return (
          <>
            {id ? (
              <LoadedPlan key={id} id={id} plans={plans} onCreate={create} />
            ) : (
              <NoPlan onCreate={create} />
            )}
            {isCreating && <CreateDialog plans={plans} onClose={() => setIsCreating(false)} />}
          </>
        );
      }}
    </Await>
  );
}

function LoadedPlan({ id, ...others }: { id: string; plans: PlanSummary[]; onCreate: () => void }) {
  const { version } = financialPlanRoute.useSearch();
  const query = useRead(contract.getFinancialPlan, { id, version }, { keep: true });
  return <Await query={query}>{(plan) => <PlanView plan={plan} {...others} />}</Await>;
}

function NoPlan({ onCreate }: { onCreate: () => void }) {
  const t = useWords(words);
  const mayManage = useMay()('finance.manage');
  return (
    <>
      <PageHead title={t('title')} />
      <InvestmentTabs />
      <Empty title={t('noPlan')} actions={mayManage && <Button onClick={onCreate}>{t('create')}</Button>}>
        <span>{t(mayManage ? 'noPlanOffice' : 'noPlanReader')}</span>
      </Empty>
    </>
  );
}
