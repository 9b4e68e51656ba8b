import { listFigures } from '../../../document-figures/index.ts';
import { getDocumentRef, readerOf } from '../../../documents/index.ts';
import type { Verb } from '../../../slice.ts';
import type { contract } from '../../contract.ts';
import { getStoredReading, listDecisions } from '../../queries/readings.ts';
import { findFirstReadingId } from '../../queries/saved-documents.ts';
import { listStillUnread } from '../../rules.ts';

export const listUnreadPassages: Verb<typeof contract.listUnreadPassages> = async (ctx, input) => {
  const { db } = ctx;
  const { documentId } = input;
  await getDocumentRef(db, readerOf(ctx), documentId);
  const id = await findFirstReadingId(db, input);
  if (id === null) return { passages: [] };
  const { text, extracted } = await getStoredReading(db, id);
  const states = Object.fromEntries((await listDecisions(db, id)).map((one) => [one.factId, one.state]));
  const stored = await listFigures(db, readerOf(ctx), { documentIds: [documentId] });
  return { passages: listStillUnread({ ...extracted, text, states }, stored) };
};
