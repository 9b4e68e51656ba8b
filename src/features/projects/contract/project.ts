// A project as listed, shown and entered.
import { z } from 'zod';
import { RuleBasis } from '../../../kernel/dated-rule.ts';
import { PersonRef } from '../../../kernel/figures.ts';
import { inputShape, outputShape } from '../../../kernel/record-fields.ts';
import { Day, Id, Instant, OptionalText, Text } from '../../../kernel/schemas.ts';
import {
  Decision,
  DecisionFields,
  DocumentRef,
  NextDecision,
  NextDecisionFields,
  Overrun,
  SourceShare,
} from './decisions.ts';
import { projectFields } from './fields.ts';

export const PROJECT_KINDS = ['key_work', 'public_investment'] as const;
export type ProjectKind = (typeof PROJECT_KINDS)[number];
export type InvestmentGroup = keyof typeof projectFields.group.options;
export const INVESTMENT_GROUPS = Object.keys(projectFields.group.options) as InvestmentGroup[];
export const PROJECT_STATUSES = [
  'idea',
  'appraisal',
  'preparing',
  'approved',
  'budgeted',
  'building',
  'finished',
  'settled',
  'closed',
  'paused',
  'stopped',
  'rejected',
] as const;
export type ProjectStatus = (typeof PROJECT_STATUSES)[number];
export const FINISHED_STATUSES: readonly ProjectStatus[] = ['finished', 'settled', 'closed'];
export const HALTED_STATUSES: readonly ProjectStatus[] = ['paused', 'stopped', 'rejected'];
/** Derived from dates. halted: paused, stopped or rejected, so that deadlines do not apply. */
export const PROJECT_STANDINGS = ['behind', 'on_course', 'finished', 'halted'] as const;
export type ProjectStanding = (typeof PROJECT_STANDINGS)[number];
export const MILESTONE_STANDINGS = ['overdue', 'near', 'waiting', 'reached_late', 'reached'] as const;
export type MilestoneStanding = (typeof MILESTONE_STANDINGS)[number];

const { note, ...listedFields } = outputShape(projectFields);

const UnitRef = z.object({ id: Id, name: z.string() });

export const Milestone = z.object({
  id: Id,
  name: z.string(),
  plannedOn: Day,
  /** When it is now expected, where that differs from the plan. */
  forecastOn: Day.nullable(),
  actualOn: Day.nullable(),
  note: z.string().nullable(),
  standing: z.enum(MILESTONE_STANDINGS),
  daysLate: z.number().int(),
});
export type Milestone = z.output<typeof Milestone>;

export const ProjectHead = z.object({
  id: Id,
  code: z.string(),
  name: z.string(),
  kind: z.enum(PROJECT_KINDS),
  ownerUnit: UnitRef,
  ...listedFields,
  status: z.enum(PROJECT_STATUSES),
  standing: z.enum(PROJECT_STANDINGS),
  /** Days late of the latest milestone, or of the end. */
  daysLate: z.number().int(),
  milestones: z.object({ all: z.number().int(), reached: z.number().int() }),
  /** The first milestone not reached. */
  next: z.object({ name: z.string(), plannedOn: Day }).nullable(),
  /** Whether it is in the public list of projects. */
  isPublic: z.boolean(),
  /** `id` changes with every new photo. */
  photo: z.object({ id: Id, alt: z.string() }).nullable(),
  illustrative: z.boolean(),
  revision: z.number().int(),
});
export type ProjectHead = z.output<typeof ProjectHead>;

/** One changed field, with the displayed value before and after. */
export const FieldChange = z.object({
  field: z.string(),
  before: z.string().nullable(),
  after: z.string().nullable(),
});
export type FieldChange = z.output<typeof FieldChange>;

/** The group by the law in force on `day`: that of the policy decision, or else the start of the works. */
export const ComputedGroup = z.object({
  group: z.enum(INVESTMENT_GROUPS),
  by: z.enum(['cost', 'field', 'national_capital', 'national_criterion']),
  day: Day,
  law: RuleBasis,
});
export type ComputedGroup = z.output<typeof ComputedGroup>;

export const Project = ProjectHead.omit({ milestones: true }).extend({
  contributors: z.array(UnitRef),
  /** Null also where the caller may not see it. */
  document: DocumentRef.nullable(),
  /** False where `group` was stated; it may then differ from `computedGroup`. */
  isGroupComputed: z.boolean(),
  computedGroup: ComputedGroup.nullable(),
  sources: z.array(SourceShare),
  /** Oldest first. */
  decisions: z.array(Decision),
  nextDecision: NextDecision.nullable(),
  overrun: Overrun.nullable(),
  targets: z.array(z.object({ id: Id, name: z.string(), period: z.string() })),
  /** Those that the caller may see. */
  documents: z.array(DocumentRef),
  note,
  milestones: z.array(Milestone),
  changes: z.array(
    z.object({
      id: Id,
      reason: z.string(),
      changes: z.array(FieldChange),
      by: PersonRef.nullable(),
      at: Instant,
    }),
  ),
  /** Whether the caller may report milestones as reached. */
  mayReport: z.boolean(),
});
export type Project = z.output<typeof Project>;

export const MilestoneFields = z.object({
  /** Absent for a new milestone. */
  id: Id.nullish(),
  name: Text(300),
  plannedOn: Day,
  /** Left out: the milestone keeps its forecast. */
  forecastOn: Day.nullish(),
  actualOn: Day.nullish(),
  note: OptionalText(1000),
});
export type MilestoneFields = z.output<typeof MilestoneFields>;

export const ProjectFields = z.object({
  code: Text(40),
  name: Text(500),
  kind: z.enum(PROJECT_KINDS),
  ownerUnitId: Id,
  contributorIds: z.array(Id).max(50).default([]),
  documentId: Id.nullish(),
  status: z.enum(PROJECT_STATUSES).default('preparing'),
  ...inputShape(projectFields),
  milestones: z.array(MilestoneFields).max(60).default([]),
  illustrative: z.boolean().default(false),
  // A project keeps those of the following that are left out.
  isPublic: z.boolean().optional(),
  sources: z.array(SourceShare).max(20).optional(),
  decisions: z.array(DecisionFields).max(60).optional(),
  nextDecision: NextDecisionFields.nullish(),
  targetIds: z.array(Id).max(30).optional(),
  documentIds: z.array(Id).max(60).optional(),
});
export type ProjectFields = z.output<typeof ProjectFields>;

export const ProjectFilter = z.object({
  /** Words of the name, code, place or investor; diacritics are ignored. */
  q: z.string().trim().max(200).optional(),
  kind: z.enum(PROJECT_KINDS).optional(),
  group: z.enum(INVESTMENT_GROUPS).optional(),
  status: z.enum(PROJECT_STATUSES).optional(),
  standing: z.enum(PROJECT_STANDINGS).optional(),
  /** The unit is responsible or contributes. */
  unitId: Id.optional(),
});
export type ProjectFilter = z.output<typeof ProjectFilter>;
