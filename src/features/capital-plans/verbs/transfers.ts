import { decimal } from '../../../kernel/decimal.ts';
import type { InputOf } from '../../../kernel/endpoint.ts';
import { newId } from '../../../kernel/ids.ts';
import { invalidField, notFound, Problem, ruleBroken, type Words } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import type { Verb } from '../../slice.ts';
import type { contract, PlanHead, Transfer } from '../contract.ts';
import { selectProjectRefs, selectStoredLines } from '../queries/lines.ts';
import { getPlanRow } from '../queries/plans.ts';
import { selectMoves, selectTransfers } from '../queries/transfers.ts';
import { writeVersion } from '../queries/write-version.ts';
import { inBillions } from '../rules/amount-words.ts';
import { nameOfPlan } from '../rules/lines.ts';
import { applyMoves, freeCapitalOf, type Move } from '../rules/transfers.ts';
import { checkDecision, checkGrounds } from './check-grounds.ts';
import { notifyOwners } from './notify-owners.ts';
import { recordPlanEvent } from './plans.ts';
import { prepareChanges } from './save-lines.ts';

const getTransfer = async (ctx: Context, id: string): Promise<Transfer> => {
  const [transfer] = await selectTransfers(ctx, { id });
  if (!transfer) throw notFound({ vi: 'đề nghị điều chuyển này', en: 'transfer' });
  return transfer;
};

export const listTransfers: Verb<typeof contract.listTransfers> = async (ctx, { id }) => {
  await getPlanRow(ctx, id);
  return { transfers: await selectTransfers(ctx, { planId: id }) };
};

const checkMoves = async (
  ctx: Context,
  plan: PlanHead,
  given: InputOf<typeof contract.proposeTransfer>['moves'],
): Promise<Move[]> => {
  const lines = await selectStoredLines(ctx, plan, { lineIds: given.map((move) => move.fromLineId) });
  const projects = await selectProjectRefs(ctx, [
    ...lines.map((line) => line.projectId),
    ...given.map((move) => move.toProjectId),
  ]);
  const proposed = await selectMoves(ctx, { planId: plan.id, state: 'proposed' });
  const moves: Move[] = [];
  for (const [at, { fromLineId, toProjectId, amount }] of given.entries()) {
    const refuse = (field: string, code: string, message: Words) =>
      ruleBroken(code, message, [{ field: `moves.${at}.${field}`, code, message }]);
    const line = lines.find(({ id }) => id === fromLineId);
    if (!line)
      throw refuse('fromLineId', 'unknown_line', {
        vi: 'Dòng vốn này không có trong kế hoạch',
        en: 'This line is not in the plan',
      });
    if (line.kind === 'carried_over')
      throw refuse('fromLineId', 'carried_over', {
        vi: 'Vốn kéo dài chỉ dùng cho dự án được phép kéo dài, không điều chuyển được',
        en: 'Carried-over capital is bound to its project and cannot be moved',
      });
    if (!projects.has(toProjectId) || toProjectId === line.projectId)
      throw refuse('toProjectId', 'other_project', {
        vi: 'Hãy chọn một dự án khác để nhận vốn',
        en: 'Choose another project to receive the capital',
      });
    if (decimal(amount).isZero())
      throw refuse('amount', 'zero', { vi: 'Số tiền phải lớn hơn 0', en: 'The amount must be above 0' });
    const free = freeCapitalOf(line, [...proposed, ...moves]);
    if (decimal(amount).gt(free)) {
      const [name, most] = [projects.get(line.projectId)?.name, inBillions(decimal(free).gt(0) ? free : '0')];
      throw refuse('amount', 'below_paid', {
        vi: `“${name}” chỉ còn ${most.vi} chưa giải ngân và chưa nằm trong đề nghị khác`,
        en: `“${name}” has only ${most.en} that is neither paid nor in another proposal`,
      });
    }
    const { projectId: fromProjectId, source, kind, programme } = line;
    moves.push({ fromProjectId, toProjectId, source, kind, programme, amount });
  }
  return moves;
};

export const proposeTransfer: Verb<typeof contract.proposeTransfer> = async (ctx, input) => {
  const plan = await getPlanRow(ctx, input.id, { lock: true });
  await checkGrounds(ctx, input.reason);
  const moves = await checkMoves(ctx, plan, input.moves);
  const [id, body_id] = [newId(), ctx.body.id];
  await ctx.db
    .insertInto('capital_transfer')
    .values({
      body_id,
      id,
      plan_id: plan.id,
      reason: input.reason,
      proposed_by: ctx.actor?.personId ?? null,
      proposed_at: ctx.now,
    })
    .execute();
  await ctx.db
    .insertInto('capital_transfer_move')
    .values(
      moves.map(({ fromProjectId, toProjectId, ...move }, ordinal) => ({
        ...move,
        body_id,
        transfer_id: id,
        ordinal,
        from_project_id: fromProjectId,
        to_project_id: toProjectId,
      })),
    )
    .execute();
  const transfer = await getTransfer(ctx, id);
  recordPlanEvent(ctx, plan, 'capital_plans.propose_transfer', { transferId: id, amount: transfer.total });
  return transfer;
};

const lockProposal = async (ctx: Context, id: string) => {
  const plan = await getPlanRow(ctx, (await getTransfer(ctx, id)).planId, { lock: true });
  // Read again, because another answer may have been recorded while this one waited for the lock.
  const transfer = await getTransfer(ctx, id);
  if (transfer.state !== 'proposed')
    throw new Problem('conflict', 'transfer_closed', {
      vi: 'Đề nghị này đã được trả lời hoặc đã rút',
      en: 'This proposal has been answered or withdrawn',
    });
  return { plan, transfer };
};

/** Payments may have been reported since the proposal, so the lines are checked again. */
const applyTransfer = async (ctx: Context, plan: PlanHead, transfer: Transfer, documentId: string | null) => {
  const moves = await selectMoves(ctx, { id: transfer.id });
  const projectIds = moves.flatMap((move) => [move.fromProjectId, move.toProjectId]);
  const stored = await selectStoredLines(ctx, plan, { projectIds }, { lock: true });
  const changes = await prepareChanges(ctx, plan, applyMoves(stored, moves));
  const version = await writeVersion(ctx, plan, {
    kind: 'transfer',
    reason: transfer.reason,
    documentId,
    changes,
  });
  const name = nameOfPlan(plan);
  const title = {
    vi: `Dự án của đơn vị được điều chuyển vốn trong ${name.vi}`,
    en: `Capital of your projects was moved in the ${name.en}`,
  };
  await notifyOwners(ctx, plan, { key: `transfer-${transfer.id}`, title, view: 'transfers', projectIds });
  return version;
};

export const decideTransfer: Verb<typeof contract.decideTransfer> = async (ctx, input) => {
  const { transferId, state, note } = input;
  const { plan, transfer } = await lockProposal(ctx, transferId);
  const columns = await checkDecision(ctx, input, note);
  const closesOn = `${plan.lastYear + 1}-01-31`;
  if (state === 'decided' && input.decidedOn > closesOn)
    throw invalidField('decidedOn', 'plan_closed', {
      vi: `Kế hoạch hết hạn giải ngân ngày 31/01/${plan.lastYear + 1}; sau đó không điều chuyển được nữa`,
      en: `Payment of the plan closed on 31 January ${plan.lastYear + 1}; capital cannot be moved after that`,
    });
  const version = state === 'decided' ? await applyTransfer(ctx, plan, transfer, columns.document_id) : null;
  await ctx.db
    .updateTable('capital_transfer')
    .set({ ...columns, state, note, version })
    .where('id', '=', transferId)
    .execute();
  const verb = state === 'decided' ? 'capital_plans.decide_transfer' : 'capital_plans.reject_transfer';
  recordPlanEvent(ctx, plan, verb, { transferId, amount: transfer.total });
  return getTransfer(ctx, transferId);
};

export const withdrawTransfer: Verb<typeof contract.withdrawTransfer> = async (ctx, { transferId }) => {
  const { plan } = await lockProposal(ctx, transferId);
  await ctx.db
    .updateTable('capital_transfer')
    .set({ state: 'withdrawn' })
    .where('id', '=', transferId)
    .execute();
  recordPlanEvent(ctx, plan, 'capital_plans.withdraw_transfer', { transferId });
  return getTransfer(ctx, transferId);
};
