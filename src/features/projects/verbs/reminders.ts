// Reminds the unit in charge of the decision that its project is waiting for.
import type { Context } from '../../../store/context.ts';
import { remindOf, settle } from '../../notices/index.ts';
import type { Remind } from '../../slice.ts';
import type { ProjectWrite } from './store-fields.ts';

const keyOf = (projectId: string): string => `project:${projectId}/decision`;

export const remindOfDecisions: Remind = async (ctx, day) => {
  const rows = await ctx.db
    .selectFrom('project_next_decision as d')
    .innerJoin('project as p', 'p.id', 'd.project_id')
    .select(['p.id', 'p.name', 'p.owner_unit_id', 'd.subject', 'd.due_on'])
    .execute();
  const due = rows.flatMap(({ id, name, subject, owner_unit_id: unitId, due_on: dueOn }) =>
    dueOn
      ? {
          key: `${keyOf(id)}/${dueOn}`,
          kind: 'project_decision_due' as const,
          objectType: 'project',
          objectId: id,
          unitId,
          dueOn,
          name: { vi: `${name}, cần quyết định “${subject}”`, en: `${name}, to be decided: “${subject}”` },
          link: `/projects/${id}`,
        }
      : [],
  );
  return remindOf(ctx, day, due);
};

/** Ends the reminders of decisions that were taken, dropped or moved to another day. */
export const settleDecisionReminders = async (
  ctx: Context,
  writes: readonly ProjectWrite[],
): Promise<void> => {
  for (const { id, fields, before } of writes) {
    const dueOn = before?.fields.nextDecision?.dueOn;
    if (dueOn && dueOn !== fields.nextDecision?.dueOn) await settle(ctx, keyOf(id));
  }
};
