// The due days of preparing and closing a capital plan.
import { type DatedRule, findRuleOn, type RuleBasis } from '../../../kernel/dated-rule.ts';
import { decimal } from '../../../kernel/decimal.ts';
import type { Words } from '../../../kernel/problem.ts';
import { FIRST_YEAR, LAST_YEAR } from '../../../kernel/public-holidays.ts';
import { addWorkingDays } from '../../../kernel/working-days.ts';
import {
  type CapitalPlan,
  type PlanHead,
  type PlanKind,
  STEP_NAMES,
  type Step,
  type StepName,
} from '../contract.ts';
import { LAW_OF_2019, LAW_OF_2024 } from './law.ts';

type Entry = {
  key: string;
  /** Years from the plan's first year, and month-day. */
  due: [years: number, day: string];
  name: Words;
  /** Done by the government or a ministry, so nobody here is reminded. */
  isCentral?: true;
  /** A practice of the committee, not a legal due day. */
  isAdvised?: true;
};

const central = (key: string, due: Entry['due'], vi: string, en: string): Entry => ({
  key,
  due,
  name: { vi, en },
  isCentral: true,
});
const local = (key: string, due: Entry['due'], vi: string, en: string): Entry => ({
  key,
  due,
  name: { vi, en },
});

const ENTRIES: Record<PlanKind, readonly Entry[]> = {
  yearly: [
    central(
      'directive',
      [-1, '05-15'],
      'Thủ tướng quy định việc lập kế hoạch',
      'The Prime Minister issues the rules for the plan',
    ),
    local(
      'draft',
      [-1, '07-10'],
      'Ủy ban nhân dân gửi dự toán cho Bộ Tài chính, Kiểm toán nhà nước',
      "The People's Committee sends the draft budget to the ministry and the State Audit",
    ),
    central(
      'balance',
      [-1, '08-15'],
      'Trung ương thông báo khả năng cân đối vốn',
      'The expected capital is announced',
    ),
    central(
      'budget',
      [-1, '11-19'],
      'Thủ tướng giao dự toán ngân sách',
      'The Prime Minister assigns the budget',
    ),
    central(
      'plan',
      [-1, '11-30'],
      'Thủ tướng giao kế hoạch đầu tư công',
      'The Prime Minister assigns the investment plan',
    ),
    { key: 'opinion', due: [-1, '12-08'], name: STEP_NAMES.opinion, isAdvised: true },
    { key: 'decision', due: [-1, '12-09'], name: STEP_NAMES.decision },
    { key: 'assignment', due: [-1, '12-16'], name: STEP_NAMES.assignment },
    local(
      'divided',
      [-1, '12-31'],
      'Phân bổ chi tiết xong toàn bộ vốn',
      'All capital is divided among projects',
    ),
    central(
      'late_funds',
      [0, '09-30'],
      'Vốn bổ sung sau ngày này được giải ngân đến hết năm sau',
      'Capital added after this day can be paid until the end of next year',
    ),
    local('payment', [1, '01-31'], 'Hết hạn giải ngân kế hoạch năm', 'Payment of the plan closes'),
    local(
      'reconciled',
      [1, '02-10'],
      'Đối chiếu số dư với Kho bạc Nhà nước',
      'Balances are agreed with the Treasury',
    ),
    local(
      'advances',
      [1, '02-15'],
      'Nộp lại tạm ứng không được chuyển nguồn',
      'Advances that are not carried over are paid back',
    ),
    central(
      'treasury',
      [1, '02-20'],
      'Kho bạc Nhà nước báo cáo số chuyển nguồn',
      'The Treasury reports what is carried over',
    ),
    local(
      'carried',
      [1, '12-31'],
      'Hết hạn giải ngân vốn được kéo dài',
      'Payment of carried-over capital closes',
    ),
  ],
  medium_term: [
    central(
      'directive',
      [-2, '06-30'],
      'Thủ tướng ra chỉ thị lập kế hoạch trung hạn',
      'The Prime Minister issues the directive for the plan',
    ),
    central(
      'criteria',
      [-2, '07-31'],
      'Trung ương định tiêu chí phân bổ vốn',
      'The criteria for dividing capital are set',
    ),
    central('provisional', [-2, '09-30'], 'Trung ương dự kiến tổng mức vốn', 'The provisional total is set'),
    central('total', [-2, '12-31'], 'Trung ương thông báo tổng mức vốn', 'The total is announced'),
    local(
      'consultation',
      [-1, '01-31'],
      'Ủy ban nhân dân xin ý kiến Hội đồng nhân dân',
      "The People's Committee asks the People's Council for its opinion",
    ),
  ],
};

/** The days were read in the laws now in force; for earlier plans they are assumed to be the same. */
const CALENDARS: readonly DatedRule<typeof ENTRIES>[] = [
  { ...LAW_OF_2019, basis: `${LAW_OF_2019.basis}, Luật Ngân sách nhà nước 83/2015/QH13`, value: ENTRIES },
  {
    ...LAW_OF_2024,
    basis: `${LAW_OF_2024.basis}, Luật Ngân sách nhà nước 83/2015/QH13`,
    validTo: '2025-12-31',
    isConfirmed: false,
    value: ENTRIES,
  },
  {
    ...LAW_OF_2024,
    basis: `${LAW_OF_2024.basis}, Luật Ngân sách nhà nước 89/2025/QH15`,
    validFrom: '2026-01-01',
    value: ENTRIES,
  },
];

const WORKING_DAYS_TO_ASSIGN = 5;

export type CalendarItem = Omit<Entry, 'due'> & {
  dueOn: string;
  /** Null where Plenum has no record that shows it. */
  isDone: boolean | null;
};
type Progress = { steps: readonly Pick<Step, 'step' | 'decidedOn'>[]; isDivided: boolean | null };

/** Null where no total is recorded, or the caller does not see it. */
export const isDivided = ({ sources }: Pick<CapitalPlan, 'sources'>): boolean | null => {
  const rests = sources.flatMap(({ undivided }) => (undivided === null ? [] : [decimal(undivided)]));
  return rests.length ? rests.every((rest) => rest.lte(0)) : null;
};

export const findCalendar = (
  { kind, firstYear }: Pick<PlanHead, 'kind' | 'firstYear'>,
  progress: Progress = { steps: [], isDivided: null },
): { rule: RuleBasis; items: CalendarItem[] } | null => {
  const found = findRuleOn(CALENDARS, `${firstYear}-01-01`);
  if (!found) return null;
  const { value, ...rule } = found;
  const dayOf = (step: StepName) => progress.steps.find((one) => one.step === step)?.decidedOn;
  const decidedOn = dayOf('decision') ?? `${firstYear - 1}-12-09`;
  const year = Number(decidedOn.slice(0, 4));
  const assignBy =
    year >= FIRST_YEAR && year < LAST_YEAR ? addWorkingDays(decidedOn, WORKING_DAYS_TO_ASSIGN) : null;
  const isDone = (key: string): boolean | null => {
    if (key in STEP_NAMES) return dayOf(key as StepName) !== undefined;
    return key === 'divided' ? progress.isDivided : null;
  };
  const items = value[kind].map(({ due: [years, day], ...entry }) => ({
    ...entry,
    dueOn: (entry.key === 'assignment' && assignBy) || `${firstYear + years}-${day}`,
    isDone: isDone(entry.key),
  }));
  return { rule, items: items.toSorted((a, b) => a.dueOn.localeCompare(b.dueOn)) };
};
