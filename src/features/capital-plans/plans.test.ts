import { describe, expect, it } from 'vitest';
import { openTestApp } from '../../../test/harness/index.ts';
import { addInvestmentYear } from '../../../test/harness/investment.ts';
import { contract } from './contract.ts';

const { newWorld } = await openTestApp();

describe('a capital plan', () => {
  it('sums its lines by source, with programmes inside and carried-over capital apart', async () => {
    const world = await newWorld();
    const { planId: id, project } = await addInvestmentYear(world);
    const saved = await world.call('nga', contract.saveCapitalLines, {
      id,
      reason: 'Bổ sung',
      lines: [
        { projectId: project.bridge, source: 'central', adjusted: '-100.000001' },
        { projectId: project.road, source: 'central', programme: 'new_rural', assigned: '40' },
        { projectId: project.road, source: 'central', kind: 'carried_over', assigned: '70' },
        { projectId: project.road, source: 'lottery', assigned: '300.0' },
        { projectId: project.school, source: 'lottery', remove: true },
      ],
    });
    expect(saved.body).toEqual({ version: 4, created: 2, updated: 1, removed: 1, unchanged: 1 });
    expect((await world.events()).at(-1)).toMatchObject({ verb: 'capital_plans.save_lines', object_id: id });
    expect((await world.call('long', contract.getCapitalPlan, { id })).body.sources).toMatchObject([
      {
        source: 'central',
        allotted: '539.999999',
        programmes: '40',
        carriedOver: '70',
        undivided: '60.000001',
      },
      { source: 'lottery', allotted: '500', undivided: '150' },
    ]);
  });
});
