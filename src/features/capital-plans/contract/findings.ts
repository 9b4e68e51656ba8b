// The results of checking a plan, or lines proposed for it.
import { z } from 'zod';
import { Id, Instant } from '../../../kernel/schemas.ts';
import { DocumentRef, ProjectRef, Ref } from './plan.ts';
import { Source } from './terms.ts';

const Bilingual = z.object({ vi: z.string(), en: z.string() });

/** A line with one of these cannot be saved. */
const REFUSALS = [
  'unknown_project',
  'duplicate_line',
  'negative_plan',
  'below_paid',
  'line_in_use',
  'wrong_kind',
  'carry_over_past_end',
] as const;
/** These are saved and stay listed until the plan is corrected or, where the law allows an exception, explained. */
export const WARNINGS = [
  'above_decided_total',
  'source_not_decided',
  'undivided',
  'not_in_medium_term',
  'other_source',
  'above_medium_term',
  'above_total_cost',
  'too_many_years',
  'order_of_allotment',
  'debt_for_works',
  'carried_above_unpaid',
] as const;
export type Warning = (typeof WARNINGS)[number];

export const Finding = z.object({
  /** The same for as long as the check finds the same facts. */
  key: z.string(),
  check: z.enum([...REFUSALS, ...WARNINGS]),
  severity: z.enum(['refused', 'warning']),
  /** The position among the proposed lines; null for a finding about a whole source or a stored plan. */
  index: z.number().int().nullable(),
  projectId: Id.nullable(),
  project: ProjectRef.nullable(),
  source: Source.nullable(),
  message: Bilingual,
  basis: z.object({ text: z.string(), isConfirmed: z.boolean() }).nullable(),
  /** The exception that the law allows; null where the plan has to be corrected. */
  exception: Bilingual.nullable(),
  explanation: z
    .object({
      text: z.string(),
      document: DocumentRef.nullable(),
      by: Ref.nullable(),
      at: Instant,
    })
    .nullable(),
});
export type Finding = z.output<typeof Finding>;
