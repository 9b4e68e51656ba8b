import type { Context } from '../../../store/context.ts';
import { readerOf, SEES_ALL, visibleTo } from '../../documents/index.ts';
import type { Decision, DocumentRef } from '../contract.ts';
import { isAnyOf } from './lines.ts';

type WithDocument = { document_id: string | null };
type DocumentOf = (row: WithDocument) => DocumentRef | null;

/** Loads the documents of the rows; those that the caller may not see are null. */
export const loadDocuments = async (ctx: Context, rows: readonly WithDocument[]): Promise<DocumentOf> => {
  const ids = rows.flatMap((row) => row.document_id ?? []);
  if (!ids.length) return () => null;
  const documents = await ctx.db
    .selectFrom('document')
    .select(['id', 'symbol', 'title'])
    .where(isAnyOf('id', ids))
    .where(visibleTo(ctx.actor ? readerOf(ctx) : SEES_ALL))
    .execute();
  return (row) => documents.find(({ id }) => id === row.document_id) ?? null;
};

export const toDecision = (
  row: WithDocument & { decided_on: string; document_number: string | null },
  documentOf: DocumentOf,
): Decision => ({
  decidedOn: row.decided_on,
  document: documentOf(row),
  documentNumber: row.document_number,
});
