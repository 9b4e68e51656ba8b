import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { edits } from './edits.ts';
import { verbs } from './verbs.ts';

export { maySeeMeetings } from './queries/group.ts';
export const steering = slice({ name: 'steering', contract, verbs, edits });
