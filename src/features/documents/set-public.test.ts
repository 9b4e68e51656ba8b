import { expect, it } from 'vitest';
import { openSharedApp, type World } from '../../../test/harness/index.ts';
import { must } from '../../../test/harness/read-documents.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

const register = async (world: World, confidentiality: 'internal' | 'restricted') =>
  must(
    await world.call('nga', contract.createDocument, {
      type: 'bao_cao',
      title: 'Báo cáo năm',
      confidentiality,
    }),
  ).id;
const levelOf = async (world: World, id: string) =>
  must(await world.call('nga', contract.getDocument, { id })).confidentiality;

it('makes an internal document public and internal again, with an event', async () => {
  const world = await newWorld();
  const id = await register(world, 'internal');
  must(await world.call('nga', contract.setDocumentPublic, { id, isPublic: true }));
  expect(await levelOf(world, id)).toBe('public');
  expect((await world.events()).at(-1)).toMatchObject({
    verb: 'documents.update',
    data: { confidentiality: { was: 'internal', is: 'public' } },
  });
  must(await world.call('nga', contract.setDocumentPublic, { id, isPublic: false }));
  expect(await levelOf(world, id)).toBe('internal');
});

it.each([true, false])('leaves a restricted document restricted (isPublic: %s)', async (isPublic) => {
  const world = await newWorld();
  const id = await register(world, 'restricted');
  const { body } = await world.call('nga', contract.setDocumentPublic, { id, isPublic });
  expect(body).toMatchObject({ reason: 'document_restricted' });
  expect(await levelOf(world, id)).toBe('restricted');
});

it('is refused for a member, for another body and without a choice', async () => {
  const [world, other] = [await newWorld(), await newWorld()];
  const input = { id: await register(world, 'internal'), isPublic: true };
  expect((await world.call('mai', contract.setDocumentPublic, input)).status).toBe(403);
  expect((await other.call('nga', contract.setDocumentPublic, input)).status).toBe(404);
  const { body } = await world.call('nga', contract.setDocumentPublic, { id: input.id } as never);
  expect(body).toMatchObject({ errors: [{ field: 'isPublic' }] });
});
