import { decimal, toDecimalString } from '../../../kernel/decimal.ts';
import type { Verb } from '../../slice.ts';
import type { contract, ProjectHead } from '../contract.ts';
import { listHeads } from '../queries/list.ts';
import { readProject } from '../queries/one.ts';
import { selectPage } from '../queries/page.ts';
import { visibleTo } from '../queries/visibility.ts';
import { findLikelyDuplicates } from '../rules.ts';

export const listProjects: Verb<typeof contract.listProjects> = async (ctx, { limit, offset, ...filter }) => {
  if (limit !== undefined) return selectPage(ctx, filter, { limit, offset: offset ?? 0 });
  const projects = await listHeads(ctx, filter);
  const count = (standing: ProjectHead['standing']) =>
    projects.filter((one) => one.standing === standing).length;
  return {
    projects: projects.slice(offset),
    counts: {
      total: projects.length,
      onCourse: count('on_course'),
      behind: count('behind'),
      finished: count('finished'),
      halted: count('halted'),
    },
    totalCost: toDecimalString(projects.reduce((sum, one) => sum.plus(one.totalCost ?? '0'), decimal('0'))),
  };
};

export const getProject: Verb<typeof contract.getProject> = (ctx, { id }) => readProject(ctx, id);

export const listSimilarProjects: Verb<typeof contract.listSimilarProjects> = async (
  ctx,
  { exceptId, ...named },
) => {
  const all = await ctx.db
    .selectFrom('project as p')
    .select(['p.id', 'p.code', 'p.name', 'p.place'])
    .where(visibleTo(ctx))
    .orderBy('p.code')
    .execute();
  const matches =
    findLikelyDuplicates(
      [named],
      all.filter(({ id }) => id !== exceptId),
    ).get(named) ?? [];
  return matches.flatMap((one) => ('id' in one ? [one] : []));
};
