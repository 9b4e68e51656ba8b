// Reads documents: the text with extracted facts, the user's decision on each, and the request that saves them.
// Nothing is written to the register, the figures or a resolution before commitReading.
import { z } from 'zod';
import { DecimalString } from '../../kernel/decimal.ts';
import { DOCUMENT_TYPE_CODES } from '../../kernel/document-types.ts';
import { endpoint } from '../../kernel/endpoint.ts';
import {
  AREAS,
  BANDS,
  DIRECTIONS,
  FREQUENCIES,
  PersonRef,
  VINTAGES,
  WordsSchema,
} from '../../kernel/figures.ts';
import { PeriodCode } from '../../kernel/period.ts';
import { Day, Download, Id, Instant, OptionalText, Text, Upload } from '../../kernel/schemas.ts';
import { DecidedFact, FactId, FactState, ReviewFact, ReviewFinding, SAVED_AS } from './fact-contract.ts';
import { frameContract } from './frame-contract.ts';
import { savedFigureContract } from './saved-figure-contract.ts';
import { ScannedPages, ScanProgress } from './scan-contract.ts';

export {
  /** @public Names a schema in openapi.json, as do the other kinds of facts. */
  CountFact,
  type DecidedFact,
  DocumentFact,
  type FactKind,
  FactLink,
  FactState,
  FINDING_ANSWERS,
  MeasureFact,
  ReviewFact,
  ReviewFinding,
  SAVED_AS,
  type SavedAs,
  type SideForm,
  type Span,
  /** @public */
  TaskFact,
  /** @public */
  TaskGroupFact,
  UnreadPassage,
  type Winner,
} from './fact-contract.ts';
export { Frame, type FrameChange, type FrameGroup, MOST_REFRAMED } from './frame-contract.ts';
export { MOST_QUOTED } from './saved-figure-contract.ts';
export type { Doubt, ScannedPages, ScanProgress, Sight } from './scan-contract.ts';

export const MAX_READING_BYTES = 25 * 1024 * 1024;

export const Suggestion = z.object({
  indicatorId: Id,
  code: z.string(),
  nameVi: z.string(),
  unit: z.string(),
  /** 0 to 1. */
  score: z.number(),
  /** new: no indicator exists; it is created with this id when the document is saved as the year's resolution. */
  why: z.enum(['learned', 'name', 'new']),
  /** The indicator's stored result for the same year, where the figure is too far from it to be preselected. */
  differsFrom: z.string().optional(),
  /** Where the names differ: the probability, from words and size, that the figure is this indicator's. Absent below 0.25. */
  probability: z.number().optional(),
  /** The definition of the new indicator. */
  fields: z
    .object({ area: z.enum(AREAS), direction: z.enum(DIRECTIONS), frequency: z.enum(FREQUENCIES) })
    .nullish(),
});
export type Suggestion = z.output<typeof Suggestion>;

export const ReadingHead = z.object({
  id: Id,
  fileName: z.string(),
  format: z.string(),
  status: z.enum(['draft', 'saved', 'thrown_away']),
  revision: z.number().int(),
  factCount: z.number().int(),
  decidedCount: z.number().int(),
  documentId: Id.nullable(),
  startedBy: PersonRef.nullable(),
  startedAt: Instant,
  updatedAt: Instant,
  /** Only for a scan. */
  scan: ScanProgress.nullish(),
});
export type ReadingHead = z.output<typeof ReadingHead>;

/** The document's own metadata, used to prefill the registration form. */
export const ReadingHeader = z.object({
  type: z.enum(DOCUMENT_TYPE_CODES),
  symbol: z.string().nullable(),
  issuer: z.string().nullable(),
  issuedOn: Day.nullable(),
  title: z.string(),
  period: PeriodCode.nullable(),
  theme: z.string().nullable(),
  /** The place that the document is about. Readings made by earlier versions do not have these two fields. */
  place: z.string().nullable().default(null),
  /** The level that the document calls its own, where `place` is only a name. */
  level: z.string().nullish(),
  /** `place` is the subject of the headline. */
  isHeadlined: z.boolean().optional(),
  /** Whether the document sets the targets of a year, whatever its type. */
  setsTargets: z.boolean().default(false),
  /** Set where most of its targets adjust those of an earlier resolution. */
  adjustsTargets: z.literal(true).optional(),
  /** The period of those targets; `period` can be the year before, which a resolution reviews first. */
  targetPeriod: PeriodCode.nullish(),
  /** Of a file without a date: about the last day on which it was written. It orders figures, and is not registered. */
  writtenBy: Day.optional(),
  /** Set for a separate annex with a resolution's targets. The type, number and date above are those of the resolution. */
  annexOf: z.object({ symbol: z.string().nullable() }).optional(),
  /** The whole years for which it states results. */
  reviewedYears: z.array(z.number().int()).optional(),
});

const Replaced = z.object({ readingIds: z.array(Id), figureIds: z.array(Id) });
export type Replaced = z.output<typeof Replaced>;

export const CommitResult = z.object({
  documentId: Id,
  values: z.array(
    z.object({
      factId: z.string(),
      valueId: Id.nullable(),
      indicatorId: Id,
      name: z.string(),
      period: PeriodCode,
    }),
  ),
  newIndicators: z.number().int(),
  relations: z.number().int(),
  /** Cited documents that are not in the register. */
  missingDocuments: z.array(z.string()),
  /** Cited numbers that belong to several registered documents (of different terms), none of which was selected. */
  ambiguousDocuments: z.array(z.string()),
  resolutionId: Id.nullable(),
  /** Set where the resolution was saved as adopted. */
  adoptedOn: Day.optional(),
  targets: z.number().int(),
  taskGroups: z.number().int(),
  /** Included facts that the user linked to no indicator. */
  unlinked: z.array(z.string()),
  /** The number of figures stored with the document, with or without an indicator. */
  figures: z.number().int().optional(),
  /** Figures about a place that is not a unit of the body: stored with the document, never as the body's own. */
  elsewhere: z.array(z.string()).optional(),
  /** Figures that a newer document replaces or another states more exactly: stored with the document, not as values. */
  superseded: z.array(z.string()).optional(),
  /** Figures that were read for December or the last quarter, and stored for the year because they have its size. */
  redated: z.array(z.string()).optional(),
  /** Of a new version: the saved readings and the figures of the version before it. */
  replaced: Replaced.optional(),
  errors: z.array(z.object({ factId: z.string(), message: WordsSchema })),
});
export type CommitResult = z.output<typeof CommitResult>;

const One = z.object({ id: Id });

export const contract = {
  ...savedFigureContract,
  ...frameContract,
  listReadings: endpoint({
    method: 'GET',
    path: '/api/readings',
    permission: 'readings.write',
    summary: 'Papers being read in, newest first',
    input: z.object({ status: z.enum(['draft', 'saved', 'thrown_away']).default('draft') }),
    output: z.object({ readings: z.array(ReadingHead) }),
  }),
  startReading: endpoint({
    method: 'POST',
    path: '/api/readings',
    permission: 'readings.write',
    summary:
      'Read a paper: its text and facts become a draft to review; nothing else is saved. A scan is read after the answer',
    input: z.object({
      file: Upload,
      /** Where an identical file is under review or saved, returns its reading and starts none. */
      skipDuplicate: z.stringbool().optional(),
    }),
    output: ReadingHead.extend({ isDuplicate: z.boolean().optional() }),
    upload: { maxBytes: MAX_READING_BYTES, isStored: true },
  }),
  getReading: endpoint({
    method: 'GET',
    path: '/api/readings/:id',
    permission: 'readings.write',
    summary:
      'A draft with its text, facts, findings, decisions and suggestions; of a long one, on request, the first facts only',
    input: One.extend({ facts: z.coerce.number().int().min(1).optional() }),
    output: ReadingHead.extend({
      text: z.string(),
      notes: z.array(WordsSchema),
      facts: z.array(ReviewFact),
      /** Where the facts go on in listReadingFacts; null: these are all. */
      nextFact: z.number().int().nullable(),
      findings: z.array(ReviewFinding),
      decisions: z.array(DecidedFact),
      header: ReadingHeader,
      suggestions: z.record(z.string(), z.array(Suggestion)),
      /** Registered documents by the symbols cited in the text. */
      registered: z.record(z.string(), z.array(z.object({ id: Id, title: z.string() }))),
      /** Plenum's own counts for the year whose targets the document counts. */
      computedCounts: z.array(z.object({ band: z.enum(BANDS), count: z.number().int() })),
      result: CommitResult.nullable(),
      /** The pictures of a scan, and where its facts are seen. */
      scanned: ScannedPages.nullish(),
    }),
  }),
  getScannedPage: endpoint({
    method: 'GET',
    path: '/api/readings/:id/pages/:page',
    permission: 'readings.write',
    summary: 'The picture of a page of a scan, as it was read: level and without shadows',
    input: One.extend({ page: z.coerce.number().int().min(1) }),
    output: Download,
    download: true,
  }),
  stopScan: endpoint({
    method: 'POST',
    path: '/api/readings/:id/stop',
    permission: 'readings.write',
    summary: 'Stop reading a scan; the pages read so far are kept',
    input: One,
    output: ReadingHead,
  }),
  continueScan: endpoint({
    method: 'POST',
    path: '/api/readings/:id/continue',
    permission: 'readings.write',
    summary: 'Go on reading a scan that was stopped',
    input: One,
    output: ReadingHead,
  }),
  listReadingFacts: endpoint({
    method: 'GET',
    path: '/api/readings/:id/facts',
    permission: 'readings.write',
    summary: 'The further facts of a long draft, with their suggestions',
    input: One.extend({ from: z.coerce.number().int().min(0) }),
    output: z.object({
      facts: z.array(ReviewFact),
      nextFact: z.number().int().nullable(),
      suggestions: z.record(z.string(), z.array(Suggestion)),
    }),
  }),
  suggestIndicators: endpoint({
    method: 'GET',
    path: '/api/readings/:id/suggestions',
    permission: 'readings.write',
    summary: 'Indicators whose name means the same, best first',
    input: One.extend({
      name: z.string().max(500),
      unit: z.string().max(60).optional(),
      value: DecimalString.optional(),
    }),
    output: z.object({ suggestions: z.array(Suggestion) }),
  }),
  listChanges: endpoint({
    method: 'GET',
    path: '/api/readings/:id/changes',
    permission: 'readings.write',
    summary: 'Decisions newer than a revision, so that two people see each other’s work',
    input: One.extend({ since: z.coerce.number().int().min(0) }),
    output: z.object({
      status: z.enum(['draft', 'saved', 'thrown_away']),
      revision: z.number().int(),
      changes: z.array(DecidedFact),
    }),
  }),
  saveDecisions: endpoint({
    method: 'POST',
    path: '/api/readings/:id/decisions',
    permission: 'readings.write',
    summary: 'Keep decisions in the draft, fact by fact; answers with what others decided meanwhile',
    input: One.extend({
      since: z.number().int().min(0),
      decisions: z
        .array(z.object({ factId: FactId, state: FactState }))
        .min(1)
        .max(2000),
    }),
    output: z.object({ revision: z.number().int(), savedAt: Instant, changes: z.array(DecidedFact) }),
  }),
  throwAwayReading: endpoint({
    method: 'DELETE',
    path: '/api/readings/:id',
    permission: 'readings.write',
    summary: 'Put a draft away; it can be brought back',
    input: One,
    output: z.object({}),
  }),
  restoreReading: endpoint({
    method: 'POST',
    path: '/api/readings/:id/restore',
    permission: 'readings.write',
    summary: 'Bring a draft back that was put away',
    input: One,
    output: z.object({}),
  }),
  commitReading: endpoint({
    method: 'POST',
    path: '/api/readings/:id/commit',
    permission: 'readings.write',
    summary:
      'Save: register the document, store its figures with their places, draft its resolution; good facts are kept, bad ones said',
    input: One.extend({
      /** The revision the client last read; the request is rejected when it is out of date. */
      expectedRevision: z.number().int(),
      /** An already registered document; absent: a new one is registered with these fields. */
      documentId: Id.nullish(),
      /** With `documentId`. version: its saved figures are withdrawn. annex, or absent: they stay in use. */
      savedAs: z.enum(SAVED_AS).nullish(),
      document: z
        .object({
          type: z.enum(DOCUMENT_TYPE_CODES),
          symbol: OptionalText(60),
          issuer: OptionalText(200),
          issuerSymbol: OptionalText(40),
          issuedOn: Day.nullish(),
          title: Text(1000),
          confidentiality: z.enum(['public', 'internal', 'restricted']).default('internal'),
        })
        .nullish(),
      /** Used for facts that name no period. */
      period: PeriodCode,
      unitId: Id.nullish(),
      /** Used for figures that the document does not call an estimate. */
      vintage: z.enum(VINTAGES).default('provisional'),
      /** Creates a draft resolution from the targets and task groups. */
      resolution: z
        .object({
          title: Text(500),
          theme: OptionalText(300),
          period: PeriodCode,
          /** Of a resolution that was adopted on paper: it is saved as adopted, without a leader's approval. */
          adoptedOn: Day.nullish(),
        })
        .nullish(),
    }),
    output: CommitResult,
  }),
};
