import { z } from 'zod';
import { Day, Id, Text } from '../../../kernel/schemas.ts';

export const MAX_CONCLUSION_LENGTH = 2000;
export const MAX_CONCLUSIONS = 100;

export const OUTCOMES = [
  'overdue',
  'in_time',
  'submitted',
  'done',
  'refused',
  'paused',
  'cancelled',
] as const;
export type Outcome = (typeof OUTCOMES)[number];

export const Conclusion = z.object({
  id: Id,
  text: z.string(),
  /** The day of its meeting. */
  concludedOn: Day,
  /** Null for a conclusion that assigns nothing, and where the task is confidential. */
  task: z
    .object({
      id: Id,
      unitName: z.string(),
      dueOn: Day.nullable(),
      outcome: z.enum(OUTCOMES),
      daysLate: z.number().int(),
      percent: z.number().int(),
    })
    .nullable(),
});
export type Conclusion = z.output<typeof Conclusion>;

export const ConclusionText = Text(MAX_CONCLUSION_LENGTH);

export const ConclusionTask = z.object({
  leadUnitId: Id,
  leadPersonId: Id.nullish(),
  deadline: Day,
  projectId: Id.nullish(),
});
