// A frame is the period, kind and place that figures inherit from their document. When it is misread, all of them are
// wrong in the same way, so they are corrected together.
import { z } from 'zod';
import { endpoint } from '../../kernel/endpoint.ts';
import { PeriodCode } from '../../kernel/period.ts';
import { Id, Text } from '../../kernel/schemas.ts';
import { FactId, MeasureFact } from './fact-contract.ts';

export const MOST_REFRAMED = 2000;

export const Frame = z.object({
  /** Null where the document names no year. */
  period: PeriodCode.nullable(),
  /** Targets or plans, not results. */
  isPlan: z.boolean(),
  /** A unit or another place; null for the body itself. */
  place: Text(200).nullable(),
});
export type Frame = z.output<typeof Frame>;

const FrameGroup = Frame.extend({
  figures: z.array(
    // The cells of a table have the text of their row, so they also have their name.
    MeasureFact.pick({ id: true, text: true }).extend({ name: z.string().optional() }),
  ),
});
export type FrameGroup = z.output<typeof FrameGroup>;

/** Absent fields are kept. */
const FrameChange = Frame.extend({ period: PeriodCode }).partial();
export type FrameChange = z.output<typeof FrameChange>;

export const frameContract = {
  listReadingFrames: endpoint({
    method: 'GET',
    path: '/api/readings/:id/frames',
    permission: 'readings.write',
    summary: 'The figures of a reading, grouped by period, kind and place, the main group first',
    input: z.object({ id: Id }),
    output: z.object({ revision: z.number().int(), groups: z.array(FrameGroup) }),
  }),
  correctReadingFrame: endpoint({
    method: 'POST',
    path: '/api/readings/:id/frames',
    permission: 'readings.write',
    summary: 'Give several figures of a draft another period, kind or place; absent fields are kept',
    input: FrameChange.extend({
      id: Id,
      expectedRevision: z.number().int(),
      factIds: z.array(FactId).min(1).max(MOST_REFRAMED),
    }),
    output: z.object({ revision: z.number().int() }),
  }),
};
