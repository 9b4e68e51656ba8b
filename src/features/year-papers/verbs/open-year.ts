// Loads the documents of a year: the response of listYearPapers, with the additional data that saving needs.
import type { InputOf } from '../../../kernel/endpoint.ts';
import type { Context } from '../../../store/context.ts';
import { getOverview, measuredRows, type Scheme } from '../../assessments/index.ts';
import { getRootUnit } from '../../indicators/index.ts';
import { selectResolutions } from '../../resolutions/index.ts';
import type { contract, YearPapers } from '../contract.ts';
import { listLockedTargetIds, listPaperHeads, type PaperHead } from '../queries.ts';
import {
  askQuestions,
  type Column,
  columnOfRow,
  columnsOfPaper,
  dayOfPaper,
  extentIn,
  findLongestList,
  inOrder,
  isAnnex,
  isPreferredResult,
  keyOf,
  listAdjustments,
  listPlanChoices,
  listToReplace,
  listYearResults,
  proposeCounting,
  type Reading,
  rateColumn,
  sortFigure,
  toLine,
  totalOf,
  withoutLapsedRejections,
  withoutResultOf,
  withRepeatedPlans,
  yearOfNewest,
} from '../rules.ts';
import { findRivalResolution, listLateAnnexes } from './find-rival-resolution.ts';
import { type LoadedPaper, loadPapers } from './load-papers.ts';

export type OpenYear = {
  view: YearPapers;
  papers: LoadedPaper[];
  /** Keys of the document's figures that wait for an answer. */
  waiting: (paper: LoadedPaper) => ReadonlySet<string>;
};

const yearsOf = (heads: readonly PaperHead[]): YearPapers['years'] =>
  [...Map.groupBy(heads, ({ year }) => year)]
    .map(([year, ofYear]) => ({ year, drafts: ofYear.filter(({ status }) => status === 'draft').length }))
    .filter(({ drafts }) => drafts > 0)
    .sort((a, b) => b.year - a.year);

/** The saved documents of the year before, where a document under review restates one of its results. */
const loadYearBefore = async (
  ctx: Context,
  heads: readonly PaperHead[],
  papers: readonly LoadedPaper[],
  year: number,
): Promise<LoadedPaper[]> => {
  const saved = heads.filter((head) => head.year === year && head.status === 'saved');
  const drafts = papers.filter(({ status }) => status === 'draft');
  if (saved.length === 0 || listYearResults(drafts, year).length === 0) return [];
  const { papers: loaded, sidesOf } = await loadPapers(ctx, saved, { year, resolution: null });
  return sortPapers(loaded, year).map((paper) => ({ ...paper, sides: sidesOf(paper.figures) }));
};

const sortPapers = (papers: readonly LoadedPaper[], year: number): LoadedPaper[] =>
  inOrder(
    papers.map((paper) => ({
      ...paper,
      period: paper.reading.header.period ?? String(year),
      startedAt: paper.reading.startedAt,
      isAnnex: isAnnex(paper.reading),
    })),
  );

/** An adopted amendment would be the year's resolution itself. */
const findDraftAmendmentId = async ({ db }: Context, id: string): Promise<string | undefined> =>
  (await selectResolutions(db)).find(({ amendsId }) => amendsId === id)?.id;

const describeNewResolution = (
  setting: readonly LoadedPaper[],
  ownReadings: readonly Reading[],
  { year, held }: { year: number; held: ReadonlySet<string> },
): YearPapers['newResolution'] => {
  const [first, ...others] = setting.map(({ reading }) => reading);
  const listing = first && setting.find(({ reading }) => reading === findLongestList([first, ...others]));
  if (!listing) return null;
  return {
    readingId: listing.id,
    issuedOn: first.header.issuedOn ?? listing.issuedOn,
    counting: proposeCounting(listing, setting, ownReadings, { year, held }),
    plans: setting.flatMap((paper) => listPlanChoices(paper, held)),
  };
};

export const openYear = async (
  ctx: Context,
  { year: requested, readSince = '', readingId }: InputOf<typeof contract.listYearPapers>,
): Promise<OpenYear> => {
  const heads = await listPaperHeads(ctx.db);
  const newest = yearOfNewest(
    heads.filter(({ status, startedAt }) => status === 'draft' && startedAt >= readSince),
  );
  const ofReading = heads.find(({ id }) => id === readingId)?.year;
  const overview = await getOverview(ctx, { year: requested ?? ofReading ?? newest ?? undefined });
  const { year, resolution, scheme } = overview;
  const { papers: loaded, sidesOf } = await loadPapers(
    ctx,
    heads.filter((head) => head.year === year),
    { year, resolution },
  );
  const earlier = await loadYearBefore(ctx, heads, loaded, year - 1);
  const ordered = sortPapers(withoutLapsedRejections(loaded, earlier), year).map((paper) => ({
    ...paper,
    sides: sidesOf(paper.figures),
  }));
  const setting = ordered.filter(({ setsTargets, status }) => setsTargets && status === 'draft');
  const toReplace = listToReplace(ordered);
  const saved = measuredRows(overview.rows).map((row) => withoutResultOf(columnOfRow(row), toReplace));
  const isKnown = new Set(saved.map(({ id }) => id));
  const added = columnsOfPaper({ figures: setting.flatMap(({ figures }) => figures) }).filter(
    ({ id }) => !isKnown.has(id),
  );
  const columns = [...saved, ...added];
  const papers = ordered.map((paper) => withRepeatedPlans(paper, columns));
  const { questions, held } = askQuestions(papers, columns, year, earlier);
  const lines = papers.map((paper) => toLine(paper, columns, { year, held }));
  const subjects = new Set(columns.map(({ id }) => id));
  const locked = await listLockedTargetIds(ctx.db, year);
  const targetCount = overview.rows.length + added.length;
  const ownReadings = papers.flatMap(({ place, reading }) => (place ? [] : reading));
  return {
    papers,
    waiting: (paper) =>
      new Set(
        paper.figures
          .filter((figure) => sortFigure(paper, figure, { year, held, subjects }) === 'wait')
          .map(keyOf),
      ),
    view: {
      year,
      years: yearsOf(heads),
      resolution: resolution && { id: resolution.id, title: resolution.title, status: resolution.status },
      draftAmendmentId:
        resolution?.status === 'adopted' ? await findDraftAmendmentId(ctx, resolution.id) : undefined,
      newResolution: resolution ? null : describeNewResolution(setting, ownReadings, { year, held }),
      rivalResolution: await findRivalResolution(ctx, papers, { year, targetCount }),
      lateAnnexes: resolution?.status === 'adopted' ? listLateAnnexes(papers, columns) : undefined,
      ownPlace: (await getRootUnit(ctx.db)).name,
      columns: rateColumns(papers, columns, { year, held, scheme, locked }),
      targetCount,
      papers: lines,
      questions,
      ...listAdjustments(papers, resolution?.status === 'adopted' ? columns : [], year),
      total: totalOf(lines),
    },
  };
};

type Rating = { year: number; held: ReadonlySet<string>; scheme: Scheme; locked: ReadonlySet<string | null> };

const rateColumns = (
  papers: readonly LoadedPaper[],
  columns: readonly Column[],
  { year, held, scheme, locked }: Rating,
): YearPapers['columns'] => {
  const subjects = new Set(columns.map(({ id }) => id));
  const sorted = papers.flatMap((paper) =>
    [...(paper.sides ?? []), ...paper.figures].map((figure) => ({
      figure: { ...figure, issuedOn: dayOfPaper(paper), isSaved: paper.status === 'saved' },
      sort: sortFigure(paper, figure, { year, held, subjects }),
    })),
  );
  return columns.map((column) => {
    const here = sorted.filter(({ figure }) => figure.subject === column.id && figure.isOwn);
    const waits = here
      .filter(({ sort }) => sort === 'wait')
      .map(({ figure }) => extentIn(figure, year))
      .filter((extent) => extent !== 'outside');
    const isWhole = here.some(({ sort }) => sort === 'full');
    const preferred = here.find(({ figure, sort }) => sort === 'full' && isPreferredResult(column, figure));
    const open = locked.has(column.targetId) ? here.filter(({ figure }) => figure.isSaved) : here;
    const rated = preferred ? open.filter((one) => one === preferred || !one.figure.isSaved) : open;
    return rateColumn(
      column,
      rated.flatMap(({ figure, sort }) => (sort === 'part' || sort === 'full' ? [figure] : [])),
      { year, edges: scheme.edges, isWaiting: waits.includes('full') || (waits.length > 0 && !isWhole) },
    );
  });
};
