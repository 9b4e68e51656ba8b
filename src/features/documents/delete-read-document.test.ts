import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { must, readIn } from '../../../test/harness/read-documents.ts';
import { contract as documentFigures } from '../document-figures/contract.ts';
import { contract as readings } from '../readings/contract.ts';
import { contract } from './contract.ts';

const { newWorld } = await openSharedApp();

it('keeps a document with figures, and says how to stop using them', async () => {
  const world = await newWorld();
  const { documentId } = await readIn(world, 'muoi.txt', 'Năm 2024, sản lượng muối đạt 8.400 tấn.');
  const refusal = async () => {
    const { status, body } = await world.call('nga', contract.deleteDocument, { id: documentId });
    expect(status).toBe(422);
    expect(JSON.stringify(body)).toContain('document_in_use');
    return JSON.stringify(body);
  };
  expect(await refusal()).toContain('bấm “Thôi dùng”');

  const { figures } = must(await world.call('nga', documentFigures.listDocumentFigures, { documentId }));
  must(await world.call('nga', readings.withdrawDocumentFigures, { ids: figures.map(({ id }) => id) }));
  expect(await refusal()).toContain('đã thôi dùng');
});
