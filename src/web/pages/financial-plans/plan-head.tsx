import { Button, Menu } from '@mantine/core';
import { useState } from 'react';
import { contract, namePlan, type PlanSummary } from '../../../features/financial-plans/contract.ts';
import { findProcedure } from '../../../features/financial-plans/rules.ts';
import { addressOf } from '../../client.ts';
import { PageHead } from '../../components/page-head.tsx';
import { useLang, useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { ReportDialog } from './report-dialog.tsx';
import { financialPlanRoute } from './routes.tsx';
import { usePlan } from './use-plan.ts';
import { words } from './words.ts';

type MenuProps = { plans: readonly PlanSummary[]; onCreate: () => void };

/** `isMain`: the report is the next step, because the page has no form of its own. */
export function PlanHead({ isMain, ...menu }: MenuProps & { isMain: boolean }) {
  const t = useWords(words);
  const lang = useLang();
  const { plan } = usePlan();
  const [isReporting, setIsReporting] = useState(false);
  const basis = findProcedure(plan)?.basis;
  const workbook = addressOf(contract.downloadFinancialWorkbook, { id: plan.id, version: plan.shownVersion });
  return (
    <>
      <PageHead
        title={namePlan(plan)[lang]}
        under={
          <>
            {plan.shownVersion > 0 ? t('under', { version: plan.shownVersion }) : t('noFigures')}
            {basis && `, ${t('madeUnder', { basis })}`}{' '}
            {plan.isDraft && <span className="tag warn">{t('draft')}</span>}
            {plan.illustrative && <span className="ill">{t('illustrative')}</span>}
          </>
        }
        actions={
          <>
            <PlanMenu {...menu} />
            <Button component="a" variant="default" href={workbook} download>
              {t('export')}
            </Button>
            {plan.values.length > 0 && (
              <Button variant={isMain ? 'filled' : 'default'} onClick={() => setIsReporting(true)}>
                {t('report')}
              </Button>
            )}
          </>
        }
      />
      {isReporting && <ReportDialog onClose={() => setIsReporting(false)} />}
    </>
  );
}

function PlanMenu({ plans, onCreate }: MenuProps) {
  const t = useWords(words);
  const lang = useLang();
  const navigate = financialPlanRoute.useNavigate();
  const { plan } = usePlan();
  const mayManage = useMay()('finance.manage');
  const others = plans.filter(({ id }) => id !== plan.id);
  if (others.length === 0 && !mayManage) return null;
  return (
    <Menu position="bottom-end">
      <Menu.Target>
        <Button variant="default">{t('otherPlans')} ▾</Button>
      </Menu.Target>
      <Menu.Dropdown>
        {others.map((other) => (
          <Menu.Item key={other.id} onClick={() => navigate({ search: { plan: other.id } })}>
            {namePlan(other)[lang]} {other.isDraft && <span className="tag warn">{t('draft')}</span>}
          </Menu.Item>
        ))}
        {mayManage && <Menu.Item onClick={onCreate}>{t('create')}…</Menu.Item>}
      </Menu.Dropdown>
    </Menu>
  );
}
