// Turns a comparison with last year or with the year's plan into one with the base that its words name.
import type { Relation, RelationType } from '../../facts.ts';

const ON_OTHER: Partial<Record<RelationType, RelationType>> = {
  yoy_pct: 'vs_other_pct',
  prior_period_pct: 'vs_other_pct',
  year_end_pct: 'vs_other_pct',
  vs_plan_pct: 'vs_other_pct',
  yoy_abs: 'vs_other_abs',
  yoy_pp: 'vs_other_abs',
  yoy_times: 'vs_other_abs',
  vs_plan_abs: 'vs_other_abs',
  pct_of_prior: 'pct_of_other',
  pct_of_plan: 'pct_of_other',
  pct_of_central_estimate: 'pct_of_other',
  pct_of_local_estimate: 'pct_of_other',
};

export function onOther(relation: Relation, basis: string): Relation {
  const type = ON_OTHER[relation.type];
  if (type === undefined) return relation;
  return { ...relation, type, basis, ...(relation.type === 'yoy_pp' && { unit: 'điểm phần trăm' }) };
}

const OF_YEARS =
  /^(?:(?! trong | năm đầu| thuộc | nhất).){0,40}?(?:(?:giai đoạn|nhiệm kỳ|(?<!\d)5 năm|trung hạn(?! năm))(?: \d{4} ?- ?\d{4})?|\d{3}[0156] ?- ?\d{3}[05]|đến năm (\d{4}))/u;
const OF_CONGRESS = /^.{0,40}?Đại hội/iu;

/** Null where `words` name a plan of the `year` itself. */
export function onPlanOfTerm(relation: Relation, words: string, year: number): Relation | null {
  const congress = OF_CONGRESS.exec(words)?.[0];
  if (congress !== undefined) return { ...relation, basis: congress };
  const [years, end] = OF_YEARS.exec(words) ?? [];
  return years === undefined || Number(end) <= year ? null : onOther(relation, years);
}

/** The months follow the plan directly: in "48% kế hoạch sau 6 tháng" they date the result. */
const OF_MONTHS =
  /^(?:(?:kế hoạch|kh|dự toán|chỉ tiêu|mục tiêu|kịch bản|tăng trưởng|vốn|thu|chi|giao|đề ra|của|cho) )+(?:(?:[2-9]|1[01]|0[2-9]|sáu|chín) tháng(?: đầu năm| cuối năm)?|nửa đầu năm|quý(?: (?:IV|I{1,3}|[1-4])\b|$)|tháng(?: \d\d?\b|$))/iu;
const SCENARIO = /^kịch bản(?!.* năm)/iu;

/** The words for a plan of some months. A growth scenario has a figure for each quarter, so it is that of the result's `period`. */
export const findPlanOfMonths = (words: string, period = ''): string | undefined =>
  (OF_MONTHS.exec(words) ?? (period.includes('-') ? SCENARIO.exec(words) : null))?.[0];
