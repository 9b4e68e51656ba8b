// One row for each document: its content for each target, and the number of figures of each kind that will be saved.
import { firstOf } from '../../../kernel/must-get.ts';
import { isIncluded } from '../../readings/rules.ts';
import type { CellState, YearPaper, YearPapers } from '../contract.ts';
import type { Column } from './columns.ts';
import { extentIn, type Figure, isApart, isPlan, keyOf, type Paper, toStated } from './paper.ts';

type Sort = CellState | 'other' | 'out';

/** `held`: keys of figures that wait for an answer. */
export const sortFigure = (
  paper: Paper,
  figure: Figure,
  { year, held, subjects }: { year: number; held: ReadonlySet<string>; subjects: ReadonlySet<string> },
): Sort => {
  if (figure.state.status === 'left_out') return 'out';
  if (held.has(keyOf(figure))) return 'wait';
  if (paper.status === 'draft' && !figure.repeatsPlan && !isIncluded(paper, figure.fact)) return 'wait';
  const isOfTarget = figure.subject !== null && subjects.has(figure.subject);
  if (!isOfTarget || isApart(figure) || !figure.isOwn) return 'other';
  if (isPlan(figure)) return paper.setsTargets ? 'plan' : 'other';
  const extent = extentIn(figure, year);
  return extent === 'outside' ? 'other' : extent;
};

const STRENGTH: Record<CellState, number> = { part: 0, full: 1, plan: 2, wait: 3 };

export const toLine = (
  paper: Paper,
  columns: readonly Column[],
  { year, held }: { year: number; held: ReadonlySet<string> },
): YearPaper => {
  const subjects = new Set(columns.map(({ id }) => id));
  const withSort = (figure: Figure) => ({
    figure,
    sort: sortFigure(paper, figure, { year, held, subjects }),
  });
  const sorted = paper.figures.map(withSort);
  const sides = (paper.sides ?? []).map(withSort);
  const shown = [...sorted, ...sides];
  // A figure counts for a target that its share or change fills.
  const ofSides = new Map(
    sides.filter(({ sort }) => sort !== 'other').map((one) => [one.figure.fact.id, one.sort]),
  );
  const sorts = sorted.map(({ figure, sort }) =>
    sort === 'other' ? (ofSides.get(figure.fact.id) ?? sort) : sort,
  );
  const count = (sort: Sort) => sorts.filter((one) => one === sort).length;
  const cells = columns.flatMap(({ id }) => {
    const here = shown.filter(
      ({ figure, sort }) => figure.subject === id && figure.isOwn && sort !== 'other' && sort !== 'out',
    );
    const state = here.map(({ sort }) => sort as CellState).sort((a, b) => STRENGTH[b] - STRENGTH[a])[0];
    return state ? [{ column: id, state, figures: here.map(({ figure }) => toStated(figure)) }] : [];
  });
  const planned = new Set(shown.flatMap(({ figure, sort }) => (sort === 'plan' && figure.subject) || []));
  const { id, title, fileName, issuedOn, status, revision, documentId, setsTargets, frame } = paper;
  return {
    readingId: id,
    title,
    fileName,
    issuedOn,
    status,
    revision,
    documentId,
    setsTargets,
    ...(setsTargets && { targetColumns: [...planned] }),
    ...(paper.registered && { registered: paper.registered }),
    ...(frame && { frame }),
    ...(paper.savedFrame && { savedFrame: paper.savedFrame }),
    ...(paper.isWithdrawn && { isWithdrawn: true }),
    ...(paper.unread && { unread: paper.unread, unreadFileId: paper.fileId }),
    ...(paper.notes?.length && { notes: paper.notes }),
    cells,
    counts: {
      targets: count('plan'),
      part: count('part'),
      full: count('full'),
      other: count('other'),
      waiting: count('wait'),
    },
  };
};

/** Merges the saved and the pending part of a document into one row. */
export const joinParts = (lines: readonly YearPaper[]): YearPaper[] => {
  const parts = Map.groupBy(lines, ({ documentId, readingId }) => documentId ?? readingId);
  return [...parts.values()].map((same) => {
    const open = same.find(({ status }) => status === 'draft');
    const cells = same.flatMap((line) => line.cells);
    return {
      ...(open ?? firstOf(same)),
      setsTargets: same.some(({ setsTargets }) => setsTargets),
      // A file that was read twice into one document states each target in both readings.
      targetColumns: [...new Set(same.flatMap(({ targetColumns = [] }) => targetColumns))],
      unread: same.reduce((sum, { unread = 0 }) => sum + unread, 0) || undefined,
      unreadFileId: same.find(({ unread }) => unread)?.unreadFileId,
      cells: [...Map.groupBy(cells, ({ column }) => column)].map(([column, here]) => ({
        column,
        state: firstOf(here.map(({ state }) => state).sort((a, b) => STRENGTH[b] - STRENGTH[a])),
        figures: here.flatMap(({ figures }) => figures),
      })),
      counts: same
        .map(({ counts }) => counts)
        .reduce((a, b) => ({
          targets: a.targets + b.targets,
          part: a.part + b.part,
          full: a.full + b.full,
          other: a.other + b.other,
          waiting: a.waiting + b.waiting,
        })),
    };
  });
};

export const totalOf = (lines: readonly YearPaper[]): YearPapers['total'] => {
  const drafts = lines.filter(({ status }) => status === 'draft');
  const sum = (of: (counts: YearPaper['counts']) => number) =>
    drafts.reduce((total, { counts }) => total + of(counts), 0);
  const targetsOf = (some: readonly YearPaper[]) =>
    new Set(some.flatMap(({ targetColumns = [] }) => targetColumns));
  return {
    drafts: drafts.length,
    // The text of a resolution and its annex can state the same target.
    targets: targetsOf(drafts).difference(targetsOf(lines.filter(({ status }) => status === 'saved'))).size,
    figures: sum(({ part, full, other }) => part + full + other),
    waiting: sum(({ waiting }) => waiting),
  };
};
