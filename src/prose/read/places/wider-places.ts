// Figures of something wider than the document's place, in sentences that do not name it.
import { isBeyondCountry } from '../../../kernel/amount-limits.ts';
import { isProvince } from '../../../kernel/provinces.ts';
import { readNumber } from '../frame/outline.ts';
import { YEAR_OF_MERGERS } from '../lexicon/mergers.ts';
import type { Draft } from '../site.ts';
import { FOREIGN_COUNTRY } from './foreign-markets.ts';
import type { LocatedText } from './home.ts';
import type { Locality } from './localities.ts';

const MERGER =
  /(?:sau|khi)(?: khi)?(?: [A-Za-zÀ-ỹ]+){0,3} (?:sáp nhập|hợp nhất)|^\W*(?:nhập lại|gộp lại)|hợp nhất xong/iu;
const MINISTRY = /^Theo [^.;]{0,60}(?:Bộ (?!Chỉ huy|Tư lệnh)\p{Lu}|Tổng cục)/u;
const NATION = /^(?:cả nước|toàn quốc)$/iu;
const CLOSER = /(?<![A-Za-zÀ-ỹ])(?:tỉnh|huyện|thành phố|địa bàn|địa phương)(?![A-Za-zÀ-ỹ])|TP/iu;

/** "Sau sáp nhập, An Sơn có sản lượng năm 2024 là …" adds up provinces that were still apart in that year. */
export function markMergedProvinces(
  { text, sentences, localities, mayMatch }: LocatedText,
  drafts: readonly Draft[],
): void {
  if (!mayMatch(MERGER)) return;
  for (const draft of drafts) {
    if (draft.place !== undefined || !(Number(draft.period?.slice(0, 4)) < YEAR_OF_MERGERS)) continue;
    if (!localities[draft.sentence]?.some(({ name }) => isProvince(name))) continue;
    const before = text.slice(sentences[draft.sentence]?.start, draft.at).slice(0, 200);
    if (MERGER.test(before) && !/trước|huyện|xã(?! hội)|phường|đơn vị/iu.test(before))
      draft.place = 'tỉnh sau sáp nhập';
  }
}

const OUR_COUNTRY = /(?:^|, |(?<!(?:nhất|đầu|lớn|điểm|chung|quân|thứ \S+) )của )nước ta (?![^,\d]*, )/iu;
/** "Khách quốc tế [tới Việt Nam] đạt …; khách nội địa …", unlike "khách đến Việt Nam qua cửa khẩu". */
const VISITS_COUNTRY =
  /khách(?: du lịch)?(?: quốc tế)? (?:đến|tới) Việt Nam (?!qua|bằng|theo|tại|và|chọn|ghé)/iu;
const NATIONAL_OFFICE = /^Theo [^,.;]{0,30}Tổng [Cc]ục|toàn ngành do Tổng [Cc]ục/u;
const TURNS_TO_NATION = /(?<!(?:nhất|đầu|với|hơn|quân|thứ \S+)(?: chung)?(?: của| trong)? )cả nước\.$/u;
const LOOK_BACK = 300;

/** A national office also reports on provinces, so the text must have turned to the country or to the whole sector. */
const citesNation = (words: string, previous: string): boolean =>
  NATIONAL_OFFICE.test(words) &&
  (TURNS_TO_NATION.test(previous) || /toàn ngành (?:do|thuế|hải quan)/iu.test(words));

const ON_NATION =
  /^(?:Năm \d{4}, )?(?:nền |ngành )?(?:kinh tế|du lịch) Việt Nam [^\d,]*\.$|(?:phục hồi|tăng trưởng|thành công)(?: chung)? của (?:ngành )?du lịch Việt Nam\.$/iu;

const WITH_NATIONAL_FIGURES = /^(?:Năm \d{4}, )?(?:nền |ngành )?(?:kinh tế|du lịch) Việt Nam /iu;

/** "Du lịch Việt Nam phục hồi mạnh. [Khách quốc tế] đạt …". */
function followsNation(
  located: LocatedText,
  { sentence, indicator }: Draft,
  before: Draft | undefined,
): boolean {
  const { text, sentences, isTurn } = located;
  const [last, own] = [sentences[sentence - 1], sentences[sentence]];
  if (!own || last?.paragraph !== own.paragraph || isTurn(own) || indicator.includes('GRDP')) return false;
  const words = text.slice(last.start, last.end);
  const hasFigures = before?.place === 'Việt Nam';
  return (
    (hasFigures ? WITH_NATIONAL_FIGURES : ON_NATION).test(words) &&
    !/^(?:H[oò][aà]|Cùng|Trong (?:xu|bối)|Nhờ) /u.test(text.slice(own.start, own.start + 12))
  );
}

/** "Xuất khẩu của nước ta đạt …", "… của cả nước. Theo Tổng cục Thống kê, tổng thu đạt …", and the parts that follow. */
export function markNationalFigures(
  located: LocatedText,
  drafts: readonly Draft[],
  main: Locality | null,
): void {
  const { text, sentences, localities } = located;
  if (main?.level === 'nước' || !/ước ta|Tổng [Cc]ục|Việt Nam/u.test(text)) return;
  let last: Draft | undefined;
  const lastOf = new Map(drafts.map((draft) => [draft.sentence, draft]));
  for (const draft of drafts) {
    const { sentence: index, at = draft.start } = draft;
    const start = sentences[index]?.start ?? 0;
    const before = text.slice(Math.max(start, at - LOOK_BACK), at);
    const isNational =
      OUR_COUNTRY.test(before) ||
      VISITS_COUNTRY.test(before) ||
      followsNation(located, draft, lastOf.get(index - 1)) ||
      citesNation(before, text.slice(Math.max(0, start - 60), start).trimEnd()) ||
      (last !== undefined && index - last.sentence <= 1 && /^(?:Trong đó|Cụ thể)/u.test(before));
    if (!isNational || draft.place !== undefined || CLOSER.test(before)) continue;
    const from = at - before.length + Math.max(0, before.search(OUR_COUNTRY));
    if (localities[index]?.some((one) => one.known && one.start >= from && one.start < at)) continue;
    draft.place = 'cả nước';
    last = draft;
  }
}

/** In billions of dollars: no province trades as much. */
const BEYOND_PROVINCE = 300;

/** A paragraph with the country's trade, which names no closer place, is all about the country. */
export function markNationalTrade(
  { text, sentences, localities }: LocatedText,
  drafts: readonly Draft[],
): void {
  const isNational = ({ value, unit = '' }: Draft) =>
    (unit === 'tỷ USD' || unit === 'tỉ USD') &&
    Number(value) > BEYOND_PROVINCE &&
    !isBeyondCountry(value ?? '0', unit);
  const national = new Set(drafts.filter(isNational).map(({ sentence }) => sentences[sentence]?.paragraph));
  if (national.size === 0) return;
  for (const [index, { paragraph, start, end }] of sentences.entries()) {
    const isCloser = () =>
      CLOSER.test(text.slice(start, end)) || localities[index]?.some((one) => isProvince(one.name));
    if (national.has(paragraph) && isCloser()) national.delete(paragraph);
  }
  for (const draft of drafts)
    if (national.has(sentences[draft.sentence]?.paragraph)) draft.place ??= 'cả nước';
}

const NATIONAL_HEADING =
  /^[\dIVa-d.]+[.)] (?:(?:bối cảnh|tình hình|kinh tế|xã hội|thế giới|quốc tế|khu vực|chung|của|và|-),? )+(?:trong|cả) nước[.:]?$/iu;

/** "I. Bối cảnh trong nước": up to the next numbered line, or until the text turns to its own place. */
export function markNationalSections(
  { text, sentences, localities, mayMatch }: LocatedText,
  drafts: readonly Draft[],
): void {
  if (!mayMatch(NATIONAL_HEADING)) return;
  const national = new Set<number>();
  for (const [index, { opening, end, items }] of sentences.entries()) {
    const goesOn = national.has(index - 1);
    if (!goesOn && items[0]?.t !== 'list') continue;
    const words = text.slice(opening, end);
    const isHeading = NATIONAL_HEADING.test(words);
    if (!isHeading && (!goesOn || readNumber(words) !== null)) continue;
    if (!CLOSER.test(words) && !/GRDP|xã(?! hội)|phường/u.test(words) && !localities[index]?.some(isDomestic))
      national.add(index);
  }
  for (const draft of drafts) if (national.has(draft.sentence)) draft.place ??= 'cả nước';
}

const TRADE_OF_NATION = /^(?:tổng )?kim ngạch (?:xuất |nhập )+khẩu (?:của )?cả nước$/iu;
/** "Trong tổng sản lượng lúa [43 triệu tấn của cả nước]". */
const NATION_AFTER = /^[\d.,]+ (?:\S+ ){0,2}(?:đồng|USD|tấn|ha) của cả nước/u;
const OF_WORLD = /(?:GDP|kinh tế|thương mại|lạm phát|tăng trưởng) (?:toàn cầu|thế giới)/iu;

const ECONOMY_OF_NATION = /(?:kinh tế|GDP|tăng trưởng|lạm phát)(?: của)? Việt Nam(?! \p{Lu})(?<rest>[^;]*)$/u;

/** "Ngân hàng Thế giới dự báo kinh tế Việt Nam tăng 7%, còn ADB đưa ra mức [7,5%]". */
function isOfNation(before: string): boolean {
  const rest = ECONOMY_OF_NATION.exec(before.slice(-LOOK_BACK))?.groups?.rest;
  // "Dù kinh tế Việt Nam khó khăn, GRDP vẫn tăng 7%"
  return rest !== undefined && !CLOSER.test(rest) && !/^\D*, |GRDP|\p{Lu}\p{Ll}+ \p{Lu}\p{Ll}/u.test(rest);
}

const NATIONAL_GDP = /^Theo Tổng [Cc]ục Thống kê, (?:tăng trưởng )?GDP (?:cả )?(?:năm|quý|tăng|ước|\d)/u;

/** A report opens with the world, and with the GDP of the country where its own product is the GRDP. */
export function markWiderEconomies(
  { text, sentences, mayMatch }: LocatedText,
  drafts: readonly Draft[],
): void {
  const hasOwnProduct = text.includes('GRDP');
  const namesNation = text.includes('Việt Nam');
  const mayNameNation = mayMatch(NATION_AFTER);
  for (const draft of drafts) {
    if (draft.unit?.endsWith('USD') && TRADE_OF_NATION.test(draft.indicator)) draft.place ??= 'cả nước';
    if (
      mayNameNation &&
      /^tổng/iu.test(draft.indicator) &&
      !CLOSER.test(draft.indicator) &&
      NATION_AFTER.test(text.slice(draft.at ?? draft.start, draft.end + ' của cả nước'.length))
    )
      draft.place ??= 'cả nước';
    if (draft.unit !== '%' || draft.place !== undefined) continue;
    if (OF_WORLD.test(draft.indicator)) draft.place = 'thế giới';
    else if (namesNation && isOfNation(text.slice(sentences[draft.sentence]?.start, draft.at)))
      draft.place = 'cả nước';
    else if (/\bGDP$/.test(draft.indicator)) {
      const words = text.slice(sentences[draft.sentence]?.start, sentences[draft.sentence]?.end);
      const isNational = hasOwnProduct && /Việt Nam|trong nước|nước ta/iu.test(words);
      if ((isNational || NATIONAL_GDP.test(words)) && !CLOSER.test(words)) draft.place = 'cả nước';
    }
  }
}

const isDomestic = ({ level, name }: Locality): boolean => level !== 'nước' && !FOREIGN_COUNTRY.test(name);

/** "Theo Bộ …, cả nước có …": the ministry's figures go on, paragraph after paragraph, until a place is named. */
export function continueMinistryFigures(
  { text, sentences, localities }: LocatedText,
  drafts: readonly Draft[],
): void {
  if (!drafts.some(({ place }) => place !== undefined && NATION.test(place))) return;
  const bySentence = Map.groupBy(drafts, ({ sentence }) => sentence);
  let nation: string | undefined;
  for (const [index, { start, end }] of sentences.entries()) {
    const own = bySentence.get(index) ?? [];
    const place = own[0]?.place ?? '';
    if (nation === undefined && !NATION.test(place)) continue;
    const words = text.slice(start, end);
    if (NATION.test(place) && MINISTRY.test(words)) nation = place;
    else if (own.length === 0 || localities[index]?.some(isDomestic) || CLOSER.test(words))
      nation = undefined;
    else for (const draft of own) draft.place ??= nation;
  }
}

const OF_PROVINCE = /của (tỉnh|thành phố)[^,;.]{0,24}$/u;

/** "cùng đà phục hồi chung của tỉnh ([GRDP tăng 11%])", in the report of a district. */
export function markProvincialProduct(
  { text }: LocatedText,
  drafts: readonly Draft[],
  home: Locality | null,
): void {
  if (home === null || home.level === 'tỉnh') return;
  for (const draft of drafts) {
    if (!draft.indicator.includes('GRDP')) continue;
    const at = draft.at ?? draft.start;
    const level = OF_PROVINCE.exec(text.slice(Math.max(0, at - 40), at).toLowerCase())?.[1];
    if (level !== undefined && level !== home.level) draft.place ??= `toàn ${level}`;
  }
}

const OWNS =
  /(?:^|(?<!khu|cụm|vùng|công ty|đoàn|hội|với|từ|cho) )(?:kinh tế|du lịch|ngân sách|xuất khẩu|GRDP|(?:nông|công|doanh) nghiệp|hộ nghèo|(?:người|nông) dân) (?:của cả |toàn |cả )?$/iu;
/** In characters. */
const MOST_BETWEEN = 40;

/** "Kinh tế [Long An] tăng 6%", in an article on one of its districts: the name of a province needs no "của". */
export function markOwningProvinces(
  { text, localities }: LocatedText,
  drafts: readonly Draft[],
  own: Locality,
): void {
  for (const draft of drafts) {
    const { at = draft.start } = draft;
    if (draft.place !== undefined) continue;
    const named = localities[draft.sentence]?.findLast(({ end }) => end < at);
    if (named?.level !== '' || at - named.end > MOST_BETWEEN) continue;
    const isOther = isProvince(named.name) && own.name !== '' && !own.name.includes(named.name);
    if (
      isOther &&
      OWNS.test(text.slice(Math.max(0, named.start - 32), named.start)) &&
      !/[,;]|huyện|xã(?! hội)/u.test(text.slice(named.end, at))
    )
      draft.place = named.text;
  }
}
