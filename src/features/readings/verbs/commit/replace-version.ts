import { invalidField } from '../../../../kernel/problem.ts';
import type { Context } from '../../../../store/context.ts';
import { listFigures } from '../../../document-figures/index.ts';
import { markFilesReplaced, SEES_ALL } from '../../../documents/index.ts';
import type { Replaced } from '../../contract.ts';
import type { StoredReading } from '../../queries/readings.ts';
import { listCurrentReadings, listReplaced } from '../../queries/replacements.ts';
import { throwAwayReading } from '../readings.ts';
import { withdrawFigures } from '../saved/withdraw-figures.ts';

/**
 * Withdraws all figures of a document before those of `reading` are stored. Figures that were added by hand are among
 * them: they quote the old file, whose number may be the one that was corrected.
 */
export const replaceVersion = async (
  ctx: Context,
  reading: StoredReading,
  documentId: string | null | undefined,
): Promise<Replaced> => {
  if (!documentId || documentId === reading.head.documentId)
    throw invalidField('savedAs', 'nothing_to_replace', {
      vi: 'Bản mới chỉ thay được một văn bản đã có trong sổ, đọc từ lần trước',
      en: 'A new version can only replace a registered document from an earlier reading',
    });
  // Of two versions that are saved at once, the second must see the figures of the first.
  await ctx.db.selectFrom('document').select('id').where('id', '=', documentId).forNoKeyUpdate().execute();
  const earlier = new Set((await listReplaced(ctx.db, [documentId])).flatMap(({ figureIds }) => figureIds));
  const figures = await listFigures(ctx.db, SEES_ALL, { documentIds: [documentId], withWithdrawn: true });
  const ids = figures.map(({ id }) => id);
  await withdrawFigures(ctx, ids);
  const readings = await listCurrentReadings(ctx.db, documentId);
  for (const { id, status } of readings) if (status === 'draft') await throwAwayReading(ctx, { id });
  const fileIds = readings.map(({ fileId }) => fileId).filter((id) => id !== reading.fileId);
  await markFilesReplaced(ctx, documentId, fileIds);
  return {
    readingIds: readings.flatMap(({ id, status }) => (status === 'saved' ? id : [])),
    figureIds: ids.filter((id) => !earlier.has(id)),
  };
};
