import { newId } from '../../../kernel/ids.ts';
import type { Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { readProject } from '../queries/one.ts';
import { createFieldCheck, requireFreeCode } from './check-fields.ts';
import { completeFields, storeProjects } from './store-fields.ts';

export const createProject: Verb<typeof contract.createProject> = async (ctx, sent) => {
  const fields = completeFields(sent, null);
  await createFieldCheck(ctx)(fields, null);
  await requireFreeCode(ctx, fields.code, null);
  const id = newId();
  await storeProjects(ctx, [{ id, fields, before: null }]);
  return readProject(ctx, id);
};
