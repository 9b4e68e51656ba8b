// Last year's value where no year is printed with it: the one that a result started from, or the second of a pair.
import type { Relation } from '../../../facts.ts';
import { type Draft, isResult, type Step } from '../../site.ts';
import type { Item, Sentence } from '../../tokens/items.ts';
import { unitBefore } from '../../tokens/scales.ts';

const LAST_YEAR =
  '(?:(?:hồi|của|vào|ở) )?(?:đầu năm(?: nay)?|cùng kỳ(?: năm trước)?|(?:cuối )?năm (?:học )?(?:trước|ngoái))';
const ARRIVES = new RegExp(
  `^(?: \\(?(${LAST_YEAR}|(?:(?:cuối|đầu) )?năm \\d{4})\\)?)?,?(?: (?:nay|đã|được|kéo|rút|tăng|giảm|lên|xuống|chỉ|còn|về|thành|đến nay|đạt))+ $`,
  'u',
);
const OTHER_TIME =
  /nhiệm kỳ|giai đoạn|trước (?:đây|kia|khi)|(?:\d|những|nhiều|mấy|vài|hai|ba|bốn|năm|mười) năm|năm \d{4}|tháng \d|quý I|điều chỉnh|dự (?:toán|báo)/giu;
/** A rate that moved by more points than this started from an earlier year than the last. */
const MOST_YEARLY_POINTS = 5;

const namesOtherTime = (words: string, period: string): boolean =>
  (words.match(OTHER_TIME) ?? []).some((time) => !time.endsWith(` ${period}`));

/** "Từ [5,63%] đầu năm xuống còn 4,28%", "tăng từ [4] lên 7 xã". */
function findStart(draft: Draft, sentence: Sentence, text: string): Relation | null {
  const { items, figures, opening, start, end } = sentence;
  const { at = 0, period = '', unit } = draft;
  if (figures.length < 2 || !/từ/iu.test(text.slice(opening, at))) return null;
  const from = items.findLastIndex((item: Item) => item.t === 'figure' && item.end < at);
  const item = from > 0 ? items[from] : undefined;
  if (item?.t !== 'figure' || items[from - 1]?.key !== 'từ' || item.figure.value === undefined) return null;
  const { value, unit: own } = item.figure;
  const arrives = ARRIVES.exec(text.slice(item.end, at));
  if (arrives === null || (own.text !== '' && unit !== undefined && own.text !== unit)) return null;
  const [, time] = arrives;
  const isOfLastYear =
    time === undefined
      ? !namesOtherTime(text.slice(start, end), period) &&
        (unit !== '%' || Math.abs(Number(value) - Number(draft.value)) <= MOST_YEARLY_POINTS)
      : !/\d/.test(time) ||
        (own.text === '' && time.endsWith(String(Number(period) - (time.startsWith('đầu') ? 0 : 1))));
  if (!isOfLastYear) return null;
  const arrived = figures.find(({ start }) => start === at)?.figure;
  const lower = arrived?.value && unitBefore(value, { value: arrived.value, unit: arrived.unit });
  const written = lower && lower !== arrived?.unit ? lower.text : unit;
  const span = { start: item.start, end: item.end };
  return { type: 'prior_value', value, span, ...(written && { unit: written }) };
}

/** In points: the rounding of a printed percentage. */
const MOST_OFF = 0.1;
const BESIDE_LAST_YEAR = /^ so (?:với )?(?:cùng kỳ|năm trước)/u;

/** Police reports print the cases of two years like a share: "68 vụ, giảm 8,1% ([68/74] vụ)". */
function isPairOfYears({ numerator, denominator }: Relation, draft: Draft, text: string): boolean {
  if (numerator !== draft.value || draft.unit === '%') return false;
  const change = Number(numerator) - Number(denominator);
  const agrees = ({ type, value }: Relation): boolean =>
    (type === 'yoy_abs' && Number(value) === change) ||
    (type === 'yoy_pct' && Math.abs(Number(value) - (100 * change) / Number(denominator)) < MOST_OFF);
  const { at = 0, unit = '' } = draft;
  const pair = `${numerator}/${denominator} ${unit}`;
  const isSaid = text.startsWith(pair, at) && BESIDE_LAST_YEAR.test(text.slice(at + pair.length, draft.end));
  return change !== 0 && (isSaid || draft.relations.some(agrees));
}

export const separatePairedYears: Step = (drafts, { text }) => {
  for (const draft of drafts) {
    const pair = draft.relations.find(({ type }) => type === 'ratio');
    const isPlanned = draft.relations.some(({ type }) => type === 'pct_of_plan' || type === 'prior_value');
    if (pair === undefined || isPlanned || !isPairOfYears(pair, draft, text)) continue;
    const prior = {
      type: 'prior_value',
      value: pair.denominator,
      unit: draft.unit,
      span: pair.span,
    } as const;
    draft.relations = draft.relations.map((one) => (one === pair ? prior : one));
  }
};

export const addLastYearValues: Step = (drafts, { text, sentences }) => {
  for (const draft of drafts) {
    const sentence = sentences[draft.sentence];
    if (
      !sentence ||
      !isResult(draft) ||
      (draft.period ?? '').length > 4 ||
      draft.growth ||
      draft.relations.some(({ type }) => type === 'prior_value') ||
      draft.value === undefined
    )
      continue;
    const started = findStart(draft, sentence, text);
    if (started !== null) draft.relations.push(started);
  }
};
