import { createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { shellRoute } from '../../shell-route.tsx';

export const readingsRoute = createRoute({
  getParentRoute: () => shellRoute,
  path: '/readings',
  validateSearch: (search: Record<string, unknown>): { from?: 'year' } =>
    search.from === 'year' ? { from: 'year' } : {},
  component: lazyRouteComponent(() => import('./readings-page.tsx'), 'ReadingsPage'),
});

export const readingRoute = createRoute({
  getParentRoute: () => shellRoute,
  path: '/readings/$id',
  // `fact` or `tab` is selected first; `from` names the page to return to.
  validateSearch: (search: Record<string, unknown>): { fact?: string; tab?: 'unread'; from?: 'year' } => ({
    ...(typeof search.fact === 'string' && { fact: search.fact }),
    ...(search.tab === 'unread' && { tab: 'unread' }),
    ...(search.from === 'year' && { from: 'year' }),
  }),
  component: lazyRouteComponent(() => import('./review-page.tsx'), 'ReviewPage'),
});

export const readingRoutes = [readingsRoute, readingRoute] as const;
