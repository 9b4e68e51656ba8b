import { createRoute, lazyRouteComponent, redirect } from '@tanstack/react-router';
import { z } from 'zod';
import { shellRoute } from '../../shell-route.tsx';

export const VIEWS = ['overview', 'figures', 'checks', 'texts', 'import', 'versions'] as const;
export type View = (typeof VIEWS)[number];

const Search = z.object({
  plan: z.string().optional().catch(undefined),
  view: z.enum(VIEWS).optional().catch(undefined),
  version: z.number().int().min(0).optional().catch(undefined),
  /** The last year that counts as done. */
  after: z.number().int().optional().catch(undefined),
});

export const financialPlanRoute = createRoute({
  getParentRoute: () => shellRoute,
  path: '/investment/financial-plan',
  validateSearch: (search: Record<string, unknown>): z.output<typeof Search> => Search.parse(search),
  component: lazyRouteComponent(() => import('./financial-plan-page.tsx'), 'FinancialPlanPage'),
});

/** The address in search results and the audit log. */
const planByIdRoute = createRoute({
  getParentRoute: () => shellRoute,
  path: '/investment/financial-plan/$id',
  beforeLoad: ({ params }): never => {
    throw redirect({ to: '/investment/financial-plan', search: { plan: params.id }, replace: true });
  },
});

export const financialPlanRoutes = [financialPlanRoute, planByIdRoute] as const;
