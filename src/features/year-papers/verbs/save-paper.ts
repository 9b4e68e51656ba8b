// Saves one reading like its review does, except that facts that wait for an answer are moved to a new reading.
import { ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { commitReading, firstSaveForm, saveDecisions, toCommit } from '../../readings/index.ts';
import {
  combineTargets,
  deleteResolution,
  getResolution,
  removeTarget,
  shareTarget,
  type Target,
  withParts,
} from '../../resolutions/index.ts';
import type { CompoundItem, Registered } from '../contract.ts';
import { continueReading } from '../queries.ts';
import { isApart, isPlan, isSameLevel, keyOf } from '../rules.ts';
import type { LoadedPaper } from './load-papers.ts';

type Decisions = Parameters<typeof saveDecisions>[1]['decisions'];
type Options = {
  year: number;
  expectedRevision: number;
  /** Keys of figures that wait for an answer. */
  waiting: ReadonlySet<string>;
  /** The draft resolution to which the targets are added; null: the document creates its own. */
  resolutionId: string | null;
  combined: readonly CompoundItem[];
  registered: Pick<Registered, 'documentId' | 'savedAs'> | undefined;
};
export type Committed = Awaited<ReturnType<typeof commitReading>>;

const decisionsFor = (paper: LoadedPaper, { waiting }: Options): Decisions => {
  const lapsed = Object.entries(paper.states)
    .filter(([factId]) => paper.lapsed?.includes(factId))
    .map(([factId, state]) => ({ factId, state }));
  const figures = paper.figures
    .filter((figure) => waiting.has(keyOf(figure)))
    .map(({ fact, state }) => ({
      factId: fact.id,
      state: { ...state, status: 'left_out' as const, notChosen: null },
    }));
  const repeated = paper.figures
    .filter((figure) => figure.repeatsPlan && !waiting.has(keyOf(figure)))
    .map((figure) => ({ factId: figure.fact.id, state: { ...figure.state, status: 'accepted' as const } }));
  // Findings that do not affect figures stay open, and their facts are saved.
  const open = paper.reading.findings
    .filter(({ id }) => !paper.states[id]?.answer && !paper.findings.some((one) => one.id === id))
    .map(({ id }) => ({ factId: id, state: { status: 'open' as const, answer: 'left_open' as const } }));
  return [...lapsed, ...figures, ...repeated, ...open];
};

const changedMeanwhile = () =>
  ruleBroken('reading_changed', {
    vi: 'Người khác vừa sửa văn bản này; hãy xem lại rồi lưu',
    en: 'Somebody else just changed this document; look at it again, then save',
  });

const OTHER_LEVEL = {
  vi: 'Nghị quyết đã có chỉ tiêu này với mức khác, và giữ mức đó; nếu sai, hãy sửa ở trang nghị quyết',
  en: 'The resolution has this target with another level, and keeps it; if that is wrong, correct it there',
};

const cellOf = ({ indicator, unit, period }: Pick<Target, 'indicator' | 'unit' | 'period'>): string =>
  [indicator?.id, unit?.id, period].join();

/** Removes from a draft the targets that resolution `to` has already. Returns errors for those with another level. */
const removeRepeated = async (ctx: Context, { figures }: LoadedPaper, from: string, to: string) => {
  const held = new Map(
    withParts((await getResolution(ctx, { id: to })).targets).map((one) => [cellOf(one), one]),
  );
  const errors: Committed['errors'] = [];
  for (const target of (await getResolution(ctx, { id: from })).targets) {
    const known = held.get(cellOf(target));
    if (!known) continue;
    await removeTarget(ctx, { id: from, targetId: target.id });
    if (target.baselines.some((a) => known.baselines.some((b) => isSameLevel(a, b)))) continue;
    const stated = figures.find(({ fact }) => fact.start === target.baselines[0]?.source?.start);
    errors.push({ factId: stated?.fact.id ?? '', message: OTHER_LEVEL });
  }
  return errors;
};

/** Moves the targets of a draft to the resolution to which they belong. */
const moveTargets = async (ctx: Context, from: string, to: string): Promise<void> => {
  const { targets } = await getResolution(ctx, { id: from });
  for (const { id: targetId } of targets) await shareTarget(ctx, { id: to, targetId });
  await deleteResolution(ctx, { id: from });
};

/** Returns the number of targets that the draft then has. */
const combineItems = async (ctx: Context, id: string, items: readonly CompoundItem[]): Promise<number> => {
  const { targets } = await getResolution(ctx, { id });
  for (const { title, start, end } of items) {
    const isInItem = (at: number) => start <= at && at < end;
    const targetIds = targets
      .filter(({ baselines }) => baselines.some(({ source }) => isInItem(source?.start ?? -1)))
      .map((target) => target.id);
    if (targetIds.length > 1) await combineTargets(ctx, { id, title, targetIds });
  }
  return (await getResolution(ctx, { id })).targets.length;
};

export const savePaper = async (ctx: Context, paper: LoadedPaper, options: Options): Promise<Committed> => {
  const { reading, id } = paper;
  if (reading.revision !== options.expectedRevision) throw changedMeanwhile();
  const decisions = decisionsFor(paper, options);
  const { revision } = decisions.length
    ? await saveDecisions(ctx, { id, since: reading.revision, decisions })
    : reading;
  const targetPeriod = paper.figures.find((one) => isPlan(one) && !isApart(one))?.period.code ?? null;
  const form = firstSaveForm(reading, { targetPeriod, thisYear: String(options.year) });
  const { documentId, savedAs = null } = options.registered ?? {};
  const into = documentId ? { isRegistered: true, documentId, savedAs } : {};
  const committed = await commitReading(
    ctx,
    toCommit(id, revision, { ...form, ...into, makesResolution: paper.setsTargets }),
  );
  const { resolutionId, combined } = options;
  const repeated =
    committed.resolutionId && resolutionId
      ? await removeRepeated(ctx, paper, committed.resolutionId, resolutionId)
      : [];
  const targets = committed.resolutionId ? await combineItems(ctx, committed.resolutionId, combined) : 0;
  if (committed.resolutionId && resolutionId) await moveTargets(ctx, committed.resolutionId, resolutionId);
  const factIds = paper.figures.filter((one) => options.waiting.has(keyOf(one))).map(({ fact }) => fact.id);
  if (factIds.length)
    await continueReading(ctx, { readingId: id, documentId: committed.documentId, factIds });
  return {
    ...committed,
    errors: [...committed.errors, ...repeated],
    targets,
    resolutionId: resolutionId ? null : committed.resolutionId,
  };
};
