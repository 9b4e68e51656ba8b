// The demo data: the year 2021 of Bến Tre, from the resolution to the announcement, and the resolution for 2022.
// Created through the same verbs as in the product. Figures of the real announcement are used unchanged; all others
// are marked illustrative.

import { contract as people } from '../../src/features/people/contract.ts';
import { addPersonWithSignIn, createBody } from '../../src/features/people/index.ts';
import type { Store } from '../../src/store/connect.ts';
import { makeSeeder } from '../seeder.ts';
import { seedStage } from './conference/index.ts';
import { seedCapital } from './investment/seed-capital.ts';
import { seedProjects } from './investment/seed-projects.ts';
import { DEMO_PASSWORD, DEMO_SLUG, emailOf, PEOPLE } from './people.ts';
import { seedAnnouncement, seedSubmittedAnnouncement } from './seed-announcement.ts';
import { seedCascade } from './seed-cascade.ts';
import { seedCatalogue } from './seed-catalogue.ts';
import { seedConference } from './seed-conference.ts';
import { seedDocuments } from './seed-documents.ts';
import {
  seedIndicators,
  seedJudgement,
  seedResolution2021,
  seedResolutions2022,
  seedValues,
} from './seed-figures.ts';
import { seedFinancialPlan } from './seed-financial-plan.ts';
import { seedGrading } from './seed-grading.ts';
import { seedInvestmentIndicators } from './seed-investment-indicators.ts';
import { seedMonths } from './seed-months.ts';
import { seedNextConference } from './seed-next-conference.ts';
import { seedPlans } from './seed-plans.ts';
import { seedProgramme } from './seed-programme.ts';
import { seedReading } from './seed-reading.ts';
import { seedReports } from './seed-reports.ts';
import { seedRounds } from './seed-rounds.ts';
import { seedSteering } from './seed-steering.ts';
import { seedTasks } from './seed-tasks.ts';
import { seedTasksNow } from './seed-tasks-now.ts';
import { COMMUNES, UNITS } from './units.ts';

export { emailOf };

export type Progress = (step: string) => void;

/** Fills an empty database with about two hundred calls. */
export const loadBenTre = async (store: Store, onStep: Progress = () => {}): Promise<void> => {
  onStep('cơ quan và người dùng');
  const [province, ...others] = UNITS;
  const body = await createBody(store, {
    slug: DEMO_SLUG,
    name: 'Tỉnh ủy Bến Tre',
    shortName: 'Tỉnh ủy Bến Tre',
    kind: 'party',
    place: 'Bến Tre',
    root: { code: province!.code, name: province!.name, kind: province!.kind },
  });
  const units = new Map([[province!.code, body.rootUnitId]]);
  const users = new Map<string, string>();
  const persons = new Map<string, string>();
  const add = async (person: (typeof PEOPLE)[number]) => {
    const { userId, personId } = await addPersonWithSignIn(store, body, {
      name: person.name,
      email: emailOf(person.key),
      password: DEMO_PASSWORD,
      title: person.title,
      roles: [person.role],
      unitIds: person.unit ? [units.get(person.unit)!] : [],
    });
    persons.set(person.key, personId);
    users.set(person.key, userId);
  };
  await add(PEOPLE[0]!);
  const seeder = makeSeeder(store, body, (who) => users.get(who) ?? who);
  for (const { code, name, shortName, kind, parent } of others)
    units.set(
      code,
      (
        await seeder.call('quantri', '2021-11-01 07:30', people.createUnit, {
          code,
          name,
          shortName,
          kind,
          parentId: units.get(parent ?? province!.code)!,
          validFrom: '2020-02-01',
        })
      ).id,
    );
  const { ids: communeIds } = await seeder.call('quantri', '2021-11-01 07:30', people.createUnits, {
    units: COMMUNES.map(({ code, name, kind, parent }) => ({
      code,
      name,
      kind,
      parentCode: parent!,
      validFrom: '2020-02-01',
    })),
  });
  for (const [at, { code }] of COMMUNES.entries()) units.set(code, communeIds[at]!);
  for (const person of PEOPLE.slice(1)) await add(person);

  onStep('văn bản');
  const documents = await seedDocuments(seeder);
  onStep('chỉ tiêu và nghị quyết năm 2021');
  const indicators = await seedIndicators(seeder, units);
  const ids = { units, documents, indicators };
  const year2021 = await seedResolution2021(seeder, ids);
  onStep('số liệu của các cơ quan');
  await seedMonths(seeder, ids);
  await seedValues(seeder, ids, await seedReports(seeder));
  await seedPlans(seeder, ids);
  await seedJudgement(seeder, year2021.targets.get('GRDP-TT')!);
  await seedCatalogue(seeder, ids);
  await seedReading(seeder);
  onStep('nghị quyết năm 2022');
  await seedResolutions2022(seeder, ids);
  onStep('hội nghị và thông báo');
  const conference = await seedConference(seeder, { ...ids, persons });
  const snapshotId = await seedAnnouncement(seeder, conference.id);
  onStep('kỳ báo cáo của các đơn vị');
  await seedRounds(seeder, units);
  onStep('cụ thể hóa nghị quyết');
  await seedCascade(seeder, ids);
  onStep('đầu tư công, nhiệm vụ năm 2022 và những tuần này');
  const projects = await seedProjects(seeder, units);
  await seedCapital(seeder, projects);
  await seedInvestmentIndicators(seeder);
  await seedTasks(seeder, { ...ids, projects });
  await seedTasksNow(seeder, ids);
  await seedStage('closed', seeder, conference);
  await seedNextConference(seeder, { ...ids, persons });
  await seedSubmittedAnnouncement(seeder, snapshotId);
  await seedProgramme(seeder, units);
  onStep('kế hoạch tài chính');
  await seedFinancialPlan(seeder, documents);
  await seedSteering(seeder, { units, persons, projects });
  onStep('xếp loại đơn vị');
  await seedGrading(seeder, units);
};
