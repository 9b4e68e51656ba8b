import type { VerbsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { assignObstacle } from './verbs/assign-obstacle.ts';
import { listObstacles, raiseObstacle, updateObstacle } from './verbs/obstacles.ts';
import { resolveObstacle } from './verbs/resolve-obstacle.ts';

export const verbs: VerbsOf<typeof contract> = {
  listObstacles,
  raiseObstacle,
  updateObstacle,
  assignObstacle,
  resolveObstacle,
};
