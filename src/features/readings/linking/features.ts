// The input of the link model: what a figure and an indicator have in common, and in what they differ.
// After a change here, train the model again (test/linking/README.md).
import { formatDecimal } from '../../../kernel/format.ts';
import { convertMeasure, isPercent } from '../../../kernel/measure.ts';
import { memoize } from '../../../kernel/memoize.ts';
import { foldName } from '../../../kernel/name-meaning.ts';
import { isContrary, outcomeOf } from '../../../kernel/name-outcome.ts';
import type { Wanted } from '../rules/wanted.ts';
import { plansAddition } from './forms.ts';
import { type Candidate, type Named, type NameIndex, nameOf, sumOf } from './name-index.ts';
import { listQuoted, withInitialsOf } from './quoted-plans.ts';
import { impliedPlan } from './sizes.ts';
import { joinTerms, subjectWords, type Terms } from './terms.ts';
import { impliedTerms, listTerms, USUAL_SHARE, type Vocabulary } from './vocabulary.ts';

export type Features = [name: string, value: number][];

/** A figure, prepared once for all indicators. `plan` is in the figure's unit. */
export type Figure = {
  wanted: Wanted;
  name: Named;
  plan: number | null;
  /** The targets whose plan the figure's row repeats. */
  quoted: readonly Candidate[];
  vocabulary: Vocabulary;
  getClause: () => Terms;
  getImplied: () => ReadonlyMap<string, number>;
};

export const prepareFigure = (wanted: Wanted, index: NameIndex, vocabulary: Vocabulary): Figure => {
  const { ownPlace } = index;
  const quoted = listQuoted(index, wanted);
  const name = nameOf(withInitialsOf(quoted, wanted.name), wanted, ownPlace);
  const plan = wanted.value && impliedPlan(wanted, wanted.value);
  let clause: Terms | undefined;
  const getClause = (): Terms => {
    clause ??= joinTerms(name.terms, nameOf(subjectWords(wanted.clause ?? ''), wanted, ownPlace).terms);
    return clause;
  };
  let implied: ReadonlyMap<string, number> | undefined;
  const getImplied = () => {
    implied ??= impliedTerms(getClause(), vocabulary);
    return implied;
  };
  return { wanted, name, quoted, plan: plan ? Number(plan) : null, vocabulary, getClause, getImplied };
};

/** 0 where the units cannot be converted. */
const factorFrom = memoize((from) => memoize((to) => Number(convertMeasure('1', from, to)), 200), 200);
const wordsOfUnits = memoize((units) => new Set(`${units} ${foldName(units)}`.split(/[ /]/)));

/** Distances are natural logarithms of ratios: 0.01 is one per cent. */
const distance = (a: number, b: number): number => Math.log(Math.abs(a / b));
const FARTHEST = Math.log(2.5);
const SIZE_STEPS = [0.01, 0.02, 0.04, 0.07, 0.12, 0.2, 0.35];
const PLAN_STEPS = [0.001, 0.006, 0.03];
/** Stands in for the distance of a part of the year, whose size says nothing. */
const USUAL_DISTANCE = 0.03;
const SMALL_COUNT = 30;

/** A high rate stays within a few per cent of its plan; a growth rate or a small count does not. */
const scaleOf = ({ unit, isGrowth }: Candidate, expected: number): string => {
  if (isGrowth) return 'growth';
  if (isPercent(unit)) return expected > 50 ? 'high-rate' : 'low-rate';
  return expected < SMALL_COUNT ? 'count' : 'amount';
};

export const factorTo = ({ value, unit }: Wanted, of: Candidate): number =>
  value && unit ? factorFrom(unit)(of.unit) : 0;

/** How near the plan that the document states or implies is to the indicator's; null where one has none. */
const planStepOf = ({ wanted, plan }: Figure, of: Candidate): number | 'other' | null => {
  if (!plan || !of.planned) return null;
  const off = Math.abs(distance(plan * factorTo(wanted, of), Number(of.planned)));
  return PLAN_STEPS.find((step) => off <= step) ?? 'other';
};

/** `expected`: the indicator's plan, or its result so far. Null where the sizes rule out a link. */
export const sizeFeatures = (figure: Figure, of: Candidate, expected: string): Features | null => {
  const { wanted } = figure;
  const factor = factorTo(wanted, of);
  const planStep = planStepOf(figure, of);
  // A row that repeats the plan can miss it by any amount.
  if (factor !== 0 && figure.quoted.includes(of)) return [[`quoted:${isPercent(of.unit)}`, 2]];
  if (factor === 0 || (!wanted.isOfYear && typeof planStep !== 'number')) return null;
  const off = wanted.isOfYear ? distance(Number(wanted.value) * factor, Number(expected)) : USUAL_DISTANCE;
  if (!(Math.abs(off) < FARTHEST)) return null;
  const [side, scale] = [off > 0 ? 'above' : 'below', scaleOf(of, Number(expected))];
  const features = SIZE_STEPS.filter((step) => Math.abs(off) > step).flatMap(
    (step): Features => [
      [`size:${side}:${step}`, 1],
      [`size:${side}:${step}:${scale}`, 1],
    ],
  );
  if (Number(wanted.value) * Number(expected) < 0) features.push(['size:other-sign', 2]);
  if (scale === 'count' && Math.abs(Number(wanted.value) * factor - Number(expected)) === 1)
    features.push(['size:one-apart', 2]);
  if (planStep !== null) features.push([`plan:${planStep}`, 2]);
  return [...features, [`scale:${scale}`, 1]];
};

/** A single word of `meaning` has no diacritics, and tells too little. */
const TELLING_KINDS = ['syllables', 'bigrams', 'concepts'] as const;
const KINDS = [...TELLING_KINDS, 'meaning'] as const;

/** How many terms are shared, added and missing. This carries over to subjects that the model has not seen. */
const overlapFeatures = (view: string, stated: Terms, own: Terms, ignored: ReadonlySet<string>): Features =>
  KINDS.flatMap((kind): Features => {
    const listOf = (terms: Terms) => [...terms[kind]].filter((term) => !ignored.has(term));
    const [a, b] = [listOf(stated), listOf(own)];
    const shared = b.filter((term) => stated[kind].has(term)).length;
    const [added, missing] = [Math.min(2, a.length - shared), Math.min(2, b.length - shared)];
    return [
      [`${view}:${kind}:recall`, (2 * shared) / (b.length || 1)],
      [`${view}:${kind}:precision`, (2 * shared) / (a.length || 1)],
      [`${view}:${kind}:added`, Math.sqrt(a.length - shared)],
      [`${view}:${kind}:missing`, Math.sqrt(b.length - shared)],
      [`${view}:${kind}:shared-${Math.min(3, shared)}`, 1],
      [`${view}:${kind}:added-${added}-missing-${missing}`, 1],
    ];
  });

/** Below 1, so that training regularises single terms more than the general features. */
const TERM_VALUE = 0.5;

const termsOnlyIn = (label: string, a: Terms, b: Terms): Features =>
  TELLING_KINDS.flatMap(
    (kind): Features =>
      [...a[kind]].filter((term) => !b[kind].has(term)).map((term) => [`${label}:${term}`, TERM_VALUE]),
  );

/** The mean of how likely the figure's target has these terms. */
const impliedShare = (figure: Figure, terms: Iterable<string>): number => {
  const implied = figure.getImplied();
  const shares = [...terms].map((term) => implied.get(term) ?? 0);
  return sumOf(shares) / (shares.length || 1);
};

const severity = (label: string, risks: readonly number[]): Features => [
  [`${label}:most`, 2 * Math.max(0, ...risks)],
  [`${label}:all`, Math.hypot(...risks)],
];

const phrasesOf = ({ bigrams, concepts }: Terms): string[] => [...bigrams, ...concepts];
const VIEWS = { syllables: ({ syllables }: Terms) => [...syllables], phrases: phrasesOf };

/** How much the missing and added terms usually matter, as far as no substitute explains them. */
const vocabularyFeatures = (figure: Figure, own: Terms): Features => {
  const { kept, needed, substitutes } = figure.vocabulary;
  const all = listTerms(own);
  const riskOfMissing = (term: string) =>
    (1 - (figure.getImplied().get(term) ?? 0)) * (kept.get(term) ?? USUAL_SHARE.kept);
  const riskOfAdded = (term: string) => {
    const others = substitutes.get(term);
    const explained = all.includes(term) ? 1 : Math.max(0, ...all.map((one) => others?.get(one) ?? 0));
    return (1 - explained) * (needed.get(term) ?? USUAL_SHARE.needed);
  };
  return Object.entries(VIEWS).flatMap(([view, listOf]): Features => {
    const [missing, added] = [listOf(own).map(riskOfMissing), listOf(figure.name.terms).map(riskOfAdded)];
    return [
      [`${view}:implied`, 3 * impliedShare(figure, listOf(own))],
      // "Sản lượng xoài" for "sản lượng nhãn"
      [`${view}:swapped`, 3 * Math.sqrt(Math.max(0, ...missing) * Math.max(0, ...added))],
      ...severity(`${view}:missing`, missing),
      ...severity(`${view}:name-adds`, added),
      ...severity(`${view}:clause-adds`, listOf(figure.getClause()).map(riskOfAdded)),
    ];
  });
};

/** One common syllable of a long name is mostly chance. */
const LEAST_IMPLIED = 0.3;

const OF_ANY_AMOUNT = new Set(['gia tri', 'toc do', 'do tang']);

export const sharesPhrase = (figure: Figure, own: Terms): boolean => {
  const { bigrams, concepts } = figure.getClause();
  return phrasesOf(own).some((one) => (bigrams.has(one) && !OF_ANY_AMOUNT.has(one)) || concepts.has(one));
};

export const isRelated = (figure: Figure, own: Terms): boolean =>
  impliedShare(figure, own.syllables) >= LEAST_IMPLIED || sharesPhrase(figure, own);

/** In different syllables. */
const LONG_CLAUSE = 14;
const LEAST_EVIDENT = { syllables: 0.5, phrases: 0.1 };

/** Among the many words of a long clause, one is a substitute for the target's by chance. */
const sharesNoSyllable = (figure: Figure, own: Terms): boolean =>
  ![...own.syllables].some((one) => figure.getClause().syllables.has(one));

/** Only a syllable connects them, as "thị trường" and "đô thị hóa". The other words of a long clause can outweigh that. */
export const restsOnSyllable = (figure: Figure, of: Candidate, own: Terms): boolean =>
  figure.getClause().syllables.size >= LONG_CLAUSE &&
  !sharesPhrase(figure, own) &&
  typeof planStepOf(figure, of) !== 'number' &&
  impliedShare(figure, own.syllables) < LEAST_EVIDENT.syllables &&
  (sharesNoSyllable(figure, own) || impliedShare(figure, phrasesOf(own)) < LEAST_EVIDENT.phrases);

const isOfNew = ({ syllables, bigrams }: Terms): boolean =>
  syllables.has('thêm') || (syllables.has('mới') && !bigrams.has('thon moi'));

/** The clause counts apart from the name, because its losses are more often a cause or a setting. */
const outcomeFeatures = ({ name, clause = '' }: Wanted, { nameVi }: Candidate): Features =>
  Object.entries({ name, clause: subjectWords(clause) }).flatMap(
    ([view, words]): Features => (isContrary(words, nameVi) ? [[`${view}:${outcomeOf(words)}`, 2]] : []),
  );

const AFTER_VERB = /(?: (?:hơn|trên|gần|khoảng|xấp xỉ|chừng|tới|đến|tổng cộng|thêm|cho|lại|mới))* $/u;
const STATES_RESULT =
  /^(?:đạt|được|có|là|còn|tăng|giảm|xong|ước|hiện|mức|lên|xuống|chiếm|thành|bằng|với|:)$/u;

/** "Phát quang 9 km đường bê tông" has the nouns of the target, but its verb is neither the target's nor one of results. */
const verbFeatures = ({ wanted: { clause = '', value }, vocabulary }: Figure, own: Terms): Features => {
  const at = value ? clause.indexOf(formatDecimal(value)) : -1;
  const verb =
    at > 0
      ? /(?:\p{L}+|:)$/u.exec(clause.slice(0, at).toLowerCase().replace(AFTER_VERB, ''))?.[0]
      : undefined;
  if (verb === undefined) return [];
  const replaced = vocabulary.substitutes.get(verb);
  const isOwn = own.syllables.has(verb) || [...own.syllables].some((word) => replaced?.has(word));
  const kind = STATES_RESULT.test(verb) ? 'result' : isOwn ? 'own' : 'other';
  return [
    [`verb:${kind}`, 2],
    [`verb:${kind}:${verb}`, 1],
  ];
};

/** Which terms differ: "về đích" only rewords a name, "kiểu mẫu" narrows it. Null where neither words nor plan agree. */
export const wordFeatures = (figure: Figure, of: Candidate, { terms, meanings }: Named): Features | null => {
  const { wanted, name } = figure;
  const clause = figure.getClause();
  const isStranger = !isRelated(figure, terms);
  if (isStranger && planStepOf(figure, of) !== PLAN_STEPS[0]) return null;
  const units = wordsOfUnits(`${wanted.unit} ${of.unit}`);
  const link = isStranger ? 'plan' : sharesPhrase(figure, terms) ? 'phrase' : 'syllables';
  return [
    [`linked-by:${link}:${figure.quoted.includes(of) ? 'quoted' : 'stated'}:${isPercent(of.unit)}`, 2],
    [`growth:${name.meanings.plain.isGrowth}-${meanings.plain.isGrowth}`, 1],
    [`reduction:${name.terms.syllables.has('giảm')}-${terms.syllables.has('giảm')}`, 2],
    [`addition:${wanted.isAddition || isOfNew(clause)}-${isOfNew(terms)}`, 2],
    ...outcomeFeatures(wanted, of),
    ...verbFeatures(figure, terms),
    [`form:${wanted.form}-${of.isGrowth}`, 1],
    [`adds:${wanted.form ?? wanted.isAddition}-${of.isAddition ? 'stated' : plansAddition(of)}`, 2],
    [`unit:${/%|đồng|USD/u.exec(of.unit)?.[0] ?? of.unit}`, 1],
    ...vocabularyFeatures(figure, terms),
    ...overlapFeatures('name', name.terms, terms, units),
    ...overlapFeatures('clause', clause, terms, units),
    ...termsOnlyIn('name-adds', name.terms, terms),
    ...termsOnlyIn('clause-adds', clause, terms),
    ...termsOnlyIn('missing', terms, clause),
  ];
};
