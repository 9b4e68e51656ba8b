import { createHash } from 'node:crypto';
import { newId } from '../../../kernel/ids.ts';
import { notFound } from '../../../kernel/problem.ts';
import { contentOf, insertFile } from '../../../store/files.ts';
import { checkPhoto } from '../../check-photo.ts';
import type { Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { getAnnouncementRow } from '../queries/announcements.ts';

export const uploadPhoto: Verb<typeof contract.uploadPhoto> = async (ctx, { id, file }) => {
  await getAnnouncementRow(ctx.db, id);
  const { contentType, width, height } = checkPhoto(file.bytes);
  const photoId = newId();
  const sha256 = createHash('sha256').update(file.bytes).digest('hex');
  const { bytes: content, fileName: name } = file;
  const fileId = await insertFile(ctx, file, { contentType, sha256 });
  await ctx.db
    .insertInto('announcement_photo')
    .values({
      body_id: ctx.body.id,
      id: photoId,
      announcement_id: id,
      file_id: fileId,
      width,
      height,
      added_at: ctx.now,
    })
    .execute();
  ctx.record({
    verb: 'announcements.add_photo',
    objectType: 'announcement',
    objectId: id,
    data: { photoId, name, sha256 },
  });
  return { id: photoId, name, contentType, size: content.length, width, height };
};

export const downloadPhoto: Verb<typeof contract.downloadPhoto> = async (ctx, { id, photoId }) => {
  const photo = await ctx.db
    .selectFrom('announcement_photo as p')
    .innerJoin('file as f', 'f.id', 'p.file_id')
    .select(['f.name', 'f.content_type', contentOf('f').as('content')])
    .where('p.announcement_id', '=', id)
    .where('p.id', '=', photoId)
    .executeTakeFirst();
  if (!photo) throw notFound({ vi: 'ảnh này', en: 'photo' });
  return { fileName: photo.name, contentType: photo.content_type, bytes: photo.content };
};
