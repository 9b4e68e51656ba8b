// The steering group on disbursement and its meetings.
import { z } from 'zod';
import { endpoint } from '../../kernel/endpoint.ts';
import { Download, Id, Text } from '../../kernel/schemas.ts';
import { ConclusionTask, ConclusionText } from './contract/conclusion.ts';
import { Group, GroupFields } from './contract/group.ts';
import { Meeting, MeetingFields, MeetingHead } from './contract/meeting.ts';

export * from './contract/briefing.ts';
export * from './contract/conclusion.ts';
export * from './contract/group.ts';
export * from './contract/meeting.ts';

const One = z.object({ id: Id });
const OneConclusion = One.extend({ conclusionId: Id });
const Done = z.object({});
const read = 'investment.read';
const manage = 'investment.manage';

export const contract = {
  getSteering: endpoint({
    method: 'GET',
    path: '/api/steering',
    permission: read,
    summary:
      'The steering group and, for its members and those who see all projects, its meetings, newest first',
    input: z.object({}),
    output: z.object({
      group: Group.nullable(),
      meetings: z
        .array(MeetingHead.extend({ tasks: z.number().int(), tasksDone: z.number().int() }))
        .nullable(),
    }),
  }),
  saveSteeringGroup: endpoint({
    method: 'PUT',
    path: '/api/steering/group',
    permission: manage,
    summary: 'Set up or change the steering group; it has exactly one head',
    input: GroupFields,
    output: Group,
  }),
  planSteeringMeeting: endpoint({
    method: 'POST',
    path: '/api/steering/meetings',
    permission: manage,
    summary: 'Plan a meeting and notify the members',
    input: MeetingFields.extend({ illustrative: z.boolean().default(false) }),
    output: One,
  }),
  getSteeringMeeting: endpoint({
    method: 'GET',
    path: '/api/steering/meetings/:id',
    permission: read,
    summary:
      'A meeting with its conclusions and the figures of all projects; those of its closing once it is closed',
    input: One,
    output: Meeting,
  }),
  updateSteeringMeeting: endpoint({
    method: 'PUT',
    path: '/api/steering/meetings/:id',
    permission: manage,
    summary: 'Change an open meeting; members are notified of a new day, time or place',
    input: MeetingFields.extend(One.shape),
    output: Done,
  }),
  deleteSteeringMeeting: endpoint({
    method: 'DELETE',
    path: '/api/steering/meetings/:id',
    permission: manage,
    summary: 'Cancel an open meeting that has no conclusions',
    input: One,
    output: Done,
  }),
  closeSteeringMeeting: endpoint({
    method: 'POST',
    path: '/api/steering/meetings/:id/closing',
    permission: manage,
    summary: 'Close a meeting, store the figures that it saw and notify the members',
    input: One,
    output: Done,
  }),
  reopenSteeringMeeting: endpoint({
    method: 'POST',
    path: '/api/steering/meetings/:id/reopening',
    permission: manage,
    summary: 'Open a meeting again to correct it, with its stored figures or with those of today',
    input: One.extend({ reason: Text(500), keepsFigures: z.boolean().default(true) }),
    output: Done,
  }),
  addSteeringConclusion: endpoint({
    method: 'POST',
    path: '/api/steering/meetings/:id/conclusions',
    permission: manage,
    summary: 'Record a conclusion; with a unit and a due day it becomes a task',
    input: One.extend({ text: ConclusionText, task: ConclusionTask.nullish() }),
    output: z.object({ conclusionId: Id, taskId: Id.nullable() }),
  }),
  updateSteeringConclusion: endpoint({
    method: 'PUT',
    path: '/api/steering/meetings/:id/conclusions/:conclusionId',
    permission: manage,
    summary: 'Correct the text of a conclusion, and with it the title of its task',
    input: OneConclusion.extend({ text: ConclusionText }),
    output: Done,
  }),
  removeSteeringConclusion: endpoint({
    method: 'DELETE',
    path: '/api/steering/meetings/:id/conclusions/:conclusionId',
    permission: manage,
    summary: 'Remove a conclusion and cancel its open task',
    input: OneConclusion,
    output: Done,
  }),
  downloadSteeringConclusions: endpoint({
    method: 'GET',
    path: '/api/steering/meetings/:id/notice',
    permission: read,
    summary: 'The notice of the conclusions as a Word file; a draft until the meeting is closed',
    input: One,
    output: Download,
    download: true,
  }),
};
