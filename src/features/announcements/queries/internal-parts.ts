// Which parts of a text come from what is not public, however they came into it: composed, picked, typed or pasted. Words are
// compared folded, so that capitals, marks and punctuation make no difference.
import { sql } from 'kysely';
import type { Context } from '../../../store/context.ts';
import { getSnapshotHead } from '../../assessments/index.ts';
import type { InternalPart } from '../contract.ts';
import { createCopyCounter, listPhotos, plainText } from '../rules.ts';
import { type AnnouncementRow, contentOf, officialOf } from './announcements.ts';
import type { KnownFact } from './changes.ts';
import { listPeriodReports, type PeriodReport } from './period-reports.ts';
import { listSourcedFigures } from './sourced-figures.ts';

/** All text that readers get: the page, its summary for search engines, the document. */
const wholeText = (row: AnnouncementRow): string => {
  const content = contentOf(row);
  const { summary, recipients } = officialOf(row);
  return [
    row.title,
    content.lead,
    plainText(content),
    ...listPhotos(content).flatMap(({ alt, caption }) => [alt, caption]),
    summary,
    ...recipients,
  ].join('\n');
};

/** Shorter names ("Báo cáo", "Nhân sự") are everyday words. */
const LEAST_WORDS = 3;
const LEAST_WORDS_OF_SENTENCE = 5;

/**
 * A title counts as repeated when the text contains all of it; a conclusion, when the text contains one of its
 * sentences. Titles that something public has too are ignored.
 */
const listRepeated = async (ctx: Context, text: string): Promise<InternalPart[]> => {
  const { rows } = await sql<Omit<InternalPart, 'count'>>`
    with said as (select words from search_parts(${text}, '')),
    named as (
      select 'agenda_item' as kind, title as text, confidentiality, ${LEAST_WORDS}::int as least from agenda_item
      union all
      select 'conclusion', btrim(sentence), a.confidentiality, ${LEAST_WORDS_OF_SENTENCE}
        from conclusion c join agenda_item a on a.body_id = c.body_id and a.id = c.agenda_item_id,
          regexp_split_to_table(c.text, '[.;[:cntrl:]]+([[:space:]]|$)') as sentence
      union all
      select 'conclusion', m.text, a.confidentiality, ${LEAST_WORDS_OF_SENTENCE}
        from motion m join agenda_item a on a.body_id = m.body_id and a.id = m.agenda_item_id
      union all
      select 'paper', title, confidentiality, ${LEAST_WORDS} from conference_paper
      union all
      select 'document', e.title, d.confidentiality, ${LEAST_WORDS}
        from search_entry e join document d on d.body_id = e.body_id and d.id = e.object_id, said
        where e.kind = 'document' and strpos(said.words, ' ' || e.name_key) > 0
      union all
      select 'task', e.title, case when t.confidential then 'restricted' else 'internal' end, ${LEAST_WORDS}
        from search_entry e join task t on t.body_id = e.body_id and t.id = e.object_id, said
        where e.kind = 'task' and strpos(said.words, ' ' || e.name_key) > 0),
    keyed as (select named.*, name_key as key from named, search_parts(text, ''))
    select kind, min(text) as text, bool_or(confidentiality = 'restricted') as "isRestricted"
    from keyed, said
    where confidentiality <> 'public' and array_length(string_to_array(key, ' '), 1) >= least
      -- A key is cut after 200 letters.
      and strpos(said.words, ' ' || key || case when length(key) < 200 then ' ' else '' end) > 0
      and not exists (select from keyed open where open.key = keyed.key and open.confidentiality = 'public')
    group by kind, key order by 3 desc, 1, 2`.execute(ctx.db);
  return rows.map((row) => ({ ...row, count: null }));
};

type KnownFacts = ReadonlyMap<string, KnownFact>;

const groupInternal = <File extends Omit<PeriodReport, 'text'>>(files: readonly File[]) => {
  const internal = files.filter(({ confidentiality }) => confidentiality !== 'public');
  return [...Map.groupBy(internal, ({ number, title }) => number ?? title)].map(([text, own]) => ({
    files: own,
    part: { text, isRestricted: own.some(({ confidentiality }) => confidentiality === 'restricted') },
  }));
};

/** Sentences by the report on the period that they come from, and the reports that were too long to search. */
const listCopied = async (ctx: Context, row: AnnouncementRow, facts: KnownFacts): Promise<InternalPart[]> => {
  const { period } = await getSnapshotHead(ctx.db, row.snapshot_id);
  // A sentence can have been copied before its file was replaced.
  const { reports, skipped } = await listPeriodReports(ctx, period, { withReplaced: true });
  const joined = (files: typeof reports) => files.map(({ text }) => text).join('\n');
  const countCopies = createCopyCounter(
    contentOf(row),
    joined(reports.filter(({ confidentiality }) => confidentiality === 'public')),
    [...facts.values()].map(({ fact }) => fact.name.vi),
  );
  return [
    ...groupInternal(reports).flatMap(({ files, part }): InternalPart[] => {
      const count = countCopies(joined(files));
      return count ? [{ ...part, kind: 'sentences', count }] : [];
    }),
    ...groupInternal(skipped).map(
      ({ part }): InternalPart => ({ ...part, kind: 'unchecked_document', count: null }),
    ),
  ];
};

/** Figures submitted by units that the office has not accepted yet. */
const listUnaccepted = async (ctx: Context, facts: KnownFacts): Promise<InternalPart[]> => {
  const valueIds = [...facts.values()].flatMap(({ fact }) => fact.valueId ?? []);
  if (!valueIds.length) return [];
  const found = await ctx.db
    .selectFrom('indicator_value as v')
    .innerJoin('value_lock as l', (join) =>
      join
        .onRef('l.body_id', '=', 'v.body_id')
        .onRef('l.indicator_id', '=', 'v.indicator_id')
        .onRef('l.unit_id', '=', 'v.unit_id')
        .onRef('l.period', '=', 'v.period'),
    )
    .innerJoin('indicator as i', 'i.id', 'v.indicator_id')
    .select('i.name_vi')
    .distinct()
    .where('v.id', 'in', valueIds)
    .where('l.is_accepted', '=', false)
    .orderBy('i.name_vi')
    .execute();
  if (!found.length) return [];
  const text = found.map((one) => one.name_vi).join('; ');
  return [{ kind: 'unaccepted_figures', text, isRestricted: false, count: found.length }];
};

export const listInternalParts = async (
  ctx: Context,
  row: AnnouncementRow,
  facts: KnownFacts,
): Promise<InternalPart[]> => [
  ...(await listRepeated(ctx, wholeText(row))),
  ...(await listCopied(ctx, row, facts)),
  ...(await listSourcedFigures(ctx, row.snapshot_id, facts)),
  ...(await listUnaccepted(ctx, facts)),
];
