import { leftJoined } from '../../../kernel/left-joined.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import type { Context } from '../../../store/context.ts';
import type { Transfer } from '../contract.ts';
import type { Move } from '../rules/transfers.ts';
import { loadDocuments, toDecision } from './documents.ts';
import { isAnyOf, selectProjectRefs } from './lines.ts';
import { seesAllProjects } from './plans.ts';

type Filter = { id?: string; planId?: string; state?: Transfer['state']; projectId?: string };

export const selectMoves = ({ db }: Context, { id, planId, state, projectId }: Filter) => {
  let query = db
    .selectFrom('capital_transfer_move as m')
    .innerJoin('capital_transfer as t', 't.id', 'm.transfer_id')
    .select(['t.id as transferId', 'm.from_project_id as fromProjectId', 'm.to_project_id as toProjectId'])
    .select(['m.source', 'm.kind', 'm.programme', 'm.amount']);
  if (id) query = query.where('t.id', '=', id);
  if (planId) query = query.where('t.plan_id', '=', planId);
  if (state) query = query.where('t.state', '=', state);
  if (projectId)
    query = query.where((eb) =>
      eb('m.from_project_id', '=', projectId).or('m.to_project_id', '=', projectId),
    );
  return query.orderBy('m.ordinal').$castTo<Move & { transferId: string }>().execute();
};

/** Open proposals first, then the latest. Contains the moves from or to a project that the caller may see. */
export const selectTransfers = async (ctx: Context, filter: Filter): Promise<Transfer[]> => {
  const all = await selectMoves(ctx, filter);
  const projects = await selectProjectRefs(
    ctx,
    all.flatMap((move) => [move.fromProjectId, move.toProjectId]),
  );
  const visible = all.filter((move) => projects.has(move.fromProjectId) || projects.has(move.toProjectId));
  const movesOf = Map.groupBy(visible, (move) => move.transferId);
  const rows = await ctx.db
    .selectFrom('capital_transfer as t')
    .leftJoin('person as a', 'a.id', 't.proposed_by')
    .selectAll('t')
    .select('a.name as author')
    .where(isAnyOf('t.id', [...movesOf.keys()]))
    .orderBy((eb) => eb('t.state', '<>', 'proposed'))
    .orderBy('t.id', 'desc')
    .execute();
  const documentOf = await loadDocuments(ctx, rows);
  const isWhole = seesAllProjects(ctx);
  return rows.map((row) => {
    const moves = movesOf.get(row.id) ?? [];
    return {
      id: row.id,
      planId: row.plan_id,
      state: row.state as Transfer['state'],
      reason: isWhole ? row.reason : null,
      proposedBy: leftJoined({ id: row.proposed_by, name: row.author }),
      proposedAt: row.proposed_at,
      decision:
        row.decided_on === null ? null : toDecision({ ...row, decided_on: row.decided_on }, documentOf),
      note: isWhole ? row.note : null,
      version: row.version,
      total: sumAmounts(moves.map((move) => move.amount)),
      moves: moves.map(({ fromProjectId, toProjectId, transferId: _, ...move }) => ({
        ...move,
        from: projects.get(fromProjectId) ?? null,
        to: projects.get(toProjectId) ?? null,
      })),
    };
  });
};
