// A result of the whole year and place, beside a note that may say otherwise. The reviewer decides.
import type { Finding } from '../../facts.ts';
import { findNotes } from '../layout/notes.ts';
import { mayLimit } from '../lexicon/limiting-notes.ts';
import { AFTER_MERGER, MERGING, YEAR_OF_MERGERS } from '../lexicon/mergers.ts';
import { readQualifier } from '../lexicon/qualifiers.ts';
import { lowerFirst } from '../names/subject.ts';
import { addsUpOverYears, isYearlyFlow } from '../refine/periods/years-of-work.ts';
import { comparesWithPlan, type Draft, isResult, type Prose } from '../site.ts';
import { unwrap } from '../text/clause.ts';

/** "…, [là số cộng dồn của 4 năm]", "…. [Đây mới là kết quả của nửa đầu năm]". */
const COMMENT =
  /^(?:[,;.]| -|(?= theo )) ((?:là số|chỉ gồm|chưa có số liệu|tính (?:từ đầu nhiệm|riêng trong)|theo (?:số liệu|kết quả)(?=[^,;.]*[;.])|xét trong|(?:đây|đó) (?:mới |chỉ )?là|(?:con số|số(?: liệu)?|chỉ tiêu) (?:này|trên)) (?:[^.;\n]|\.\d)+)/iu;
const REACH = 130;
/** Further results are doubtful too, but their notes are not quoted. */
const MOST_FINDINGS = 100;

/** A name keeps the words of a short note, or those of a qualifier. */
function isInName(note: string, { indicator }: Draft): boolean {
  const words = readQualifier(`${lowerFirst(note)})`, true)?.words ?? note;
  return [note, words].some((one) => indicator.toLowerCase().includes(one.toLowerCase()));
}

function listNotes(draft: Draft, prose: Prose): readonly string[] {
  if (draft.fromTable) return draft.notes ?? [];
  const comment = COMMENT.exec(prose.text.slice(draft.end, draft.end + REACH))?.[1];
  const notes = findNotes(draft, prose).map(({ words }) => words);
  return comment === undefined ? notes : [...notes, unwrap(comment)];
}

const SINCE_MERGER = new RegExp(
  `^(?:(?:(?:kể )?từ )?${AFTER_MERGER}|(?:(?:kể )?từ|sau) (?:khi|ngày) (?:${MERGING}|thành lập|[^,.;]{0,50}chính quyền[^,.;]{0,15} (?:0?2|hai) cấp))[^,.;]{0,50}(?=, )`,
  'iu',
);
const NAMES_YEAR = /(?:cả|trong|đầu) năm|năm (?:nay|\d{4})/iu;
const DEED = / đã (?![^,;]*(?:có|còn|đạt|lên) )[^,;]*$/u;

/** "[Sau sáp nhập], xã đã tạo việc làm cho 200 lao động" may count half a year. A rate or a stock holds at its end. */
function findSinceMerger(draft: Draft, { text, sentences }: Prose): string | undefined {
  if (draft.fromTable || draft.period !== String(YEAR_OF_MERGERS) || comparesWithPlan(draft))
    return undefined;
  const before = text.slice(sentences[draft.sentence]?.start, draft.at ?? draft.start);
  const opening = SINCE_MERGER.exec(before)?.[0];
  if (opening === undefined || NAMES_YEAR.test(before.slice(opening.length))) return undefined;
  const isDone = !/[%/]/.test(draft.unit ?? '') && DEED.test(before);
  return isDone || addsUpOverYears(draft) || isYearlyFlow(draft) ? unwrap(opening) : undefined;
}

/** Marks these results as doubtful. */
export function questionNotes(drafts: readonly Draft[], prose: Prose): Finding[] {
  const findings = drafts.flatMap((draft): Finding[] => {
    if (!isResult(draft) || draft.period?.length !== 4 || draft.place || draft.countedTo) return [];
    const note =
      findSinceMerger(draft, prose) ??
      listNotes(draft, prose).find(
        (words) => mayLimit(words, Number(draft.period)) && !isInName(words, draft),
      );
    if (note === undefined) return [];
    draft.hasUnreadNote = true;
    const message = `“${draft.indicator}” có ghi chú “${note}”. Xin kiểm tra đây có phải số của cả năm, trên toàn địa bàn không.`;
    return [{ code: 'unread_note', message, note, spans: [[draft.start, draft.end]] }];
  });
  return findings.slice(0, MOST_FINDINGS);
}
