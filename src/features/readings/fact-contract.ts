// The facts of a reading, and the user's decision on each.
import { z } from 'zod';
import { DecimalString } from '../../kernel/decimal.ts';
import { AREAS, DIRECTIONS, PersonRef } from '../../kernel/figures.ts';
import { MEASURE_KINDS } from '../../kernel/measure-kinds.ts';
import { PeriodCode } from '../../kernel/period.ts';
import { Day, Id, Instant, Text } from '../../kernel/schemas.ts';
import { MeasureRelation } from '../../kernel/stated.ts';
import { TARGET_GROUPS } from '../../kernel/target-groups.ts';

const Span = z.object({ start: z.number().int().min(0), end: z.number().int().min(0) });
export type Span = z.output<typeof Span>;

const shared = {
  id: z.string().regex(/^[a-z][a-z0-9-]{0,40}$/),
  start: z.number().int().min(0),
  end: z.number().int().min(0),
  text: z.string().max(4000),
  /** The expected share of correct facts with this confidence; 1 for a fact created by a user. */
  confidence: z.number().min(0).max(1),
  /** The spans highlighted in the text for this fact. */
  marks: z.array(Span).max(200),
};

/** Instead of a period, where the document names no year. */
const relativePeriod = {
  /** The rest of a period code, such as "9M". */
  partOfYear: z
    .string()
    .regex(/^(?:\d\d|[2-9]M|1[01]M|Q[1-4]|H[12])$/)
    .nullish(),
  /** From the year that the document reports on to the figure's own, or to the first of several. */
  yearOffset: z.int().min(-11).max(11).nullish(),
  /** Of a figure that covers several years. */
  yearCount: z.int().min(2).max(100).nullish(),
};

export const MeasureFact = z.object({
  ...shared,
  kind: z.literal('measure'),
  indicator: z.string().max(500),
  /** The document's own words, where `indicator` is the official name that was recognised in them. */
  narratedAs: z.string().max(500).nullish(),
  /** The clause in which `text` stands, where it has more words. */
  clause: z.string().max(500).nullish(),
  value: DecimalString.nullish(),
  valueMin: DecimalString.nullish(),
  valueMax: DecimalString.nullish(),
  unit: z.string().max(60).nullish(),
  qualifier: z.enum(['>', '>=', '<', '<=']).nullish(),
  approx: z.string().max(40).nullish(),
  /** For a rate: whether the value is the size of a change, or the level reached. */
  change: z.enum(['by', 'to']).nullish(),
  /** For a count: it is what was added in the period, and no total. */
  isAddition: z.boolean().nullish(),
  /** Of an addition: the total that its sentence says it led to. */
  reachedTotal: DecimalString.nullish(),
  /** Of a year's result: the earlier estimate that the text quotes beside it, in the same unit. */
  revises: DecimalString.nullish(),
  /** For a plan: it is outside the document's list of targets, mostly among the tasks, and is not adopted with them. */
  isInTasks: z.boolean().nullish(),
  /** For a target. `item`: it may be no item of that list. `plan`: the item has a quantity that was not read. */
  listDoubt: z.enum(['item', 'plan']).nullish(),
  /** For a plan: it replaces the one that was adopted for its year. */
  isAdjusted: z.boolean().nullish(),
  measureKind: z.enum(MEASURE_KINDS),
  /** The kind before a user made it a plan or a result; it returns when that is undone. */
  formerKind: z.enum(MEASURE_KINDS).nullish(),
  period: PeriodCode.nullish(),
  ...relativePeriod,
  /** For a result of a year: the day before the year's end up to which it was counted. */
  countedTo: Day.nullish(),
  /** Instead of `countedTo`, where the document names no year: its month and day, such as "12-16". */
  countedToInYear: z
    .string()
    .regex(/^(?:1[0-2]-(?:0[1-9]|[12]\d|30)|10-31)$/)
    .nullish(),
  priceBasis: z.enum(['current', 'constant']).nullish(),
  /** The place to which the figure refers, where it is not the document's own. */
  place: z.string().max(200).nullish(),
  /** The unit in charge, as the document names it. */
  owner: z.string().max(300).nullish(),
  /** Of a target with several plans: the name of this one. The others are `plan_value` relations with a basis. */
  baseline: z.string().max(300).nullish(),
  relations: z.array(MeasureRelation).max(20),
});
export type MeasureFact = z.output<typeof MeasureFact>;

export const CountFact = z.object({
  ...shared,
  kind: z.literal('count'),
  count: z.number().int(),
  total: z.number().int().nullable(),
  band: z.enum(['met_or_exceeded', 'nearly_met', 'over_80', '50_to_80', 'not_met', 'set']),
  /** Where it counts one group of targets and not all. */
  group: z.enum(TARGET_GROUPS).nullish(),
  derived: z.boolean().default(false),
  period: PeriodCode.nullish(),
  ...relativePeriod,
  place: z.string().max(200).nullish(),
});
export const DocumentFact = z.object({
  ...shared,
  kind: z.literal('document'),
  symbol: z.string().max(60),
  /** The relation from the new document to the cited one. */
  relation: z.enum(['implements', 'amends', 'replaces', 'refers']).default('refers'),
});
export type DocumentFact = z.output<typeof DocumentFact>;
export const TaskGroupFact = z.object({
  ...shared,
  kind: z.literal('task_group'),
  no: z.number().int(),
  title: z.string().max(4000),
});
export const TaskFact = z.object({
  ...shared,
  kind: z.literal('task'),
  title: z.string().max(2000),
  lead: z.string().max(300).nullish(),
  contributors: z.array(z.string().max(300)).max(50),
  due: z.string().max(20).nullish(),
  product: z.string().max(500).nullish(),
});
export const ReviewFact = z.discriminatedUnion('kind', [
  MeasureFact,
  CountFact,
  DocumentFact,
  TaskGroupFact,
  TaskFact,
]);
export type ReviewFact = z.output<typeof ReviewFact>;
export type FactKind = ReviewFact['kind'];

export const ReviewFinding = z.object({
  id: z.string(),
  code: z.string(),
  message: z.string(),
  spans: z.array(Span),
  factIds: z.array(z.string()),
  /** The second reading of an ambiguous number. */
  otherValue: DecimalString.optional(),
  /** The words of a note that may limit the figure. */
  note: z.string().optional(),
});
export type ReviewFinding = z.output<typeof ReviewFinding>;

/** A figure, or a part of a table, that the reader passed over. */
export const UnreadPassage = Span.extend({
  id: z.string(),
  /** Why the part of a table was left out; null for a figure in running text. */
  reason: z.string().nullable(),
});
export type UnreadPassage = z.output<typeof UnreadPassage>;

/** The target of a fact: an existing indicator, a new one, or a document of the register. */
export const FactLink = z.discriminatedUnion('to', [
  z.object({ to: z.literal('indicator'), indicatorId: Id }),
  z.object({
    to: z.literal('new'),
    nameVi: Text(300),
    unit: Text(60),
    area: z.enum(AREAS),
    direction: z.enum(DIRECTIONS),
  }),
  z.object({ to: z.literal('document'), documentId: Id }),
  z.object({ to: z.literal('nothing') }),
]);
export type FactLink = z.output<typeof FactLink>;

/** The other forms in which a measure can be the result of a target: its share, its change on last year, and so on. */
export const SideForm = z.enum([
  'share',
  'share_of_plan',
  'growth',
  'rise',
  'reduction',
  'percent_reduction',
  'with_excellent',
  'rank',
  'yearly',
]);
export type SideForm = z.output<typeof SideForm>;

export const FINDING_ANSWERS = ['other_period', 'other_basis', 'one_wrong', 'left_open'] as const;

/** How a file joins a registered document: as a new version that replaces its figures, or beside them. */
export const SAVED_AS = ['version', 'annex'] as const;
export type SavedAs = (typeof SAVED_AS)[number];

/** The result for which a figure was rejected. The rejection holds only while a document states that result. */
const Winner = z.object({ indicatorId: Id, period: PeriodCode, value: DecimalString });
export type Winner = z.output<typeof Winner>;

/** The decision on one fact or finding. A fact created by a user is contained in `fact`. */
export const FactState = z.object({
  status: z.enum(['open', 'accepted', 'left_out']),
  /** The fact as corrected or created by a user; replaces the extracted one. */
  fact: ReviewFact.nullish(),
  /** Absent: the suggestion is used if it is good enough. */
  link: FactLink.nullish(),
  /** The indicator that one form of the figure is the result of; null: none. Absent: only a certain match is used. */
  side: z.object({ form: SideForm, indicatorId: Id.nullable(), winner: Winner.optional() }).nullish(),
  /** The unit of the figure; absent: the whole body. */
  unitId: Id.nullish(),
  answer: z.enum(FINDING_ANSWERS).nullish(),
  /** The user chose this figure over that of a newer document, which is already saved. */
  isPreferred: z.boolean().nullish(),
  /** With `left_out`: another document's figure was chosen, and this one is saved as withdrawn, for this indicator. */
  notChosen: z.object({ indicatorId: Id.nullable(), winner: Winner.optional() }).nullish(),
  /** The adjusted plan that the figure states is not to be recorded in the resolution. */
  isDeclined: z.boolean().nullish(),
  /** Under the id `registered`, which is no fact: the answer for a reading whose number is in the register. */
  savedAs: z.enum(SAVED_AS).nullish(),
});
export type FactState = z.output<typeof FactState>;

export const FactId = z.string().regex(/^[a-z][a-z0-9-]{0,40}$/);
export const DecidedFact = z.object({
  factId: FactId,
  state: FactState,
  revision: z.number().int(),
  changedBy: PersonRef.nullable(),
  changedAt: Instant,
});
export type DecidedFact = z.output<typeof DecidedFact>;
