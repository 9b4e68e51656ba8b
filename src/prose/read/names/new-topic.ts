// A figure without a name takes that of an earlier sentence only if its own sentence speaks of nothing else.
import { stripBack, stripFront } from '../grammar/name-edges.ts';
import { endOfSubject, opensIndicator } from '../grammar/narrated-subject.ts';
import { isLex, isPlaceWord, isProper, keysOf, splitAtCommas } from '../grammar/phrase.ts';
import { ADVERBIAL } from '../grammar/topic.ts';
import { ACTORS } from '../lexicon/actors.ts';
import type { Draft, Site } from '../site.ts';
import { nameWords } from '../text/word-keys.ts';
import type { Item } from '../tokens/items.ts';
import { matchItems } from '../tokens/match-items.ts';

const POINTS_BACK = /(?:^| )(?:này|ấy|đây|con số)$/;
const SUMS_UP = /cả năm|lũy kế|tính chung|hết năm/;
const CIRCUMSTANCE =
  /^(?:dù|dẫu|tuy|mặc|bất|vì|bởi|so|ngoài|bên|kết|lũy|cộng|chia|quy đổi|trước|sang|bước|vượt)(?: |$)/;
/** Words of time, place, reporting and amount, which fit any topic. */
const EMPTY = new Set(
  `năm tháng quý ngày đầu cuối hết nay qua rồi vừa thời điểm gian kỳ giai đoạn nhiệm lần tiên toàn cả tỉnh huyện xã thành phố
  thị phường địa phương bàn nước vùng của các những một hai ba trong đến tới với và thì mà là đã vẫn cũng chỉ mới lại đó như vậy
  thế nhiên cụ thể thực tế con số liệu kết quả báo cáo cho biết thấy tình hình mức tổng cộng chung tiêu kế hoạch tỷ lệ tốc độ
  dự kiến ước tính cao thấp nhất hơn đáng chú ý đặc biệt riêng còn ngành đơn vị diễn biến từng việc chưa làm xong`.split(
    /\s+/,
  ),
);
const MAX_SENTENCE_ITEMS = 80;
const MAX_TOPIC_ITEMS = 12;

const tellingWords = (xs: readonly Item[]): string[] =>
  xs
    .filter((x, i) => (x.t === 'word' || isLex(x, ['fixed'])) && !(i > 0 && isPlaceWord(x)))
    .filter((x, i, all) => !(isProper(x) && (i > 0 || isProper(all[1]) || isProper(xs[1]))))
    .flatMap(({ key }) => key.split(' '))
    .filter((word) => !EMPTY.has(word));

const isCircumstance = ([first, second]: readonly Item[]): boolean =>
  /^(?:phát huy|căn cứ|triển khai|đối chiếu)/.test(`${first?.key} ${second?.key}`) ||
  ADVERBIAL.test(first?.key ?? '') ||
  CIRCUMSTANCE.test(first?.key ?? '');

/** From the first indicator of a clause, else from its subject; empty where that is a place or an office. */
function topicOf(clause: readonly Item[]): Item[] {
  const xs = stripFront([...clause]);
  const at = xs.findIndex((_, i) => opensIndicator(xs, i));
  if (at < 0 && matchItems(ACTORS, xs, 0) > 0) return [];
  const from = Math.max(0, at);
  const topic = stripBack(xs.slice(from, Math.min(endOfSubject(xs, from), from + MAX_TOPIC_ITEMS)));
  return tellingWords(topic).length >= (at < 0 ? 2 : 1) ? topic : [];
}

/** "Cán mốc 900 tỷ đồng, [bán lẻ hàng hóa] vẫn dẫn đầu." */
function clauseAfter({ items, tail, lead }: Site): Item[][] {
  const comma = items.findIndex((x, i) => i >= tail.to && x.key === ',');
  const opens =
    items[0]?.key === 'với' || (lead.from === 0 && /^(?:level|rise|fall)$/.test(lead.senses[0] ?? ''));
  if (comma < 0 || !opens || lead.times.length > 0) return [];
  const [clause = []] = splitAtCommas(items.slice(comma + 1));
  return clause.some((x) => x.t === 'figure') || isLex(clause[0], ['verb', 'part']) ? [] : [clause];
}

/** "8. [BHYT]: ước cuối năm 94%": a numbered item does not go on with the one before it. */
function labelOfItem(before: readonly Item[]): Item[] {
  const [marker] = before;
  const colon = before.findIndex(({ key }) => key === ':');
  const label = marker?.t === 'list' && marker.no !== null && colon > 0 ? before.slice(1, colon) : [];
  return label.length <= MAX_TOPIC_ITEMS && tellingWords(label).length > 0 ? label : [];
}

/** Empty where the sentence continues the topic of `source`. */
export function findNewTopic(site: Site, source: Draft | null): Item[] {
  const { items, lead, shared, at } = site;
  if (shared.first !== null || at > MAX_SENTENCE_ITEMS || lead.aim) return [];
  // This verb names its figure.
  if (lead.verbs.some((verb) => verb.includes('tăng trưởng'))) return [];
  const before = items.slice(0, lead.from);
  if (before.some((x) => (x.t === 'figure' && x.figure.unit.kind !== 'never') || POINTS_BACK.test(x.key)))
    return [];
  const label = labelOfItem(before);
  if (label.length > 0) return label;
  const topics = [...splitAtCommas(before), ...clauseAfter(site)]
    .filter((clause) => !isCircumstance(clause))
    .map(topicOf)
    .filter(({ length }) => length > 0);
  const known = new Set(nameWords(source?.indicator ?? ''));
  const continues = (topic: Item[]) =>
    tellingWords(topic).filter((word) => known.has(word)).length >= Math.min(2, tellingWords(topic).length);
  if (topics.some(continues)) return [];
  // "Đơn hàng dồi dào, cả năm đạt …": a remark before the sum of the measure that was just named.
  const sumsUp = source?.unit === site.figure.unit.text && SUMS_UP.test(keysOf(items.slice(0, at)));
  const [opening = []] = sumsUp || shared.announcing !== null ? [] : topics;
  return topics.findLast((topic) => opensIndicator(topic, 0)) ?? opening;
}
