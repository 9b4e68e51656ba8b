import type { Upload } from '../../../kernel/schemas.ts';
import type { Context } from '../../../store/context.ts';
import { insertFile } from '../../../store/files.ts';
import type { DocumentFile } from '../contract.ts';
import { listFiles } from '../queries/read-document.ts';
import type { FileRead } from '../read-file.ts';
import { refuseSecrets } from './refuse-secrets.ts';

/** Stores the file, and returns its id. */
export const keepFile = (ctx: Context, file: Upload, read: FileRead): Promise<string> =>
  insertFile(ctx, file, read);

/** Links a stored file and its text to a document; does nothing where the link exists. */
export const attachFile = async (
  ctx: Context,
  documentId: string,
  file: { id: string; fileName: string; format: string; text: string; sha256: string },
): Promise<DocumentFile> => {
  const { db, body } = ctx;
  refuseSecrets({ text: file.text });
  const known = (await listFiles(db, documentId)).find((one) => one.id === file.id);
  if (known) return known;
  const { ordinal } = await db
    .selectFrom('document_file')
    .select((eb) => eb.fn.coalesce(eb.fn.max('ordinal'), eb.lit(0)).as('ordinal'))
    .where('document_id', '=', documentId)
    .executeTakeFirstOrThrow();
  await db
    .insertInto('document_file')
    .values({
      body_id: body.id,
      file_id: file.id,
      document_id: documentId,
      ordinal: Number(ordinal) + 1,
      format: file.format,
      text: file.text,
      added_by: ctx.actor?.personId ?? null,
      added_at: ctx.now,
    })
    .execute();
  ctx.record({
    verb: 'documents.add_file',
    objectType: 'document',
    objectId: documentId,
    data: { fileId: file.id, fileName: file.fileName, sha256: file.sha256 },
  });
  const stored = (await listFiles(db, documentId)).find((one) => one.id === file.id);
  if (!stored) throw new Error(`file ${file.id} was not attached`);
  return stored;
};

/** Marks the files of an earlier version, so that the text of the document no longer includes them. */
export const markFilesReplaced = async (
  { db, now }: Context,
  documentId: string,
  fileIds: readonly string[],
): Promise<void> => {
  if (!fileIds.length) return;
  await db
    .updateTable('document_file')
    .set({ replaced_at: now })
    .where('document_id', '=', documentId)
    .where('file_id', 'in', fileIds)
    .execute();
};
