import { sql } from 'kysely';
import { decimal } from '../../../kernel/decimal.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import { type FieldError, ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import type { Verb } from '../../slice.ts';
import { BUDGET_OF, type CarryOverInput, type contract, type LineInput, type PlanHead } from '../contract.ts';
import { isAnyOf, selectProjectRefs, selectStoredLines } from '../queries/lines.ts';
import { findCapitalPlan, getPlanRow } from '../queries/plans.ts';
import { writeVersion } from '../queries/write-version.ts';
import { findDayError, findEntryError } from '../rules/carry-over.ts';
import { lastDayOfCarryOver } from '../rules/law.ts';
import type { StoredLine } from '../rules/lines.ts';
import { checkDecision } from './check-grounds.ts';
import { createCapitalPlan, recordPlanEvent } from './plans.ts';
import { prepareChanges } from './save-lines.ts';

type Entry = CarryOverInput & { line: StoredLine; isCarried: boolean };

const refuse = (error: FieldError) => ruleBroken(error.code, error.message, [error]);

const checkEntries = async (
  ctx: Context,
  plan: PlanHead,
  given: readonly CarryOverInput[],
): Promise<Entry[]> => {
  const stored = await selectStoredLines(
    ctx,
    plan,
    { lineIds: given.map((one) => one.lineId) },
    { lock: true },
  );
  const projects = await selectProjectRefs(
    ctx,
    stored.map((line) => line.projectId),
  );
  const unused = new Map(stored.map((line) => [line.id, line]));
  const entries = given.map((entry, at) => {
    const line = unused.get(entry.lineId);
    unused.delete(entry.lineId);
    if (!line) {
      const message = {
        vi: 'Dòng vốn không có trong kế hoạch hoặc được ghi hai lần',
        en: 'The line is not in the plan, or is given twice',
      };
      throw refuse({ field: `lines.${at}.lineId`, code: 'unknown_line', message });
    }
    const error = findEntryError(line, entry);
    if (!error) return { ...entry, line, isCarried: decimal(entry.carried).gt(0) };
    const name = projects.get(line.projectId)?.name;
    const message = { vi: `${name}: ${error.message.vi}`, en: `${name}: ${error.message.en}` };
    throw refuse({ ...error, field: `lines.${at}.${error.field}`, message });
  });
  if (new Set(entries.filter((one) => one.isCarried).map(({ line }) => BUDGET_OF[line.source])).size > 1)
    throw ruleBroken('two_authorities', {
      vi: 'Vốn trung ương và vốn địa phương do hai cấp khác nhau cho kéo dài; hãy ghi riêng theo từng văn bản',
      en: 'Different authorities allow central and local capital to be carried over; record each document apart',
    });
  return entries;
};

/** The carried-over lines of the next year, including those whose carry-over is taken back. */
const listNextLines = async (
  ctx: Context,
  entries: readonly Entry[],
  payableUntil: string,
): Promise<LineInput[]> => {
  const earlier = await ctx.db
    .selectFrom('capital_carry_over')
    .select('line_id')
    .where(
      isAnyOf(
        'line_id',
        entries.map((one) => one.lineId),
      ),
    )
    .where('carried', '>', '0')
    .execute();
  const wasCarried = new Set(earlier.map((row) => row.line_id));
  return entries
    .filter((one) => one.isCarried || wasCarried.has(one.lineId))
    .map(({ line: { projectId, source, programme }, carried, isCarried }) => ({
      projectId,
      source,
      programme,
      kind: 'carried_over',
      ...(isCarried ? { assigned: carried, added: '0', adjusted: '0', payableUntil } : { remove: true }),
    }));
};

const writeOutcomes = async (
  ctx: Context,
  entries: readonly Entry[],
  payableUntil: string,
  decision: Awaited<ReturnType<typeof checkDecision>>,
): Promise<void> => {
  await ctx.db
    .deleteFrom('capital_carry_over')
    .where(
      isAnyOf(
        'line_id',
        entries.map((one) => one.lineId),
      ),
    )
    .execute();
  const rows = entries.map(({ lineId, carried, cancelled, isCarried, ...entry }) => ({
    body_id: ctx.body.id,
    line_id: lineId,
    carried,
    cancelled,
    ...(isCarried && { carry_case: entry.case, payable_until: payableUntil }),
    ...decision,
  }));
  await sql`
    insert into capital_carry_over
    select * from jsonb_populate_recordset(null::capital_carry_over, cast(${JSON.stringify(rows)} as jsonb))
    where carried + cancelled > 0`.execute(ctx.db);
};

export const carryOverCapital: Verb<typeof contract.carryOverCapital> = async (ctx, input) => {
  const plan = await getPlanRow(ctx, input.id, { lock: true });
  if (plan.kind !== 'yearly')
    throw ruleBroken('not_yearly', {
      vi: 'Chỉ vốn của kế hoạch năm mới được kéo dài',
      en: 'Only capital of a yearly plan is carried over',
    });
  const decision = await checkDecision(ctx, input, input.reason);
  const entries = await checkEntries(ctx, plan, input.lines);
  const payableUntil = input.payableUntil ?? lastDayOfCarryOver(plan.firstYear);
  const dayError =
    entries.some((one) => one.isCarried) && findDayError(plan.firstYear, input.decidedOn, payableUntil);
  if (dayError) throw refuse(dayError);
  const grounds = { kind: 'carry_over', reason: input.reason, documentId: input.documentId } as const;
  const lines = await listNextLines(ctx, entries, payableUntil);
  if (lines.length) {
    const firstYear = plan.firstYear + 1;
    const { id } =
      (await findCapitalPlan(ctx, firstYear)) ??
      (await createCapitalPlan(ctx, { kind: 'yearly', firstYear, illustrative: plan.illustrative }));
    const next = await getPlanRow(ctx, id, { lock: true });
    const changes = await prepareChanges(ctx, next, lines);
    if (changes.length) await writeVersion(ctx, next, { ...grounds, changes });
  }
  await writeOutcomes(ctx, entries, payableUntil, decision);
  await writeVersion(ctx, plan, grounds);
  const sums = {
    carried: sumAmounts(entries.map((one) => one.carried)),
    cancelled: sumAmounts(entries.map((one) => one.cancelled)),
  };
  recordPlanEvent(ctx, plan, 'capital_plans.carry_over', sums);
  return sums;
};
