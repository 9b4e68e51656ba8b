// A comparison is first read as one with last year or with the year's plan. Whether its base is that is known once the
// figure has its period: "so với năm 2028" is last year only for a figure of 2029.

import type { Relation } from '../../../facts.ts';
import { type Base, isPlanBase, quoteBase, shareOf } from '../../grammar/comparison.ts';
import { findPlanOfMonths, onOther, onPlanOfTerm } from '../../grammar/other-bases.ts';
import { hedged, negated } from '../../measures/classify.ts';
import { copyRelation, type Draft, type DraftRelation, isResult, type Prose } from '../../site.ts';

function onPlan(relation: Relation, base: Base, draft: Draft, text: string): Relation {
  if (base.text === 'kế hoạch' && base.time === undefined) return relation;
  const words = quoteBase(base, text);
  if (relation.unit === 'lần') return { ...relation, basis: base.name ?? words };
  const ofMonths = isResult(draft) ? findPlanOfMonths(words, draft.period) : undefined;
  if (ofMonths !== undefined) return onOther(relation, ofMonths);
  if (!/^(?:pct_of_plan|vs_plan_)/.test(relation.type)) return relation;
  // "cao hơn dự toán năm 2025" for a figure of 2026
  if (
    base.time?.kind === 'year' &&
    relation.type.startsWith('vs_plan') &&
    Number(base.time.year) < yearOf(draft)
  )
    return isResult(draft) ? onOther(relation, words) : { ...relation, basis: words };
  if (relation.type === 'pct_of_plan' && (base.kind === 'central' || base.kind === 'local'))
    return { ...relation, ...shareOf(base) };
  const isOfYear = isResult(draft) && draft.period?.includes('/') !== true;
  const onTerm = isOfYear ? onPlanOfTerm(relation, words, yearOf(draft)) : null;
  return onTerm ?? (base.name === undefined ? relation : { ...relation, basis: base.name });
}

const yearOf = ({ period }: Draft): number => Number(period?.slice(0, 4));

/** A target can be set against the last year that has results. */
function isYearsBack({ time, text }: Base, draft: Draft): boolean {
  const year = time === undefined || /trước|ngoái/u.test(text) ? undefined : /\d{4}$/.exec(text)?.[0];
  if (year === undefined || !isResult(draft) || draft.period?.includes('/') === true) return false;
  return yearOf(draft) - Number(year) > (text.startsWith('đầu') ? 0 : 1);
}

/** "kết quả rà soát năm 2025", for a figure of 2026. */
const namesLastYear = ({ text }: Base, draft: Draft): boolean =>
  text.endsWith(`năm ${yearOf(draft) - 1}`) || text.endsWith('liền kề');

/** "so với tháng 6", for a whole year: neither last year nor the period before. */
const isPartOfYear = ({ text }: Base, { period }: Draft): boolean =>
  period?.length === 4 && /^tháng \d\d?$/u.test(text);

const isOtherBase = (base: Base, draft: Draft): boolean =>
  (base.kind === 'other' && !namesLastYear(base, draft)) ||
  isYearsBack(base, draft) ||
  isPartOfYear(base, draft);

function onTime(relation: Relation, base: Base, draft: Draft, text: string): Relation {
  const { type } = relation;
  if (isOtherBase(base, draft)) {
    // "tăng 14% so với năm 2025, tăng 15% so với năm 2024": a second growth, and no change of the first
    const isGrowth =
      draft.growth &&
      type === 'yoy_pp' &&
      !text.slice(relation.span?.start, relation.span?.end ?? 0).includes('điểm');
    return onOther(isGrowth ? { ...relation, type: 'yoy_pct' } : relation, base.text);
  }
  if (base.kind === 'prior' || base.kind === 'other') return relation;
  if (type === 'year_end_pct' && base.kind === 'year_end' && /^(?:đầu|cuối) năm/u.test(base.text))
    return { ...relation, basis: relation.basis ?? base.text };
  // For a whole year, the change since its start is the change on last year.
  const isOnLastYear = base.kind === 'year_end' && draft.period?.includes('-') !== true;
  return isOnLastYear || !/^yoy_(?:pp|times|abs)/.test(type) ? relation : onOther(relation, base.text);
}

function settle(read: DraftRelation, draft: Draft, text: string): Relation {
  const { base, span } = read;
  const relation = copyRelation(read, span);
  if (base === undefined) return relation;
  return isPlanBase(base) ? onPlan(relation, base, draft, text) : onTime(relation, base, draft, text);
}

/** "Tỷ lệ hộ nghèo giảm 8% so với năm 2020": a fall has a relation only where it is not that of the year. */
function addFall(draft: Draft): void {
  const { fellOn: base, value, unit = '' } = draft;
  if (base === undefined || value === undefined || !isOtherBase(base, draft)) return;
  // A yearly average and a share of all are falls of a year too.
  if (unit.endsWith('/năm') || /^tổng|đầu năm$/u.test(base.text)) return;
  draft.relations.unshift({ type: 'vs_other_abs', value: negated(value), unit, basis: base.text });
}

/** "Xuất khẩu tăng [gần] 40% so với năm 2020" is stated by its relation alone, which then needs the hedge. */
function hedgeOwnChange(draft: Draft): void {
  const [own] = draft.relations;
  if (own?.type.startsWith('vs_other') && own.span === undefined) draft.relations[0] = hedged(own, draft);
}

export function nameBases(drafts: readonly Draft[], { text }: Prose): void {
  for (const draft of drafts) {
    // In place: once optimised, `map` returns another kind of array, and V8 would discard the code of all later steps.
    for (const [i, relation] of draft.relations.entries()) draft.relations[i] = settle(relation, draft, text);
    addFall(draft);
    hedgeOwnChange(draft);
  }
}
