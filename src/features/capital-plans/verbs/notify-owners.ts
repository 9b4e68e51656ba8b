import type { Words } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { listReportersOf, notify } from '../../notices/index.ts';
import type { PlanHead } from '../contract.ts';
import { isAnyOf, selectVisibleLines } from '../queries/lines.ts';

export const linkTo = ({ kind, firstYear }: Pick<PlanHead, 'kind' | 'firstYear'>, view: string): string =>
  `/investment/plans?year=${firstYear}&plan=${kind}&view=${view}`;

type Notice = { key: string; title: Words; view: string; projectIds?: readonly string[] };

/** Notifies those who report for the owners of the plan's projects, or of the given ones. */
export const notifyOwners = async (
  ctx: Context,
  plan: PlanHead,
  { key, title, view, projectIds }: Notice,
): Promise<void> => {
  const lines = selectVisibleLines(ctx).where('l.plan_id', '=', plan.id);
  const owners = await (projectIds ? lines.where(isAnyOf('p.id', projectIds)) : lines)
    .select('p.owner_unit_id')
    .distinct()
    .execute();
  const reporters = await listReportersOf(
    ctx.db,
    owners.map((row) => row.owner_unit_id),
  );
  await notify(ctx, {
    to: [...reporters.values()].flat(),
    kind: 'capital_changed',
    key: `capital_plan:${plan.id}/${key}`,
    objectType: 'capital_plan',
    objectId: plan.id,
    title,
    link: linkTo(plan, view),
  });
};
