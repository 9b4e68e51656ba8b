// "Chỉ số PCI nằm trong nhóm 20 tỉnh dẫn đầu". Among targets this sets a rank; among results it states none.
import type { Draft, Step } from '../site.ts';
import { findAll } from '../text/clause.ts';

const LEADERS = String.raw`\d+ [^;.\n\d]{3,25} (?:dẫn|đứng) đầu`;
const AMONG_FIRST = new RegExp(
  String.raw` (?:(?:trong|thuộc|lọt|vào) (?:(?:nhóm|[Tt]op|tốp) |(?=${LEADERS}))|từ thứ (?=\d+ trở lên))(\d{1,2})(?![\d%]| ?[-/])`,
  'gu',
);
const VERBS = /:?(?: (?:phấn đấu|tiếp tục|duy trì|nằm|đứng|xếp|lọt))*$/u;
const INDEX = /(?:(?:[Xx]ếp hạng )?[Cc]hỉ số|[Xx]ếp hạng|[Tt]hứ hạng) [^;.\n\d]{3,80}$/u;
/** Any other subject must be a whole item of the list. */
const ITEM = /(?<=(?:\n[-+] |\n\(?\d+[.)] ))\p{Lu}[^;.,:\n\d]{1,80}$/u;
const OF_LEADERS = new RegExp(`${LEADERS}|(?:[Tt]op|tốp) \\d`, 'u');
/** "Phường đứng trong tốp 5 của quận về [cải cách hành chính]". */
const SUBJECT_AFTER = /^[^;.\n]{0,60}? về ([^;.,\n\d]{8,80})(?:[;.\n]|$)/u;
/** In characters. */
const [REACH, LONGEST_LEADERS, SHORTEST_SUBJECT] = [120, 36, 12];

/** What the words from `at` to `end` rank. */
function findSubject(text: string, at: number, end: number): { start: number; indicator: string } | null {
  const from = Math.max(0, at - REACH);
  const before = text.slice(from, at).replace(VERBS, '');
  const index = INDEX.exec(before);
  if (index !== null) return { start: from + index.index, indicator: index[0] };
  const item = OF_LEADERS.test(text.slice(at, end + LONGEST_LEADERS)) ? ITEM.exec(before) : null;
  const indicator = SUBJECT_AFTER.exec(text.slice(end, end + REACH))?.[1] ?? item?.[0] ?? '';
  return item && indicator.length >= SHORTEST_SUBJECT ? { start: from + item.index, indicator } : null;
}

export const addRankTargets: Step = (drafts, { text, sentences }) => {
  let [at, sentence] = [-1, 0];
  for (const { 0: words, 1: value = '', index } of findAll(AMONG_FIRST, text)) {
    const end = index + words.length;
    const subject = findSubject(text, index, end);
    if (subject === null) continue;
    const { start, indicator } = subject;
    while ((drafts[at + 1]?.start ?? end) < end) at++;
    while ((sentences[sentence + 1]?.start ?? end) <= start) sentence++;
    if ((drafts[at]?.end ?? 0) > start) continue;
    // The first item of a list has no target before it.
    const near = [drafts[at], drafts[at + 1]].find((one) => one && Math.abs(one.sentence - sentence) <= 2);
    if (near?.kind !== 'target') continue;
    const target: Draft = {
      ...{ start, end, text: '', indicator, sentence, confidence: near.confidence },
      ...{ growth: false, inheritedName: false, guessed: false, bare: false, after: false },
      kind: 'target',
      period: near.period,
      relations: [{ type: 'rank', value }],
    };
    drafts.splice(at + 1, 0, target);
  }
};
