// The documents of a year, processed together: what each contains, questions to the user, and one request that saves
// them all.
import { z } from 'zod';
import { DecimalString } from '../../kernel/decimal.ts';
import { endpoint } from '../../kernel/endpoint.ts';
import { AREAS, BANDS, WordsSchema } from '../../kernel/figures.ts';
import { PeriodCode } from '../../kernel/period.ts';
import { Day, Id, Instant, Year } from '../../kernel/schemas.ts';
import { FactState, Frame, contract as readings, SAVED_AS } from '../readings/contract.ts';

/** A figure as stated in a document. */
export const Stated = z.object({
  value: DecimalString.nullable(),
  valueMin: DecimalString.nullable(),
  valueMax: DecimalString.nullable(),
  unit: z.string().nullable(),
  period: PeriodCode,
  isEstimate: z.boolean(),
  /** In percent, where the document states a share of a plan but no figure. */
  share: DecimalString.nullable(),
  /** Of a plan that states a bound: "trên 10%". It applies to the signed value: "giảm trên 5%" is < −5. */
  qualifier: z.enum(['>', '>=', '<', '<=']).optional(),
});
export type Stated = z.output<typeof Stated>;

/**
 * What a document contains for a target: its plan, figures for part of the year, the figure for the whole year, or an
 * open question.
 */
export const CELL_STATES = ['plan', 'part', 'full', 'wait'] as const;
export type CellState = (typeof CELL_STATES)[number];

export const YearColumn = z.object({
  /** The id of the indicator; before the resolution is saved, a temporary id of the target in this response. */
  id: z.string(),
  name: z.string(),
  unit: z.string().nullable(),
  area: z.enum(AREAS),
  /** Null until the resolution is saved. */
  targetId: Id.nullable(),
  /** Of a saved target, the one that it is rated by comes first. */
  plans: z.array(Stated),
  /** The latest figure from all documents: for the whole year if there is one. */
  result: Stated.nullable(),
  /** Set where a result below the plan is better. */
  isCeiling: z.literal(true).optional(),
  band: z.enum(BANDS),
  isWaiting: z.boolean(),
});
export type YearColumn = z.output<typeof YearColumn>;

const Registered = z.object({
  documentId: Id,
  symbol: z.string(),
  /** The files that its figures were read from. */
  fileNames: z.array(z.string()),
  /** Null: the reading waits for this answer. Absent: the document has no figures, so none is needed. */
  savedAs: z.enum(SAVED_AS).nullish(),
});
export type Registered = z.output<typeof Registered>;

export const YearPaper = z.object({
  readingId: Id,
  title: z.string(),
  fileName: z.string(),
  issuedOn: Day.nullable(),
  status: z.enum(['draft', 'saved']),
  revision: z.number().int(),
  documentId: Id.nullable(),
  /** Of a reading under review: the registered document that has its number, and into which it is saved. */
  registered: Registered.optional(),
  /** The targets of the year come from this document. */
  setsTargets: z.boolean(),
  /** Of such a document: the columns whose plans it states, each once. */
  targetColumns: z.array(z.string()).optional(),
  /** Of a document under review: the period, kind and place of its main group of figures. */
  frame: Frame.optional(),
  /** Of a partly saved document: the same for its saved figures; `frame` covers the remaining ones. */
  savedFrame: Frame.optional(),
  /** Of a saved document: none of its figures is in use any more. */
  isWithdrawn: z.boolean().optional(),
  /** The number of figures and parts of tables that were not read, and that nobody has added. Absent: none. */
  unread: z.number().int().optional(),
  /** The file that has them. */
  unreadFileId: Id.optional(),
  /** Of a document under review: what was left out of its file, or guessed about it. Absent: nothing. */
  notes: z.array(WordsSchema).optional(),
  cells: z.array(z.object({ column: z.string(), state: z.enum(CELL_STATES), figures: z.array(Stated) })),
  /**
   * Numbers of figures. `other`: results without a target in this year; `waiting`: not saved until a question is
   * answered.
   */
  counts: z.object({
    targets: z.number().int(),
    part: z.number().int(),
    full: z.number().int(),
    other: z.number().int(),
    waiting: z.number().int(),
  }),
});
export type YearPaper = z.output<typeof YearPaper>;

/**
 * doubtful: extracted with low confidence. two_readings: a number with two possible readings. contradiction: one
 * document states two different figures. part_exceeds_whole: a part is larger than its total. two_papers: two
 * documents state different figures for one period. falls: a cumulative figure decreased. two_plans: a target with
 * two levels. place: the document is about another place. link: a figure may be the result of a target with another name,
 * or with a far larger plan. year: the document names no year. listed: a passage of the resolution may be one of its targets.
 * unread_plan: an item of its list has a quantity that was not read.
 */
export const QUESTION_KINDS = [
  'place',
  'two_plans',
  'two_readings',
  'contradiction',
  'part_exceeds_whole',
  'two_papers',
  'falls',
  'doubtful',
  'link',
  'year',
  'listed',
  'unread_plan',
] as const;
export type QuestionKind = (typeof QUESTION_KINDS)[number];

/**
 * use: this figure (or the figures of this document) instead of the other; drop: this one is wrong; for a place: to
 * which unit the figures belong.
 */
export const ANSWER_ACTS = ['use', 'drop', 'use_all', 'own', 'document_only'] as const;

const QuestionFigure = Stated.extend({
  readingId: Id,
  factId: z.string(),
  name: z.string(),
  /** A plan or target, not a result. */
  isPlan: z.boolean(),
  paper: z.string(),
  issuedOn: Day.nullable(),
  /** Set where another document of the question has the same title and day. */
  file: z.object({ name: z.string(), isSaved: z.boolean() }).optional(),
  /** The sentence, and the position of the figure in it. */
  quote: z.object({ text: z.string(), start: z.number().int(), end: z.number().int() }),
});
export type QuestionFigure = z.output<typeof QuestionFigure>;

const Decision = z.object({ readingId: Id, factId: z.string(), state: FactState });

export const Question = z.object({
  id: z.string(),
  kind: z.enum(QUESTION_KINDS),
  columns: z.array(z.string()),
  figures: z.array(QuestionFigure),
  /** Figures for comparison: the plan, and the periods before and after. */
  beside: z.array(Stated.extend({ isPlan: z.boolean() })),
  /** The other place that the document names. */
  place: z.string().nullable(),
  /** The name of the target whose result the figure may be. */
  target: z.string().optional(),
  /** A note of the document that may limit a doubtful figure to a part or another time. */
  note: z.string().optional(),
  /** Set for doubtful figures that are about no target. */
  isDetail: z.literal(true).optional(),
  /** The number of figures that are not saved until this is answered. */
  waiting: z.number().int(),
  answers: z.array(
    z.object({
      id: z.string(),
      act: z.enum(ANSWER_ACTS),
      /** The index in `figures` to which the answer refers. */
      figure: z.number().int().nullable(),
      /** The resulting decisions on the facts of the readings, to be sent to answerQuestions. */
      decisions: z.array(Decision),
    }),
  ),
  /** The answer that matches the current decisions of the readings. */
  chosen: z.string().nullable(),
  /** The decisions that undo that answer and nothing else; of an open question, those that undo the next one. */
  reopening: z.array(Decision),
});
export type Question = z.output<typeof Question>;

/** A plan that a saved document states as adjusted, and the one by which its target is rated until that is recorded. */
export const Adjustment = QuestionFigure.pick({
  readingId: true,
  factId: true,
  name: true,
  paper: true,
  issuedOn: true,
  quote: true,
}).extend({ targetId: Id, plan: Stated, adjusted: Stated });
export type Adjustment = z.output<typeof Adjustment>;

const AdjustmentRef = Adjustment.pick({ targetId: true, readingId: true, factId: true });
export type AdjustmentRef = z.output<typeof AdjustmentRef>;
const AdjustmentRefs = z.array(AdjustmentRef).min(1).max(200);

/** An item of the resolution's list that has several figures. Some offices count it as one target, others each figure. */
export const CompoundItem = z.object({
  /** The positions of its figures in the text; `start` identifies the item. */
  start: z.number().int(),
  end: z.number().int(),
  text: z.string(),
  title: z.string(),
  parts: z.number().int(),
});
export type CompoundItem = z.output<typeof CompoundItem>;

const Counting = z.object({
  items: z.array(CompoundItem),
  /** The number of targets that the year's documents state. */
  statedTotal: z.number().int().nullable(),
  /** Counting each item once gives that number. */
  isProposed: z.boolean(),
});
export type Counting = z.output<typeof Counting>;

/** A plan of the document that will become the resolution. */
export const PlanChoice = z.object({
  figure: QuestionFigure,
  /** Null where it is no target. */
  column: z.string().nullable(),
  /** Sent to answerQuestions, it makes the plan a target, or takes it out of them. */
  decision: Decision,
});
export type PlanChoice = z.output<typeof PlanChoice>;

const SettingPaper = YearPaper.pick({ readingId: true, title: true }).extend({
  symbol: z.string().nullable(),
  issuedOn: Day.nullish(),
  targets: z.number().int(),
});

export const YearPapers = z.object({
  year: z.number().int(),
  /** Years with documents under review, newest first. */
  years: z.array(z.object({ year: z.number().int(), drafts: z.number().int() })),
  /** The current resolution of the year, if one is saved. */
  resolution: z.object({ id: Id, title: z.string(), status: z.enum(['draft', 'adopted']) }).nullable(),
  /** An amendment of the adopted resolution that is not adopted yet, and so does not count. */
  draftAmendmentId: Id.optional(),
  /** The document under review that will become the year's resolution. */
  newResolution: z
    .object({ readingId: Id, issuedOn: Day.nullable(), counting: Counting, plans: z.array(PlanChoice) })
    .nullable(),
  /**
   * A document under review that would have become the resolution, and the saved one that did. With `newResolution`:
   * that resolution, and another of the body for the same year.
   */
  rivalResolution: z.object({ current: SettingPaper, proposed: SettingPaper }).optional(),
  /** Annexes of the adopted resolution that are under review, each with the number of targets that it would add. */
  lateAnnexes: z.array(SettingPaper).optional(),
  /** The place to which the figures belong. */
  ownPlace: z.string(),
  /** A compound target has a column for each of its parts. */
  columns: z.array(YearColumn),
  /** The number of targets, with a compound one counted once. */
  targetCount: z.number().int(),
  papers: z.array(YearPaper),
  questions: z.array(Question),
  /** Empty until the resolution is adopted. */
  adjustments: z.array(Adjustment),
  /** Those that a user has declined; each can be restored. */
  declinedAdjustments: z.array(Adjustment),
  /** The totals if all documents under review were saved now. */
  total: z.object({
    drafts: z.number().int(),
    targets: z.number().int(),
    figures: z.number().int(),
    waiting: z.number().int(),
  }),
});
export type YearPapers = z.output<typeof YearPapers>;

export const SavedPaper = z.object({
  readingId: Id,
  title: z.string(),
  /** Null where the document could not be saved, for the reason in `problem`. */
  documentId: Id.nullable(),
  problem: WordsSchema.nullable(),
  targets: z.number().int(),
  figures: z.number().int(),
  /** Figures that were not stored, with the reasons. */
  errors: z.array(z.object({ name: z.string(), message: WordsSchema })),
  /** The names of figures that were read for December or the last quarter, and stored for the year by their size. */
  redated: z.array(z.string()).optional(),
});
export type SavedPaper = z.output<typeof SavedPaper>;

export const contract = {
  listYearPapers: endpoint({
    method: 'GET',
    path: '/api/year-papers',
    permission: 'readings.write',
    summary: 'The documents of a year, read and saved: what each gives by target, and what has to be asked',
    input: z.object({
      /** Default: the year of most of the recently processed documents. */
      year: Year.optional(),
      /** Without a year: consider only documents processed since then. */
      readSince: Instant.optional(),
      /** Without a year: that of this reading. */
      readingId: Id.optional(),
    }),
    output: YearPapers,
  }),
  answerQuestions: endpoint({
    method: 'POST',
    path: '/api/year-papers/answer',
    permission: 'readings.write',
    summary:
      'Store the decisions of an answer in all its readings, or in none if one of their facts was decided meanwhile',
    input: z.object({
      papers: z
        .array(readings.saveDecisions.input.pick({ since: true, decisions: true }).extend({ readingId: Id }))
        .min(1)
        .max(200),
    }),
    output: z.object({ papers: z.array(YearPaper.pick({ readingId: true, revision: true })) }),
  }),
  saveYearPapers: endpoint({
    method: 'POST',
    path: '/api/year-papers/save',
    permission: 'readings.write',
    summary:
      'Save several readings of a year, the resolution first; one that fails is named and the others are kept',
    input: z.object({
      year: Year,
      papers: z
        .array(z.object({ readingId: Id, expectedRevision: z.number().int() }))
        .min(1)
        .max(200),
      /** The date on which the resolution was adopted; absent: it stays a draft. */
      adoptedOn: Day.nullish(),
      /** The `start` of each item of the new resolution that becomes one compound target. */
      combine: z.array(z.number().int()).max(200).default([]),
    }),
    output: z.object({
      papers: z.array(SavedPaper),
      resolution: z.object({ id: Id, status: z.enum(['draft', 'adopted']) }).nullable(),
      /** Why the resolution could not be adopted. */
      notAdopted: WordsSchema.nullable(),
      targets: z.number().int(),
      figures: z.number().int(),
      waiting: z.number().int(),
    }),
  }),
  adjustYearTargets: endpoint({
    method: 'POST',
    path: '/api/year-papers/adjust',
    permission: 'resolutions.write',
    summary: 'Record adjusted plans that saved documents state, as an adopted amendment of the resolution',
    input: z.object({
      year: Year,
      adoptedOn: Day,
      adjustments: AdjustmentRefs,
    }),
    output: z.object({ resolutionId: Id }),
  }),
  declineAdjustments: endpoint({
    method: 'POST',
    path: '/api/year-papers/decline-adjustments',
    permission: 'resolutions.write',
    summary: 'Decline adjusted plans that saved documents state, or restore declined ones',
    input: z.object({ year: Year, adjustments: AdjustmentRefs, isDeclined: z.boolean().default(true) }),
    output: z.object({ count: z.number().int() }),
  }),
};
