import { ruleBroken } from '../../../kernel/problem.ts';
import type { Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { getDocumentRef } from '../queries/read-document.ts';
import { readerOf } from '../queries/visibility.ts';

export const setDocumentPublic: Verb<typeof contract.setDocumentPublic> = async (ctx, { id, isPublic }) => {
  await ctx.db.selectFrom('document').select('id').where('id', '=', id).forNoKeyUpdate().execute();
  const { confidentiality: before } = await getDocumentRef(ctx.db, readerOf(ctx), id);
  if (before === 'restricted')
    throw ruleBroken('document_restricted', {
      vi: 'Đây là văn bản hạn chế; muốn đổi thì sửa ở trang của văn bản',
      en: 'This document is restricted; change that on its own page',
    });
  const confidentiality = isPublic ? 'public' : 'internal';
  if (confidentiality === before) return {};
  await ctx.db
    .updateTable('document')
    .set((eb) => ({ confidentiality, revision: eb('revision', '+', 1), updated_at: ctx.now }))
    .where('id', '=', id)
    .execute();
  ctx.record({
    verb: 'documents.update',
    objectType: 'document',
    objectId: id,
    data: { confidentiality: { was: before, is: confidentiality } },
  });
  return {};
};
