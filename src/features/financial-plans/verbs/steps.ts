import { formatDay, localDay } from '../../../kernel/format.ts';
import { invalidField, notFound, Problem } from '../../../kernel/problem.ts';
import { getDocumentRef, readerOf, refuseSecretWords } from '../../documents/index.ts';
import type { Verb } from '../../slice.ts';
import { type contract, STEP_NAMES } from '../contract.ts';
import { getPlanRow, selectSteps } from '../queries.ts';
import { settleReminders } from '../remind.ts';
import { listCalendar, needsDocument } from '../rules/law.ts';
import { recordEvent } from './record-event.ts';

export const recordFinancialStep: Verb<typeof contract.recordFinancialStep> = async (ctx, input) => {
  const { id, step, doneOn, documentId, note } = input;
  const plan = await getPlanRow(ctx, id, { isLocked: true });
  if (!listCalendar(plan).some((one) => one.step === step))
    throw invalidField('step', 'not_a_step', {
      vi: 'Quy trình của kế hoạch này không có bước đó',
      en: 'The procedure of this plan has no such step',
    });
  if (doneOn > localDay(ctx.now))
    throw invalidField('doneOn', 'in_the_future', {
      vi: 'Chỉ ghi nhận bước đã diễn ra; ngày này chưa đến',
      en: 'Record a step once it has happened; this day is still to come',
    });
  if (documentId) await getDocumentRef(ctx.db, readerOf(ctx), documentId);
  else if (needsDocument(step))
    throw invalidField('documentId', 'required', {
      vi: 'Hãy chọn văn bản ghi ý kiến hoặc quyết định',
      en: 'Choose the document that states the opinion or decision',
    });
  refuseSecretWords([note]);
  const known = (await selectSteps(ctx.db, id)).find((one) => one.step === step);
  if (known)
    throw new Problem('duplicate', 'step_recorded', {
      vi: `Bước này đã được ghi nhận vào ngày ${formatDay(known.doneOn)}; muốn sửa, hãy hủy ghi nhận trước`,
      en: `This step is recorded for ${formatDay(known.doneOn, 'en')}; to change it, take it back first`,
    });
  await ctx.db
    .insertInto('financial_step')
    .values({ body_id: ctx.body.id, plan_id: id, step, done_on: doneOn, document_id: documentId, note })
    .execute();
  await settleReminders(ctx, plan, step === 'council_decision' ? undefined : step);
  recordEvent(ctx, plan, 'financial_plans.step', { step: STEP_NAMES[step].vi, on: doneOn });
  return {};
};

export const removeFinancialStep: Verb<typeof contract.removeFinancialStep> = async (ctx, { id, step }) => {
  const plan = await getPlanRow(ctx, id, { isLocked: true });
  const removed = await ctx.db
    .deleteFrom('financial_step')
    .where('plan_id', '=', id)
    .where('step', '=', step)
    .returning('done_on')
    .executeTakeFirst();
  if (!removed) throw notFound({ vi: 'bước này', en: 'step' });
  recordEvent(ctx, plan, 'financial_plans.remove_step', { step: STEP_NAMES[step].vi, on: removed.done_on });
  return {};
};
