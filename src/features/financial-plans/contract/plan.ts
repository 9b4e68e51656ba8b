import { z } from 'zod';
import { RuleBasis } from '../../../kernel/dated-rule.ts';
import { DecimalString } from '../../../kernel/decimal.ts';
import { SignedAmount } from '../../../kernel/money.ts';
import type { Words } from '../../../kernel/problem.ts';
import { Day, Id, Instant, OptionalLine } from '../../../kernel/schemas.ts';
import { DocumentRef } from '../../documents/contract.ts';
import { ColumnCode, PlanKind } from './columns.ts';
import { RowCode } from './rows.ts';

export const MAX_TEXT_LENGTH = 30_000;
export const MAX_SCENARIOS = 12;

export const Bilingual = z.object({ vi: z.string(), en: z.string() });

export const PlanSummary = z.object({
  id: Id,
  kind: PlanKind,
  firstYear: z.number().int(),
  version: z.number().int(),
  /** Only for those with the right finance.drafts. */
  isDraft: z.boolean(),
  illustrative: z.boolean(),
});
export type PlanSummary = z.output<typeof PlanSummary>;

export const TEXT_NAMES = {
  review: {
    vi: 'Kết quả kế hoạch trước, nguyên nhân và bài học',
    en: 'Result of the last plan, causes and lessons',
  },
  generalAim: { vi: 'Mục tiêu tổng quát', en: 'General aim' },
  specificAims: { vi: 'Mục tiêu cụ thể', en: 'Specific aims' },
  measures: { vi: 'Giải pháp', en: 'Measures' },
} as const satisfies Record<string, Words>;

const Cell = z.object({ row: RowCode, column: ColumnCode });
export type Cell = z.output<typeof Cell>;

const Value = Cell.extend({
  value: DecimalString.meta({ description: 'Million đồng, or per cent in the rows of rates' }),
});
export type Value = z.output<typeof Value>;

export const Change = Cell.extend({
  /** Null empties the cell. */
  value: SignedAmount.nullable(),
  /** The value that the person saw; the change is rejected where somebody else has replaced it. */
  before: DecimalString.nullable().default(null),
  /** Sheet and cell of an imported file. */
  place: OptionalLine(200),
});
export type Change = z.output<typeof Change>;

export const Version = z.object({
  version: z.number().int(),
  reason: z.string(),
  /** Null also where the caller may not see it. */
  document: DocumentRef.nullable(),
  fileName: z.string().nullable(),
  author: z.string(),
  createdAt: Instant,
  changes: z.array(Change),
});
export type Version = z.output<typeof Version>;

export const STEP_NAMES = {
  start: { vi: 'Bắt đầu lập kế hoạch', en: 'Drafting starts' },
  standing_opinion: {
    vi: 'Thường trực Hội đồng nhân dân cho ý kiến',
    en: 'Opinion of the Standing People’s Council',
  },
  to_ministry: { vi: 'Gửi Bộ Tài chính', en: 'Sent to the Ministry of Finance' },
  to_ministry_again: { vi: 'Gửi Bộ Tài chính lần hai', en: 'Sent to the ministry again' },
  committee_opinion: { vi: 'Cấp ủy cho ý kiến', en: 'Opinion of the Party committee' },
  council_opinion: { vi: 'Hội đồng nhân dân cho ý kiến', en: 'Opinion of the People’s Council' },
  council_decision: { vi: 'Hội đồng nhân dân quyết định', en: 'Decision of the People’s Council' },
} as const satisfies Record<string, Words>;
export type StepCode = keyof typeof STEP_NAMES;
export const StepCode = z.enum(Object.keys(STEP_NAMES) as [StepCode, ...StepCode[]]);

const Step = z.object({
  step: StepCode,
  doneOn: Day,
  document: DocumentRef.nullable(),
  note: z.string().nullable(),
});

export const Assumptions = z.object({
  /** What grows: revenue itself, or real GRDP, which revenue follows together with the planned inflation. */
  driver: z.enum(['revenue', 'grdp']).default('revenue'),
  /** Per cent a year in the years without a budget; null follows the yearly plan. */
  growth: DecimalString.nullable().default(null),
  /** Per cent by which revenue falls short in each year that is not done. */
  shortfall: DecimalString.default('0'),
});
export type Assumptions = z.output<typeof Assumptions>;

const Check = z.object({
  code: z.string(),
  name: Bilingual,
  basis: RuleBasis.nullable(),
  /** The number of comparisons that the figures allowed. */
  tested: z.number().int(),
  findings: z.array(z.object({ cell: Cell.nullable(), message: Bilingual })),
});
export type Check = z.output<typeof Check>;

export const FinancialPlan = PlanSummary.extend({
  /** The version of `values`, `totals` and `checks`. */
  shownVersion: z.number().int(),
  review: z.string().nullable(),
  generalAim: z.string().nullable(),
  specificAims: z.string().nullable(),
  measures: z.string().nullable(),
  /** As entered. */
  values: z.array(Value),
  /** As computed by formulas. */
  totals: z.array(Value),
  checks: z.array(Check),
  steps: z.array(Step),
  scenarios: z.array(Assumptions.extend({ id: Id, name: z.string() })),
});
export type FinancialPlan = z.output<typeof FinancialPlan>;
