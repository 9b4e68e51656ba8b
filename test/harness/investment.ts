// Projects and capital plans for tests. Amounts are million đồng.
import { contract, type LineInput } from '../../src/features/capital-plans/contract.ts';
import { listCapitalLines } from '../../src/features/capital-plans/index.ts';
import { contract as projects } from '../../src/features/projects/contract.ts';
import type { RequestOf } from '../../src/kernel/endpoint.ts';
import type { Answer, World } from './world.ts';

export const bodyOf = <T>({ status, body }: Answer<T>): T => {
  if (status !== 200) throw new Error(`${status}: ${JSON.stringify(body)}`);
  return body;
};

/** Returns the id. The finance department owns the project unless `fields` name another unit. */
export const addProject = async (
  world: World,
  code: string,
  fields: Partial<RequestOf<typeof projects.createProject>> = {},
): Promise<string> =>
  bodyOf(
    await world.call('nga', projects.createProject, {
      code,
      name: `Dự án ${code}`,
      kind: 'public_investment',
      ownerUnitId: world.unit.STC,
      status: 'building',
      ...fields,
    }),
  ).id;

type PlanFields = {
  year?: number;
  kind?: 'yearly' | 'medium_term';
  totals?: RequestOf<typeof contract.setCapitalTotals>['totals'];
  lines?: (Omit<LineInput, 'kind'> & Partial<LineInput>)[];
};

/** Returns the plan's id and its lines in the order of the project codes. */
export const addPlan = async (
  world: World,
  { year = 2021, kind = 'yearly', totals, lines }: PlanFields = {},
) => {
  const { id } = bodyOf(await world.call('nga', contract.createCapitalPlan, { kind, firstYear: year }));
  const change = { id, reason: 'Giao đầu kỳ' };
  if (totals) bodyOf(await world.call('nga', contract.setCapitalTotals, { ...change, totals }));
  if (lines) bodyOf(await world.call('nga', contract.saveCapitalLines, { ...change, lines }));
  return { id, lines: await world.run(null, (ctx) => listCapitalLines(ctx, { planId: id })) };
};

/**
 * A yearly plan of 1,000 assigned and 250 added. The bridge and the road belong to the finance department (Hoa), the
 * school to Ba Tri (Kiệt). Each project has one line.
 */
export const addInvestmentYear = async (world: World, year = 2021) => {
  const bridge = await addProject(world, 'DA-01', { name: 'Cầu Rạch Miễu 2' });
  const road = await addProject(world, 'DA-02', { name: 'Đường ven biển' });
  const school = await addProject(world, 'DA-03', { name: 'Trường THPT Ba Tri', ownerUnitId: world.unit.BT });
  const { id, lines } = await addPlan(world, {
    year,
    totals: [
      { source: 'central', assigned: '600' },
      { source: 'lottery', assigned: '400', added: '250' },
    ],
    lines: [
      { projectId: bridge, source: 'central', assigned: '600' },
      { projectId: road, source: 'lottery', assigned: '300', added: '200' },
      { projectId: school, source: 'lottery', assigned: '100', added: '50' },
    ],
  });
  const lineOf = (projectId: string): string => lines.find((line) => line.projectId === projectId)?.id ?? '';
  return {
    planId: id,
    project: { bridge, road, school },
    line: { bridge: lineOf(bridge), road: lineOf(road), school: lineOf(school) },
  };
};
