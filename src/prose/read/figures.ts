// Figures: a numeral, a range or a ratio together with its unit, read forward from a numeral token.
import { type DecimalString, decimal, toDecimalString } from '../../kernel/decimal.ts';
import { matchPhrase } from './lexicon/phrases.ts';
import { UNITS, type UnitWord } from './lexicon/units.ts';
import { WORDS } from './lexicon/words.ts';
import { type Numeral, readNumeral } from './numerals.ts';
import type { Token } from './tokens.ts';

export type UnitKind = UnitWord['kind'] | 'guess' | 'none';
export type Unit = { text: string; kind: UnitKind; length: number; scaled: boolean; perYear: boolean };
export type Figure = {
  /** Token range. */
  from: number;
  to: number;
  value?: DecimalString;
  min?: DecimalString;
  max?: DecimalString;
  ratio?: { numerator: DecimalString; denominator: DecimalString };
  signed: boolean;
  unit: Unit;
  /** The other reading of an ambiguous numeral. */
  other?: DecimalString;
  foreign: boolean;
};

const NO_UNIT: Unit = { text: '', kind: 'none', length: 0, scaled: false, perYear: false };
const NOT_PER = new Set(['kế', 'kh', 'dự', 'nq', 'nghị', 'tổng', 'chỉ', 'ct', 'mục', 'so']);

const sameLine = (token: Token | undefined): token is Token =>
  token !== undefined && token.line !== 'break' && token.line !== 'cell';

/** The unit that begins at token `at`, or NO_UNIT. */
export function readUnit(tokens: readonly Token[], at: number): Unit {
  const first = tokens[at];
  if (!sameLine(first)) return NO_UNIT;
  // "1.131.tấn", "7.000 số hộ": a stray full stop or word after the numeral
  const isStray = first.text === 'số' && matchPhrase(UNITS, tokens, at + 1)?.value.kind === 'count';
  if (isStray || (continuesAfterStop(tokens, at) && tokens[at + 1]?.kind === 'word')) {
    const unit = readUnit(tokens, at + 1);
    return { ...unit, length: unit.length + 1 };
  }
  const match = matchPhrase(UNITS, tokens, at);
  if (match === null) return guessUnit(tokens, at);
  let kind: UnitKind = match.value.kind;
  let length = match.length;
  let scaled = false;
  if (kind === 'scale') {
    scaled = true;
    if (continuesAfterStop(tokens, at + length)) length++;
    const rest = sameLine(tokens[at + length]) ? matchPhrase(UNITS, tokens, at + length) : null;
    if (rest !== null && ['money', 'count', 'physical'].includes(rest.value.kind)) {
      kind = rest.value.kind;
      length += rest.length;
    } else kind = /^(?:tr|tỷ|triệu|nghìn tỷ|trăm tỷ)$/.test(keys(tokens, at, length)) ? 'money' : 'guess';
  }
  if (kind === 'count' && first.key === 'điểm' && tokens[at + 1]?.key === 'cầu') kind = 'never';
  if (kind === 'never' && length === 1 && TIMES.test(first.key) && isAverageBefore(tokens, at))
    kind = 'physical';
  if (kind === 'never' && (isHeldEvent(tokens, at) || isMembership(tokens, at))) kind = 'count';
  if (kind === 'never') return { text: '', kind, length, scaled, perYear: false };
  if (length === 1 && first.key === 'lượt') length += countedIn(tokens, at + 1);
  length += joinedNouns(tokens, at + length, match.value.group);
  const text = plainMoney(unitText(tokens, at, length).replace(/^tr(?= |$)/u, 'triệu'));
  if (tokens[at + length + 1]?.key === '/' && continuesAfterStop(tokens, at + length)) length++;
  // "tỷ đồng đồng"
  if (
    kind === 'money' &&
    tokens[at + length]?.key === 'đồng' &&
    matchPhrase(UNITS, tokens, at + length)?.value.kind === 'money'
  )
    length++;
  const per = readPer(tokens, at + length);
  return { text: text + per.text, kind, length: length + per.length, scaled, perYear: per.text === '/năm' };
}

const EVENT = /^(?:buổi|hội|phiên|chuyên)$/;

/** "tổ chức được 40 buổi tuyên truyền": meetings are counted where holding them is the result. */
function isHeldEvent(tokens: readonly Token[], at: number): boolean {
  if (!EVENT.test(tokens[at]?.key ?? '')) return false;
  const from = Math.max(0, at - 5);
  return /tổ chức(?: được)?(?: hơn| trên| gần)?$/.test(keys(tokens, from, at - 1 - from));
}

/** "25 hợp tác xã với 1.500 thành viên", unlike the members of a delegation. */
const isMembership = (tokens: readonly Token[], at: number): boolean =>
  tokens[at + 1]?.key === 'viên' &&
  /(?:htx|hợp tác)/.test(keys(tokens, Math.max(0, at - 10), Math.min(at, 10)));

const TIMES = /^(?:tuổi|ngày|giờ|phút)$/;
const MAX_NAME_TOKENS = 18;

/** "tuổi thọ trung bình 74 tuổi", "thời gian chờ bình quân là 26 phút": only of averages is a time a measure. */
function isAverageBefore(tokens: readonly Token[], at: number): boolean {
  for (let i = at - 2; i > 0 && i > at - MAX_NAME_TOKENS; i--) {
    const token = tokens[i];
    if (token === undefined || token.line === 'break' || /^[,;:.]$/.test(token.key)) return false;
    const words = `${token.key} ${tokens[i + 1]?.key}`;
    if (words === 'tuổi thọ' || words === 'trung bình' || words === 'bình quân') return true;
  }
  return false;
}

/** "500.000đ", "12 tỷ VNĐ", "300 trđ": the spellings of one currency. */
const plainMoney = (unit: string): string =>
  unit
    .replace(/(?<=^t[ỷỉ]|^triệu)(?=đồng)/u, ' ')
    .replace(/^tr[. ]?đ(?:ồng)?$/iu, 'triệu đồng')
    .replace(/(^|\s)(?:đ|vnđ|vnd|đồng việt nam)$/iu, '$1đồng');

/** "61 lượt đảng viên": the length of the noun whose turns are counted. */
function countedIn(tokens: readonly Token[], at: number): number {
  const noun = sameLine(tokens[at]) ? matchPhrase(UNITS, tokens, at) : null;
  return noun?.value.kind === 'count' ? noun.length : 0;
}

/** "371 gia trại, trang trại", "17 xã, thị trấn": the length of nouns of the same group that are counted together, else 0. */
function joinedNouns(tokens: readonly Token[], from: number, group: string | undefined): number {
  let at = from;
  while (group !== undefined && tokens[at]?.key === ',' && sameLine(tokens[at + 1])) {
    const noun = matchPhrase(UNITS, tokens, at + 1);
    if (noun?.value.group !== group || leadsToNumeral(tokens, at + 1 + noun.length)) break;
    at += 1 + noun.length;
  }
  return at - from;
}

const MAX_ATTRIBUTE = 8;

/** "256 lượt, khách quốc tế 8 lượt": the noun after the comma has a figure of its own. */
function leadsToNumeral(tokens: readonly Token[], from: number): boolean {
  for (let at = from; at < from + MAX_ATTRIBUTE; at++) {
    const token = tokens[at];
    if (token?.kind === 'num') return true;
    if (token?.kind !== 'word') return false;
    const small = matchPhrase(WORDS, tokens, at);
    // "con, đàn gia cầm đạt 900 con" begins anew, "xã, thị trấn đạt 19 tiêu chí" goes on
    if (small !== null && at > from && /^(?:verb|adverb|hedge|estimate)$/.test(small.value.cls)) {
      at += small.length - 1;
      continue;
    }
    if (small !== null) return false;
    if (/^(?:của|về|qua|tại|theo)$/.test(token.key)) return false;
  }
  return false;
}

/** "tr.đồng", "tỷ.đồng/xã": a full stop between two parts of one unit, with no space on either side. */
function continuesAfterStop(tokens: readonly Token[], at: number): boolean {
  const [stop, next] = [tokens[at], tokens[at + 1]];
  if (stop?.key !== '.' || stop.gap || next === undefined || next.gap || !sameLine(next)) return false;
  return next.key === '/' || (/^\p{Ll}/u.test(next.text) && matchPhrase(UNITS, tokens, at + 1) !== null);
}

const keys = (tokens: readonly Token[], at: number, length: number): string =>
  tokens
    .slice(at, at + length)
    .map((t) => t.key)
    .join(' ');

function unitText(tokens: readonly Token[], at: number, length: number): string {
  let text = '';
  for (let i = at; i < at + length; i++) {
    const token = tokens[i];
    if (token === undefined) break;
    const isProduct = token.key === '.' && tokens[i + 1]?.key === 'km';
    if (token.key === '.' && i > at && !isProduct && continuesAfterStop(tokens, i)) continue;
    if (text !== '' && token.kind !== 'mark' && !/[/.]$/.test(text)) text += ' ';
    else if (token.key === '%' && text !== '') text += ' ';
    text += token.text;
  }
  return text;
}

/** "/người/năm", " /ha", "/10.000 dân": at most three denominators. */
function readPer(tokens: readonly Token[], from: number): { text: string; length: number } {
  let text = '';
  let at = from;
  for (let n = 0; n < 3; n++) {
    if (tokens[at]?.key !== '/' || !sameLine(tokens[at])) break;
    let k = at + 1;
    let part = '/';
    const size = tokens[k];
    if (size?.kind === 'num') {
      // "412,5 tỷ đồng/450 tỷ đồng" is a result and its plan; "giường/10.000 dân" is one unit
      if (!ROUND.test(size.text)) break;
      part += `${size.text} `;
      k++;
    }
    const word = tokens[k];
    if (!sameLine(word) || word.kind !== 'word' || NOT_PER.has(word.key)) break;
    const match = matchPhrase(UNITS, tokens, k);
    let length = match?.length ?? 1;
    if (match?.value.kind === 'scale') length += matchPhrase(UNITS, tokens, k + length)?.length ?? 0;
    part += unitText(tokens, k, length);
    text += part;
    at = k + length;
  }
  return { text, length: at - from };
}

/** "Tuyến đường tỉnh 612 dài [14 km]": an adjective of size leads to the next figure. */
const DIMENSION = /^(?:dài|rộng|sâu|dày)$/;
/** "tiêm mũi 3 cho [900 người]": prepositions and "tổng" are never counted. */
const PREPOSITION = /^(?:cho|của|tại|về|vào|để|do|bởi|theo|trong|khi|nên|tổng)$/;

/** A noun we do not know may still be what is counted: one or two words, marked as a guess. */
function guessUnit(tokens: readonly Token[], at: number): Unit {
  const first = tokens[at];
  if (!sameLine(first) || first.kind !== 'word' || !first.gap || !/^\p{Ll}/u.test(first.text)) return NO_UNIT;
  if (matchPhrase(WORDS, tokens, at) !== null || DIMENSION.test(first.key)) return NO_UNIT;
  if (PREPOSITION.test(first.key)) return NO_UNIT;
  const second = tokens[at + 1];
  const two =
    sameLine(second) &&
    second.kind === 'word' &&
    /^\p{Ll}/u.test(second.text) &&
    matchPhrase(WORDS, tokens, at + 1) === null;
  // "hòa giải viên", "tuyên truyền viên"
  const member = tokens[at + 2];
  const length = two ? (sameLine(member) && member.key === 'viên' ? 3 : 2) : 1;
  return { text: unitText(tokens, at, length), kind: 'guess', length, scaled: false, perYear: false };
}

const negate = (value: DecimalString): DecimalString =>
  value === '0' ? value : value.startsWith('-') ? value.slice(1) : `-${value}`;

/** Whether the sign before token `at` belongs to the numeral there. */
function signAt(tokens: readonly Token[], at: number): string | null {
  const sign = tokens[at - 1];
  if (sign === undefined || (sign.key !== '-' && sign.key !== '+') || tokens[at]?.gap === true) return null;
  const before = tokens[at - 2];
  const opens = sign.gap || before === undefined || before.key === '(' || before.key === ':';
  return opens && before?.kind !== 'num' && before?.key !== '%' && sign.line !== 'break' ? sign.key : null;
}

/** "0 68%": a decimal comma lost between a nought and two digits. */
function mendLostComma(tokens: readonly Token[], at: number): Numeral | null {
  const [nought, digits, percent] = [tokens[at], tokens[at + 1], tokens[at + 2]];
  if (nought?.text !== '0' || digits?.kind !== 'num' || !/^\d{1,2}$/.test(digits.text)) return null;
  return percent?.key === '%' ? readNumeral(`0,${digits.text}`) : null;
}

/** What something is counted per: 1, 01, 100, 10.000. */
export const ROUND = /^0?1(?:[.,]?0+)*$/;

/** "5G", "4K", "3D": a digit and a capital letter make a name. */
const isModelName = (next: Token | undefined): boolean =>
  next !== undefined && next.kind === 'word' && !next.gap && /^\p{Lu}$/u.test(next.text);

/** "Giá trị sản phẩm/1 ha đất canh tác": what a name is counted per is part of the name. */
const isDenominator = (tokens: readonly Token[], at: number): boolean =>
  tokens[at - 1]?.key === '/' && tokens[at - 2]?.kind === 'word' && ROUND.test(tokens[at]?.text ?? '');

const LOST_SPACE = /^\p{Ll}{3,7}$/u;

/** The figure whose first numeral is token `at`, or null where the numeral measures nothing. */
export function readFigure(tokens: readonly Token[], at: number): Figure | null {
  const token = tokens[at];
  if (token === undefined) return null;
  const before = tokens[at - 1];
  if (before !== undefined && !token.gap && before.line !== 'break') {
    // "QL14B", "K3" are names; "tăng1,36%" has lost its space
    if (
      (before.kind === 'word' && !LOST_SPACE.test(before.text)) ||
      (before.key === ':' && tokens[at - 2]?.kind === 'num')
    )
      return null;
    if (before.key === '-' && !before.gap && tokens[at - 2]?.kind === 'word') return null;
  }
  if (tokens[at + 1]?.key === ':' && tokens[at + 2]?.kind === 'num' && tokens[at + 2]?.gap === false)
    return null;
  if (isModelName(tokens[at + 1]) || isDenominator(tokens, at)) return null;
  const mended = mendLostComma(tokens, at);
  const first = mended ?? readNumeral(token.text);
  if (first === null) return null;
  const next = at + (mended ? 2 : 1);
  const sign = signAt(tokens, at);
  const from = sign === null ? at : at - 1;
  const part = readPartOf(tokens, next, first);
  if (part !== null) return { from, ...part, signed: false, foreign: false };
  const second = readSecond(tokens, next, first, from, sign === '-');
  if (second !== null) return second;
  const compound = readCompound(tokens, next, first);
  if (compound !== null) return { from, ...compound, signed: sign !== null, foreign: first.foreign ?? false };
  const read = readUnit(tokens, next);
  const unit = isOrdinal(tokens, at, read) ? NO_UNIT : read;
  // people, households and masts are whole: "12,457 hộ" has its thousands set off by a comma
  const whole = unit.kind === 'count' && !unit.scaled && !unit.text.includes('/') ? first.other : undefined;
  const size = whole ?? first.value;
  const value = sign === '-' ? negate(size) : size;
  return {
    from,
    to: next + unit.length,
    value,
    signed: sign !== null,
    unit,
    foreign: first.foreign ?? false,
    ...(first.other === undefined || whole !== undefined ? {} : { other: first.other }),
  };
}

const NUMBERED = /^(?:số|lớp|khối|khu|tổ|ấp|thôn|mũi|loại|hạng|cấp|quận|đợt|khóa|bậc)$/;

const LEVEL = /^(?:xã|phường|thị trấn|huyện|quận|thị xã|thành phố|ấp|thôn)$/;

/** "bão số 3 làm …", "học sinh lớp 9 tốt nghiệp", "thôn 2 xã Bình Hà": a number in a name counts nothing. */
function isOrdinal(tokens: readonly Token[], at: number, unit: Unit): boolean {
  if (/^(?:Phường|Quận|[Kk]h(?:óa|oá))$/.test(tokens[at - 1]?.text ?? '') && unit.kind === 'count')
    return true;
  if (/^t(?:op|ốp)$/.test(tokens[at - 1]?.key ?? '')) return true;
  // "năm thứ 2 trường tổ chức"; the visitor "thứ 1 triệu" is a count
  if (tokens[at - 1]?.key === 'thứ' && /^(?:năm|lần|kỳ|họp)$/.test(tokens[at - 2]?.key ?? '')) return true;
  if (!NUMBERED.test(tokens[at - 1]?.key ?? '')) return false;
  if (!/^\d{1,2}$/.test(tokens[at]?.text ?? '')) return false;
  const after = tokens[at + 1 + unit.length];
  const isAddress = LEVEL.test(unit.text) && after?.kind === 'word' && /^\p{Lu}/u.test(after.text);
  return unit.kind === 'guess' || isAddress;
}

const LOWER: Record<string, RegExp> = { tỷ: /^triệu/, triệu: /^nghìn/ };

/** "7 triệu 520 nghìn con", "1.751 tỷ 113 triệu đồng": one figure written in two scales. */
function readCompound(
  tokens: readonly Token[],
  next: number,
  first: Numeral,
): Pick<Figure, 'to' | 'value' | 'unit'> | null {
  const lower = LOWER[tokens[next]?.key ?? ''];
  const rest = tokens[next + 1];
  if (lower === undefined || rest?.kind !== 'num' || !sameLine(rest) || !/^\d{1,3}$/.test(rest.text))
    return null;
  if (!lower.test(tokens[next + 2]?.key ?? '') || !sameLine(tokens[next + 2])) return null;
  const unit = readUnit(tokens, next + 2);
  const counted = unit.text.split(' ').slice(1).join(' ');
  const value = toDecimalString(decimal(first.value).plus(decimal(rest.text).div(1000)));
  const text = `${tokens[next]?.text} ${counted}`.trim();
  return { to: next + 2 + unit.length, value, unit: { ...unit, text } };
}

const WHOLE = /^\d+$/;

/** "16 trong 18 sản phẩm", "12 xã trên tổng số 15 xã": a part and its whole, written in words. */
function readPartOf(
  tokens: readonly Token[],
  next: number,
  first: Numeral,
): Pick<Figure, 'to' | 'value' | 'ratio' | 'unit'> | null {
  if (!WHOLE.test(first.value)) return null;
  const own = readUnit(tokens, next);
  let at = next + (own.kind === 'count' ? own.length : 0);
  const opener = tokens[at]?.key;
  if (opener !== 'trong' && opener !== 'trên') return null;
  at++;
  if (tokens[at]?.key === 'tổng') at++;
  else if (opener === 'trên') return null;
  if (tokens[at]?.key === 'số') at++;
  const numeral = tokens[at];
  const second = sameLine(numeral) && numeral.kind === 'num' ? readNumeral(numeral.text) : null;
  if (second === null || !WHOLE.test(second.value) || Number(second.value) < Number(first.value)) return null;
  const unit = readUnit(tokens, at + 1);
  if (unit.kind !== 'count') return null;
  const ratio = { numerator: first.value, denominator: second.value };
  return { to: at + 1 + unit.length, value: first.value, ratio, unit };
}

/** "539 hộ/2.041 khẩu", "27 tỷ đồng/980 hộ": two figures, and no part of a whole. */
const countsOther = (first: Unit, second: Unit): boolean =>
  second.kind === 'count' &&
  (first.kind !== 'count' || !first.text.split(' ').some((word) => second.text.split(' ').includes(word)));

const RANGE_JOIN = new Set(['-', 'đến', 'tới']);

/** A range ("6,0% - 6,5%", "từ 6 đến 35%") or a ratio ("66/112 thôn", "83,2%/50%"). */
function readSecond(
  tokens: readonly Token[],
  next: number,
  first: Numeral,
  from: number,
  negative: boolean,
): Figure | null {
  const own = readUnit(tokens, next);
  const ownLength = own.kind === 'guess' || own.kind === 'none' || own.kind === 'never' ? 0 : own.length;
  for (const skip of ownLength > 0 ? [0, ownLength] : [0]) {
    const join = tokens[next + skip];
    const signed =
      /^[-+]$/.test(tokens[next + skip + 1]?.key ?? '') && tokens[next + skip + 2]?.gap === false ? 1 : 0;
    const numeral = tokens[next + skip + 1 + signed];
    if (!sameLine(join) || numeral?.kind !== 'num' || !sameLine(numeral)) continue;
    const second = readNumeral(numeral.text);
    if (second === null) continue;
    const after = next + skip + 2 + signed;
    const unit = readUnit(tokens, after);
    const foreign = (first.foreign ?? false) || (second.foreign ?? false);
    const to = after + unit.length;
    if (RANGE_JOIN.has(join.key) && unit.kind !== 'none' && unit.kind !== 'never') {
      const below = signed === 1 && tokens[next + skip + 1]?.key === '-';
      const [min, max] = [
        negative ? negate(first.value) : first.value,
        below ? negate(second.value) : second.value,
      ];
      if (Number(min) >= Number(max) && skip === 0) return null;
      return { from, to, min, max, signed: negative || below, unit, foreign };
    }
    if (join.key === '/' && signed === 0) {
      if (skip > 0 && countsOther(own, unit)) return null;
      const chosen = unit.kind === 'none' && skip > 0 ? own : unit;
      const whole = chosen.kind === 'count' && !chosen.scaled ? second.other : undefined;
      const ratio = { numerator: first.value, denominator: whole ?? second.value };
      return { from, to, value: first.value, ratio, signed: false, unit: chosen, foreign };
    }
  }
  return null;
}
