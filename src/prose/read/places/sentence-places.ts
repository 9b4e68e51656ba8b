// The place a figure refers to, where it is not the document's own: "Thị xã Sơn Hà 12.300 lượt; huyện Tân An 4.100
// lượt", "cao hơn mức chung của cả nước (6,8%)". A place named for comparison, for a rank or as a direction does not
// count.

import { isProvince } from '../../../kernel/provinces.ts';
import type { Draft } from '../site.ts';
import { clauseBefore, unwrap } from '../text/clause.ts';
import { nameKey } from '../text/word-keys.ts';
import type { Sentence } from '../tokens/items.ts';
import { HAMLET, type Locality } from './localities.ts';
import { speaksAsPeer } from './peer-speakers.ts';

/** A measure or a count of targets. */
export type Placed = Pick<Draft, 'start' | 'at' | 'sentence' | 'place' | 'unit'>;

const COUNTRY = 'Việt Nam';
const COMPARED =
  /(?:so với|khoảng cách với|góp cho|so|hơn|bằng|kém|vượt|bỏ xa|ngang với|gấp|xấp xỉ|tương đương|(?:dưới|trên) mức)(?: (?!\()[^\s,;:.()]+){0,8} ?$/iu;
/** "đứng thứ hai, sau An Sơn (13%)". */
const RANKED_AFTER = /^ ?(?:(?:chỉ|xếp|đứng) )*sau $/iu;
/** A rank ("đứng thứ hai cả nước"), a direction or a party to something. */
export const PASSING =
  /(?:(?:thứ|top|tốp) \S+(?: tỉnh[,/]? ?thành(?: phố)?| địa phương)?(?: trên| của)?|nhất|(?:lớn|cao) của|đầu(?: của)?|(?:cửa khẩu|cảng) trên|trung tâm kinh tế|(?:sáp nhập|hợp nhất) với|trong|từ|đến|sang|qua|giữa|nối|nối với|tới|về|theo|UBND|HĐND|MTTQ|Đảng bộ|ủy|nhân dân|Sở [^,.;]{2,40}|Cục [^,.;]{2,40}|cửa khẩu|tuyến|cầu|đường|khu vực chợ|[Cc]ông ty|[Tt]ập đoàn|[Nn]hà máy|đồng chí|ông|bà) $/u;
/** "Riêng Khu du lịch sinh thái [Tân Lập] đón": one site of the place. */
const SITE =
  /^ ?(?:(?:chỉ )?riêng )?(?:khu|điểm|trung tâm du lịch|quần thể|vườn quốc gia|di tích|bãi biển|đền|chùa)(?: [A-Za-zÀ-ỹ]+){0,7} $/iu;
const OF_SITE = /^ (?:đã |ước |cũng )*(?:đón|thu hút|phục vụ)(?![A-Za-zÀ-ỹ])/u;
const AS_SUBJECT = /(?:riêng (?:Đảng bộ|UBND)|^Đảng bộ|(?:đầu|nhất) là Đảng bộ) $/iu;
/**
 * Only function words are allowed between a compared place and its own figure: "cả nước (6,8%)", "cả nước là 6,8%".
 */
const AT_ONCE =
  /^ ?(?:\(|là |: ?|chỉ |đạt |tăng )(?:(?:là|khoảng|gần|hơn|trên|tăng|giảm|đạt|chỉ|ước) ){0,3}$/u;
/** "(Tân An [dẫn đầu với] 10%)". */
const LEADS_WITH = /^ (?:dẫn|đứng) đầu với(?: mức)?/u;
/** The words that lead from a name without an administrative word to its figure. */
const LEADS_ON =
  /^(?:,? ?(?:với|có|còn|chỉ|đạt|ước|là|khoảng|gần|hơn|trên|tăng|giảm|chiếm|thu|đón|được|:|\()[ ]?){0,4} ?$/u;
const OPENS = /(?:^|[,;:.(•+-]|và|ở|tại|của|là|riêng|như|gồm|đó|sau) ?$/iu;
const OPENS_CLAUSE = /(?:^|[,;:] |(?<![A-Za-zÀ-ỹ])(?:như|là|còn|riêng|của|ở|tại) )$/iu;
export const OPENS_SENTENCE = /^[\s\d.,()•*+-]{0,6}$/u;
const RECEIVES = /^ (?:ước )?(?:đón |thu |có (?:\p{Ll}+ )?[\d.,]+ (?:triệu |nghìn )?lượt)/u;
const OPENS_PART = /(?:^|[,;] )(?:(?:trong (?:đó|số đó|số này)|(?:chỉ |tính )*riêng),? )+$/iu;
const OWN_AGAIN =
  /(?<![A-Za-zÀ-ỹ])(?:[Tt]oàn|[Cc]ả|[Tt]ính chung) (?:tỉnh|huyện|xã(?! hội)|thành phố|thị xã|quận|phường)(?![A-Za-zÀ-ỹ])(?! \p{Lu})/u;

/** "(toàn huyện là 4%)", "chiếm 86[% toàn tỉnh]": the sentence does not turn to that place. */
const COMPARED_WITH = /\([^()]*\)|% (?:của )?(?:toàn|cả) /g;

const OF_OWN =
  /(?<![A-Za-zÀ-ỹ])(?:của|toàn|cả) (?:tỉnh|huyện|xã(?! hội)|thành phố|thị xã|quận|phường)(?![A-Za-zÀ-ỹ])(?! \p{Lu})/u;

/** "Trong khi cả nước tăng 3%[, GRDP của tỉnh] tăng 6%". */
const TURNS_TO_OWN =
  /(?<!tỉnh|quận|xã|huyện)(?:,| thì) (?:[^,;]{1,60} của )?(?:tỉnh|huyện|(?<=của )thành phố) (?:ta |vẫn |đã |lại |ước |chỉ )*(?:đạt(?! chuẩn)|tăng|giảm|là|còn) /u;

/** "Thị trấn Tân Lập được mở rộng[, nâng tỷ lệ đô thị hóa] lên 42%": a town has no such rate. */
const CONTRIBUTES =
  /(?:,| đã) (?:góp phần )?(?:nâng|đưa) (?:t[ỷỉ] lệ đô thị h|[^,;]* (?:trong|trên địa bàn) tỉnh lên)| (?:giúp|đưa|kéo) [^,;]* đến tỉnh (?!\p{Lu})/u;

/** "Thị xã Sơn Hà được thành lập[, đưa tỷ lệ đô thị hóa của tỉnh lên] 40%", unlike "… của thị xã". */
function returnsToOwn(between: string, { level }: Locality, main: Locality | null): boolean {
  const owner = OF_OWN.exec(between)?.[0];
  if (owner === undefined) return CONTRIBUTES.test(between);
  return !main?.level || main.level === level || owner.slice(owner.indexOf(' ') + 1) !== level;
}

export const ABOVE: Readonly<Record<string, RegExp>> = {
  tỉnh: /^(?:huyện|thị xã|xã|phường|thị trấn)$/u,
  huyện: /^(?:xã|thị trấn)$/u,
  xã: HAMLET,
};
/** "Toàn tỉnh" in the document of a district is another place. */
function widerPlace(between: string, main: Locality | null): Locality | null {
  const found = OWN_AGAIN.exec(between);
  const level = found?.[0].split(' ').at(-1) ?? '';
  if (found === null || ABOVE[level]?.test(main?.level ?? '') !== true) return null;
  const before = between.slice(0, found.index);
  if (COMPARED.test(before) || PASSING.test(before)) return null;
  return { text: `toàn ${level}`, level, name: '', start: 0, end: 0 };
}

const BELONGS_TO = '(?:nhất|hỗ trợ|quan tâm|chung|vốn|sách|là (?:xã|huyện|một) [^,;]{0,40}) ';
const GRANTS = '(?:đã )?(?:giao|hỗ trợ|phân bổ|bố trí)';

/** "Huyện đóng góp …", after words on its province or on one of its communes. */
export const returnsToLevel = (words: string, away: Locality, main: Locality | null): boolean =>
  main !== null &&
  (ABOVE[away.level]?.test(main.level) || ABOVE[main.level]?.test(away.level)) === true &&
  new RegExp(
    `(?:^|[,;] |(?:(?<!${BELONGS_TO})của|còn|đó|riêng|bàn) )${main.level} (?!hội|này|${GRANTS})`,
    'iu',
  ).test(words);

/** A semicolon, unless the next clause points back: "…; tỉnh bạn thu …". */
const ENDS_PLACE = /;(?! trong đó|[^;]*(?:tỉnh|huyện|xã|phố|địa phương) (?:bạn|này) )/u;

/** Below the heading of a place, "toàn huyện" is that place, unless the document's own has this level. */
function leavesPlace(between: string, heading: Locality | null, main: Locality | null): boolean {
  if (heading?.name === COUNTRY && OF_OWN.test(between)) return true;
  const whole = OWN_AGAIN.exec(between)?.[0];
  if (whole === undefined)
    return heading === null ? ENDS_PLACE.test(between) : returnsToLevel(between, heading, main);
  if (heading === null) return true;
  if (heading.level !== '') return !whole.endsWith(heading.level);
  if (heading.isHeading === true && isProvince(heading.name)) return false;
  return main === null || main.level === '' || whole.endsWith(main.level) || !isProvince(heading.name);
}

export function assignInSentence(
  text: string,
  sentence: Sentence,
  drafts: readonly Placed[],
  main: Locality | null,
  inherited: Locality | null,
  places: readonly Locality[],
): Locality | null {
  const isLocal = main !== null && main.level !== '' && main.level !== 'tỉnh';
  if (places.length === 0 && inherited === null && !isLocal) return null;
  let current = inherited;
  let headed = inherited !== null;
  let from = sentence.start;
  for (const draft of drafts.length > 1 ? drafts.toSorted((a, b) => a.start - b.start) : drafts) {
    const at = Math.max(from, draft.at ?? draft.start);
    const named = places.filter(
      (p) =>
        p.start >= from &&
        p.end <= at &&
        !isBracketClosed(text, sentence, p, at) &&
        !isOfEarlierClause(text, from, p, at),
    );
    const place = named.findLast(
      (p) => isSubject(text, sentence, p, at, places) || speaksAsPeer(text, sentence.start, p, main),
    );
    let once = false;
    if (current !== null && isBracketClosed(text, sentence, current, at)) current = inherited;
    if (place !== undefined) {
      const before = clauseBefore(text, sentence.start, place.start, ',;:.()');
      const compared = COMPARED.test(before) || RANKED_AFTER.test(before);
      const list = named.filter((p) => p.start <= place.start && p.level === place.level);
      const joined = joinOf(text, list, place).text;
      if (compared) {
        // Mentioned in passing; what follows is about the document's own place again.
        if (!isMain(place, main)) draft.place = joined;
        once = true;
      } else {
        const isOwn =
          isMain(place, main) ||
          (returnsToOwn(unwrap(text.slice(place.end, at)), place, main) &&
            !speaksAsPeer(text, sentence.start, place, main));
        current = isOwn ? null : joined === place.text ? place : { ...place, text: joined };
        headed =
          place.name === COUNTRY ||
          ((setsScene(text, sentence, place) || leadsParagraph(text, sentence, place)) &&
            !isExample(text, sentence, place, main)) ||
          text.startsWith(':', place.end) ||
          text.startsWith(' :', place.end);
      }
    } else {
      const between = unwrap(text.slice(from, at)).replace(COMPARED_WITH, '');
      const leavesCountry = current?.level === 'nước' && TURNS_TO_OWN.test(between);
      if (leavesCountry || leavesPlace(between, headed ? current : null, main)) {
        current = widerPlace(between, main);
        headed ||= current !== null && from === sentence.start;
      }
    }
    // "Khi cả nước tăng 3%, mức tăng 7% [của An Sơn] là …"
    const owner = place === undefined && current?.level === 'nước' ? findOwner(text, at, places) : undefined;
    if (owner !== undefined && isMain(owner, main)) current = null;
    // "Các xã An Hòa, Bình Hà đạt chuẩn, như vậy có thêm 2 xã": no commune counts communes.
    if (!once && current !== null && draft.unit !== current.level) draft.place = current.text;
    else if (current === null && draft.place === undefined) markOwner(text, draft, at, places, main);
    from = at;
  }
  return current !== null && isBracketClosed(text, sentence, current, sentence.end) ? inherited : current;
}

const CONNECTIVE =
  '(?:cũng )?(?:trong )?(?:cùng )?năm(?: \\d{4}| nay| qua)?|trong khi(?: đó)?|được biết|tương tự|theo thống kê|đến nay|hiện nay|(?:là|nhờ) [^,;\\d]{3,40},';
const PREPOSITION =
  'tại|ở|riêng|đối với|về phía|nhìn (?:sang|ra)|(?:tính )?trên (?:phạm vi|địa bàn)|(?:(?:tính |xét )?trên|(?:nhìn )?rộng ra)(?= toàn | cả )|tính chung|(?:dẫn đầu|điển hình|tiêu biểu|(?:xếp|đứng) thứ \\S+) (?:là|như)';
const BEFORE_SCENE = new RegExp(
  `^[\\s•*+-]{0,3}(?:(?:${CONNECTIVE}),? )*(?:còn )?(?:(${PREPOSITION}) )?(?:toàn |cả )?$`,
  'iu',
);
const GIVES = new RegExp(`^ ${GRANTS}`, 'u');
const LONGEST_SCENE = 60;

/** "Huyện Bình Hà …", "Cùng năm, tại Bình Hà, …": a place that opens a sentence holds beyond its semicolons. */
export function setsScene(text: string, { start }: Sentence, place: Locality): boolean {
  if (place.start < start || place.start - start > LONGEST_SCENE) return false;
  const opening = BEFORE_SCENE.exec(text.slice(start, place.start));
  return (
    opening !== null &&
    !GIVES.test(text.slice(place.end, place.end + 16)) &&
    (place.level !== '' || isProvince(place.name) || /^(?:tại|ở)$/iu.test(opening[1] ?? ''))
  );
}

const AFTER_OPENING = /^(?!Trong đó)[^\d;:,]{3,40}(?:,| là) $/u;
/** After these words, a name is that of a part even without its level. */
const AMONG_PARTS = /^(?:Ở|Về|Trong(?: số)?|Khối) (?:cấp |các )?(?:huyện|xã|địa phương), $/u;
const DOES = /^ (?:đã |ước |cũng )*(?:đạt|có|thu|đón|hoàn thành|tăng) /u;

/** "Ở miền núi, [huyện Bình Hà] đạt …; …": the subject of a paragraph's first sentence, after any opening. */
const leadsParagraph = (text: string, { start, opening }: Sentence, place: Locality): boolean =>
  text[opening - 1] === '\n' &&
  (text.endsWith(', ', place.start) || text.endsWith(' là ', place.start)) &&
  (place.level === '' ? AMONG_PARTS : AFTER_OPENING).test(text.slice(start, place.start)) &&
  DOES.test(text.slice(place.end, place.end + 24));

/** "Riêng xã Tân Lập trồng 100 ha; tỷ lệ che phủ …", within a paragraph on the district's results. */
const isExample = (text: string, { start }: Sentence, place: Locality, main: Locality | null): boolean =>
  ABOVE[main?.level ?? '']?.test(place.level) === true &&
  place.isHome !== true &&
  (/^[^\n](?:Riêng|Điển hình|Tiêu biểu|Dẫn đầu)|Trong năm, $/u.test(text.slice(start - 1, place.start)) ||
    /^ [^\d;:]*;/u.test(text.slice(place.end, place.end + LONGEST_SCENE)));

const LONGEST_OPENING = 16;
const IS_RECOGNISED = /^ (?:đã )?(?:đạt chuẩn|được công nhận|về đích|hoàn thành)/u;

/** "…, tập trung ở [huyện Bình Hà]; sản lượng chè đạt …". A place that opens its clause is also the subject of the next. */
const isOfEarlierClause = (text: string, from: number, { start, end }: Locality, at: number): boolean =>
  /^[^:]*;/.test(text.slice(end, at)) &&
  (clauseBefore(text, from, start, ';').length > LONGEST_OPENING ||
    text.endsWith('thêm ', start) ||
    (text.endsWith('; ', start) && IS_RECOGNISED.test(text.slice(end, at)))) &&
  !/\d{4}, $/.test(text.slice(from, start));

const OWNED_BY = /^[\d.,]+(?:%| [^\d,;:.()%]{1,50}) của (?:toàn |cả )?$/u;

function findOwner(text: string, at: number, places: readonly Locality[]): Locality | undefined {
  const next = places.find(({ start }) => start > at);
  return next && OWNED_BY.test(text.slice(at, next.start)) ? next : undefined;
}

/** "Góp vào 46.000 tỷ đồng tổng thu du lịch [của toàn tỉnh An Sơn]": the place above follows its figure. */
function markOwner(
  text: string,
  draft: Placed,
  at: number,
  places: readonly Locality[],
  main: Locality | null,
): void {
  const owner = findOwner(text, at, places);
  if (owner?.level === 'tỉnh' && main !== null && !isMain(owner, main)) draft.place = owner.text;
}

/** "(cả nước tăng 5%)": a place that is named in brackets holds only there. */
function isBracketClosed(text: string, { start }: Sentence, place: Locality, at: number): boolean {
  if (place.start < start) return false;
  const before = text.slice(Math.max(start, place.start - 200), place.start);
  if (!before.includes('(') || before.lastIndexOf('(') < before.lastIndexOf(')')) return false;
  return /\d[^()]*\)/u.test(text.slice(place.end, Math.min(at, place.end + 200)));
}

/** "huyện Tân An và huyện Bình Hà": places joined before one figure, as the text names them. */
export function joinOf(
  text: string,
  list: readonly Locality[],
  last: Locality,
): Pick<Locality, 'start' | 'text'> {
  if (list.length === 1 && !last.text.includes('  ')) return last;
  let start = last.start;
  for (const place of list.toReversed().slice(1)) {
    if (!/^(?: và |, )$/u.test(text.slice(place.end, start))) break;
    start = place.start;
  }
  return { start, text: text.slice(start, last.end).replace(/\s+/g, ' ') };
}

/** "Cùng với [cả nước], tỉnh đã …", "Bất chấp dịch ở [Tân Lập], tổng đàn vẫn …". */
const IN_BACKGROUND =
  /^(?:Cùng(?: với| xu hướng(?: chung)?(?: với| của)?)?|Sánh vai (?:cùng|với)|Trong (?:bối cảnh|điều kiện)[^,\d]{0,60}|(?:Bất chấp|Mặc dù|Dù|Liên kết|Nhờ (?:các )?(?:nhà máy|dự án))[^,\d]{0,60} (?:ở|tại|với)|(?:Bất chấp|Mặc dù|Dù|Do) [^,\d]{0,20}(?:ảnh hưởng|tác động|thuế(?: quan| đối ứng)?) của) (?:\p{Lu}[A-Za-zÀ-ỹ]+ \p{Lu}[A-Za-zÀ-ỹ]+(?:,| và) )*$/u;
/** "Tổng chi trên địa bàn [Hà Nam]", "Cục Hải quan [Hà Nam] đạt", "…; và [Hà Nam] đạt". */
const COVERS_PROVINCE = /(?:trên địa bàn|^ ?Cục (?:Hải quan|Thuế)|^ và) $/u;
const MAIN_CLAUSE = /^[^\d;]*, (?!.*(?: này|(?:ở|nơi|tại) đây))\p{Ll}/u;

/** "Các nhà máy mới ở [Tân Lập] đưa giá trị sản xuất lên …" gives a cause. */
const LOCATES_PLANT = /(?:nhà máy|dự án) mới (?:ở|tại) $/u;
const RAISES_TOTAL = /^ (?:đã )?(?:đưa|nâng|kéo|giúp) (?!.* (?:của|toàn|này|đây) )/u;

/** "Tỉnh giáp ranh phía nam của [An Sơn]" is another one. */
const LOCATES_NEIGHBOUR =
  /(?:giáp ranh|láng giềng|hàng xóm)(?: phía \S+)? (?:của|với) $|^(?:Tỉnh|Huyện|Địa phương) giáp(?: ranh)?(?: phía \S+)?(?: với)? $/u;

function isSubject(
  text: string,
  sentence: Sentence,
  place: Locality,
  figure: number,
  places: readonly Locality[],
): boolean {
  const before = clauseBefore(text, sentence.start, place.start, ',;:.()');
  const after = unwrap(text.slice(place.end, figure));
  // "Huyện Bình Hà ([An Sơn]) thu …" only locates the district.
  if (after.startsWith(')') && places.some(({ end }) => end === place.start - ' ('.length)) return false;
  // "còn khiêm tốn bên cạnh Tân Lập, nơi đón 4 triệu lượt khách"
  if (after.startsWith(', nơi ') || before.endsWith('thuộc về ')) return true;
  if (place.name === COUNTRY && /(?:tiền|đồng) $/u.test(before)) return false;
  // "Là vựa lúa của [cả nước], tỉnh …"
  if (place.level === 'nước' && /^Là .* của $/u.test(before) && after.startsWith(',')) return false;
  if (LOCATES_NEIGHBOUR.test(before)) return false;
  if (LOCATES_PLANT.test(before) && RAISES_TOTAL.test(after)) return false;
  if (COMPARED.test(before)) return AT_ONCE.test(after);
  if (IN_BACKGROUND.test(text.slice(sentence.start, place.start)) && MAIN_CLAUSE.test(after)) return false;
  // "chiếm 20% kim ngạch cả nước, xuất siêu …": what the figure before it is a part of
  if (place.level === 'nước' && /(?:%|lần) /u.test(before) && /^\)?(?:[,;]| và )/u.test(after)) return false;
  if (
    place.name === COUNTRY &&
    /(?:^|khách.* đến|năm \d{4},?|^(?:đối )?với|^ ?(?:ngành )?(?:du lịch|kinh tế|nông nghiệp)) $/iu.test(
      before,
    )
  )
    return true;
  // "Lượng khách đến tỉnh An Sơn đạt …"
  if (place.level === 'tỉnh' && /khách(?: du lịch)? (?:đến|tới) $/u.test(before)) return true;
  const isOfProvince = isProvince(place.name);
  if (isOfProvince && /(?:láng giềng|hàng xóm|lân cận|(?:^| )khi) $/u.test(before)) return true;
  if (isOfProvince && COVERS_PROVINCE.test(before) && !after.includes(', ')) return true;
  if (
    (place.level !== '' || isOfProvince) &&
    place.start > sentence.start &&
    setsScene(text, sentence, place)
  )
    return true;
  if ((OF_SITE.test(after) && SITE.test(before)) || leadsParagraph(text, sentence, place)) return true;
  if (PASSING.test(before)) return place.level !== '' && AS_SUBJECT.test(before);
  // "đứng đầu cả nước chỉ sau Bình Hà về thu hút đầu tư"
  if (before.endsWith('sau ')) return LEADS_ON.test(after.replace(' trưởng', ''));
  if (
    place.level !== '' ||
    (text[place.start - 1] === '(' &&
      isOfProvince &&
      AT_ONCE.test(after.replace(LEADS_WITH, ' đạt').replace(' trưởng', '')))
  )
    return true;
  if (
    place.known === true &&
    OPENS_CLAUSE.test(text.slice(Math.max(sentence.start, place.start - 6), place.start))
  )
    return true;
  if (opensAsPlace(text, sentence, place, figure, places)) return true;
  // A name alone is a place next to others of its kind, or where it opens the sentence and its figure follows.
  if (!LEADS_ON.test(after)) return false;
  const opening = text.slice(sentence.start, place.start);
  if (
    OPENS_SENTENCE.test(opening) ||
    (OPENS_PART.test(opening) && RECEIVES.test(text.slice(place.end, place.end + 40)))
  )
    return true;
  const opens = OPENS.test(text.slice(Math.max(sentence.start, place.start - 6), place.start));
  return opens && (places.some((p) => p.level !== '' && p.level !== 'nước') || listsFigures(text, places));
}

/** "Năm 2026, [Tân Lập] đón …", "[Tân Lập] (An Sơn) có …": a name that receives visitors or revenue, or has an address. */
function opensAsPlace(
  text: string,
  { start }: Sentence,
  place: Locality,
  figure: number,
  places: readonly Locality[],
): boolean {
  const opens = place.start - start <= LONGEST_SCENE && BEFORE_SCENE.test(text.slice(start, place.start));
  if (!opens && !text.endsWith(', còn ', place.start)) return false;
  const address = places.find((one) => one.start === place.end + ' ('.length && text[one.end] === ')');
  if (address === undefined) return RECEIVES.test(text.slice(place.end, place.end + 40));
  return (
    address.level !== 'nước' && address.known === true && !text.slice(address.end, figure).includes(', ')
  );
}

/** "Tân Lập tăng 18%, Rạch Sậy tăng 14%", "Tân Lập (18%) và Rạch Sậy (14%)": names with a figure each. */
const listsFigures = (text: string, places: readonly Locality[]): boolean =>
  places.filter(
    (p) =>
      p.level === '' &&
      /^ \(?(?:tăng|giảm|đạt|là|có|với|chiếm|khoảng)? ?\d/u.test(text.slice(p.end, p.end + 14)),
  ).length > 1;

export const isMain = (place: Locality, main: Locality | null): boolean =>
  main !== null &&
  (place.level === '' || main.level === '' || place.level === main.level) &&
  nameKey(place.name) === nameKey(main.name);
