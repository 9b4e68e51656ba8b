import { writeWorkbook } from '../../../formats/write/index.ts';
import { SOURCE_NAMES } from '../../../kernel/capital-sources.ts';
import { toCells } from '../../../kernel/field-cells.ts';
import { contentTypeOf } from '../../documents/index.ts';
import { selectUnits } from '../../people/index.ts';
import type { Verb } from '../../slice.ts';
import { type contract, projectFields } from '../contract.ts';
import { listProjectDetails, type ProjectDetails } from '../queries/details.ts';
import { DECISION_NAMES, KIND_NAMES, PART_SHEETS, PROJECT_COLUMNS, STATUS_NAMES, YES_NO } from '../rules.ts';

const rowOf = (project: ProjectDetails, codeOf: ReadonlyMap<string, string>) => ({
  code: project.code,
  name: project.name,
  kind: KIND_NAMES[project.kind].vi,
  ownerUnit: codeOf.get(project.ownerUnit.id),
  contributors: project.contributors.map((unit) => codeOf.get(unit.id)).join('; '),
  decision: project.document?.symbol,
  status: STATUS_NAMES[project.status].vi,
  isPublic: YES_NO[project.isPublic ? 'yes' : 'no'].vi,
  ...toCells(projectFields, project),
});

const partSheetsOf = (projects: readonly ProjectDetails[]) =>
  [
    {
      ...PART_SHEETS.milestones,
      rows: projects.flatMap(({ code, milestones }) =>
        milestones.map(({ daysLate: _, ...one }) => ({ ...one, code })),
      ),
    },
    {
      ...PART_SHEETS.sources,
      rows: projects.flatMap(({ code, sources }) =>
        sources.map(({ source, amount }) => ({ code, source: SOURCE_NAMES[source].vi, amount })),
      ),
    },
    {
      ...PART_SHEETS.decisions,
      rows: projects.flatMap(({ code, decisions }) =>
        decisions.map(({ document: _, ...one }) => ({ ...one, code, kind: DECISION_NAMES[one.kind].vi })),
      ),
    },
  ].map((sheet) => ({ ...sheet, columns: [...sheet.columns] }));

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
          name: 'Công trình, dự án',
          columns: PROJECT_COLUMNS,
          rows: projects.map((project) => rowOf(project, codeOf)),
        },
        ...partSheetsOf(projects),
      ]),
  };
};
