// The kinds of plans and their columns. A column is "previous_plan", "previous_done", "frame" or "2022:budget".
import { z } from 'zod';
import type { Words } from '../../../kernel/problem.ts';

export const PlanKind = z.enum(['five_year', 'three_year']);
export type PlanKind = z.output<typeof PlanKind>;
export type PlanPeriod = { kind: PlanKind; firstYear: number };

export const ColumnCode = z
  .string()
  .regex(/^(previous_plan|previous_done|frame|\d{4}:(plan|central|budget|estimate|result))$/)
  .meta({ description: 'previous_plan, previous_done, frame, or YEAR:plan|central|budget|estimate|result' });

const STAGES = {
  plan: { vi: 'Kế hoạch', en: 'Plan' },
  central: { vi: 'Trung ương giao', en: 'Central estimate' },
  budget: { vi: 'Dự toán', en: 'Budget' },
  estimate: { vi: 'Ước thực hiện', en: 'Estimate' },
  result: { vi: 'Quyết toán', en: 'Result' },
} as const satisfies Record<string, Words>;
export type Stage = keyof typeof STAGES;

export const columnOf = (year: number, stage: Stage): string => `${year}:${stage}`;

/** Null for the columns of a whole period. */
export const readColumn = (column: string): { year: number; stage: Stage } | null => {
  const [year, stage] = column.split(':');
  return stage ? { year: Number(year), stage: stage as Stage } : null;
};

export const lastYearOf = ({ kind, firstYear }: PlanPeriod): number =>
  firstYear + (kind === 'five_year' ? 4 : 2);

export const listYears = (plan: PlanPeriod): number[] =>
  Array.from({ length: lastYearOf(plan) - plan.firstYear + 1 }, (_, at) => plan.firstYear + at);

/** The year before the plan is the base of growth and of the opening debt. */
export const listColumns = (plan: PlanPeriod): string[] => {
  const first = plan.firstYear;
  if (plan.kind === 'three_year')
    return [
      columnOf(first - 1, 'budget'),
      columnOf(first - 1, 'estimate'),
      columnOf(first, 'budget'),
      columnOf(first + 1, 'plan'),
      columnOf(first + 2, 'plan'),
    ];
  const stages = Object.keys(STAGES) as Stage[];
  return [
    'previous_plan',
    'previous_done',
    columnOf(first - 1, 'result'),
    'frame',
    ...listYears(plan).flatMap((year) => stages.map((stage) => columnOf(year, stage))),
  ];
};

export const nameColumn = (plan: PlanPeriod, column: string): Words => {
  const yearly = readColumn(column);
  if (yearly) {
    const isCeiling = plan.kind === 'three_year' && yearly.stage === 'plan';
    const { vi, en } = isCeiling ? { vi: 'Trần', en: 'Ceiling' } : STAGES[yearly.stage];
    return { vi: `${vi} ${yearly.year}`, en: `${en} ${yearly.year}` };
  }
  const span = (first: number) => `${first}–${first + 4}`;
  if (column === 'frame') return { vi: `Khung ${span(plan.firstYear)}`, en: `Frame ${span(plan.firstYear)}` };
  const { vi, en } = column === 'previous_plan' ? STAGES.plan : { vi: 'Thực hiện', en: 'Done' };
  return { vi: `${vi} ${span(plan.firstYear - 5)}`, en: `${en} ${span(plan.firstYear - 5)}` };
};

export const namePlan = (plan: PlanPeriod): Words => {
  const years = `${plan.firstYear}–${lastYearOf(plan)}`;
  return plan.kind === 'five_year'
    ? { vi: `Kế hoạch tài chính 5 năm ${years}`, en: `Five-year financial plan ${years}` }
    : { vi: `Kế hoạch tài chính - ngân sách 3 năm ${years}`, en: `Three-year budget plan ${years}` };
};
