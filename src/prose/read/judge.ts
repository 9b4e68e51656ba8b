// Judgements on names and contexts by their grammar: is this the name of a rate, of a growth, of a structure; is
// what a numeral counts an achievement or only a number in passing.

import type { Figure } from './figures.ts';
import type { Item } from './items.ts';
import type { Lead } from './lead.ts';
import { DEEDS } from './lexicon/actors.ts';
import { matchItems } from './match-items.ts';
import { wordKey } from './normalise.ts';
import type { Region } from './region.ts';
import { endOf, startOf } from './spans.ts';

let folded = { name: '', key: '' };
/** One name is judged several times in a row. */
const fold = (name: string): string => {
  if (folded.name !== name) folded = { name, key: name.split(/\s+/).map(wordKey).join(' ') };
  return folded.key;
};

export const wordsOf = (text: string, items: readonly Item[]): string =>
  items.map((i) => text.slice(i.start, i.end)).join(' ');

/** Names of levels that are percentages in themselves: a fall of such a rate is stated as a size. */
export const isRateName = (name: string): boolean =>
  /^(?:giảm )?(?:tỷ lệ|tỷ suất|tỷ trọng|hộ nghèo|hộ cận nghèo|thất nghiệp)/.test(fold(name)) ||
  /(?:tỷ lệ|hộ nghèo|cận nghèo|giảm nghèo)/.test(fold(name));

export const isGrowthName = (name: string): boolean => {
  const f = fold(name);
  if (/đóng góp|tỷ trọng/.test(f)) return false;
  return (
    /(?:tốc độ|mức|nhịp độ) (?:tăng|phát triển)|tăng trưởng|tốc độ tăng|chỉ số phát triển/.test(f) &&
    !/dư nợ tăng trưởng/.test(f)
  );
};

/** "Cơ cấu kinh tế", "Tỷ trọng các ngành": names that are incomplete without their parts. */
export function isStructureHead(name: readonly Item[]): boolean {
  const first = name.map((i) => i.key).join(' ');
  return /^(?:chuyển dịch )?(?:cơ cấu|tỷ trọng|tỷ lệ|mức độ|chỉ số)/.test(first);
}

const UI =
  /^(?:lượt xem|lượt đọc|số lượt (?:xem|đọc|truy)|cập nhật(?: lúc| ngày| :| $)|chia sẻ|bình luận|đăng lúc|ảnh(?! hưởng)|tin liên quan|click|xem thêm|in bài|đăng ngày|ngày đăng|từ khóa|tags?|bản quyền|email|fax|hotline|copyright|bạn còn #|bạn vui lòng|(?:nguồn|theo dõi|điện thoại|giấy phép|địa chỉ)(?: :| #|$))/;

/** Lines of a web page around the text: counters, captions, buttons. */
export function isUiLine(items: readonly Item[]): boolean {
  if (items.length >= 25) return false;
  const first = items
    .slice(0, 4)
    .map((i) => i.key)
    .join(' ');
  return UI.test(first) || countsReaders(items);
}

/** "27/12/2026 | 1.877 lượt đọc": how often the page was opened. */
const countsReaders = (items: readonly Item[]): boolean =>
  items.some(
    (x, i) =>
      x.t === 'figure' &&
      x.figure.unit.text === 'lượt' &&
      /^(?:đọc|xem)$/.test(items[i + 1]?.key ?? '') &&
      i + 2 >= items.length,
  );

/** "Gia đình anh Tài trồng 2 ha", "Nhà tôi vừa bán 3 con bò": what one person has is no result of an office. */
export const isPersonal = (sentence: string): boolean =>
  /(?:^|[\s“"(])(?:(?:gia đình|nhà|vườn) (?:tôi|anh|chị|ông|bà|mình)|(?:chúng )?tôi(?! (?:đề nghị|yêu cầu|mong|muốn|xin|tin|biểu dương|ghi nhận|đánh giá)(?!\p{L})))(?=[\s,.])/iu.test(
    sentence,
  );

/** Where the figure starts. */
const figure0 = (items: readonly Item[], figure: Figure): number =>
  items.find((i) => i.t === 'figure' && i.figure === figure)?.start ?? 0;

const SEASONS = /^\d+ vụ (?:đông|hè|xuân|mùa|chiêm|lúa|sản xuất)/iu;

const PASSING =
  /(?<!\p{L})(?:tham dự|nằm trong|tham gia hội nghị|dự hội nghị|dự họp|có mặt|kiểm điểm|tập trung triển khai|đẩy nhanh tiến độ|nhóm nhiệm vụ|trình bày|phát biểu|bầu|biểu quyết|thông qua|thảo luận|thực hiện việc|bổ nhiệm|điểm cầu|lãnh đạo|ban hành|trong số|một trong|tiến độ|khâu)(?!\p{L})/u;

/** A name that is a verb without its object: "Hội đã trao". */
export const endsWithDeed = (name: readonly Item[]): boolean =>
  name.some((_, i) => i >= name.length - 3 && matchItems(DEEDS, name, i) === name.length - i);

/** … and nothing else. */
export const isDeedAlone = (name: readonly Item[]): boolean =>
  name.length > 0 && matchItems(DEEDS, name, 0) === name.length;

const endsClause = (items: readonly Item[], at: number): boolean =>
  items.slice(at + 1, at + 4).some((x) => x.t === 'mark');

/** Whether a counted noun is a result worth keeping ("kết nạp 32 đảng viên"), not a number in passing. */
export function isCountable(
  text: string,
  items: readonly Item[],
  lead: Lead,
  region: Region,
  figure: Figure,
): boolean {
  const before = region.name.map((i) => i.key).join(' ');
  if (
    items.some((i) => i.key === 'cả' && i.end < figure0(items, figure) && i.end > figure0(items, figure) - 5)
  )
    return false;
  if (/^(?:mỗi|từng|một)(?: (?!năm|bước)|$)/.test(before)) return false;
  const around = text
    .slice(startOf(items, 0), Math.min(endOf(items, items.length - 1), startOf(items, 0) + 600))
    .toLowerCase();
  if (
    /đại biểu|điểm cầu|tham dự|(?:đến|tới|về|cùng) dự(?! án| toán| kiến)|^dự (?:hội|đại|và|lễ|buổi)/.test(
      around,
    ) &&
    /người|đồng chí|đảng viên|điểm|đại biểu|cán bộ/.test(figure.unit.text)
  )
    return false;
  // "Qua 2 vụ đông xuân và hè thu" is a time
  if (figure.unit.text === 'vụ' && SEASONS.test(text.slice(figure0(items, figure)))) return false;
  // "không còn xã dưới 10 tiêu chí"
  if (PASSING.test(before) || (/^không (?:còn|có) /.test(before) && lead.senses.length === 0)) return false;
  // "kiểm tra tại 10 xã": where something was done, and no result
  const at = items.findIndex((i) => i.t === 'figure' && i.figure === figure);
  const isPlaceOf = lead.senses.length === 0 && /^(?:tại|ở|giữa|đến)$/.test(items[at - 1]?.key ?? '');
  // "có 4.300 đảng viên ở 59 tổ chức cơ sở đảng" states the size of both.
  const sized = items[at - 2]?.t === 'figure' && /^(?:hiện )?có$/.test(items[at - 3]?.key ?? '');
  if (isPlaceOf) return sized || before === 'sinh hoạt' || before.endsWith('ảnh hưởng');
  // "Đây là 1 trong 2 xã làm điểm"
  if (figure.ratio?.numerator === '1' && /^là 0?1 trong/u.test(text.slice(startOf(items, at) - 3)))
    return false;
  if (figure.ratio !== undefined || lead.colon) return true;
  // "Số tờ khai đã tiếp nhận 900 tờ khai": the name itself announces a number
  if (figure.unit.kind === 'guess' && /^(?:(?:tổng )?số|tỷ số)(?: |$)/.test(before)) return true;
  // "400 tổ hòa giải với 2.500 hòa giải viên"
  const own = items.findIndex((i) => i.t === 'figure' && i.figure === figure);
  const [other, joint] = [items.slice(0, own).findLast((i) => i.t === 'figure'), items[own - 1]];
  // "… 6 vườn mẫu và 3 lò sấy": the last item of a list of counts
  const isListed = /^(?:và|,)$/.test(joint?.key ?? '') && region.name.length === 0 && endsClause(items, own);
  if (
    figure.unit.kind === 'guess' &&
    (joint?.key === 'với' || isListed) &&
    other?.t === 'figure' &&
    other.figure.unit.kind === 'count'
  )
    return true;
  // "lắp đặt 36 trụ nước": what a deed is done to is counted
  if (figure.unit.kind === 'guess' && lead.senses.length === 0 && endsWithDeed(region.name)) return true;
  // "Toàn huyện có 45 lò sấy"
  if (figure.unit.kind === 'guess' && region.place && /^(?:hiện )?có$/.test(lead.verbs[0] ?? '')) return true;
  // "khu dân cư kiểu mẫu thì có 21 khu"
  if (figure.unit.kind === 'guess' && region.name.length > 1 && region.name[0]?.key === figure.unit.text)
    return true;
  if (figure.unit.kind === 'guess')
    return (
      lead.senses.length > 0 &&
      lead.senses[0] !== 'equal' &&
      region.name.length > 0 &&
      (lead.qualifier !== undefined || lead.verbs.some((v) => /^(?:đạt|được|tăng|giảm|còn)/.test(v)))
    );
  return true;
}
