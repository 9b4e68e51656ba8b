// Drafts of tasks from a document or a conference. Taken from the reviewed reading, else from the document's text;
// the task groups of a resolution are used when neither contains an assignment.
import { type NotNull, sql } from 'kysely';
import { localDay, upperFirst } from '../../../kernel/format.ts';
import { daysOf, parsePeriod } from '../../../kernel/period.ts';
import { notFound } from '../../../kernel/problem.ts';
import { readFacts } from '../../../prose/read/index.ts';
import type { Context } from '../../../store/context.ts';
import { visibleItem } from '../../conferences/index.ts';
import { getDocumentRef, listFileTexts, readerOf, SEES_ALL } from '../../documents/index.ts';
import { selectUnits } from '../../people/index.ts';
import { listTaskFacts } from '../../readings/index.ts';
import { getResolutionHead, type ResolutionHead } from '../../resolutions/index.ts';
import type { TaskDraft } from '../contract.ts';
import { findClauses, guessUnits, unitsOfKinds } from '../rules.ts';

/** Parsing blocks the event loop; longer documents need a reading first. */
const MAX_TEXT = 40_000;
const MAX_CLAUSES = 100;

type DraftSource = {
  origin: string;
  title: string;
  quote: string;
  lead?: string | null;
  contributors?: readonly string[];
  due?: string | null;
  product?: string | null;
  taskGroupId?: string;
  links?: TaskDraft['links'];
};
type Drafts = { source: string; documentId: string | null; decidedOn: string | null; drafts: TaskDraft[] };

export const dayOf = (due: string | null | undefined): string | null => {
  if (!due) return null;
  if (/^\d{4}-\d\d-\d\d$/.test(due)) return due;
  const period = parsePeriod(due);
  return period && daysOf(period).to;
};

/** Tasks by the clause they were created from. */
const listMade = async ({ db }: Context, origins: readonly string[]) => {
  if (!origins.length) return new Map<string, TaskDraft['made']>();
  const rows = await db
    .selectFrom('task')
    .select(['id', 'code', 'origin'])
    .where('origin', 'in', origins)
    .where('state', '<>', 'cancelled')
    .orderBy('code')
    .$narrowType<{ origin: NotNull }>()
    .execute();
  return Map.groupBy(rows, (row) => row.origin);
};

export const toDrafts = async (ctx: Context, sources: readonly DraftSource[]): Promise<TaskDraft[]> => {
  const units = await selectUnits(ctx.db, localDay(ctx.now));
  const made = await listMade(
    ctx,
    sources.map((one) => one.origin),
  );
  return sources.map((one) => {
    const named = one.lead ? guessUnits(one.lead, units) : [];
    // Without a separate lead phrase the conclusion may mention places that have nothing to do.
    const meant = one.lead && one.lead !== one.quote ? unitsOfKinds(one.lead, units) : [];
    const leads = [...new Set([...named, ...meant])];
    const contributors = guessUnits((one.contributors ?? []).join('; '), units);
    return {
      origin: one.origin,
      title: upperFirst(one.title),
      quote: one.quote,
      leadText: one.lead && one.lead !== one.quote ? one.lead : null,
      leadUnitIds: leads,
      contributorIds: contributors.filter((id) => !leads.includes(id)),
      deadline: dayOf(one.due),
      product: one.product ?? null,
      taskGroupId: one.taskGroupId ?? null,
      links: one.links ?? [],
      made: (made.get(one.origin) ?? []).map(({ id, code }) => ({ id, code })),
    };
  });
};

const textOf = async ({ db }: Context, documentId: string): Promise<string> =>
  (await listFileTexts(db, documentId))
    .filter((file) => file.isCurrent)
    .map((file) => file.text)
    .join('\n\n');

const readText = (text: string, documentId: string): DraftSource[] =>
  text.length > MAX_TEXT
    ? []
    : readFacts(text).tasks.map((task) => ({
        ...task,
        origin: `document:${documentId}:${task.start}`,
        quote: text.slice(task.start, task.end).trim(),
      }));

const squash = (text: string): string => text.replace(/\s+/gu, ' ');

/**
 * Adds clauses that assign work to units of the register and were not recognised as tasks, in the order of the text.
 */
const withClauses = async (
  ctx: Context,
  documentId: string,
  text: string,
  found: readonly DraftSource[],
): Promise<DraftSource[]> => {
  const quotes = squash(found.map((one) => one.quote).join('\n'));
  const clauses = findClauses(text, await selectUnits(ctx.db, localDay(ctx.now)))
    .filter((clause) => !quotes.includes(squash(clause.work)))
    .slice(0, MAX_CLAUSES)
    .map(({ start, quote, lead, work }) => {
      // Rephrased in the form the parser knows, so that deadline and contributors are found in the same way.
      const task = readFacts(`${lead} chủ trì ${work}.`).tasks[0];
      return { ...task, origin: `document:${documentId}:${start}`, title: task?.title ?? work, quote, lead };
    });
  const placeOf = ({ quote }: DraftSource) => {
    const at = text.indexOf(quote.slice(0, 40));
    return at < 0 ? text.length : at;
  };
  return [...found, ...clauses].toSorted((a, b) => placeOf(a) - placeOf(b));
};

/** An amendment copies the task groups of the version before it, although its own document does not state them. */
const IS_COPIED = sql<boolean>`exists (
  select from task_group o where o.resolution_id = r.amends_id and o.title = g.title and o.text is not distinct from g.text)`;

const listGroups = async (
  { db }: Context,
  of: { documentId: string } | { resolutionId: string },
): Promise<DraftSource[]> =>
  (
    await db
      .selectFrom('task_group as g')
      .innerJoin('resolution as r', 'r.id', 'g.resolution_id')
      .select(['g.id', 'g.title', 'g.text', 'g.no'])
      .where((e) =>
        'documentId' in of
          ? e('r.document_id', '=', of.documentId).and(e.not(IS_COPIED))
          : e('r.id', '=', of.resolutionId),
      )
      .where('r.status', '=', 'adopted')
      .orderBy('g.no')
      .execute()
  ).map((group) => ({
    origin: `group:${group.id}`,
    title: group.title,
    quote: group.text ?? group.title,
    taskGroupId: group.id,
  }));

export const draftsOfDocument = async (ctx: Context, documentId: string): Promise<Drafts> => {
  const document = await getDocumentRef(ctx.db, ctx.actor ? readerOf(ctx) : SEES_ALL, documentId);
  const { issued_on: decidedOn } = await ctx.db
    .selectFrom('document')
    .select('issued_on')
    .where('id', '=', documentId)
    .executeTakeFirstOrThrow();
  const reviewed = (await listTaskFacts(ctx.db, documentId)).map((fact) => ({
    ...fact,
    origin: `reading:${fact.readingId}:${fact.id}`,
    quote: fact.text,
  }));
  const text = await textOf(ctx, documentId);
  const found = reviewed.length ? reviewed : readText(text, documentId);
  return {
    source: [document.symbol, document.title].filter(Boolean).join(' – '),
    documentId,
    decidedOn,
    drafts: await toDrafts(ctx, [
      ...(await withClauses(ctx, documentId, text, found)),
      ...(await listGroups(ctx, { documentId })),
    ]),
  };
};

/** The document of the latest version that changed the task groups. */
const findDocumentOfGroups = async (ctx: Context, head: ResolutionHead): Promise<string | null> => {
  const changed = await ctx.db
    .selectFrom('task_group as g')
    .innerJoin('resolution as r', 'r.id', 'g.resolution_id')
    .select('g.id')
    .where('r.id', '=', head.id)
    .where((e) => e.not(IS_COPIED))
    .executeTakeFirst();
  if (changed || !head.amendsId) return head.document?.id ?? null;
  return findDocumentOfGroups(ctx, await getResolutionHead(ctx.db, head.amendsId));
};

/** One draft for each task group; a task of the group counts as made from it, whatever clause it came from. */
export const draftsOfResolution = async (ctx: Context, resolutionId: string): Promise<Drafts> => {
  const head = await getResolutionHead(ctx.db, resolutionId);
  const drafts = await toDrafts(ctx, await listGroups(ctx, { resolutionId }));
  const groupIds = drafts.flatMap(({ taskGroupId }) => taskGroupId ?? []);
  const tasks = groupIds.length
    ? await ctx.db
        .selectFrom('task')
        .select(['id', 'code', 'task_group_id'])
        .where('task_group_id', 'in', groupIds)
        .where('state', '<>', 'cancelled')
        .orderBy('code')
        .execute()
    : [];
  return {
    source: head.title,
    documentId: await findDocumentOfGroups(ctx, head),
    decidedOn: head.adoptedOn,
    drafts: drafts.map((draft) => ({
      ...draft,
      made: tasks
        .filter((task) => task.task_group_id === draft.taskGroupId)
        .map(({ id, code }) => ({ id, code })),
    })),
  };
};

export const draftsOfConference = async (ctx: Context, conferenceId: string): Promise<Drafts> => {
  const conference = await ctx.db
    .selectFrom('conference')
    .select(['title', 'closed_at', 'opened_at'])
    .where('id', '=', conferenceId)
    .executeTakeFirst();
  if (!conference) throw notFound({ vi: 'hội nghị này', en: 'conference' });
  const conclusions = await ctx.db
    .selectFrom('conclusion as c')
    .innerJoin('agenda_item as a', 'a.id', 'c.agenda_item_id')
    .select(['c.id', 'c.text', 'c.recorded_at', 'a.id as item_id'])
    .where('a.conference_id', '=', conferenceId)
    .where(visibleItem(ctx))
    .orderBy('a.ordinal')
    .orderBy('c.recorded_at')
    .execute();
  const sources = conclusions.map(({ id, text, item_id: itemId }) => {
    const read = readFacts(text, { isOrder: true }).tasks[0];
    return {
      ...read,
      origin: `conclusion:${id}`,
      title: read?.title ?? text,
      quote: text,
      // Few conclusions name a lead unit in the usual form, so the whole text is searched for unit names.
      lead: read?.lead ?? text,
      links: [{ kind: 'agenda_item' as const, id: itemId }],
    };
  });
  const decidedAt = conclusions.at(-1)?.recorded_at ?? conference.closed_at ?? conference.opened_at;
  return {
    source: `Kết luận ${conference.title}`,
    documentId: null,
    decidedOn: decidedAt && localDay(decidedAt),
    drafts: await toDrafts(ctx, sources),
  };
};
