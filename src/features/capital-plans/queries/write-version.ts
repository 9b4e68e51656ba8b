// Writes one version of a plan. The caller has locked the plan and checked the changes.
import { sql } from 'kysely';
import { newId } from '../../../kernel/ids.ts';
import type { Context } from '../../../store/context.ts';
import { refreshInvestmentIndicators } from '../../investment-indicators/index.ts';
import type { DecidedTotal, PlanHead, Version } from '../contract.ts';
import type { LineChange } from '../rules/lines.ts';

type NewVersion = {
  kind: Version['kind'];
  reason: string | null;
  documentId?: string | null | undefined;
  totals?: readonly DecidedTotal[];
  changes?: readonly LineChange[];
};

const toRow = ({ projectId, source, kind, programme, before, after }: LineChange) => ({
  id: before?.id ?? newId(),
  project_id: projectId,
  source,
  kind,
  programme,
  ...after,
});

const writeLines = async (ctx: Context, planId: string, version: number, changes: readonly LineChange[]) => {
  const bodyId = sql`cast(${ctx.body.id} as uuid)`;
  const plan = sql`cast(${planId} as uuid)`;
  // All parts of one statement see the same snapshot, so `logged` reads the values from before the change.
  await sql`
    with given as (
      select * from jsonb_to_recordset(cast(${JSON.stringify(changes.map(toRow))} as jsonb)) as g (
        id uuid, project_id uuid, source text, kind text, programme text,
        assigned numeric, added numeric, adjusted numeric, priority text, "payableUntil" date)
    ), logged as (
      insert into capital_line_change (body_id, plan_id, version, line_id, project_id, source, kind, programme,
        old_assigned, old_added, old_adjusted, old_priority, assigned, added, adjusted, priority)
      select ${bodyId}, ${plan}, cast(${version} as integer), g.id, g.project_id, g.source, g.kind, g.programme,
        l.assigned, l.added, l.adjusted, l.priority, g.assigned, g.added, g.adjusted, g.priority
      from given g left join capital_line l on l.body_id = ${bodyId} and l.id = g.id
    ), removed as (
      delete from capital_line where id in (select id from given where assigned is null)
    )
    insert into capital_line (body_id, id, plan_id, project_id, source, kind, programme,
      assigned, added, adjusted, priority, payable_until)
    select ${bodyId}, id, ${plan}, project_id, source, kind, programme, assigned, added, adjusted, priority, "payableUntil"
    from given where assigned is not null
    on conflict (body_id, id) do update set assigned = excluded.assigned, added = excluded.added,
      adjusted = excluded.adjusted, priority = excluded.priority, payable_until = excluded.payable_until`.execute(
    ctx.db,
  );
};

const writeTotals = async ({ db, body }: Context, planId: string, totals: readonly DecidedTotal[]) => {
  await db.deleteFrom('capital_plan_source').where('plan_id', '=', planId).execute();
  if (totals.length)
    await db
      .insertInto('capital_plan_source')
      .values(totals.map((total) => ({ body_id: body.id, plan_id: planId, ...total })))
      .execute();
};

/** Returns the number of the new version. */
export const writeVersion = async (ctx: Context, plan: PlanHead, next: NewVersion): Promise<number> => {
  const { kind, reason, documentId = null, totals, changes = [] } = next;
  const version = kind === 'created' ? 1 : plan.version + 1;
  await ctx.db.updateTable('capital_plan').set({ version }).where('id', '=', plan.id).execute();
  await ctx.db
    .insertInto('capital_plan_version')
    .values({
      body_id: ctx.body.id,
      plan_id: plan.id,
      version,
      kind,
      reason,
      document_id: documentId,
      totals: totals ? JSON.stringify(totals) : null,
      changed_lines: changes.length,
      made_by: ctx.actor?.personId ?? null,
      made_at: ctx.now,
    })
    .execute();
  if (totals) await writeTotals(ctx, plan.id, totals);
  if (changes.length) await writeLines(ctx, plan.id, version, changes);
  if (plan.kind === 'yearly') refreshInvestmentIndicators(ctx, plan.firstYear);
  return version;
};
