// What follows a figure and belongs to it: a bound ("trở lên"), a rhythm ("mỗi năm"), and what the figure is
// compared with ("dự toán Trung ương giao", "so với cùng kỳ năm trước").

import type { Qualifier } from '../../facts.ts';
import { endOf, startOf } from '../text/spans.ts';
import type { Item } from '../tokens/items.ts';
import type { Base, BaseKind } from './comparison.ts';
import { CENTRAL, estimateName, LOCAL, planName } from './plan-names.ts';

export type Tail = { to: number; base?: Base; qualifier?: Qualifier; perYear: boolean };

const BASE_LIMIT = 14;

export function readTail(items: readonly Item[], from: number): Tail {
  const tail: Tail = { to: from, base: undefined, qualifier: undefined, perYear: false };
  let i = from;
  for (let n = 0; n < 3; n++) {
    const item = items[i];
    if (item?.t === 'lex' && item.lex.cls === 'bound') tail.qualifier = item.lex.qualifier;
    else if (item?.t === 'lex' && item.lex.cls === 'average' && item.lex.annual) tail.perYear = true;
    else if (item?.key === '/' && items[i + 1]?.key === 'năm' && tail.qualifier !== undefined) {
      // "10 đảng viên trở lên/năm"
      tail.perYear = true;
      i++;
    } else break;
    i++;
  }
  tail.to = i;
  const base = readBase(items, i) ?? readSetOffBase(items, i);
  if (base !== null && !opensPlannedRate(items, from - 1, base)) {
    tail.base = base.base;
    tail.to = base.to;
  }
  return tail;
}

/** "tăng 5% [(so với cùng kỳ)]", "tăng 5% [nếu so với cùng kỳ]", "…, đạt 98% [theo kế hoạch]". */
function readSetOffBase(items: readonly Item[], from: number): ReturnType<typeof readBase> {
  const key = items[from]?.key;
  if (key !== '(' && key !== 'nếu' && key !== 'theo') return null;
  const isShare =
    /^[,(]$/.test(items[from - 3]?.key ?? '') && /^(?:đạt|bằng)$/.test(items[from - 2]?.key ?? '');
  if (key === 'theo') return isShare && isPlan(items[from + 1]) ? readBase(items, from + 1) : null;
  const isCompared = isShare || /^(?:tăng|giảm|vượt|bằng)$/.test(items[from - 2]?.key ?? '');
  const found =
    isCompared && /^so(?: |$)/.test(items[from + 1]?.key ?? '') ? readBase(items, from + 1) : null;
  if (found === null) return null;
  const end = items[found.to]?.key ?? '.';
  if (key === '(') return end === ')' ? { base: found.base, to: found.to + 1 } : null;
  return /^[,;.)]$/.test(end) ? found : null;
}

/** "tăng 5,3% so với kế hoạch [tăng 7%]": the rate stands beside its plan, and is no share of it. */
function opensPlannedRate(
  items: readonly Item[],
  at: number,
  { base, to }: { base: Base; to: number },
): boolean {
  const own = items[at];
  if (base.kind !== 'plan' || own?.t !== 'figure' || own.figure.unit.kind !== 'percent') return false;
  if (!/^so/.test(items[at + 1]?.key ?? '')) return false;
  let next = to;
  while (next < to + 3 && /^(?:là|tăng|từ|đề ra)$/.test(items[next]?.key ?? '')) next++;
  const plan = items[next];
  if (plan?.t !== 'figure' || plan.figure.unit.kind !== 'percent' || readBase(items, next + 1) !== null)
    return false;
  return Number(own.figure.value) < MOST_RATE;
}

/** A larger percentage is a share of the plan, whatever follows. */
const MOST_RATE = 50;

/** "tăng 132 tỷ đồng [(+5%) so với đầu năm]": the comparison stands behind a bracket that restates the figure. */
export function baseAfterShare(items: readonly Item[], from: number): Pick<Tail, 'base'> {
  if (items[from]?.key !== '(') return {};
  const close = from + (items[from + 1]?.t === 'lex' ? 3 : 2);
  const next = items[close + 1];
  const isAside = items[close - 1]?.t === 'figure' && items[close]?.key === ')';
  const base =
    isAside && next?.t === 'lex' && next.lex.cls === 'versus' ? readBase(items, close + 1)?.base : undefined;
  return base === undefined ? {} : { base };
}

/** "đạt 90 tỷ đồng (tăng 12%[) so với dự toán]". */
export function baseAfterBracket(items: readonly Item[], from: number): Pick<Tail, 'base'> {
  const next = items[from + 1];
  const follows = items[from]?.key === ')' && next?.t === 'lex' && next.lex.cls === 'versus';
  const base = follows ? readBase(items, from + 1)?.base : undefined;
  return base === undefined ? {} : { base };
}

/** The comparison that begins at item `from`: with "so (với)" or straight at its noun. */
export function readBase(
  items: readonly Item[],
  from: number,
  compared = false,
): { base: Base; to: number } | null {
  let i = from;
  const first = items[i];
  if (first === undefined) return null;
  if (first.t === 'mark' && first.key === '/' && isPlan(items[i + 1])) {
    if (statesPlan(items, i + 2)) return null;
    i++;
  }
  if (first.t === 'word' && (first.key === 'của' || first.key === 'tổng') && isPlan(items[i + 1])) i++;
  let versus = compared;
  const opener = items[i];
  if (opener?.t === 'lex' && opener.lex.cls === 'versus') {
    versus = true;
    i++;
    while (['với', 'cùng'].includes(items[i]?.key ?? '')) i++;
  }
  if (versus && (items[i]?.key === 'cả' || items[i]?.key === 'mức')) i++;
  // "so tháng cùng kỳ năm 2021"
  const next = items[i + 1];
  if (
    next?.t === 'lex' &&
    next.lex.cls === 'prior' &&
    (versus ? /^(?:tháng|quý)$/ : /^vụ$/).test(items[i]?.key ?? '')
  )
    i++;
  const noun = items[i];
  if (noun === undefined) return null;
  const start = startOf(items, from);
  if (isPlan(noun)) return planBase(items, i, start);
  if (versus && noun.t === 'lex' && noun.lex.cls === 'aim' && noun.key.startsWith('mục tiêu'))
    return planBase(items, i, start);
  if (!versus && noun.t === 'lex' && noun.key === 'mục tiêu') return planBase(items, i, start);
  if (noun.t === 'lex' && noun.lex.cls === 'prior')
    return !versus && datesRate(items, i) ? null : priorBase(items, i, start);
  // "gấp 2 lần năm 2020"
  if (noun.t === 'time' && noun.time.aside === true && items[i - 1]?.t === 'figure')
    return priorBase(items, i, start);
  // "106% mức thành phố phấn đấu"
  const aim = noun.key === 'mức' ? items.slice(i, i + 5).findIndex((x) => x.key === 'phấn đấu') : -1;
  if (aim > 0) {
    const text = items
      .slice(i, i + aim + 1)
      .map((x) => x.key)
      .join(' ');
    const end = endOf(items, i + aim);
    return {
      base: { kind: 'local', text, start, end, name: estimateName(text) },
      to: i + aim + 1,
    };
  }
  // "tăng 188% kể từ năm 2020"
  if (noun.key === 'kể' && items[i + 2]?.t === 'time' && /^(?:tăng|giảm)/.test(items[i - 2]?.key ?? ''))
    return priorBase(items, i + 2, startOf(items, i + 2));
  // "bằng 95% thực hiện năm 2025"
  const done = noun.key === 'số' ? i + 1 : i;
  if (
    items[i - 2]?.key === 'bằng' &&
    items[done + 1]?.t === 'time' &&
    /^(?:thực hiện|của)$/.test(items[done]?.key ?? '')
  )
    return priorBase(items, done + 1, start);
  if (!versus) return namesAssigner(items, i) ? planBase(items, i, start) : null;
  const time = timeAfterGrowthWords(items, i);
  if (time !== null) return priorBase(items, time, start);
  return monthBase(items, i, start) ?? otherBase(items, i, start);
}

/** "Tỷ lệ hộ nghèo là 4,6% [năm ngoái]" is last year's rate, and no share of it. */
function datesRate(items: readonly Item[], at: number): boolean {
  const rate = items[at - 1];
  const isRate = rate?.t === 'figure' && rate.figure.unit.kind === 'percent';
  return (
    isRate && Number(rate.figure.value) < MOST_RATE && /^(?:là|còn|ở mức)$/.test(items[at - 2]?.key ?? '')
  );
}

/** "23,4%/KH 25%", "tăng 8%/KH tăng 4%": the plan follows the stroke, so the result is no share of it. */
function statesPlan(items: readonly Item[], from: number): boolean {
  const at = items[from]?.t === 'time' ? from + 1 : from;
  const changes = (x: Item | undefined): boolean => /^(?:tăng|giảm)(?: |$)/.test(x?.key ?? '');
  const repeatsVerb = changes(items[at]) && items.slice(Math.max(0, at - 5), at - 3).some(changes);
  return items[repeatsVerb || /^(?:là|:|từ|trên)$/.test(items[at]?.key ?? '') ? at + 1 : at]?.t === 'figure';
}

/** Words that only repeat what is compared: "so với mức tăng của năm 2025", "so với bình quân cùng kỳ". */
const SAME_THING = new Set(
  'mức tăng giảm trưởng của tốc độ số bình quân trung thực hiện kết quả tổng con ước trong thời điểm cuối'.split(
    ' ',
  ),
);

/** "kỳ [gốc]", "kỳ [họp]": no short form of "cùng kỳ". */
const OCCASION = /^(?:gốc|họp|báo|điều|kiểm)$/;

/** Where the time begins that a comparison names, with nothing before it but words for the compared thing itself. */
function timeAfterGrowthWords(items: readonly Item[], from: number): number | null {
  for (let i = from; i < from + 6; i++) {
    const item = items[i];
    if (item === undefined) return null;
    if (item.t === 'time' || (item.t === 'lex' && item.lex.cls === 'prior')) return i;
    if (item.t === 'word' && item.key === 'kỳ' && i === from && !OCCASION.test(items[i + 1]?.key ?? ''))
      return i;
    if (item.t === 'mark' || item.t === 'figure' || item.t === 'ref') return null;
    if (!item.key.split(' ').every((word) => SAME_THING.has(word))) return null;
  }
  return null;
}

/** "tháng 4", "tháng 12 năm trước". */
function monthBase(items: readonly Item[], from: number, start: number): { base: Base; to: number } | null {
  const [word, number] = [items[from], items[from + 1]];
  if (word?.key !== 'tháng' || number === undefined) return null;
  const value = number.t === 'figure' ? Number(number.figure.value) : Number(number.key);
  if (!Number.isInteger(value) || value < 1 || value > 12) return null;
  let to = from + 2;
  const lastYear =
    /^(?:trước|ngoái)$/.test(items[to]?.key ?? '') || /^năm (?:trước|ngoái)$/.test(items[to]?.key ?? '');
  if (lastYear) to++;
  const text = `tháng ${value}${lastYear ? ' năm trước' : ''}`;
  const end = endOf(items, to - 1);
  return { base: { kind: 'prior', text, start, end, month: { no: value, lastYear } }, to };
}

/** Another place, or several years back. */
const ELSEWHERE = /cả nước|toàn|tỉnh|huyện|vùng|khu vực|(?:hai|ba|bốn|năm|mười|mấy|vài|những|các|nhiều)$/;
/** "so với [mức trình HĐND] tháng trước": an earlier figure for the same period. */
const EARLIER_FIGURE = /(?:^| )(?:dự báo|trình|công bố)(?: |$)/;
const SEASON = /^(?:vụ|niên vụ|mùa|dịp|tết|kỳ nghỉ|năm học)(?: |$)/;

/** "Trung du [và miền núi phía Bắc]" is one region. */
const FIRST_OF_REGION = /(?:trung du|bắc trung bộ)$/;

/** "vụ mùa [2025]", "số doanh nghiệp [và] chi nhánh giải thể.": `words` are those of the basis so far. */
function continuesBase(items: readonly Item[], at: number, words: readonly string[]): boolean {
  const item = items[at];
  // "so với [9 tháng]", "so với [2 tỉnh] lân cận"
  if (countsYears(item))
    return words.length === 0 || words.at(-1) === 'đây' || /^(?:trước|về)/.test(items[at + 1]?.key ?? '');
  if (item?.key === 'có' && words.at(-1) === 'khi') return true;
  // "số [ước] trình HĐND"
  if (item?.t === 'lex' && item.lex.cls === 'estimate') return words.length === 0 || words.at(-1) === 'số';
  if (item?.t === 'figure') {
    const { unit, value = '' } = item.figure;
    return (
      (SEASON.test(words.join(' ')) || words[0] === 'kỳ') && unit.kind === 'none' && /^20\d\d$/.test(value)
    );
  }
  if (item?.key !== 'và') return false;
  if (FIRST_OF_REGION.test(words.join(' ')) && /^(?:miền|duyên)/.test(items[at + 1]?.key ?? '')) return true;
  if (words[0] !== 'số') return false;
  return items.slice(at + 1, at + BASE_LIMIT).find((x) => x.t !== 'word')?.t === 'mark';
}

/** "So với [đầu năm] tỷ lệ hộ nghèo giảm 2%": where the comma is left out, the subject follows such a time. */
const WHOLE_TIME = /^(?:thời điểm )?(?:đầu|cuối) (?:năm|kỳ|nhiệm kỳ)$/;
const opensSubject = (items: readonly Item[], at: number): boolean =>
  !/^(?:nay|trước|ngoái|học|này|qua)$/.test(items[at]?.key ?? '');

/** A basis that is neither a plan nor a known time is quoted. */
function otherBase(items: readonly Item[], from: number, start: number): { base: Base; to: number } | null {
  const words: string[] = [];
  const opensClause = from < 2 || items[from - 2]?.t === 'mark';
  let to = from;
  while (items[to]?.t === 'lex' && items[to]?.key.split(' ').every((word) => SAME_THING.has(word))) to++;
  for (const item of items.slice(to, from + BASE_LIMIT)) {
    if (stopsBase(item, items[to + 1]) && !continuesBase(items, to, words)) break;
    if (opensClause && WHOLE_TIME.test(words.join(' ')) && item.t !== 'time' && opensSubject(items, to))
      break;
    to++;
    if (item.t !== 'time') words.push(item.key);
  }
  if (to === from) return null;
  const text = words.join(' ');
  // "so với vụ Hè thu năm trước", "so với dịp Tết năm 2025": the same season of an earlier year
  const after = items[to];
  if (after?.t === 'lex' && after.lex.cls === 'prior' && !ELSEWHERE.test(text)) {
    const prior = priorBase(items, to, start);
    return EARLIER_FIGURE.test(text) ? { ...prior, base: { ...prior.base, kind: 'other' } } : prior;
  }
  if (SEASON.test(text) && (items[to - 1]?.t === 'time' || /\d|#| trước$/.test(text)))
    return { base: { kind: 'prior', text, start, end: endOf(items, to - 1) }, to };
  if (after?.key === 'năm trước') to++;
  // "so với HĐND huyện giao": what was assigned is a plan
  if (/(?:^| )giao$/.test(text)) return planBase(items, from, start);
  const kind: BaseKind = /^(?:thời điểm |số )?(?:đầu|cuối) (?:năm|kỳ)/.test(text)
    ? 'year_end'
    : /^(?:trước|năm|giai đoạn|nhiệm kỳ|đầu|cuối)/.test(text)
      ? 'prior'
      : 'other';
  return { base: { kind, text, start, end: endOf(items, to - 1) }, to };
}

/** "5 năm" has no unit of measure. */
const countsYears = (item: Item | undefined): boolean =>
  item?.t === 'figure' &&
  item.figure.unit.kind === 'never' &&
  /^(?:[2-9]|[1-4]\d)$/.test(item.figure.value ?? '');

const isPlan = (item: Item | undefined): boolean => item?.t === 'lex' && item.lex.cls === 'plan';

function planBase(items: readonly Item[], at: number, start: number): { base: Base; to: number } {
  const words: string[] = [];
  let estimate = false;
  let time: Base['time'];
  let to = at;
  for (const item of items.slice(at, at + BASE_LIMIT)) {
    if (to > at && stopsBase(item, items[to + 1]) && !countsYears(item)) break;
    if (item.t === 'time') time = item.time;
    if (item.t === 'lex' && item.lex.cls === 'plan') estimate ||= item.lex.estimate;
    if (item.key !== '') words.push(item.key);
    to++;
  }
  const text = words.join(' ');
  const kind: BaseKind = !estimate
    ? 'plan'
    : CENTRAL.test(text)
      ? 'central'
      : LOCAL.test(text)
        ? 'local'
        : 'plan';
  const name = estimate ? estimateName(text) : planName(text);
  return { base: { kind, text, start, end: endOf(items, to - 1), time, name }, to };
}

function priorBase(items: readonly Item[], at: number, start: number): { base: Base; to: number } {
  let to = at + 1;
  let time = items[at]?.t === 'time' ? (items[at] as Item & { t: 'time' }).time : undefined;
  for (let n = 0; n < 3; n++) {
    const next = items[to];
    if (next?.t === 'time') time = next.time;
    else if (
      !(next?.t === 'lex' && next.lex.cls === 'prior') &&
      !(next?.t === 'word' && /^(?:năm|của|ngoái|trước|kỳ|liền|kề)$/.test(next.key))
    )
      break;
    to++;
  }
  const text = items[at]?.key ?? '';
  const kind: BaseKind = /^(?:tháng|quý) trước/.test(text) ? 'previous' : 'prior';
  return { base: { kind, text, start, end: endOf(items, to - 1), time }, to };
}

/** A base phrase ends at a mark, at a join, at another figure and at a verb of change. */
function stopsBase(item: Item, next: Item | undefined): boolean {
  if (item.t === 'mark')
    return item.key === '.' ? !/^(?:ư|w)$/.test(next?.key ?? '') : !/^[/\-"]$/.test(item.key);
  if (item.t === 'figure' || item.t === 'list') return true;
  if (item.t !== 'lex') return false;
  const { lex } = item;
  if (lex.cls === 'verb') return lex.sense !== 'level' || /^(?:đạt|là$|có$)/.test(item.key);
  return (
    lex.cls === 'link' ||
    lex.cls === 'versus' ||
    lex.cls === 'part' ||
    lex.cls === 'prior' ||
    lex.cls === 'estimate' ||
    (lex.cls === 'cut' && item.key !== 'đề ra')
  );
}

const ASSIGNER =
  /^(?:(?:hđnd|ubnd) )?(?:tỉnh|huyện|thành phố|thị xã|quận|trung ương|tw|cấp trên) giao(?! quân| ban| đất| đủ)(?: |$)/u;

/** "bằng 113% [huyện giao]": the word for the plan is left out. */
function namesAssigner(items: readonly Item[], at: number): boolean {
  const before = items[at - 1];
  if (before?.t !== 'figure' || before.figure.unit.kind !== 'percent' || items[at]?.t === 'mark')
    return false;
  return ASSIGNER.test(
    items
      .slice(at, at + 4)
      .map(({ key }) => key)
      .join(' '),
  );
}
