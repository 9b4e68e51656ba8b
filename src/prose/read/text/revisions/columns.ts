// A table that revises figures has the reported ones beside the right ones. A reported figure stays only where its row
// has no other.
import type { Replacement } from '../spans.ts';

const REPORTED =
  /đã (?:báo cáo|ghi|nêu|in|viết|gửi|cung cấp|công bố|trình)|(?:^| )(?:cũ|sai)$|trước (?:khi )?đính chính/iu;
const ONLY_REPORTED = /^(?:số |liệu |ước |tính |kết quả ){0,3}(?:đã báo cáo|cũ$)/iu;
/** Only in a revision; elsewhere these stand beside the result as figures of their own. */
const EARLIER =
  /(?<!(?:năm|tháng|kỳ|quý) )trước(?! hạn)|ban đầu|điện báo|^tạm tính|^số (?:liệu )?(?:trình|ước|sơ bộ|tạm tính|báo cáo|công bố|tại)|lần (?:1|đầu)|^(?:theo |tại )?báo cáo(?! lần 2| lại| bổ sung)|chỉnh từ$/iu;
const REVISED =
  /cập nhật|chính thức|(?:đính|điều|hiệu) chỉnh|đính chính|đúng$|đọc là$|sửa(?! chữa)|(?<!năm |còn )(?:sau|lại)(?![A-Za-zÀ-ỹ])|^số (?:liệu )?mới$|^thành$|lần 2|^thực (?:hiện|tế|thu)|chốt|quyết toán/iu;
const PLAN = /^(?:dự toán|kế hoạch|chỉ tiêu)/iu;
const TIME = /(?: (?:đến|cả năm|năm)| \d+ tháng)(?: .*)?$/u;
/** Their numbers are no figures, or compare the two columns. */
const ASIDE =
  /^(?:vị trí|trang|dòng|lý do|ý kiến.*|nguyên nhân)$|^chênh lệch|^tăng[^A-Za-zÀ-ỹ]*giảm[^A-Za-zÀ-ỹ]*$/iu;
const MAY_REVISE = /\t[^\t\n]{0,25}(?:ã (?:báo cáo|ghi|nêu|in|viết)|cũ\t|sai\t|đính chính\t)/u;
const [LONGEST_HEAD, MOST_COLUMNS] = [60, 20];

const coverOtherTimes = (reported: string, revised: string): boolean =>
  [/(?<=năm )\d{4}/u, /\d+ tháng/u].some((time) => {
    const [a, b] = [time.exec(reported)?.[0], time.exec(revised)?.[0]];
    return a !== b && a !== undefined && (b !== undefined || a.includes('tháng'));
  });

/** `head`: that of the revised column, without the words of revising. */
type Revision = { reportedAt: number; revisedAt: number; head: string; asides: ReadonlySet<number> };

function findRevision(cells: readonly string[], isRevising: boolean): Revision | undefined {
  if (cells.length > MOST_COLUMNS) return undefined;
  const heads = cells.map((cell, c) => (c === 0 || cell.length > LONGEST_HEAD ? '' : cell.trim()));
  // "Kế hoạch cũ | Điều chỉnh" are two plans that both held.
  const isOld = (head: string) =>
    isRevising ? REPORTED.test(head) || (EARLIER.test(head) && !PLAN.test(head)) : ONLY_REPORTED.test(head);
  const reportedAt = heads.findLastIndex(isOld);
  const isNew = (at: number) => REVISED.test(heads[at] ?? '') && !isOld(heads[at] ?? '');
  const revisedAt = [1, -1, 2].map((step) => reportedAt + step).find(isNew) ?? -1;
  const [reported, revised] = [heads[reportedAt], heads[revisedAt]];
  if (!reported || !revised || coverOtherTimes(reported, revised)) return undefined;
  // Beside a plan they are results; else the title tells.
  const usual = heads.some((head) => /^(?:dự toán|kế hoạch)/iu.test(head)) ? 'Thực hiện' : 'Giá trị';
  const kind = PLAN.exec(reported)?.[0] ?? PLAN.exec(revised)?.[0] ?? usual;
  const unit = /\([^()]*\)$/.exec(revised)?.[0] ?? '';
  const time = TIME.exec(revised.replace(unit, ''))?.[0] ?? '';
  const asides = new Set(cells.flatMap((one, c) => (ASIDE.test(one.trim()) ? c : [])));
  return { reportedAt, revisedAt, head: `${kind}${time} ${unit}`.trim(), asides };
}

/** What takes the place of a cell; undefined where it stays. */
function replaceCell(
  cells: readonly string[],
  c: number,
  revision: Revision,
  isHeader: boolean,
): string | undefined {
  const { reportedAt, revisedAt, head, asides } = revision;
  if (asides.has(c)) return '';
  if (isHeader) return c === revisedAt ? head : undefined;
  return c === (/\d/.test(cells[revisedAt] ?? '') ? reportedAt : revisedAt) ? '' : undefined;
}

/** In the order of the text. */
export function findRevisedCells(text: string, isRevising: boolean): Replacement[] {
  const found: Replacement[] = [];
  let revision: Revision | undefined;
  for (const { index, 0: line } of isRevising || MAY_REVISE.test(text) ? text.matchAll(/^.+$/gmu) : []) {
    const cells = line.split('\t');
    const pair = revision ? [cells[revision.reportedAt], cells[revision.revisedAt]] : [];
    const hasFigures = /\d/.test(pair.join());
    const opened = hasFigures ? undefined : findRevision(cells, isRevising);
    const isOtherHeader = !hasFigures && pair.every(Boolean);
    revision = opened ?? (cells.length === 1 || isOtherHeader ? undefined : revision);
    let start = index;
    for (const [c, cell] of cells.entries()) {
      const usual = revision && replaceCell(cells, c, revision, opened !== undefined);
      if (usual !== undefined) found.push({ start, end: start + cell.length, text: usual });
      start += cell.length + 1;
    }
  }
  return found;
}
