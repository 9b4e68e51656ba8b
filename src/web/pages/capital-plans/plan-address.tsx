// Opens the plan that a search result or an entry of the audit log names by its id.
import { Navigate } from '@tanstack/react-router';
import { contract } from '../../../features/capital-plans/contract.ts';
import { Await } from '../../components/states.tsx';
import { useRead } from '../../use-endpoint.ts';
import { capitalPlanRoute } from './routes.tsx';

export function PlanAddress() {
  const query = useRead(contract.getCapitalPlan, capitalPlanRoute.useParams());
  return (
    <Await query={query}>
      {({ kind, firstYear }) => (
        <Navigate to="/investment/plans" search={{ plan: kind, year: firstYear }} replace />
      )}
    </Await>
  );
}
