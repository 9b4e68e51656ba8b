// Converts a workbook row to the fields of a project. Errors name the column.
import type { HeadedRow } from '../../../formats/read/index.ts';
import { readCells, readChoice } from '../../../kernel/field-cells.ts';
import { foldLabel } from '../../../kernel/folding.ts';
import { invalidField } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { findDocumentsBySymbol, readerOf, SEES_ALL } from '../../documents/index.ts';
import { projectFields } from '../contract.ts';
import type { ProjectDetails } from '../queries/details.ts';
import { KIND_NAMES, type ProjectColumn, STATUS_NAMES, YES_NO } from '../rules.ts';

export type ProjectRow = HeadedRow<ProjectColumn>;

type Book = { idOf: ReadonlyMap<string, string> };

const readUnit = ({ idOf }: Book, field: string, code: string): string => {
  const id = idOf.get(foldLabel(code));
  if (!id)
    throw invalidField(field, 'no_unit', {
      vi: `Không có đơn vị mã “${code}”`,
      en: `No unit has the code “${code}”`,
    });
  return id;
};

const readDecision = async (
  ctx: Context,
  symbol: string,
  before: ProjectDetails | null,
): Promise<string | null> => {
  if (!symbol) return null;
  if (before?.document?.symbol === symbol) return before.document.id;
  const [found] = await findDocumentsBySymbol(ctx.db, ctx.actor ? readerOf(ctx) : SEES_ALL, [symbol]);
  if (!found)
    throw invalidField('decision', 'no_document', {
      vi: `Sổ văn bản không có số “${symbol}”`,
      en: `The register has no document “${symbol}”`,
    });
  return found.id;
};

/**
 * The fields of a row, not yet validated against the contract. Where the sheet has no such column,
 * the project keeps what it has.
 */
export const fieldsFrom = async (
  ctx: Context,
  { values: cells, numeric }: ProjectRow,
  { before, book }: { before: ProjectDetails | null; book: Book },
) => ({
  // The code can be typed in other letter case.
  code: before?.code ?? cells.code,
  name: cells.name,
  kind:
    (cells.kind === null && before?.kind) ||
    readChoice('kind', KIND_NAMES, cells.kind || 'public_investment'),
  ownerUnitId:
    cells.ownerUnit === null && before
      ? before.ownerUnit.id
      : readUnit(book, 'ownerUnit', cells.ownerUnit ?? ''),
  contributorIds:
    cells.contributors === null
      ? (before?.contributors ?? []).map(({ id }) => id)
      : cells.contributors
          .split(/[;,]/)
          .map((code) => code.trim())
          .filter(Boolean)
          .map((code) => readUnit(book, 'contributors', code)),
  documentId:
    cells.decision === null
      ? (before?.document?.id ?? null)
      : await readDecision(ctx, cells.decision, before),
  status:
    (cells.status === null && before?.status) ||
    readChoice('status', STATUS_NAMES, cells.status || 'preparing'),
  ...readCells(projectFields, cells, before, numeric),
  isPublic:
    cells.isPublic === null ? undefined : readChoice('isPublic', YES_NO, cells.isPublic || 'no') === 'yes',
  illustrative: before?.illustrative ?? false,
});
