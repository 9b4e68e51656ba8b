// Every name, level and office in an article is a vote for the place that it reports on. A vote weighs by where it
// stands: an article leads with its subject and brings its examples later.
import { isCentralCity, isProvince } from '../../../kernel/provinces.ts';
import { findAll } from '../text/clause.ts';
import { nameKey } from '../text/word-keys.ts';
import type { LocatedText } from './home.ts';
import { type Locality, levelOf, tierOf } from './localities.ts';
import { isMain } from './sentence-places.ts';
import { listMentions, type Mention } from './subject-mentions.ts';

/**
 * Without `place`, for whichever place of this level the article names. `isFirm`: it leads up to a figure, or names
 * the place as more than a scene.
 */
export type Vote = { level: string; weight: number; place?: Locality; isFirm?: boolean };
/** `figures`: the position of the first one in each sentence that has any. `first`: the sentence of the first result. */
export type Article = Omit<LocatedText, 'isTurn' | 'mayMatch'> & {
  home: Locality;
  figures: ReadonlyMap<number, number>;
  first: number;
};

const WEIGHTS = { headline: 6, lead: 2, firstFigure: 4, laterFigure: 1, laterRemark: 0.5 };
/** Factors for the role of a name. */
const OF_OFFICE = 1.5;
const OF_SCENE = 0.4;
const OF_DESTINATION = 0.1;

const LEVEL = '(tỉnh|thành phố|huyện|thị xã|quận|xã|phường|thị trấn|thôn)';
const OWNS =
  'toàn|cả|của|trong|địa bàn|khách đến|kinh tế|du lịch|ngân sách|UBND|HĐND|Đảng bộ|dân|thống kê|thuế|xuyên|PTNT|lãnh đạo|giúp|năm \\d{4}|năm nay|năm qua|đến nay';
/** "Toàn huyện", "năm 2026, huyện trồng …", "Huyện ủy". */
const SPOKEN_LEVEL = new RegExp(
  `(?:^|[,:;)-] |(?:${OWNS}) )${LEVEL}(?![A-Za-zÀ-ỹ])|(tỉnh|huyện|thành|thị|quận) (?:ủy|uỷ)`,
  'giu',
);
const NOT_SPOKEN_AFTER = /^ (?:\p{Lu}|hội|giao|này|nào|bạn|khác|hỗ trợ|công nhận|phê duyệt)/u;
/** A list of levels, a rank or a share within the place above, or what that place gives. */
const NOT_SPOKEN_BEFORE =
  /(?:tỉnh|huyện|xã|phường|phố|quận|ngành|thôn|bản)$|(?:nhất|đầu|thứ \S+|chung|quân|với|%|hỗ trợ|quan tâm|chỉ đạo|điểm) (?:của )?$/u;
/** Only provinces and the cities of their rank have these offices. */
const PROVINCIAL_OFFICE = /(?<!Chi |Tổng )(?:Sở(?! Dầu)|Cục) \p{Lu}/u;
/** Guests, visitors, addressees and legal bases are those of the level above. */
const NAMES_OTHERS =
  /^(?:Kính gửi|Căn cứ|Thực hiện [^,]* của|(?:Đến d|Tham d|Cùng d|Về d|D)ự (?!kiến|án|ước|toán|báo))| (?:về|đến) dự|làm việc (?:với|tại) (?:huyện|xã|th)/u;
/** Where something happens, or where it comes from or goes to. */
const SCENE =
  /(?:^|\s)(?:ở|tại|các|như|từ|sang|đi|qua|dọc|và|(?<!khách (?:du lịch )?)(?:về|đến|tới)|cao tốc|sân bay|cảng|thị trường|tư tưởng|đạo đức|phong cách|khách) $|[A-Za-zÀ-ỹ], $(?<=(?:ở|tại|như|các|từ) [^.;]*)/iu;

const levelOfProvince = (name: string): string => (isCentralCity(name) ? 'thành phố' : 'tỉnh');

function listSpokenLevels(words: string, home: Locality): Set<string> {
  const levels = findAll(SPOKEN_LEVEL, words)
    .filter(({ 0: found, index }) => !NOT_SPOKEN_AFTER.test(words.slice(index + found.length)))
    .filter(({ index }) => !NOT_SPOKEN_BEFORE.test(words.slice(Math.max(0, index - 20), index)))
    .map(([, level, ofCommittee = '']) => levelOf(level ?? ofCommittee));
  if (levels.length === 0 && PROVINCIAL_OFFICE.test(words)) levels.push(levelOfProvince(home.name));
  return new Set(levels);
}

/** A name alone has the level that the text first gives it, unless a province has that name too. */
function levelOfName(place: Locality, levels: ReadonlyMap<string, string>, home: Locality): string {
  if (place.level !== '') return place.level;
  // A commune can have the name of a distant province.
  if (isMain(place, home) && tierOf(home) === 1) return home.level;
  if (isProvince(place.name)) return levelOfProvince(place.name);
  return levels.get(nameKey(place.name)) ?? (isMain(place, home) ? home.level : '');
}

function factorOf({ place, isOfOffice, before }: Mention, home: Locality): number {
  // "các tỉnh Bắc Lào" is a region or opens a list.
  if (before.endsWith('các ')) return OF_SCENE;
  if (isOfOffice || /kinh tế (?:của )?$/iu.test(before)) return OF_OFFICE;
  // "Tân Lập là xã vùng cao của [huyện Bình Hà]"
  const isAddress = /(?:xã|huyện|phường) [^,;.]*(?:của|thuộc) $/iu.test(before);
  if (!isAddress && (!SCENE.test(before) || isMain(place, home))) return 1;
  return place.level === '' && isProvince(place.name) && !/(?:ở|tại) $/iu.test(before)
    ? OF_DESTINATION
    : OF_SCENE;
}

export const ownsFirstFigure = ({ weight }: Vote): boolean => weight === WEIGHTS.firstFigure;

function weightAt({ text, sentences, figures, first }: Article, index: number): number {
  if (index === 0 && text[(sentences[0]?.end ?? 0) - 1] !== '.') return WEIGHTS.headline;
  if (index <= first) return index === first ? WEIGHTS.firstFigure : WEIGHTS.lead;
  return figures.has(index) ? WEIGHTS.laterFigure : WEIGHTS.laterRemark;
}

function listNameVotes(article: Article): Vote[] {
  const { text, localities, home, figures } = article;
  const withLevel = localities.flat().filter(({ level }) => level !== '');
  const levels = new Map(withLevel.toReversed().map(({ name, level }) => [nameKey(name), level]));
  return listMentions(text, localities).map((mention) => {
    const { place, sentence } = mention;
    // Behind a figure stand its parts, sources and markets.
    const isBehind = sentence > 0 && place.start > (figures.get(sentence) ?? text.length);
    // "[Sơn La]: Đổi thay ở huyện Bình Hà"
    const next = localities[0]?.[1];
    const isKicker =
      place.start === 0 && text[place.end] === ':' && next && (next.level !== '' || isMain(next, home));
    const factor = isKicker ? OF_SCENE : factorOf(mention, home);
    const weight =
      factor * (isBehind && !isMain(place, home) ? WEIGHTS.laterRemark : weightAt(article, sentence));
    return { level: levelOfName(place, levels, home), weight, place, isFirm: factor >= 1 };
  });
}

function listLevelVotes(article: Article): Vote[] {
  const { text, sentences, home, figures } = article;
  return sentences.flatMap(({ start, end }, index) => {
    const words = text.slice(start, figures.get(index) ?? end);
    if (NAMES_OTHERS.test(words)) return [];
    const [weight, isFirm] = [weightAt(article, index), figures.has(index)];
    return [...listSpokenLevels(words, home)].map((level) => ({ level, weight, isFirm }));
  });
}

export const listVotes = (article: Article): Vote[] => [
  ...listNameVotes(article),
  ...listLevelVotes(article),
];
