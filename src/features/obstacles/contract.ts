// Obstacles of projects. Once assigned, an obstacle is removed through a task, which holds unit, due day and result.
import { z } from 'zod';
import { endpoint } from '../../kernel/endpoint.ts';
import type { Words } from '../../kernel/problem.ts';
import { Day, Id, OptionalText, Text } from '../../kernel/schemas.ts';

export const MAX_OBSTACLE_LENGTH = 1000;

export const CAUSES = [
  'land_clearance',
  'compensation_council',
  'contractor_selection',
  'materials',
  'design_change',
  'procedure',
  'weather',
  'other',
] as const;
const Cause = z.enum(CAUSES);
export type Cause = z.output<typeof Cause>;

export const CAUSE_NAMES: Record<Cause, Words> = {
  land_clearance: { vi: 'Giải phóng mặt bằng', en: 'Land clearance' },
  compensation_council: { vi: 'Chưa lập hội đồng bồi thường', en: 'No compensation council' },
  contractor_selection: { vi: 'Lựa chọn nhà thầu', en: 'Contractor selection' },
  materials: { vi: 'Cát san lấp, vật liệu', en: 'Fill sand and materials' },
  design_change: { vi: 'Điều chỉnh thiết kế', en: 'Design change' },
  procedure: { vi: 'Thủ tục đầu tư', en: 'Investment procedure' },
  weather: { vi: 'Thời tiết, thiên tai', en: 'Weather and disasters' },
  other: { vi: 'Nguyên nhân khác', en: 'Other cause' },
};

export const Obstacle = z.object({
  id: Id,
  project: z.object({ id: Id, code: z.string(), name: z.string() }),
  cause: Cause,
  text: z.string(),
  sinceOn: Day,
  /** raised: nobody removes it yet, also after its task was refused or cancelled. */
  state: z.enum(['raised', 'assigned', 'resolved']),
  /** Null while nobody removes it, and where the task is confidential. */
  task: z
    .object({
      id: Id,
      code: z.string(),
      unit: z.object({ id: Id, name: z.string() }),
      dueOn: Day.nullable(),
      /** How often the due day was moved back. */
      extensions: z.number().int(),
      /** 0 while in time. */
      daysOverdue: z.number().int(),
      /** The unit reported it as removed; the office has not verified that yet. */
      isSubmitted: z.boolean(),
    })
    .nullable(),
  resolvedOn: Day.nullable(),
  result: z.string().nullable(),
  illustrative: z.boolean(),
});
export type Obstacle = z.output<typeof Obstacle>;

const ObstacleFields = z.object({ cause: Cause, text: Text(MAX_OBSTACLE_LENGTH), sinceOn: Day });

const Assignment = z.object({
  leadUnitId: Id,
  leadPersonId: Id.nullish(),
  deadline: Day,
  /** The title of the task; by default it names the project and the obstacle. */
  title: OptionalText(2000),
});

const ObstacleFilter = z.object({
  projectId: Id.optional(),
  standing: z.enum(['open', 'all']).default('open'),
  /** The obstacles of an earlier day, overdue as of that day. Today by default. */
  on: Day.optional(),
});
export type ObstacleFilter = z.input<typeof ObstacleFilter>;

export const contract = {
  listObstacles: endpoint({
    method: 'GET',
    path: '/api/obstacles',
    permission: 'investment.read',
    summary: 'The obstacles of one project or of all visible projects, the most overdue first',
    input: ObstacleFilter,
    output: z.object({
      obstacles: z.array(Obstacle),
      /** Whether the caller may raise and correct obstacles of the project in the filter. */
      mayRaise: z.boolean(),
    }),
  }),
  raiseObstacle: endpoint({
    method: 'POST',
    path: '/api/obstacles',
    permission: 'investment.report',
    summary: 'Record an obstacle of a project; the office can assign it in the same request',
    input: ObstacleFields.extend({
      projectId: Id,
      assignment: Assignment.nullish(),
      illustrative: z.boolean().default(false),
    }),
    output: Obstacle,
  }),
  updateObstacle: endpoint({
    method: 'PUT',
    path: '/api/obstacles/:id',
    permission: 'investment.report',
    summary: 'Correct the cause, text or first day of an open obstacle',
    input: ObstacleFields.extend({ id: Id }),
    output: Obstacle,
  }),
  assignObstacle: endpoint({
    method: 'POST',
    path: '/api/obstacles/:id/assignment',
    permission: 'investment.manage',
    summary: 'Create the task by which a unit removes the obstacle',
    input: Assignment.extend({ id: Id }),
    output: Obstacle,
  }),
  resolveObstacle: endpoint({
    method: 'POST',
    path: '/api/obstacles/:id/resolution',
    permission: 'investment.report',
    summary: 'Record that the obstacle is removed; completes its task, which only the office may do',
    input: z.object({ id: Id, note: Text(2000) }),
    output: Obstacle,
  }),
};
