// The documents that review a period for the whole body, with their texts.
import { sql } from 'kysely';
import type { Context } from '../../../store/context.ts';
import { isReplacedFigure } from '../../readings/index.ts';

export type PeriodReport = {
  documentId: string;
  fileId: string;
  number: string | null;
  title: string;
  issuedOn: string | null;
  confidentiality: string;
  text: string;
};

/** About 500 pages. The texts are searched again after each save of an announcement. */
const MAX_BYTES = 2_000_000;

/**
 * A report of months, a unit or another place states few results of the period for the body, and its judgements are on
 * something else. A report without any results goes by its place and the year in its title. Those with most results come first.
 */
export const listPeriodReports = async (
  { db }: Context,
  period: string,
  { withReplaced = false } = {},
): Promise<{ reports: PeriodReport[]; skipped: Omit<PeriodReport, 'text'>[] }> => {
  const { rows } = await sql<Omit<PeriodReport, 'text'> & { text: string | null }>`
    with own as (
      select f.document_id, count(*) as results
      from document_figure f join org_unit u on u.body_id = f.body_id and u.id = f.unit_id
      where left(f.period, 4) = left(${period}, 4) and f.period = ${period} and u.parent_id is null
        and f.kind in ('actual', 'estimate') and f.withdrawn_at is null
      group by 1
      union all
      select d.id, 0
      from reading r join document d on d.body_id = r.body_id and d.id = r.document_id, search_parts(d.title, '') title
      where r.status = 'saved' and d.type = 'bao_cao' and substring(title.words from 'nam ([0-9]{4})') = ${period}
        and title.words !~ ' (thang|quy (i+|iv|[1-4])|giai doan|nhiem ky) '
        and exists (
          select from org_unit u, search_parts(u.name, '') root, search_parts(coalesce(r.facts #>> '{header,place}', u.name), '') place
          where u.parent_id is null and strpos(root.name_key, place.name_key) > 0)),
    reviewing as (
      select document_id, max(results) as results from own group by 1
      having max(results) * 3 >= (
        select count(*) from document_figure f
        where f.document_id = own.document_id and f.kind in ('actual', 'estimate')
          and (f.withdrawn_at is null or not ${isReplacedFigure('f')})))
    select d.id as "documentId", t.file_id as "fileId", d.symbol as number, d.title, d.issued_on as "issuedOn", d.confidentiality,
      case when sum(octet_length(t.text)) filter (where octet_length(t.text) <= ${MAX_BYTES}) over ranked <= ${MAX_BYTES}
        and octet_length(t.text) <= ${MAX_BYTES} then t.text end as text
    from reviewing r
      join document d on d.id = r.document_id
      join document_file t on t.body_id = d.body_id and t.document_id = d.id and t.removed_at is null
        and (${sql.lit(withReplaced)} or t.replaced_at is null)
    window ranked as (order by r.results desc, d.id, t.ordinal)
    order by r.results desc, d.id, t.ordinal`.execute(db);
  const reports = rows.flatMap(({ text, ...report }) => (text === null ? [] : { ...report, text }));
  return { reports, skipped: rows.filter(({ text }) => text === null) };
};

/** Newest first. */
export const listUnrestrictedReports = async (ctx: Context, period: string): Promise<PeriodReport[]> =>
  (await listPeriodReports(ctx, period)).reports
    .filter(({ confidentiality }) => confidentiality !== 'restricted')
    .sort((a, b) => (b.issuedOn ?? '').localeCompare(a.issuedOn ?? ''));
