import { createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { shellRoute } from '../../shell-route.tsx';

export const keyProjectsRoute = createRoute({
  getParentRoute: () => shellRoute,
  path: '/investment/key-projects',
  component: lazyRouteComponent(() => import('./key-projects-page.tsx'), 'KeyProjectsPage'),
});
