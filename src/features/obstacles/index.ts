import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { edits } from './edits.ts';
import { verbs } from './verbs.ts';

export { CAUSE_NAMES, type Obstacle } from './contract.ts';
export { selectObstacles } from './queries.ts';
export const obstacles = slice({ name: 'obstacles', contract, verbs, edits });
