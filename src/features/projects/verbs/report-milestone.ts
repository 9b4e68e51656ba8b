// The responsible unit reports when a milestone was reached, or when it is expected.
import { notAllowed, notFound } from '../../../kernel/problem.ts';
import { mayForUnit } from '../../../store/context.ts';
import type { Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { readProject, readStoredProject } from '../queries/one.ts';
import { requirePastDay } from './check-fields.ts';
import { requireRevision, saveChanges } from './save-change.ts';

export const reportMilestone: Verb<typeof contract.reportMilestone> = async (
  ctx,
  { id, milestoneId, expectedRevision, actualOn, forecastOn, note },
) => {
  const { project: before } = await readStoredProject(ctx, id, true);
  if (!mayForUnit(ctx, 'projects.report', before.ownerUnit.id))
    throw notAllowed('other_unit', {
      vi: 'Công trình này do đơn vị khác phụ trách',
      en: 'Another unit answers for this project',
    });
  requireRevision(before, expectedRevision);
  requirePastDay(ctx, 'actualOn', actualOn);
  const milestone = before.milestones.find((one) => one.id === milestoneId);
  if (!milestone) throw notFound({ vi: 'mốc tiến độ này', en: 'milestone' });
  await ctx.db
    .updateTable('project_milestone')
    .set({
      actual_on: actualOn,
      forecast_on: forecastOn === undefined ? milestone.forecastOn : forecastOn,
      note: note ?? milestone.note,
    })
    .where('project_id', '=', id)
    .where('id', '=', milestoneId)
    .execute();
  await saveChanges(ctx, [before], note ?? milestone.name, 'projects.reach_milestone');
  return readProject(ctx, id);
};
