// A figure that replaces one reported earlier: "đã ghi 2.535 tấn, nay sửa là 2.583 tấn", "đạt 112 tỷ đồng (số ước đã
// báo cáo là 106 tỷ đồng)". The old figure is kept as a comparison, never as a measure.
import { EARLIER_REPORT } from '../../facts.ts';
import { NOT_REACHED } from '../grammar/reference-cues.ts';
import type { Draft, Site } from '../site.ts';
import { endOf, startOf } from '../text/spans.ts';
import type { Sentence } from '../tokens/items.ts';
import { attachRelation } from './attach.ts';
import { figureValue } from './classify.ts';

const REPLACES =
  /(?:^|[,;(] ?)(?:nay |xin |được )*(?:(?:sửa|đính chính|điều chỉnh|cập nhật)(?: lại)? (?:là|thành)|số(?: liệu)? (?:đúng|chính xác|chính thức) là|đọc(?: lại)? là):? $/iu;
const REPLACED =
  /(?:thay (?:cho|vì|thế (?:số|mức))|không phải|[,;(] ?(?:trước (?:đây |đó )?(?:đã )?(?:báo cáo|ghi)|báo cáo (?:trước|cũ)|số đã công bố)|(?:^|[,;(] ?)(?:con )?số (?:liệu )?(?:ước|cũ|đã báo cáo|báo cáo trước)|\((?:đã|trước đây) (?:báo cáo|ước|công bố)(?= (?:là |đạt |tăng |giảm )*$)|\((?:dự thảo |báo cáo |biểu )[^,;:()]{0,30}(?:ghi|nêu|ước))(?:[^\d,;:()]|\d+\/[\d/]+){0,40}:? $/iu;
/** "…, tăng so với 16% báo cáo trước", "…, điều chỉnh giảm nhẹ từ 5,1%". */
const IN_EARLIER_REPORT = /^ (?:(?:đã )?báo cáo )?trước(?: đó| đây)?[.,;)]|^ đã báo cáo/u;
const CHANGED_FROM = /, (?:điều chỉnh )?(?:tăng|giảm)(?: nhẹ)? từ $/u;
const COMPARES = /(?:so với(?: mức| con số)?|từ) $/u;
const MOST_WORDS = 70;

const QUOTES_REPORT = /(?:báo cáo|biểu|phụ lục|văn bản|tờ trình|công văn)[^;]* (?:ghi|nêu)(?![A-Za-zÀ-ỹ])/iu;
const CORRECTS_NOW = /(?:^|, )nay (?:xin |được )*(?:sửa|đính chính|điều chỉnh)/iu;

/** "Báo cáo ghi 158 lao động. Nay sửa lại là 136": a sentence that only quotes what the next one withdraws. */
export function isWithdrawn(text: string, sentence: Sentence, next: Sentence | undefined): boolean {
  return (
    next !== undefined &&
    CORRECTS_NOW.test(text.slice(next.start, next.end)) &&
    QUOTES_REPORT.test(text.slice(sentence.start, sentence.end))
  );
}

const AGAINST_LEVEL =
  /(?:hơn|so với|vượt) (?:mức|(?:con )?số)((?: [A-Za-zÀ-ỹ]+){0,3} ước(?: tính)?)?(?: là)? $/u;
const AS_ESTIMATED = /^ (?:(?:như |đã |được )*(?:báo cáo|ước)|trước đó)/u;
/** A figure further from the result is a difference. */
const MOST_REVISED = 0.2;

/** "đạt 395 tỷ đồng, nhỉnh hơn mức ước [386 tỷ đồng] đã báo cáo hồi tháng 12". */
function quotesEstimate({ figure }: Site, open: Draft, before: string, after: string): boolean {
  const against = AGAINST_LEVEL.exec(before) ?? NOT_REACHED.exec(before);
  return (
    against !== null &&
    (against[1] !== undefined || AS_ESTIMATED.test(after)) &&
    figure.unit.text === open.unit &&
    Math.abs(Number(figure.value) / Number(open.value) - 1) < MOST_REVISED
  );
}

/** The words up to there say where the earlier figure was reported, and name no measure. */
function endOfClause({ items, tail }: Site): number {
  const end = items.findIndex(({ t }, i) => i >= tail.to && (t === 'mark' || t === 'figure'));
  return items[end]?.t === 'mark' ? end : tail.to;
}

/** Returns the next item, or null where the figure corrects nothing. */
export function readCorrection(site: Site): number | null {
  const { items, at, figure, tail, text, index } = site;
  const { open } = site.shared;
  if (open?.sentence !== index || open.value === undefined || figure.value === undefined) return null;
  const start = startOf(items, at);
  const before = text.slice(Math.max(open.end, start - MOST_WORDS), start);
  const after = text.slice(endOf(items, at), endOf(items, at) + MOST_WORDS);
  const earlier = { type: 'other_value', unit: figure.unit.text, basis: EARLIER_REPORT } as const;
  const isEarlierReport =
    IN_EARLIER_REPORT.test(after) || (at + 2 >= items.length && CHANGED_FROM.test(before));
  if ((isEarlierReport && COMPARES.test(before)) || quotesEstimate(site, open, before, after)) {
    attachRelation(site, open, { ...earlier, ...figureValue(figure, false) });
    return endOfClause(site);
  }
  const isOfShare = figure.unit.text === '%' && open.relations.at(-1)?.type === 'share_pct';
  if (open.unit !== figure.unit.text && !isOfShare) return null;
  if (REPLACED.test(before)) {
    attachRelation(site, open, { ...earlier, ...figureValue(figure, false) });
    return tail.to;
  }
  if (isOfShare || !REPLACES.test(before)) return null;
  for (const key of ['qualifier', 'approx'] as const) open[key] = undefined;
  open.relations = [{ ...earlier, value: open.value }];
  Object.assign(open, { value: figure.value, kind: 'actual', end: endOf(items, tail.to - 1) });
  return tail.to;
}
