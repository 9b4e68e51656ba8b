// Chooses the measures of one document that get an existing indicator without a decision of the user.
import { decimal } from '../../../../kernel/decimal.ts';
import { convertMeasure } from '../../../../kernel/measure.ts';
import { isRestatementOf } from '../../../document-figures/index.ts';
import type { FactState, MeasureFact, Suggestion } from '../../contract.ts';
import { isPlanned } from '../../proposals.ts';
import { GOOD_SUGGESTION } from '../../rules.ts';

type Match = Pick<Suggestion, 'indicatorId' | 'score' | 'probability'> & { nameVi?: string };
type Measure = { fact: MeasureFact; state: FactState; whose: { unitId: string | null }; period: string };

export const MOST_REVISED = 0.25;
/** Of two names that match about as well, that of the figure with a comparison is the main one. */
const COMPARED = 0.05;

const restates = (rough: MeasureFact, full: MeasureFact): boolean =>
  !isPlanned(rough) && isRestatementOf(rough, full);

/** A text can state in billions what its annex has in millions. Null where the units measure different things. */
const inUnitOf = (other: MeasureFact, { unit }: MeasureFact, value?: string | null): string | null => {
  if (value == null || unit === other.unit) return value ?? null;
  return unit && other.unit ? convertMeasure(value, unit, other.unit) : null;
};

const isSameFigure = (a: MeasureFact, b: MeasureFact): boolean =>
  (['value', 'valueMin'] as const).every((field) => {
    const [own, other] = [inUnitOf(b, a, a[field]) ?? a[field], b[field]];
    return own && other ? decimal(own).eq(other) : !own && !other;
  });

/** An estimate and the result that replaces it. */
const isRevision = (a: MeasureFact, b: MeasureFact): boolean => {
  const value = inUnitOf(b, a, a.value);
  return (
    a.measureKind !== b.measureKind &&
    !isPlanned(a) &&
    !restates(a, b) &&
    value !== null &&
    b.value != null &&
    decimal(value).minus(b.value).abs().lte(decimal(b.value).abs().times(MOST_REVISED))
  );
};

const RAISED_LOCALLY = /^(?:tổng |phần |số )?thu .*trên địa bàn/iu;

/** "Tổng thu ngân sách 900 tỷ đồng, trong đó thu trên địa bàn 600 tỷ đồng": the total includes transfers from above. */
const withoutTransfers = <T extends Match & { one: Measure }>(rivals: T[]): T[] => {
  const local = rivals.filter(
    ({ nameVi = '', one }) => RAISED_LOCALLY.test(nameVi) && RAISED_LOCALLY.test(one.fact.indicator),
  );
  const largest = Math.max(...local.map(({ one }) => Number(one.fact.value)));
  const includesMore = ({ fact }: Measure) =>
    /^tổng thu (?!.*địa bàn)/iu.test(fact.indicator) &&
    fact.unit === local[0]?.one.fact.unit &&
    Number(fact.value) > largest * (1 + MOST_REVISED);
  return rivals.filter(({ one }) => !includesMore(one));
};

/** In characters. */
const NEXT_CLAUSE = 60;

/** "Có thêm 7 sản phẩm OCOP (1 sản phẩm 4 sao, [6 sản phẩm 3 sao])": the name of a part can match better than its whole. */
const withoutParts = <T extends { one: Measure }>(rivals: T[]): T[] => {
  const additions = rivals.map(({ one }) => one.fact).filter(({ isAddition }) => isAddition);
  const isPart = ({ isAddition, start, value, relations }: MeasureFact) =>
    !isAddition &&
    relations.length === 0 &&
    additions.some(
      (all) => all.end < start && start - all.end < NEXT_CLAUSE && Number(value) < Number(all.value),
    );
  return rivals.filter(({ one }) => !isPart(one.fact));
};

/** Above that of any name. */
const CHOSEN_SCORE = 2;

/** A resolution can give a target several plans, so only a result that a user linked excludes the others. */
const chosenFor = ({ fact, state: { link } }: Measure): Match | undefined =>
  link?.to === 'indicator' && !isPlanned(fact)
    ? { indicatorId: link.indicatorId, score: CHOSEN_SCORE }
    : undefined;

/**
 * The best matching indicator of each measure. Different figures for the same indicator, period and unit cannot all
 * be right, so only the best match keeps it.
 */
const matchOnce = <T extends Measure>(
  measures: readonly T[],
  suggest: (one: T) => Match | undefined,
): Map<T, string> => {
  const matched = measures.flatMap((one) => {
    const best = one.state.link ? chosenFor(one) : suggest(one);
    return best && best.score >= GOOD_SUGGESTION ? [{ one, ...best }] : [];
  });
  const cells = Map.groupBy(matched, ({ one: { fact, whose, period }, indicatorId }) =>
    [indicatorId, whose.unitId, period, isPlanned(fact)].join('|'),
  );
  const hasFigure = ({ fact }: Measure) => (fact.value ?? fact.valueMin) != null;
  return new Map(
    [...cells.values()].flatMap((cell) => {
      const numbered = withoutParts(withoutTransfers(cell.filter(({ one }) => hasFigure(one))));
      // A name of the same meaning precedes every guess.
      const weigh = ({ one, score, probability }: (typeof cell)[number]) =>
        probability ?? 1 + score + (one.fact.relations.length ? COMPARED : 0);
      const named = (numbered.length ? numbered : cell).reduce((a, b) => (weigh(b) > weigh(a) ? b : a));
      const best =
        numbered.find(({ one, probability }) => !probability && restates(named.one.fact, one.fact)) ?? named;
      return cell
        .filter(({ one }) => !one.state.link)
        .filter(
          ({ one, probability }) =>
            !hasFigure(one) ||
            isSameFigure(one.fact, best.one.fact) ||
            (!probability && isRevision(one.fact, best.one.fact)),
        )
        .map(({ one, indicatorId }) => [one, indicatorId] as const);
    }),
  );
};

const AMOUNT = /đồng$|USD$|lượt/u;
const TELLING_DIGITS = 2;

/** An article repeats its main figure in its lead and captions, in words that name no indicator. */
const withRestatements = <T extends Measure>(
  measures: readonly T[],
  matches: Map<T, string>,
): Map<T, string> => {
  const amountOf = ({ fact, whose, period }: Measure): string | null =>
    fact.value &&
    AMOUNT.test(fact.unit ?? '') &&
    !fact.text.includes('\t') &&
    !isPlanned(fact) &&
    decimal(fact.value).precision() >= TELLING_DIGITS
      ? [fact.value, fact.unit?.replace(/(?<=lượt) .*/u, ''), whose.unitId, period].join('|')
      : null;
  const amounts = new Map([...matches].map(([one, id]) => [amountOf(one), id]));
  amounts.delete(null);
  const repeats = measures.flatMap((one) => {
    const id = one.state.link ? undefined : amounts.get(amountOf(one));
    return id ? [[one, id] as const] : [];
  });
  return new Map([...repeats, ...matches]);
};

/**
 * The cells of a table row measure one thing: last year's follows the indicator that the year's plan has identified.
 * A level does not follow a planned fall.
 */
const withRowMates = <T extends Measure>(measures: readonly T[], matches: Map<T, string>): Map<T, string> => {
  const rowOf = ({ fact, whose }: Measure) =>
    [fact.start, fact.indicator, fact.unit, fact.change === 'to', whose.unitId].join('|');
  const rows = new Map([...matches].map(([one, id]) => [rowOf(one), id]));
  const mates = measures.flatMap((one) => {
    const id = one.state.link ? undefined : rows.get(rowOf(one));
    return id ? [[one, id] as const] : [];
  });
  return new Map([...mates, ...matches]);
};

export const matchMeasures = <T extends Measure>(
  measures: readonly T[],
  suggest: (one: T) => Match | undefined,
): Map<T, string> => withRowMates(measures, withRestatements(measures, matchOnce(measures, suggest)));
