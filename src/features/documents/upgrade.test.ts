import { sql } from 'kysely';
import { expect, it, onTestFinished } from 'vitest';
import { must } from '../../../test/harness/read-documents.ts';
import { commit, startReading } from '../../../test/harness/reading.ts';
import { makeWorld, startTestApp } from '../../../test/harness/world.ts';
import { openStore } from '../../store/connect.ts';
import { migrate } from '../../store/migrate.ts';
import { contract } from './contract.ts';

it('marks the files that were replaced before the upgrade', async () => {
  const store = await openStore({});
  await migrate(store);
  const app = await startTestApp(store);
  onTestFinished(() => app.close().then(() => store.close()));
  const world = await makeWorld(store, app);
  const read = (pigs: string, name: string) =>
    startReading(world, `BÁO CÁO\nKết quả năm 2024\nTổng đàn lợn đạt ${pigs} con.`, name);
  const { documentId } = must(await commit(world, await read('37.200', 'v1.txt'), { period: '2024' }));
  for (const [pigs, name, savedAs] of [
    ['35.200', 'v2.txt', 'version'],
    ['35.300', 'phu-luc.txt', 'annex'],
  ] as const)
    must(await commit(world, await read(pigs, name), { documentId, period: '2024', savedAs }));
  await sql`alter table document_file drop column replaced_at`.execute(store.db);
  await sql`delete from schema_migration where name = '0171_replaced_files'`.execute(store.db);

  await migrate(store);

  const { files } = must(await world.call('nga', contract.getDocument, { id: documentId }));
  expect(files.filter(({ replacedAt }) => replacedAt).map(({ fileName }) => fileName)).toEqual(['v1.txt']);
});
