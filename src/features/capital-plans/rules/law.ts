// The rules of the Law on Public Investment for capital plans. A plan is judged by the law of its first day.
import { type DatedRule, findRuleOn } from '../../../kernel/dated-rule.ts';
import type { Words } from '../../../kernel/problem.ts';
import { BUDGET_OF, type Source } from '../contract.ts';

type Law = {
  /** The number of years in which a project of the group may get capital. */
  yearLimits: Partial<Record<string, number>>;
  /** Who may allow more years. */
  moreYears: Words;
  /** Who allows unpaid capital to be carried into the next year. */
  carryOver: Record<'central' | 'local', Words>;
};

const PRIME_MINISTER = { vi: 'Thủ tướng Chính phủ', en: 'the Prime Minister' };

export const LAW_OF_2019 = {
  basis: 'Luật Đầu tư công 39/2019/QH14',
  validFrom: '2020-01-01',
  validTo: '2024-12-31',
  isConfirmed: false,
};
export const LAW_OF_2024 = {
  basis: 'Luật Đầu tư công 58/2024/QH15',
  validFrom: '2025-01-01',
  validTo: null,
  isConfirmed: true,
};

const LAWS: readonly DatedRule<Law>[] = [
  {
    ...LAW_OF_2019,
    value: {
      yearLimits: { a: 6, b: 4, c: 3 },
      moreYears: {
        vi: 'Thủ tướng Chính phủ (vốn trung ương) hoặc Hội đồng nhân dân (vốn địa phương) có thể cho kéo dài thời gian bố trí vốn.',
        en: "The Prime Minister (central capital) or the People's Council (local capital) may allow more years.",
      },
      carryOver: {
        central: PRIME_MINISTER,
        local: { vi: 'Hội đồng nhân dân tỉnh', en: "the provincial People's Council" },
      },
    },
  },
  {
    ...LAW_OF_2024,
    value: {
      yearLimits: { a: 6, b: 4, c: 3 },
      moreYears: {
        vi: 'Với vốn địa phương, Chủ tịch Ủy ban nhân dân được cho thêm 1 năm (2 năm với dự án nhóm A từ 10.000 đến dưới 30.000 tỷ đồng); lâu hơn thì Hội đồng nhân dân quyết định và phải xem xét trách nhiệm.',
        en: "For local capital the chair of the People's Committee may add 1 year (2 for group A from 10,000 to under 30,000 billion đồng); beyond that the People's Council decides and responsibility is reviewed.",
      },
      carryOver: {
        central: PRIME_MINISTER,
        local: { vi: 'Chủ tịch Ủy ban nhân dân tỉnh', en: "the chair of the provincial People's Committee" },
      },
    },
  },
];

/** Null before 2020: earlier plans are checked for their arithmetic only. */
export const findLawOf = (year: number): DatedRule<Law> | null => findRuleOn(LAWS, `${year}-01-01`);

/** Capital of a year is carried over in the next one, under the law of that year. */
export const findCarryOverAuthority = (year: number, source: Source): Words | null => {
  const budget = BUDGET_OF[source];
  return (budget && findLawOf(year + 1)?.value.carryOver[budget]) ?? null;
};

export const lastDayOfCarryOver = (year: number): string => `${year + 1}-12-31`;
