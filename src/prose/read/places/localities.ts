// Places named in a text: an administrative word with a proper name ("huyện Tam Nông", "TP. Vinh"), a proper name
// alone where the document uses it as a place, and the whole country. Only provinces are known by name; for other
// places, grammar and capitals decide.

import { memoize } from '../../../kernel/memoize.ts';
import { isProvince } from '../../../kernel/provinces.ts';
import { isLetterhead } from '../layout/letterhead.ts';
import { ENDS_WITH_LUNAR_YEAR } from '../lexicon/lunar-years.ts';
import { REGIONS } from '../lexicon/regions.ts';
import { atEnd, countWords, findAll, replaceIfFound, unwrap } from '../text/clause.ts';
import { withUsualCase } from '../text/headline-case.ts';
import { LOWER, UPPER } from '../text/letters.ts';
import { isCapitals } from '../text/lines.ts';
import { compileSparse } from '../text/named-groups.ts';
import type { Spanned } from '../text/spans.ts';
import { intern } from '../text/word-keys.ts';
import type { Sentence } from '../tokens/items.ts';
import { isContrasted } from './contrasts.ts';
import { isVenueOrGuest } from './venues.ts';

/** `level`: tỉnh, huyện, xã …; "nước" for the whole country or a region; empty where the text names none. */
export type Locality = Spanned & {
  text: string;
  level: string;
  name: string;
  /** The text treats the name as a place somewhere: with an administrative word, or after a word of place. */
  known?: boolean;
  /** It stands alone on the line above its section. */
  isHeading?: boolean;
  /** The locality for which a document about another place is read. */
  isHome?: boolean;
};

const LETTER = `[${UPPER}${LOWER}\\d]`;
/** The short list is checked much faster, and rules out most positions. */
const NOT_IN_WORD = `(?<![a-z\\d])(?! )(?<!${LETTER})`;
/** After the first letter of "M'gar", "H' Drai", "Tr'Hy" and "KBang". */
const HIGHLAND = `[rh]?['’] ?[${UPPER}]{0,2}(?=[${LOWER}])|['’][${UPPER}]|[A-ZĐ](?=[${LOWER}])(?!g(?![${LOWER}]))`;
/** The lookahead spares most characters the search through the long list of capitals. */
const SYLLABLE = `(?![ -@a-z])[${UPPER}](?:${HIGHLAND})?[${LOWER}]*(?!${LETTER})`;
const NAME = `${SYLLABLE}(?:(?: - |- |[ -])${SYLLABLE}){0,5}`;
const LEVEL =
  '[Tt]ỉnh [ủu][ỷy]|[Hh]uyện [ủu][ỷy]|[Tt]hành [ủu][ỷy]|[Tt]hị [ủu][ỷy]|[Tt]ỉnh|[Tt]hành phố|T\\.?[Pp](?!O )\\.?|[Tt]hị xã|T\\.?[Xx]\\.?|[Hh]uyện|(?<=[ (])H\\.(?=\\S\\S+ [A-ZĐ])|[Qq]uận|[Tt]hị trấn|(?<![Tt]ác )[Xx]ã|[Pp]hường|[Đđ]ặc khu|(?<![Nn]ông )[Tt]hôn|[Ấấ]p|[Tt]rạm(?! Y tế)|(?<!(?:[Vv]ăn|[Cc]ơ|[Kk]ịch|[Bb]iên|uất|hiên) )bản|(?<=^|[.:] )Bản(?! [Tt]in)|xóm|làng|(?<=(?:[Tt]ại|dân|ở) )khối|^Khối(?= \\S+ \\S+ \\d)|buôn|(?<!(?:ha|tấn|lượng|tích|trồng) )khóm|khu phố|tổ dân phố';
/** "huyện [miền núi] Bình Hà". */
const KIND =
  'đảo|miền (?:núi|biển)|vùng (?:cao|sâu|xa|biên|ven|III)|rẻo cao|biên giới|(?:ven )?biển|bãi ngang|cù lao|đầu nguồn|trung du|ngoại thành|thuần nông|lúa|cửa ngõ|anh hùng|nghèo|đặc biệt khó khăn|30a|bạn|lân cận|láng giềng|kết nghĩa';
/** The regions that several provinces make up, except where one of these is ranked in them. */
const REGION = `(?<!(?:[Tt]rong|tỉnh|thành|phố|phương|\\d) )(?:[Vv]ùng|[Kk]hu vực) (?:${REGIONS})|^Toàn vùng(?= (?:có|đạt|ước|thu) )`;
/** A number that counts nothing, unlike in "mỗi phường 5 người" and "toàn quận 9 tháng". */
const COUNTS_NOTHING =
  '(?=[,.:;)](?!\\d)|$| (?:\\(|[A-ZĐ]|năm (?:20|nay)|(?:đã|có|đạt|ước|thu|vượt|là|và|cho|với|còn|đón|tăng|giảm|hoàn|tổ chức|họp|khóa|khoá) ))';
const NUMBERED_TOWN = `(?<!\\d |các |mỗi |cấp |xã, )(?<town>[Qq]uận |[Pp]hường |Q\\. ?)(?<number>\\d\\d?|[IVX]{2,4})${COUNTS_NOTHING}`;
const MENTION = compileSparse(
  `${NOT_IN_WORD}(?:(?<country>[Cc]ả nước|[Tt]oàn quốc|(?:[Cc]ả |[Tt]oàn |(?<= là ))vùng (?:(?:KTTĐ|kinh tế trọng điểm) (?:miền |phía )?)?${NAME}(?: và ${SYLLABLE} hải ${NAME})?|${REGION})(?!${LETTER})|(?<level>${LEVEL})(?<kind>(?: (?:${KIND})){1,2})? ?(?<name>HCM|${NAME}(?: (?<=(?:[Xx]ã|hường)(?: \\S+){2,3} )(?:[1-3]|III?)${COUNTS_NOTHING})?)|${NUMBERED_TOWN}|(?<!\\d |các |nông )(?<hamlet>[Tt]ổ dân phố|[Kk]hu phố|[Tt]hôn|[Ấấ]p|[Xx]óm|Tổ|(?<=ở )tổ) (?:số )?(?<no>\\d{1,2})(?=[,:)]? |[.)]|$)(?! ?%)|(?<bare>${SYLLABLE}(?:(?: - |[ -])${SYLLABLE}){1,4})(?<! H))`,
  'g',
);
/** "xã Nông thôn mới", "các tỉnh Tây Nguyên": a programme, a region or the next sentence, not a name. */
const NO_NAME =
  /^(?:Nông|Đoàn|Đảng|Ủy|Uỷ|Hội|Mặt|Văn|Công|Ban|Năm|Kh(?:óa|oá)|Lần|Nhiệm|Trong|Theo|Duyên|Miền|Vùng|Khu|Cụm|Phía|Trung|Cảng|Tây Nguyên|(?:Bắc|Nam) Trung(?: Bộ)?|(?:Đông|Tây) Nam Bộ)$/u;
/** A crop season, a region or a body, written with capitals: "Ban Thường vụ". */
const BODY =
  /^(?:Đông[ -]+Xuân|Hè[ -]+Thu|Thu[ -]+Đông)$|^Vụ (?:Đông|Hè|Thu|Mùa|Xuân|Chiêm)|^(?:Bắc|Nam) Trung$|^Trạm Y$|^(?:Ban|Báo|Tin|Skip|Bão|Phòng|Đồn|Hạt|Luật|Festival|Xứ|Dịp|Tết|Ủy|Uỷ|Hội(?! An)|Đảng|Chính|Mặt|Sở|Bộ|Đoàn|Khu|Cụm|Cục|Viện|Tổng|Kho|Trường|Tòa|Thứ|Chủ|Phó|Giám|Trưởng)[ -]/u;
/** What newspapers call a province or its region, an ethnic group, and a greeting of the new year. */
const EPITHET =
  /^(?:Đất (?:Tổ|Võ|Sen|Cảng|Mỏ|Thép|Quảng)|Phố (?:Núi|Biển)|Miền |Bác (?!Ái)|(?:Xơ Đăng|Ba Na|Cơ Tu|Vân Kiều|Hà Nhì|Sán Chỉ|Sán Dìu)$|Đón |(?:Tây|Đông) Bắc$)/u;
/** Places begin with these syllables too: Đại Từ, Bảo Lộc, Văn Yên. */
const TERM =
  /^(?:Đại (?:Hội|Học|Biểu|Đoàn|Sứ|Tá|Tướng)|Thường (?:Vụ|Trực)|Quốc (?!Oai)|Văn (?:Phòng|H[óo][aá]|Bản)|Trung (?:Ương|Tâm|Quốc|Bộ|Đông|Thu|Du)|Chi (?!Lăng)|Ngân (?:Hàng|Sách)|Bảo (?:Hiểm|Tàng|Vệ))/u;
/** A person: a family name and at least two more. */
const PERSON =
  /^(?!(?:Trần Văn Thời|Hoàng Su Phì|Dương Minh Châu|Phan Rang.*)$)(?:Nguyễn|Trần|Lê|Phạm|Hoàng|Huỳnh|Phan|Vũ|Võ|Đặng|Bùi|Đỗ|Ngô|Dương|Đinh|Trịnh|Trương|Hà|Lý|Mai|Cao|Lưu|Lương|Tạ|Tô|Đào|Hồ(?! Chí))(?: \p{Lu}\p{Ll}*){2,}$/u;
/** Words that open a sentence or a noun phrase with a capital and are no part of the name after them. */
const OPENERS =
  /^(?!Kinh Môn$|Dịch Vọng|Từ (?:Sơn|Liêm)$|Năm Căn$)(?:Tại|Ở|Bên|Của|Năm|Từ|Theo|Đến|Về|Do|Khi|Trong|Ngày|Riêng|Còn|Và|Với|Cùng|Toàn|Các|Những|Kinh|Tháng|Quý|Ngành|Là|Được|Dịch|Nhờ|Để|Hiện|Nay|Nếu|Nhưng|Sau|Vì|Lên|Tới|Thăm|Ghé|Phía|Đưa|Giúp|Cả|Khắp|Dọc|Rời|Xuống|Vào|Ngay|Người|Trước|Giữa|Quanh|Ngoài|Trên|Qua|Vượt|Thưa)[ -]+/u;

const NO_PLACES = [BODY, EPITHET, TERM, PERSON, ENDS_WITH_LUNAR_YEAR];

const SHORT: Record<string, string> = {
  h: 'huyện',
  q: 'quận',
  tp: 'thành phố',
  thành: 'thành phố',
  tx: 'thị xã',
  thị: 'thị xã',
  tổ: 'tổ dân phố',
};
/** The level that "TP.", "Tỉnh ủy" or "THÀNH" names. */
export const levelOf = memoize((word) => {
  const lower = replaceIfFound(word.toLowerCase(), /\.| (?:ủy|uỷ)$/gu, '');
  return SHORT[lower] ?? intern(lower);
});

export const LONGEST_NAME = 3;

/** "huyện [Bình Hà] - Số liệu năm 2026": after the dash, a title or an office begins. */
const TITLE_AFTER_DASH = / - (?:\S+|(?:Phòng|Ban|Sở|Cục|Chi|Văn) .*)$/u;
/** "HĐND huyện [Bình Hà] Khóa XI". The second syllable of "Phú Quý" opens no phrase. */
const NEXT_PHRASE =
  / (?:Lần|Nhiệm|Tháng|Ngày|Số|Quý(?= [IV])|(?<= \S+ |(?:Vinh|Huế) )(?:Quý|Ước|Thứ|Kh(?:óa|oá)))(?: .*)?$/u;
const withoutTitle = (name: string): string =>
  !name.includes(' - ') || isProvince(name)
    ? replaceIfFound(name, NEXT_PHRASE, '')
    : name.replace(TITLE_AFTER_DASH, '');

/** "Chủ tịch UBND huyện [Bình Hà] Lâm Văn An": more syllables than a place has end with the name of a person. */
function withoutPerson(name: string): string {
  if (countWords(name) <= LONGEST_NAME || name.includes('-') || isProvince(name)) return name;
  const syllables = name.split(' ');
  const length = isProvince(syllables.slice(0, LONGEST_NAME).join(' ')) ? LONGEST_NAME : 2;
  const place = syllables.slice(0, length).join(' ');
  return isProvince(place) || syllables.length > LONGEST_NAME + 1 ? place : name;
}

/** "Sở Công Thương [Sơn La]": the capitals of an office run into the name of its province. */
function provinceOfOffice(words: string): string | undefined {
  const name = /^(?:Sở|Cục) (?:\S+ )+(\S+ \S+)$/u.exec(words)?.[1];
  return name !== undefined && isProvince(name) ? name : undefined;
}

/** "[Sơn La] - Ngôi đầu nhờ công nghiệp": the first word of a title is no part of the name. Before a sentence, it is a dateline. */
function provinceBeforeTitle(words: string): string | undefined {
  const name = words.includes(' - ') ? /^(.+) - \S+$/u.exec(words)?.[1] : undefined;
  return name !== undefined && isProvince(name) && !isProvince(words) ? name : undefined;
}

/** With the fields that later steps set, so that all mentions keep one shape. */
function mention(text: string, level: string, name: string, start: number, end: number): Locality {
  return { text, level, name, start, end, known: undefined, isHeading: undefined, isHome: undefined };
}

/** Every place-like mention of a stretch of text; `offset` is where the stretch begins. */
export function findLocalities(stretch: string, offset: number): Locality[] {
  const found: Locality[] = [];
  for (const m of findAll(MENTION.pattern, unwrap(stretch))) {
    const {
      country,
      hamlet,
      kind = '',
      town,
      level = hamlet ?? town?.trim(),
      number = '',
      no = number,
      name: named = no,
      bare = '',
    } = MENTION.groupsOf(m);
    const start = offset + m.index;
    const end = start + m[0].length;
    if (country !== undefined) found.push(mention(m[0], 'nước', '', start, end));
    else if (level !== undefined) {
      const name = withoutPerson(withoutTitle(named));
      const text = m[0].slice(0, m[0].length - named.length + name.length);
      if (!NO_NAME.test(name) && !(PERSON.test(name) && /^(?:tỉnh|huyện|thành|TP|thị xã)/iu.test(level)))
        found.push(
          mention(
            kind === '' ? text : text.replace(kind, ''),
            levelOf(level),
            name,
            start,
            start + text.length,
          ),
        );
    } else {
      const name = provinceOfOffice(bare) ?? bare.replace(OPENERS, '');
      const province = stretch.endsWith('.') ? undefined : provinceBeforeTitle(bare);
      if (province !== undefined) found.push(mention(province, '', province, start, start + province.length));
      else if (/[ -]/.test(name) && !NO_PLACES.some((words) => words.test(name)))
        found.push(mention(name, '', name, end - name.length, end));
    }
  }
  return found;
}

const HAMLETS = 'thôn|ấp|bản|xóm|làng|khối|buôn|khóm|khu phố|tổ dân phố';
export const HAMLET = new RegExp(`^(?:${HAMLETS})$`, 'u');
/** From the smallest to the largest. A city can be of either of the last two, so it is in neither. */
const TIERS = new Map(
  [HAMLETS, 'xã|phường|thị trấn', 'huyện|quận|thị xã', 'tỉnh'].flatMap((levels, tier) =>
    levels.split('|').map((level) => [level, tier] as const),
  ),
);
export const tierOf = ({ level }: Locality): number => TIERS.get(level) ?? -1;

/** In "xã An Hòa (huyện Bình Hà)" and "xã An Hòa, huyện Bình Hà" the second place only locates the first. */
const withoutAddresses = (text: string, places: readonly Locality[]): Locality[] =>
  places.filter((place, i) => {
    const inner = i > 0 ? places[i - 1] : undefined;
    if (inner === undefined || !/^(?: ?\(|, | thuộc )$/u.test(text.slice(inner.end, place.start)))
      return true;
    if (/^(?:quận|phường)$/u.test(inner.level) && place.level === 'thành phố') return false;
    return tierOf(inner) < 0 || tierOf(place) <= tierOf(inner);
  });

const AFTER_PLACE_WORD = atEnd(/(?:^|\s)(?:của|[Ởở]|[Tt]ại|đến|là|như|về) /u);

const HEADLINES = 3;
const LONGEST_HEADLINE = 250;

/** Adds to `found` the places of the first lines that are set in capitals. */
function readHeadlines(text: string, sentences: readonly Sentence[], found: Locality[][]): void {
  for (const [index, { start, end }] of sentences.slice(0, HEADLINES).entries()) {
    const line = text.slice(start, end);
    if (line.length > LONGEST_HEADLINE || !isCapitals(line) || isLetterhead(line) || found[index]?.length)
      continue;
    found[index] = withoutAddresses(text, findLocalities(withUsualCase(line, found.flat()), start));
  }
}

/** "Bản Lầu" is no village and "Gia Tân 2" one name, where the text has a commune that is called so. */
function completeNames(text: string, places: readonly Locality[]): void {
  const names = new Set(places.filter((place) => tierOf(place) === 1).map(({ name }) => name));
  for (const place of places) {
    const name = place.level === '' ? text.slice(place.start, place.end + 2) : place.text;
    if (names.has(name))
      Object.assign(place, { text: name, name, level: '', end: place.start + name.length });
  }
}

/** The places named in each sentence. */
export function readLocalities(text: string, sentences: readonly Sentence[]): Locality[][] {
  const found: Locality[][] = [];
  for (const { start, end } of sentences)
    found.push(
      withoutAddresses(text, findLocalities(text.slice(start, end), start)).filter(
        (one) => !isVenueOrGuest(text, one),
      ),
    );
  readHeadlines(text, sentences, found);
  const all = found.flat();
  completeNames(text, all);
  const known = new Set<string>();
  for (const place of all)
    if (
      place.level !== '' ||
      AFTER_PLACE_WORD.test(text.slice(Math.max(0, place.start - 6), place.start)) ||
      isContrasted(text, place)
    )
      known.add(place.name);
  for (const place of all) place.known = known.has(place.name) || isProvince(place.name);
  return found;
}
