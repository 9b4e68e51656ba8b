// Limits and deadlines of the budget laws. A plan is judged by the law of its first budget year.
import { type DatedRule, findRuleOn } from '../../../kernel/dated-rule.ts';
import type { PlanPeriod } from '../contract/columns.ts';
import type { StepCode } from '../contract/plan.ts';

const UNTIL_2025 = { validFrom: '2017-01-01', validTo: '2025-12-31' };
const FROM_2026 = { validFrom: '2026-01-01', validTo: null };

type Limits = {
  /** Per cent of decentralised revenue. */
  ceiling: { lower: string; higher: string; higherIf: 'covers_recurrent' | 'no_balancing' };
  /** Per cent of spending. */
  contingency: { min: string; max: string };
  forbidsDeficitWhenOverdue: boolean;
  /** The day of the next year by which the People's Council approves a year's result. */
  settledBy: string;
};

const LIMITS: readonly DatedRule<Limits>[] = [
  {
    ...UNTIL_2025,
    basis: 'Luật Ngân sách nhà nước 83/2015/QH13',
    isConfirmed: false,
    value: {
      ceiling: { lower: '20', higher: '30', higherIf: 'covers_recurrent' },
      contingency: { min: '2', max: '4' },
      forbidsDeficitWhenOverdue: false,
      settledBy: '12-31',
    },
  },
  {
    ...FROM_2026,
    basis: 'Luật Ngân sách nhà nước 89/2025/QH15',
    isConfirmed: true,
    value: {
      ceiling: { lower: '80', higher: '120', higherIf: 'no_balancing' },
      contingency: { min: '2', max: '5' },
      forbidsDeficitWhenOverdue: true,
      settledBy: '07-01',
    },
  },
];

/** `due`: years before the plan's first year, and month and day. */
type StepRule = { step: StepCode; due?: readonly [number, string] };
type Procedure = {
  five_year: readonly StepRule[];
  /** Null where the regime has no such plan. */
  three_year: readonly StepRule[] | null;
};

const PROCEDURES: readonly DatedRule<Procedure>[] = [
  {
    ...UNTIL_2025,
    basis: 'Nghị định 45/2017/NĐ-CP',
    isConfirmed: true,
    value: {
      five_year: [
        { step: 'start', due: [2, '05-15'] },
        { step: 'standing_opinion', due: [2, '11-30'] },
        { step: 'to_ministry', due: [2, '12-31'] },
        { step: 'to_ministry_again', due: [1, '07-20'] },
        { step: 'committee_opinion' },
        { step: 'council_decision', due: [1, '12-10'] },
      ],
      three_year: [
        { step: 'to_ministry' },
        { step: 'committee_opinion' },
        { step: 'council_opinion', due: [1, '12-10'] },
      ],
    },
  },
  {
    ...FROM_2026,
    basis: 'Nghị định 73/2026/NĐ-CP, Điều 48',
    isConfirmed: true,
    value: {
      five_year: [
        { step: 'start', due: [1, '05-15'] },
        { step: 'standing_opinion', due: [1, '08-20'] },
        { step: 'to_ministry', due: [1, '09-10'] },
        { step: 'committee_opinion' },
        // The outgoing council, with the first year's budget; the new one decides at its first session.
        { step: 'council_opinion', due: [1, '12-10'] },
        { step: 'council_decision' },
      ],
      three_year: null,
    },
  },
];

const dateOf = ({ firstYear }: PlanPeriod): string => `${firstYear}-01-01`;

export const findLimits = (plan: PlanPeriod) => findRuleOn(LIMITS, dateOf(plan));
export const findProcedure = (plan: PlanPeriod) => findRuleOn(PROCEDURES, dateOf(plan));

const BEFORE_ANY_RULE: readonly StepRule[] = [{ step: 'committee_opinion' }, { step: 'council_decision' }];

export const listCalendar = (plan: PlanPeriod): { step: StepCode; dueOn: string | null }[] =>
  (findProcedure(plan)?.value[plan.kind] ?? BEFORE_ANY_RULE).map(({ step, due }) => ({
    step,
    dueOn: due ? `${plan.firstYear - due[0]}-${due[1]}` : null,
  }));

export const findSettlementDay = (plan: PlanPeriod, year: number): string | null => {
  const day = findLimits(plan)?.value.settledBy;
  return day ? `${year + 1}-${day}` : null;
};

export const needsDocument = (step: StepCode): boolean =>
  step === 'committee_opinion' || step === 'council_opinion' || step === 'council_decision';
