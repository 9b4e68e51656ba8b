// Walking and changing the text of an announcement. Pure: the server, the editor and the public pages use the same.
import type { Block, Content, Run, Section } from '../contract/content.ts';

export const runsOf = (block: Block): Run[][] => {
  if (block.kind === 'paragraph') return [block.runs];
  return block.kind === 'list' ? block.items : [];
};
const blocksOf = (content: Content): Block[] => content.sections.flatMap((section) => section.blocks);

export const listRuns = (content: Content): Run[] =>
  blocksOf(content).flatMap((block) => runsOf(block).flat());

/** Each fact once, in the order of the text. */
export const listFactIds = (content: Content): string[] => [
  ...new Set(listRuns(content).flatMap((run) => run.factId ?? [])),
];

export const listPhotos = (content: Content) => blocksOf(content).filter((block) => block.kind === 'photo');
export const listTodos = (content: Content) => blocksOf(content).filter((block) => block.kind === 'todo');

export const mapBlocks = (content: Content, change: (block: Block) => Block[]): Content => ({
  ...content,
  sections: content.sections.map((section) => ({ ...section, blocks: section.blocks.flatMap(change) })),
});

/** `change` gets a paragraph, or each item of a list. Other blocks are returned themselves. */
export const mapBlockRuns = (block: Block, change: (runs: Run[]) => Run[]): Block => {
  if (block.kind === 'paragraph') return { ...block, runs: change(block.runs) };
  return block.kind === 'list' ? { ...block, items: block.items.map(change) } : block;
};

export const mapRuns = (content: Content, change: (runs: Run[]) => Run[]): Content =>
  mapBlocks(content, (block) => [mapBlockRuns(block, change)]);

/** Replaces the live numbers for which `successorOf` has another. One fact can be printed in several forms. */
export const replaceFacts = (
  content: Content,
  successorOf: (factId: string, text: string) => { factId: string; text: string } | undefined,
): Content =>
  mapRuns(content, (runs) =>
    runs.map((run) => (run.factId ? { ...run, ...successorOf(run.factId, run.text) } : run)),
  );

export const textOf = (runs: readonly Run[]): string => runs.map((run) => run.text).join('');

/** The whole text, a block a line. */
export const plainText = (content: Content): string =>
  content.sections
    .flatMap((section) => [
      section.heading ?? '',
      ...section.blocks.flatMap((block) =>
        block.kind === 'heading' ? [block.text] : runsOf(block).map(textOf),
      ),
    ])
    .filter(Boolean)
    .join('\n');

const linesOf = (block: Block): string[] => {
  if (block.kind === 'heading') return [block.text];
  if (block.kind === 'photo') return [`Ảnh: ${block.caption || block.alt}`];
  if (block.kind === 'targets') return ['Bảng các chỉ tiêu'];
  if (block.kind === 'todo') return [`Chưa viết: ${block.prompt}`];
  return runsOf(block).map(textOf);
};

/** For comparing two texts: with the lead, and a line for each photo, table and placeholder. */
export const listLines = ({ lead, sections }: Content): string[] =>
  [lead, ...sections.flatMap(({ heading, blocks }) => [heading, ...blocks.flatMap(linesOf)])].flatMap(
    (line) => line || [],
  );

export const RESULTS_OF = 'Kết quả thực hiện';
export const SHORTCOMINGS = 'Hạn chế';
export const NEXT_STEPS = 'Công việc tiếp theo';
export const OTHER_DECISIONS = 'Các nội dung khác được thông qua';

/** Adds a decision to the list of them, which is made where it is missing. */
export const addDecision = (content: Content, text: string): Content => {
  const item: Run[] = [{ text }];
  const sections = content.sections.some((section) => section.heading === OTHER_DECISIONS)
    ? content.sections
    : [...content.sections, { heading: OTHER_DECISIONS, blocks: [] }];
  return {
    ...content,
    sections: sections.map((section) => {
      if (section.heading !== OTHER_DECISIONS) return section;
      const at = section.blocks.findIndex((block) => block.kind === 'list');
      const list = section.blocks[at];
      if (list?.kind !== 'list')
        return { ...section, blocks: [{ kind: 'list', ordered: false, items: [item] }, ...section.blocks] };
      return { ...section, blocks: section.blocks.with(at, { ...list, items: [...list.items, item] }) };
    }),
  };
};

const sameRun = (a: Run, b: Run): boolean =>
  !a.factId && !b.factId && Boolean(a.bold) === Boolean(b.bold) && Boolean(a.italic) === Boolean(b.italic);

const tidyRuns = (runs: readonly Run[]): Run[] => {
  const tidy: Run[] = [];
  for (const { text, bold, italic, factId } of runs) {
    if (!text) continue;
    const run: Run = { text, ...(bold && { bold }), ...(italic && { italic }), ...(factId && { factId }) };
    const last = tidy.at(-1);
    if (last && sameRun(last, run)) tidy[tidy.length - 1] = { ...last, text: last.text + run.text };
    else tidy.push(run);
  }
  return tidy;
};

const tidyBlock = (block: Block): Block[] => {
  if (block.kind === 'paragraph') {
    const runs = tidyRuns(block.runs);
    return runs.length ? [{ kind: 'paragraph', runs }] : [];
  }
  if (block.kind === 'list') {
    const items = block.items.map(tidyRuns).filter((item) => item.length);
    return items.length ? [{ kind: 'list', ordered: block.ordered, items }] : [];
  }
  return [block];
};

/** Neighbouring runs of one kind become one and empty ones go, so that equal texts are stored equally. */
export const tidyContent = (content: Content): Content => ({
  lead: content.lead.trim(),
  sections: content.sections
    .map(
      (section): Section => ({
        heading: section.heading?.trim() || null,
        blocks: section.blocks.flatMap(tidyBlock),
      }),
    )
    .filter((section) => section.heading !== null || section.blocks.length > 0),
});

const listEmptyHeadings = ({ sections }: Content): Block[] =>
  sections.flatMap(({ blocks }) =>
    blocks.filter(({ kind }, at) => kind === 'heading' && (blocks[at + 1]?.kind ?? 'heading') === 'heading'),
  );

export const withoutEmptiedHeadings = (content: Content, before: Content): Content => {
  const emptied = new Set(listEmptyHeadings(content));
  for (const heading of listEmptyHeadings(before)) emptied.delete(heading);
  return mapBlocks(content, (block) => (emptied.has(block) ? [] : [block]));
};
