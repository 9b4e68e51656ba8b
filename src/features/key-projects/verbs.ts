import { sql } from 'kysely';
import { Decimal, decimal, toDecimalString } from '../../kernel/decimal.ts';
import { sumAmounts } from '../../kernel/money.ts';
import type { Context } from '../../store/context.ts';
import { readDisbursementYear } from '../disbursements/index.ts';
import { selectObstacles } from '../obstacles/index.ts';
import { listProjectDetails } from '../projects/index.ts';
import type { Verb, VerbsOf } from '../slice.ts';
import type { contract } from './contract.ts';

const selectPaidToDate = async ({ db }: Context, year: number): Promise<Map<string, string>> => {
  const rows = await db
    .selectFrom('project as p')
    .innerJoin('capital_line as l', 'l.project_id', 'p.id')
    .innerJoin('capital_plan as c', 'c.id', 'l.plan_id')
    .select(['p.id', sql<string>`trim_scale(sum(l.paid))::text`.as('paid')])
    .where('p.kind', '=', 'key_work')
    .where('c.kind', '=', 'yearly')
    .where('c.first_year', '<=', year)
    .groupBy('p.id')
    .execute();
  return new Map(rows.map(({ id, paid }) => [id, paid]));
};

export const listKeyProjects: Verb<typeof contract.listKeyProjects> = async (ctx, { year }) => {
  const details = await listProjectDetails(ctx, { kind: 'key_work' });
  const { summary, projects: figures } = await readDisbursementYear(ctx, { year });
  const moneyOf = new Map(figures.map((one) => [one.id, one]));
  const paidOf = await selectPaidToDate(ctx, year);
  const obstaclesOf = Map.groupBy(
    await selectObstacles(ctx, { standing: 'open' }),
    ({ project }) => project.id,
  );
  const projects = details.map((project) => ({
    ...project,
    money: moneyOf.get(project.id) ?? null,
    paidToDate: paidOf.get(project.id) ?? '0',
    obstacles: obstaclesOf.get(project.id) ?? [],
  }));
  const plan = sumAmounts(projects.map(({ money }) => money?.plan ?? '0'));
  const paid = sumAmounts(projects.map(({ money }) => money?.paid ?? '0'));
  const percent = decimal(plan).isZero()
    ? null
    : toDecimalString(decimal(paid).times(100).div(plan).toDecimalPlaces(4, Decimal.ROUND_DOWN));
  return {
    year,
    cutOffOn: summary.month ? summary.cutOffOn : null,
    projects,
    total: { cost: sumAmounts(projects.map(({ totalCost }) => totalCost ?? '0')), plan, paid, percent },
  };
};

export const verbs: VerbsOf<typeof contract> = { listKeyProjects };
