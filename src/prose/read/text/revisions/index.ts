// A letter that corrects or updates a report quotes the old figure beside the new one, and says where it stood and why
// it changed. Without those words, the new figure reads like any other.
import { byStart, type Replacement } from '../spans.ts';
import { findCitations, findReasons } from './citations.ts';
import { findRevisedCells } from './columns.ts';
import { findRevisedPairs } from './pairs.ts';

const HEAD_LENGTH = 1000;
/** A longer document, a conclusion, or one with a part on shortcomings or tasks, has more than revisions. */
const LONGEST = 6000;
const OF_REPORT =
  /\nkết luận của |\n(?:[IVX]+|[A-C]|Phần \S+)[.:-]? [^\n]{0,30}(?:hạn chế|tồn tại|nhiệm vụ|phương hướng|giải pháp)/iu;
const NUMBERED = /(?:^|[\n\t])Số:? ?\d+[/-]/u;
const FIGURES = '(?:lại )?(?:một số |các |hai |ba )?(?:số (?:liệu|thu|chi)|kết quả|báo cáo)';
const REVISES = new RegExp(
  `đính chính|giải trình|đánh giá (?:lại|bổ sung)|báo cáo (?:bổ sung|lại)|(?:gửi|cung cấp) lại|hiệu chỉnh|chỉnh lý|tiếp thu(?:,| ý kiến)|kết quả thẩm định|số (?:liệu )?chốt|chốt sổ|thay cho số|bổ sung tình hình|(?:điều chỉnh|sửa(?: đổi)?|bổ sung|thay thế|chốt|xác nhận|rà soát) ${FIGURES}|cập nhật (?:${FIGURES}|(?:các |một số )?chỉ tiêu)|chỉnh sửa|số (?:liệu |thu )?chính thức`,
  'iu',
);

export function isRevision(text: string): boolean {
  const head = text.slice(0, HEAD_LENGTH);
  return text.length <= LONGEST && NUMBERED.test(head) && REVISES.test(head) && !OF_REPORT.test(text);
}

function withoutOverlaps(found: Replacement[]): Replacement[] {
  let end = 0;
  return found.sort(byStart).filter((one) => {
    const isFree = one.start >= end;
    if (isFree) end = one.end;
    return isFree;
  });
}

/** Each step reads the text that the one before it leaves. Any document can have a table of updates. */
export const listRevisionSteps = (isRevising: boolean): ((text: string) => Replacement[])[] => [
  (text) => findRevisedCells(text, isRevising),
  ...(isRevising ? [findCitations, findRevisedPairs, findReasons] : []).map(
    (find) => (text: string) => withoutOverlaps(find(text)),
  ),
];
