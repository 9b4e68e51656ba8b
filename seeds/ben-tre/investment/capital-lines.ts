// The capital of the sixty projects; all figures are invented. By 30 November 2021, 1,491.6 billion đồng are paid: 60 %
// of the Prime Minister's plan and 48 % of the province's. The other years are derived from 2021.
import type { Source } from '../../../src/features/capital-plans/contract.ts';
import { itemAt } from '../../../src/kernel/must-get.ts';
import { type DemoLine, millions, spread, sumOf } from '../../demo-capital.ts';
import { KEY_PROJECTS } from './key-projects.ts';
import { OTHER_PROJECTS } from './other-projects.ts';

/** Billion đồng. */
type Amounts = [assigned: number, added: number, paid: number];

const TOTALS: [Source, ...Amounts][] = [
  ['central', 706, 0, 480.1],
  ['oda', 214, 0, 58.9],
  ['local_balance', 486, 0, 345.1],
  ['land_use', 180, 170, 112.7],
  ['lottery', 900, 351.5, 482.3],
  ['deficit_borrowing', 0, 100, 12.5],
];

const OF_KEY_PROJECTS: [code: string, Source, ...Amounts, mediumTerm: number][] = [
  ['CTTD-01', 'central', 250, 0, 130, 3600],
  ['CTTD-01', 'lottery', 120, 0, 48, 800],
  ['CTTD-02', 'lottery', 200, 190, 52.8, 2400],
  ['CTTD-03', 'local_balance', 24, 0, 19.2, 900],
  ['CTTD-04', 'land_use', 100, 120, 28, 1300],
  ['CTTD-05', 'oda', 170, 0, 28.5, 1900],
  ['CTTD-06', 'central', 60, 0, 49.5, 350],
  ['CTTD-07', 'lottery', 70, 20, 82.8, 640],
  ['CTTD-08', 'lottery', 110, 100, 21, 1400],
  ['CTTD-09', 'lottery', 30, 0, 15.6, 250],
  ['CTTD-10', 'local_balance', 45, 0, 33.3, 240],
  ['CTTD-11', 'deficit_borrowing', 0, 100, 12.5, 600],
];

/** Accepted work that waits for capital, in billion đồng: these projects can take capital from slow ones. */
const WAITING: Record<string, number> = { 'CTTD-07': 74.3, 'DA-007': 32.8, 'DA-012': 25.1 };
/** Relative to the other projects of the source. */
const PACES = [1.05, 0.96, 1.1, 1, 1.14, 0.92, 1.02];
const SLOW_PACES: Record<string, number> = { 'DA-008': 0.66, 'DA-019': 0.72, 'DA-021': 0.6, 'DA-034': 0.62 };
const FAST_PACE = 1.3;

const keyLines = OF_KEY_PROJECTS.map(
  ([code, source, assigned, added, paid]): DemoLine => ({
    code,
    source,
    assigned: millions(assigned),
    added: millions(added),
    paid: millions(paid),
  }),
);

const otherLines = TOTALS.flatMap(([source, assigned, added, paid]): DemoLine[] => {
  const projects = OTHER_PROJECTS.filter((project) => project.source === source);
  const taken = keyLines.filter((line) => line.source === source);
  const weights = projects.map(({ weight }) => weight);
  const paced = projects.map(
    ({ code, weight }, at) =>
      weight * (SLOW_PACES[code] ?? (code in WAITING ? FAST_PACE : itemAt(PACES, at % PACES.length))),
  );
  const partsOf = (billions: number, field: 'assigned' | 'added' | 'paid') =>
    spread(millions(billions) - sumOf(taken, (line) => line[field]), field === 'paid' ? paced : weights);
  return projects.map(({ code, programme }, at) => ({
    code,
    source,
    programme,
    assigned: itemAt(partsOf(assigned, 'assigned'), at),
    added: itemAt(partsOf(added, 'added'), at),
    paid: itemAt(partsOf(paid, 'paid'), at),
  }));
});

const STARTED_IN_2020 = new Set([
  ...KEY_PROJECTS.filter(({ approvedOn }) => approvedOn < '2020-10').map(({ code }) => code),
  ...OTHER_PROJECTS.filter(({ firstYear }) => firstYear === 2020).map(({ code }) => code),
]);

const priorityOf = ({ code, source, programme }: DemoLine): NonNullable<DemoLine['priority']> => {
  if (programme) return 'national';
  if (source === 'oda') return 'oda';
  return STARTED_IN_2020.has(code) ? 'on_schedule' : 'new_start';
};

const current = [...keyLines, ...otherLines].map((line) => ({
  ...line,
  priority: priorityOf(line),
  waiting: millions(WAITING[line.code] ?? 0),
}));

const scale = ({ code, source, programme, assigned, added }: DemoLine, factor: number): DemoLine => ({
  code,
  source,
  programme,
  assigned: Math.round(assigned * factor),
  added: Math.round(added * factor),
  paid: 0,
});

const isCarriedOver = ({ code }: DemoLine): boolean => code.startsWith('CTTD');

export const YEAR_2020_LINES: DemoLine[] = current
  .filter(({ code }) => STARTED_IN_2020.has(code))
  .map((line) => scale(line, 1.4))
  .map((line) => ({
    ...line,
    paid: Math.round((line.assigned + line.added) * (isCarriedOver(line) ? 0.68 : 0.97)),
  }));

const carriedOver = YEAR_2020_LINES.filter(isCarriedOver).map(
  ({ code, source, assigned, added, paid }): DemoLine => {
    const left = assigned + added - paid;
    return { code, source, kind: 'carried_over', assigned: left, added: 0, paid: Math.round(left * 0.869) };
  },
);

export const YEAR_2021_LINES: DemoLine[] = [...current, ...carriedOver];

export const YEAR_2022_LINES: DemoLine[] = current.map((line) => ({
  ...scale(line, line.code.startsWith('CTTD') ? 1.3 : 0.8),
  priority: line.priority === 'new_start' ? 'on_schedule' : line.priority,
}));

export const MEDIUM_TERM_LINES: DemoLine[] = [
  ...OF_KEY_PROJECTS.map(([code, source, , , , total]) => ({
    code,
    source,
    assigned: millions(total),
    added: 0,
    paid: 0,
  })),
  ...otherLines.map((line) => scale(line, 1.9)),
];
