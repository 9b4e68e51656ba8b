// Saves a reviewed document in one transaction: valid facts are stored, and errors returned for the others.

import { invalidField } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { json } from '../../../store/json.ts';
import { findUnits, listAllUnits } from '../../indicators/index.ts';
import type { Verb } from '../../slice.ts';
import type { CommitResult, contract, FactState, ReviewFact } from '../contract.ts';
import { isPlanned } from '../proposals.ts';
import { getHomeUnit } from '../queries/home.ts';
import {
  advanceDraft,
  getStoredReading,
  listDecisions,
  readingChanged,
  type StoredReading,
} from '../queries/readings.ts';
import { refuseUnread } from '../queries/scans.ts';
import { allFindings, findCited } from '../register-findings.ts';
import {
  asTargets,
  isDoubtful,
  isIncluded,
  isNotChosen,
  learnedNames,
  listFacts,
  measuredName,
  periodOfFact,
  placeOfPaper,
  startReview,
  stateOf,
  unitOfFigure,
  type Whose,
  wantedOf,
} from '../rules.ts';
import { settleScan } from '../scans/notify-of-scan.ts';
import { registerPaper, relateCited } from './commit/document.ts';
import { earlierValues } from './commit/earlier.ts';
import { findSubjectsOfNotChosen, keepFigures } from './commit/figures.ts';
import { learnLinks } from './commit/learn-links.ts';
import { makeOwnerFinder } from './commit/owners.ts';
import { chooseValues } from './commit/precedence.ts';
import { replaceVersion } from './commit/replace-version.ts';
import { adoptDrafted, draftResolution } from './commit/resolution.ts';
import { listSides, sideValues } from './commit/side-values.ts';
import {
  aimOf,
  type Decided,
  findSubjects,
  followRepeated,
  isLinked,
  type Linked,
} from './commit/subjects.ts';
import { storeValues } from './commit/values.ts';
import { dateBySize } from './commit/year-sized.ts';
import { linkToTargets } from './saved/link-to-targets.ts';

type Included = { fact: ReviewFact; state: FactState };

const listFactsToSave = async (ctx: Context, reading: StoredReading) => {
  const { head, extracted } = reading;
  const review = startReview({
    ...extracted,
    findings: allFindings(reading, await findCited(ctx.db, reading)),
    decisions: await listDecisions(ctx.db, head.id),
    revision: head.revision,
  });
  const all = listFacts(review).map((fact): Included => ({ fact, state: stateOf(review, fact.id) }));
  return {
    included: all.filter(({ fact }) => isIncluded(review, fact)),
    doubtfulTargets: ofKind(all, 'measure').filter(
      ({ fact }) => isPlanned(fact) && !fact.isInTasks && isDoubtful(review, fact),
    ).length,
    notChosen: all.filter(({ state }) => isNotChosen(state)),
  };
};

/** The included facts of one kind. */
const ofKind = <K extends ReviewFact['kind']>(included: readonly Included[], kind: K) =>
  included.filter(
    (one): one is { fact: Extract<ReviewFact, { kind: K }>; state: FactState } => one.fact.kind === kind,
  );

const findUnit = async ({ db }: Context, id: string) => {
  const unit = (await findUnits(db, [id])).get(id);
  if (!unit) throw invalidField('unitId', 'unknown', { vi: 'Không có đơn vị này', en: 'No such unit' });
  return unit;
};

/** Of a target that is stated twice, the later statement: that of the list. */
const statedOnce = (targets: readonly Linked[]): Linked[] => {
  const last = new Map(targets.map((one) => [one.subjectId + aimOf(one), one]));
  return targets.filter((one) => last.get(one.subjectId + aimOf(one)) === one);
};

export const commitReading: Verb<typeof contract.commitReading> = async (ctx, input) => {
  const revision = await advanceDraft(ctx.db, input.id, ctx.now);
  await refuseUnread(ctx.db, input.id);
  await settleScan(ctx, input.id);
  if (revision !== input.expectedRevision + 1) throw readingChanged();
  const reading = await getStoredReading(ctx.db, input.id);
  const { included, notChosen, doubtfulTargets } = await listFactsToSave(ctx, reading);
  const documentId = await registerPaper(ctx, input, reading);
  const cited = await relateCited(ctx, documentId, ofKind(included, 'document'));

  const root = await getHomeUnit(ctx);
  const whole = input.unitId ? await findUnit(ctx, input.unitId) : root;
  const readNames = new Map(
    reading.extracted.facts.map((fact) => [
      fact.id,
      fact.kind === 'measure' ? learnedNames(wantedOf(fact))[0] : '',
    ]),
  );
  const units = await listAllUnits(ctx.db);
  // The user's choice of a unit, or of the document as the body's resolution, overrides the place that it names.
  const paperPlace = input.unitId || input.resolution ? null : placeOfPaper(reading.extracted.header, units);
  const whose = ({ place }: { place?: string | null }, { unitId }: FactState): Whose =>
    unitId ? { unitId, place: null } : unitOfFigure(place ?? paperPlace, whole, units);
  const findOwner = await makeOwnerFinder(ctx, input.period);
  const issuedOn = input.document?.issuedOn ?? reading.extracted.header.issuedOn ?? null;
  const read = ofKind(included, 'measure');
  const decide = ({ fact, state }: Pick<Decided, 'fact' | 'state'>): Decided => ({
    fact,
    state,
    readName: readNames.get(fact.id) ?? measuredName(fact),
    whose: whose(fact, state),
    ownerUnitId: findOwner(fact),
    period: periodOfFact(fact, input.period),
  });
  const decided = (input.resolution ? asTargets(read, input.resolution.period, issuedOn) : read).map(decide);
  const { measures, redated } = await dateBySize(ctx, decided, { text: reading.text, rootId: root.id });
  const withdrawn = ofKind(notChosen, 'measure').map(decide);
  const subjects = await findSubjects(ctx, input.id, measures, {
    isResolution: Boolean(input.resolution),
    notChosen: withdrawn,
  });
  // After the subjects are found, because withdrawing forgets the links that the old version taught.
  const replaced = input.savedAs === 'version' && (await replaceVersion(ctx, reading, input.documentId));
  const repeated = await followRepeated(ctx, subjects.found, subjects.suggest);
  const found = repeated.found;
  const linked = found.filter(isLinked);
  const results = linked.filter(({ fact }) => !isPlanned(fact));
  const planned = linked.filter(({ fact }) => isPlanned(fact));
  const saving = {
    documentId,
    issuedOn: issuedOn ?? reading.extracted.header.writtenBy ?? null,
    vintage: input.vintage,
  };
  const chosen = await chooseValues(ctx, results, saving);
  const stored = await storeValues(
    ctx,
    [
      ...chosen.values,
      ...(await earlierValues(ctx, repeated.earlier)),
      ...(await sideValues(ctx, { measures: found, sides: listSides(found) }, subjects.suggest, saving)),
    ],
    input.vintage,
  );
  const paper = { id: documentId, text: reading.text };
  const figures = await keepFigures(ctx, paper, {
    measures: found,
    counts: ofKind(included, 'count').map(({ fact, state }) => ({
      fact,
      whose: whose(fact, state),
      period: periodOfFact(fact, input.period),
    })),
    notChosen: await findSubjectsOfNotChosen(ctx, input.id, withdrawn),
  });
  const targets = statedOnce(planned.filter(({ fact }) => !fact.isInTasks));
  const drafted = input.resolution
    ? await draftResolution(ctx, {
        ...input.resolution,
        documentId,
        taskGroups: ofKind(included, 'task_group').map((one) => one.fact),
        targets,
        clauses: reading.extracted.clauses,
      })
    : { resolutionId: null, targets: 0, taskGroups: 0, errors: [] };
  if (input.resolution) await linkToTargets(ctx, documentId, planned);
  await learnLinks(ctx, found, subjects.suggest);
  const adoptedOn = input.resolution?.adoptedOn;
  const missing = doubtfulTargets + targets.length - drafted.targets;
  if (drafted.resolutionId && adoptedOn)
    await adoptDrafted(ctx, { id: drafted.resolutionId, adoptedOn, missing });

  const result: CommitResult = {
    documentId,
    values: stored.values,
    newIndicators: subjects.newIndicators + repeated.newIndicators,
    relations: cited.relations,
    missingDocuments: cited.missingDocuments,
    ambiguousDocuments: cited.ambiguousDocuments,
    resolutionId: drafted.resolutionId,
    ...(adoptedOn && { adoptedOn }),
    targets: drafted.targets,
    taskGroups: drafted.taskGroups,
    unlinked: found.filter(({ state }) => state.link?.to === 'nothing').map(({ fact }) => fact.id),
    figures,
    elsewhere: found.filter(({ whose }) => whose.unitId === null).map(({ fact }) => fact.id),
    superseded: chosen.superseded,
    ...(redated.length > 0 && { redated }),
    ...(replaced && { replaced }),
    errors: [...stored.errors, ...drafted.errors, ...cited.errors],
  };
  await ctx.db
    .updateTable('reading')
    .set({ status: 'saved', document_id: documentId, result: json(result) })
    .where('id', '=', input.id)
    .execute();
  const {
    values,
    errors,
    unlinked: _,
    superseded: _kept,
    redated: _moved,
    replaced: _old,
    elsewhere,
    ...counts
  } = result;
  ctx.record({
    verb: 'readings.commit',
    objectType: 'reading',
    objectId: input.id,
    data: { ...counts, values: values.length, errors: errors.length, elsewhere: elsewhere?.length ?? 0 },
  });
  return result;
};
