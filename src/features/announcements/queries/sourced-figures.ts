// The documents that are not public, and on whose figures a publication would rest.
import type { Context } from '../../../store/context.ts';
import { type Fact, getSnapshotContent } from '../../assessments/index.ts';
import type { InternalPart } from '../contract.ts';
import { listChangeBases } from './change-bases.ts';
import type { KnownFact } from './changes.ts';
import { listResultInputs } from './result-inputs.ts';

/** `group` lists each fact under the documents that state it, or from whose figures it was computed. */
const openSources = async (ctx: Context, snapshotIds: readonly string[]) => {
  const snapshots = [];
  for (const id of new Set(snapshotIds)) snapshots.push(await getSnapshotContent(ctx, id));
  const bases = await listChangeBases(ctx, snapshots);
  const inputs = await listResultInputs(ctx, snapshots);
  const documentsOf = (fact: Fact) => {
    const sourced = [fact, bases.get(fact.id), ...(inputs.get(fact.id) ?? []).map(({ value }) => value)];
    return [...new Set(sourced.flatMap((one) => one?.source?.documentId ?? []))];
  };
  return {
    own: snapshots[0],
    group: (facts: readonly Fact[]) => Map.groupBy(facts.flatMap(documentsOf), (id) => id),
  };
};

/** The table of targets is published with every text, so its restricted sources count even where the text omits them. */
export const listSourcedFigures = async (
  ctx: Context,
  snapshotId: string,
  known: ReadonlyMap<string, KnownFact>,
): Promise<InternalPart[]> => {
  const inText = [...known.values()];
  const { own, group } = await openSources(ctx, [snapshotId, ...inText.map((one) => one.snapshotId)]);
  const facts = inText.map(({ fact }) => fact);
  const inTable = (own?.facts ?? []).filter(
    ({ id, part, stated }) => !stated && part !== 'band' && !known.has(id),
  );
  const [ofText, ofAll] = [group(facts), group([...facts, ...inTable])];
  if (!ofAll.size) return [];
  const documents = await ctx.db
    .selectFrom('document')
    .select(['id', 'symbol', 'title', 'confidentiality'])
    .where('id', 'in', [...ofAll.keys()])
    .where('confidentiality', '<>', 'public')
    .orderBy('title')
    .execute();
  return documents.flatMap(({ id, symbol, title, confidentiality }): InternalPart[] => {
    const isRestricted = confidentiality === 'restricted';
    const count = (isRestricted ? ofAll : ofText).get(id)?.length;
    return count ? [{ kind: 'figures', text: symbol ?? title, isRestricted, count, documentId: id }] : [];
  });
};
