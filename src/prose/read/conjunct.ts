// Choosing the part of a stretch that names a measure, and trimming what is not name: "Lĩnh vực kinh tế gặp khó khăn,
// giá trị sản xuất công nghiệp, tiểu thủ công nghiệp" → the last two comma-parts.
import type { Item } from './items.ts';
import { DEEDS } from './lexicon/actors.ts';
import { UNITS } from './lexicon/units.ts';
import { CLAUSE_WORDS, FALSE_HEADS, HEADS, PLACES } from './lexicon/words.ts';
import { matchItems } from './match-items.ts';
import { endOf, startOf } from './spans.ts';

export const isMark = (item: Item | undefined, marks: string): boolean =>
  item?.t === 'mark' && marks.includes(item.key);
export const isLex = (item: Item | undefined, classes: readonly string[]): boolean =>
  item?.t === 'lex' && classes.includes(item.lex.cls);

export const wordCount = (xs: readonly Item[]): number =>
  xs.reduce((n, x) => n + (x.t === 'word' ? 1 : x.t === 'lex' ? x.key.split(' ').length : 0), 0);
export const startsWithHead = (xs: readonly Item[]): boolean =>
  matchItems(HEADS, xs, 0) > 0 && matchItems(FALSE_HEADS, xs, 0) === 0;
/** A place or a time and nothing else: "toàn huyện", "toàn khối", "đến nay". */
export function isPlace(xs: readonly Item[]): boolean {
  const [first] = xs;
  if (first === undefined) return false;
  if (matchItems(PLACES, xs, 0) === xs.length) return true;
  // "toàn khối", while "toàn xã trồng" says what was done
  return first.key === 'toàn' && wordCount(xs) <= 3 && !xs.some((_, i) => matchItems(DEEDS, xs, i) > 0);
}

/**
 * Resembles a clause: contains a verb, an adverb of tense, or a preposition. A passive "được" can occur in a noun
 * phrase.
 */
function isClause(xs: readonly Item[]): boolean {
  return xs.some(
    (x, i) =>
      (x.key !== 'được' && isLex(x, ['verb', 'cut', 'aim', 'part', 'versus', 'estimate'])) ||
      (x.t === 'lex' && x.lex.cls === 'adverb' && x.lex.place === 'post') ||
      /^(?:đang|sẽ|vẫn|đều)$/.test(x.key) ||
      (/^(?:diễn|trở)$/.test(x.key) && i > 0) ||
      (x.t === 'word' &&
        CLAUSE_WORDS.has(x.key) &&
        !(x.key === 'tiếp' && xs[i + 1]?.key === 'nhận') &&
        !(x.key === 'mặc' && xs[i + 1]?.key !== 'dù')) ||
      x.t === 'ref',
  );
}

const MAX_PART_WORDS = 12;
/** Prepositions whose object may be a list. */
const LIST_OPENERS = new Set(['từ', 'cho', 'trên']);
const MAX_LIST_ITEMS = 5;
/** "Qua kiểm tra, [04 chi bộ]": words that open an adverbial phrase, which ends at the comma. */
const ADJUNCT = new Set('qua sau nhờ trước về theo đối trong tại ở'.split(' '));

/** "Giá trị xuất, nhập khẩu": the comma is inside a compound whose second syllable is written once. */
function sharesSyllable(left: readonly Item[], right: readonly Item[]): boolean {
  const [first, second] = [left.at(-1), right.find((x) => x.t !== 'mark')];
  if (first?.t !== 'word' || second?.t !== 'word') return false;
  const shared = right[right.indexOf(second) + 1];
  return shared?.t === 'word' && matchItems(HEADS, [first, shared], 0) === 2;
}

const MAX_TITLE_WORDS = 18;

/** "Tổng mức bán lẻ hàng hóa, doanh thu dịch vụ: 39 tỷ": a title before a colon is one name, even if it is a list. */
function titleOf(parts: readonly Item[][], slice: Item[]): Item[] | null {
  const at = parts.findIndex((part) => !isPlace(stripFront(part)) && stripFront(part).length > 0);
  const named = parts.slice(at);
  const [first = []] = named;
  if (at < 0 || named.length < 2 || wordCount(named.flat()) > MAX_TITLE_WORDS) return null;
  const opening = first.find((x) => x.t !== 'mark' && x.t !== 'list');
  if (opening === undefined || ADJUNCT.has(opening.key) || !startsWithHead(stripFront(first))) return null;
  if (named.some((part) => part.length === 0 || isClause(stripFront(part).slice(1)))) return null;
  return slice.filter((x) => x.start >= startOf(first, 0));
}

function splitAtCommas(slice: readonly Item[]): Item[][] {
  const parts: Item[][] = [];
  let part: Item[] = [];
  for (const item of slice) {
    if (isMark(item, ',') || isMark(item, '…')) {
      parts.push(part);
      part = [];
    } else part.push(item);
  }
  return [...parts, part];
}

/** From the right, the comma-parts that make one name: "Nông, lâm nghiệp, thuỷ sản". */
export function chooseConjunct(slice: Item[], isTitle = false): Item[] {
  const parts = splitAtCommas(slice);
  const partAt = (at: number): Item[] => parts[at] ?? [];
  const title = isTitle ? titleOf(parts, slice) : null;
  if (title !== null) return title;
  // "Về xây dựng Đảng: 100% chi bộ …": the heading of a field names no measure
  const opening = slice.findIndex((x) => x.t !== 'mark' && x.t !== 'list');
  if (isTitle && slice[opening]?.key === 'về') {
    const rest = slice.slice(opening + 1);
    return startsWithHead(rest) ? rest : [];
  }
  let k = parts.length - 1;
  while (k > 0 && stripFront(partAt(k)).length === 0) k--;
  // "Thu ngân sách đều vượt chỉ tiêu, [đạt 231%]": of a clause that is over only its subject is taken
  const over = k < parts.length - 1;
  // "Về dịch vụ lưu trú, 6 tháng [tăng 17%]": the topic is all that the clause names
  if (over && k === 0 && slice[0]?.key === 'về' && !isClause(partAt(0))) return partAt(0).slice(1);
  if (over && ADJUNCT.has(partAt(k).find((x) => x.t !== 'mark' && x.t !== 'list')?.key ?? '')) return [];
  // "73 tỷ đồng, vượt dự toán, [bằng 145%]": a clause without a subject
  if (
    over &&
    /^(?:đạt|vượt)$/.test(partAt(k)[0]?.key ?? '') &&
    isLex(partAt(k)[1], ['plan']) &&
    partAt(k - 1).length === 0
  )
    return [];
  // "Với phương châm "đi từng ngõ, gõ từng nhà", [90 tổ]": the end of a quotation names nothing
  if (over && partAt(k).filter((x) => isMark(x, '"')).length === 1 && isMark(partAt(k).at(-1), '"'))
    return [];
  // "Cầu Bến Đá hoàn thành mố, trụ, [đạt 65%]": a single noun belongs to the list before it
  const isTail = over && k > 0 && wordCount(partAt(k)) <= 2 && partAt(k - 1).length > 0;
  let chosen = over ? subjectOf(isTail ? [...partAt(k - 1), ...partAt(k)] : partAt(k)) : partAt(k);
  // "Khảo sát cho thấy [95% người bệnh …]", "Hạn hán khiến [900 ha lúa bị mất trắng]": what happened follows the figure
  if (chosen.length > 2 && /^(?:khiến|làm cho|cho thấy|cho biết|rằng|nêu rõ)$/.test(chosen.at(-1)?.key ?? ''))
    return [];
  const before = partAt(k - 1);
  if (!lacksFigure(before)) {
    const cut = cutFront(chosen);
    if (cut > 0) return chosen.slice(cut);
    if (isPlace(stripFront(chosen)) && !isLevelOfList(before, chosen)) return chosen;
  }
  const about =
    /^(?:về|theo|đối|trong|trên|tại|ở|ngay|dịp|nhân|vào|qua|sau|nhờ)$/.test(partAt(0)[0]?.key ?? '') &&
    cutFront(partAt(0)) === 0
      ? 1
      : 0;
  while (k > about) {
    const left = partAt(k - 1);
    // "Trong khu vực nông, lâm nghiệp và thủy sản, [ngành nông nghiệp]": the adverbial list ends here.
    if (about === 1 && left.some((x) => x.key === 'và')) break;
    const joined = joinWith(left, chosen, partAt(k));
    if (joined === null) break;
    chosen = join(joined, chosen, slice);
    if (joined !== left) break;
    k--;
  }
  return chosen;
}

/** The items left of a comma that belong to the name that goes on after it; null where the comma separates clauses. */
function joinWith(left: Item[], chosen: readonly Item[], right: readonly Item[]): Item[] | null {
  if (left.length === 0 || left.some((x) => x.t === 'figure')) return null;
  if (isOver(left, right)) return null;
  if (lacksFigure(left) && !isLex(chosen[0], ['part', 'estimate'])) return left;
  if (opensAnew(chosen)) return null;
  if (startsWithHead(stripFront([...chosen])) && !sharesSyllable(left, chosen)) return null;
  const deeds = joinDeeds(left, right);
  if (deeds !== undefined) return deeds;
  const opening = cutFront(left);
  if (listsNouns(left, right)) return opening > 0 ? left.slice(opening) : left;
  const bare = stripFront(left);
  const headed = startsWithHead(bare) || startsWithHead(bare.slice(matchItems(PLACES, bare, 0)));
  const leftCut = cutFront(left);
  // "chế biến gỗ và sản phẩm từ gỗ, tre, nứa", "tiêm phòng cho đàn trâu, bò": single words go on with a list that a
  // longer part began
  const opener = left.findLastIndex((x) => LIST_OPENERS.has(x.key));
  const goesOn =
    wordCount(right) <= 2 &&
    (left[opener]?.key === 'từ' || (opener > 0 && left.length - opener <= MAX_LIST_ITEMS));
  const most = MAX_PART_WORDS + (headed || goesOn ? 6 : 0);
  if (wordCount(left.slice(leftCut)) > most) return null;
  if (leftCut > 0) {
    const rest = left.slice(leftCut);
    // "trong đó đào tạo có bằng cấp, chứng chỉ": what the noun has is part of the name
    return rest.length > 0 && !isClause(rest.slice(1).filter((x) => x.key !== 'có')) ? rest : null;
  }
  const isClosed =
    isClause(goesOn && opener > 0 ? left.slice(0, opener) : left) ||
    isPlace(bare) ||
    left.at(-1)?.key === 'này' ||
    left.every((x) => x.t === 'time' || /^(?:ngay|trong|từ)$/.test(x.key));
  return isClosed ? null : left;
}

const MAX_DEED_WORDS = 4;

/**
 * A deed after a comma shares its object only with a deed right before it: "hoàn thành xây mới, [sửa chữa 20 căn]", but
 * not "tuần tra trên các tuyến trọng điểm, [phát hiện 15 vụ]". Undefined where the parts are no such pair.
 */
function joinDeeds(left: Item[], right: readonly Item[]): Item[] | null | undefined {
  if (matchItems(DEEDS, right, 0) === 0 || startsWithHead(stripFront(left))) return undefined;
  if (left.some((x) => x.key.startsWith('được'))) return undefined;
  const last = left.findIndex((_, i) => matchItems(DEEDS, left, i) === left.length - i);
  if (last > 0) return left.slice(last);
  return last < 0 && wordCount(stripFront(left)) > MAX_DEED_WORDS ? null : undefined;
}

/** "ngân sách trung ương, [tỉnh]": the level alone goes on with a list of levels. */
const isLevelOfList = (left: readonly Item[], right: readonly Item[]): boolean =>
  right.length === 1 &&
  /^(?:tỉnh|huyện|xã|phố|quận|phường)$/.test(right[0]?.key ?? '') &&
  LEVELS.test(left.at(-1)?.key ?? '');
const LEVELS = /^(?:ương|tỉnh|huyện|thành phố|thị xã|phố)$/;

/** "Trường lớp được quan tâm, [xây mới 48 phòng]"; but "Rác được thu gom, [xử lý đạt 98%]" goes on. */
const isOver = (left: readonly Item[], right: readonly Item[]): boolean =>
  matchItems(DEEDS, right, 0) > 0 &&
  left.some((x, i) => x.key === 'được' && i + 1 < left.length && matchItems(DEEDS, left, i + 1) === 0);

/** "đảng viên là học sinh, [sinh viên]": counted nouns on both sides of the comma. */
const listsNouns = (left: readonly Item[], right: readonly Item[]): boolean =>
  matchItems(UNITS, right, 0) === right.length &&
  left.some((_, i) => i > left.length - 4 && matchItems(UNITS, left, i) === left.length - i);

/** Nouns whose phrase is a whole clause ("tỷ lệ hộ có …") and incomplete without a figure. */
const COUNTS = /^(?:tỷ lệ|tỷ trọng|số|tổng số)(?= |$)/;
const FINITE = /^(?:đã|đang|sẽ|vẫn|đều|lại|luôn|tiếp tục|đạt|hoàn thành)$/;

/** "Tỷ lệ hộ có nhà tắm, [bể nước hợp vệ sinh]": a rate or number that has neither a figure nor a predicate yet. */
function lacksFigure(left: readonly Item[]): boolean {
  const xs = stripFront([...left]);
  const opening = xs
    .slice(0, 2)
    .map((x) => x.key)
    .join(' ');
  return (
    COUNTS.test(opening) &&
    !xs.some(
      (x) =>
        FINITE.test(x.key) ||
        (x.t === 'lex' && x.lex.cls === 'verb' && !['level', 'share'].includes(x.lex.sense)) ||
        (x.t === 'lex' && x.lex.cls === 'adverb' && x.lex.place === 'post') ||
        isLex(x, ['estimate', 'versus', 'cut', 'part', 'aim']),
    )
  );
}

/** The words before the first verb of a clause; all of them where there is no verb. */
function subjectOf(xs: Item[]): Item[] {
  // "Dịch vụ phát triển ổn định", but "chi đầu tư phát triển"
  const develops = (i: number): boolean =>
    xs[i]?.key === 'phát' && xs[i + 1]?.key === 'triển' && xs[i - 1]?.key !== 'tư' && !startsWithHead(xs);
  const verb = xs.findIndex((x, i) => i > 0 && (isLex(x, ['verb', 'plan']) || develops(i)));
  return verb > 0 ? xs.slice(0, verb) : xs;
}

const join = (left: Item[], right: Item[], slice: readonly Item[]): Item[] => {
  const [from, to] = [startOf(left, 0), endOf(right, right.length - 1)];
  return slice.filter((x) => x.start >= from && x.end <= to);
};

/** "riêng …", "trong đó …": nothing to the left belongs to this name. */
const opensAnew = (xs: readonly Item[]): boolean =>
  isLex(
    xs.find((x) => x.t !== 'mark'),
    ['part', 'cut', 'estimate', 'aim'],
  );

/** "Diện tích đã thu hoạch": a noun with a clause of its own, while in "Tỉnh đã trồng" a verb begins. */
const isAmount = (xs: readonly Item[]): boolean =>
  /^(?:tổng )?(?:diện tích|năng suất|sản lượng|khối lượng|số (?!liệu)|lượng|vốn|kinh phí|công suất|lúa |cây |trà lúa|thu ngân sách)/u.test(
    stripFront([...xs])
      .slice(0, 4)
      .map((x) => x.key)
      .join(' '),
  );

const REASON = /^(?:nhờ|do|vì|bởi)$/;
const LEADS = /^(?:kéo|dẫn|động lực|điểm sáng|đóng góp)(?!\p{L})/u;

/** "bảo đảm", "để", "đề nghị" before the noun of a quantity. */
function opensPurpose(xs: readonly Item[], at: number): boolean {
  const second = PURPOSES.get(xs[at]?.key ?? '');
  if (second === undefined || (second !== '' && xs[at + 1]?.key !== second)) return false;
  const rest = stripFront(xs.slice(at + (second === '' ? 1 : 2)));
  return startsWithHead(rest[0]?.key === 'cả năm' ? rest.slice(1) : rest);
}
/** The first word, and the second one where there is one. */
const PURPOSES = new Map([
  ['để', ''],
  ['bảo', 'đảm'],
  ['đảm', 'bảo'],
  ['đề', 'nghị'],
]);

/** The last word of an opener, and the words one of which must precede it. */
const SUBJECT_OPENERS = new Map<string, readonly string[]>([
  ...'dù bởi nếu khiến tức thì khi làm'.split(' ').map((word): [string, string[]] => [word, []]),
  ['cho', ['làm']],
  ['bố', ['công']],
  ['lại', ['mang', 'đem']],
  ['về', ['mang']],
]);

/** The only plain words that `cutFront` has to look at. */
const CUTTING_WORDS = new Set(['nên', ...PURPOSES.keys(), ...SUBJECT_OPENERS.keys()]);

/** "Dù [lượng khách]", "mưa lớn làm cho [giá rau]", "Cục Thống kê công bố [chỉ số giá]": a quantity is the subject after it. */
function opensSubject(xs: readonly Item[], at: number): boolean {
  const key = xs[at]?.key ?? '';
  const before = SUBJECT_OPENERS.get(key);
  if (before === undefined || (before.length > 0 && !before.includes(xs[at - 1]?.key ?? ''))) return false;
  if ((key === 'khi' && at > 0) || (key === 'làm' && at <= 1)) return false;
  const rest = stripFront(xs.slice(at + 1));
  return rest.length > 0 && ((at === 0 && key === 'dù') || startsWithHead(rest) || rest[0]?.key === 'giá');
}

/** The number of leading items up to a word after which a name begins: "… cho thấy", "gồm", "là" + noun, "đã". */
function cutFront(xs: readonly Item[]): number {
  let brackets = 0;
  for (let i = xs.length - 1; i >= 0; i--) {
    const item = xs[i];
    if (item === undefined) break;
    if (item.t === 'word' && !CUTTING_WORDS.has(item.key)) continue;
    if (isMark(item, ')')) brackets++;
    else if (isMark(item, '(')) brackets--;
    if (brackets > 0) continue;
    // "Nhờ thời tiết thuận lợi nên năng suất lúa": the reason is no part of the name
    if (
      item.key === 'nên' &&
      (startsWithHead(xs.slice(i + 1)) || xs.slice(0, i).some((x) => REASON.test(x.key)))
    )
      return i + 1;
    // "rà soát nguồn thu, bảo đảm [tổng thu ngân sách]", "đôn đốc để [thu ngân sách]": what is to be reached is the name
    if (opensPurpose(xs, i)) return i + (item.key === 'để' || item.t === 'lex' ? 1 : 2);
    if (opensSubject(xs, i)) return i + 1;
    if (item.t !== 'lex') continue;
    // "trả kết quả đúng hạn" is a noun's, "kết quả, …" begins a name
    const isObject = item.key === 'kết quả' && /^(?:trả|có)$/.test(xs[i - 1]?.key ?? '');
    if (item.lex.cls === 'cut' && i < xs.length - 1 && !isObject) return i + 1;
    // "Sở Công Thương ước tính kim ngạch": the agency that estimates is not part of the name.
    if (/^(?:ước tính|dự báo|dự kiến)$/.test(item.key) && i > 0 && startsWithHead(xs.slice(i + 1)))
      return i + 1;
    // "Dẫn đầu vẫn là công nghiệp chế biến": what leads is named after the verb
    if (
      item.key === 'là' &&
      LEADS.test(
        xs
          .slice(0, i)
          .map((x) => x.key)
          .join(' '),
      )
    )
      return i + 1;
    if (item.lex.cls === 'part') return i + 1;
    // "Hai nhóm giảm giá là nhóm giao thông": the repeated noun begins the name.
    if (item.key === 'là' && xs.slice(0, i).some((x) => x.t === 'word' && x.key === xs[i + 1]?.key))
      return i + 1;
    if (item.key === 'với' && i > 0 && startsWithHead(xs.slice(i + 1))) return i + 1;
    if (item.lex.cls === 'aim' && i > 0 && i < xs.length - 1) return i + 1;
    if (item.key === 'là' && startsWithHead(xs.slice(i + 1))) return i + 1;
    // "Sau sáp nhập xã có tổng số [15 xóm]"
    if ((item.key === 'có' || item.key === 'đạt') && xs[i + 1]?.key === 'tổng') return i + 1;
    // "nền đường đã xong": a state belongs to its noun, while a deed has a name of its own
    const isState = i === xs.length - 2 && /^(?:xong|đầy|cạn|hỏng|mất|phủ)$/.test(xs[i + 1]?.key ?? '');
    if (/^(?:đã|sẽ)$/.test(item.key) && i > 0 && i < xs.length - 1 && !isAmount(xs) && !isState) return i + 1;
    // "… trung hạn và bổ sung [1.436 tỷ]": after a long clause a short verb begins a new one.
    if (
      item.key === 'và' &&
      i > 5 &&
      xs.length - i <= 4 &&
      !isLex(xs[i + 1], ['prior']) &&
      !startsWithHead(xs.slice(i + 1)) &&
      !lacksFigure(xs.slice(0, i)) &&
      isClause(xs.slice(0, i))
    )
      return i + 1;
  }
  return 0;
}

export function stripFront(xs: Item[]): Item[] {
  let i = 0;
  while (i < xs.length) {
    i = afterAdverbialTime(xs, i);
    const x = xs[i];
    if (x === undefined) break;
    const next = xs[i + 1];
    // "mức giảm sinh": a noun made of a verb
    if (x.key === 'mức' && next?.t === 'lex' && next.lex.cls === 'verb') break;
    if (x.t === 'mark' || x.t === 'list' || x.t === 'time' || x.t === 'num') i++;
    else if (isLex(x, ['part', 'link', 'estimate', 'aim', 'cut', 'hedge', 'from', 'adverb'])) i++;
    else if (/^(?:vào|trong|để)$/.test(x.key) && (next?.key === 'mức' || startsWithHead(xs.slice(i + 1))))
      i++;
    else if (x.key === 'phải' && matchItems(DEEDS, xs, i + 1) > 0) i++;
    else if (x.key === 'còn lại' && next !== undefined) i++;
    else if (x.key === 'trong' && SPAN.test(next?.key ?? '')) i += 2;
    else if (/^(?:mỗi|hàng) năm$/.test(x.key) || x.key === 'nay') i++;
    else if (x.t === 'word' && PREPOSITIONS.has(x.key) && nextIsFree(xs, i)) i++;
    else break;
  }
  return xs.slice(i);
}

/** "Trong quý [kết nạp]": when, not what. */
const SPAN = /^(?:quý|tháng|năm|kỳ|tuần)$/;
const BEFORE_TIME = new Set('đến hết ngày tính cuối giữa đầu trước trong vào từ sau kể tới'.split(' '));

/** "đến hết ngày 31/12 [số thu]": a time with the words that lead to it is no part of a name. */
function afterAdverbialTime(xs: readonly Item[], from: number): number {
  let i = from;
  const leadsToTime = (x: Item | undefined): boolean =>
    x !== undefined && x.t !== 'time' && x.key.split(' ').every((word) => BEFORE_TIME.has(word));
  while (i < from + 4 && leadsToTime(xs[i])) i++;
  return i > from && xs[i]?.t === 'time' ? i + 1 : from;
}

const PREPOSITIONS = new Set('về tính trong vào cho của theo để khi nên số nay qua tính'.split(' '));

/** A preposition at the front goes when a time or nothing follows it. */
function nextIsFree(xs: readonly Item[], i: number): boolean {
  const next = xs[i + 1];
  return next === undefined || next.t === 'time' || next.t === 'mark';
}

export function stripBack(xs: Item[]): Item[] {
  let end = xs.length;
  for (const x of xs.toReversed()) {
    const mark = x.t === 'mark' && !/^[)"”%]$/.test(x.key);
    const small = isLex(x, ['link', 'estimate', 'aim', 'hedge', 'from', 'adverb', 'cut', 'part', 'versus']);
    const preposition =
      x.t === 'word' && /^(?:của|để|trong|vào|tại|đến|theo|các|những|thì|do|từ|năm|phải)$/.test(x.key);
    // "nợ đọng đến cuối năm [còn]"
    const edge = /^(?:đầu|cuối|giữa|hết)$/.test(x.key) && (xs[end]?.key === 'năm' || xs[end]?.t === 'time');
    // "đoạn 3 năm" goes, "trẻ 5 tuổi" stays
    const isAge = x.t === 'figure' && /^(?:trẻ|em|người|niên|sinh)$/.test(xs[end - 2]?.key ?? '');
    const length = x.t === 'figure' && x.figure.unit.kind === 'never' && !isAge;
    const until = x.key === 'tính' && xs[end]?.key === 'đến';
    if (mark || small || preposition || edge || until || length || x.t === 'time') end--;
    else break;
  }
  return xs.slice(0, end);
}
