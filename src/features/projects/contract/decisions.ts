// What was decided about a project, from its policy to its settlement, and what is to be decided next.
import { z } from 'zod';
import { Source } from '../../../kernel/capital-sources.ts';
import { DecimalString } from '../../../kernel/decimal.ts';
import { Amount } from '../../../kernel/money.ts';
import { Day, Id, Line, OptionalLine, OptionalText } from '../../../kernel/schemas.ts';

/** In the order of a project's life. */
export const DECISION_KINDS = [
  'opinion',
  'policy',
  'policy_change',
  'approval',
  'adjustment',
  'contractor',
  'extension',
  'suspension',
  'acceptance',
  'settlement',
  'other',
] as const;
export type DecisionKind = (typeof DECISION_KINDS)[number];

const OptionalAmount = Amount.nullable().default(null);

export const DocumentRef = z.object({
  id: Id,
  symbol: z.string().nullable(),
  title: z.string(),
  isRestricted: z.boolean(),
});
export type DocumentRef = z.output<typeof DocumentRef>;

/** A decided source of capital; the amount is null where the decision states none. */
export const SourceShare = z.object({ source: Source, amount: OptionalAmount });
export type SourceShare = z.output<typeof SourceShare>;

export const DecisionFields = z.object({
  /** Absent for a new decision. */
  id: Id.nullish(),
  kind: z.enum(DECISION_KINDS),
  decider: Line(200),
  decidedOn: Day,
  /** The number of a document that is not in the register. */
  symbol: OptionalLine(100),
  documentId: Id.nullish(),
  /** The total cost after this decision; of a contract its price, of a settlement the settled value. */
  amount: OptionalAmount,
  note: OptionalText(1000),
});
export type DecisionFields = z.output<typeof DecisionFields>;

export const Decision = z.object({
  id: Id,
  kind: z.enum(DECISION_KINDS),
  decider: z.string(),
  decidedOn: Day,
  symbol: z.string().nullable(),
  document: DocumentRef.nullable(),
  amount: Amount.nullable(),
  note: z.string().nullable(),
});
export type Decision = z.output<typeof Decision>;

export const NextDecisionFields = z.object({
  subject: Line(300),
  decider: Line(200),
  dueOn: Day.nullish(),
  options: z
    .array(z.object({ name: Line(300), amount: OptionalAmount, note: OptionalLine(300) }))
    .max(6)
    .default([]),
  /** The paper that proposes it. */
  documentId: Id.nullish(),
});
export type NextDecisionFields = z.output<typeof NextDecisionFields>;

export const NextDecision = z.object({
  subject: z.string(),
  decider: z.string(),
  dueOn: Day.nullable(),
  options: z.array(z.object({ name: z.string(), amount: Amount.nullable(), note: z.string().nullable() })),
  document: DocumentRef.nullable(),
});
export type NextDecision = z.output<typeof NextDecision>;

/** The settled value, or else the total cost, against the cost that was first approved. Negative: a saving. */
export const Overrun = z.object({
  firstApproved: Amount,
  current: DecimalString,
  isSettled: z.boolean(),
  amount: DecimalString,
  /** Null where the first cost is 0. */
  percent: DecimalString.nullable(),
});
export type Overrun = z.output<typeof Overrun>;
