import { formatDay, localDay } from '../../../kernel/format.ts';
import { newId } from '../../../kernel/ids.ts';
import { notFound, ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { json } from '../../../store/json.ts';
import { seesAllProjects } from '../../capital-plans/index.ts';
import { refuseSecretWords } from '../../documents/index.ts';
import { refreshInvestmentIndicators } from '../../investment-indicators/index.ts';
import type { Verb } from '../../slice.ts';
import type { contract, Reconciliation, Summary } from '../contract.ts';
import { findSnapshot, selectPublications } from '../queries/publications.ts';
import { findStatement, selectStatedUnits } from '../queries/statements.ts';
import { lockYearPlan } from '../queries/year.ts';
import { formatMonth } from '../rules/calendar.ts';
import { reconcile } from '../rules/reconciliation.ts';
import { getDisbursementSummary, readDisbursementYear } from './summary.ts';

const UNCHECKED = { state: 'unchecked' as const, statement: null, comparisons: [], discrepancies: [] };

const reconcileSummary = async (ctx: Context, summary: Summary): Promise<Reconciliation> => {
  const { planId, month } = summary;
  const publications = planId ? await selectPublications(ctx.db, planId) : [];
  const frozenThrough = Math.max(0, ...publications.map((one) => (one.reopenedAt ? 0 : one.month)));
  if (!planId || summary.isPartial) {
    const current = publications.filter(({ reopenedAt }) => !reopenedAt);
    return { month, frozenThrough, publications: current, ...UNCHECKED };
  }
  const statement = await findStatement(ctx.db, planId, month);
  const totals = statement?.totals ?? [];
  const result = reconcile(summary, totals, await selectStatedUnits(ctx.db, totals));
  return { month, frozenThrough, publications, statement, ...result };
};

export const getDisbursementReconciliation: Verb<typeof contract.getDisbursementReconciliation> = async (
  ctx,
  cutOff,
) => reconcileSummary(ctx, await getDisbursementSummary(ctx, cutOff));

const refuseUnready = (
  summary: Summary,
  { state, discrepancies, publications }: Reconciliation,
  today: string,
): void => {
  const name = formatMonth(summary.year, summary.month);
  if (publications.some(({ month, reopenedAt }) => month === summary.month && !reopenedAt))
    throw ruleBroken('published_month', {
      vi: `Tháng ${name} đã được công bố`,
      en: `${name} is already published`,
    });
  if (today < summary.cutOffOn)
    throw ruleBroken('month_not_ended', {
      vi: `Tháng ${name} chỉ công bố được từ ngày ${formatDay(summary.cutOffOn)}`,
      en: `${name} can be published from ${formatDay(summary.cutOffOn, 'en')}`,
    });
  if (state === 'differs')
    throw ruleBroken(
      'sums_differ',
      {
        vi: 'Các tổng chưa khớp nhau nên chưa công bố được',
        en: 'The sums do not agree, so the month cannot be published',
      },
      discrepancies.map(({ code, message }, index) => ({ field: `discrepancies.${index}`, code, message })),
    );
  if (state === 'unchecked')
    throw ruleBroken('no_control_total', {
      vi: `Hãy ghi tổng số tiền đã giải ngân đến hết tháng ${name} theo Kho bạc để đối chiếu trước khi công bố`,
      en: `Enter the total amount that the Treasury states for ${name} before publishing`,
    });
};

export const publishDisbursement: Verb<typeof contract.publishDisbursement> = async (
  ctx,
  { year, month },
) => {
  const plan = await lockYearPlan(ctx.db, year);
  const { summary, projects } = await readDisbursementYear(ctx, { year, month });
  refuseUnready(summary, await reconcileSummary(ctx, summary), localDay(ctx.now));
  const id = newId();
  await ctx.db
    .insertInto('disbursement_publication')
    .values({
      body_id: ctx.body.id,
      id,
      plan_id: plan.id,
      month,
      summary: json(summary),
      projects: json(projects),
      published_by: ctx.actor?.personId ?? null,
      published_at: ctx.now,
    })
    .execute();
  ctx.record({
    verb: 'disbursements.publish',
    objectType: 'disbursement',
    objectId: plan.id,
    data: { month: formatMonth(year, month), paid: summary.total.paid },
  });
  refreshInvestmentIndicators(ctx, year);
  return { id };
};

export const getDisbursementPublication: Verb<typeof contract.getDisbursementPublication> = async (
  ctx,
  { id },
) => {
  const snapshot = seesAllProjects(ctx) ? await findSnapshot(ctx.db, id) : null;
  if (!snapshot) throw notFound({ vi: 'lần công bố', en: 'publication' });
  return snapshot;
};

export const reopenDisbursement: Verb<typeof contract.reopenDisbursement> = async (
  ctx,
  { year, month, reason },
) => {
  refuseSecretWords([reason]);
  const plan = await lockYearPlan(ctx.db, year);
  const name = formatMonth(year, month);
  const reopened = await ctx.db
    .updateTable('disbursement_publication')
    .set({ reopened_at: ctx.now, reopened_by: ctx.actor?.personId ?? null, reopen_reason: reason })
    .where('plan_id', '=', plan.id)
    .where('month', '>=', month)
    .where('reopened_at', 'is', null)
    .returning('month')
    .execute();
  if (!reopened.length)
    throw ruleBroken('not_published', {
      vi: `Số liệu tháng ${name} chưa bị khóa`,
      en: `The figures of ${name} are not frozen`,
    });
  ctx.record({
    verb: 'disbursements.reopen',
    objectType: 'disbursement',
    objectId: plan.id,
    data: { month: name, reason },
  });
  refreshInvestmentIndicators(ctx, year);
  return { months: reopened.map((one) => one.month).sort((a, b) => a - b) };
};
