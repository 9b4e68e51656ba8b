// What the model of remarks sees of a paragraph.
import { REMARK_KINDS } from '../../../kernel/remarks.ts';
import { tagged, termsOf } from '../../../kernel/terms.ts';
import { nameWords } from '../text/word-keys.ts';
import type { Paragraph } from './paragraphs.ts';

export const LABELS = [...REMARK_KINDS, 'none'] as const;
export type Label = (typeof LABELS)[number];

/** `year`: the one under review. `share`: how far into the document the paragraph is, from 0 to 1. */
export type Setting = { year: number; before: Label; share: number };

const READ = 900;
const PIECE = /\S.{0,110}.{0,130}?(?:[.;](?= )|$)|\S.{0,240}(?= )/gu;
const SHORTEST_PIECE = 60;
const OPENING = 8;
const FINDS_FAULT =
  /chưa|chậm|thiếu|yếu kém|lúng túng|phức tạp|hạn chế|thấp|không đạt|một số|có (?:nơi|lúc|mặt)/giu;
const INTENDS =
  /tập trung|tiếp tục|đẩy mạnh|ưu tiên|chú trọng|tăng cường|yêu cầu|đề nghị| (?:sẽ|cần|phải) /giu;
const REPORTS = / (?:đã|được|đạt) /gu;

const wordsOf = (text: string, year: number): string[] =>
  nameWords(text.replace(/(?<=\d)[.,](?=\d)/g, '0')).map((word) => {
    if (/^20\d\d$/.test(word)) return `year${Math.sign(Number(word) - year)}`;
    return /^\d/.test(word) ? '0' : word;
  });

/** One feature for each step up to `count`, so that their weights add up. */
const upTo = (name: string, count = 0): string[] =>
  [1, 2, 3, 5].map((step) => `${name}${count < step ? '<' : '>='}${step}`);

function featuresOfPiece(
  { words: text, topic, title, followsTitle }: Paragraph,
  { year, before, share }: Setting,
): string[] {
  const words = wordsOf(text, year);
  const figures = upTo('figures', words.filter((word) => word === '0').length);
  const place = [`before=${followsTitle ? 'title' : before}`, `fifth=${Math.floor(share * 5)}`];
  return [
    ...new Set([
      ...termsOf(words),
      ...tagged('opens', termsOf(['^', ...words.slice(0, OPENING)])),
      ...tagged('title', termsOf(wordsOf(title, year))),
      ...place,
      ...figures,
      ...tagged(`topic=${topic}`, ['', ...place, ...figures]),
      ...upTo('faults', text.match(FINDS_FAULT)?.length),
      ...upTo('intents', text.match(INTENDS)?.length),
      ...upTo('reports', text.match(REPORTS)?.length),
    ]),
  ];
}

/** One list for every sentence or two: in a long paragraph, common words would outweigh everything else. */
export const listFeatures = (paragraph: Paragraph, setting: Setting): string[][] =>
  (paragraph.words.slice(0, READ).match(PIECE) ?? [])
    .filter(({ length }, at) => at === 0 || length >= SHORTEST_PIECE)
    .map((words) => featuresOfPiece({ ...paragraph, words }, setting));
