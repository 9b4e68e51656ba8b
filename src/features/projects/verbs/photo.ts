import { notFound } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { contentOf, deleteFile, insertFile } from '../../../store/files.ts';
import { checkPhoto } from '../../check-photo.ts';
import { refuseSecretWords, sha256Of } from '../../documents/index.ts';
import type { Verb } from '../../slice.ts';
import type { contract, Project } from '../contract.ts';
import type { ProjectRow } from '../queries/list.ts';
import { getProjectRow, readProject } from '../queries/one.ts';
import { visibleTo } from '../queries/visibility.ts';

const replacePhoto = async (ctx: Context, row: ProjectRow, photo: Project['photo']): Promise<void> => {
  await ctx.db
    .updateTable('project')
    .set({ photo_file_id: photo?.id ?? null, photo_alt: photo?.alt ?? null })
    .where('id', '=', row.id)
    .execute();
  if (row.photo_file_id) await deleteFile(ctx.db, row.photo_file_id);
};

export const uploadProjectPhoto: Verb<typeof contract.uploadProjectPhoto> = async (
  ctx,
  { id, alt, file },
) => {
  const row = await getProjectRow(ctx, id, true);
  refuseSecretWords([alt]);
  const { contentType } = checkPhoto(file.bytes);
  const sha256 = sha256Of(file.bytes);
  await replacePhoto(ctx, row, { id: await insertFile(ctx, file, { contentType, sha256 }), alt });
  ctx.record({
    verb: 'projects.set_photo',
    objectType: 'project',
    objectId: id,
    data: { code: row.code, sha256 },
  });
  return readProject(ctx, id);
};

export const removeProjectPhoto: Verb<typeof contract.removeProjectPhoto> = async (ctx, { id }) => {
  const row = await getProjectRow(ctx, id, true);
  if (row.photo_file_id) {
    await replacePhoto(ctx, row, null);
    ctx.record({
      verb: 'projects.remove_photo',
      objectType: 'project',
      objectId: id,
      data: { code: row.code },
    });
  }
  return readProject(ctx, id);
};

export const downloadProjectPhoto: Verb<typeof contract.downloadProjectPhoto> = async (
  ctx,
  { id, photoId },
) => {
  const photo = await ctx.db
    .selectFrom('project as p')
    .where(visibleTo(ctx))
    .innerJoin('file as f', 'f.id', 'p.photo_file_id')
    .select(['f.name', 'f.content_type', contentOf('f').as('content')])
    .where('p.id', '=', id)
    .where('f.id', '=', photoId)
    .executeTakeFirst();
  if (!photo) throw notFound({ vi: 'ảnh này', en: 'photo' });
  return { fileName: photo.name, contentType: photo.content_type, bytes: photo.content };
};
