// INVESTMENT: the lists of 5,000 projects with ten yearly plans, through the HTTP layer as the office. Year, month and
// page change with every request.
import { contract as plans } from '../../src/features/capital-plans/contract.ts';
import { contract } from '../../src/features/disbursements/contract.ts';
import { contract as projects } from '../../src/features/projects/contract.ts';
import { itemAt } from '../../src/kernel/must-get.ts';
import type { Store } from '../../src/store/connect.ts';
import { bodyOf } from '../../test/harness/investment.ts';
import { makeWorld, startTestApp, type World } from '../../test/harness/world.ts';
import { type Engine, openEngine } from '../engine.ts';
import { timingOf } from '../latency.ts';
import type { Timing } from '../measure.ts';
import type { Result } from '../result.ts';
import { loadInvestment, YEARS } from './load.ts';
import { selectLargestProjects, selectPaidBySource } from './peer.ts';

const AIM_MS = 200;
const WARM_UP = 5;
const REQUESTS = 40;

type Request = { planId: string; year: number; month: number; offset: number };
/** `read` returns what is compared with `expected`, which is not timed. */
type Workload = {
  name: string;
  read: (request: Request) => Promise<unknown>;
  expected?: (request: Request) => unknown;
};

const measure = async ({ name, read, expected }: Workload, requests: readonly Request[]): Promise<Timing> => {
  const times: number[] = [];
  let processor = 0;
  let failure: string | null = null;
  for (const [index, request] of requests.entries()) {
    const before = process.cpuUsage();
    const start = performance.now();
    const answer = await read(request);
    const time = performance.now() - start;
    const { user, system } = process.cpuUsage(before);
    if (expected && JSON.stringify(answer) !== JSON.stringify(await expected(request)))
      failure ??= JSON.stringify(request);
    if (index < WARM_UP) continue;
    times.push(time);
    processor += user + system;
  }
  return {
    ...timingOf(name, times, failure),
    also: { node_cpu_ms: Math.round(processor / 1000 / times.length) },
  };
};

const byCode = (rows: readonly { code: string; paid: string }[]) =>
  rows.map(({ code, paid }) => `${code} ${paid}`);
const bySource = (rows: readonly { source: string; paid: string }[]) =>
  rows.map(({ source, paid }) => `${source} ${paid}`).sort();

const listWorkloads = ({ call }: World, store: Store, size: number): Workload[] => {
  const lines = size + Math.ceil(size / 4);
  const list = async ({ year, month, offset }: Request, filter: object) =>
    bodyOf(await call('nga', contract.listDisbursementProjects, { year, month, offset, ...filter }));
  return [
    {
      name: 'disbursement: projects by plan',
      read: async (request) => byCode((await list(request, { order: 'plan' })).items),
      expected: async ({ planId, month, offset }) =>
        byCode(await selectLargestProjects(store, planId, month, offset)),
    },
    {
      name: 'disbursement: slowest first',
      read: async (request) => (await list(request, {})).total,
      expected: () => size,
    },
    {
      name: 'disbursement: search',
      read: async (request) => (await list({ ...request, offset: 0 }, { q: 'duong lien xa' })).total,
      expected: () => Math.ceil(size / 7),
    },
    {
      name: 'disbursement: sums of the year',
      read: async ({ year, month }) =>
        bySource(bodyOf(await call('nga', contract.getDisbursementSummary, { year, month })).bySource),
      expected: async ({ planId, month }) => bySource(await selectPaidBySource(store, planId, month)),
    },
    {
      name: 'disbursement: entry page',
      read: async ({ year, month, offset }) =>
        bodyOf(await call('nga', contract.listDisbursementLines, { year, month, offset })).total,
      expected: () => lines,
    },
    {
      name: 'lines of a plan',
      read: async ({ planId, offset }) =>
        bodyOf(
          await call('nga', plans.searchCapitalLines, { id: planId, page: 1 + Math.floor(offset / 100) }),
        ).count,
      expected: () => lines,
    },
    {
      name: 'all projects',
      read: async ({ offset }) =>
        bodyOf(await call('nga', projects.listProjects, { offset, limit: 50 })).counts.total,
      expected: () => size,
    },
  ];
};

const listPeers = (store: Store): Workload[] => [
  {
    name: 'plain SQL: projects by plan',
    read: ({ planId, month, offset }) => selectLargestProjects(store, planId, month, offset),
  },
  {
    name: 'plain SQL: sums by source',
    read: ({ planId, month }) => selectPaidBySource(store, planId, month),
  },
];

export const measureInvestment = async (size = 5000, engine: Engine = 'postgres'): Promise<Result> => {
  const { store, stop } = await openEngine(engine);
  const app = await startTestApp(store);
  try {
    const world = await makeWorld(store, app);
    const start = performance.now();
    await loadInvestment(store, world.bodyId, size);
    const seconds = Math.round((performance.now() - start) / 1000);
    const heads = bodyOf(await world.call('nga', plans.listCapitalPlans, {})).plans;
    const requests = Array.from({ length: WARM_UP + REQUESTS }, (_, n): Request => {
      const { id, firstYear } = itemAt(heads, n % YEARS);
      return { planId: id, year: firstYear, month: 1 + (n % 11), offset: (n * 350) % size };
    });
    const ours: Timing[] = [];
    const peers: Timing[] = [];
    for (const workload of listWorkloads(world, store, size)) ours.push(await measure(workload, requests));
    for (const workload of listPeers(store)) peers.push(await measure(workload, requests));
    const exact = ours.every(({ failure }) => failure === null);
    return {
      figure: 'INVESTMENT',
      title: `${size} projects × ${YEARS} years on ${engine}, loaded in ${seconds} s`,
      exact,
      ours,
      peers,
      aim: `p95 < ${AIM_MS} ms for every list`,
      met: exact && ours.every(({ p95_ms }) => (p95_ms ?? AIM_MS) < AIM_MS),
    };
  } finally {
    await app.close();
    await stop();
  }
};
