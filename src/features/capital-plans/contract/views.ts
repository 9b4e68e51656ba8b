// Views of a plan: pages of its lines, its versions, and capital by year.
import { z } from 'zod';
import { RuleBasis } from '../../../kernel/dated-rule.ts';
import { DecimalString } from '../../../kernel/decimal.ts';
import { Id, Instant } from '../../../kernel/schemas.ts';
import { Transfer } from './decisions.ts';
import { DecidedTotal, DocumentRef, PlanHead, ProjectRef, Ref } from './plan.ts';
import { Priority } from './priorities.ts';
import { CapitalKind, NationalProgramme, Source } from './terms.ts';

export const PAGE_SIZE = 50;
export const PageOfPlan = z.object({ id: Id, page: z.coerce.number().int().min(1).max(100_000).default(1) });

export const LineFilter = PageOfPlan.extend({
  /** Words of the project's name, code or place; diacritics are ignored. */
  q: z.string().trim().max(200).optional(),
  unitId: Id.optional(),
  projectId: Id.optional(),
  source: Source.optional(),
  kind: CapitalKind.optional(),
  programme: NationalProgramme.optional(),
});
export type LineFilter = z.output<typeof LineFilter>;

export const Version = z.object({
  version: z.number().int(),
  kind: z.enum(['created', 'totals', 'lines', 'transfer', 'carry_over']),
  /** Null also for callers who see only some projects, because it may name the others. */
  reason: z.string().nullable(),
  document: DocumentRef.nullable(),
  changedLines: z.number().int(),
  by: Ref.nullable(),
  at: Instant,
});
export type Version = z.output<typeof Version>;

const LineAmounts = z.object({
  assigned: DecimalString,
  added: DecimalString,
  adjusted: DecimalString,
  planned: DecimalString,
  priority: Priority.nullable(),
});
/** `before` is null for a new line, `after` for a removed one. */
export const ChangedLine = z.object({
  lineId: Id,
  /** The version that made this change. */
  version: z.number().int(),
  project: ProjectRef,
  source: Source,
  kind: CapitalKind,
  programme: NationalProgramme.nullable(),
  before: LineAmounts.nullable(),
  after: LineAmounts.nullable(),
});
export type ChangedLine = z.output<typeof ChangedLine>;

export const VersionView = Version.extend({
  totals: z.array(DecidedTotal),
  totalsBefore: z.array(DecidedTotal),
  lines: z.array(ChangedLine),
  count: z.number().int(),
});
export type VersionView = z.output<typeof VersionView>;

/** Capital belongs to the year that allotted it: `paid` includes what was paid later from its carry-over. */
const YearAmounts = z.object({ year: z.number().int(), allotted: DecimalString, paid: DecimalString });
export const MediumTermAmounts = z.object({
  total: DecimalString,
  years: z.array(YearAmounts),
  cancelled: DecimalString,
  /** The total minus what the years allotted and did not cancel. */
  left: DecimalString,
});
export type MediumTermAmounts = z.output<typeof MediumTermAmounts>;

export const ProjectCapital = z.object({
  totalCost: DecimalString.nullable(),
  cells: z.array(YearAmounts.extend({ source: Source, carriedOut: DecimalString, cancelled: DecimalString })),
  mediumTerms: z.array(
    z.object({ plan: PlanHead, total: DecimalString, left: DecimalString, debt: DecimalString }),
  ),
  /** Null where the project has no group with a limit, or no capital. */
  yearLimit: z
    .object({ group: z.string(), years: z.number().int(), limit: z.number().int(), rule: RuleBasis })
    .nullable(),
});
export type ProjectCapital = z.output<typeof ProjectCapital>;

export const ProjectCapitalChanges = z.object({
  proposed: z.array(Transfer),
  /** The latest first; at most one page. */
  changes: z.array(ChangedLine.extend({ plan: PlanHead, made: Version })),
});
export type ProjectCapitalChanges = z.output<typeof ProjectCapitalChanges>;
