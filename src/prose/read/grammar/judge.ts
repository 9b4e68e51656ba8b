// Judgements on names and contexts by their grammar: is this the name of a rate, of a growth, of a structure or of a deed.

import { memoize } from '../../../kernel/memoize.ts';
import { DEEDS } from '../lexicon/actors.ts';
import { wordKey } from '../text/word-keys.ts';
import type { Item } from '../tokens/items.ts';
import { matchItems } from '../tokens/match-items.ts';

const fold = memoize((name) => name.split(/\s+/).map(wordKey).join(' '));

export const wordsOf = (text: string, items: readonly Item[]): string =>
  items.map((i) => text.slice(i.start, i.end)).join(' ');

/** Names of levels that are percentages in themselves: a fall of such a rate is stated as a size. */
export const isRateName = (name: string): boolean =>
  /^(?:giảm )?(?:tỷ lệ|tỷ suất|tỷ trọng|nghèo|hộ nghèo|hộ cận nghèo|thất nghiệp|suy dinh dưỡng|độ che phủ)/.test(
    fold(name),
  ) ||
  /tỷ lệ|^(?!(?:tổng )?(?:thu nhập|dư nợ|doanh số|cho vay|vốn|kinh phí)).*(?:hộ|cận|giảm) nghèo/.test(
    fold(name),
  );

export const isGrowthName = (name: string): boolean => {
  const f = fold(name);
  if (/đóng góp|tỷ trọng|biểu đồ/.test(f)) return false;
  return (
    /(?:tốc độ|mức|nhịp độ) (?:tăng|phát triển)|tăng trưởng|chỉ số phát triển|^tốc độ gr?dp|^tỷ lệ tăng (?!dân|tự|sinh|cơ)/.test(
      f,
    ) && !/dư nợ tăng trưởng/.test(f)
  );
};

/** The words before a total that make its name that of a growth. */
export const GROWTH_OF_TOTAL = /^tăng trưởng (?=GR?DP|tổng sản phẩm|tín dụng)/u;

/** "Cơ cấu kinh tế", "Tỷ trọng các ngành": names that are incomplete without their parts. */
export function isStructureHead(name: readonly Item[]): boolean {
  const first = name.map((i) => i.key).join(' ');
  return /^(?:chuyển dịch )?(?:cơ cấu|tỷ trọng|tỷ lệ|mức độ|chỉ số)/.test(first);
}

/** Patterns that each begin with a plain word. */
const UI_PHRASES = [
  ...'lượt xem|online|đã truy cập|đang truy cập|lượt đọc|chia sẻ|bình luận|đăng lúc|tin liên quan|click|xem thêm|in bài|đăng ngày|ngày đăng|từ khóa|tag|bản quyền|email|fax|hotline|copyright|bạn còn #|bạn vui lòng'.split(
    '|',
  ),
  'số lượt (?:xem|đọc|truy)',
  'cập nhật(?: lúc| ngày| :| $)',
  'ảnh(?! hưởng)',
  ...['nguồn', 'theo dõi', 'điện thoại', 'giấy phép', 'địa chỉ'].map((label) => `${label}(?: :| #|$)`),
];
const UI = new RegExp(`^(?:${UI_PHRASES.join('|')})`);
const UI_FIRST_WORD = new RegExp(`^(?:${UI_PHRASES.map((phrase) => phrase.split(/[ (]/)[0]).join('|')})`);

function opensLikeUi(items: readonly Item[]): boolean {
  let opening = items[0]?.key ?? '';
  if (!UI_FIRST_WORD.test(opening)) return false;
  for (let i = 1; i < Math.min(4, items.length); i++) opening += ` ${items[i]?.key}`;
  return UI.test(opening);
}

/** Lines of a web page around the text: counters, captions, buttons. */
export function isUiLine(items: readonly Item[]): boolean {
  return items.length < 25 && (opensLikeUi(items) || isCounter(items) || countsReaders(items));
}

/** "27/12/2026 09:15 Số lượt xem: 26". */
const isCounter = (items: readonly Item[]): boolean =>
  items.length < 12 && items.at(-2)?.key === ':' && items.at(-3)?.key === 'xem';

/** "27/12/2026 | 1.877 lượt đọc": how often the page was opened. */
const countsReaders = (items: readonly Item[]): boolean =>
  items.some(
    ({ key }, i) =>
      (key === 'đọc' || key === 'xem' || key === 'truy') &&
      countsVisits(items[i - 1]) &&
      (i + 1 >= items.length ||
        (items.length < 12 && (i === 1 || key === 'xem') && items[i - 2]?.t !== 'lex')),
  );

const countsVisits = (item: Item | undefined): boolean =>
  item?.t === 'figure' && item.figure.unit.text === 'lượt';

/** "Trao đổi với chúng tôi, giám đốc sở cho biết …": only the reporters speak of themselves. */
const OF_OFFICE =
  /^(?!.*(?:gia đình|nhà|vườn) (?:tôi|anh|chị|ông|bà|mình)).*(?:với|tiếp|gặp) chúng tôi.*(?:(?:toàn|cả) (?:tỉnh|huyện|xã|thành phố)|thu ngân sách|GRDP|t[ỷỉ] lệ hộ nghèo)/isu;

/** "“Chúng tôi đã đưa độ che phủ toàn huyện lên 61%”, Bí thư Huyện ủy nói": a leader speaks for the locality. */
const OF_LEADER =
  /^(?!.*(?:gia đình|nhà|vườn) (?:tôi|anh|chị|ông|bà|mình))(?=.*[Cc]húng tôi)(?=.*(?:toàn|cả|trong) (?:tỉnh|huyện|xã|thành phố)).*(?:Chủ tịch UBND|Bí thư (?:Tỉnh|Huyện|Thành|Thị|Đảng) (?:ủy|uỷ))/su;

const MAY_BE_PERSONAL = /tôi|nhà [acôbm]|vườn|đình/iu;

/** "Hộ ông Tài nuôi …", unless it turns to all: "… là một trong 900 hộ thoát nghèo". */
const OF_ONE_FARM =
  /^(?:(?:Điển hình|Tiêu biểu|Đơn cử)(?: như| là|,) )?(?:hộ|trang trại|mô hình|cơ sở)(?: [^,\d]{0,30}của)? (?:anh|chị|ông|bà(?! con)) (?!.*(?:một trong|(?:toàn|cả) (?:tỉnh|huyện|xã|thành phố)))/isu;

/** "Gia đình anh Tài trồng 2 ha", "Nhà tôi vừa bán 3 con bò": what one person has is no result of an office. */
export const isPersonal = (sentence: string): boolean =>
  OF_ONE_FARM.test(sentence) ||
  (MAY_BE_PERSONAL.test(sentence) &&
    /(?:^|[\s“"(])(?:(?:gia đình|nhà|vườn) (?:tôi(?! có bình)|anh|chị|ông|bà|mình)(?!(?<=\d hộ [^,]{0,30}như gia đình \S+),)|gia đình (?:thu về|thu lãi|lãi)|(?:chúng )?tôi(?! (?:có bình|đề nghị|yêu cầu|mong|muốn|(?:cũng )?xin|(?:vui mừng|trân trọng) (?:báo cáo|thông báo|công bố)|tin|biểu dương|ghi nhận|đánh giá)(?![A-Za-zÀ-ỹ])))(?=[\s,.])/iu.test(
      sentence,
    ) &&
    !OF_OFFICE.test(sentence) &&
    !OF_LEADER.test(sentence));

/** A name that is a verb without its object: "Hội đã trao". */
export const endsWithDeed = (name: readonly Item[]): boolean =>
  name.some((_, i) => i >= name.length - 3 && matchItems(DEEDS, name, i) === name.length - i);

/** … and nothing else. */
export const isDeedAlone = (name: readonly Item[]): boolean =>
  name.length > 0 && matchItems(DEEDS, name, 0) === name.length;
