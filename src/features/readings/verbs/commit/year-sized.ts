// A review of the year mentions December in passing, and the reader takes the next total for that month's. No month
// is as large as its year, so the size of the year's stored result corrects this in any wording.
import { decimal } from '../../../../kernel/decimal.ts';
import { convertMeasure, isPercent } from '../../../../kernel/measure.ts';
import type { Context } from '../../../../store/context.ts';
import { listBestValues } from '../../../indicators/index.ts';
import { isPlanned } from '../../proposals.ts';
import { isCertainLink } from '../../rules/certainty.ts';
import { isSmallRevision } from '../../rules/contradiction.ts';
import { learnedNames, wantedFor, wantedOf } from '../../rules.ts';
import { makeSuggester } from '../../suggestions.ts';
import type { Decided } from './subjects.ts';

const END_OF_YEAR = /^\d{4}-(?:12|Q4)$/;
const SINGLES_OUT = /(?<!\p{L})(?:riêng|chỉ (?:tính |trong )*(?:tháng|quý))/iu;
/** In characters. */
const LONGEST_SENTENCE = 300;
/** Below this, the month can bring most of the year's count. */
const SMALL_COUNT = 30;

type Paper = { text: string; rootId: string };

const wordsBefore = (text: string, end: number): string =>
  text
    .slice(Math.max(0, end - LONGEST_SENTENCE), end)
    .split(/\n|[.;] /)
    .at(-1) ?? '';

/** A period that a table or a user has given is not questioned. */
const mayBeOfYear = ({ fact, state, whose, period }: Decided, { text, rootId }: Paper): boolean =>
  END_OF_YEAR.test(period) &&
  whose.unitId === rootId &&
  !state.fact &&
  !state.link &&
  !isPlanned(fact) &&
  !isPercent(fact.unit ?? '%') &&
  !fact.text.includes('\t') &&
  !SINGLES_OUT.test(wordsBefore(text, fact.end));

const inYear = (one: Decided): Decided => {
  const period = one.period.slice(0, 4);
  return { ...one, period, fact: { ...one.fact, period } };
};

const revises = ({ fact }: Decided, stored: string, unit: string): boolean => {
  const value = fact.value && fact.unit ? convertMeasure(fact.value, fact.unit, unit) : null;
  if (value === null || !isSmallRevision(fact, stored, unit)) return false;
  return decimal(value).gte(stored) || decimal(stored).gte(SMALL_COUNT);
};

/** `redated`: the ids of the facts that became results of their year. */
export const dateBySize = async (
  { db }: Context,
  measures: readonly Decided[],
  paper: Paper,
): Promise<{ measures: readonly Decided[]; redated: string[] }> => {
  const open = measures.filter((one) => mayBeOfYear(one, paper)).map(inYear);
  if (open.length === 0) return { measures, redated: [] };
  const years = new Set(open.map(({ period }) => period));
  const ofYears = measures.filter(
    ({ fact, whose, period }) => years.has(period) && whose.unitId === paper.rootId && !isPlanned(fact),
  );
  const suggest = await makeSuggester(
    db,
    [...open, ...ofYears].flatMap(({ fact }) => learnedNames(wantedOf(fact))),
  );
  const linksOf = (figures: readonly Decided[]) =>
    figures.flatMap((one) => {
      const [best] = suggest(wantedFor(one.fact, 'body'));
      return best && isCertainLink(best) ? [{ ...best, one, cell: `${best.indicatorId}|${one.period}` }] : [];
    });
  const stated = new Set(linksOf(ofYears).map(({ cell }) => cell));
  const links = linksOf(open).filter(({ cell }) => !stated.has(cell));
  const indicatorIds = links.map(({ indicatorId }) => indicatorId);
  const values = links.length ? await listBestValues(db, { indicatorIds, unitId: paper.rootId }) : [];
  const results = new Map(values.map((one) => [`${one.indicatorId}|${one.period}`, one.value]));
  const changed = new Map(
    links.flatMap(({ one, cell, unit }) => {
      const stored = results.get(cell);
      return stored && revises(one, stored, unit) ? [[one.fact.id, one] as const] : [];
    }),
  );
  return { measures: measures.map((one) => changed.get(one.fact.id) ?? one), redated: [...changed.keys()] };
};
