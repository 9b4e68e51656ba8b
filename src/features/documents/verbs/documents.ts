import { typeName } from '../../../kernel/document-types.ts';
import { fold } from '../../../kernel/folding.ts';
import { newId } from '../../../kernel/ids.ts';
import { Problem, ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import type { Verb } from '../../slice.ts';
import type { contract, DocumentFields } from '../contract.ts';
import { readDocument } from '../queries/read-document.ts';
import { selectDocuments } from '../queries/select-documents.ts';
import { readerOf, SEES_ALL } from '../queries/visibility.ts';
import { type Numbered, numberDocument } from './number-document.ts';
import { refuseSecrets } from './refuse-secrets.ts';

const describeRow = (fields: DocumentFields, numbered: Numbered) => ({
  ...numbered,
  type: fields.type,
  issuer: fields.issuer,
  issued_on: fields.issuedOn,
  title: fields.title,
  confidentiality: fields.confidentiality,
  note: fields.note,
  folded: fold(
    [numbered.symbol, typeName(fields.type), fields.title, fields.issuer, numbered.issuer_symbol]
      .filter(Boolean)
      .join(' '),
  ),
});

const nameReaders = async (
  { db, body }: Context,
  documentId: string,
  fields: DocumentFields,
): Promise<void> => {
  await db.deleteFrom('document_reader').where('document_id', '=', documentId).execute();
  const readerIds = fields.confidentiality === 'restricted' ? [...new Set(fields.readerIds)] : [];
  if (!readerIds.length) return;
  await db
    .insertInto('document_reader')
    .values(readerIds.map((person_id) => ({ body_id: body.id, document_id: documentId, person_id })))
    .execute();
};

export const createDocument: Verb<typeof contract.createDocument> = async (ctx, fields) => {
  refuseSecrets({ title: fields.title });
  const id = newId();
  const numbered = await numberDocument(ctx, fields);
  await ctx.db
    .insertInto('document')
    .values({
      ...describeRow(fields, numbered),
      body_id: ctx.body.id,
      id,
      created_by: ctx.actor?.personId ?? null,
      created_at: ctx.now,
      updated_at: ctx.now,
    })
    .execute();
  await nameReaders(ctx, id, fields);
  ctx.record({
    verb: 'documents.create',
    objectType: 'document',
    objectId: id,
    data: {
      symbol: numbered.symbol,
      type: fields.type,
      title: fields.title,
      confidentiality: fields.confidentiality,
    },
  });
  return readDocument(ctx.db, SEES_ALL, id);
};

export const updateDocument: Verb<typeof contract.updateDocument> = async (
  ctx,
  { id, expectedRevision, ...fields },
) => {
  refuseSecrets({ title: fields.title });
  const before = await readDocument(ctx.db, SEES_ALL, id);
  if (before.revision !== expectedRevision)
    throw new Problem('conflict', 'document_changed', {
      vi: 'Người khác vừa sửa văn bản này; hãy tải lại để xem rồi sửa tiếp',
      en: 'Somebody else just changed this document; load it again and go on from there',
    });
  const numbered = await numberDocument(ctx, fields, id);
  await ctx.db
    .updateTable('document')
    .set({ ...describeRow(fields, numbered), revision: before.revision + 1, updated_at: ctx.now })
    .where('id', '=', id)
    .execute();
  await nameReaders(ctx, id, fields);
  const after = await readDocument(ctx.db, SEES_ALL, id);
  ctx.record({
    verb: 'documents.update',
    objectType: 'document',
    objectId: id,
    data: changesOf(before, after),
  });
  return after;
};

/** Stored versions, snapshots and announcements can cite a figure, also one that was withdrawn since. */
const refuseWithFigures = async ({ db }: Context, documentId: string): Promise<void> => {
  const figure = await db
    .selectFrom('document_figure')
    .select('withdrawn_at')
    .where('document_id', '=', documentId)
    .orderBy('withdrawn_at', (order) => order.asc().nullsFirst())
    .limit(1)
    .executeTakeFirst();
  if (!figure) return;
  throw ruleBroken(
    'document_in_use',
    figure.withdrawn_at === null
      ? {
          vi: 'Văn bản đã lưu số liệu được giữ để tra nguồn nên không xóa được. Nếu lưu nhầm, hãy bấm “Thôi dùng” ở các số của nó',
          en: 'A document with saved figures is kept as their source and cannot be deleted. If it was saved by mistake, press “Withdraw” on its figures',
        }
      : {
          vi: 'Mọi số của văn bản này đã thôi dùng và không còn tính vào kết quả. Văn bản được giữ để tra nguồn nên không xóa được; có thể sửa số, ký hiệu và ghi chú của nó',
          en: 'All figures of this document are withdrawn and count for no result. It is kept as their source and cannot be deleted; you can edit its number and note',
        },
  );
};

export const deleteDocument: Verb<typeof contract.deleteDocument> = async (ctx, { id }) => {
  const before = await readDocument(ctx.db, SEES_ALL, id);
  await refuseWithFigures(ctx, id);
  try {
    await ctx.db.deleteFrom('document').where('id', '=', id).execute();
  } catch (error) {
    if ((error as { code?: string }).code !== '23503') throw error;
    throw ruleBroken('document_in_use', {
      vi: 'Có số liệu, nghị quyết hoặc hội nghị dẫn đến văn bản này nên không xóa được',
      en: 'Figures, a resolution or a conference rest on this document, so it cannot be deleted',
    });
  }
  ctx.record({
    verb: 'documents.delete',
    objectType: 'document',
    objectId: id,
    data: { symbol: before.symbol, title: before.title },
  });
  return {};
};

const COMPARED = ['symbol', 'type', 'title', 'issuer', 'issuedOn', 'confidentiality', 'note'] as const;

type Compared = Record<(typeof COMPARED)[number], unknown>;

const changesOf = (before: Compared, after: Compared) =>
  Object.fromEntries(
    COMPARED.filter((key) => before[key] !== after[key]).map((key) => [
      key,
      { was: before[key], is: after[key] },
    ]),
  );

export const listDocuments: Verb<typeof contract.listDocuments> = async (ctx, filter) =>
  selectDocuments(ctx.db, readerOf(ctx), filter);

export const getDocument: Verb<typeof contract.getDocument> = async (ctx, { id }) =>
  readDocument(ctx.db, readerOf(ctx), id);
