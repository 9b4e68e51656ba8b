// Imports a sheet of projects with the sheets of their milestones, sources and decisions. A known code updates that
// project, an unknown one creates it. All rows are imported, or none.

import { toPaperProblem } from '../../../formats/paper-problem.ts';
import { readHeadedRows, readSheets } from '../../../formats/read/index.ts';
import { foldLabel } from '../../../kernel/folding.ts';
import { locateError } from '../../../kernel/import-errors.ts';
import { firstOf } from '../../../kernel/must-get.ts';
import { type FieldError, invalidField } from '../../../kernel/problem.ts';
import { selectUnits } from '../../people/index.ts';
import type { PreparationsOf, Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { PART_SHEETS, PROJECT_COLUMNS } from '../rules.ts';
import { fieldsFrom, type ProjectRow } from './fields-from.ts';
import { type PartName, type PartRows, partsFrom } from './parts-from.ts';
import { saveProjectsFrom } from './save-projects.ts';

type Tables = { projects: ProjectRow[]; parts: PartRows };
type Upload = { file: { fileName: string; bytes: Uint8Array }; reason: string | null; tables?: Tables };
type Coded = { row: number; values: { code: string | null } };

const MAX_ROWS = 5000;

const readFile = async ({ bytes }: Upload['file']): Promise<Tables> => {
  try {
    const sheets = (await readSheets(bytes)).filter((sheet) => !sheet.isHidden);
    const find = <Key extends string>(
      columns: readonly { key: Key; header: string }[],
      required: NoInfer<Key>[],
    ) => sheets.map(({ cells }) => readHeadedRows(cells, columns, required)).find((rows) => rows !== null);
    const projects = find(PROJECT_COLUMNS, ['code', 'name']);
    if (!projects || projects.length > MAX_ROWS)
      throw invalidField('file', 'no_head', {
        vi: `Cần một bảng có cột “Mã” và “Tên công trình, dự án”, tối đa ${MAX_ROWS} dòng`,
        en: `The file needs the columns “Mã” and “Tên công trình, dự án”, at most ${MAX_ROWS} rows`,
      });
    const parts = {
      milestones: find(PART_SHEETS.milestones.columns, ['code', 'name']) ?? [],
      sources: find(PART_SHEETS.sources.columns, ['code', 'source']) ?? [],
      decisions: find(PART_SHEETS.decisions.columns, ['code', 'kind']) ?? [],
    };
    return { projects, parts };
  } catch (error) {
    throw toPaperProblem(error);
  }
};

const codeOf = ({ values }: Coded): string => (values.code ?? '').toLowerCase();

const noProject = (name: PartName, { row, values }: Coded): FieldError => {
  const sheet = PART_SHEETS[name].name;
  const message = {
    vi: `Mã “${values.code ?? ''}” ở trang “${sheet}” không có trong bảng công trình`,
    en: `The code “${values.code ?? ''}” in the sheet “${sheet}” is not among the projects`,
  };
  return locateError({ field: 'code', code: 'no_project', message }, 'rows', { index: 0, number: row });
};

const listStrays = ({ projects, parts }: Tables): FieldError[] => {
  const codes = new Set(projects.map(codeOf));
  return (Object.keys(parts) as PartName[]).flatMap((name) =>
    parts[name].flatMap((row: Coded) => (codes.has(codeOf(row)) ? [] : noProject(name, row))),
  );
};

export const importProjects: Verb<typeof contract.importProjects> = async (
  ctx,
  { file, reason, tables }: Upload,
) => {
  const { projects, parts } = tables ?? (await readFile(file));
  const book = { idOf: new Map((await selectUnits(ctx.db)).map((unit) => [foldLabel(unit.code), unit.id])) };
  const milestones = Map.groupBy(parts.milestones, codeOf);
  const sources = Map.groupBy(parts.sources, codeOf);
  const decisions = Map.groupBy(parts.decisions, codeOf);
  const partsOf = (code: string) => ({
    milestones: milestones.get(code) ?? [],
    sources: sources.get(code) ?? [],
    decisions: decisions.get(code) ?? [],
  });
  // A row that only repeats another is harmless; two different rows with one code are refused.
  const distinct = [...Map.groupBy(projects, ({ values }) => JSON.stringify(values)).values()].map((same) =>
    firstOf(same),
  );
  const saved = await saveProjectsFrom(
    ctx,
    distinct.map((cells) => ({ cells, row: cells.row, code: cells.values.code ?? '' })),
    async ({ cells }, before) => ({
      ...(await fieldsFrom(ctx, cells, { before: before?.project ?? null, book })),
      ...partsFrom(partsOf(codeOf(cells)), before?.fields),
    }),
    { reason: reason ?? `Nhập từ tệp ${file.fileName}`, errors: listStrays({ projects, parts }) },
  );
  const count = (outcome: (typeof saved)[number]['outcome']) =>
    saved.filter((one) => one.outcome === outcome).length;
  return {
    created: count('created'),
    updated: count('updated'),
    unchanged: count('unchanged') + projects.length - distinct.length,
  };
};

export const prepareProjectsImport: PreparationsOf<typeof contract> = {
  importProjects: async (input) => ({ ...input, tables: await readFile(input.file) }),
};
