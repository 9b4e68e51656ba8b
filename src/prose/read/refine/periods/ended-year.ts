// "Kiểm lâm xác định diện tích rừng mới là 900 ha", in December: many verbs can set a target, but nobody sets one for a
// year that is ending. A review recalls its plan by a word for plans.

import { saysEstimate } from '../../frame/kind-cues.ts';
import { type Draft, isBounded, isResult, type Step } from '../../site.ts';

const OF_PLANS =
  /(?:mục|chỉ) tiêu|kế hoạch|nghị quyết|dự toán|kịch bản|nhiệm vụ|(?:đề|đặt) ra|giao|ph[ấầ]n đấu|quyết tâm|[kh][ỳy] vọng|yêu cầu|cam kết|dự kiến|đầu năm|(?<![A-Za-zÀ-ỹ])(?:KH|NQ|sẽ|cần|phải|để|muốn|nhằm|(?<!đúng |theo )hướng)(?![A-Za-zÀ-ỹ])/iu;
const VERDICT = /^,? (?:chưa |không )?(?:đạt|vượt|hoàn thành|bằng)[^.;:]*[.;]/u;
/** In characters. After a longer passage, the result before it tells nothing. */
const REACH = 400;

const HAS_HAPPENED =
  / (?:đã (?!xác định|thống nhất|đăng ký|dự|thông qua|ký)|vẫn (?:đạt|tăng) |(?:chỉ|mới|cả năm) được (?=\d|$))/u;

/** "Dù mục tiêu khá cao, [sản lượng vẫn đạt] …", "… đạt 640 ha, [vượt 5% kế hoạch]": `words` lead up to the figure. */
function tellsOutcome({ relations }: Draft, words: string): boolean {
  const clause = words.slice(words.lastIndexOf(', ') + 1);
  if (words.includes(':') || OF_PLANS.test(clause)) return false;
  const isCompared = relations.some(({ type }) => type === 'pct_of_plan' || type === 'vs_plan_pct');
  return HAS_HAPPENED.test(clause) || (isCompared && !OF_PLANS.test(words));
}

/** "Sở chốt kim ngạch cả năm ở mức 1,2 tỷ USD, [bằng 92,3% kế hoạch]": nobody aims at such a share of a plan. */
export const reportSharesOfPlans: Step = (drafts, { text, sentences, paper }) => {
  if (paper.formal || paper.mode === 'target') return;
  for (const draft of drafts) {
    if (draft.kind !== 'target' || draft.period !== String(paper.year) || isBounded(draft)) continue;
    const isMeasured = draft.relations.some(
      ({ type, value }) => type === 'pct_of_plan' && value?.includes('.'),
    );
    const at = draft.at ?? draft.start;
    const words = text.slice(Math.max(sentences[draft.sentence]?.start ?? 0, at - REACH), at);
    if (isMeasured && !OF_PLANS.test(words)) draft.kind = saysEstimate(words) ? 'estimate' : 'actual';
  }
};

export const reportEndedYear: Step = (drafts, { text, sentences, paper }) => {
  const year = String(paper.year);
  if (paper.mode === 'target' || paper.period !== year || !(paper.isLate || paper.isOver)) return;
  for (const [i, draft] of drafts.entries()) {
    if (draft.kind !== 'target' || draft.period !== year || isBounded(draft)) continue;
    const { start, at = start } = draft;
    const own = text.slice(Math.max(sentences[draft.sentence]?.start ?? 0, at - REACH), at);
    const before = drafts[i - 1];
    const follows = isResult(before) && before.period === year && start - before.end <= REACH;
    const words = follows ? text.slice(Math.min(before.end, start), at).replace(VERDICT, '') : own;
    if ((follows && !OF_PLANS.test(words)) || tellsOutcome(draft, own))
      draft.kind = saysEstimate(words) ? 'estimate' : 'actual';
  }
};
