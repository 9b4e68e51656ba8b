import type { DecimalString } from '../../../kernel/decimal.ts';
import { localDay } from '../../../kernel/format.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import { notFound } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { milestoneStanding, projectStanding } from '../../projects/index.ts';
import type { Verb } from '../../slice.ts';
import { type contract, PAGE_SIZE, type PublicProject } from '../contract.ts';
import { selectCapital } from '../queries/capital.ts';
import {
  countProjects,
  type Range,
  type Selection,
  selectChoices,
  selectMilestones,
  selectProjectRows,
} from '../queries/projects.ts';
import { readOpenData } from './settings.ts';

const sumPublished = (amounts: readonly (DecimalString | null)[]): DecimalString | null => {
  const published = amounts.filter((amount) => amount !== null);
  return published.length ? sumAmounts(published) : null;
};

export const readProjects = async (
  ctx: Context,
  selection: Selection,
  range: Range,
): Promise<PublicProject[]> => {
  const rows = await selectProjectRows(ctx.db, selection, range);
  if (rows.length === 0) return [];
  const ids = rows.map(({ id }) => id);
  const milestonesOf = Map.groupBy(await selectMilestones(ctx.db, ids), ({ projectId }) => projectId);
  const capitalOf = Map.groupBy(await selectCapital(ctx.db, ids), ({ projectId }) => projectId);
  const today = localDay(ctx.now);
  return rows.map((row) => {
    const milestones = milestonesOf.get(row.id) ?? [];
    const capital = capitalOf.get(row.id) ?? [];
    const yearly = capital.filter(({ firstYear, lastYear }) => firstYear === lastYear);
    return {
      ...row,
      ...projectStanding({ ...row, milestones }, today),
      milestones: milestones.map((one) => ({ ...one, standing: milestoneStanding(one, today).standing })),
      capital,
      allotted: sumPublished(yearly.map(({ planned, isCarriedOver }) => (isCarriedOver ? null : planned))),
      paid: sumPublished(yearly.map(({ paid }) => paid)),
      illustrative: row.illustrative || capital.some(({ illustrative }) => illustrative),
      updatedAt: capital.reduce(
        (latest, one) => (one.publishedAt > latest ? one.publishedAt : latest),
        row.updatedAt,
      ),
    };
  });
};

const publicBodyOf = ({ body: { slug, name } }: Context) => ({ slug, name });

/** A page after the last one gives the last one. */
export const listPublicProjects: Verb<typeof contract.listPublicProjects> = async (ctx, input) => {
  const counts = await countProjects(ctx.db, input);
  const page = Math.max(1, Math.min(input.page, Math.ceil(counts.total / PAGE_SIZE)));
  return {
    body: publicBodyOf(ctx),
    projects: await readProjects(ctx, input, {
      offset: (page - 1) * PAGE_SIZE,
      limit: PAGE_SIZE,
      order: 'prominence',
    }),
    page,
    ...counts,
    all: await selectChoices(ctx.db),
    openData: await readOpenData(ctx),
  };
};

/** A project that is not public looks like one that does not exist. */
export const getPublicProject: Verb<typeof contract.getPublicProject> = async (ctx, { id }) => {
  const [project] = await readProjects(ctx, { id }, { offset: 0, limit: 1, order: 'id' });
  if (!project) throw notFound({ vi: 'dự án này', en: 'project' });
  return { body: publicBodyOf(ctx), project };
};
