// Extracts measures from clauses, figure by figure. `Shared` holds what several figures have in common, such as one
// verb or noun.

import type { PeriodAt } from '../frame/period-cues.ts';
import { keepsBasis, noteBasis } from '../grammar/basis.ts';
import { withoutJudgement } from '../grammar/clefts.ts';
import { growthOn, isPlanBase, settleBase } from '../grammar/comparison.ts';
import { isPersonal, isUiLine } from '../grammar/judge.ts';
import { type Lead, readLead } from '../grammar/lead.ts';
import { isLex, isNoun } from '../grammar/phrase.ts';
import { withoutRankings } from '../grammar/ranked-topics.ts';
import { type Region, readRegion } from '../grammar/region.ts';
import { withoutSource } from '../grammar/sources.ts';
import { baseAfterBracket, baseAfterShare, readBase, readTail, type Tail } from '../grammar/tail.ts';
import { withoutVerdicts } from '../grammar/verdicts.ts';
import { tellActorsApart } from '../names/counted-actor.ts';
import { type Draft, newShared, type Shared, type Site } from '../site.ts';
import { endOf, overlapsAny, type Spanned, startOf } from '../text/spans.ts';
import type { Figure } from '../tokens/figures.ts';
import type { Item, Sentence } from '../tokens/items.ts';
import { readChainedShares } from './chained-shares.ts';
import { isWithdrawn } from './corrections.ts';
import { markDifference } from './difference.ts';
import { followFootnotes } from './footnote-subjects.ts';
import { addListedPlans, findListedPlans, withoutListedPlans } from './listed-plans.ts';
import { omittedUnit } from './omitted-unit.ts';
import { readOne } from './one-figure.ts';
import {
  countsInName,
  countsSeasons,
  isClassOfCommunes,
  isClubLimit,
  isDeniedLimit,
  isDistance,
  isFraction,
  isInsideName,
  isPerUnit,
  isSizeClass,
  isSizeInTitle,
  isVote,
  lentDenominator,
} from './pairs.ts';
import { compareRespectively, nameRespectively } from './respective.ts';
import { findArrival, startingValue } from './two-ends.ts';

export function readMeasures(
  text: string,
  sentences: readonly Sentence[],
  used: readonly Spanned[],
  periodAt: PeriodAt,
): Draft[] {
  const cursor = { at: 0 };
  const out: Draft[] = [];
  const shared = newShared();
  const stating = sentences.map((sentence, i) => statingItems(text, sentence, sentences[i + 1]));
  const followFootnote = followFootnotes(text, sentences, shared, out);
  let paragraph = -1;
  let numbering: string | undefined;
  for (const [index, sentence] of sentences.entries()) {
    const near = followFootnote(sentence);
    forgetSentence(shared);
    const form = numberingOf(text, sentence);
    // An item says nothing of the one before it, so its figures can take neither that name nor that measure.
    if (form !== undefined && form === numbering)
      Object.assign(shared, { open: null, main: null, topic: null });
    numbering = form ?? numbering;
    if (shared.basis !== null && !keepsBasis(text.slice(sentence.start, sentence.start + 30)))
      shared.basis = null;
    const items = stating[index];
    if (items === undefined) continue;
    if (items.length === 0) {
      shared.open = null;
      shared.announcing = sentence.items;
      continue;
    }
    shared.fresh ||= sentence.paragraph !== paragraph;
    paragraph = sentence.paragraph;
    const known = near.length;
    const plans = findListedPlans(sentence);
    readSentence({
      text,
      items: plans === null ? items : withoutListedPlans(items, plans),
      index,
      shared,
      out: near,
      used,
      cursor,
      periodAt,
    });
    for (let i = known; i < near.length; i++) preferYearlyGrowth(near[i]);
    shared.announcing = null;
    if (near.length > known + 1) {
      nameRespectively(text, sentence.items, near.slice(known));
      compareRespectively(sentence.items, near.slice(known));
      if (plans !== null) addListedPlans(near, known, plans);
    }
    if (near !== out) out.push(...near.slice(known));
  }
  tellActorsApart(out);
  return out;
}

/** The form of the number that opens a sentence: "(0)" for "(12)", "0.0." for "2.1.". */
const numberingOf = (text: string, { items: [first] }: Sentence): string | undefined =>
  first?.t === 'list' && /\d/.test(text.slice(first.start, first.end))
    ? text.slice(first.start, first.end).replace(/\d+/g, '0')
    : undefined;

/** The items that state a sentence's figures: none where it has no figure, undefined where it is passed over. */
function statingItems(
  text: string,
  sentence: Sentence,
  next: Sentence | undefined,
): readonly Item[] | undefined {
  if (isUiLine(sentence.items)) return undefined;
  if (sentence.figures.length === 0) return [];
  if (isPersonal(text.slice(sentence.start, sentence.end)) || isWithdrawn(text, sentence, next))
    return undefined;
  return withoutVerdicts(text, withoutSource(text, withoutRankings(text, withoutJudgement(text, sentence))));
}

/** Clears what holds for one sentence only. */
function forgetSentence(shared: Shared): void {
  shared.first = null;
  shared.parent = null;
  shared.part = false;
  shared.within = null;
  shared.listed = null;
  shared.heading = null;
  shared.head = null;
  shared.headSum = 0;
  shared.sense = null;
  shared.lastBase = null;
  shared.listBase = null;
  shared.measured = null;
  shared.ahead = null;
  shared.changedOn = null;
  shared.nextBase = null;
  shared.opening = undefined;
  shared.listedChange = null;
}

/** "tăng 0,5% so với tháng trước, tăng 4% so với cùng kỳ": of several growths, the one on last year is the value. */
function preferYearlyGrowth(draft: Draft | undefined): void {
  if (draft?.growth !== true || draft.relations[0]?.type === 'yoy_pct' || draft.unit !== '%') return;
  const yearly = draft.relations.find((r) => r.type === 'yoy_pct')?.value;
  if (yearly === undefined || draft.value === undefined || draft.qualifier !== undefined) return;
  if (/^(?:prior_period|year_end)_pct$/.test(draft.relations[0]?.type ?? '')) draft.value = yearly;
}

const isChange = (lead: Lead): boolean => lead.senses.includes('rise') || lead.senses.includes('fall');

const OPENS_BASE =
  /^(?:(?:đầu|cuối) (?:năm|nhiệm)|(?:mức )?(?:bình quân|trung bình)|mức (?:chung|[^,;]* giao)|(?:\d+|hai|ba) năm trước|thời điểm|trước|cách đây|dự báo|số ước)/u;

/** "gấp 2 lần [bình quân cả nước]", "bằng 90% [đầu năm]": a base without "so với". */
function takesBareBase({ text, items }: Walk, { senses: [sense] }: Lead, at: number): boolean {
  if (sense === 'times') return items[at]?.key !== 'về';
  return sense === 'equal' && OPENS_BASE.test(text.slice(startOf(items, at), endOf(items, at + 5)));
}

/** Neither its unit nor a noun after it says what the figure measures. */
const standsAlone = ({ unit }: Figure, next: Item | undefined): boolean =>
  ((unit.kind !== 'count' && unit.kind !== 'guess') || /(?:lượt|con)$/u.test(unit.text)) &&
  (!isNoun(next) || /^(?:trong|vào|nhờ|dù|sau|năm)$/.test(next?.key ?? ''));

type Walk = Pick<Site, 'text' | 'items' | 'index' | 'shared' | 'out' | 'periodAt'> & {
  /** Places that count targets; their figures measure nothing else. */
  used: readonly Spanned[];
  cursor: { at: number };
};

/** Built field by field: spreading `walk` for every figure is several times slower. */
function siteOf(walk: Walk, at: number, figure: Figure, lead: Lead, tail: Tail, region: Region): Site {
  const { text, items, index, shared, out, periodAt } = walk;
  return { text, items, index, shared, out, periodAt, at, figure, lead, tail, region };
}

/** "So với tháng trước, CPI tăng 0,7%": a comparison that opens a sentence applies to its growth rates. */
function noteOpeningBasis({ items, text, shared, index, periodAt }: Walk): void {
  const from = items.findIndex((x) => x.t === 'figure' || x.key === 'so' || x.key === 'so với');
  const read = from < 0 || items[from]?.t === 'figure' ? null : readBase(items, from);
  if (read === null) return;
  const { base, to } = read;
  // "Đến nay, [so với năm 2020], …"
  const isSetOff =
    (base.time !== undefined || (from === 2 && items[0]?.t === 'time')) &&
    /^[,:]$/.test(items[from - 1]?.key ?? '') &&
    items[to]?.key === ',';
  if (from > (items[0]?.t === 'list' ? 1 : 0) && !isSetOff) return;
  settleBase(base, periodAt(index, items.find((x) => x.t === 'figure')?.start ?? 0), text);
  if (isPlanBase(base)) shared.listBase = base;
  shared.opening = base;
  noteBasis(shared, null, growthOn(base));
}

function readSentence(walk: Walk): void {
  const { items } = walk;
  noteOpeningBasis(walk);
  let cursor = 0;
  const brackets: (Subject | null)[] = [];
  for (let i = 0; i < items.length; i++) {
    const item = items[i];
    if (item === undefined) break;
    if (item.t === 'mark') keepSubject(walk.shared, item.key, brackets, i <= cursor);
    if (item.t !== 'figure' || i < cursor) continue;
    const lent = lentDenominator(items, i);
    const { unit } = item.figure;
    const listed = omittedUnit(items, i);
    const figure =
      lent !== ''
        ? { ...item.figure, unit: { ...unit, text: unit.text + lent } }
        : listed === null
          ? item.figure
          : { ...item.figure, unit: listed };
    const lead = readLead(items, i, cursor);
    const ranked = lead.senses[0] === 'rank';
    if (!ranked && (figure.unit.kind === 'never' || figure.unit.kind === 'none')) continue;
    if (figure.unit.text === 'chỉ tiêu' || overlapsAny(walk.used, item.start, item.end, walk.cursor)) {
      cursor = i + 1;
      continue;
    }
    const j = findArrival(items, i, lead);
    if (j >= 0) {
      // "giảm từ 28,4% xuống còn 22,9%": the first figure is where it came from
      const arrived = readLead(items, j, i + 1);
      const end = readTail(items, j + 1);
      const senses: Lead['senses'] = ['left'];
      const last = (items[j] as Item & { t: 'figure' }).figure;
      const second =
        last.unit.kind === 'none' ? { ...last, unit: omittedUnit(items, j) ?? figure.unit } : last;
      const region = readRegion(items, cursor, lead.from, false, standsAlone(second, items[end.to]));
      const site = siteOf(walk, j, second, { ...arrived, senses, verbs: ['còn'] }, end, region);
      const known = walk.out.length;
      cursor = afterOwnTime(items, Math.max(readOne(site), j + 1));
      const reached = walk.out[known];
      const started = reached === undefined ? null : startingValue(items, i, j, reached);
      if (started !== null) walk.out.splice(known, 0, started);
      continue;
    }
    // "khám thai đủ 4 lần [85%]": how often is part of the name
    if (figure.unit.text === 'lần' && lead.senses.length === 0 && items[i - 1]?.t === 'word') continue;
    if (isPerUnit(items, i, lead) || isInsideName(items, i) || isFraction(items, i)) continue;
    if (countsInName(items, i, lead) || isSizeInTitle(items, i, lead) || isClassOfCommunes(items, i))
      continue;
    if (isSizeClass(items, i, lead) || isDistance(items, i) || isVote(items, i)) continue;
    if (countsSeasons(items, i, lead) || isDeniedLimit(items, i) || isClubLimit(items, i, lead)) continue;
    const tail = readTail(items, i + 1);
    if (tail.base === undefined && takesBareBase(walk, lead, tail.to))
      Object.assign(tail, readBase(items, tail.to, true));
    if (tail.base === undefined && (isChange(lead) || ['equal', 'times'].includes(lead.senses[0] ?? '')))
      Object.assign(tail, baseAfterShare(items, i + 1), lead.paren && baseAfterBracket(items, i + 1));
    const region = readRegion(items, cursor, lead.from, lead.colon, standsAlone(figure, items[tail.to]));
    const site = siteOf(walk, i, figure, lead, tail, region);
    const afterShares = readChainedShares(site);
    if (afterShares !== null) {
      cursor = afterShares;
      continue;
    }
    markDifference(site, cursor);
    cursor = afterOwnTime(items, Math.max(readOne(site), i + 1));
    if (tail.base !== undefined && figure.unit.kind === 'percent' && !isChange(lead))
      walk.shared.share = tail.base;
    if (isChange(lead)) walk.shared.changedOn = tail.base ?? null;
    if (tail.base !== undefined && tail.to > i + 1) walk.shared.lastBase = { base: tail.base, to: tail.to };
  }
}

/** In items: the words between a figure and the time that ends its clause. */
const MOST_BEFORE_TIME = 8;

/**
 * "đạt 25 triệu đồng [trong năm 2023] (tăng 9%)", "thu 90 tỷ đồng [từ du lịch năm 2023], tăng 9%": a time that ends a
 * figure's clause is not that of the next figure.
 */
function afterOwnTime(items: readonly Item[], from: number): number {
  if (items[from - 1]?.t === 'mark') return from;
  let at = from;
  while (at < from + 2 && ['chỉ', 'trong', 'vào', 'sau'].includes(items[at]?.key ?? '')) at++;
  const isNext = items[at]?.t === 'time';
  while (at < from + MOST_BEFORE_TIME && (items[at]?.t === 'word' || isLex(items[at], ['fixed', 'from'])))
    at++;
  const ends = items[at]?.t === 'time' && /^[,(]$/.test(items[at + 1]?.key ?? '');
  return ends && (isNext || /^(?:tăng|giảm)$/.test(items[at + 2]?.key ?? '')) ? at + 1 : from;
}

type Subject = Pick<Shared, 'open' | 'part' | 'parent' | 'within'>;

/** Text after parentheses continues the subject before them, where the parentheses only added to it. */
function keepSubject(shared: Shared, mark: string, brackets: (Subject | null)[], adds: boolean): void {
  if (mark === '(') {
    const { open, part, parent, within } = shared;
    brackets.push(adds && open !== null ? { open, part, parent, within } : null);
    if (adds) shared.within = open;
  } else if (mark === ')') Object.assign(shared, brackets.pop() ?? {});
}
