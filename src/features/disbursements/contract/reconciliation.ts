// Control totals of a month, their comparison with the sums of the projects, and its publication.
import { z } from 'zod';
import { DecimalString } from '../../../kernel/decimal.ts';
import { Amount } from '../../../kernel/money.ts';
import type { Words } from '../../../kernel/problem.ts';
import { Id, Instant, Line } from '../../../kernel/schemas.ts';

export const MAX_CONTROL_TOTALS = 500;
export const SCOPES = ['total', 'budget', 'source', 'unit'] as const;
export type Scope = (typeof SCOPES)[number];

export const BUDGET_NAMES = {
  central: { vi: 'Vốn trung ương', en: 'Central capital' },
  local: { vi: 'Vốn địa phương', en: 'Local capital' },
} as const satisfies Record<string, Words>;

export const Percent = z.string().regex(/^\d{1,4}(\.\d{1,3})?$/, { error: 'decimal' });

/** Of this year's capital: an amount, a rate or both. */
export const ControlTotal = z.object({
  scope: z.enum(SCOPES),
  /** Null for the total; "central" or "local" for a budget; a source; the id of a unit. */
  key: z.string().max(40).nullable().default(null),
  paid: Amount.nullable().default(null),
  /** Compared at the precision it is written with. */
  percent: Percent.nullable().default(null),
  /** The denominator of `percent`: the plan assigned by the Prime Minister, or the plan carried out. */
  base: z.enum(['assigned', 'plan']).default('plan'),
});
export type ControlTotal = z.output<typeof ControlTotal>;

export const Statement = z.object({
  issuer: Line(200),
  documentId: Id.nullable().default(null),
  totals: z.array(ControlTotal).min(1).max(MAX_CONTROL_TOTALS),
});
export type Statement = z.output<typeof Statement>;

const Message = z.object({ vi: z.string(), en: z.string() });

const Discrepancy = z.object({
  code: z.enum([
    'parts_below_total',
    'parts_above_total',
    'parts_sum',
    'amount',
    'rate',
    'lines_above_decided',
  ]),
  message: Message,
});
export type Discrepancy = z.output<typeof Discrepancy>;

const Comparison = ControlTotal.extend({
  name: Message,
  projectsPaid: DecimalString,
  projectsPercent: DecimalString.nullable(),
  /** Stated less the sum of the projects. */
  difference: DecimalString.nullable(),
  agrees: z.boolean(),
});
export type Comparison = z.output<typeof Comparison>;

export const Reconciliation = z.object({
  month: z.number().int(),
  /** `unchecked`: no total amount is stated, or the caller does not see all projects. */
  state: z.enum(['agrees', 'differs', 'unchecked']),
  statement: Statement.nullable(),
  comparisons: z.array(Comparison),
  discrepancies: z.array(Discrepancy),
  /** The figures up to this month cannot change; 0 when nothing is published. */
  frozenThrough: z.number().int(),
  /** Of the whole year, the latest first. */
  publications: z.array(
    z.object({
      id: Id,
      month: z.number().int(),
      publishedAt: Instant,
      publishedBy: z.string().nullable(),
      reopenedAt: Instant.nullable(),
      reopenedBy: z.string().nullable(),
      reopenReason: z.string().nullable(),
    }),
  ),
});
export type Reconciliation = z.output<typeof Reconciliation>;
