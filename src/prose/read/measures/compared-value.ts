// Figures that state what another one is compared with ("so với năm 2025 (4,9%)", "cao hơn kịch bản 4,7%", "cả nước
// đạt 78%").

import { type Base, GROWTHS, isEarlier, isPlanBase, settleBase } from '../grammar/comparison.ts';
import { isGrowthName } from '../grammar/judge.ts';
import { opensIndicator } from '../grammar/narrated-subject.ts';
import { UNITS } from '../lexicon/units.ts';
import { nameAfter, nameText } from '../names/names.ts';
import { type Draft, insideParens, type Site } from '../site.ts';
import { endOf, startOf } from '../text/spans.ts';
import type { TimeMention } from '../tokens/dates.ts';
import type { Item } from '../tokens/items.ts';
import { matchItems } from '../tokens/match-items.ts';
import { attachRelation } from './attach.ts';
import { figureValue, type Role } from './classify.ts';
import { readEquivalent, readExact } from './restated-amount.ts';
import { isGapToPrior } from './same-figure.ts';

const COUNTRY =
  /^(?:(?:mức |bình quân |trung bình |chung |của )*(?:cả nước|toàn quốc)|(?:bình quân|trung bình)(?: chung| của| toàn)* (?:tỉnh|huyện))$/;

/** "đạt 89% (trung bình cả nước là [91%])". */
export const namesCountry = ({ region: { name }, items, at }: Site): boolean =>
  name.length > 0 &&
  name.length < 6 &&
  COUNTRY.test(name.map((x) => x.key).join(' ')) &&
  insideParens(items, at);

/** "tăng 14,6% (trước đó [14,5%])": the value of an earlier report. */
export const saysBefore = ({ items, at }: Site): boolean =>
  items[at - 1]?.key === 'đó' && items[at - 2]?.key === 'trước' && insideParens(items, at);

/** Of the same size as the figure compared: the base's own value and no difference from it. */
function isOfSize(site: Site, open: Draft): boolean {
  const own = Number(open.value ?? open.valueMax);
  const value = Number(site.figure.value ?? site.figure.max);
  const { kind, text } = site.figure.unit;
  const isSame = open.unit === text || (kind === 'count' && open.unit?.startsWith(`${text} `) === true);
  return isSame && value > own * 0.4 && value < own * 2.5;
}

/** "27 hộ, ít hơn năm trước [12 hộ]": last year's value would have to be the larger one. */
const isOnWrongSide = ({ region, figure }: Site, open: Draft): boolean =>
  region.below === true && Number(figure.value) < Number(open.value);

const EXCEEDS_BY = /(?:nhiều|cao) hơn (?:cùng kỳ |năm (?:ngoái|trước|\d{4}) )+$/u;
/** Below this share of the result, a writer would add a word such as "mức" to last year's value. */
const LEAST_OF_RESULT = 0.65;

/** "25 tỷ đồng, nhiều hơn năm ngoái [11 tỷ đồng]". */
const isExcess = ({ text, items, at, figure }: Site, open: Draft): boolean =>
  figure.unit.kind !== 'percent' &&
  Number(figure.value) < LEAST_OF_RESULT * Number(open.value) &&
  EXCEEDS_BY.test(text.slice(open.end, startOf(items, at)));

/** "cao hơn tháng 9 là 14% và cao hơn cùng kỳ [15%]": a growth on the month before is followed by that on last year. */
const isSecondGrowth = ({ region }: Site, { growth, relations }: Draft): boolean =>
  growth &&
  region.against?.kind === 'prior' &&
  relations.length === 1 &&
  relations[0]?.type === 'prior_period_pct';

const GROWS = new Set(['rise', 'fall', 'grow']);

/** "thấp hơn nhiều mức tăng 3,9% của quý I/2025": the nearer verb belongs to what is compared with. */
const isGrowthCompared = ({ lead }: Site): boolean =>
  lead.verbs.length > 1 && /hơn$/.test(lead.verbs.at(-1) ?? '') && GROWS.has(lead.senses[0] ?? '');

const COMPARED_RATE = /(?:hơn|so với|so|xấp xỉ|tương đương|ngang) (?:tốc độ|mức) (?:tăng|giảm)(?: trưởng)?$/;

const isTime = (item: Item | undefined): boolean =>
  item?.t === 'time' || (item?.t === 'lex' && item.lex.cls === 'prior');

/** Whether a time is in the year before that of the open measure. */
export function isBefore({ periodAt, index, shared: { open } }: Site, { year }: TimeMention): boolean {
  const own = periodAt(index, open?.at ?? 0) ?? '';
  return Number(year) === Number(own.slice(0, 4)) - 1;
}

/** "chỉ cao hơn tốc độ tăng [3,2%] của quý I/2020", "so với mức tăng [7%] cùng kỳ", ", cùng kỳ tăng [6%]". */
export function followsComparedRate(site: Site): boolean {
  const { items, at, tail, lead, figure, shared, index } = site;
  const { open } = shared;
  if (figure.unit.kind !== 'percent' || open?.sentence !== index) return false;
  // "(cùng kỳ đạt 3 triệu lượt, tăng [21%])"
  const isOfPrior = open.relations.at(-1)?.type === 'prior_value' && !site.region.plan;
  if (isOfPrior && !lead.paren && insideParens(items, at)) return true;
  // "tăng 7% so cùng kỳ (quý I/2022 tăng [5,8%])"
  const isOfBase = shared.lastBase?.to === lead.from && shared.lastBase.base.kind === 'prior';
  if (isOfBase && open.growth && lead.paren && lead.times.some((time) => isBefore(site, time))) return true;
  // "Tốc độ tăng đạt 7%, cao hơn so với năm 2025 (tăng [5,8%])"
  const isBesideBase = isOfBase || site.region.base?.kind === 'prior';
  if (isBesideBase && isGrowthName(open.indicator) && lead.paren && isOfSize(site, open)) return true;
  const before = items.slice(Math.max(0, at - 4), at);
  if (
    before.some(({ key }) => key.includes('mức') || key.startsWith('tốc độ')) &&
    COMPARED_RATE.test(before.map((x) => x.key).join(' '))
  )
    return tail.base !== undefined || isTime(items[tail.to]) || isTime(items[tail.to + 1]);
  let from = lead.from - 1;
  while (items[from]?.t === 'time') from--;
  const opens = isTime(items[from]) && /^(?:[,;]|trong khi(?: đó)?)$/.test(items[from - 1]?.key ?? '');
  return opens && tail.base === undefined && open.relations.some((r) => GROWTHS.has(r.type));
}

/** "so với cùng kỳ năm 2016 là [82 tỷ]", "giảm mạnh so với mức [63%]", ", cùng kỳ chỉ đạt [7 tỷ]": the earlier value itself. */
export function followsEarlierTime(site: Site): boolean {
  const { items, lead, figure, shared, index } = site;
  const { open } = shared;
  if (open?.sentence !== index || lead.senses.some((sense) => sense !== 'level')) return false;
  let at = lead.from - 1;
  while (items[at]?.t === 'time') at--;
  const before = items[at];
  if (before?.t !== 'lex') return false;
  const isNamed = before.lex.cls === 'prior' || (before.lex.cls === 'versus' && items[at + 1]?.key === 'mức');
  if (!isNamed || /hơn$/.test(items[at - 1]?.key ?? '')) return false;
  if (figure.unit.kind === 'percent') return isOfSize(site, open);
  const isStated = lead.paren || lead.senses.length > 0 || items[at + 1]?.key === 'mức';
  return isStated && figure.unit.text.split(' ').at(-1) === open.unit?.split(' ').at(-1);
}

/** "thấp hơn nhiều so với mức 6% [của toàn tỉnh]" is no figure of the year before. */
const OF_PLACE =
  /^ của ((?:toàn |cả )?(?:tỉnh|huyện|vùng|thành phố)|cả nước|toàn quốc)(?![A-Za-zÀ-ỹ]| năm| cùng)/u;

const BEFORE_RIVAL = /(?:hơn|vượt|so với)(?: xa| nhiều| hẳn)? (?:mức|tốc độ)(?: tăng| giảm)?(?: trưởng)? $/u;
const NO_RIVAL =
  /năm|tháng|quý|kỳ|giai đoạn|kế hoạch|nghị quyết|dự toán|kịch bản|(?:chỉ|mục) tiêu|giao|đề ra|HĐND/iu;

/** "tăng 12%, cao hơn mức tăng 9% của [toàn ngành]": the figure is another subject's, and no difference. */
export function rivalAfter({ text, items, at, tail, shared, index }: Site): Base | null {
  if (items[tail.to]?.key !== 'của' || shared.open?.sentence !== index || isTime(items[tail.to + 1]))
    return null;
  if (!BEFORE_RIVAL.test(text.slice(shared.open.end, startOf(items, at)))) return null;
  const named = nameAfter(items, tail.to + 1).items;
  const words = nameText(text, named);
  if (words === '' || NO_RIVAL.test(words) || OF_PLACE.test(` của ${words}`)) return null;
  return { kind: 'other', text: words, start: startOf(named, 0), end: endOf(named, named.length - 1) };
}

const opensMeasure = (words: readonly Item[], at: number): boolean =>
  (opensIndicator(words, at) || (words[at]?.key === 'số' && matchItems(UNITS, words, at + 1) > 0)) &&
  !/^(?:tốc độ|mức|t[ỷỉ] lệ|con số)/u.test(words[at]?.key ?? '');

/** "GRDP tăng 8%, [thu ngân sách] cao hơn cùng kỳ 10%": the clause compares another measure. */
function hasOwnSubject({ items }: Site, open: Draft, against: Base): boolean {
  const words = items.filter(({ start, end }) => start >= open.end && end <= against.start);
  const clause = words.findLastIndex(({ key }) => key === ',' || key === ';' || key === ')') + 1;
  return opensMeasure(
    words,
    clause + Number(/^(?:còn|nhưng|song|và|trong khi)$/.test(words[clause]?.key ?? '')),
  );
}

/** "Chi ngân sách giảm 2% so với cùng kỳ (đạt [900 tỷ đồng])": the result has no other amount. */
const statesOwnAmount = ({ text, items, at, figure }: Site, open: Draft): boolean =>
  open.growth &&
  figure.unit.kind !== 'percent' &&
  /\((?:ước )?đạt $/u.test(text.slice(open.end, startOf(items, at)));

/** The base whose value this figure is, if it is one. */
function baseTold(site: Site, role: Role, open: Draft): Base | null {
  const { lead, region, shared, items, at } = site;
  const rival = rivalAfter(site);
  if (rival !== null) return rival;
  if (
    region.against !== undefined &&
    (lead.paren ||
      (!hasOwnSubject(site, open, region.against) &&
        isOfSize(site, open) &&
        !isOnWrongSide(site, open) &&
        !isExcess(site, open) &&
        !isSecondGrowth(site, open)))
  )
    return region.against;
  // "tăng 5,3% so với kế hoạch tăng [7%]"
  const isBeside = open.growth && site.figure.unit.kind === 'percent' && region.base?.start === open.end + 1;
  if (isBeside && region.base?.kind === 'plan') return region.base;
  if (isGrowthCompared(site) || followsComparedRate(site) || followsEarlierTime(site)) {
    const [start, end] = [startOf(items, at), endOf(items, at)];
    const place = OF_PLACE.exec(site.text.slice(end, end + 40))?.[1];
    return { kind: place === undefined ? 'prior' : 'other', text: place ?? '', start, end };
  }
  // "tăng 6%, cao hơn mức 4% của cùng kỳ năm trước"
  const [of, earlier] = [items[site.tail.to], items[site.tail.to + 1]];
  const isOfPrior =
    of?.key === 'của' && (earlier?.t === 'time' || (earlier?.t === 'lex' && earlier.lex.cls === 'prior'));
  if (isOfPrior && items.slice(lead.from, at).some((x) => /hơn mức$/.test(x.key)))
    return { kind: 'prior', text: '', start: of.start, end: earlier.end };
  // "; so với năm 2025 (422 chi bộ), giảm 12 chi bộ"
  if (lead.paren && lead.senses.length === 0 && region.base !== undefined && isOfSize(site, open)) {
    settleBase(region.base, site.periodAt(site.index, open.at ?? open.start), site.text);
    shared.changedOn = region.base;
    return region.base;
  }
  const last = /^(?:tương|đóng góp|chiếm)/u.test(lead.verbs[0] ?? '') ? null : shared.lastBase;
  if (role.role === 'level' && lead.paren && last !== null && last.to === lead.from)
    return last.base.kind === 'prior' && statesOwnAmount(site, open) ? null : last.base;
  // "đạt 18,5% (cùng kỳ 15,2%)"
  const [opener, prior] = [items[lead.from - 2], items[lead.from - 1]];
  if (opener?.key === '(' && prior?.t === 'lex' && prior.lex.cls === 'prior')
    return { kind: 'prior', text: prior.key, start: prior.start, end: prior.end };
  if (namesCountry(site) || saysBefore(site)) {
    const name = saysBefore(site) ? items.slice(at - 2, at) : region.name;
    return {
      kind: 'other',
      text: name.map((x) => x.key).join(' '),
      start: startOf(name, 0),
      end: endOf(name, name.length - 1),
    };
  }
  return null;
}

const isUnrelatedRate = ({ figure }: Site, open: Draft): boolean =>
  figure.unit.kind === 'percent' &&
  open.unit?.startsWith('%') === false &&
  !open.relations.some(({ type }) => type.includes('pct') || type === 'ratio');

/** What reading the figure came to: a plan to be read, a relation that was added, or neither. */
export function readComparedValue(site: Site, role: Role): 'plan' | 'done' | null {
  const { figure, shared, index } = site;
  const { open } = shared;
  if (open === null || open.sentence !== index) return null;
  const base = baseTold(site, role, open);
  if (base !== null) {
    if (isPlanBase(base)) return 'plan';
    const fell = figure.unit.kind === 'percent' && (site.lead.senses[0] === 'fall' || site.lead.negative);
    const value = { ...figureValue(figure, fell), unit: figure.unit.text };
    // "26 xã đạt chuẩn, không còn xã dưới 5 tiêu chí (cả nước còn [11%])" compares something else.
    if (namesCountry(site) && isUnrelatedRate(site, open)) {
      open.unread = [
        ...(open.unread ?? []),
        { start: startOf(site.items, site.at), end: endOf(site.items, site.at) },
      ];
      return 'done';
    }
    // "45 dự án, vốn 900 tỷ đồng (cùng kỳ có [30 dự án])"
    const count = site.out.at(-2);
    const isOfCount =
      figure.unit.kind === 'count' &&
      open.unit !== value.unit &&
      count?.unit === value.unit &&
      count.sentence === index;
    attachRelation(
      site,
      isOfCount ? count : open,
      isEarlier(base)
        ? { type: 'prior_value', ...value }
        : { type: 'other_value', ...value, basis: base.text },
    );
    return 'done';
  }
  if (isMilestone(site, open)) return 'done';
  if (isGapToPrior(open, site.figure.value) && site.figure.unit.text === open.unit) {
    const fell = Number(open.value) < Number(open.relations.at(-1)?.value);
    attachRelation(site, open, { type: 'yoy_abs', ...figureValue(site.figure, fell), unit: open.unit });
    return 'done';
  }
  return readExact(site, role, open) || readEquivalent(site, role, open) ? 'done' : null;
}

/** "đạt 41,7 vạn tấn, lần đầu vượt mốc [40 vạn tấn]": a round figure that the result passed is no second result. */
const isMilestone = ({ figure, lead, region }: Site, open: Draft): boolean =>
  ['vượt mốc', 'qua mốc', 'vượt ngưỡng'].includes(lead.verbs[0] ?? '') &&
  region.name.length === 0 &&
  open.unit === figure.unit.text &&
  Number(open.value) > Number(figure.value);

/**
 * "chiếm 6% so với [150.000 hộ]", "tăng 4% so với [480 tỷ đồng] của năm 2025": the amount that the relation before it
 * was computed from. Returns the next item, or null.
 */
export function readComparedAmount(site: Site): number | null {
  const { items, at, figure, tail, index } = site;
  const before = items[at - 1];
  if (before?.t !== 'lex' || before.lex.cls !== 'versus' || figure.unit.kind === 'percent') return null;
  const { open } = site.shared;
  if (open?.sentence !== index) return null;
  const value = { ...figureValue(figure, false), unit: figure.unit.text };
  const last = open.relations.length - 1;
  if (open.relations[last]?.type === 'share_pct' && Number(figure.value) > Number(open.value)) {
    attachRelation(site, open, { type: 'other_value', ...value, basis: 'tổng số' });
    // the share stays last, since a change after it is the share's
    open.relations.push(...open.relations.splice(last, 1));
    return tail.to;
  }
  const time = tail.to + (items[tail.to]?.key === 'của' ? 1 : 0);
  const isDated = isEarlier(tail.base) || isTime(items[time]);
  // "đạt 67 triệu đồng/người, so với 61 triệu đồng của năm trước"
  if (!isDated || !`${open.unit}/`.startsWith(`${figure.unit.text}/`)) return null;
  attachRelation(site, open, { type: 'prior_value', ...value });
  return isTime(items[time]) ? time + 1 : tail.to;
}
