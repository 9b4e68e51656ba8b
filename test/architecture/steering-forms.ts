// The forms of obstacles and the steering group, for edits.test.ts.
import { contract as steering } from '../../src/features/steering/contract.ts';
import type { World } from '../harness/index.ts';
import { OBSTACLE, raiseObstacle } from '../harness/obstacle.ts';
import { groupOf, MEETING, planMeeting } from '../harness/steering.ts';

export const STEERING_FORMS = {
  'obstacles.updateObstacle': async (world: World) => ({
    ids: { id: (await raiseObstacle(world, 'nga', 'STC')).body.id },
    opened: OBSTACLE,
    first: { text: 'Còn 40 hộ' },
    clash: { text: 'Còn 38 hộ' },
    beside: { cause: 'procedure' },
  }),
  'steering.saveSteeringGroup': async (world: World) => {
    const { body: opened } = await world.call('nga', steering.saveSteeringGroup, groupOf(world));
    return {
      ids: {},
      opened,
      first: { name: 'Tổ công tác' },
      clash: { name: 'Tổ đôn đốc' },
      beside: { basis: 'QĐ 12' },
    };
  },
  'steering.updateSteeringMeeting': async (world: World) => ({
    ids: { id: await planMeeting(world) },
    opened: MEETING,
    first: { title: 'Họp lần 2' },
    clash: { title: 'Họp lần 3' },
    beside: { place: 'Hội trường' },
  }),
  'steering.updateSteeringConclusion': async (world: World) => {
    const [id, opened] = [await planMeeting(world), { text: 'Rà soát' }];
    const { conclusionId } = (await world.call('nga', steering.addSteeringConclusion, { id, ...opened }))
      .body;
    return { ids: { id, conclusionId }, opened, first: { text: 'Rà soát vốn' }, clash: { text: 'Đôn đốc' } };
  },
};
