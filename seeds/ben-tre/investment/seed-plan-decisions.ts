// Invented decisions about the capital plans: their steps, a carry-over, a transfer, and a change with two findings.
import { BUDGET_OF, contract, STEPS } from '../../../src/features/capital-plans/contract.ts';
import { findCapitalPlan, listCapitalLines } from '../../../src/features/capital-plans/index.ts';
import { itemAt } from '../../../src/kernel/must-get.ts';
import type { Office } from '../../demo-capital.ts';

const AT = '2021-11-30 07:50';
const NUMBERS = ['KL/TU', 'NQ-HĐND', 'QĐ-UBND'];

const linesOf = ({ seeder, who }: Office, year: number) =>
  seeder.run(who, AT, (ctx) => listCapitalLines(ctx, { year }));

const seedSteps = async (
  { seeder, who }: Office,
  kind: 'yearly' | 'medium_term',
  year: number,
  days: string[],
) => {
  const plan = await seeder.run(who, AT, (ctx) => findCapitalPlan(ctx, year, kind));
  if (!plan) throw new Error(`no ${kind} plan of ${year}`);
  for (const [at, decidedOn] of days.entries())
    await seeder.call(who, AT, contract.recordCapitalStep, {
      id: plan.id,
      step: itemAt(STEPS, at),
      decidedOn,
      documentNumber: `${itemAt(NUMBERS, at)} (minh họa)`,
    });
};

const seedCarryOver = async (office: Office) => {
  const carried = (await linesOf(office, 2021)).filter((line) => line.kind === 'carried_over');
  const entries = (await linesOf(office, 2020)).flatMap((line) =>
    carried
      .filter((one) => one.projectId === line.projectId && one.source === line.source)
      .map(({ planned }) => ({ line, planned })),
  );
  for (const [budget, own] of Map.groupBy(entries, ({ line }) => BUDGET_OF[line.source]))
    await office.seeder.call(office.who, AT, contract.carryOverCapital, {
      id: itemAt(own, 0).line.planId,
      reason: 'Kéo dài vốn bồi thường, giải phóng mặt bằng sang năm 2021 (minh họa)',
      decidedOn: '2021-03-26',
      documentNumber: `${budget === 'central' ? 'QĐ-TTg' : 'NQ-HĐND'} (minh họa)`,
      lines: own.map(({ line, planned }) => ({
        lineId: line.id,
        carried: planned,
        case: 'land_clearance' as const,
      })),
    });
};

const seedTransfer = async (office: Office) => {
  const { seeder, who } = office;
  const lines = (await linesOf(office, 2021)).filter(
    (line) => line.source === 'local_balance' && line.projectCode.startsWith('DA'),
  );
  const [from, to] = [itemAt(lines, 0), itemAt(lines, 1)];
  const { id: transferId } = await seeder.call(who, AT, contract.proposeTransfer, {
    id: from.planId,
    reason: 'Giá trúng thầu thấp hơn dự toán; chuyển phần dư cho dự án có khối lượng (minh họa)',
    moves: [{ fromLineId: from.id, toProjectId: to.projectId, amount: '500' }],
  });
  await seeder.call(who, AT, contract.decideTransfer, {
    transferId,
    state: 'decided',
    decidedOn: '2021-11-26',
    documentNumber: 'QĐ-UBND (minh họa)',
  });
};

/** The first project is passed over in the order of allotment, and the second exceeds its medium-term amount. */
const seedChange = async (office: Office) => {
  const { seeder, who } = office;
  const lines = (await linesOf(office, 2022)).filter(
    (line) => line.source === 'central' && line.projectCode.startsWith('DA'),
  );
  const from = itemAt(
    lines.filter((line) => line.programme).sort((a, b) => Number(b.planned) - Number(a.planned)),
    0,
  );
  const to = itemAt(
    lines.filter((line) => !line.programme).sort((a, b) => Number(a.planned) - Number(b.planned)),
    0,
  );
  const id = from.planId;
  await seeder.call(who, AT, contract.saveCapitalLines, {
    id,
    reason: 'Dồn vốn cho dự án có thể hoàn thành trong năm 2022 (minh họa)',
    lines: [
      {
        projectId: from.projectId,
        source: from.source,
        programme: from.programme,
        adjusted: `-${from.planned}`,
      },
      { projectId: to.projectId, source: to.source, adjusted: from.planned },
    ],
  });
  const { findings } = await seeder.call(who, AT, contract.listCapitalFindings, {
    id,
    check: 'order_of_allotment',
  });
  const text = 'Trung ương chưa hướng dẫn chương trình giai đoạn mới; sẽ bố trí khi có hướng dẫn (minh họa).';
  await seeder.call(who, AT, contract.explainCapitalFinding, { id, key: itemAt(findings, 0).key, text });
};

export const seedPlanDecisions = async (office: Office): Promise<void> => {
  await seedSteps(office, 'yearly', 2020, ['2019-11-28', '2019-12-06', '2019-12-12']);
  await seedSteps(office, 'yearly', 2021, ['2020-12-01', '2020-12-08', '2020-12-14']);
  await seedSteps(office, 'medium_term', 2021, ['2020-12-01', '2020-12-08', '2021-01-29']);
  await seedCarryOver(office);
  await seedTransfer(office);
  await seedChange(office);
};
