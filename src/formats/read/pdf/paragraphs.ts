// Converts the lines of all pages into blocks: removes running headers and page numbers, joins wrapped lines, and
// joins tables that continue on the next page.
import { repairLegacyText } from '../../legacy/decode-legacy.ts';
import { footnoteBlocks } from '../footnote.ts';
import type { Block } from '../paper.ts';
import { joinTables } from './continued-tables.ts';
import { type Footnote, takeFootnotes } from './footnotes.ts';
import type { PageItem, TextLine } from './page-layout.ts';
import { setTextArea } from './text-area.ts';
import { ENDS, flowsInto, ITEM_START, turnsColumn } from './wrapped-lines.ts';

export type LaidOutPage = { height: number; items: PageItem[] };

/** Where page numbers can be, and the narrower strips outside the text margins where running headers can be. */
const EDGE = 0.12;
const HEAD = 0.085;
const FOOT = 0.065;
const PAGE_NUMBER = /^[-–—\s]*(?:trang\s*|page\s*)?\d{1,4}(?:\s*(?:\/|of)\s*\d{1,4})?[-–—\s]*$/i;
/**
 * Text and position: a title on the first page is not the running header of later pages, even with the same words.
 */
const shape = (line: TextLine) =>
  `${Math.round(line.y / 6)} ${line.text.replace(/\d+/g, '#').replace(/\s+/g, ' ').trim()}`;

const edgeLines = (page: LaidOutPage): TextLine[] => {
  const lines = page.items.filter((item): item is TextLine => item.kind === 'line');
  return lines.filter((line) => line.y < page.height * EDGE || line.y > page.height * (1 - EDGE));
};

/** What a browser prints in the margins: the time of printing beside the title, the address beside the page number. */
const PRINTED_AT =
  /^(?:\d\d?:\d\d(?: [AP]M| SA| CH)?,? \d\d?\/\d\d?\/\d{2,4}|\d\d?\/\d\d?\/\d{2,4},? \d\d?:\d\d)(?!\d)/;
const ADDRESS = /^(?:https?|file):\/\/\S/;
const MARGIN = 0.045;

const dropPrintMarks = (page: LaidOutPage): LaidOutPage => {
  const isMark = ({ y, text }: TextLine) =>
    y < page.height * MARGIN ? PRINTED_AT.test(text) : y > page.height * (1 - MARGIN) && ADDRESS.test(text);
  const marks = edgeLines(page).filter(isMark);
  const items = page.items.filter(
    (item) => item.kind === 'table' || marks.every(({ y, size }) => Math.abs(item.y - y) > size / 2),
  );
  return { ...page, items };
};

/** In points. The text of an official document keeps 20 mm from the edge (Decree 30/2020, appendix I). */
const TEXT_MARGIN = 57;

/** Two occurrences are weak evidence of a running header: the line must also be identical and outside the text. */
const dropRepeatedMargins = (pages: LaidOutPage[]): LaidOutPage[] => {
  const keyOf = ({ y, text }: TextLine) => `${Math.round(y / 6)} ${text.replace(/trang \d+/i, '')}`;
  const outside = pages.flatMap((page) =>
    edgeLines(page).filter(({ y }) => Math.min(y, page.height - y) < TEXT_MARGIN),
  );
  const groups = [...Map.groupBy(outside, keyOf).values()];
  const repeated = new Set<PageItem>(
    groups.filter(({ length }) => length >= Math.max(2, pages.length - 1)).flat(),
  );
  // A title or letterhead that each page repeats stays on the first one, unless it is in small print.
  const first = pages[0]?.items.filter((item) => item.kind === 'line') ?? [];
  const size = first.find((line) => !repeated.has(line))?.size ?? 0;
  for (const line of first) if (line.y < TEXT_MARGIN && line.size > size * 0.85) repeated.delete(line);
  return pages.map((page) => ({ ...page, items: page.items.filter((item) => !repeated.has(item)) }));
};

/** Lines at the edges that are a page number, or come back on at least half of three or more pages. */
export const dropRunningHeads = (pages: LaidOutPage[]): LaidOutPage[] => {
  const seen = new Map<string, number>();
  for (const page of pages)
    for (const text of new Set(edgeLines(page).map((line) => shape(line))))
      seen.set(text, (seen.get(text) ?? 0) + 1);
  const isRunning = (line: TextLine, height: number) =>
    (line.y < height * HEAD || line.y > height * (1 - FOOT)) &&
    pages.length >= 3 &&
    (seen.get(shape(line)) ?? 0) >= Math.max(3, pages.length / 2);
  return pages.map((page) => {
    const edge = new Set<PageItem>(edgeLines(page));
    const lines = page.items.filter((item) => item.kind === 'line');
    const isOutermost = (item: PageItem) => item === lines[0] || item === lines.at(-1);
    return {
      ...page,
      items: page.items.filter(
        (item) =>
          item.kind === 'table' ||
          !edge.has(item) ||
          !((isOutermost(item) && PAGE_NUMBER.test(item.text)) || isRunning(item, page.height)),
      ),
    };
  });
};

/** A Western word parted at a line's end is made whole; Vietnamese parts none, so "KT-" + "XH" keeps its hyphen. */
const joinLines = (a: string, b: string): string => {
  if (/(?:^|[\s(])[a-z]{2,}-$/.test(a.slice(-40)) && /^[a-z]{2,}/.test(b)) return a.slice(0, -1) + b;
  return /\S[-/]$/.test(a.slice(-2)) && /^[\p{L}\d]/u.test(b) ? a + b : `${a} ${b}`;
};

/** A footnote can go on over the page, and its lines are set apart from the columns of the text. */
const joinFootnote = ({ number, lines }: Footnote): Block[] => {
  const texts: string[] = [];
  for (const { text } of lines) {
    const last = texts.at(-1);
    if (last === undefined || (ENDS.test(last) && ITEM_START.test(text))) texts.push(text);
    else texts[texts.length - 1] = joinLines(last, text);
  }
  return footnoteBlocks(
    number,
    texts.map((text) => ({ kind: 'paragraph', text })),
  );
};

export const toBlocks = (pages: LaidOutPage[]): Block[] => {
  const blocks: Block[] = [];
  const { bodies, footnotes } = takeFootnotes(
    dropRepeatedMargins(dropRunningHeads(pages.map(dropPrintMarks))).map(({ items }) => items),
  );
  setTextArea(bodies);
  const referring = new Map<Block | undefined, Footnote[]>();
  let last: TextLine | undefined;
  let begin: TextLine | undefined;
  for (const items of joinTables(bodies)) {
    let isNewPage = true;
    for (const item of items) {
      const block = blocks.at(-1);
      if (item.kind === 'table') {
        blocks.push({ kind: 'table', rows: item.rows });
        last = undefined;
      } else {
        if (
          last &&
          begin &&
          block?.kind === 'paragraph' &&
          flowsInto(begin, last, item, isNewPage || turnsColumn(last, item))
        )
          block.text = joinLines(block.text, item.text);
        else {
          const tight =
            last !== undefined &&
            !isNewPage &&
            last.column === item.column &&
            !item.isPlain &&
            item.y - last.y < item.size * 3.2;
          begin = item;
          blocks.push({ kind: 'paragraph', text: item.text, tight });
        }
        const own = footnotes.get(item);
        if (own) referring.set(blocks.at(-1), [...(referring.get(blocks.at(-1)) ?? []), ...own]);
        last = item;
      }
      isNewPage = false;
    }
  }
  const withNotes = blocks.flatMap((block) => [block, ...(referring.get(block) ?? []).flatMap(joinFootnote)]);
  return withNotes.map((block) =>
    block.kind === 'paragraph'
      ? { ...block, text: repairLegacyText(block.text.normalize('NFC')) }
      : {
          ...block,
          rows: block.rows.map((row) => row.map((cell) => repairLegacyText(cell.normalize('NFC')))),
        },
  );
};
