// A capital plan and its lines, as listed and entered.
import { z } from 'zod';
import { DecimalString } from '../../../kernel/decimal.ts';
import { Amount, SignedAmount } from '../../../kernel/money.ts';
import { Day, Id, Text } from '../../../kernel/schemas.ts';
import { Priority } from './priorities.ts';
import { CapitalKind, NationalProgramme, Source } from './terms.ts';

export const PlanKind = z.enum(['medium_term', 'yearly']);
export type PlanKind = z.output<typeof PlanKind>;

export const Ref = z.object({ id: Id, name: z.string() });
export const DocumentRef = z.object({ id: Id, symbol: z.string().nullable(), title: z.string() });
export type DocumentRef = z.output<typeof DocumentRef>;
export const ProjectRef = z.object({ id: Id, code: z.string(), name: z.string() });
export type ProjectRef = z.output<typeof ProjectRef>;

export const PlanHead = z.object({
  id: Id,
  kind: PlanKind,
  firstYear: z.number().int(),
  lastYear: z.number().int(),
  version: z.number().int(),
  illustrative: z.boolean(),
});
export type PlanHead = z.output<typeof PlanHead>;

export const DecidedTotal = z.object({ source: Source, assigned: Amount, added: Amount.default('0') });
export type DecidedTotal = z.output<typeof DecidedTotal>;

export const SourceSummary = z.object({
  source: Source,
  /** Null where no total is recorded, and for callers who see only some of the projects. */
  decided: z.object({ assigned: DecimalString, added: DecimalString, total: DecimalString }).nullable(),
  /** The lines of the plan's own capital; those carried over and of other kinds are apart. */
  allotted: DecimalString,
  /** Part of `allotted`. */
  programmes: DecimalString,
  /** Decided minus allotted; negative where the lines exceed the total. */
  undivided: DecimalString.nullable(),
  carriedOver: DecimalString,
  other: DecimalString,
});
export type SourceSummary = z.output<typeof SourceSummary>;

export const CapitalPlan = PlanHead.extend({
  sources: z.array(SourceSummary),
  lineCount: z.number().int(),
  projectCount: z.number().int(),
  /** False where the sums cover only the projects of the caller's units. */
  isWhole: z.boolean(),
});
export type CapitalPlan = z.output<typeof CapitalPlan>;

export const CapitalLine = z.object({
  id: Id,
  planId: Id,
  projectId: Id,
  projectCode: z.string(),
  projectName: z.string(),
  ownerUnit: Ref,
  group: z.string().nullable(),
  sector: z.string().nullable(),
  source: Source,
  kind: CapitalKind,
  programme: NationalProgramme.nullable(),
  priority: Priority.nullable(),
  assigned: DecimalString,
  added: DecimalString,
  adjusted: DecimalString,
  /** assigned + added + adjusted. */
  planned: DecimalString,
  accepted: DecimalString,
  paid: DecimalString,
  advance: DecimalString,
  reportedMonth: z.number().int().nullable(),
  /** The last day of payment of carried-over capital; null for other kinds. */
  payableUntil: Day.nullable(),
});
export type CapitalLine = z.output<typeof CapitalLine>;

/** Project, source, kind and programme identify the line. A field left out keeps its value, or is 0 in a new line. */
export const LineInput = z.object({
  projectId: Id,
  source: Source,
  kind: CapitalKind.default('current'),
  programme: NationalProgramme.nullish(),
  assigned: Amount.optional(),
  added: Amount.optional(),
  adjusted: SignedAmount.optional(),
  priority: Priority.nullish(),
  /** For carried-over capital that ends before 31 December. */
  payableUntil: Day.nullish(),
  remove: z.boolean().optional(),
});
export type LineInput = z.output<typeof LineInput>;

export const MAX_LINES_PER_CALL = 5000;

export const PlanChange = z.object({
  id: Id,
  reason: Text(1000),
  documentId: Id.nullish(),
  /** The version the caller saw. The change is refused only where something it touches has changed since. */
  baseVersion: z.number().int().min(1).max(1_000_000).optional(),
});
