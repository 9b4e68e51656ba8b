// The public pages about projects.
import { contract } from '../features/public-projects/contract.ts';
import { getPublicProject, listPublicProjects } from '../features/public-projects/index.ts';
import type { Context } from '../store/context.ts';
import type { Page } from '../web/public/layout.ts';
import { projectPage } from '../web/public/project.ts';
import { PARAMETERS, projectsPage } from '../web/public/projects.ts';

/** An empty choice of the form, or a value from a mistyped address, filters nothing. */
export const drawProjects = async (
  ctx: Context,
  page: Page,
  query: Record<string, unknown>,
): Promise<string> => {
  const { input: schema } = contract.listPublicProjects;
  const fields = Object.entries(PARAMETERS)
    .map(([field, name]) => [field as keyof typeof PARAMETERS, query[name]] as const)
    .map(
      ([field, value]) =>
        [field, typeof value === 'string' ? value.replaceAll('\0', '').slice(0, 200) : ''] as const,
    )
    .filter(([field, value]) => value && schema.shape[field].safeParse(value).success);
  const input = schema.parse({ ...Object.fromEntries(fields), body: ctx.body.slug });
  return projectsPage(page, await listPublicProjects(ctx, input), input);
};

export const drawProject = async (ctx: Context, page: Page, params: unknown): Promise<string> =>
  projectPage(page, await getPublicProject(ctx, contract.getPublicProject.input.parse(params)));
