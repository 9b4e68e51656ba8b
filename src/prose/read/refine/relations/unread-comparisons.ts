// Comparisons of something that their sentence has no figure for. Beside its measure they would be false, so they are
// listed as unread.
import { type Draft, type DraftRelation, isResult, type Prose, type Step } from '../../site.ts';
import type { Spanned } from '../../text/spans.ts';
import { nameWords } from '../../text/word-keys.ts';

export function leaveUnread(
  draft: Draft,
  isOfOther: (relation: DraftRelation, i: number) => boolean,
  { sentences }: Prose,
): void {
  const others = draft.relations.filter(isOfOther);
  if (others.length === 0) return;
  const figures = sentences[draft.sentence]?.figures ?? [];
  const unread = others.flatMap(
    ({ span }) => (span && figures.find(({ start }) => start >= span.start)) ?? [],
  );
  draft.unread = [...(draft.unread ?? []), ...unread];
  draft.relations = draft.relations.filter((one) => !others.includes(one));
}

/** "đạt 900 triệu USD, giảm 15% [về lượng]". */
const IN_QUANTITY =
  /^[^%]*% về (?:(?:số |khối |sản )?lượng(?! vốn| tiền| (?:và|lẫn) (?:giá|trị|kim))|số (?:dự án|doanh nghiệp)|t[ỷỉ] lệ|hành khách)/u;
const DIFFERS = /^\(?(?:nhưng |song )?(?:cao|thấp) hơn/u;
const RANKED_IN = /^(?:(?! và | về )[^,;.\n]|, (?=thành))* về (?:các )?([^,;.(\n\d]+)/u;
const REACH = 60;
const RANK_REACH = 130;

/** "tăng 7,5%, [thấp hơn 1,2%] so với năm trước" compares two rates, and so does "đạt 75% kế hoạch, [cao hơn 5%]". */
const isGapOfRates = ({ relations, unit, indicator }: Draft, i: number): boolean =>
  relations[i]?.type === 'yoy_pct' &&
  (relations[i - 1]?.type === 'yoy_pct' ||
    (unit === undefined && /giải ngân/iu.test(indicator) && relations[i - 1]?.type === 'pct_of_plan'));

const GROWTH = /^(?:tốc độ|mức tăng|tăng trưởng)(?: tăng| trưởng| kinh tế)*/u;
const SIZE =
  /^(?:quy mô|số thu|(?:số )?lượng|giá trị|tổng|kim ngạch|sản lượng|điểm số|kết quả|t[ỷỉ] lệ)(?: nền| kinh tế)*/u;
const THE_SAME = / (?:này|trên|đó)\b/u;
const ECONOMY = /GRDP|kinh tế|tổng sản phẩm|^(?:tốc độ )?tăng trưởng/iu;

/** "GRDP tăng 9%, đứng thứ 12 về [quy mô]", "Thu ngân sách đạt 900 tỷ đồng; xếp thứ 5 về [chỉ số PCI]". */
function ranksOther({ indicator, growth, relations }: Draft, words: string): boolean {
  const about = RANKED_IN.exec(words)?.[1]
    ?.split(/ (?:và|với|trong|của|năm|so|khi) /u)[0]
    ?.trim();
  if (about === undefined || THE_SAME.test(about)) return false;
  if (about.startsWith('chỉ số thành phần')) return !indicator.includes('thành phần');
  if (about.startsWith('quy mô') && growth) return true;
  if (GROWTH.test(about) && !relations.some(({ type }) => type === 'yoy_pct')) return true;
  if (ECONOMY.test(about) && ECONOMY.test(indicator)) return false;
  const own = nameWords(indicator);
  const topic = nameWords(about.replace(GROWTH, '').replace(SIZE, ''));
  return topic.filter((word) => own.includes(word)).length * 2 <= topic.length && topic.length > 0;
}

const STOCK = /^(?:số )?(?:xã|trường|người) (?:đạt chuẩn|tham gia (?:BHYT|bảo hiểm y tế))/iu;

/** "Có 450 trường đạt chuẩn, [đạt 75%]": of all schools, or of the plan. */
const isOpenShare = ({ indicator, relations, isAddition }: Draft, words: string): boolean =>
  relations.length === 1 &&
  !isAddition &&
  /^\(?đạt \d\d(?:,\d+)?%[,;.)]/u.test(words) &&
  STOCK.test(indicator);

const namesPlan = ({ start, end }: Draft, { text }: Prose): boolean =>
  /[Kk]ế hoạch|KH|[Cc]hỉ tiêu|[Nn]ghị quyết|NQ/u.test(text.slice(Math.max(0, start - REACH), end + REACH));

/** "còn 8.500 hộ nghèo, giảm 2.900 hộ ([1,1%])": the rate fell by that, and the count by far more. */
function isChangeOfRate({ indicator, value, relations }: Draft, i: number): boolean {
  const [size, rate] = [relations[i - 1], relations[i]];
  const hasRate = indicator.includes('nghèo') || relations[i - 2]?.type === 'share_pct';
  if (size?.type !== 'yoy_abs' || rate?.type !== 'yoy_pct' || !hasRate) return false;
  const computed = (100 * Number(size.value)) / (Number(value) - Number(size.value));
  return size.unit === 'hộ' && computed / Number(rate.value) > 2;
}

/** "Tai nạn giảm 5% về số vụ, [giảm 8% về số người chết]". */
const OF_VICTIMS = /^[^%]*% (?:về )?(?:số )?người (?:chết|bị thương)/u;

/** "Vận tải tăng 12% về vận chuyển và [9% về luân chuyển]". */
const IN_SECOND_RESPECT = /^[^%]*% về (?!đích)/u;
/** "hoàn thành kế hoạch và [bằng 21% số khách năm 2019]". */
const OF_OTHER_YEAR = /^bằng [\d,]+% (?:số|lượng) [^,;.\d]{3,40} năm \d{4}/u;

/** "đạt 900 tỷ đồng, chủ yếu từ tiền sử dụng đất [(tăng 12%)]". */
const NAMES_PART = /, [^,;()\d]*(?:chủ yếu|(?:nhất|đầu|lực) là|(?<= )(?:như|do|nhờ)) [^,;()\d]+\($/u;

const followsPart = ({ at = 0 }: Draft, start: number, text: string): boolean =>
  text[start] === '(' && NAMES_PART.test(text.slice(Math.max(at, start - 2 * REACH), start + 1));

/** "7 căn nhà trị giá 300 triệu đồng, [vượt 40% nghị quyết]": the plan can be that of the houses. */
const isCostOfWorks = (draft: Draft, works: Draft | undefined, text: string): boolean =>
  /^(?:tổng )?(?:trị giá|kinh phí) (?!.*giải ngân)/u.test(draft.indicator) &&
  /^(?:căn|nhà|km|công trình)/u.test(works?.unit ?? '') &&
  works?.relations.length === 0 &&
  /^[^,;.]{0,60}$/.test(text.slice(works.end, draft.start));

/** "873 doanh nghiệp mới, 489 doanh nghiệp tái hoạt động; số này [gấp 5 lần] …" can compare their sum. */
const comparesList = (draft: Draft, before: Draft | undefined, start: number, text: string): boolean =>
  before?.sentence === draft.sentence &&
  draft.after &&
  /; (?:con )?số này /u.test(text.slice(draft.at, start + 12));

/** "GRDP tăng 9%, [góp 0,4 điểm phần trăm vào tăng trưởng của cả nước]" is no part of its own growth. */
const addsToWiderGrowth = (start: number | undefined, text: string): boolean =>
  start !== undefined &&
  /^[^;.]{0,50} vào (?:mức )?tăng[^,;.]* (?:cả nước|vùng)/u.test(text.slice(start, start + 2 * REACH));

/** "đạt 900 tỷ đồng, nhiều hơn dự báo trước đó [50 tỷ đồng]" is no change on last year. */
const followsForecast = ({ start, end }: Spanned, text: string): boolean =>
  /hơn (?:dự báo|ước tính) trước đó [^,;]*$/u.test(text.slice(Math.max(0, start - REACH), end));

/** "đạt 900 tỷ đồng, [cao hơn 17%]" does not say than what. */
const lacksBase = ({ type, base, span }: DraftRelation, draft: Draft, prose: Prose): boolean =>
  type === 'vs_plan_pct' &&
  base === undefined &&
  span !== undefined &&
  /^(?:cao|thấp|nhỉnh) hơn [\d,]+%[.;]/u.test(prose.text.slice(span.start, span.end + 1)) &&
  !draft.relations.some((one) => /^pct_of_|^plan/.test(one.type)) &&
  !/[Ss]o (?:với|sánh)|dự toán/u.test(prose.text.slice(prose.sentences[draft.sentence]?.start, span.start)) &&
  !namesPlan(draft, prose);

/** "Thu 900 tỷ đồng; 38 dự án xin [tăng thêm 128 tỷ đồng]": the verb has a subject of its own. */
const hasOwnSubject = (
  { type, span }: DraftRelation,
  { at }: Draft,
  next: Draft | undefined,
  text: string,
): boolean =>
  type.endsWith('_abs') &&
  span !== undefined &&
  next !== undefined &&
  next.start < span.start &&
  text.slice(at, next.start).includes(';') &&
  (next.unit?.endsWith('dự án') === true || !/[,;(] ?(?!\d)/.test(text.slice(next.start, span.start + 1)));

/** "bằng 111% mục tiêu [giảm ít nhất 4%/năm]" quotes the plan. */
const quotesAim = ({ type, span }: DraftRelation, text: string): boolean =>
  (type === 'avg_annual_pct' || type === 'yoy_pct' || type === 'yoy_pp') &&
  /% (?:mục|chỉ) tiêu $/u.test(text.slice(Math.max(0, (span?.start ?? 0) - 12), span?.start));

/** "tăng 8,6%, cao hơn năm trước [gần 4%]" can be last year's growth or the gap between the two. */
const isGapOrLevel = ({ type, span }: DraftRelation, { growth }: Draft, text: string): boolean =>
  type === 'prior_value' &&
  growth &&
  span !== undefined &&
  /hơn năm (?:trước|ngoái) gần [\d,]+%$/u.test(text.slice(Math.max(0, span.end - 30), span.end));

const EARLIER_TIME =
  /[,;(] ?(?:trong khi(?: đó)?,? |còn )?(?:cùng kỳ(?: năm (?:trước|ngoái|\d{4}))?|năm (?:trước|ngoái)|đầu nhiệm kỳ)(?: chỉ| mới)* $/u;

/** "đạt 110% dự toán, trong khi năm ngoái [đạt 95%]" is the share of another year. */
const isEarlierShare = ({ type, span }: DraftRelation, text: string): boolean =>
  /^(?:pct_of_(?!prior)|share_pct|vs_plan)/.test(type) &&
  span !== undefined &&
  EARLIER_TIME.test(text.slice(Math.max(0, span.start - REACH), span.start));

/** "167 cơ quan, tăng 47 cơ quan so với năm trước ([đạt 90%])" is not the count of that year. */
const isRateForCount = ({ type, unit }: DraftRelation, draft: Draft): boolean =>
  type === 'prior_value' &&
  unit === '%' &&
  draft.relations.some((one) => one.type === 'yoy_abs') &&
  draft.relations.every((one) => one === draft.relations.at(-1) || one.type === 'yoy_abs');

export const dropOtherComparisons: Step = (drafts, prose) => {
  for (const [index, draft] of drafts.entries()) {
    if (draft.relations.length === 0) continue;
    const before = index > 0 ? drafts[index - 1] : undefined;
    const isOfOther = (relation: DraftRelation, i: number): boolean => {
      const { span, type, valueMin } = relation;
      if (lacksBase(relation, draft, prose) || hasOwnSubject(relation, draft, drafts[index + 1], prose.text))
        return true;
      if (quotesAim(relation, prose.text) || isGapOrLevel(relation, draft, prose.text)) return true;
      if (isEarlierShare(relation, prose.text) || isRateForCount(relation, draft)) return true;
      const words = span ? prose.text.slice(span.start, span.start + REACH) : '';
      if (span && followsPart(draft, span.start, prose.text)) return true;
      if (span && comparesList(draft, before, span.start, prose.text)) return true;
      if (type.includes('plan') && OF_OTHER_YEAR.test(words)) return true;
      if (type.includes('plan') && !words.includes('vốn') && isCostOfWorks(draft, before, prose.text))
        return true;
      // "tăng 7,6%, vượt mục tiêu [7 - 7,5%]": a range is the plan, and no excess over it.
      if (type === 'vs_plan_pct' && valueMin !== undefined && isResult(draft) && draft.growth) return true;
      if (type.startsWith('yoy_') && span && followsForecast(span, prose.text)) return true;
      if (type === 'rank' && span && draft.value !== undefined)
        return ranksOther(draft, prose.text.slice(span.start, span.start + RANK_REACH));
      if (type === 'pct_of_plan') return isOpenShare(draft, words) && !namesPlan(draft, prose);
      if (type === 'contribution_pp') return addsToWiderGrowth(span?.start, prose.text);
      if (type === 'yoy_pp') return OF_VICTIMS.test(words) || (draft.growth && IN_SECOND_RESPECT.test(words));
      return (
        (i > 0 && isChangeOfRate(draft, i)) ||
        (i > 0 && isGapOfRates(draft, i) && DIFFERS.test(words)) ||
        (type.endsWith('_pct') && IN_QUANTITY.test(words) && /(?:đồng|USD)$/u.test(draft.unit ?? ''))
      );
    };
    leaveUnread(draft, isOfOther, prose);
  }
};
