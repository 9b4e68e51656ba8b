import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { readConfig } from '../config.ts';
import { openMigratedStore } from '../main.ts';
import { createBodyCommand } from './people.ts';

const folder = mkdtempSync(join(tmpdir(), 'plenum-body-'));
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true, force: true });
});

it('takes the kind of the root unit from the option, its name or the name of the body', async () => {
  vi.stubEnv('DATABASE_URL', undefined);
  vi.stubEnv('PLENUM_DATA', folder);
  const options = { kind: 'party', place: 'An Phú' } as const;
  await createBodyCommand('Văn phòng An Phú', { ...options, rootCode: 'A', rootName: 'Phường An Phú' });
  await createBodyCommand('Huyện ủy An Phú', { ...options, rootCode: 'B' });
  await createBodyCommand('Tỉnh ủy An Phú', { ...options, rootCode: 'C', rootKind: 'other' });
  const store = await openMigratedStore(readConfig());
  const roots = await store.db.selectFrom('org_unit').select('kind').orderBy('code').execute();
  await store.close();
  expect(roots.map(({ kind }) => kind)).toEqual(['commune', 'district', 'other']);
}, 120_000);
