// A table that revises figures has the reported ones beside the right ones. The two columns become one, with the right
// figure, or with the reported one where a row has no other.
import type { Replacement } from './spans.ts';

const KIND = '(?:(?:số|liệu|nội dung|thông tin|kết quả|ước|tính|(dự toán|kế hoạch|chỉ tiêu))(?: |$)){0,3}';
/** The first group is a word for a plan, the second what follows the name: "đến 31/12". */
const REPORTED = new RegExp(
  `^${KIND}(?:đã (?:báo cáo|ghi|nêu|in|viết)|cũ|sai|trước (?:khi )?đính chính)( (?:tháng|năm|đến|tại|ngày|\\d).*|)$`,
  'iu',
);
const REVISED = new RegExp(
  `^(?:nay )?${KIND}(?:cập nhật|chính thức|(?:sau (?:khi )?)?đính chính|sau (?:khi )?rà soát|đúng|sửa lại)(?: lại| là| thành){0,2}( (?:tháng|năm|đến|\\d).*|)$`,
  'iu',
);
/** Their numbers are no figures. */
const ASIDE = /^(?:vị trí|trang|dòng|chênh lệch)(?: \(.*\))?$/iu;
const MAY_REVISE = /\t[^\t\n]{0,25}(?:ã (?:báo cáo|ghi|nêu|in|viết)|cũ\t|sai\t|đính chính\t)/u;

const coverOtherTimes = (reported: string, revised: string): boolean =>
  [/\d{4}/, /\d+ tháng/u].some((time) => {
    const [a, b] = [time.exec(reported)?.[0], time.exec(revised)?.[0]];
    return a !== b && a !== undefined && (b !== undefined || a.includes('tháng'));
  });

/** `at`: the column of reported figures; the next one revises it. */
type Revision = { at: number; head: string; asides: ReadonlySet<number> };

function findRevision(cells: readonly string[]): Revision | undefined {
  for (const [at, cell] of cells.entries()) {
    const reported = at > 0 ? REPORTED.exec(cell) : null;
    const revised = reported && REVISED.exec(cells[at + 1] ?? '');
    if (!revised || coverOtherTimes(reported[2] ?? '', revised[2] ?? '')) continue;
    const asides = new Set(cells.flatMap((one, c) => (ASIDE.test(one) ? c : [])));
    const head = `${reported[1] ?? revised[1] ?? 'Giá trị'}${revised[2]}`;
    return { at, head, asides };
  }
  return undefined;
}

/** In the order of the text. */
export function mergeRevisedColumns(text: string): Replacement[] {
  const found: Replacement[] = [];
  let revision: Revision | undefined;
  for (const { index, 0: line } of MAY_REVISE.test(text) ? text.matchAll(/^.+$/gmu) : []) {
    const cells = line.split('\t');
    const opened = findRevision(cells);
    const [reported = '', revised = ''] = revision ? cells.slice(revision.at) : [];
    const isOtherHeader = reported !== '' && revised !== '' && !/\d/.test(reported + revised);
    revision = opened ?? (cells.length === 1 || isOtherHeader ? undefined : revision);
    let start = index;
    for (const [c, cell] of revision ? cells.entries() : []) {
      const end = start + cell.length;
      const next = cells[c + 1];
      if (revision?.asides.has(c)) found.push({ start, end, text: '' });
      else if (c === revision?.at && next !== undefined) {
        if (opened) found.push({ start, end: end + 1 + next.length, text: opened.head });
        else if (/\d/.test(next)) found.push({ start, end: end + 1, text: '' });
        else found.push({ start: end, end: end + 1 + next.length, text: '' });
      }
      start = end + 1;
    }
  }
  return found;
}
