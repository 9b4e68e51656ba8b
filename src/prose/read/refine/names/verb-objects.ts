// "Rút ngắn 30% [thời gian giải quyết hồ sơ]": a target that has only a verb before its percentage is named with the object.
import type { Step } from '../../site.ts';

const VERB = /^(?:rút ngắn|thực hiện xong)$/iu;
/** In a report, the words after these often narrate. */
const VERB_OF_TARGET = /^(?:dành|bố trí|(?:\S+ ){1,6}đáp ứng)(?: tổng chi ngân sách)?$/iu;
const OBJECT =
  /^[\d,]+(?: ?- ?[\d,]+)? ?% (?!so |trở lên)([^;.()\d\n]{8,120}?)(?: so với [^;.\n]*)?(?:[;.\n]|$)/u;
const REACH = 200;

export const nameVerbObjects: Step = (drafts, { text }) => {
  for (const draft of drafts) {
    const { at = draft.start, indicator } = draft;
    if (draft.unit !== '%' || draft.after) continue;
    if (!VERB.test(indicator) && !(draft.kind === 'target' && VERB_OF_TARGET.test(indicator))) continue;
    const object = OBJECT.exec(text.slice(at, at + REACH))?.[1];
    if (object !== undefined) draft.indicator = `${indicator.replace(/ tổng chi ngân sách$/u, '')} ${object}`;
  }
};
