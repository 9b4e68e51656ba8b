import { createRoute, lazyRouteComponent } from '@tanstack/react-router';
import { shellRoute } from '../../shell-route.tsx';

const steeringRoute = createRoute({
  getParentRoute: () => shellRoute,
  path: '/investment/steering',
  component: lazyRouteComponent(() => import('./steering-page.tsx'), 'SteeringPage'),
});

export const meetingRoute = createRoute({
  getParentRoute: () => shellRoute,
  path: '/investment/steering/$id',
  component: lazyRouteComponent(() => import('./meeting-page.tsx'), 'MeetingPage'),
});

export const steeringRoutes = [steeringRoute, meetingRoute] as const;
