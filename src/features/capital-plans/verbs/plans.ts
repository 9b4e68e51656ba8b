import { decimal } from '../../../kernel/decimal.ts';
import { newId } from '../../../kernel/ids.ts';
import { invalidField, Problem, ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { refreshInvestmentIndicators } from '../../investment-indicators/index.ts';
import type { Verb } from '../../slice.ts';
import type { contract, DecidedTotal, PlanHead } from '../contract.ts';
import { getPlanRow, selectDecidedTotals, selectPlans, summarizePlan } from '../queries/plans.ts';
import { writeVersion } from '../queries/write-version.ts';
import { nameOfPlan, yearsOfPlan } from '../rules/lines.ts';
import { checkGrounds } from './check-grounds.ts';

const MAX_YEARS = 10;

export const recordPlanEvent = (ctx: Context, plan: PlanHead, verb: string, data: object = {}): void =>
  ctx.record({
    verb,
    objectType: 'capital_plan',
    objectId: plan.id,
    data: { years: yearsOfPlan(plan), ...data },
  });

export const listCapitalPlans: Verb<typeof contract.listCapitalPlans> = async (ctx) => ({
  plans: await selectPlans(ctx),
});

export const getCapitalPlan: Verb<typeof contract.getCapitalPlan> = async (ctx, { id }) =>
  summarizePlan(ctx, await getPlanRow(ctx, id));

const checkYears = async (ctx: Context, { kind, firstYear, lastYear }: PlanHead): Promise<void> => {
  const years = lastYear - firstYear + 1;
  if (kind === 'yearly' ? years !== 1 : years < 2 || years > MAX_YEARS)
    throw invalidField('lastYear', 'plan_years', {
      vi: `Kế hoạch năm gồm một năm; kế hoạch trung hạn gồm từ 2 đến ${MAX_YEARS} năm`,
      en: `A yearly plan has one year, a medium-term plan 2 to ${MAX_YEARS}`,
    });
  const other = (await selectPlans(ctx)).find(
    (one) => one.kind === kind && one.firstYear <= lastYear && firstYear <= one.lastYear,
  );
  if (!other) return;
  const name = nameOfPlan(other);
  const message = {
    vi: `Đã có ${name.vi}; hãy sửa kế hoạch đó`,
    en: `The ${name.en} exists; change that one`,
  };
  throw new Problem('duplicate', 'plan_exists', message, [
    { field: 'firstYear', code: 'plan_exists', message },
  ]);
};

export const createCapitalPlan: Verb<typeof contract.createCapitalPlan> = async (ctx, input) => {
  const {
    kind,
    firstYear,
    lastYear = kind === 'yearly' ? firstYear : firstYear + 4,
    illustrative = false,
  } = input;
  const plan = { id: newId(), kind, firstYear, lastYear, illustrative, version: 1 };
  await checkYears(ctx, plan);
  await ctx.db
    .insertInto('capital_plan')
    .values({
      body_id: ctx.body.id,
      id: plan.id,
      kind,
      first_year: firstYear,
      last_year: lastYear,
      illustrative,
      created_by: ctx.actor?.personId ?? null,
      created_at: ctx.now,
    })
    .execute();
  await writeVersion(ctx, plan, { kind: 'created', reason: null, totals: [] });
  recordPlanEvent(ctx, plan, 'capital_plans.create');
  return summarizePlan(ctx, plan);
};

export const deleteCapitalPlan: Verb<typeof contract.deleteCapitalPlan> = async (ctx, { id }) => {
  const plan = await getPlanRow(ctx, id, { lock: true });
  if (
    await ctx.db
      .selectFrom('capital_line_change')
      .select('version')
      .where('plan_id', '=', id)
      .limit(1)
      .executeTakeFirst()
  )
    throw ruleBroken('plan_in_use', {
      vi: 'Kế hoạch đã có dòng vốn nên được giữ lại cùng các phiên bản của nó',
      en: 'The plan has had lines, so it is kept with its versions',
    });
  await ctx.db.deleteFrom('capital_plan').where('id', '=', id).execute();
  if (plan.kind === 'yearly') refreshInvestmentIndicators(ctx, plan.firstYear);
  recordPlanEvent(ctx, plan, 'capital_plans.delete');
  return {};
};

const areSame = (stored: readonly DecidedTotal[], totals: readonly DecidedTotal[]): boolean =>
  stored.length === totals.length &&
  stored.every((a) =>
    totals.some(
      (b) => a.source === b.source && decimal(a.assigned).eq(b.assigned) && decimal(a.added).eq(b.added),
    ),
  );

const refuseNewerTotals = async ({ db }: Context, planId: string, baseVersion: number): Promise<void> => {
  const newer = await db
    .selectFrom('capital_plan_version')
    .select('version')
    .where('plan_id', '=', planId)
    .where('version', '>', baseVersion)
    .where('kind', '=', 'totals')
    .executeTakeFirst();
  if (newer)
    throw new Problem('conflict', 'totals_changed', {
      vi: `Người khác vừa sửa tổng vốn (phiên bản ${newer.version}); hãy xem lại rồi sửa tiếp`,
      en: `Somebody else has changed the totals (version ${newer.version}); look again before you go on`,
    });
};

export const setCapitalTotals: Verb<typeof contract.setCapitalTotals> = async (ctx, input) => {
  const { id, totals, reason, documentId, baseVersion } = input;
  const plan = await getPlanRow(ctx, id, { lock: true });
  await checkGrounds(ctx, reason, documentId);
  const repeated = totals.findIndex(
    (one, at) => totals.findIndex(({ source }) => source === one.source) < at,
  );
  if (repeated >= 0)
    throw invalidField(`totals.${repeated}.source`, 'duplicate_source', {
      vi: 'Mỗi nguồn vốn chỉ có một tổng',
      en: 'Each source has one total',
    });
  if (areSame(await selectDecidedTotals(ctx, id), totals)) return summarizePlan(ctx, plan);
  if (baseVersion) await refuseNewerTotals(ctx, id, baseVersion);
  const version = await writeVersion(ctx, plan, { kind: 'totals', reason, documentId, totals });
  recordPlanEvent(ctx, plan, 'capital_plans.set_totals', { version });
  return summarizePlan(ctx, { ...plan, version });
};
