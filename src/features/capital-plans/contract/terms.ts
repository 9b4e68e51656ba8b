// The sources and kinds of public capital.
import { z } from 'zod';
import type { Source } from '../../../kernel/capital-sources.ts';
import type { Words } from '../../../kernel/problem.ts';

export { SOURCE_NAMES, SOURCES, Source } from '../../../kernel/capital-sources.ts';

/** The own revenue of units belongs to no budget: it is shown apart and left out of totals and rates. */
export const BUDGET_OF: Record<Source, 'central' | 'local' | null> = {
  central: 'central',
  oda: 'central',
  oda_on_lent: 'local',
  local_balance: 'local',
  land_use: 'local',
  lottery: 'local',
  deficit_borrowing: 'local',
  own_revenue: null,
};

export const CAPITAL_KINDS = ['current', 'carried_over', 'other'] as const;
export const CapitalKind = z.enum(CAPITAL_KINDS);
export type CapitalKind = z.output<typeof CapitalKind>;

export const CAPITAL_KIND_NAMES: Record<CapitalKind, Words> = {
  current: { vi: 'Vốn năm nay', en: 'Capital of this year' },
  carried_over: { vi: 'Vốn kéo dài', en: 'Carried-over capital' },
  other: { vi: 'Vốn khác', en: 'Other capital' },
};

export const NATIONAL_PROGRAMMES = ['new_rural', 'poverty_reduction', 'ethnic_minorities', 'other'] as const;
export const NationalProgramme = z.enum(NATIONAL_PROGRAMMES);
export type NationalProgramme = z.output<typeof NationalProgramme>;

export const NATIONAL_PROGRAMME_NAMES: Record<NationalProgramme, Words> = {
  new_rural: { vi: 'Xây dựng nông thôn mới', en: 'New rural development' },
  poverty_reduction: { vi: 'Giảm nghèo bền vững', en: 'Sustainable poverty reduction' },
  ethnic_minorities: {
    vi: 'Vùng đồng bào dân tộc thiểu số và miền núi',
    en: 'Ethnic minority and mountain areas',
  },
  other: { vi: 'Chương trình mục tiêu khác', en: 'Other target programme' },
};
