import type { Context } from '../../../store/context.ts';
import type { Verb } from '../../slice.ts';
import type { contract, Finding, LineInput, PlanHead } from '../contract.ts';
import { selectProjectRefs, selectStoredLines } from '../queries/lines.ts';
import { getPlanRow } from '../queries/plans.ts';
import { toChanges } from '../rules/lines.ts';
import { findRefusals } from '../rules/refusals.ts';

/** Also for a plan that does not exist yet: give it any unused id. */
export const listProposedFindings = async (
  ctx: Context,
  plan: PlanHead,
  lines: readonly LineInput[],
): Promise<Finding[]> => {
  const projectIds = lines.map((line) => line.projectId);
  const changes = toChanges(await selectStoredLines(ctx, plan.id, projectIds), lines);
  return findRefusals(plan, changes, await selectProjectRefs(ctx, projectIds));
};

export const checkCapitalLines: Verb<typeof contract.checkCapitalLines> = async (ctx, { id, lines }) => ({
  findings: await listProposedFindings(ctx, await getPlanRow(ctx, id), lines),
});
