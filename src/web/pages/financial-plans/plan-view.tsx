import { Link } from '@tanstack/react-router';
import { useMemo, useState } from 'react';
import {
  type FinancialPlan,
  listYears,
  type PlanSummary,
} from '../../../features/financial-plans/contract.ts';
import { computeFigures, findLastDoneYear } from '../../../features/financial-plans/rules.ts';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { InvestmentTabs } from '../investment/investment-tabs.tsx';
import { ChecksView } from './checks-view.tsx';
import { FiguresView } from './figures-view.tsx';
import { ImportView } from './import-view.tsx';
import { Overview } from './overview.tsx';
import { PlanHead } from './plan-head.tsx';
import { financialPlanRoute, VIEWS, type View } from './routes.tsx';
import { TextsView } from './texts-view.tsx';
import { TraceDialog } from './trace-dialog.tsx';
import { PlanContext, type Traced, usePlan } from './use-plan.ts';
import { VersionsView } from './versions-view.tsx';
import { words } from './words.ts';

const PARTS: Record<View, () => React.ReactNode> = {
  overview: Overview,
  figures: FiguresView,
  checks: ChecksView,
  texts: TextsView,
  import: ImportView,
  versions: VersionsView,
};

type Props = { plan: FinancialPlan; plans: PlanSummary[]; onCreate: () => void };

export function PlanView({ plan, plans, onCreate }: Props) {
  const t = useWords(words);
  const search = financialPlanRoute.useSearch();
  const isLatest = plan.shownVersion === plan.version;
  const may = useMay();
  const mayEdit = may('finance.manage') && isLatest;
  const [traced, setTraced] = useState<Traced | null>(null);
  const figures = useMemo(() => computeFigures(plan, plan.values), [plan]);
  const afterYear =
    [plan.firstYear - 1, ...listYears(plan)].find((year) => year === search.after) ??
    findLastDoneYear(figures);
  const views = VIEWS.filter(
    (view) => (view !== 'import' || mayEdit) && (view !== 'versions' || may('finance.drafts')),
  );
  const view = views.find((one) => one === search.view) ?? 'overview';
  const Part = PARTS[view];
  return (
    <PlanContext value={{ plan, figures, afterYear, mayEdit, trace: setTraced }}>
      <PlanHead plans={plans} onCreate={onCreate} isMain={view === 'overview'} />
      <InvestmentTabs />
      <ViewTabs views={views} current={view} />
      <div className="stack fin">
        {!isLatest && (
          <div className="ask">
            <span>{t('earlierVersion', { version: plan.shownVersion })}</span>
            <Link from={financialPlanRoute.fullPath} search={(old) => ({ ...old, version: undefined })}>
              {t('toLatest', { version: plan.version })}
            </Link>
          </div>
        )}
        <Part />
      </div>
      {traced && <TraceDialog start={traced} onClose={() => setTraced(null)} />}
    </PlanContext>
  );
}

function ViewTabs({ views, current }: { views: readonly View[]; current: View }) {
  const t = useWords(words);
  const navigate = financialPlanRoute.useNavigate();
  const count = usePlan().plan.checks.flatMap(({ findings }) => findings).length;
  return (
    <nav className="fin-tabs no-print" aria-label={t('parts')}>
      {views.map((view) => (
        <button
          key={view}
          type="button"
          aria-current={view === current ? 'page' : undefined}
          onClick={() => navigate({ search: (old) => ({ ...old, view }) })}
        >
          {t(`view_${view}`)} {view === 'checks' && count > 0 && <span className="tag bad">{count}</span>}
        </button>
      ))}
    </nav>
  );
}
