// Reads what the yearly report states beyond the year: key projects, the medium-term plan and the next plan.
import { decimal } from '../../../kernel/decimal.ts';
import { localDay } from '../../../kernel/format.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import type { Context } from '../../../store/context.ts';
import {
  BUDGET_OF,
  type CapitalLine,
  findCapitalPlan,
  listCapitalLines,
  type PlanHead,
  SOURCES,
  seesAllProjects,
  selectDecidedTotals,
} from '../../capital-plans/index.ts';
import {
  FINISHED_STATUSES,
  HALTED_STATUSES,
  milestoneStanding,
  type ProjectStatus,
  STATUS_NAMES,
  visibleProject,
} from '../../projects/index.ts';
import type { KeyProject, MediumTerm, NextPlan, Outlook, YearState } from '../report-data.ts';
import { isZero, minus } from '../text/phrases.ts';

const isOwnCapital = ({ kind, source }: CapitalLine): boolean =>
  kind === 'current' && BUDGET_OF[source] !== null;
const sumPlanned = (lines: readonly CapitalLine[]) => sumAmounts(lines.map(({ planned }) => planned));

/** By source: the decided total where it is recorded and the caller sees all projects, else the sum of the lines. */
const readPlan = async (ctx: Context, { id }: PlanHead) => {
  const lines = (await listCapitalLines(ctx, { planId: id })).filter(isOwnCapital);
  const decided = seesAllProjects(ctx) ? await selectDecidedTotals(ctx, id) : [];
  const sources = SOURCES.filter((source) => BUDGET_OF[source])
    .map((source) => {
      const stated = decided.find((one) => one.source === source);
      const plan = stated
        ? sumAmounts([stated.assigned, stated.added])
        : sumPlanned(lines.filter((line) => line.source === source));
      return { source, plan };
    })
    .filter(({ source, plan }) => !isZero(plan) || lines.some((line) => line.source === source));
  return { lines, sources, total: sumAmounts(sources.map(({ plan }) => plan)) };
};

const readNextPlan = async (ctx: Context, head: PlanHead): Promise<NextPlan | null> => {
  const { lines, sources, total } = await readPlan(ctx, head);
  if (isZero(total)) return null;
  const steps = await ctx.db
    .selectFrom('capital_plan_step')
    .select('step')
    .where('plan_id', '=', head.id)
    .execute();
  return {
    year: head.firstYear,
    total,
    undivided: minus(total, sumPlanned(lines)),
    isDecided: steps.some(({ step }) => step !== 'opinion'),
    sources,
    lines: lines
      .toSorted((a, b) => decimal(b.planned).comparedTo(a.planned))
      .map(({ projectName, ownerUnit, source, planned, programme }) => ({
        name: projectName,
        unitName: ownerUnit.name,
        source,
        plan: planned,
        isProgramme: programme !== null,
      })),
    programmes: sumPlanned(lines.filter(({ programme }) => programme)),
    projectCount: new Set(lines.map(({ projectId }) => projectId)).size,
  };
};

/** Carried-over capital was allotted in the year before; that of the first year belongs to the last period. */
const listYearAmounts = async (ctx: Context, { firstYear }: PlanHead, { summary, projects }: YearState) => {
  const amounts = projects.map(({ id, plan, paid, carriedOver }) => ({
    id,
    allotted: plan,
    paid: carriedOver && summary.year > firstYear ? sumAmounts([paid, carriedOver.paid]) : paid,
  }));
  const missingYears: number[] = [];
  for (let year = firstYear; year < summary.year; year++) {
    const lines = await listCapitalLines(ctx, { year });
    if (lines.length === 0 && (seesAllProjects(ctx) || !(await findCapitalPlan(ctx, year))))
      missingYears.push(year);
    for (const line of lines) {
      const isCarried = line.kind === 'carried_over' && BUDGET_OF[line.source] && year > firstYear;
      if (isCarried || isOwnCapital(line))
        amounts.push({ id: line.projectId, allotted: isCarried ? '0' : line.planned, paid: line.paid });
    }
  }
  return { amounts, missingYears };
};

const readMediumTerm = async (ctx: Context, head: PlanHead, state: YearState): Promise<MediumTerm | null> => {
  const { lines, total } = await readPlan(ctx, head);
  if (isZero(total)) return null;
  const listed = Map.groupBy(lines, ({ projectId }) => projectId);
  const { amounts, missingYears } = await listYearAmounts(ctx, head, state);
  const byProject = Map.groupBy(amounts, ({ id }) => id);
  const sumOf = (some: readonly { allotted: string; paid: string }[]) => ({
    allotted: sumAmounts(some.map(({ allotted }) => allotted)),
    paid: sumAmounts(some.map(({ paid }) => paid)),
  });
  const projects = [...listed].map(([id, own]) => ({
    name: own[0]?.projectName ?? '',
    unitName: own[0]?.ownerUnit.name ?? '',
    plan: sumPlanned(own),
    ...sumOf(byProject.get(id) ?? []),
  }));
  return {
    firstYear: head.firstYear,
    lastYear: head.lastYear,
    plan: total,
    ...sumOf(projects),
    missingYears,
    outside: sumOf(amounts.filter(({ id }) => !listed.has(id))).allotted,
    projects: projects.sort((a, b) => decimal(b.plan).comparedTo(a.plan)),
  };
};

type Dated = { status: ProjectStatus; starts_on: string | null; ends_on: string | null };

/** A project has no history of its status; its dates show that it had not yet started or ended on an earlier day. */
const statusOn = ({ status, starts_on, ends_on }: Dated, day: string, today: string): ProjectStatus => {
  const isFinished = FINISHED_STATUSES.includes(status);
  if ((isFinished || status === 'building') && starts_on && starts_on > day) return 'preparing';
  return isFinished && ends_on && ends_on > day && ends_on <= today ? 'building' : status;
};

/** Without those that ended before the year. */
const selectKeyProjects = async (ctx: Context, year: number, day: string) => {
  const ofKeyProjects = ctx.db
    .selectFrom('project as p')
    .where(visibleProject(ctx))
    .where('p.kind', '=', 'key_work');
  const rows = await ofKeyProjects
    .select(['p.id', 'p.name', 'p.status', 'p.total_cost', 'p.starts_on', 'p.ends_on', 'p.illustrative'])
    .$narrowType<{ status: ProjectStatus }>()
    .orderBy('p.code')
    .execute();
  const open = await ofKeyProjects
    .innerJoin('project_milestone as m', 'm.project_id', 'p.id')
    .select(['m.project_id', 'm.name', 'm.planned_on as plannedOn', 'm.forecast_on as forecastOn'])
    .where((eb) => eb.or([eb('m.actual_on', 'is', null), eb('m.actual_on', '>', day)]))
    .orderBy('m.planned_on')
    .execute();
  return rows
    .map((row) => ({ ...row, status: statusOn(row, day, localDay(ctx.now)) }))
    .filter(
      ({ status, ends_on }) => !(FINISHED_STATUSES.includes(status) && ends_on && ends_on < `${year}-01-01`),
    )
    .map(({ id, name, status, total_cost, illustrative }): KeyProject & { illustrative: boolean } => {
      const isRunning = !FINISHED_STATUSES.includes(status) && !HALTED_STATUSES.includes(status);
      const next = isRunning ? open.find(({ project_id }) => project_id === id) : undefined;
      return {
        id,
        name,
        status: STATUS_NAMES[status].vi,
        totalCost: total_cost,
        next: next
          ? { ...next, daysLate: milestoneStanding({ ...next, actualOn: null }, day).daysLate }
          : null,
        illustrative,
      };
    });
};

export const readOutlook = async (
  ctx: Context,
  state: YearState,
  day: string,
): Promise<Outlook & { illustrative: boolean }> => {
  const { year } = state.summary;
  const term = await findCapitalPlan(ctx, year, 'medium_term');
  const next = await findCapitalPlan(ctx, year + 1);
  const keyProjects = await selectKeyProjects(ctx, year, day);
  return {
    keyProjects,
    mediumTerm: term && (await readMediumTerm(ctx, term, state)),
    nextPlan: next && (await readNextPlan(ctx, next)),
    illustrative: [term, next, ...keyProjects].some((one) => one?.illustrative),
  };
};
