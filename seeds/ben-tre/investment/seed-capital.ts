// The capital plans as the conference at the end of 2021 sees them: 2020 closed, 2021 reported up to November, 2022
// proposed.
import { type DemoLine, type Office, seedPayments, seedPlan } from '../../demo-capital.ts';
import { seedPublication } from '../../demo-control-totals.ts';
import type { Seeder } from '../../seeder.ts';
import { MEDIUM_TERM_LINES, YEAR_2020_LINES, YEAR_2021_LINES, YEAR_2022_LINES } from './capital-lines.ts';
import { seedPlanDecisions } from './seed-plan-decisions.ts';

const SHARES_2020 = new Map([
  [6, 0.3],
  [11, 0.66],
  [13, 1],
]);
const SHARES_2021 = new Map(
  [0.013, 0.034, 0.1, 0.18, 0.265, 0.38, 0.475, 0.535, 0.6, 0.755, 1].map((share, at) => [at + 1, share]),
);

/** Slow projects register a part of what they have left, the others all of it. */
const registered = ({ kind, assigned, added, paid }: DemoLine): [number, number][] => {
  const left = assigned + added - paid;
  if (kind === 'carried_over') return [[12, left]];
  const amount = paid < left ? Math.round(left * 0.34) : left;
  const inDecember = Math.round(amount * 0.62);
  return [
    [12, inDecember],
    [13, amount - inDecember],
  ];
};

export const seedCapital = async (seeder: Seeder, projects: ReadonlyMap<string, string>): Promise<void> => {
  const office: Office = { seeder, who: 'vanphong', projects };
  const yearly = (firstYear: number, at: string, lines: readonly DemoLine[]) =>
    seedPlan(office, { kind: 'yearly', firstYear, at, lines });
  const of2020 = await yearly(2020, '2020-01-10 09:00', YEAR_2020_LINES);
  await seedPayments(office, {
    planId: of2020,
    at: '2021-02-03 09:00',
    lines: YEAR_2020_LINES,
    shares: SHARES_2020,
  });
  await seedPublication(office, 2020, 13, '2021-02-03 10:00');
  await seedPlan(office, {
    kind: 'medium_term',
    firstYear: 2021,
    at: '2021-02-04 09:00',
    lines: MEDIUM_TERM_LINES,
  });
  const of2021 = await yearly(2021, '2021-02-05 09:00', YEAR_2021_LINES);
  await seedPayments(office, {
    planId: of2021,
    at: '2021-11-30 07:30',
    lines: YEAR_2021_LINES,
    shares: SHARES_2021,
    registered,
  });
  await seedPublication(office, 2021, 11, '2021-11-30 07:40');
  await yearly(2022, '2021-11-30 07:45', YEAR_2022_LINES);
  await seedPlanDecisions(office);
};
