// Saves the documents of a year in one request: the resolution first, then by date. Each is saved or rejected
// separately.

import type { InputOf, OutputOf } from '../../../kernel/endpoint.ts';
import { mustGet } from '../../../kernel/must-get.ts';
import { invalidField, type Words } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { adoptResolution, adoptSignedResolution } from '../../resolutions/index.ts';
import type { Verb } from '../../slice.ts';
import type { CompoundItem, contract, SavedPaper } from '../contract.ts';
import { isAnnex, isPlan, keyOf, waitsForSavedAs } from '../rules.ts';
import { findRegistered } from './find-registered.ts';
import type { LoadedPaper } from './load-papers.ts';
import { type OpenYear, openYear } from './open-year.ts';
import { runInSavepoint } from './run-in-savepoint.ts';
import { type Committed, savePaper } from './save-paper.ts';

type Input = InputOf<typeof contract.saveYearPapers>;
type Output = OutputOf<typeof contract.saveYearPapers>;

/** The requested readings, in the order in which they are saved. */
const choose = ({ papers }: OpenYear, requested: Input['papers']) => {
  const drafts = new Map(papers.filter(({ status }) => status === 'draft').map((one) => [one.id, one]));
  const unknown = requested.findIndex(({ readingId }) => !drafts.has(readingId));
  if (unknown >= 0)
    throw invalidField(`papers.${unknown}.readingId`, 'unknown', {
      vi: 'Văn bản này không còn chờ lưu trong năm đã chọn',
      en: 'This document is no longer waiting to be saved in this year',
    });
  const revisions = new Map(requested.map((one) => [one.readingId, one.expectedRevision]));
  return [...drafts.values()].flatMap((paper) => {
    const expectedRevision = revisions.get(paper.id);
    return expectedRevision === undefined ? [] : [{ paper, expectedRevision }];
  });
};

const chooseItems = ({ view }: OpenYear, starts: Input['combine']): CompoundItem[] =>
  starts.map((start, i) => {
    const item = view.newResolution?.counting.items.find((one) => one.start === start);
    if (item) return item;
    throw invalidField(`combine.${i}`, 'unknown', {
      vi: 'Các chỉ tiêu của nghị quyết vừa thay đổi; hãy xem lại những mục cần gộp',
      en: 'The targets of the resolution have changed; look at the items to combine again',
    });
  });

const TARGETS_WAIT: Words = {
  vi: 'Có chỉ tiêu đang chờ trả lời',
  en: 'Some targets wait for an answer',
};

type Adoption = { id: string; adoptedOn: string | null; isComplete: boolean; isNew: boolean };

const adopt = async (
  ctx: Context,
  { id, adoptedOn, isComplete, isNew }: Adoption,
): Promise<Pick<Output, 'resolution' | 'notAdopted'>> => {
  const draft = { id, status: 'draft' as const };
  if (!adoptedOn) return { resolution: draft, notAdopted: null };
  if (!isComplete) return { resolution: draft, notAdopted: TARGETS_WAIT };
  // A draft that was saved earlier may no longer be what its document says, so it needs the usual approval.
  const adoptDraft = isNew ? adoptSignedResolution : adoptResolution;
  const adopted = await runInSavepoint(ctx, (inner) => adoptDraft(inner, { id, adoptedOn }));
  return 'done' in adopted
    ? { resolution: { id, status: 'adopted' }, notAdopted: null }
    : { resolution: draft, notAdopted: adopted.problem.detail };
};

const toSaved = (
  { id, title, figures }: LoadedPaper,
  counts: { targets: number; figures: number },
  committed: Committed,
): SavedPaper => ({
  readingId: id,
  title,
  documentId: committed.documentId,
  problem: null,
  ...counts,
  errors: committed.errors.map(({ factId, message }) => ({
    name: figures.find(({ fact }) => fact.id === factId)?.fact.indicator ?? '',
    message,
  })),
  ...(committed.redated && {
    redated: committed.values
      .filter(({ factId }) => committed.redated?.includes(factId))
      .map(({ name }) => name),
  }),
});

const hasWaitingPlan = (year: OpenYear, paper: LoadedPaper): boolean => {
  const waiting = year.waiting(paper);
  return paper.figures.some((one) => isPlan(one) && waiting.has(keyOf(one)));
};

/** `partOf`: the document into which this request has saved a file with targets. */
const findDestination = async (ctx: Context, paper: LoadedPaper, partOf: string | null) => {
  if (paper.setsTargets && partOf && !paper.registered) return { documentId: partOf };
  // A document that this request has just saved can have the same number.
  const registered = await findRegistered(ctx, paper.reading);
  const isSavedWithIt = registered && paper.registered?.savedAs === undefined && isAnnex(paper.reading);
  return isSavedWithIt ? { documentId: registered.documentId } : registered;
};

export const saveYearPapers: Verb<typeof contract.saveYearPapers> = async (ctx, input: Input) => {
  const year = await openYear(ctx, { year: input.year });
  const lines = new Map(year.view.papers.map((line) => [line.readingId, line]));
  const saved: SavedPaper[] = [];
  const chosen = choose(year, input.papers);
  const combined = chooseItems(year, input.combine);
  const parts = year.papers.filter(({ setsTargets, status }) => setsTargets && status === 'draft');
  const savedParts: Committed[] = [];
  const getResolutionId = () => year.view.resolution?.id ?? savedParts[0]?.resolutionId ?? null;
  let outcome: Pick<Output, 'resolution' | 'notAdopted'> = { resolution: null, notAdopted: null };
  let held = 0;
  for (const [i, { paper, expectedRevision }] of chosen.entries()) {
    const { counts } = mustGet(lines, paper.id);
    const waiting = year.waiting(paper);
    const figures = counts.part + counts.full + counts.other;
    const registered = await findDestination(ctx, paper, savedParts[0]?.documentId ?? null);
    if (waitsForSavedAs({ registered })) {
      held += figures + counts.targets;
      continue;
    }
    // All figures still wait for an answer.
    if (paper.figures.length > 0 && waiting.size === paper.figures.length) continue;
    // A document without a date is as new as the time it was saved, so no two may have the same.
    const now = new Date(Date.parse(ctx.now) + i).toISOString();
    const attempted = await runInSavepoint({ ...ctx, now }, (inner) =>
      savePaper(inner, paper, {
        year: input.year,
        expectedRevision,
        waiting,
        combined: paper.id === year.view.newResolution?.readingId ? combined : [],
        registered,
        resolutionId: getResolutionId(),
      }),
    );
    await ctx.reportProgress(i + 1, chosen.length);
    if ('problem' in attempted) {
      const { problem } = attempted;
      const reason = problem.fields[0]?.message ?? problem.detail;
      const { id, title } = paper;
      saved.push({
        readingId: id,
        title,
        documentId: null,
        problem: reason,
        targets: 0,
        figures: 0,
        errors: [],
      });
      continue;
    }
    const { done } = attempted;
    saved.push(toSaved(paper, { targets: done.targets, figures }, done));
    if (!paper.setsTargets) continue;
    savedParts.push(done);
    const id = getResolutionId();
    if (!id) continue;
    outcome = await adopt(ctx, {
      id,
      adoptedOn: input.adoptedOn ?? null,
      isComplete: savedParts.length === parts.length && !parts.some((one) => hasWaitingPlan(year, one)),
      isNew: !year.view.resolution,
    });
  }
  const sum = (of: 'targets' | 'figures') => saved.reduce((total, one) => total + one[of], 0);
  return {
    ...outcome,
    papers: saved,
    targets: sum('targets'),
    figures: sum('figures'),
    waiting: chosen.reduce((total, { paper }) => total + mustGet(lines, paper.id).counts.waiting, held),
  };
};
