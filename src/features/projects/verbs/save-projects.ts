// Creates or updates many projects at once: all of them, or none when one is wrong.
import type { z } from 'zod';
import { newId } from '../../../kernel/ids.ts';
import { isSameValue } from '../../../kernel/merge-edits.ts';
import { invalidField, notFound } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { importRecords } from '../../import-records.ts';
import { ProjectFields } from '../contract.ts';
import { readStoredProjects, type StoredProject } from '../queries/details.ts';
import { isAmong, selectRows } from '../queries/list.ts';
import { codeTaken, createFieldCheck } from './check-fields.ts';
import { saveChanges } from './save-change.ts';
import { completeFields, type ProjectWrite, storeProjects } from './store-fields.ts';

type Sent = z.input<typeof ProjectFields>;
/** A field that is left out keeps its value; null empties it. A new project needs code, name, kind and unit. */
export type ProjectDraft = { [Field in keyof Sent]?: Sent[Field] | undefined } & {
  /** The project to update. Without it: the project with this code in any letter case, or else a new one. */
  id?: string | undefined;
  /** Names the draft in errors ("rows.7.endsOn"); by default its position, from 1. */
  row?: number | undefined;
};
type SavedProject = { id: string; code: string; outcome: 'created' | 'updated' | 'unchanged' };
type Key = Pick<ProjectDraft, 'id' | 'code' | 'row'>;
type Options = { /** Goes into the history of each changed project. */ reason: string } & Pick<
  Parameters<typeof importRecords>[3],
  'errors'
>;

/** Locks and reads the projects that the keys name. */
const readKnown = async (ctx: Context, keys: readonly Key[]) => {
  const all = await ctx.db.selectFrom('project').select(['id', 'code']).execute();
  const exact = new Map(all.map(({ id, code }) => [code, id]));
  const anyCase = new Map(all.map(({ id, code }) => [code.toLowerCase(), id]));
  const idOf = ({ id, code = '' }: Key) =>
    id ?? exact.get(code.trim()) ?? anyCase.get(code.trim().toLowerCase());
  const ids = keys.flatMap((key) => idOf(key) ?? []);
  await ctx.db
    .selectFrom('project')
    .select('id')
    .where(isAmong('id', ids))
    .orderBy('id')
    .forNoKeyUpdate()
    .execute();
  const stored = await readStoredProjects(ctx, await selectRows(ctx).where(isAmong('p.id', ids)).execute());
  const byId = new Map(stored.map((one) => [one.project.id, one]));
  const find = (key: Key): StoredProject | null => {
    const id = idOf(key);
    if (id && !byId.has(id)) throw notFound({ vi: 'công trình, dự án này', en: 'project' });
    return byId.get(id ?? '') ?? null;
  };
  return { find, exact };
};

const twice = (code: string, row: number) =>
  invalidField('code', 'twice', {
    vi: `Mã ${code} đã có ở dòng ${row}`,
    en: `The code ${code} is already in row ${row}`,
  });

/** As saveProjects(), for fields that can only be read once the stored project is known. */
export const saveProjectsFrom = async <Item extends Key>(
  ctx: Context,
  items: readonly Item[],
  draftOf: (item: Item, before: StoredProject | null) => object | Promise<object>,
  { reason, errors = [] }: Options,
): Promise<SavedProject[]> => {
  const { find, exact } = await readKnown(ctx, items);
  const check = createFieldCheck(ctx);
  const writes: ProjectWrite[] = [];
  const rowOf = new Map<string, number>();
  const prepare = async ({ item, row }: { item: Item; row: number }) => {
    const before = find(item);
    const sent = Object.entries(await draftOf(item, before)).filter(([, value]) => value !== undefined);
    const keptCode = before && !item.id && { code: before.fields.code };
    const fields = completeFields(
      ProjectFields.parse({ ...before?.fields, ...Object.fromEntries(sent), ...keptCode }),
      before,
    );
    const id = before?.project.id ?? newId();
    const earlier = rowOf.get(id) ?? rowOf.get(fields.code.toLowerCase());
    if (earlier) throw twice(fields.code, earlier);
    rowOf.set(id, row).set(fields.code.toLowerCase(), row);
    if ((exact.get(fields.code) ?? id) !== id) throw codeTaken(fields.code);
    await check(fields, before);
    writes.push({ id, fields, before });
    return 'unchanged' as const;
  };
  const numbered = items.map((item, at) => ({ item, row: item.row ?? at + 1 }));
  await importRecords(ctx, numbered, prepare, { list: 'rows', numberOf: ({ row }) => row, errors });
  const differing = writes.filter(({ fields, before }) => !isSameValue(fields, before?.fields));
  await storeProjects(ctx, differing);
  const changed = await saveChanges(
    ctx,
    differing.flatMap(({ before }) => before?.project ?? []),
    reason,
  );
  return writes.map(({ id, fields, before }) => ({
    id,
    code: fields.code,
    outcome: before ? (changed.has(id) ? 'updated' : 'unchanged') : 'created',
  }));
};

/** Returns the projects in the order of the drafts. Throws the errors of all drafts together, before it writes. */
export const saveProjects = (
  ctx: Context,
  drafts: readonly ProjectDraft[],
  options: Options,
): Promise<SavedProject[]> => saveProjectsFrom(ctx, drafts, (draft) => draft, options);
