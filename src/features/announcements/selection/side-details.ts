import type { YearResult } from '../../../kernel/stated.ts';
import { isTableRow } from '../../document-figures/index.ts';

/** One document states it, in prose and without any comparison. */
export const isUnconfirmed = ({ mentions, relations, previous, source }: YearResult): boolean =>
  mentions < 2 && relations.length === 0 && previous === null && !isTableRow(source);

/** "Có 15 xã …": articles count places to describe a locality or a meeting. */
const COUNTS_PLACES = /^(?:xã|phường|huyện|thôn|địa phương|đơn vị|khu)(?!\p{L})(?! vực)/iu;

const FEWEST_REVIEWED = 3;

/** A report with the result of a target reviews the year, as does an article with several; any of their figures counts. */
const listReviews = (results: readonly YearResult[]): Set<string> => {
  const ofTargets = results.filter(({ targetId }) => targetId);
  const reviews = [...Map.groupBy(ofTargets, ({ source }) => source.documentId)].filter(
    ([, own]) => own.length >= Math.min(FEWEST_REVIEWED, ofTargets.length) || own[0]?.isOfficial,
  );
  return new Set(reviews.map(([id]) => id));
};

/** What one union or school reports of itself, unless its report has several targets and so is the body's own. */
export const listOfOrganisations = (results: readonly YearResult[]): Set<YearResult> =>
  new Set(
    [...Map.groupBy(results, ({ source }) => source.documentId).values()]
      .filter((own) => own.filter(({ targetId }) => targetId).length < FEWEST_REVIEWED)
      .flatMap((own) => own.filter(({ isOfOrganisation }) => isOfOrganisation)),
  );

/** A document with more results than this also counts its meetings, classes and patrols. */
const MOST_IN_SUMMARY = 25;
const MEASURED = /%|‰|đồng$|USD|(?<!\p{L})(?:tấn|tạ|ha|km|m[23²³]?|điểm|kWh)(?!\p{L})|\//u;

const listLongReports = (results: readonly YearResult[]): Set<string> =>
  new Set(
    [...Map.groupBy(results, ({ source }) => source.documentId)]
      .filter(([, own]) => own.length > MOST_IN_SUMMARY)
      .map(([id]) => id),
  );

const OF_BUDGET =
  /^(?:tổng (?:nguồn |số )?)?(?:thu(?! nhập| hút)|chi|thuế|phí|lệ phí|tiền|các khoản|vốn (?:ngân sách|nước ngoài)) /iu;

const MAIN_LINE =
  /^(?:tổng )?(?:thu|chi) (?:ngân sách|NS|nội địa|đầu tư phát triển|thường xuyên)[^:]*$|xuất,? (?:khẩu, )?nhập khẩu$|tiền sử dụng đất$|xổ số[^:]*$/iu;
const PRODUCE = /^(?:tổng )?(?:sản lượng|đàn|kim ngạch|xuất khẩu)[^:]*: [^:]+$/iu;

type AnnexRow = 'detail' | 'filler';

/** Null for a total with a plan, which somebody asked for. */
const classify = ({ name, relations }: YearResult): AnnexRow | null => {
  if (OF_BUDGET.test(name)) return MAIN_LINE.test(name) ? 'filler' : 'detail';
  const isPlanned = relations.some(({ type }) => /plan|estimate/.test(type));
  if (!name.includes(': ')) return isPlanned ? null : 'filler';
  // "Các huyện, thị xã: Kết nạp đảng viên" is a subtotal.
  return (isPlanned && !/^các /iu.test(name)) || PRODUCE.test(name) ? 'filler' : 'detail';
};

/** The rows that only a long table lists, or one of many short ones. A draft takes no `detail`, and a `filler` while it has room. */
export const listAnnexRows = (results: readonly YearResult[]): Map<YearResult, AnnexRow> => {
  const longReports = listLongReports(results);
  const rows = results.filter(({ isOnlyInTables, targetId }) => isOnlyInTables && targetId === null);
  return new Map(
    rows.flatMap((row) => {
      const isOneOfMany = rows.length > MOST_IN_SUMMARY || longReports.has(row.source.documentId);
      const kind = isOneOfMany && classify(row);
      return kind ? [[row, kind] as const] : [];
    }),
  );
};

export const listSideDetails = (results: readonly YearResult[]): Set<YearResult> => {
  const reviews = listReviews(results);
  const longReports = listLongReports(results);
  const hasTargets = results.some(({ targetId }) => targetId);
  const isAside = ({ name, unit, whole, source }: YearResult) =>
    whole !== undefined ||
    (longReports.has(source.documentId) && !MEASURED.test(unit ?? '')) ||
    COUNTS_PLACES.test(name) ||
    (hasTargets && !reviews.has(source.documentId));
  return new Set(results.filter((one) => isUnconfirmed(one) && isAside(one)));
};
