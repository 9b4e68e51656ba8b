// The forms of obstacles and the steering group, for edits.test.ts.
import type { World } from '../harness/index.ts';
import { OBSTACLE, raiseObstacle } from '../harness/obstacle.ts';

export const STEERING_FORMS = {
  'obstacles.updateObstacle': async (world: World) => ({
    ids: { id: (await raiseObstacle(world, 'nga', 'STC')).body.id },
    opened: OBSTACLE,
    first: { text: 'Còn 40 hộ' },
    clash: { text: 'Còn 38 hộ' },
    beside: { cause: 'procedure' },
  }),
};
