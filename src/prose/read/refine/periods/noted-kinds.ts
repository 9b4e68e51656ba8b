// "Thu ngân sách 430 tỷ đồng (số tạm tính)", "Tỷ lệ hộ nghèo (kế hoạch năm 2027) còn 3%": a note that says only what kind
// of figure it adjoins.
import { PROVISIONAL } from '../../grammar/brackets.ts';
import { findNotes } from '../../layout/notes.ts';
import { isResult, type Step } from '../../site.ts';

const PLANNED = /^(?:theo )?(?:kế hoạch|dự toán|mục tiêu)(?: năm (\d{4}))?$/iu;

export const markNotedKinds: Step = (drafts, prose) => {
  for (const draft of drafts)
    for (const { words, end } of isResult(draft) ? findNotes(draft, prose) : []) {
      // Behind a figure, "(theo kế hoạch)" can mean that it turned out as planned.
      const planned = end < (draft.at ?? draft.start) ? PLANNED.exec(words) : null;
      if (planned !== null && draft.relations.every(({ type }) => !type.includes('plan')))
        Object.assign(draft, { kind: 'target', period: planned[1] ?? draft.period });
      else if (PROVISIONAL.test(words.toLowerCase().replace(/ cả năm$/u, ''))) draft.kind = 'estimate';
    }
};
