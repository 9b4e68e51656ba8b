// The second demo body: Tỉnh ủy Vĩnh Long after 1 July 2025, with the three provinces it was created from. It
// demonstrates comparisons across the merger. Created through the same verbs as in the product; figures are
// illustrative.
import { contract as people } from '../../src/features/people/contract.ts';
import { addPersonWithSignIn, createBody } from '../../src/features/people/index.ts';
import type { Store } from '../../src/store/connect.ts';
import { DEMO_PASSWORD, emailOf } from '../ben-tre/people.ts';
import { makeSeeder, type Seeder } from '../seeder.ts';
import { PEOPLE_VINH_LONG, SLUG_VINH_LONG } from './people.ts';
import { seedAreas } from './seed-areas.ts';
import { seedFiguresAfter, seedFiguresBefore, seedIndicators, seedResolution } from './seed-figures.ts';
import { seedInvestment } from './seed-investment.ts';
import { seedPlans } from './seed-plans.ts';
import { AGENCIES, LAW, MERGED_ON, NEW_PROVINCE, newUnits, oldUnits, PROVINCES, ROOT } from './units.ts';

const ADMIN = 'quantri.vl';

export const loadVinhLong = async (store: Store): Promise<{ units: Map<string, string> }> => {
  const body = await createBody(store, {
    slug: SLUG_VINH_LONG,
    name: 'Tỉnh ủy Vĩnh Long',
    shortName: 'Tỉnh ủy Vĩnh Long',
    kind: 'party',
    place: 'Vĩnh Long',
    root: ROOT,
  });
  const users = new Map<string, string>();
  for (const { key, name, title, role } of PEOPLE_VINH_LONG) {
    const { userId } = await addPersonWithSignIn(store, body, {
      name,
      title,
      email: emailOf(key),
      password: DEMO_PASSWORD,
      roles: [role],
    });
    users.set(key, userId);
  }
  const seeder = makeSeeder(store, body, (who) => users.get(who) ?? who);
  const units = new Map([[ROOT.code, body.rootUnitId]]);
  const add = async (at: string, some: Parameters<typeof addUnits>[2]) => {
    for (const [code, id] of await addUnits(seeder, at, some)) units.set(code, id);
  };
  const old = oldUnits();
  await add('2025-01-02 08:00', old);
  const indicators = await seedIndicators(seeder);
  const ids = { units, indicators };
  await seedFiguresBefore(seeder, ids, old);
  const { units: after, moves } = newUnits(old);
  await add('2025-07-01 07:30', [...after, ...AGENCIES]);
  await seedAreas(seeder, units, moves);
  await seedMerger(seeder, units, old, moves);
  await seedFiguresAfter(seeder, ids, after, moves, old);
  await seedResolution(seeder, ids);
  await seedPlans(seeder, ids, after, moves, old);
  await seedInvestment(seeder, units);
  return { units };
};

const addUnits = async (
  { call }: Seeder,
  at: string,
  units: ReturnType<typeof oldUnits>,
): Promise<[string, string][]> => {
  const { ids } = await call(ADMIN, at, people.createUnits, { units });
  return units.map(({ code }, index) => [code, ids[index]!]);
};

/** Merges the communes, then closes the districts, then merges the provinces. */
const seedMerger = async (
  { call }: Seeder,
  units: ReadonlyMap<string, string>,
  old: ReturnType<typeof oldUnits>,
  moves: ReturnType<typeof newUnits>['moves'],
): Promise<void> => {
  const at = '2025-07-01 08:00';
  const part = (from: string, to: string, weight: string) => ({
    fromUnitId: units.get(from)!,
    toUnitId: units.get(to)!,
    weight,
  });
  const shared = { kind: 'merge', changedOn: MERGED_ON } as const;
  await call(ADMIN, at, people.recordUnitChange, {
    ...shared,
    legalDocument: LAW,
    parts: moves.map(({ from, to, weight }) => part(from, to, weight)),
  });
  for (const { code } of old.filter(({ kind }) => kind === 'district'))
    await call(ADMIN, at, people.closeUnit, { id: units.get(code)!, on: MERGED_ON });
  await call(ADMIN, at, people.recordUnitChange, {
    ...shared,
    legalDocument: 'Nghị quyết 202/2025/QH15',
    parts: PROVINCES.map(({ code }) => part(code, NEW_PROVINCE, '1')),
  });
};
