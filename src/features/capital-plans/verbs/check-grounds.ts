import type { Context } from '../../../store/context.ts';
import { getDocumentRef, readerOf, refuseSecretWords, SEES_ALL } from '../../documents/index.ts';

/** The text given for a change has no secret marks, and the caller may see its document. */
export const checkGrounds = async (
  ctx: Context,
  text: string | null | undefined,
  documentId?: string | null,
): Promise<void> => {
  refuseSecretWords([text]);
  if (documentId) await getDocumentRef(ctx.db, ctx.actor ? readerOf(ctx) : SEES_ALL, documentId);
};
