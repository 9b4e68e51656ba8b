import { Problem } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { DocumentFields } from '../contract.ts';
import { findDocumentsBySymbol } from '../queries/read-document.ts';
import { readerOf } from '../queries/visibility.ts';
import { numberDocument } from './number-document.ts';

type Described = Pick<DocumentFields, 'type' | 'symbol' | 'issuer' | 'issuedOn' | 'title'>;

/**
 * The document whose number would make registering this one fail. Null where the number is free or invalid, or where
 * the caller may not see its document.
 */
export const findDocumentByNumber = async (
  ctx: Context,
  described: Described,
): Promise<{ id: string; symbol: string } | null> => {
  const { data: fields } = DocumentFields.safeParse(described);
  if (!fields?.symbol) return null;
  try {
    await numberDocument(ctx, fields);
    return null;
  } catch (error) {
    if (!(error instanceof Problem)) throw error;
    if (error.reason !== 'document_number_taken' || !error.related) return null;
    const { id, name: symbol } = error.related;
    const visible = await findDocumentsBySymbol(ctx.db, readerOf(ctx), [symbol]);
    return visible.some((one) => one.id === id) ? { id, symbol } : null;
  }
};
