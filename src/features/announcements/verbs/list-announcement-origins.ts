// Where each number of an announcement comes from, so that the editor can check the text against its documents.
import type { SourceRef } from '../../../kernel/figures.ts';
import { upperFirst } from '../../../kernel/format.ts';
import { getPeriod, periodName } from '../../../kernel/period.ts';
import type { Lang, Words } from '../../../kernel/problem.ts';
import { type Fact, getSnapshotContent } from '../../assessments/index.ts';
import { openPassages, readerOf } from '../../documents/index.ts';
import type { Verb } from '../../slice.ts';
import { factLabel, figureText } from '../compose/fact-text.ts';
import type { contract, Origins } from '../contract.ts';
import { contentOf, getAnnouncementRow } from '../queries/announcements.ts';
import { type ChangeBase, listChangeBases } from '../queries/change-bases.ts';
import { loadFacts } from '../queries/read-announcement.ts';
import { listResultInputs, type ResultInput } from '../queries/result-inputs.ts';
import { listFactIds } from '../rules.ts';

/** With the text, because two files of a document can have a figure at the same position. */
const placeKey = ({ documentId, start, end, text }: SourceRef): string =>
  `${documentId} ${start} ${end} ${text}`;

const withBase = (label: Words, base: ChangeBase | undefined): Words => {
  if (!base) return label;
  const { value, unit, period, isEstimate } = base;
  const [vi, en] = [figureText(value, unit, 'vi'), figureText(value, unit, 'en')];
  return {
    vi: `${label.vi}; Plenum tính từ kết quả này và ${isEstimate ? 'số ước ' : ''}${vi} của ${periodName(period)}`,
    en: `${label.en}; Plenum computed it from this result and ${isEstimate ? 'an estimated ' : ''}${en} in ${periodName(period, 'en')}`,
  };
};

/** Names the indicator and the unit only where they differ from those of the result. */
const inputLabel = (fact: Fact, { value, indicator }: ResultInput): Words => {
  const isEstimate = value.kind === 'estimate' || value.vintage === 'estimate';
  const label = (lang: Lang, name: string, estimate: string): string => {
    const names = [
      indicator.id !== fact.indicator?.id && name,
      value.unit.id !== fact.orgUnit?.id && value.unit.name,
      periodName(getPeriod(value.period), lang),
    ];
    const amount = figureText(value.value ?? '', indicator.unit, lang);
    return `${upperFirst(names.filter(Boolean).join(', '))}: ${amount}${isEstimate ? ` (${estimate})` : ''}`;
  };
  return {
    vi: label('vi', indicator.nameVi, 'số ước'),
    en: label('en', indicator.nameEn ?? indicator.nameVi, 'estimate'),
  };
};

export const listAnnouncementOrigins: Verb<typeof contract.listAnnouncementOrigins> = async (ctx, { id }) => {
  const row = await getAnnouncementRow(ctx.db, id);
  const own = await getSnapshotContent(ctx, row.snapshot_id);
  // Next year's targets and numbers that were updated belong to other snapshots.
  const inText = [...(await loadFacts(ctx, listFactIds(contentOf(row)))).values()];
  const snapshots = [own];
  const computed = inText.filter(
    ({ fact: { part, source, targetId }, snapshotId }) =>
      snapshotId !== row.snapshot_id && (part === 'change' || (targetId && part !== 'plan' && !source)),
  );
  for (const id of new Set(computed.map(({ snapshotId }) => snapshotId)))
    snapshots.push(await getSnapshotContent(ctx, id));
  const bases = await listChangeBases(ctx, snapshots);
  const inputs = await listResultInputs(ctx, snapshots);
  const facts = [
    ...new Map([...own.facts, ...inText.map(({ fact }) => fact)].map((fact) => [fact.id, fact])).values(),
  ];
  const sources = [
    ...new Map(
      [
        ...facts,
        ...facts.flatMap(({ id }) => bases.get(id) ?? []),
        ...facts.flatMap(({ id }) => inputs.get(id) ?? []).map(({ value }) => value),
      ].flatMap(({ source }) => (source ? [[placeKey(source), source]] : [])),
    ).values(),
  ];
  const quote = await openPassages(ctx.db, readerOf(ctx), sources);
  const quotes = sources.flatMap((source): Origins['quotes'] => {
    const quoted = quote(source);
    return quoted ? [{ source, ...quoted }] : [];
  });
  const indexes = new Map(quotes.map(({ source }, at) => [placeKey(source), at]));
  const indexOf = (source: SourceRef | null | undefined) => (source && indexes.get(placeKey(source))) ?? null;
  return {
    quotes,
    facts: facts.map((fact) => ({
      id: fact.id,
      part: fact.part,
      name: fact.name,
      label: withBase(factLabel(fact), bases.get(fact.id)),
      reportedBy: fact.reportedBy,
      isComputed: fact.part === 'attainment' && fact.stated === null,
      quote: indexOf(fact.source),
      baseQuote: indexOf(bases.get(fact.id)?.source),
      inputs: inputs
        .get(fact.id)
        ?.map((one) => ({ label: inputLabel(fact, one), quote: indexOf(one.value.source) })),
    })),
  };
};
