// Putting a result into a text, beside the results of its theme.
import { AREA_WORDS, AREAS } from '../../../kernel/figures.ts';
import type { Block, Content, Run } from '../contract/content.ts';
import type { ResultItem } from '../contract/staff.ts';
import { listRuns, mapBlocks, textOf } from './content.ts';
import { listSentenceEnds, type Span, sliceRuns } from './sentences.ts';

/** From the first to the last of the numbers. */
export const spanOf = (runs: readonly Run[], factIds: ReadonlySet<string>): Span | null => {
  let at = 0;
  let span = null as Span | null;
  for (const run of runs) {
    const end = at + run.text.length;
    if (run.factId && factIds.has(run.factId)) span = { from: span?.from ?? at, to: end };
    at = end;
  }
  return span;
};

export const holdsResult = (runs: readonly Run[], factIds: readonly string[]): boolean =>
  runs.some((run) => run.factId !== undefined && factIds.includes(run.factId));

export type Result = Pick<ResultItem, 'area' | 'theme' | 'runs' | 'factIds'>;

const isHeadingOf = (area: Result['area'], block: Block): boolean =>
  block.kind === 'heading' && block.text === AREA_WORDS[area].vi;

/** Before the first area that follows it, else at the end. */
const placeOfArea = (blocks: readonly Block[], area: Result['area']): number => {
  const later = AREAS.slice(AREAS.indexOf(area));
  const at = blocks.findIndex((block) => later.some((one) => isHeadingOf(one, block)));
  return at < 0 ? blocks.length : at;
};

/** Appends to the first paragraph of its area, which is added where the text lacks it. */
const addToArea = (content: Content, { area, runs: sentence }: Result): Content => {
  const heading = AREA_WORDS[area].vi;
  const isHeading = (block: Block) => isHeadingOf(area, block);
  const at = content.sections.findIndex(({ blocks }) => blocks.some(isHeading));
  const into =
    at >= 0
      ? at
      : Math.max(
          0,
          content.sections.findIndex(({ heading: name }) => name !== null),
        );
  return {
    ...content,
    sections: content.sections.map((section, i) => {
      if (i !== into) return section;
      const { blocks } = section;
      const own = blocks.findIndex(isHeading);
      const paragraph: Block = { kind: 'paragraph', runs: [...sentence] };
      if (own < 0)
        return {
          ...section,
          blocks: blocks.toSpliced(
            placeOfArea(blocks, area),
            0,
            { kind: 'heading', text: heading },
            paragraph,
          ),
        };
      const next = blocks[own + 1];
      if (next?.kind !== 'paragraph') return { ...section, blocks: blocks.toSpliced(own + 1, 0, paragraph) };
      const joined: Block = {
        kind: 'paragraph',
        runs: [...next.runs, ...(next.runs.length ? [{ text: ' ' }] : []), ...sentence],
      };
      return { ...section, blocks: blocks.toSpliced(own + 1, 1, joined) };
    }),
  };
};

type Side = 'before' | 'after';

const insertBeside = (runs: readonly Run[], numbers: Span, side: Side, sentence: readonly Run[]): Run[] => {
  const text = textOf(runs);
  const ends = listSentenceEnds(text);
  const at =
    side === 'after'
      ? (ends.find((end) => end > numbers.to) ?? text.length)
      : (ends.findLast((end) => end <= numbers.from) ?? 0);
  const [head, tail] = [sliceRuns(runs, { from: 0, to: at }), sliceRuns(runs, { from: at, to: text.length })];
  return at === 0 ? [...sentence, { text: ' ' }, ...tail] : [...head, { text: ' ' }, ...sentence, ...tail];
};

/** The general assessment above the areas may cite the same number. */
const findParagraph = ({ sections }: Content, { area, factIds }: Result) => {
  const blocks = sections.flatMap((section) => section.blocks);
  const from = Math.max(
    0,
    blocks.findIndex((block) => isHeadingOf(area, block)),
  );
  return [...blocks.slice(from), ...blocks.slice(0, from)]
    .filter((block) => block.kind === 'paragraph')
    .find(({ runs }) => holdsResult(runs, factIds));
};

/** Null where no paragraph has the neighbour. Several sentences on another theme become a paragraph. */
const addBeside = (
  content: Content,
  neighbour: Result,
  side: Side,
  { theme, runs }: Result,
): Content | null => {
  const own = findParagraph(content, neighbour);
  const numbers = own && spanOf(own.runs, new Set(neighbour.factIds));
  if (!own || !numbers) return null;
  const pair = side === 'after' ? [own, { ...own, runs }] : [{ ...own, runs }, own];
  const isApart = theme !== neighbour.theme && listSentenceEnds(textOf(runs)).length > 1;
  const blocks = isApart ? pair : [{ ...own, runs: insertBeside(own.runs, numbers, side, runs) }];
  return mapBlocks(content, (block) => (block === own ? blocks : [block]));
};

/** Adds the sentence beside the nearest result of its theme, else of its area. `all`: in the order of the text. */
export const addResult = (content: Content, result: Result, all: readonly Result[]): Content => {
  const at = all.indexOf(result);
  const runs = listRuns(content);
  const isNeighbour = (one: Result) => one.area === result.area && holdsResult(runs, one.factIds);
  const [earlier, later] = [all.slice(0, at).findLast(isNeighbour), all.slice(at + 1).find(isNeighbour)];
  const opensTheme = later && (!earlier || (earlier.theme !== result.theme && later.theme === result.theme));
  const added = opensTheme
    ? addBeside(content, later, 'before', result)
    : earlier && addBeside(content, earlier, 'after', result);
  return added ?? addToArea(content, result);
};
