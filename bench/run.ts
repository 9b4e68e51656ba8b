// npm run -s bench -- F7 [--json] [--values N] [--engine postgres|pglite]: measures Plenum and its peers in one run.
// F3 and F4 write into an empty database; with --beside N into one that already has N figures.
import { execFileSync } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { ENGINES, type Engine } from './engine.ts';
import { type Result, toJson, toTable } from './result.ts';

type Figure = (
  size: number | undefined,
  engine: Engine | undefined,
  beside: number | undefined,
) => Promise<Result>;
const FIGURES: Record<string, () => Promise<Figure>> = {
  F1: async () => (await import('./f1/figure.ts')).measureF1,
  F2: async () => (await import('./f2/figure.ts')).measureF2,
  F3: async () => (await import('./f3/figure.ts')).measureF3,
  F4: async () => (await import('./f4/figure.ts')).measureF4,
  F5: async () => (await import('./f5/figure.ts')).measureF5,
  F6: async () => (await import('./f6/figure.ts')).measureF6,
  F7: async () => (await import('./f7/figure.ts')).measureF7,
  F8: async () => (await import('./f8/figure.ts')).measureF8,
  F10: async () => (await import('./f10/figure.ts')).measureF10,
  INVESTMENT: async () => (await import('./investment/figure.ts')).measureInvestment,
  WAITS: async () => (await import('./waits/figure.ts')).measureWaits,
};

/**
 * The peers are not dependencies of the product, so they are installed here, from the lock file, before the first
 * run. Not with "npm ci", which rejects a lock file without the optional packages of other platforms.
 */
const installPeers = (): void => {
  const installed = join(import.meta.dirname, 'node_modules/.package-lock.json');
  const wanted = join(import.meta.dirname, 'package-lock.json');
  if (existsSync(installed) && statSync(installed).mtimeMs >= statSync(wanted).mtimeMs) return;
  execFileSync('npm', ['install', '--no-audit', '--no-fund'], {
    cwd: import.meta.dirname,
    stdio: ['ignore', 'ignore', 'inherit'],
  });
};

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    json: { type: 'boolean' },
    values: { type: 'string' },
    engine: { type: 'string' },
    beside: { type: 'string' },
  },
});
const [name = ''] = positionals;
const figure = FIGURES[name.toUpperCase()];
const size = values.values === undefined ? undefined : Number(values.values);
const beside = values.beside === undefined ? undefined : Number(values.beside);
const engine = ENGINES.find((one) => one === values.engine);
if (
  !figure ||
  (values.engine !== undefined && !engine) ||
  [size, beside].some((one) => one !== undefined && !(Number.isInteger(one) && one > 0))
) {
  console.error(
    `npm run -s bench -- ${Object.keys(FIGURES).join(' | ')} [--json] [--values N] [--engine ${ENGINES.join('|')}] [--beside N]`,
  );
  process.exit(1);
}
if (!['F5', 'INVESTMENT', 'WAITS'].includes(name.toUpperCase())) installPeers();
const result = await (await figure())(size, engine, beside);
console.log(values.json ? toJson(result) : toTable(result));
process.exitCode = result.exact ? 0 : 1;
