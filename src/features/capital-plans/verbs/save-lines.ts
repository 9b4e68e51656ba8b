import { Problem, ruleBroken, type Words } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import type { Verb } from '../../slice.ts';
import { type contract, type Finding, type LineInput, type PlanHead, SOURCE_NAMES } from '../contract.ts';
import { selectProjectRefs, selectStoredLines } from '../queries/lines.ts';
import { getPlanRow } from '../queries/plans.ts';
import { writeVersion } from '../queries/write-version.ts';
import { isEffective, keyOfLine, type LineChange, type LineKey, toChanges } from '../rules/lines.ts';
import { findRefusals } from '../rules/refusals.ts';
import { checkGrounds } from './check-grounds.ts';
import { recordPlanEvent } from './plans.ts';

const MAX_FIELD_ERRORS = 200;

const withPlace = ({ project, source, message }: Finding): Words => {
  const place = (lang: keyof Words) =>
    [project?.name, source && SOURCE_NAMES[source][lang]].filter(Boolean).join(', ');
  return { vi: `${place('vi')}: ${message.vi}`, en: `${place('en')}: ${message.en}` };
};

/** Locks the lines and returns those that change. Throws where one of them cannot be saved. */
export const prepareChanges = async (
  ctx: Context,
  plan: PlanHead,
  lines: readonly LineInput[],
): Promise<LineChange[]> => {
  const projectIds = lines.map((line) => line.projectId);
  const changes = toChanges(await selectStoredLines(ctx, plan, { projectIds }, { lock: true }), lines);
  const refusals = findRefusals(plan, changes, await selectProjectRefs(ctx, projectIds));
  const [first] = refusals;
  if (first)
    throw ruleBroken(
      first.check,
      withPlace(first),
      refusals
        .slice(0, MAX_FIELD_ERRORS)
        .map((one) => ({ field: `lines.${one.index}`, code: one.check, message: withPlace(one) })),
    );
  return changes.filter(isEffective);
};

const refuseNewerLines = async (ctx: Context, planId: string, baseVersion: number, changes: LineChange[]) => {
  const newer = await ctx.db
    .selectFrom('capital_line_change as c')
    .innerJoin('project as p', 'p.id', 'c.project_id')
    .select(['c.project_id as projectId', 'c.source', 'c.kind', 'c.programme', 'c.version', 'p.name'])
    .where('c.plan_id', '=', planId)
    .where('c.version', '>', baseVersion)
    .$castTo<LineKey & { version: number; name: string }>()
    .execute();
  const byKey = new Map(newer.map((row) => [keyOfLine(row), row]));
  const fields = changes.flatMap((change) => {
    const row = byKey.get(keyOfLine(change));
    if (!row) return [];
    const message = {
      vi: `Người khác vừa sửa dòng của “${row.name}” (phiên bản ${row.version}); hãy xem số mới rồi sửa lại dòng này`,
      en: `Somebody else has changed the line of “${row.name}” (version ${row.version}); look at it and edit it again`,
    };
    return [{ field: `lines.${change.index}`, code: 'line_changed', message }];
  });
  if (fields[0])
    throw new Problem('conflict', 'line_changed', fields[0].message, fields.slice(0, MAX_FIELD_ERRORS));
};

export const saveCapitalLines: Verb<typeof contract.saveCapitalLines> = async (ctx, input) => {
  const { id, lines, reason, documentId, baseVersion } = input;
  const plan = await getPlanRow(ctx, id, { lock: true });
  await checkGrounds(ctx, reason, documentId);
  const changes = await prepareChanges(ctx, plan, lines);
  if (baseVersion) await refuseNewerLines(ctx, id, baseVersion, changes);
  const created = changes.filter((change) => !change.before).length;
  const removed = changes.filter((change) => !change.after).length;
  const counts = {
    created,
    removed,
    updated: changes.length - created - removed,
    unchanged: lines.length - changes.length,
  };
  if (!changes.length) return { version: plan.version, ...counts };
  const version = await writeVersion(ctx, plan, { kind: 'lines', reason, documentId, changes });
  recordPlanEvent(ctx, plan, 'capital_plans.save_lines', { version, lines: changes.length });
  return { version, ...counts };
};
