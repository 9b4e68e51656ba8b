// Imports a sheet of projects and a sheet of their milestones. A known code updates that project, an unknown one
// creates it; a project without rows among the milestones keeps its current ones. All rows are imported, or none.
import { toPaperProblem } from '../../../formats/paper-problem.ts';
import { readHeadedRows, readSheets } from '../../../formats/read/index.ts';
import { foldLabel } from '../../../kernel/folding.ts';
import { locateError } from '../../../kernel/import-errors.ts';
import { type FieldError, invalidField } from '../../../kernel/problem.ts';
import { selectUnits } from '../../people/index.ts';
import type { PreparationsOf, Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { MILESTONE_COLUMNS, PROJECT_COLUMNS } from '../rules.ts';
import { fieldsFrom, type MilestoneRow, type ProjectRow } from './fields-from.ts';
import { saveProjectsFrom } from './save-projects.ts';

type Tables = { projects: ProjectRow[]; milestones: MilestoneRow[] };
type Upload = { file: { fileName: string; bytes: Uint8Array }; reason: string | null; tables?: Tables };

const MAX_ROWS = 5000;

const readFile = async ({ bytes }: Upload['file']): Promise<Tables> => {
  try {
    const sheets = (await readSheets(bytes)).filter((sheet) => !sheet.isHidden);
    const projects = sheets
      .map(({ cells }) => readHeadedRows(cells, PROJECT_COLUMNS, ['code', 'name']))
      .find((rows) => rows !== null);
    const milestones = sheets
      .map(({ cells }) => readHeadedRows(cells, MILESTONE_COLUMNS, ['code', 'name']))
      .find((rows) => rows !== null);
    if (!projects || projects.length > MAX_ROWS)
      throw invalidField('file', 'no_head', {
        vi: `Cần một bảng có cột “Mã” và “Tên công trình, dự án”, tối đa ${MAX_ROWS} dòng`,
        en: `The file needs the columns “Mã” and “Tên công trình, dự án”, at most ${MAX_ROWS} rows`,
      });
    return { projects, milestones: milestones ?? [] };
  } catch (error) {
    throw toPaperProblem(error);
  }
};

const codeOf = ({ values }: ProjectRow | MilestoneRow): string => (values.code ?? '').toLowerCase();

export const importProjects: Verb<typeof contract.importProjects> = async (
  ctx,
  { file, reason, tables }: Upload,
) => {
  const { projects, milestones } = tables ?? (await readFile(file));
  const book = { idOf: new Map((await selectUnits(ctx.db)).map((unit) => [foldLabel(unit.code), unit.id])) };
  const ownOf = Map.groupBy(milestones, codeOf);
  const codes = new Set(projects.map(codeOf));
  const strays = milestones
    .filter((row) => !codes.has(codeOf(row)))
    .map(({ row, values }) => ({ row, error: noProject(values.name ?? '', values.code ?? '') }));
  const saved = await saveProjectsFrom(
    ctx,
    projects.map((cells) => ({ cells, row: cells.row, code: cells.values.code ?? '' })),
    ({ cells }, before) =>
      fieldsFrom(ctx, cells, ownOf.get(codeOf(cells)) ?? [], { before: before?.project ?? null, book }),
    {
      reason: reason ?? `Nhập từ tệp ${file.fileName}`,
      errors: strays.map(({ row, error }) => locateError(error, 'rows', { index: 0, number: row })),
    },
  );
  const count = (outcome: (typeof saved)[number]['outcome']) =>
    saved.filter((one) => one.outcome === outcome).length;
  return { created: count('created'), updated: count('updated'), unchanged: count('unchanged') };
};

const noProject = (name: string, code: string): FieldError => ({
  field: 'code',
  code: 'no_project',
  message: {
    vi: `Mốc “${name}” của mã “${code}” không có trong bảng công trình`,
    en: `The milestone “${name}” is of “${code}”, which is not among the projects`,
  },
});

export const prepareProjectsImport: PreparationsOf<typeof contract> = {
  importProjects: async (input) => ({ ...input, tables: await readFile(input.file) }),
};
