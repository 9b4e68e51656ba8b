import { invalidField } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { listAllUnits } from '../../indicators/index.ts';
import type { Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { getHomeUnit } from '../queries/home.ts';
import { getStoredReading, listDecisions, readingChanged, updateExtracted } from '../queries/readings.ts';
import {
  addFrameChange,
  groupByFrame,
  headerWithFrame,
  isCell,
  isFramed,
  stateOf,
  withFrame,
} from '../rules.ts';
import { saveDecisions } from './decisions.ts';

const loadFrames = async (ctx: Context, id: string) => {
  const { db } = ctx;
  const { head, extracted } = await getStoredReading(db, id);
  const states = Object.fromEntries((await listDecisions(db, id)).map((one) => [one.factId, one.state]));
  const root = await getHomeUnit(ctx);
  const groups = groupByFrame({ ...extracted, states }, { root, units: await listAllUnits(db) });
  return { revision: head.revision, extracted, states, root, groups };
};

export const listReadingFrames: Verb<typeof contract.listReadingFrames> = async (ctx, { id }) => {
  const { revision, groups } = await loadFrames(ctx, id);
  return {
    revision,
    groups: groups.map((one) => ({
      ...one,
      figures: one.figures.map((fact) => ({
        id: fact.id,
        text: fact.text,
        ...(fact.kind === 'measure' && isCell(fact) && { name: fact.indicator }),
      })),
    })),
  };
};

export const correctReadingFrame: Verb<typeof contract.correctReadingFrame> = async (ctx, input) => {
  const { id, expectedRevision, factIds, ...change } = input;
  const { extracted, states, root, groups } = await loadFrames(ctx, id);
  const chosen = new Set(factIds);
  const isChosen = (fact: { id: string }) => chosen.has(fact.id);
  const figures = groups.flatMap((group) => group.figures.filter(isChosen));
  if (figures.length < chosen.size)
    throw invalidField('factIds', 'unknown', {
      vi: 'Có số không còn trong bản đọc này; hãy mở lại',
      en: 'A figure is no longer in this reading; open it again',
    });
  // Open review pages receive the change as decisions.
  const decisions = figures.map((fact) => ({
    factId: fact.id,
    state: {
      ...stateOf({ states }, fact.id),
      ...(change.place !== undefined && { unitId: null }),
      fact: withFrame(fact, change, root.name),
    },
  }));
  const { revision } = await saveDecisions(ctx, { id, since: expectedRevision, decisions });
  if (revision !== expectedRevision + 1) throw readingChanged();
  // Suggested links and reopened questions start from the extracted facts, so these change too.
  const [main] = groups;
  const frame = main?.figures.every(isChosen) && {
    period: main.period,
    isPlan: main.isPlan,
    place: main.place,
  };
  const reframing =
    frame && addFrameChange(extracted.reframing ?? { header: extracted.header, frame, change: {} }, change);
  await updateExtracted(ctx.db, id, {
    ...extracted,
    ...(reframing && { reframing, header: headerWithFrame(reframing, root.name) }),
    facts: extracted.facts.map((fact) =>
      isFramed(fact) && isChosen(fact) ? withFrame(fact, change, root.name) : fact,
    ),
  });
  ctx.record({
    verb: 'readings.correct_frame',
    objectType: 'reading',
    objectId: id,
    data: { count: figures.length, ...change },
  });
  return { revision };
};
