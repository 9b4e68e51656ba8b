// Orders the candidates for a target's result, and picks the one that is worth a warning.
import { decimal } from '../../../kernel/decimal.ts';
import { fold } from '../../../kernel/folding.ts';
import { HEDGE_FIELDS } from '../../../kernel/hedges.ts';
import { isPercent } from '../../../kernel/measure.ts';
import { isResultKind } from '../../../kernel/measure-kinds.ts';
import { isRoundingOf } from '../../../kernel/rounding.ts';
import { isYesNo } from '../../../kernel/yes-no.ts';
import { isCorrected, isPlacedElsewhere } from './decided.ts';
import { type Found, findCandidates, type Year } from './find.ts';
import { hasOtherMeaning } from './other-meanings.ts';
import { hasObjection, scoreOf } from './score.ts';
import { scorePassage } from './score-passage.ts';
import type { Corpus, Sentence, YearText } from './sentences.ts';
import { isEstimate, type Target } from './target.ts';

type Scored = Found & { score: number; isElsewhere: boolean };

const repeatsResult = ({ amount, numeral }: Found, { result, unit }: Target): boolean => {
  if (!amount || !result) return false;
  const [own, current] = [decimal(amount.value), decimal(result.value)];
  const stated = {
    value: amount.value,
    unit,
    kind: 'actual' as const,
    ...HEDGE_FIELDS[numeral?.hedge ?? 'exact'],
  };
  return (
    (own.precision() > 2 ? current.toDecimalPlaces(own.decimalPlaces()) : current).eq(own) ||
    isRoundingOf(stated, { ...stated, value: result.value, ...HEDGE_FIELDS.exact })
  );
};

/** The documents that can revise the target's result. One that confirms it by a figure of its own does not. */
const listLater = ({ texts }: Corpus, { result, indicatorId, year }: Target): Set<YearText> => {
  if (!result) return new Set(texts);
  const statesYear = ({ figures }: YearText) =>
    figures.some(
      (one) =>
        one.subjectId === indicatorId &&
        one.period === String(year) &&
        isResultKind(one.kind) &&
        !one.withdrawnAt,
    );
  const source = texts.findIndex(({ documentId }) => documentId === result.source?.documentId);
  const enteredOn = result.reportedAt?.slice(0, 10) ?? '';
  const later =
    source >= 0 ? texts.slice(0, source) : texts.filter(({ issuedOn }) => (issuedOn ?? '') > enteredOn);
  return new Set(later.filter((one) => !statesYear(one)));
};

const NOT_LATER = -3;

const rank = (year: Year, target: Target, wanted: readonly Sentence[]): Scored[] => {
  const later = listLater(year.corpus, target);
  return findCandidates(year, target, wanted)
    .filter((found) => !repeatsResult(found, target))
    .map((found) => ({
      ...found,
      isElsewhere: isPlacedElsewhere(found, target),
      score:
        (isYesNo(target.unit) ? scorePassage : scoreOf)(found, target) +
        (later.has(found.sentence.of) ? 0 : NOT_LATER),
    }))
    .sort((a, b) => Number(a.isElsewhere) - Number(b.isElsewhere) || b.score - a.score);
};

const MOST_LISTED = 8;
/** A sentence without a value scores by its words alone, and needs about half of the name. */
const LEAST_LISTED = { value: -6, sentence: -5.2 };
const MOST_OF_SENTENCE = 2;

/** A sentence without a value is listed only if none of its numbers is. `search`: words that a sentence must contain. */
export const rankCandidates = (year: Year, target: Target, search = ''): Found[] => {
  const wanted = fold(search).match(/\S+/g) ?? [];
  const isWanted = ({ words }: Sentence) => {
    const folded = wanted.length ? fold(words) : '';
    return wanted.every((word) => folded.includes(word));
  };
  const listed: Scored[] = [];
  for (const found of rank(year, target, year.corpus.sentences.filter(isWanted))) {
    if (listed.length === MOST_LISTED) break;
    if (!wanted.length && found.score < LEAST_LISTED[found.amount ? 'value' : 'sentence']) continue;
    const beside = listed.filter(({ sentence }) => sentence === found.sentence);
    const isRepeat = listed.some(
      ({ sentence, amount }) =>
        sentence.of === found.sentence.of && amount && amount.value === found.amount?.value,
    );
    if (!isRepeat && beside.length < (found.amount ? MOST_OF_SENTENCE : 1)) listed.push(found);
  }
  return listed;
};

/** A warning that is often wrong is ignored. A result stated after its year is seldom revised. */
const LEAST_TO_WARN = { open: -1.2, final: 1 };
/** The size of a number alone proves too little, and least of all that of a percentage. */
const LEAST_COVERAGE = { amount: 0.1, rate: 0.25 };

const isFinal = ({ texts }: Corpus, { result, year }: Target): boolean => {
  const statedOn = texts.find(({ documentId }) => documentId === result?.source?.documentId)?.issuedOn;
  return result !== null && !isEstimate(result) && !statedOn?.startsWith(`${year}-`);
};

const LEAST_TO_ASK = -2;

/** A person's judgement is not questioned. */
const findOutcome = (year: Year, target: Target): Found | null => {
  const [best] = target.result ? [] : rank(year, target, year.corpus.sentences);
  return best && !best.isElsewhere && best.score >= LEAST_TO_ASK ? best : null;
};

/** Only the most likely number is worth a question: once a person has decided on it, the next one is seldom right. */
export const findOverlooked = (year: Year, target: Target): Found | null => {
  if (isYesNo(target.unit)) return findOutcome(year, target);
  const later = listLater(year.corpus, target);
  const leastCoverage = LEAST_COVERAGE[isPercent(target.unit) ? 'rate' : 'amount'];
  // A correction quotes the old figure too, which may have been saved as the result.
  const wanted = year.corpus.sentences.filter(
    ({ of }) => later.has(of) || of.documentId === target.result?.source?.documentId,
  );
  const best = rank(year, target, wanted).find(
    (found) => found.amount !== null && found.coverage >= leastCoverage && !hasObjection(found, target),
  );
  const least = LEAST_TO_WARN[isFinal(year.corpus, target) ? 'final' : 'open'];
  if (!best || best.isElsewhere || best.score < least || best.figure?.withdrawnAt) return null;
  return isCorrected(best, target) || hasOtherMeaning(best, target, year.targets) ? null : best;
};
