// Saves a resolution and a year-end report as proposed, and compares the scorecard with the labels.
// `node test/ratings/score.ts [--show] FILE…` prints the counts; README.md describes the files.
import { parseArgs } from 'node:util';
import { contract as assessments, type ScorecardRow } from '../../src/features/assessments/contract.ts';
import { contract as people } from '../../src/features/people/contract.ts';
import { openTestStore } from '../harness/database.ts';
import { acceptAll, adoptTargets, must } from '../harness/read-documents.ts';
import { makeWorld, startTestApp, type World } from '../harness/world.ts';
import { isLabelledResult, type Pair, type PairsOfPlace, readPairs, writeReport } from './pairs.ts';

type Outcome = 'right' | 'rightlyUnrated' | 'unrated' | 'notAdopted' | 'wrongValue' | 'wrongRating';
type Scored = Pair & { outcome: Outcome; row: ScorecardRow | undefined };

const outcomeOf = (pair: Pair, row: ScorecardRow | undefined): Outcome => {
  const { rating } = pair;
  if (!row) return 'notAdopted';
  if (row.band === 'no_data') return rating === 'none' ? 'rightlyUnrated' : 'unrated';
  if (rating !== (row.band === 'met_or_exceeded' ? 'met' : 'missed')) return 'wrongRating';
  return isLabelledResult(pair, row.result?.value) ? 'right' : 'wrongValue';
};

export const scoreLocality = async (world: World, { place, pairs }: PairsOfPlace): Promise<Scored[]> => {
  must(await world.call('quan', people.updateUnit, { id: world.unit.TINH, name: place }));
  const resolution = await adoptTargets(
    world,
    pairs.map(({ target }) => target),
  );
  const head = `ỦY BAN NHÂN DÂN ${place.toUpperCase()}\nBÁO CÁO\nKết quả thực hiện nhiệm vụ năm 2024\n`;
  await acceptAll(world, `${head}\n${writeReport(pairs)}`);
  const { rows } = must(await world.call('nga', assessments.getOverview, { year: 2024 }));
  return pairs.map((pair) => {
    const start = resolution.indexOf(pair.target);
    const row = rows.find(({ baselines }) => {
      const end = baselines[0]?.source?.end ?? 0;
      return start < end && end <= start + pair.target.length;
    });
    return { ...pair, row, outcome: outcomeOf(pair, row) };
  });
};

if (import.meta.main) {
  const { values, positionals } = parseArgs({
    options: { show: { type: 'boolean' } },
    allowPositionals: true,
  });
  const store = await openTestStore();
  const app = await startTestApp(store);
  const scored: Scored[] = [];
  for (const locality of positionals.flatMap(readPairs))
    scored.push(...(await scoreLocality(await makeWorld(store, app), locality)));
  for (const { outcome, target, report, row } of values.show ? scored : [])
    if (!outcome.startsWith('right'))
      console.log(outcome, row?.result?.value ?? '', `${target} || ${report}`);
  for (const [outcome, { length }] of Map.groupBy(scored, (one) => one.outcome)) console.log(outcome, length);
  await app.close();
  await store.close();
}
