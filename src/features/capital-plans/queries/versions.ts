import { leftJoined } from '../../../kernel/left-joined.ts';
import type { Context } from '../../../store/context.ts';
import { visibleProject } from '../../projects/index.ts';
import type { ChangedLine, DecidedTotal, Priority, Version } from '../contract.ts';
import { plannedOf } from '../rules/lines.ts';
import { loadDocuments } from './documents.ts';
import { seesAllProjects } from './plans.ts';

export const selectVersions = ({ db }: Context) => db.selectFrom('capital_plan_version as v');

export const readVersions = async (
  ctx: Context,
  query: ReturnType<typeof selectVersions>,
): Promise<(Version & { planId: string })[]> => {
  const rows = await query
    .leftJoin('person as a', 'a.id', 'v.made_by')
    .selectAll('v')
    .select('a.name as author')
    .orderBy('v.version', 'desc')
    .execute();
  const documentOf = await loadDocuments(ctx, rows);
  return rows.map((row) => ({
    planId: row.plan_id,
    version: row.version,
    kind: row.kind as Version['kind'],
    reason: seesAllProjects(ctx) ? row.reason : null,
    document: documentOf(row),
    changedLines: row.changed_lines,
    by: leftJoined({ id: row.made_by, name: row.author }),
    at: row.made_at,
  }));
};

export const selectTotalsAt = async (
  ctx: Context,
  planId: string,
  version: number,
): Promise<DecidedTotal[]> => {
  if (!seesAllProjects(ctx)) return [];
  const row = await selectVersions(ctx)
    .select('v.totals')
    .where('v.plan_id', '=', planId)
    .where('v.version', '<=', version)
    .where('v.totals', 'is not', null)
    .orderBy('v.version', 'desc')
    .limit(1)
    .executeTakeFirst();
  return (row?.totals ?? []) as DecidedTotal[];
};

export const selectVisibleChanges = (ctx: Context) =>
  ctx.db
    .selectFrom('project as p')
    .where(visibleProject(ctx))
    .innerJoin('capital_line_change as c', 'c.project_id', 'p.id');

type Nullable = string | null;
const toAmounts = (assigned: Nullable, added: Nullable, adjusted: Nullable, priority: Nullable) =>
  assigned === null || added === null || adjusted === null
    ? null
    : {
        assigned,
        added,
        adjusted,
        planned: plannedOf({ assigned, added, adjusted }),
        priority: priority as Priority | null,
      };

export const readChanges = async (
  query: ReturnType<typeof selectVisibleChanges>,
): Promise<(ChangedLine & { planId: string })[]> =>
  (await query.selectAll('c').select(['p.code', 'p.name']).execute()).map((row) => ({
    planId: row.plan_id,
    lineId: row.line_id,
    version: row.version,
    project: { id: row.project_id, code: row.code, name: row.name },
    ...({ source: row.source, kind: row.kind, programme: row.programme } as Pick<
      ChangedLine,
      'source' | 'kind' | 'programme'
    >),
    before: toAmounts(row.old_assigned, row.old_added, row.old_adjusted, row.old_priority),
    after: toAmounts(row.assigned, row.added, row.adjusted, row.priority),
  }));
