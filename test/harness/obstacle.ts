import { contract as obstacles } from '../../src/features/obstacles/contract.ts';
import { contract as projects } from '../../src/features/projects/contract.ts';
import type { PersonName, UnitCode, World } from './index.ts';

export const OBSTACLE = {
  cause: 'land_clearance' as const,
  text: '42 hộ chưa nhận tiền',
  sinceOn: '2021-10-04',
};

/** An obstacle of a new project of the unit. */
export const raiseObstacle = async (world: World, who: PersonName, unit: UnitCode) => {
  const project = {
    code: 'CT-1',
    name: 'Cầu Ba Lai',
    kind: 'key_work' as const,
    ownerUnitId: world.unit[unit],
  };
  const { body } = await world.call('nga', projects.createProject, project);
  return world.call(who, obstacles.raiseObstacle, { ...OBSTACLE, projectId: body.id });
};
