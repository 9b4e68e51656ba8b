// For the office: composing, saving, live facts, photos, publishing, correcting, comments.
import { z } from 'zod';
import { DecimalString } from '../../../kernel/decimal.ts';
import { endpoint } from '../../../kernel/endpoint.ts';
import {
  AREAS,
  BANDS,
  BASELINE_NAMES,
  FACT_PARTS,
  PersonRef,
  SourceRef,
  WordsSchema,
} from '../../../kernel/figures.ts';
import { Passage } from '../../../kernel/passage.ts';
import { PeriodCode } from '../../../kernel/period.ts';
import { Day, Download, Id, Instant, Text, Upload } from '../../../kernel/schemas.ts';
import { Content, Official, Run } from './content.ts';
import { PublicAnnouncement } from './public.ts';

export const PHOTO_MAX_BYTES = 12 * 1024 * 1024;

const Snapshot = z.object({ id: Id, period: PeriodCode, takenAt: Instant, hash: z.string() });

export const AnnouncementHead = z.object({
  id: Id,
  title: z.string(),
  slug: z.string().nullable(),
  status: z.enum(['draft', 'published']),
  /** The working copy differs from the published version. */
  hasUnpublished: z.boolean(),
  conference: z.object({ id: Id, title: z.string() }).nullable(),
  /** Of its figures. */
  period: z.string(),
  /** The resolution that it reports on is not adopted, or no longer. */
  isResolutionDraft: z.boolean(),
  version: z.number().int().nullable(),
  publishedAt: Instant.nullable(),
  updatedAt: Instant,
  updatedBy: PersonRef.nullable(),
  heldComments: z.number().int(),
});
export type AnnouncementHead = z.output<typeof AnnouncementHead>;

export const Version = z.object({
  version: z.number().int(),
  publishedAt: Instant,
  publishedBy: PersonRef.nullable(),
  note: z.string().nullable(),
  hash: z.string(),
});
export type Version = z.output<typeof Version>;

export const Photo = z.object({
  id: Id,
  name: z.string(),
  contentType: z.string(),
  size: z.number().int(),
  width: z.number().int(),
  height: z.number().int(),
});
export type Photo = z.output<typeof Photo>;

/** A number in the text whose figure is another one today than when it was set. */
export const FactChange = z.object({
  factId: Id,
  name: WordsSchema,
  label: WordsSchema,
  was: WordsSchema,
  /** Null when there is no such figure any more. */
  is: WordsSchema.nullable(),
});
export type FactChange = z.output<typeof FactChange>;

export const Announcement = AnnouncementHead.extend({
  snapshot: Snapshot,
  content: Content,
  official: Official,
  revision: z.number().int(),
  commentsOpen: z.boolean(),
  photos: z.array(Photo),
  versions: z.array(Version),
  changes: z.array(FactChange),
  /** Reasons why it cannot be published yet. */
  hindrances: z.array(z.object({ code: z.string(), message: WordsSchema })),
  /** Contradictions in the text that do not prevent publishing. */
  warnings: z.array(z.object({ code: z.string(), message: WordsSchema })),
});
export type Announcement = z.output<typeof Announcement>;

/** A number that may be set into the text. */
export const FactItem = z.object({
  id: Id,
  part: z.enum(FACT_PARTS),
  baseline: z.enum(BASELINE_NAMES).nullable(),
  band: z.enum(BANDS).nullable(),
  targetId: Id.nullable(),
  area: z.enum(AREAS).nullable(),
  name: WordsSchema,
  /** What the number is: "kết quả", "so với kế hoạch Trung ương giao". */
  label: WordsSchema,
  text: WordsSchema,
  value: DecimalString.nullable(),
  illustrative: z.boolean(),
});
export type FactItem = z.output<typeof FactItem>;

/** A result that the text may state: its sentence, with live numbers. */
export const ResultItem = z.object({
  key: Id,
  area: z.enum(AREAS),
  /** The results of one theme, such as farming, share a paragraph. */
  theme: z.number().int(),
  name: z.string(),
  runs: z.array(Run),
  factIds: z.array(Id),
  source: SourceRef.nullable(),
  /** The sentence may be unclear, outdated or about something else; compare it with its source before adding it. */
  needsCheck: z.boolean().optional(),
});
export type ResultItem = z.output<typeof ResultItem>;

export const ResultList = z.object({
  results: z.array(ResultItem),
  /** The sentences of a first draft in each of their wordings, so that a removed result can return to its own. */
  sentences: z.array(z.array(Run)),
});
export type ResultList = z.output<typeof ResultList>;

export const Origins = z.object({
  quotes: z.array(z.object({ source: SourceRef, issuedOn: Day.nullable(), passage: Passage.nullable() })),
  facts: z.array(
    FactItem.pick({ id: true, part: true, name: true, label: true }).extend({
      reportedBy: PersonRef.nullable(),
      /** A share of the plan that Plenum computed, and that no document states. */
      isComputed: z.boolean(),
      /** The index in `quotes`; null for a number without a document. */
      quote: z.number().int().nullable(),
      /** Of a change that Plenum computed: the index in `quotes` of the figure of the year before. */
      baseQuote: z.number().int().nullable(),
      /** Of a result that Plenum computed: the figures that it used, each with its index in `quotes`. */
      inputs: z.array(z.object({ label: WordsSchema, quote: z.number().int().nullable() })).optional(),
    }),
  ),
});
export type Origins = z.output<typeof Origins>;

export const INTERNAL_KINDS = [
  'agenda_item',
  'conclusion',
  'paper',
  'document',
  'task',
  'figures',
  'unaccepted_figures',
  'sentences',
  'unchecked_document',
] as const;

/** A part of the text that repeats or rests on something that is not public. */
export const InternalPart = z.object({
  kind: z.enum(INTERNAL_KINDS),
  /** The words repeated; of figures and sentences the document they come from, or their names. */
  text: z.string(),
  isRestricted: z.boolean(),
  /** How many figures or sentences. */
  count: z.number().int().nullable(),
  /** Of figures. */
  documentId: Id.optional(),
});
export type InternalPart = z.output<typeof InternalPart>;

/** An agenda item that a public text does not take by itself. */
export const LeftOutItem = z.object({
  itemId: Id,
  title: z.string(),
  confidentiality: z.enum(['internal', 'restricted']),
  /** The sentence for the text once the item is public; null where nothing was decided. */
  text: z.string().nullable(),
});
export type LeftOutItem = z.output<typeof LeftOutItem>;

export const Comment = z.object({
  id: Id,
  announcement: z.object({ id: Id, title: z.string(), slug: z.string().nullable() }),
  name: z.string(),
  text: z.string(),
  status: z.enum(['held', 'approved', 'rejected']),
  createdAt: Instant,
  decidedBy: PersonRef.nullable(),
  decidedAt: Instant.nullable(),
  reason: z.string().nullable(),
});
export type Comment = z.output<typeof Comment>;

const One = z.object({ id: Id });
const expectedRevision = z.number().int();
/** The publisher has read which parts come from internal sources; recorded in the audit log. */
const confirmsInternal = z.boolean().default(false);
const write = 'announcements.write';

export const staffContract = {
  listAnnouncements: endpoint({
    method: 'GET',
    path: '/api/announcements',
    permission: 'announcements.read',
    summary: 'Announcements, last changed first',
    input: z.object({}),
    output: z.object({ announcements: z.array(AnnouncementHead) }),
  }),
  getAnnouncement: endpoint({
    method: 'GET',
    path: '/api/announcements/:id',
    permission: 'announcements.read',
    summary: 'The working copy with its versions, photos, and numbers that changed since they were set',
    input: One,
    output: Announcement,
  }),
  composeAnnouncement: endpoint({
    method: 'POST',
    path: '/api/announcements',
    permission: write,
    summary:
      "A first draft from the frozen figures of a conference or a snapshot, or from today's of a period",
    input: z.object({
      conferenceId: Id.nullish(),
      snapshotId: Id.nullish(),
      /** Without a conference or a snapshot: the figures of this period are frozen now. */
      period: PeriodCode.nullish(),
      title: z.string().trim().max(300).nullish(),
    }),
    output: Announcement,
  }),
  saveAnnouncement: endpoint({
    method: 'PUT',
    path: '/api/announcements/:id',
    permission: write,
    summary: 'Save the working copy; refused with a conflict when somebody else saved meanwhile',
    input: One.extend({ title: Text(300), content: Content, official: Official, expectedRevision }),
    output: Announcement,
  }),
  deleteAnnouncement: endpoint({
    method: 'DELETE',
    path: '/api/announcements/:id',
    permission: write,
    summary: 'Throw a draft away that was never published',
    input: One,
    output: z.object({}),
  }),
  listAnnouncementFacts: endpoint({
    method: 'GET',
    path: '/api/announcements/:id/facts',
    permission: 'announcements.read',
    summary: 'The numbers of the snapshot that can be set into the text',
    input: One,
    output: z.object({ facts: z.array(FactItem) }),
  }),
  listAnnouncementResults: endpoint({
    method: 'GET',
    path: '/api/announcements/:id/results',
    permission: 'announcements.read',
    summary: 'Results of the year, each as a sentence ready to be set into the text or taken out of it',
    input: One,
    output: ResultList,
  }),
  listAnnouncementOrigins: endpoint({
    method: 'GET',
    path: '/api/announcements/:id/origins',
    permission: 'announcements.read',
    summary: 'For each number in the text or its snapshot, the passage of the document that states it',
    input: One,
    output: Origins,
  }),
  acceptFactChanges: endpoint({
    method: 'POST',
    path: '/api/announcements/:id/facts/accept',
    permission: write,
    summary: "Put today's figures in the place of the named ones; they are frozen in a snapshot of their own",
    input: One.extend({ factIds: z.array(Id).min(1).max(2000), expectedRevision }),
    output: Announcement,
  }),
  uploadPhoto: endpoint({
    method: 'POST',
    path: '/api/announcements/:id/photos',
    permission: write,
    summary: 'Add a photo (JPEG, PNG or WebP), told by its content',
    input: One.extend({ file: Upload }),
    output: Photo,
    upload: { maxBytes: PHOTO_MAX_BYTES, isStored: true },
  }),
  downloadPhoto: endpoint({
    method: 'GET',
    path: '/api/announcements/:id/photos/:photoId',
    permission: 'announcements.read',
    summary: 'A photo of an announcement',
    input: z.object({ id: Id, photoId: Id }),
    output: Download,
    download: true,
  }),
  downloadAnnouncementDocx: endpoint({
    method: 'GET',
    path: '/api/announcements/:id/docx',
    permission: 'announcements.read',
    summary: 'The working copy as a paper in its prescribed format; every number in it carries its id',
    input: One,
    output: Download,
    download: true,
  }),
  previewAnnouncement: endpoint({
    method: 'GET',
    path: '/api/announcements/:id/preview',
    permission: 'announcements.read',
    summary: 'The working copy as the public page would get it',
    input: One,
    output: PublicAnnouncement,
  }),
  listAnnouncementSources: endpoint({
    method: 'GET',
    path: '/api/announcements/:id/sources',
    permission: 'announcements.read',
    summary:
      'What of the saved text comes from internal or restricted sources, and which agenda items were left out of it as not public',
    input: One,
    output: z.object({ internalParts: z.array(InternalPart), leftOut: z.array(LeftOutItem) }),
  }),
  publishAnnouncement: endpoint({
    method: 'POST',
    path: '/api/announcements/:id/publish',
    permission: 'announcements.publish',
    summary: 'Publish the working copy at its stable address, frozen',
    input: One.extend({ expectedRevision, confirmsInternal }),
    output: Announcement,
  }),
  correctAnnouncement: endpoint({
    method: 'POST',
    path: '/api/announcements/:id/corrections',
    permission: 'announcements.publish',
    summary: 'Publish a dated, visible correction; what stood before can still be read',
    input: One.extend({ note: Text(1000), expectedRevision, confirmsInternal }),
    output: Announcement,
  }),
  setCommentsOpen: endpoint({
    method: 'PUT',
    path: '/api/announcements/:id/comments-open',
    permission: 'comments.moderate',
    summary: 'Let readers comment, or not',
    input: One.extend({ open: z.boolean() }),
    output: z.object({}),
  }),
  listComments: endpoint({
    method: 'GET',
    path: '/api/comments',
    permission: 'comments.moderate',
    summary: 'Comments, held ones first',
    input: z.object({
      status: z.enum(['held', 'approved', 'rejected']).optional(),
      announcementId: Id.optional(),
      limit: z.coerce.number().int().min(1).max(500).default(100),
    }),
    output: z.object({ comments: z.array(Comment), held: z.number().int() }),
  }),
  decideComment: endpoint({
    method: 'POST',
    path: '/api/comments/:id/decision',
    permission: 'comments.moderate',
    summary: 'Approve or reject a comment; a decision can be changed later',
    input: One.extend({
      decision: z.enum(['approved', 'rejected']),
      reason: z.string().trim().max(500).nullish(),
    }),
    output: Comment,
  }),
};
