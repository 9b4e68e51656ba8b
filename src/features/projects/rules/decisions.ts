// The decisions of a project: their names, and the cost overrun that follows from their amounts.
import { decimal, toDecimalString } from '../../../kernel/decimal.ts';
import type { Words } from '../../../kernel/problem.ts';
import { DECISION_KINDS, type Decision, type DecisionKind, type Overrun } from '../contract.ts';

export const DECISION_NAMES: Record<DecisionKind, Words> = {
  opinion: { vi: 'Ý kiến của cấp ủy', en: 'Opinion of the Party committee' },
  policy: { vi: 'Chủ trương đầu tư', en: 'Investment policy' },
  policy_change: { vi: 'Điều chỉnh chủ trương', en: 'Change of the policy' },
  approval: { vi: 'Phê duyệt dự án', en: 'Approval of the project' },
  adjustment: { vi: 'Điều chỉnh dự án', en: 'Adjustment of the project' },
  contractor: { vi: 'Kết quả chọn nhà thầu', en: 'Choice of the contractor' },
  extension: { vi: 'Kéo dài thời gian', en: 'Extension of time' },
  suspension: { vi: 'Tạm dừng, dừng dự án', en: 'Suspension or cancellation' },
  acceptance: { vi: 'Nghiệm thu, bàn giao', en: 'Acceptance and handover' },
  settlement: { vi: 'Phê duyệt quyết toán', en: 'Settlement' },
  other: { vi: 'Quyết định khác', en: 'Other decision' },
};

type Dated = Pick<Decision, 'kind' | 'decidedOn'>;
type Priced = Dated & Pick<Decision, 'amount'>;

export const byDecisionOrder = (a: Dated, b: Dated): number =>
  a.decidedOn.localeCompare(b.decidedOn) || DECISION_KINDS.indexOf(a.kind) - DECISION_KINDS.indexOf(b.kind);

const amountsOf = (decisions: readonly Priced[], kinds: readonly DecisionKind[]): string[] =>
  decisions
    .toSorted(byDecisionOrder)
    .flatMap(({ kind, amount }) => (kinds.includes(kind) && amount ? [amount] : []));

/** The total cost by the latest approval or adjustment. The amount of a policy is only preliminary. */
export const findApprovedCost = (decisions: readonly Priced[]): string | null =>
  amountsOf(decisions, ['approval', 'adjustment']).at(-1) ?? null;

/** Null until an approval with an amount is recorded. */
export const computeOverrun = (totalCost: string | null, decisions: readonly Priced[]): Overrun | null => {
  const [firstApproved] = amountsOf(decisions, ['approval']);
  if (!firstApproved) return null;
  const settled = amountsOf(decisions, ['settlement']).at(-1);
  const current = settled ?? totalCost ?? findApprovedCost(decisions) ?? firstApproved;
  const amount = decimal(current).minus(firstApproved).toDecimalPlaces(6);
  return {
    firstApproved,
    current,
    isSettled: settled !== undefined,
    amount: toDecimalString(amount),
    percent: decimal(firstApproved).isZero()
      ? null
      : toDecimalString(amount.times(100).div(firstApproved).toDecimalPlaces(2)),
  };
};
