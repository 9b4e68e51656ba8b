import { createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { z } from 'zod';
import { shellRoute } from '../../shell-route.tsx';

const YearSearch = z.object({ month: z.coerce.number().int().min(1).max(13).optional().catch(undefined) });
const EntrySearch = YearSearch.extend({
  unit: z.uuid().optional().catch(undefined),
  view: z.literal('registration').optional().catch(undefined),
});
export type EntrySearch = z.output<typeof EntrySearch>;

export const disbursementRoute = createRoute({
  getParentRoute: () => shellRoute,
  path: '/investment',
  validateSearch: (search: Record<string, unknown>): z.output<typeof YearSearch> => YearSearch.parse(search),
  component: lazyRouteComponent(() => import('./year/disbursement-page.tsx'), 'DisbursementPage'),
});

export const entryRoute = createRoute({
  getParentRoute: () => shellRoute,
  path: '/investment/report',
  validateSearch: (search: Record<string, unknown>): EntrySearch => EntrySearch.parse(search),
  component: lazyRouteComponent(() => import('./entry/entry-page.tsx'), 'EntryPage'),
});

export const disbursementRoutes = [disbursementRoute, entryRoute] as const;
