// The routes of the staff application. Each area defines its own in pages/<area>/routes.tsx.
import { createRoute, createRouter } from '@tanstack/react-router';
import { Loading } from './components/states.tsx';
import { accountRoutes } from './pages/account/routes.tsx';
import { announcementRoutes } from './pages/announcements/routes.tsx';
import { approvalRoutes } from './pages/approvals/routes.tsx';
import { auditRoutes } from './pages/audit/routes.tsx';
import { capitalPlanRoutes } from './pages/capital-plans/routes.tsx';
import { capitalImportRoute } from './pages/capital-sheets/routes.tsx';
import { cascadeRoutes } from './pages/cascade/routes.tsx';
import { compositeRoutes } from './pages/composites/routes.tsx';
import { conferencePaperRoutes } from './pages/conference-papers/routes.tsx';
import { conferenceRoutes } from './pages/conferences/routes.tsx';
import { disbursementRoutes } from './pages/disbursements/routes.tsx';
import { documentRoutes } from './pages/documents/routes.tsx';
import { entryRoutes } from './pages/entry/routes.tsx';
import { exchangeRoutes } from './pages/exchange/routes.tsx';
import { financialPlanRoutes } from './pages/financial-plans/routes.tsx';
import { gradingRoutes } from './pages/grading/routes.tsx';
import { inboxRoutes } from './pages/inbox/routes.tsx';
import { indicatorRoutes } from './pages/indicators/routes.tsx';
import { insightRoutes } from './pages/insights/routes.tsx';
import { investmentAnalysisRoutes } from './pages/investment-analysis/routes.tsx';
import { invitationRoutes } from './pages/invitation/routes.tsx';
import { keyProjectsRoute } from './pages/key-projects/routes.tsx';
import { minutesRoutes } from './pages/minutes/routes.tsx';
import { overviewRoutes } from './pages/overview/routes.tsx';
import { participantRoutes } from './pages/participants/routes.tsx';
import { peopleRoutes } from './pages/people/routes.tsx';
import { planRoutes } from './pages/plans/routes.tsx';
import { pollRoutes } from './pages/polls/routes.tsx';
import { proceedingRoutes } from './pages/proceedings/routes.tsx';
import { programmeRoutes } from './pages/programme/routes.tsx';
import { projectRoutes } from './pages/projects/routes.tsx';
import { readingRoutes } from './pages/readings/routes.tsx';
import { regulationRoutes } from './pages/regulations/routes.tsx';
import { resolutionRoutes } from './pages/resolutions/routes.tsx';
import { schemeRoutes } from './pages/schemes/routes.tsx';
import { searchRoutes } from './pages/search/routes.tsx';
import { selfReviewRoutes } from './pages/self-reviews/routes.tsx';
import { steeringRoutes } from './pages/steering/routes.tsx';
import { submissionRoutes } from './pages/submissions/routes.tsx';
import { targetRoutes } from './pages/targets/routes.tsx';
import { taskRoutes } from './pages/tasks/routes.tsx';
import { templateRoutes } from './pages/templates/routes.tsx';
import { yearPaperRoutes } from './pages/year-papers/routes.tsx';
import { parsePlainSearch, stringifyPlainSearch } from './plain-search.ts';
import { PageBroken, PageMissing } from './shell/page-trouble.tsx';
import { rootRoute, shellRoute } from './shell-route.tsx';

/** Every other address, shown within the frame. Typed as absent, so that no link can lead there. */
const missingRoutes = [createRoute({ getParentRoute: () => shellRoute, path: '$', component: PageMissing })];

const routeTree = rootRoute.addChildren([
  ...invitationRoutes,
  shellRoute.addChildren([
    ...overviewRoutes,
    ...inboxRoutes,
    ...approvalRoutes,
    ...resolutionRoutes,
    ...targetRoutes,
    ...indicatorRoutes,
    ...planRoutes,
    ...compositeRoutes,
    ...entryRoutes,
    ...submissionRoutes,
    ...insightRoutes,
    ...investmentAnalysisRoutes,
    ...schemeRoutes,
    ...searchRoutes,
    ...taskRoutes,
    ...capitalPlanRoutes,
    capitalImportRoute,
    ...projectRoutes,
    keyProjectsRoute,
    ...programmeRoutes,
    ...disbursementRoutes,
    ...cascadeRoutes,
    ...financialPlanRoutes,
    ...gradingRoutes,
    ...exchangeRoutes,
    ...documentRoutes,
    ...readingRoutes,
    ...yearPaperRoutes,
    ...conferenceRoutes,
    ...participantRoutes,
    ...conferencePaperRoutes,
    ...pollRoutes,
    ...proceedingRoutes,
    ...selfReviewRoutes,
    ...steeringRoutes,
    ...minutesRoutes,
    ...regulationRoutes,
    ...announcementRoutes,
    ...templateRoutes,
    ...peopleRoutes,
    ...auditRoutes,
    ...accountRoutes,
    ...(missingRoutes as []),
  ]),
]);

export const router = createRouter({
  routeTree,
  basepath: '/app',
  defaultPreload: 'intent',
  scrollRestoration: true,
  parseSearch: parsePlainSearch,
  stringifySearch: stringifyPlainSearch,
  defaultPendingComponent: Loading,
  defaultErrorComponent: PageBroken,
  defaultNotFoundComponent: PageMissing,
});

declare module '@tanstack/react-router' {
  interface Register {
    router: typeof router;
  }
}
