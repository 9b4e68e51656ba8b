// Loads what rules/coverage.ts needs: first only enough to count, then every figure of the totals for which that is too little.
import type { Kysely } from 'kysely';
import { mustGet } from '../../../kernel/must-get.ts';
import { daysOf, getPeriod } from '../../../kernel/period.ts';
import type { Database } from '../../../store/tables.ts';
import {
  type Answer,
  type Child,
  type Coverage,
  computeCoverage,
  groupSiblings,
  NOT_COVERED,
  type Siblings,
} from '../rules/coverage.ts';
import { type Cell, effectiveKey } from '../rules/year-figures.ts';
import { listReported, listStoredTotals, mapChildren, mapRoles, type Reported } from './coverage-inputs.ts';

type Db = Kysely<Database>;

const keyOf = ({ indicatorId, unitId, period }: Cell): string => effectiveKey(indicatorId, unitId, period);
const reportsKey = ({ indicatorId, period }: Cell): string => `${indicatorId} ${period}`;
const distinct = (cells: readonly Cell[], field: keyof Cell): string[] => [
  ...new Set(cells.map((one) => one[field])),
];
const withoutRepeats = (cells: readonly Cell[]): Cell[] => [
  ...new Map(cells.map((one) => [keyOf(one), one])).values(),
];

/** By unit. */
const toAnswers = (values: readonly Reported[]): Map<string, Answer> => {
  const answers = new Map<string, Answer>();
  for (const { unitId, id, place, isEstimate, hasPassage, hasReason } of values) {
    const answer = answers.getOrInsert(unitId, { figure: null, hasReason: false });
    answer.hasReason ||= hasReason;
    if (place !== null && place < (answer.figure?.place ?? Infinity))
      answer.figure = { id, place, isEstimate, hasPassage };
  }
  return answers;
};

/** By `reportsKey`: the totals, the units below them, and which of those are expected. */
const loadStructure = async (db: Db, cells: readonly Cell[]) => {
  const of = { indicatorIds: distinct(cells, 'indicatorId'), periods: distinct(cells, 'period') };
  const top = await listStoredTotals(db, { ...of, unitIds: distinct(cells, 'unitId') });
  const children = top.length ? await mapChildren(db) : new Map<string, Child[]>();
  const topIds = new Set(distinct(top, 'unitId'));
  // The iteration visits the added units too.
  const parentIds = new Set(topIds);
  for (const parentId of parentIds)
    for (const { id } of children.get(parentId) ?? []) if (children.has(id)) parentIds.add(id);
  const stored = [
    ...top,
    ...(await listStoredTotals(db, { ...of, unitIds: [...parentIds.difference(topIds)] })),
  ];
  const parents = new Set(distinct(stored, 'unitId'));
  const roles = await mapRoles(
    db,
    stored.filter(({ hasDues }) => !hasDues),
  );
  const totals = Map.groupBy(stored, reportsKey);
  const byDay = new Map<string, Map<string, Siblings[]>>();
  const groupOn = (day: string) =>
    new Map([...parents].map((id) => [id, groupSiblings(children.get(id) ?? [], day, parents)]));
  return new Map(
    [...new Map(cells.map((cell) => [reportsKey(cell), cell]))].map(([key, cell]) => {
      const period = getPeriod(cell.period);
      const lastDay = daysOf(period).to;
      const own = totals.get(key) ?? [];
      const structure = {
        lastDay,
        aggregation: own[0]?.aggregation ?? 'none',
        totals: new Map(own.map((total) => [total.unitId, total])),
        children: byDay.getOrInsertComputed(lastDay, groupOn),
        roles: roles.get(`${cell.indicatorId} ${period.year}`) ?? {},
      };
      return [key, structure];
    }),
  );
};
type Structure = Awaited<ReturnType<typeof loadStructure>>;

/** The units whose values are read, for each year, since a unit that has closed is no longer counted. */
const listUnitsToRead = (cells: readonly Cell[], structure: Structure, readsAll: boolean) =>
  [...Map.groupBy(cells, ({ period }) => period.slice(0, 4)).values()].map((ofYear) => {
    const unitIds = new Set<string>();
    for (const cell of ofYear) {
      const { totals, children } = mustGet(structure, reportsKey(cell));
      const add = (unitId: string): void => {
        unitIds.add(unitId);
        if (!totals.has(unitId)) return;
        for (const { listed, counted } of children.get(unitId) ?? [])
          for (const { id } of readsAll ? [...listed, ...counted] : listed) add(id);
      };
      add(cell.unitId);
    }
    return { unitIds: [...unitIds], periods: distinct(ofYear, 'period') };
  });

/**
 * By `effectiveKey`. `traced` has the cells of each figure whose inputs are wanted: only for those, `hasEstimate` and
 * `hasPassage` cover all figures, and so does `figures` if the figure has at most `maxInputs`.
 */
export const mapCoverage = async (
  db: Db,
  all: readonly Cell[],
  traced: readonly Cell[][],
  maxInputs: number,
): Promise<Map<string, Coverage>> => {
  const coverage = new Map<string, Coverage>();
  if (all.length === 0) return coverage;
  const cells = withoutRepeats(all);
  const structure = await loadStructure(db, cells);
  const cover = async (some: readonly Cell[], isAllRead: boolean): Promise<void> => {
    const values = await listReported(
      db,
      distinct(some, 'indicatorId'),
      listUnitsToRead(some, structure, isAllRead),
      isAllRead || !structure.values().some(({ totals }) => totals.size)
        ? undefined
        : { periods: distinct(some, 'period'), tracedPeriods: distinct(traced.flat(), 'period') },
    );
    const reported = Map.groupBy(values, reportsKey);
    for (const [key, ofKey] of Map.groupBy(some, reportsKey)) {
      const reports = { ...mustGet(structure, key), answers: toAnswers(reported.get(key) ?? []), isAllRead };
      for (const cell of ofKey)
        coverage.set(keyOf(cell), computeCoverage(cell.unitId, reports) ?? NOT_COVERED);
    }
  };
  await cover(cells, false);
  const of = (cell: Cell) => mustGet(coverage, keyOf(cell));
  const countInputs = (inputs: readonly Cell[]) =>
    withoutRepeats(inputs)
      .map(of)
      .reduce((sum, { figures, unread }) => sum + figures.length + unread, 0);
  const again = [
    ...cells.filter((cell) => !of(cell).isExact),
    ...traced
      .filter((inputs) => countInputs(inputs) <= maxInputs)
      .flat()
      .filter((cell) => of(cell).unread > 0),
  ];
  if (again.length) await cover(withoutRepeats(again), true);
  return coverage;
};
