// What a model sees of a figure and of a candidate that it may belong to.
import { itemAt } from '../../../kernel/must-get.ts';
import { tagged, termsOf } from '../../../kernel/terms.ts';
import { nameKey } from '../text/word-keys.ts';
import { contextOf, countBetween, distanceOf, keysAfter, keysBefore, keysOf, zoneOf } from './context.ts';
import type { Candidate, Figure, Passage } from './passage.ts';

/** For each candidate: the features of a figure belonging to it, and of the figure before belonging to it too. */
export type Features = { own: string[][]; repeated: string[][] };

/** In words. */
const REACH = { sentence: 30, mention: 12, after: 10, lead: 8, opening: 3 };
const FIRST_MENTIONS = 3;

const sideOf = ({ candidates }: Passage, candidate: Candidate): string =>
  candidate === candidates[0] ? 'own' : 'other';

/** Whether the article is about it. `mentions`: the indexes of its words. */
function describeCandidate(passage: Passage, candidate: Candidate, mentions: readonly number[]): string[] {
  const { words, subject } = passage;
  const headline = words
    .slice(0, REACH.sentence)
    .filter(({ paragraph }) => paragraph === words[0]?.paragraph);
  const headlined = mentions.filter((at) => at < headline.length);
  const hasOthers = headline.some((word) => word.candidate && word.candidate !== candidate);
  const first = words.find((word, at) => word.candidate && at >= headline.length)?.candidate;
  const signs = [
    `named=${Math.min(mentions.length, 4)}`,
    `headline=${headlined.length > 0},${hasOthers}`,
    `first=${first === candidate}`,
    `subject=${candidate === subject}`,
  ];
  const inBody = mentions.slice(headlined.length, headlined.length + FIRST_MENTIONS);
  const contexts = (indexes: readonly number[]) => indexes.flatMap((at) => contextOf(words, at));
  return [
    candidate.role,
    ...signs,
    ...tagged(sideOf(passage, candidate), signs),
    ...tagged(candidate.role, signs),
    ...tagged('headline', contexts(headlined)),
    ...tagged('topic', headlined.length > 0 ? termsOf(keysOf(headline)) : []),
    ...tagged('body', contexts(inBody)),
    ...tagged('lead', inBody[0] === undefined ? [] : keysBefore(words, inBody[0], REACH.lead)),
  ];
}

/** `at`: its last mention before the figure's `word`. */
function describeMention(passage: Passage, candidate: Candidate, at: number, word: number): string[] {
  const { words, figures } = passage;
  const [distance, zone] = [distanceOf(words, at, word), zoneOf(words, at, word)];
  const rank = countBetween(words, at, word);
  const passed = Math.min(figures.filter((one) => one.word > at && one.word < word).length, 2);
  const left = keysBefore(words, at, REACH.mention);
  const right = keysAfter(words, at, Math.min(REACH.mention, word - at - 1));
  const opensParagraph = words[at - left.length - 1]?.paragraph !== words[at]?.paragraph;
  const signs = [
    `${distance},${rank}`,
    `${distance},passed=${passed}`,
    `${zone},opens=${left.length === 0 ? 'at once' : left.length < REACH.mention / 2},${opensParagraph}`,
    `${zone},follows figure=${left.includes('0')},${rank}`,
    `${zone},form=${words[at]?.form}`,
  ];
  const context = contextOf(words, at);
  const isLatest = rank === 0 && zone !== 'in';
  return [
    ...signs,
    ...tagged(sideOf(passage, candidate), signs),
    `${candidate.role}:${zone},${rank}`,
    ...tagged(distance === 'bracket' ? distance : zone, context),
    ...tagged('last', zone === 'out' ? [] : context),
    ...tagged(`${zone}-left`, left),
    ...tagged(`${zone}-right`, zone === 'in' ? termsOf(right) : right),
    ...tagged('latest', isLatest ? termsOf(keysBefore(words, word, REACH.sentence)) : []),
  ];
}

/** "24 triệu tấn của [cả vùng]", "900 tỷ đồng trong [quý IV]". */
function describeLaterMention({ words }: Passage, at: number, word: number): string[] {
  if (zoneOf(words, at, word) !== 'in') return [`later=${distanceOf(words, word, at)}`];
  const between = keysOf(words.slice(word + 1, at));
  const isClose = between.length < REACH.after && !between.some((key) => /^[,;(0]$/.test(key));
  return [
    `after=${isClose}`,
    ...tagged('after', isClose ? [`${words[at]?.form}`, ...contextOf(words, at)] : []),
  ];
}

/** The words that speak for or against the first candidate without a mention: "tỉnh ta", "kỷ lục cũ". */
function describeVoice({ words }: Passage, word: number): string[] {
  const { sentence } = itemAt(words, word);
  const previous = words.filter((one) => one.sentence === sentence - 1).slice(0, REACH.sentence);
  return [
    ...tagged('voice', termsOf(keysBefore(words, word, REACH.sentence))),
    ...tagged('voice-at', contextOf(words, word)),
    ...tagged('voice-after', termsOf(keysAfter(words, word, REACH.after))),
    ...tagged('voice-previous', keysOf(previous)),
  ];
}

const measuresSame = ({ draft }: Figure<Candidate>, other: Figure<Candidate>): boolean =>
  nameKey(draft.indicator) === nameKey(other.draft.indicator);

/** What lies between a figure and the one before, for each side. The same indicator again is a sign of a turn. */
function describeStep({ words, figures }: Passage, index: number): Record<string, string[]> {
  const [before, figure] = [figures[index - 1], itemAt(figures, index)];
  if (before === undefined) return {};
  const { draft, word, ruled } = figure;
  const between = keysOf(words.slice(Math.max(before.word + 1, word - REACH.sentence), word));
  const distance = distanceOf(words, before.word, word);
  const phrases = [...new Set(between.filter((key) => key !== key.toLowerCase()))].sort().slice(0, 2);
  const isRepeated = figures.slice(0, index).some((one) => measuresSame(one, figure));
  const isInSentence = before.draft.sentence === draft.sentence;
  const opening = isInSentence ? [] : keysBefore(words, word, REACH.sentence).slice(0, REACH.opening);
  const signs = [
    'step',
    `step=${distance}`,
    `step=${distance},${phrases}`,
    `step=${isInSentence},between=${countBetween(words, before.word, word)}`,
    `step=ruled ${before.ruled === ruled}`,
    `step=again ${isRepeated},${draft.unit === before.draft.unit}`,
  ];
  const shared = [...signs, ...tagged('step', termsOf(between)), ...tagged('opening', termsOf(opening))];
  return Object.fromEntries(
    ['own', 'other'].map((side) => [side, [...new Set([...shared, ...tagged(side, signs)])]]),
  );
}

export function listFeatures(passage: Passage): Features[] {
  const { candidates, words, figures } = passage;
  const described = candidates.map((candidate) => {
    const mentions = words.flatMap((word, at) => (word.candidate === candidate ? [at] : []));
    return { candidate, mentions, always: describeCandidate(passage, candidate, mentions) };
  });
  return figures.map((figure, index) => {
    const { word, ruled, evidence } = figure;
    const own = described.map(({ candidate, mentions, always }) => {
      const [last, next] = [mentions.findLast((at) => at < word), mentions.find((at) => at > word)];
      const features = [
        ...always,
        ...(last === undefined
          ? [`unseen=${candidate.role}`]
          : describeMention(passage, candidate, last, word)),
        ...(next === undefined ? [] : describeLaterMention(passage, next, word)),
        ...(candidate === ruled ? ['ruled', `ruled=${evidence}`, `ruled=${evidence},${candidate.role}`] : []),
        ...(candidate === candidates[0] ? describeVoice(passage, word) : []),
        ...passage.describe(candidate, figure),
      ];
      return [...new Set(features)];
    });
    const step = describeStep(passage, index);
    return { own, repeated: candidates.map((candidate) => step[sideOf(passage, candidate)] ?? []) };
  });
}
