import { Link } from '@tanstack/react-router';
import { useEffect, useRef, useState } from 'react';
import { type CapitalPlan, contract } from '../../../features/capital-plans/contract.ts';
import { isDivided } from '../../../features/capital-plans/rules.ts';
import { useRead } from '../../use-endpoint.ts';
import { CalendarCard } from './calendar-card.tsx';
import { FindingsView } from './findings-view.tsx';
import { LinesView } from './lines-view.tsx';
import { MediumTermView } from './medium-term-view.tsx';
import { capitalPlansRoute, type PlanSearch } from './routes.tsx';
import { TransfersView } from './transfers-view.tsx';
import { UnpaidView } from './unpaid-view.tsx';
import { usePlanWords } from './use-plan-words.ts';
import { VersionsView } from './versions-view.tsx';

type View = NonNullable<PlanSearch['view']>;

const VIEWS: Record<CapitalPlan['kind'], readonly View[]> = {
  yearly: ['lines', 'findings', 'transfers', 'unpaid', 'versions', 'calendar'],
  medium_term: ['projects', 'lines', 'findings', 'transfers', 'versions', 'calendar'],
};

export function PlanViews({ plan }: { plan: CapitalPlan }) {
  const { t, f } = usePlanWords();
  const { id, kind } = plan;
  const asked = capitalPlansRoute.useSearch().view;
  const view =
    VIEWS[kind].find((one) => one === asked) ??
    (kind === 'medium_term' && plan.lineCount ? 'projects' : 'lines');
  const nav = useRef<HTMLElement>(null);
  // A link to a view, such as that of a notice, would otherwise open with the view below the window.
  const [isLinked] = useState(asked !== undefined);
  useEffect(() => {
    if (isLinked) nav.current?.scrollIntoView();
  }, [isLinked]);
  const steps = useRead(contract.listCapitalSteps, { id }).data?.steps;
  const checks = useRead(contract.listCapitalFindings, { id, page: 1 }).data?.checks ?? [];
  const transfers = useRead(contract.listTransfers, { id }).data?.transfers ?? [];
  const open: Partial<Record<View, number>> = {
    findings: checks.reduce((sum, check) => sum + check.open, 0),
    transfers: transfers.filter(({ state }) => state === 'proposed').length,
  };
  return (
    <>
      <nav ref={nav} className="capital-views no-print" aria-label={t('views')}>
        {VIEWS[kind].map((one) => (
          <Link
            key={one}
            to="/investment/plans"
            search={{ plan: kind, view: one }}
            resetScroll={false}
            aria-current={one === view ? 'page' : undefined}
          >
            {t(`view_${one}`)}{' '}
            {Boolean(open[one]) && <span className="tag warn">{f.num(String(open[one]))}</span>}
          </Link>
        ))}
      </nav>
      {view === 'projects' && <MediumTermView plan={plan} />}
      {view === 'lines' && <LinesView plan={plan} />}
      {view === 'findings' && <FindingsView plan={plan} />}
      {view === 'transfers' && <TransfersView plan={plan} />}
      {view === 'unpaid' && <UnpaidView plan={plan} />}
      {view === 'versions' && <VersionsView plan={plan} />}
      {view === 'calendar' && steps && (
        <CalendarCard plan={plan} progress={{ steps, isDivided: isDivided(plan) }} />
      )}
    </>
  );
}
