// What restricted documents state does not come into a public text by itself, even if they were restricted after the snapshot.
import type { Context } from '../../../store/context.ts';
import type { SnapshotContent } from '../../assessments/index.ts';

/** The results of targets stay in the rows. `listInternalParts` names their documents before publishing. */
export const withoutRestricted = async (
  ctx: Context,
  snapshot: SnapshotContent,
): Promise<SnapshotContent> => {
  const sources = snapshot.results.flatMap((one) =>
    [one, one.previous, one.rival, one.passedBy, one.lender].flatMap((it) => it?.source ?? []),
  );
  if (!sources.length) return snapshot;
  const open = await ctx.db
    .selectFrom('document')
    .select('id')
    .where('id', 'in', [...new Set(sources.map(({ documentId }) => documentId))])
    .where('confidentiality', '<>', 'restricted')
    .execute();
  const openIds = new Set(open.map(({ id }) => id));
  const isOpen = ({ source }: { source?: { documentId: string } | null }) =>
    !source || openIds.has(source.documentId);
  const results = snapshot.results.filter(isOpen).map(({ previous, rival, passedBy, lender, ...result }) => ({
    ...result,
    previous: previous && isOpen(previous) ? previous : null,
    ...(rival && isOpen(rival) && { rival }),
    ...(passedBy && isOpen(passedBy) && { passedBy }),
    ...(lender && isOpen(lender) && { lender }),
  }));
  return { ...snapshot, results };
};
