// Lists amounts, percentages and large counts in running text that belong to no fact, so that the reviewer can check them.
import type { Finding } from '../../facts.ts';
import { isUiLine } from '../grammar/judge.ts';
import { isLex } from '../grammar/phrase.ts';
import { type Draft, withoutScale } from '../site.ts';
import { byStart, countBefore, type Spanned } from '../text/spans.ts';
import { findTimes } from '../tokens/dates.ts';
import type { Figure } from '../tokens/figures.ts';
import { type Item, lex, type Sentence } from '../tokens/items.ts';

const MEASURING = new Set(['percent', 'point', 'money', 'physical']);
/** Keeps the list short enough to read. */
const SHOWN = 5;

/** Smaller counts are mostly those of an agenda or an address. */
const LEAST_COUNT = 100;
/** A report has results in these units at any size. */
const OF_RESULTS = /^(?:hộ|doanh nghiệp|hợp tác xã|dự án|lao động|căn|nhà|sản phẩm)$/u;

const isWorthChecking = ({ unit, max, value = max }: Figure, before: Item | undefined): boolean =>
  MEASURING.has(unit.kind) ||
  (unit.kind === 'count'
    ? Number(value) >= LEAST_COUNT || withoutScale(unit.text) !== unit.text || OF_RESULTS.test(unit.text)
    : unit.text === '' && Number(value) >= LEAST_COUNT && isLex(before, ['verb']));

export function unreadFigures(
  text: string,
  sentences: readonly Sentence[],
  drafts: readonly Draft[],
  others: readonly Spanned[],
): Finding[] {
  const spans: [number, number][] = [];
  const beside = new Set<number>();
  const sorted = [...others];
  for (const draft of drafts) {
    for (const { start, end } of draft.unread ?? []) {
      // Brackets between a number and its noun are no item of their sentence.
      if (text[start] === '(') spans.push([start, end]);
      else beside.add(start);
    }
    sorted.push(draft);
    for (const { span } of draft.relations) if (span !== undefined) sorted.push(span);
  }
  sorted.sort(byStart);
  let next = 0;
  let covered = 0;
  for (const { items, figures } of sentences) {
    for (const item of figures) {
      for (let one = sorted[next]; one !== undefined && one.start <= item.start; one = sorted.at(++next))
        covered = Math.max(covered, one.end);
      if (
        (item.start >= covered || beside.has(item.start)) &&
        isWorthChecking(item.figure, items[countBefore(items, item.start) - 1]) &&
        !isUiLine(items)
      )
        spans.push([item.start, item.end]);
    }
  }
  spans.sort(([a], [b]) => a - b);
  return listFigures(text, spans, 'Chưa đọc thành số liệu');
}

/** `text`: the parts of a web page that were removed. A line of the article can be mistaken for one. */
export function figuresInPageParts(text: string): Finding[] {
  const spans = lex(text, [], findTimes(text, [])).flatMap(({ items, figures }) =>
    figures
      .filter((item) => isWorthChecking(item.figure, items[countBefore(items, item.start) - 1]))
      .map(({ start, end }): [number, number] => [start, end]),
  );
  return listFigures(text, spans, 'Không đọc vì có vẻ thuộc bài khác trên trang web');
}

function listFigures(text: string, spans: [number, number][], reason: string): Finding[] {
  if (spans.length === 0) return [];
  const words = spans
    .slice(0, SHOWN)
    .map(([start, end]) => `“${text.slice(start, end).replace(/\s+/g, ' ')}”`);
  const more = spans.length > SHOWN ? ` và ${spans.length - SHOWN} con số khác` : '';
  const message = `${reason}: ${words.join(', ')}${more}. Xin xem lại trong văn bản.`;
  return [{ code: 'unread_figure', message, spans }];
}
