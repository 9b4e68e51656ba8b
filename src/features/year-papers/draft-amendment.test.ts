import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { adoptTargets, must } from '../../../test/harness/read-documents.ts';
import { contract as resolutions } from '../resolutions/contract.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

it('names the draft amendment of the resolution until it is adopted', async () => {
  const world = await newWorld();
  const openYear = async () => must(await world.call('nga', contract.listYearPapers, { year: 2024 }));
  await adoptTargets(world, ['Thu ngân sách nhà nước 360 tỷ đồng']);
  const { resolution, draftAmendmentId } = await openYear();
  expect(draftAmendmentId).toBeUndefined();

  const { id } = must(await world.call('nga', resolutions.amendResolution, { id: resolution?.id ?? '' }));
  expect(await openYear()).toMatchObject({ resolution, draftAmendmentId: id });

  must(await world.call('nga', resolutions.adoptResolution, { id, adoptedOn: '2024-01-05' }));
  const amended = await openYear();
  expect([amended.resolution?.id, amended.draftAmendmentId]).toEqual([id, undefined]);
});
