import type { Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { readProject, readStoredProject } from '../queries/one.ts';
import { createFieldCheck, requireFreeCode } from './check-fields.ts';
import { requireRevision, saveChanges } from './save-change.ts';
import { completeFields, storeProjects } from './store-fields.ts';

export const updateProject: Verb<typeof contract.updateProject> = async (
  ctx,
  { id, expectedRevision, reason, ...sent },
) => {
  const before = await readStoredProject(ctx, id, true);
  requireRevision(before.project, expectedRevision);
  const fields = completeFields(sent, before);
  await createFieldCheck(ctx)(fields, before);
  await requireFreeCode(ctx, fields.code, id);
  await storeProjects(ctx, [{ id, fields, before }]);
  await saveChanges(ctx, [before.project], reason);
  return readProject(ctx, id);
};
