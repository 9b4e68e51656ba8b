// Live numbers: which may be set into a text, and taking today's figures in the place of older ones.
import { type Fact, getSnapshotContent, type SnapshotContent } from '../../assessments/index.ts';
import type { Verb } from '../../slice.ts';
import { factLabel, factText } from '../compose/fact-text.ts';
import { createResultWriter, listDraftSentences, writeEach } from '../compose/result-writer.ts';
import type { contract, FactItem } from '../contract.ts';
import { getAnnouncementRow } from '../queries/announcements.ts';
import { withoutRestricted } from '../queries/unrestricted.ts';

const toItem = (fact: Fact, snapshot: SnapshotContent): FactItem => ({
  id: fact.id,
  part: fact.part,
  baseline: fact.baseline,
  band: fact.band,
  targetId: fact.targetId,
  area:
    snapshot.rows.find((row) => [row, ...row.parts].some(({ targetId }) => targetId === fact.targetId))
      ?.area ??
    snapshot.results.find((result) => result.subjectId === fact.stated?.subjectId)?.area ??
    null,
  name: fact.name,
  label: factLabel(fact),
  text: factText(fact),
  value: fact.value,
  illustrative: fact.illustrative,
});

export const listAnnouncementResults: Verb<typeof contract.listAnnouncementResults> = async (ctx, { id }) => {
  const row = await getAnnouncementRow(ctx.db, id);
  const writer = createResultWriter(
    await withoutRestricted(ctx, await getSnapshotContent(ctx, row.snapshot_id)),
  );
  return { results: writeEach(writer), sentences: listDraftSentences(writer) };
};

export const listAnnouncementFacts: Verb<typeof contract.listAnnouncementFacts> = async (ctx, { id }) => {
  const row = await getAnnouncementRow(ctx.db, id);
  const snapshot = await getSnapshotContent(ctx, row.snapshot_id);
  return { facts: snapshot.facts.map((fact) => toItem(fact, snapshot)) };
};
