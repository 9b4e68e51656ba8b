// Public investment of the merged province on 31 July 2025. As reported in the press: a plan of more than 17,000
// billion đồng, 34.8 % paid; 21.44 % of the central capital, 33.66 % of the provincial; the rates of the first five
// projects. All amounts and the other projects are invented to fit these rates.
import type { Source } from '../../src/features/capital-plans/contract.ts';
import { contract as disbursements } from '../../src/features/disbursements/contract.ts';
import { type ProjectDraft, saveProjects } from '../../src/features/projects/index.ts';
import { mustGet } from '../../src/kernel/must-get.ts';
import { type DemoLine, millions, type Office, seedPayments, seedPlan } from '../demo-capital.ts';
import type { Seeder } from '../seeder.ts';

const OFFICE = 'vanphong.vl';
const AT = '2025-08-04 09:00';

/** Amounts in billion đồng. */
type Row = [
  name: string,
  owner: string,
  sector: ProjectDraft['sector'],
  source: Source,
  plan: number,
  paid: number,
  position?: [string, string],
];

const ROWS: Row[] = [
  ['Đường tỉnh 909B', 'STC', 'economy', 'lottery', 300, 60, ['10.13', '105.98']],
  ['Cầu Ba Lai 8 và đường ven biển', 'STC', 'economy', 'central', 900, 135, ['10.085', '106.665']],
  ['Đường tỉnh 915', 'STC', 'economy', 'central', 400, 148, ['9.76', '106.14']],
  ['Đường vành đai Vũng Liêm', 'STC', 'economy', 'lottery', 200, 175.8, ['10.09', '106.18']],
  ['Đê Bình Đại – Ba Tri – Thạnh Phú', 'SNNMT', 'economy', 'central', 150, 138, ['10.165', '106.715']],
  ['Đường hành lang ven biển phía nam', 'STC', 'economy', 'central', 2100, 315],
  ['Kè chống sạt lở sông Cổ Chiên', 'SNNMT', 'environment', 'central', 1450, 336],
  ['Kiên cố hóa trường học', 'STC', 'education', 'lottery', 2600, 962],
  ['Nâng cấp bệnh viện và trạm y tế', 'STC', 'health', 'lottery', 2200, 638],
  ['Hạ tầng các cụm công nghiệp', 'SCT', 'economy', 'local_balance', 1700, 493],
  ['Thủy lợi và cấp nước nông thôn', 'SNNMT', 'economy', 'local_balance', 2000, 700.6],
  ['Công trình do cấp huyện trước đây quản lý', 'STC', 'other', 'land_use', 3050, 1832],
];

const codeAt = (at: number): string => `DA-${String(at + 1).padStart(3, '0')}`;

const LINES = ROWS.map(([, , , source, plan, paid], at): DemoLine => {
  const added = source === 'land_use' ? millions(plan * 0.4) : 0;
  return { code: codeAt(at), source, assigned: millions(plan) - added, added, paid: millions(paid) };
});

const SHARES = new Map([0.04, 0.12, 0.27, 0.44, 0.63, 0.9, 1].map((share, at) => [at + 1, share]));

/** In equal parts from August to January; fast projects use up their plan. */
const registered = ({ assigned, added, paid }: DemoLine): [number, number][] => {
  const amount = Math.min(assigned + added - paid, paid * 2);
  return [8, 9, 10, 11, 12, 13].map((month) => [month, Math.floor(amount / 6)]);
};

export const seedInvestment = async (seeder: Seeder, units: ReadonlyMap<string, string>): Promise<void> => {
  const drafts = ROWS.map(
    ([name, owner, sector, source, plan, , position], at): ProjectDraft => ({
      code: codeAt(at),
      name,
      kind: position ? 'key_work' : 'public_investment',
      ownerUnitId: mustGet(units, owner),
      sector,
      fieldClass: sector === 'economy' ? 'infrastructure' : 'civil',
      status: 'building',
      decidedOn: '2022-12-09',
      totalCost: String(millions(plan * 2.5)),
      sources: [{ source }],
      latitude: position?.[0],
      longitude: position?.[1],
      isPublic: true,
      illustrative: true,
    }),
  );
  const saved = await seeder.run(OFFICE, AT, (ctx) => saveProjects(ctx, drafts, { reason: 'Lập danh mục' }));
  const office: Office = { seeder, who: OFFICE, projects: new Map(saved.map(({ code, id }) => [code, id])) };
  const mediumTerm = LINES.map((line) => ({ ...line, assigned: line.assigned * 2, added: line.added * 2 }));
  await seedPlan(office, { kind: 'medium_term', firstYear: 2021, at: AT, lines: mediumTerm });
  const planId = await seedPlan(office, { kind: 'yearly', firstYear: 2025, at: AT, lines: LINES });
  await seedPayments(office, { planId, at: AT, lines: LINES, shares: SHARES, registered });
  await seeder.call(OFFICE, AT, disbursements.saveDisbursementStatement, {
    year: 2025,
    month: 7,
    issuer: 'báo chí đưa tin đến 31/7/2025',
    totals: [
      { scope: 'total', percent: '34.8' },
      { scope: 'budget', key: 'central', percent: '21.44' },
      { scope: 'budget', key: 'local', percent: '33.66' },
    ],
  });
};
