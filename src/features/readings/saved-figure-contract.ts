// Changes to the figures of a document that is already saved. The values of indicators follow them.
import { z } from 'zod';
import { DecimalString } from '../../kernel/decimal.ts';
import { endpoint } from '../../kernel/endpoint.ts';
import { HEDGES } from '../../kernel/hedges.ts';
import { MEASURE_KINDS } from '../../kernel/measure-kinds.ts';
import { PeriodCode } from '../../kernel/period.ts';
import { Id, Instant, Text } from '../../kernel/schemas.ts';
import { MeasureRelation } from '../../kernel/stated.ts';
import { UnreadPassage } from './fact-contract.ts';

const Several = z.object({ ids: z.array(Id).min(1).max(1000) });
/** `figures`: how many changed; those that were in the requested state already do not count. */
const Changed = z.object({ figures: z.number().int() });

/** The length of a figure's passage, in characters. */
export const MOST_QUOTED = 2000;

export const savedFigureContract = {
  listUnreadPassages: endpoint({
    method: 'GET',
    path: '/api/document-figures/unread',
    permission: 'readings.write',
    summary: 'Figures and tables of a saved file that were not read, and that nobody has added since',
    input: z.object({ documentId: Id, fileId: Id }),
    output: z.object({ passages: z.array(UnreadPassage) }),
  }),
  addDocumentFigure: endpoint({
    method: 'POST',
    path: '/api/document-figures',
    permission: 'readings.write',
    summary: 'Add a figure that was not read to a saved document, with the passage that states it',
    input: z.object({
      documentId: Id,
      /** The file in whose text `start` and `end` are positions; absent: the first. */
      fileId: Id.nullish(),
      start: z.number().int().min(0),
      end: z.number().int().min(1),
      name: Text(500),
      value: DecimalString,
      hedge: z.enum(HEDGES).default('exact'),
      relations: z.array(MeasureRelation).max(20).optional(),
      unit: Text(60).optional(),
      kind: z.enum(MEASURE_KINDS),
      period: PeriodCode,
      /** A unit or another place; absent or null: the body itself. */
      place: Text(200).nullish(),
      /** Absent: the indicator that certainly has this name, if there is one. Null: none. */
      indicatorId: Id.nullish(),
    }),
    output: z.object({ id: Id }),
  }),
  correctDocumentFigure: endpoint({
    method: 'POST',
    path: '/api/document-figures/:id/correct',
    permission: 'readings.write',
    summary:
      'Correct a misread figure of a saved document, or link it to an indicator; absent fields are kept',
    input: z.object({
      id: Id,
      name: Text(500).optional(),
      value: DecimalString.optional(),
      hedge: z.enum(HEDGES).optional(),
      /** Replaces all comparisons, such as the growth and the share of the plan. */
      relations: z.array(MeasureRelation).max(20).optional(),
      unit: Text(60).optional(),
      kind: z.enum(MEASURE_KINDS).optional(),
      period: PeriodCode.optional(),
      /** A unit or another place; null for the body itself. */
      place: Text(200).nullable().optional(),
      /**
       * A new period or place, or a change between result and plan, also applies to the document's other results (or
       * plans) of this figure's period and place.
       */
      withAlike: z.boolean().optional(),
      /** Null: the figure counts for no indicator. */
      indicatorId: Id.nullable().optional(),
      /** `recordedAt` as the client last read it; absent: no check for concurrent changes. */
      expectedAt: Instant.optional(),
    }),
    output: z.object({ recordedAt: Instant }),
  }),
  addTargetFromFigure: endpoint({
    method: 'POST',
    path: '/api/document-figures/:id/target',
    permission: 'resolutions.write',
    summary:
      'Make a target of a plan that a saved document states; an adopted resolution gets a draft amendment',
    input: z.object({ id: Id, resolutionId: Id }),
    /** `resolutionId`: of the draft that has the target. */
    output: z.object({ resolutionId: Id, targetId: Id }),
  }),
  withdrawDocumentFigures: endpoint({
    method: 'POST',
    path: '/api/document-figures/withdraw',
    permission: 'readings.write',
    summary: 'Stop using figures of saved documents; their indicators fall back to the next best value',
    input: Several,
    output: Changed,
  }),
  restoreDocumentFigures: endpoint({
    method: 'POST',
    path: '/api/document-figures/restore',
    permission: 'readings.write',
    summary: 'Use withdrawn figures again',
    input: Several,
    output: Changed,
  }),
};
