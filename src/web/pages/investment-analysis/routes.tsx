import { createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { z } from 'zod';
import { Year } from '../../../kernel/schemas.ts';
import { shellRoute } from '../../shell-route.tsx';

const Search = z.object({
  from: Year.optional().catch(undefined),
  to: Year.optional().catch(undefined),
  by: z.enum(['source', 'sector']).optional().catch(undefined),
  month: z.coerce.number().int().min(1).max(13).optional().catch(undefined),
});

export const analysisRoute = createRoute({
  getParentRoute: () => shellRoute,
  path: '/investment/analysis',
  validateSearch: (search: Record<string, unknown>): z.output<typeof Search> => Search.parse(search),
  component: lazyRouteComponent(() => import('./analysis-page.tsx'), 'AnalysisPage'),
});

const indicatorsRoute = createRoute({
  getParentRoute: () => shellRoute,
  path: '/investment/indicators',
  component: lazyRouteComponent(() => import('./indicators-page.tsx'), 'InvestmentIndicatorsPage'),
});

export const investmentAnalysisRoutes = [analysisRoute, indicatorsRoute] as const;
