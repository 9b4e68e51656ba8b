import { createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { z } from 'zod';
import { shellRoute } from '../../shell-route.tsx';

const PlanSearch = z.object({
  plan: z.enum(['yearly', 'medium_term']).optional().catch(undefined),
  view: z
    .enum(['projects', 'lines', 'findings', 'transfers', 'unpaid', 'versions', 'calendar'])
    .optional()
    .catch(undefined),
  /** The text with which the search of the lines begins. */
  q: z.coerce.string().max(200).optional().catch(undefined),
});
export type PlanSearch = z.output<typeof PlanSearch>;

export const capitalPlansRoute = createRoute({
  getParentRoute: () => shellRoute,
  path: '/investment/plans',
  validateSearch: (search: Record<string, unknown>): PlanSearch => PlanSearch.parse(search),
  component: lazyRouteComponent(() => import('./plans-page.tsx'), 'PlansPage'),
});

export const capitalPlanRoute = createRoute({
  getParentRoute: () => shellRoute,
  path: '/investment/plans/$id',
  component: lazyRouteComponent(() => import('./plan-address.tsx'), 'PlanAddress'),
});

export const capitalPlanRoutes = [capitalPlansRoute, capitalPlanRoute] as const;
