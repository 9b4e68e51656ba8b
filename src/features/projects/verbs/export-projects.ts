import { writeWorkbook } from '../../../formats/write/index.ts';
import { toCells } from '../../../kernel/field-cells.ts';
import { contentTypeOf } from '../../documents/index.ts';
import { selectUnits } from '../../people/index.ts';
import type { Verb } from '../../slice.ts';
import { type contract, projectFields } from '../contract.ts';
import { listProjectDetails, type ProjectDetails } from '../queries/details.ts';
import { KIND_NAMES, MILESTONE_COLUMNS, PROJECT_COLUMNS, STATUS_NAMES } from '../rules.ts';

const SHEETS = { projects: 'Công trình, dự án', milestones: 'Mốc tiến độ' };

const rowOf = (project: ProjectDetails, codeOf: ReadonlyMap<string, string>) => ({
  code: project.code,
  name: project.name,
  kind: KIND_NAMES[project.kind].vi,
  ownerUnit: codeOf.get(project.ownerUnit.id),
  contributors: project.contributors.map((unit) => codeOf.get(unit.id)).join('; '),
  decision: project.document?.symbol,
  status: STATUS_NAMES[project.status].vi,
  ...toCells(projectFields, project),
});

export const exportProjects: Verb<typeof contract.exportProjects> = async (ctx, filter) => {
  const codeOf = new Map((await selectUnits(ctx.db)).map((unit) => [unit.id, unit.code]));
  const projects = await listProjectDetails(ctx, filter);
  return {
    fileName: 'cong-trinh-du-an.xlsx',
    contentType: contentTypeOf('xlsx'),
    bytes: new Uint8Array(),
    render: () =>
      writeWorkbook([
        {
          name: SHEETS.projects,
          columns: PROJECT_COLUMNS,
          rows: projects.map((project) => rowOf(project, codeOf)),
        },
        {
          name: SHEETS.milestones,
          columns: [...MILESTONE_COLUMNS],
          rows: projects.flatMap(({ code, milestones }) =>
            milestones.map(({ name, plannedOn, forecastOn, actualOn, note }) => ({
              code,
              name,
              plannedOn,
              forecastOn,
              actualOn,
              note,
            })),
          ),
        },
      ]),
  };
};
