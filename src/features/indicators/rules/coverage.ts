// Which of the units below it a total covers.
//
// Reading the figure of every commune and month is too slow for a scorecard. A stored total knows its number of units,
// so the largest group of siblings is counted by subtracting the others.
import type { UnitKind } from '../../../kernel/unit-kinds.ts';

export type Coverage = {
  /** How many units are expected in the total, and have neither a figure nor a reason. */
  missing: number;
  /** The reported figures in the total that were read, by unit; for a reported figure, itself. */
  figures: { unitId: string; id: string }[];
  /** How many more were only counted. */
  unread: number;
  hasEstimate: boolean;
  /** True if any of them was read from a passage of a document. */
  hasPassage: boolean;
  /** True if units below have due dates for this very period. */
  hasDues: boolean;
  /** False if counting is not enough, and every figure has to be read. */
  isExact: boolean;
};

export type Child = { id: string; kind: UnitKind; validFrom: string; validTo: string | null };

/** The children of one kind on one day. `counted`: those whose plain figures are not read; all are active. */
export type Siblings = { isTerritory: boolean; listed: Child[]; counted: Child[] };

/** What a unit has reported for an indicator and period. */
export type Answer = {
  figure: { id: string; place: number; isEstimate: boolean; hasPassage: boolean } | null;
  hasReason: boolean;
};

/** Why a unit is expected to have a figure in a year, in order of precedence. */
const EVIDENCE = ['due', 'plan', 'last_year'] as const;
export type Roles = Partial<Record<(typeof EVIDENCE)[number] | 'owner', ReadonlySet<string>>>;

/** One indicator in one period. The maps are by unit. */
export type Reports = {
  lastDay: string;
  aggregation: string;
  totals: ReadonlyMap<string, { unitCount: number; hasDues: boolean }>;
  children: ReadonlyMap<string, readonly Siblings[]>;
  roles: Roles;
  answers: ReadonlyMap<string, Answer>;
  /** True if `answers` has the plain figures of the counted units too. */
  isAllRead: boolean;
};

const TERRITORIES: readonly UnitKind[] = ['province', 'district', 'commune'];

const isActive = ({ validFrom, validTo }: Child, day: string): boolean =>
  validFrom <= day && (validTo === null || validTo > day);

/** `parents`: the units with a total of their own, which are never counted. */
export const groupSiblings = (
  children: readonly Child[],
  day: string,
  parents: ReadonlySet<string>,
): Siblings[] => {
  const groups = [...Map.groupBy(children, ({ kind }) => kind)].map(([kind, all]) => {
    const isTerritory = TERRITORIES.includes(kind);
    const countable = (child: Child) => isTerritory && isActive(child, day) && !parents.has(child.id);
    return { isTerritory, listed: all.filter((child) => !countable(child)), counted: all.filter(countable) };
  });
  return groups
    .sort((a, b) => b.counted.length - a.counted.length)
    .map((group, i) =>
      i === 0 ? group : { ...group, listed: [...group.listed, ...group.counted], counted: [] },
    );
};

/**
 * Beside a unit that is in a total, its siblings of the same kind are expected too. Some figures exist in a few units only
 * (salt in coastal districts), so the first of these that names any sibling narrows them down: due dates in the year, plans
 * for the year, last year's figures.
 *
 * Without any of these, only territories expect their siblings, since one department usually reports for the whole body.
 * The exception is a figure read from the report of a department that is not responsible: it may be of its own
 * administration.
 */
const listExpected = (
  { isTerritory, listed, counted }: Siblings,
  { lastDay, roles, answers }: Reports,
): Pick<Siblings, 'listed' | 'counted'> => {
  const active = listed.filter((child) => isActive(child, lastDay));
  for (const evidence of EVIDENCE) {
    const ids = roles[evidence];
    if (!ids) continue;
    const isNamed = ({ id }: Child) => ids.has(id);
    const named = { listed: active.filter(isNamed), counted: counted.filter(isNamed) };
    if (named.listed.length || named.counted.length) return named;
  }
  const mayBeInternal = ({ id }: Child) => answers.get(id)?.figure?.hasPassage && !roles.owner?.has(id);
  return { listed: isTerritory || active.some(mayBeInternal) ? active : [], counted };
};

export const NOT_COVERED: Coverage = {
  missing: 0,
  figures: [],
  unread: 0,
  hasEstimate: false,
  hasPassage: false,
  hasDues: false,
  isExact: true,
};

/** `unknown`: the counted units of which nothing was read. `unread`: how many of them have a figure. */
type Counts = { unknown: number; unread: number };
const NONE_COUNTED: Counts = { unknown: 0, unread: 0 };

/** Null: the counts do not decide it, because only some of the unknown units are expected. */
const countMissing = (
  siblings: Siblings,
  included: ReadonlyMap<string, Coverage>,
  { unread, unknown }: Counts,
  reports: Reports,
): number | null => {
  const { answers } = reports;
  const isIncluded = ({ id }: Child) => included.has(id);
  if (unread === 0 && !siblings.listed.some(isIncluded) && !siblings.counted.some(isIncluded)) return 0;
  const expected = listExpected(siblings, reports);
  const isSilent = (child: Child) => !isIncluded(child) && !answers.get(child.id)?.hasReason;
  const unknownExpected = expected.counted.filter(({ id }) => !answers.has(id)).length;
  const silent = expected.listed.filter(isSilent).length + expected.counted.filter(isSilent).length;
  if (unread === 0) return silent;
  const most = Math.min(unread, unknownExpected);
  const least = Math.max(0, unread - (unknown - unknownExpected));
  return most === least ? silent - most : null;
};

/** Null if the unit has neither a figure nor a total. */
export const computeCoverage = (unitId: string, reports: Reports): Coverage | null => {
  const figure = reports.answers.get(unitId)?.figure;
  if (figure)
    return {
      ...NOT_COVERED,
      figures: [{ unitId, id: figure.id }],
      hasEstimate: figure.isEstimate,
      hasPassage: figure.hasPassage,
    };
  const total = reports.totals.get(unitId);
  if (!total) return null;
  const groups = reports.children.get(unitId) ?? [];
  const included = new Map<string, Coverage>();
  let unknown = 0;
  const include = (id: string): void => {
    const part = computeCoverage(id, reports);
    if (part) included.set(id, part);
  };
  for (const { listed, counted } of groups) {
    for (const { id } of listed) include(id);
    for (const { id } of counted)
      if (reports.answers.has(id)) include(id);
      else if (!reports.isAllRead) unknown += 1;
  }
  const parts = [...included.values()];
  const sum = (of: (part: Coverage) => number) => parts.reduce((all, part) => all + of(part), 0);
  const unread = unknown && total.unitCount - sum((part) => part.figures.length + part.unread);
  const missing = (reports.aggregation === 'last' ? [] : groups).map((siblings) =>
    countMissing(siblings, included, siblings.counted.length ? { unread, unknown } : NONE_COUNTED, reports),
  );
  // A rate skips a figure without a denominator or a weight, and takes the total below that unit instead. Its number of
  // units can therefore show only that all are included.
  const mayBeSkipped = (id: string) => reports.totals.has(id) && reports.answers.get(id)?.figure;
  const canCount =
    unknown === 0 ||
    ['sum', 'last'].includes(reports.aggregation) ||
    (unread === unknown && !included.keys().some(mayBeSkipped));
  return {
    missing: missing.reduce(
      (all: number, one) => all + (one ?? 0),
      sum((part) => part.missing),
    ),
    figures: parts.flatMap(({ figures }) => figures).sort((a, b) => (a.unitId < b.unitId ? -1 : 1)),
    unread: unread + sum((part) => part.unread),
    hasEstimate: parts.some((part) => part.hasEstimate),
    hasPassage: parts.some((part) => part.hasPassage),
    hasDues: total.hasDues || parts.some((part) => part.hasDues),
    isExact: canCount && !missing.includes(null) && parts.every((part) => part.isExact),
  };
};
