import type { VerbsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import {
  addSteeringConclusion,
  removeSteeringConclusion,
  updateSteeringConclusion,
} from './verbs/conclusions.ts';
import { downloadSteeringConclusions } from './verbs/download-conclusions.ts';
import { getSteering, saveSteeringGroup } from './verbs/group.ts';
import {
  closeSteeringMeeting,
  deleteSteeringMeeting,
  getSteeringMeeting,
  planSteeringMeeting,
  reopenSteeringMeeting,
  updateSteeringMeeting,
} from './verbs/meetings.ts';

export const verbs: VerbsOf<typeof contract> = {
  getSteering,
  saveSteeringGroup,
  planSteeringMeeting,
  getSteeringMeeting,
  updateSteeringMeeting,
  deleteSteeringMeeting,
  closeSteeringMeeting,
  reopenSteeringMeeting,
  addSteeringConclusion,
  updateSteeringConclusion,
  removeSteeringConclusion,
  downloadSteeringConclusions,
};
