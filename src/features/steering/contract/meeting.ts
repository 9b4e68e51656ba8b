import { z } from 'zod';
import { Day, Id, Instant, Line, OptionalLine, OptionalText, Year } from '../../../kernel/schemas.ts';
import { Briefing } from './briefing.ts';
import { Conclusion } from './conclusion.ts';

export const MAX_ASSESSMENT_LENGTH = 10_000;

export const MeetingFields = z.object({
  title: Line(300),
  heldOn: Day,
  /** "08:00". */
  startsAt: z.iso
    .time({ precision: -1 })
    .nullish()
    .transform((time) => time ?? null),
  place: OptionalLine(200),
  /** The year of the plan. */
  year: Year,
  /** The cut-off is the end of this month; 13 is January of the next year. */
  month: z.number().int().min(1).max(13),
  chair: OptionalLine(300),
  attendance: OptionalText(2000),
  /** The chair's assessment, which precedes the conclusions in the notice. */
  assessment: OptionalText(MAX_ASSESSMENT_LENGTH),
});
export type MeetingFields = z.output<typeof MeetingFields>;

export const MeetingHead = z.object({
  id: Id,
  title: z.string(),
  heldOn: Day,
  startsAt: z.string().nullable(),
  place: z.string().nullable(),
  year: z.number().int(),
  month: z.number().int(),
  closedAt: Instant.nullable(),
  illustrative: z.boolean(),
});
export type MeetingHead = z.output<typeof MeetingHead>;

export const Meeting = MeetingHead.extend({
  chair: z.string().nullable(),
  attendance: z.string().nullable(),
  assessment: z.string().nullable(),
  briefing: Briefing,
  /** The briefing is the one stored at the closing, not today's. */
  isFrozen: z.boolean(),
  /** With the state that their tasks have today. */
  conclusions: z.array(Conclusion),
});
export type Meeting = z.output<typeof Meeting>;
