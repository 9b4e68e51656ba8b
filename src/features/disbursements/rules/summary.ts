// The sums of a year by source, unit, sector, kind and month.
import { firstOf } from '../../../kernel/must-get.ts';
import { BUDGET_OF, CAPITAL_KINDS, SOURCES, type Source } from '../../capital-plans/contract.ts';
import { SIGNALS, type Signal, type Summary } from '../contract/summary.ts';
import { carryOverEndsOn, deadlinesOf, MONTHS, monthEndsOn, reportDueOn, thresholdsOf } from './calendar.ts';
import { type Dong, descending, min, toDong, toMillions } from './dong.ts';
import type { Assessment, CutOff, Project } from './signals.ts';
import { countsInRates, figuresOf, forecastOf, type Line, planOf, sumLines, toFigures } from './sums.ts';

export type Decided = { source: Source; assigned: Dong; added: Dong };

export type YearData = CutOff & {
  planId: string | null;
  illustrative: boolean;
  isPartial: boolean;
  latestMonth: number;
  projects: Project[];
  decided: Decided[];
};

/** The decided totals are the denominators where they are recorded. */
const sumSources = (lines: readonly Line[], decided: readonly Decided[]) => {
  const bySource = Map.groupBy(lines, (line) => line.source);
  const total = sumLines([]);
  let totalUndivided = 0n;
  const rows = SOURCES.flatMap((source) => {
    const own = bySource.get(source) ?? [];
    const stated = decided.find((one) => one.source === source && BUDGET_OF[source]);
    if (!own.length && !stated) return [];
    const divided = sumLines(own);
    const sums = stated
      ? { ...divided, assigned: stated.assigned, added: stated.added, adjusted: 0n }
      : divided;
    const undivided = planOf(sums) - planOf(divided);
    for (const key of Object.keys(total) as (keyof typeof total)[]) total[key] += sums[key];
    totalUndivided += undivided;
    const programmes = own.filter((line) => line.programme);
    return {
      source,
      ...toFigures(sums),
      undivided: toMillions(undivided),
      programmes: programmes.length ? figuresOf(programmes) : null,
    };
  });
  return { bySource: rows, total: { ...toFigures(total), undivided: toMillions(totalUndivided) } };
};

/** Largest plan first. */
const sumGroups = <Key>(projects: readonly Project[], keyOf: (project: Project) => Key) =>
  [...Map.groupBy(projects, keyOf).values()]
    .map((group) => ({ group, sums: sumLines(group.flatMap(({ lines }) => lines).filter(countsInRates)) }))
    .sort((a, b) => descending(planOf(a.sums), planOf(b.sums)))
    .map(({ group, sums }) => ({
      first: firstOf(group),
      figures: { ...toFigures(sums), projects: group.length },
    }));

export const sumKinds = (all: readonly Line[]): Summary['byKind'] => {
  const lines = all.filter((line) => BUDGET_OF[line.source]);
  const sum = (some: readonly Line[]) => {
    const { plan, paid } = figuresOf(some);
    return { plan, paid };
  };
  const programmes = sum(lines.filter((line) => line.programme));
  return {
    cells: CAPITAL_KINDS.flatMap((kind) =>
      (['central', 'local'] as const).map((budget) => ({
        kind,
        budget,
        ...sum(lines.filter((line) => line.kind === kind && BUDGET_OF[line.source] === budget)),
      })),
    ),
    ...sum(lines),
    programmePlan: programmes.plan,
    programmePaid: programmes.paid,
  };
};

const sumMonths = (
  lines: readonly Line[],
  cumulative: readonly Dong[],
  cutOff: CutOff,
): Summary['months'] => {
  const registered = MONTHS.map(() => 0n);
  for (const line of lines) {
    let left = forecastOf(line) - line.paid;
    for (let index = 0; index < line.registered.length; index++) {
      let amount = line.registered[index] ?? 0n;
      if (index >= cutOff.month) {
        amount = min(amount, left);
        left -= amount;
      }
      registered[index] = (registered[index] ?? 0n) + amount;
    }
  }
  return MONTHS.map((month) => {
    const paid = cumulative[month - 1] ?? 0n;
    const isPast = month <= cutOff.month;
    return {
      month,
      paid: isPast ? toMillions(paid - (cumulative[month - 2] ?? 0n)) : null,
      cumulative: isPast ? toMillions(paid) : null,
      registered: toMillions(registered[month - 1] ?? 0n),
      expectedPercent: cutOff.schedule.curve[month - 1] ?? '100',
    };
  });
};

const countProjects = (assessments: readonly Assessment[]): Summary['counts'] => {
  const count = (test: (one: Assessment) => boolean) => assessments.filter(test).length;
  return {
    projects: assessments.length,
    critical: count(({ pace }) => pace === 'critical'),
    warning: count(({ pace }) => pace === 'warning'),
    unreported: count(({ isUnreported }) => isUnreported),
    unregistered: count(({ isUnregistered }) => isUnregistered),
    bySignal: Object.fromEntries(
      SIGNALS.map((signal) => [signal, count(({ signals }) => signals.includes(signal))]),
    ) as Record<Signal, number>,
  };
};

/** `cumulative` holds the payments up to each month of the lines that count in the rates. */
export const summarise = (
  data: YearData,
  assessments: readonly Assessment[],
  cumulative: readonly Dong[],
): Summary => {
  const { year, month, projects } = data;
  const all = projects.flatMap(({ lines }) => lines);
  const lines = all.filter(countsInRates);
  const { total, bySource } = sumSources(lines, data.decided);
  const deadlines = deadlinesOf(year).value;
  const { value: thresholds, ...basis } = thresholdsOf(year);
  return {
    year,
    month,
    latestMonth: data.latestMonth,
    cutOffOn: monthEndsOn(year, month),
    paymentEndsOn: monthEndsOn(year, deadlines.payment),
    carryOverEndsOn: carryOverEndsOn(year, null),
    reportDueOn: reportDueOn(year, month, data.schedule.dueDay),
    planId: data.planId,
    illustrative: data.illustrative,
    isPartial: data.isPartial,
    counts: countProjects(assessments),
    total,
    isDivisionOverdue: toDong(total.undivided) > 0n && data.today > monthEndsOn(year, deadlines.division),
    programmes: figuresOf(lines.filter((line) => line.programme)),
    carriedOver: figuresOf(all.filter((line) => line.kind === 'carried_over' && BUDGET_OF[line.source])),
    otherCapital: figuresOf(all.filter((line) => line.kind === 'other' && BUDGET_OF[line.source])),
    ownRevenue: figuresOf(all.filter((line) => !BUDGET_OF[line.source])),
    byKind: sumKinds(all),
    bySource,
    byUnit: sumGroups(projects, ({ unit }) => unit.id).map(({ first, figures }) => ({
      ...first.unit,
      ...figures,
    })),
    bySector: sumGroups(projects, ({ sector }) => sector).map(({ first, figures }) => ({
      sector: first.sector,
      ...figures,
    })),
    months: sumMonths(lines, cumulative, data),
    thresholds: {
      ...basis,
      warningPoints: thresholds.warningPoints,
      criticalPoints: thresholds.criticalPoints,
    },
  };
};
