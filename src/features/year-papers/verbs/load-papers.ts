// Loads the readings of a year as documents, with the subjects of their figures.
import { typeName } from '../../../kernel/document-types.ts';
import { mustGet } from '../../../kernel/must-get.ts';
import { getPeriod, parsePeriod } from '../../../kernel/period.ts';
import type { Context } from '../../../store/context.ts';
import { type DocumentFigure, listFigures } from '../../document-figures/index.ts';
import { SEES_ALL } from '../../documents/index.ts';
import { listAllUnits } from '../../indicators/index.ts';
import {
  GOOD_SUGGESTION,
  getHomeUnit,
  getStoredReading,
  getWholeReading,
  groupByFrame,
  isCertainLink,
  isNotChosen,
  listDecisions,
  listFacts,
  listReplaced,
  listSideFigures,
  listStillUnread,
  makeSuggester,
  matchMeasures,
  periodOfFact,
  placeOfPaper,
  type Suggested,
  unitOfFigure,
  wantedOf,
} from '../../readings/index.ts';
import { getFirstVersionId } from '../../resolutions/index.ts';
import type { Registered } from '../contract.ts';
import { getBodyKind, type PaperHead } from '../queries.ts';
import {
  decidesFigures,
  type Figure,
  findMainFrame,
  findSetting,
  findVersion,
  isAnnex,
  isPlan,
  isPossibleTarget,
  isUndated,
  keyOf,
  listAdded,
  listOfVersion,
  listParts,
  listToReplace,
  type Paper,
  type Reading,
  withCorrections,
} from '../rules.ts';
import { findRegistered } from './find-registered.ts';
import { matchTargets, type NewTarget } from './match-targets.ts';

export type LoadedPaper = Paper & { reading: Reading };
type TargetMatcher = ReturnType<typeof matchTargets>;
type Opened = Reading & { numbered: Registered | undefined };
type Unit = { id: string; name: string };

/** The indicator selected by the user or suggested; for a target also the one that will be created for it. */
const proposedFor = ({ suggestions }: Reading, { fact, state }: Figure, isNewToo: boolean): string | null => {
  if (state.link?.to === 'indicator') return state.link.indicatorId;
  const best = suggestions[fact.id]?.find(({ why }) => isNewToo || why !== 'new');
  // A figure that contradicts its indicator's result is compared with it in a question.
  return best && (best.score >= GOOD_SUGGESTION || best.differsFrom) ? best.indicatorId : null;
};

const guessesOf = (found: readonly Pick<Suggested, 'id' | 'probability'>[]) =>
  found.flatMap(({ id, probability }) => (probability ? [{ subject: id, probability }] : []));

/** Matches the figures of one document as saving does. `match`: suggests among the targets that are not saved yet. */
const withSubjects = (reading: Reading, figures: readonly Figure[], match: TargetMatcher): Figure[] => {
  const measures = figures.map((figure) => {
    const { fact, state, isOwn, period } = figure;
    const saved = (reading.suggestions[fact.id] ?? []).map((one) => ({ ...one, id: one.indicatorId }));
    const targets = match(wantedOf(fact));
    const best = [saved.find(({ why }) => why !== 'new'), targets[0]].find(
      (one) => one && one.score >= GOOD_SUGGESTION,
    );
    const whose = { unitId: isOwn ? '' : (state.unitId ?? fact.place ?? null) };
    return { figure, fact, state, whose, period: period.code, saved, targets, best };
  });
  const rivals = measures.filter(({ state }) => state.status !== 'left_out' || isNotChosen(state));
  const matches = matchMeasures(rivals, ({ best }) => best && { ...best, indicatorId: best.id });
  const beaten = new Set(rivals.filter((one) => one.best && !one.state.link && !matches.has(one)));
  return measures.map((one) => ({
    ...one.figure,
    subject:
      matches.get(one) ??
      (beaten.has(one) ? null : (proposedFor(reading, one.figure, false) ?? one.best?.id ?? null)),
    guesses: guessesOf([...one.saved, ...one.targets]),
    isDisputed: one.saved[0]?.differsFrom !== undefined,
  }));
};

const targetOf = (reading: Reading, figure: Figure): string | null =>
  figure.fact.isInTasks ? null : proposedFor(reading, figure, true);

/** "về nhiệm vụ năm 2026" continues the name of the document's type. */
const wholeTitle = ({ type, title }: Reading['header']): string =>
  type !== 'khac' && /^(?:\p{Ll}|Về )/u.test(title)
    ? `${typeName(type)} ${title.replace(/^Về/, 'về')}`
    : title;

const listStoredByDocument = async (ctx: Context, readings: readonly Reading[]) => {
  const documentIds = readings.flatMap(({ documentId }) => documentId ?? []);
  const stored = await listFigures(ctx.db, SEES_ALL, { documentIds, withWithdrawn: true });
  return Map.groupBy(stored, ({ source }): string | null => source.documentId);
};

/** Gives the figures of a saved document their subjects and later corrections, as stored. */
const asStored = (read: readonly Figure[], stored: readonly DocumentFigure[], rootId: string): Figure[] => {
  const own = stored.filter(({ addedAt }) => addedAt === null);
  const storedAt = Map.groupBy(own, ({ source }) => source.start);
  // The cells of a table share the position of their row, and can have different subjects.
  const subjectOf = ({ fact, period }: Figure): string | null => {
    const here = storedAt.get(fact.start) ?? [];
    const cell = here.find(
      (one) => one.kind === fact.measureKind && one.period === period.code && one.name === fact.indicator,
    );
    return (cell ?? here.at(-1))?.subjectId ?? null;
  };
  // A figure that waited for an answer belongs to the reading that saved it later.
  const figures = read.map((one) =>
    one.state.status === 'left_out' ? one : { ...one, subject: subjectOf(one) },
  );
  return withCorrections(figures, own, rootId);
};

/** The side figures of a document that belong, or may belong, to an indicator or to a target that is not saved yet. */
const openSides = async (ctx: Context, match: TargetMatcher) => {
  const suggest = await makeSuggester(ctx.db, []);
  return (figures: readonly Figure[]): Figure[] => {
    const own = figures.filter(({ isOwn }) => isOwn);
    const sides = listSideFigures(own.map(({ fact }) => fact));
    return own.flatMap((figure) =>
      (sides.get(figure.fact) ?? []).flatMap((fact) => {
        const wanted = wantedOf(fact);
        const saved = suggest(wanted).map((one) => ({ ...one, id: one.indicatorId }));
        const found = [saved[0], match(wanted)[0]]
          .filter((one) => one !== undefined)
          .filter(({ id }) => id !== figure.subject || !figure.fact.value);
        const { side } = figure.state;
        const subject = side?.form === fact.form ? side.indicatorId : (found.find(isCertainLink)?.id ?? null);
        const guesses = guessesOf(found);
        return subject || guesses.length ? [{ ...figure, fact, form: fact.form, subject, guesses }] : [];
      }),
    );
  };
};

const figuresOf = (reading: Reading, root: Unit, units: readonly Unit[], year: number): Figure[] => {
  const states = Object.fromEntries(reading.decisions.map(({ factId, state }) => [factId, state]));
  const read = new Map(reading.facts.flatMap((fact) => (fact.kind === 'measure' ? [[fact.id, fact]] : [])));
  const { header } = reading;
  const usual = header.period ?? header.issuedOn?.slice(0, 4) ?? String(year);
  return listFacts({ facts: reading.facts, states }).flatMap((fact) => {
    if (fact.kind !== 'measure') return [];
    const state = states[fact.id] ?? { status: 'open' as const };
    const named = unitOfFigure(fact.place ?? placeOfPaper(header, units), root, units).unitId;
    return [
      {
        readingId: reading.id,
        fact,
        read: read.get(fact.id) ?? fact,
        state,
        subject: null,
        isOwn: (state.unitId ?? named) === root.id,
        namesOwnPlace: Boolean(fact.place) && named !== null,
        period: parsePeriod(periodOfFact(fact, usual)) ?? getPeriod(usual),
      },
    ];
  });
};

/** Saved documents need no suggestions, for which the whole catalogue would be loaded. */
const openReading = async (ctx: Context, { id, status }: PaperHead): Promise<Reading> => {
  if (status === 'draft') return (await getWholeReading(ctx, { id })) as Reading;
  const { head, text, notes, extracted, result } = await getStoredReading(ctx.db, id);
  const decisions = await listDecisions(ctx.db, id);
  const { facts, findings, header } = extracted as Pick<Reading, 'facts' | 'findings' | 'header'>;
  const shown = { suggestions: {}, registered: {}, computedCounts: [] };
  return { ...head, ...shown, text, notes, facts, nextFact: null, findings, header, decisions, result };
};

/** Leaves out the waiting part of a document that a new version will replace, which saving discards. */
const openReadings = async (ctx: Context, heads: readonly PaperHead[]) => {
  const opened: Opened[] = [];
  for (const head of heads) {
    const reading = await openReading(ctx, head);
    opened.push({ ...reading, numbered: await findRegistered(ctx, reading) });
  }
  const toReplace = listToReplace(opened.map(({ numbered }) => ({ registered: numbered })));
  const readings = opened.filter(
    ({ status, documentId }) => status === 'saved' || !toReplace.has(documentId),
  );
  const replaced = await listReplaced(
    ctx.db,
    readings.flatMap(({ documentId }) => documentId ?? []),
  );
  return { readings, toReplace, replaced };
};

type Known = { year: number; resolution: { id: string; status: 'draft' | 'adopted' } | null };

/**
 * The files of the saved resolution. While it is a draft, also those with more of its targets: the part that waited for
 * an answer, or an annex or text that arrived later.
 */
const listSavedParts = (
  readings: readonly Opened[],
  setting: Reading | undefined,
  isDraft: boolean,
): Reading[] => {
  if (!setting) return [];
  const joins = ({ numbered, ...reading }: Opened) =>
    numbered?.documentId === setting.documentId &&
    numbered.savedAs !== 'version' &&
    (isAnnex(reading) || isAnnex(setting));
  const files = readings.filter(
    (one) => (one.status === 'saved' || isDraft) && (one.documentId === setting.documentId || joins(one)),
  );
  return [...new Set([setting, ...listParts(files)])];
};

/** The subjects of the plans of the files that set the targets. As in saving, each file can repeat those before it. */
const listNewTargets = (
  parts: readonly Reading[],
  figures: ReadonlyMap<string, Figure[]>,
  ownPlace: string,
) => {
  const subjects = new Map<string, string | null>();
  const targets: NewTarget[] = [];
  for (const reading of parts.filter(({ status }) => status === 'draft')) {
    const plans = mustGet(figures, reading.id).filter(isPlan);
    const earlier = new Set<string | null>(targets.map(({ subject }) => subject));
    const matched = earlier.size ? withSubjects(reading, plans, matchTargets(targets, ownPlace)) : plans;
    for (const figure of matched) {
      const isRepeat = !figure.fact.isInTasks && earlier.has(figure.subject);
      const subject = isRepeat ? figure.subject : targetOf(reading, figure);
      subjects.set(keyOf(figure), subject);
      if (subject && !isRepeat) targets.push({ subject, wanted: wantedOf(figure.fact) });
    }
  }
  return { subjects, targets };
};

type SideFinder = Awaited<ReturnType<typeof openSides>>;

/** The documents have no `sides` yet: those follow from the states, which the caller may still change. */
export const loadPapers = async (
  ctx: Context,
  heads: readonly PaperHead[],
  known: Known,
): Promise<{ papers: LoadedPaper[]; sidesOf: SideFinder }> => {
  const root = await getHomeUnit(ctx);
  const units = await listAllUnits(ctx.db);
  const { readings, toReplace, replaced } = await openReadings(ctx, heads);
  const figures = new Map(
    readings.map((reading) => [reading.id, figuresOf(reading, root, units, known.year)]),
  );
  const { resolution } = known;
  const otherPlaceOf = ({ header }: Reading) => unitOfFigure(placeOfPaper(header, units), root, units).place;
  const firstVersionId = resolution && (await getFirstVersionId(ctx.db, resolution.id));
  const setting = readings.find(({ result }) => resolution && result?.resolutionId === firstVersionId);
  const body = { kind: await getBodyKind(ctx), isElsewhere: (one: Reading) => otherPlaceOf(one) !== null };
  const files: readonly Reading[] = resolution
    ? listSavedParts(readings, setting, resolution.status === 'draft')
    : (findSetting(readings, known.year, body) ?? []);
  const setsTargets = (reading: Reading) => files.includes(reading);
  const { subjects, targets } = listNewTargets(files, figures, root.name);
  const match = matchTargets(targets, root.name);
  const storedByDocument = await listStoredByDocument(ctx, readings);
  const fileIds = new Map(heads.map(({ id, fileId }) => [id, fileId]));
  const proposeSubjects = (reading: Reading, read: readonly Figure[]): Figure[] =>
    withSubjects(reading, read, match).map((figure) =>
      setsTargets(reading) && isPlan(figure)
        ? { ...figure, subject: subjects.get(keyOf(figure)) ?? null, guesses: [], isDisputed: false }
        : figure,
    );
  const papers = readings.map((reading): LoadedPaper => {
    const read = mustGet(figures, reading.id).filter((one) => setsTargets(reading) || !isPossibleTarget(one));
    const ofDocument = storedByDocument.get(reading.documentId) ?? [];
    const version = findVersion(reading.id, replaced);
    const stored = listOfVersion(ofDocument, version, replaced);
    // A document that was saved in parts has several readings.
    const parts = readings.filter(
      (one) =>
        one.status === 'saved' &&
        one.documentId === reading.documentId &&
        findVersion(one.id, replaced) === version,
    );
    const firstOfText = parts.find(({ text }) => text === reading.text) ?? reading;
    const added = reading === parts[0] ? listAdded(reading.id, stored, root.id) : [];
    const own = toReplace.has(reading.documentId)
      ? []
      : reading.status === 'saved'
        ? [...asStored(read, stored, root.id), ...added]
        : proposeSubjects(reading, read);
    const { id, header, fileName, revision, documentId, text } = reading;
    const states = Object.fromEntries(reading.decisions.map(({ factId, state }) => [factId, state]));
    const [main] = reading.status === 'draft' ? groupByFrame({ ...reading, states }, { root, units }) : [];
    return {
      id,
      title: wholeTitle(header),
      fileId: mustGet(fileIds, id),
      fileName,
      issuedOn: header.issuedOn,
      writtenBy: header.writtenBy,
      status: reading.status === 'saved' ? 'saved' : 'draft',
      revision,
      documentId,
      registered: reading.numbered,
      setsTargets: setsTargets(reading),
      part: setsTargets(reading) ? files.indexOf(reading) : undefined,
      correctsTargets: setsTargets(reading) && version !== findVersion(setting?.id ?? id, replaced),
      isUndated: isUndated(header),
      place: otherPlaceOf(reading),
      frame: main && { period: main.period, isPlan: main.isPlan, place: main.place },
      savedFrame: main && findMainFrame(stored, root.id),
      isWithdrawn:
        reading.status === 'saved' &&
        ofDocument.length > 0 &&
        ofDocument.every(({ withdrawnAt }) => withdrawnAt !== null),
      notes: reading.status === 'draft' ? reading.notes : [],
      unread:
        !version && reading === firstOfText ? listStillUnread({ ...reading, states }, stored).length : 0,
      rootUnitId: root.id,
      text,
      figures: own,
      findings: reading.findings.filter((finding) => decidesFigures(finding, own)),
      unreadNotes: reading.findings.filter(({ note }) => note !== undefined),
      states,
      reading,
    };
  });
  return { papers, sidesOf: await openSides(ctx, match) };
};
