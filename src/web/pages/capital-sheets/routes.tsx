import { createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { shellRoute } from '../../shell-route.tsx';

export const capitalImportRoute = createRoute({
  getParentRoute: () => shellRoute,
  path: '/investment/import',
  component: lazyRouteComponent(() => import('./import-page.tsx'), 'ImportPage'),
});
