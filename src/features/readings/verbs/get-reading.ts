import type { OutputOf } from '../../../kernel/endpoint.ts';
import type { Context } from '../../../store/context.ts';
import { listAllUnits } from '../../indicators/index.ts';
import { type SteppedVerb, type Steps, stepsWithin } from '../../slice.ts';
import type { contract, DecidedFact, MeasureFact, ReviewFact, Suggestion } from '../contract.ts';
import { MOST_BY_LIKENESS } from '../linking/suggest.ts';
import { isPlanned, withProposal } from '../proposals.ts';
import { getHomeUnit } from '../queries/home.ts';
import { getPackedReading, listDecisions, unpackReading } from '../queries/readings.ts';
import { getScannedPages } from '../queries/scans.ts';
import { allFindings, findCited } from '../register-findings.ts';
import {
  extentOf,
  GOOD_SUGGESTION,
  learnedNames,
  listBeaten,
  listFacts,
  placeOfPaper,
  unitOfFigure,
  wantedFor,
  wantedOf,
} from '../rules.ts';
import { makeSuggester } from '../suggestions.ts';
import { listComputedCounts } from './computed-counts.ts';

const FACTS_AT_ONCE = 2_000;

type Reading = OutputOf<typeof contract.getReading>;
type Reviewed = { facts: ReviewFact[]; decisions: DecidedFact[] };
type FactsPart = { facts: ReviewFact[]; nextFact: number | null };

const partOf = (facts: ReviewFact[], from: number, count: number): FactsPart => ({
  facts: facts.slice(from, from + count),
  nextFact: from + count < facts.length ? from + count : null,
});

type SuggestForFact = (fact: MeasureFact) => Suggestion[];

const loadSuggester = async (
  ctx: Context,
  facts: readonly ReviewFact[],
  header: Parameters<typeof placeOfPaper>[0],
): Promise<SuggestForFact> => {
  const { db } = ctx;
  const suggest = await makeSuggester(
    db,
    facts.flatMap((fact) => (fact.kind === 'measure' ? learnedNames(wantedOf(fact)) : [])),
  );
  const [root, units] = [await getHomeUnit(ctx), await listAllUnits(db)];
  const paperPlace = placeOfPaper(header, units);
  return (fact) =>
    suggest(wantedFor(fact, extentOf(unitOfFigure(fact.place ?? paperPlace, root, units), root.id)));
};

const onlyListed = (one: Suggestion): Suggestion => ({
  ...one,
  score: Math.min(one.score, MOST_BY_LIKENESS),
});

const suggestFor = async (
  { pause }: Pick<Steps, 'pause'>,
  id: string,
  facts: readonly ReviewFact[],
  suggest: SuggestForFact,
): Promise<Record<string, Suggestion[]>> => {
  const found: { fact: MeasureFact; suggestions: Suggestion[] }[] = [];
  for (const fact of facts) {
    if (fact.kind !== 'measure') continue;
    await pause();
    found.push({ fact, suggestions: suggest(fact) });
  }
  const links = found.flatMap(({ fact, suggestions: [best] }) => {
    if (!fact.value || !best || best.score < GOOD_SUGGESTION) return [];
    const cell = [best.indicatorId, fact.period, fact.place, isPlanned(fact)].join();
    return [{ fact, cell, probability: best.probability ?? 1 }];
  });
  const beaten = new Set(listBeaten(links).map(({ fact }) => fact));
  return Object.fromEntries(
    found.map(({ fact, suggestions }) => [
      fact.id,
      withProposal(id, fact, beaten.has(fact) ? suggestions.map(onlyListed) : suggestions),
    ]),
  );
};

const openReading = async (
  steps: Steps,
  id: string,
  count: number,
): Promise<Omit<Reading, keyof Reviewed> & Reviewed> => {
  const stored = await unpackReading(await steps.read((ctx) => getPackedReading(ctx.db, id)));
  const { head, text, extracted, notes, result } = stored;
  const { suggest, ...reading } = await steps.read(async (ctx) => {
    const part = partOf(extracted.facts, 0, count);
    const symbols = extracted.facts.flatMap((fact) => (fact.kind === 'document' ? [fact.symbol] : []));
    const found = await findCited(ctx.db, stored);
    const bySymbol = Map.groupBy(found, (document) => (document.symbol ?? '').toLowerCase());
    return {
      ...head,
      text,
      notes,
      ...part,
      findings: allFindings(stored, found),
      header: extracted.header as Reading['header'],
      decisions: await listDecisions(ctx.db, id),
      suggest: await loadSuggester(ctx, part.facts, extracted.header),
      registered: Object.fromEntries(
        symbols.map((symbol) => [
          symbol,
          (bySymbol.get(symbol.toLowerCase()) ?? []).map((document) => ({
            id: document.id,
            title: document.title,
          })),
        ]),
      ),
      computedCounts: await listComputedCounts(ctx, extracted),
      result,
      scanned: await getScannedPages(ctx.db, id),
    };
  });
  return { ...reading, suggestions: await suggestFor(steps, id, reading.facts, suggest) };
};

export const getReading: SteppedVerb<typeof contract.getReading> = (steps, { id, facts }) =>
  openReading(steps, id, facts ?? Number.POSITIVE_INFINITY);

export const listReadingFacts: SteppedVerb<typeof contract.listReadingFacts> = async (
  steps,
  { id, from },
) => {
  const { extracted } = await unpackReading(await steps.read((ctx) => getPackedReading(ctx.db, id)));
  const part = partOf(extracted.facts, from, FACTS_AT_ONCE);
  const suggest = await steps.read((ctx) => loadSuggester(ctx, part.facts, extracted.header));
  return { ...part, suggestions: await suggestFor(steps, id, part.facts, suggest) };
};

const subjectKey = (fact: ReviewFact): string =>
  fact.kind === 'measure' ? [fact.id, fact.indicator, fact.unit, isPlanned(fact)].join('|') : fact.id;

/** With all facts, within a transaction. Those added or redefined in the review get suggestions too, as in saving. */
export const getWholeReading = async (ctx: Context, { id }: { id: string }): Promise<Reading> => {
  const steps = stepsWithin(ctx);
  const reading = await openReading(steps, id, Number.POSITIVE_INFINITY);
  const read = new Set(reading.facts.map(subjectKey));
  const states = Object.fromEntries(reading.decisions.map(({ factId, state }) => [factId, state]));
  const made = listFacts({ facts: reading.facts, states }).filter((fact) => !read.has(subjectKey(fact)));
  if (made.length === 0) return reading;
  const suggestions = await suggestFor(steps, id, made, await loadSuggester(ctx, made, reading.header));
  return { ...reading, suggestions: { ...reading.suggestions, ...suggestions } };
};
