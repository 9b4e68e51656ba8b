// What a figure is compared with: a plan, the same time last year, the month before, the end of last year, or something else,
// which is then kept in the words of the text. Only what is called a plan counts as one.

import { memoize } from '../../../kernel/memoize.ts';
import type { Relation, RelationType } from '../../facts.ts';

import type { TimeMention } from '../tokens/dates.ts';

export type BaseKind = 'plan' | 'central' | 'local' | 'prior' | 'previous' | 'year_end' | 'other';
export type Base = {
  kind: BaseKind;
  text: string;
  start: number;
  end: number;
  time?: TimeMention;
  /** Of a plan, where it is not the body's usual one: "dự toán HĐND huyện giao". */
  name?: string | undefined;
  /** "tháng 4", "tháng 12 năm trước": a month whose year the text does not print. */
  month?: { no: number; lastYear: boolean };
};

export const isPlanBase = (base: Base | undefined): boolean =>
  base !== undefined && (base.kind === 'plan' || base.kind === 'central' || base.kind === 'local');
/** Compared with an earlier time of the same thing. */
export const isEarlier = (base: Base | undefined): boolean =>
  base !== undefined && (base.kind === 'prior' || base.kind === 'previous' || base.kind === 'year_end');

/** Year, month and quarter of a Period code, as far as it has them: 2024-05, 2024-5M, 2024-Q2. */
function partsOf(code: string): { year: number; month: number | null; quarter: number | null } {
  const year = Number(code.slice(0, 4));
  if (code.length === 4) return { year, month: null, quarter: null };
  const month = /^\d{4}-(?:(\d\d)(?:-\d\d)?|(\d{1,2})M)$/.exec(code);
  const quarter = /^\d{4}-Q([1-4])$/.exec(code);
  return {
    year,
    month: month === null ? null : Number(month[1] ?? month[2]),
    quarter: quarter === null ? null : Number(quarter[1]),
  };
}

const BEFORE_BASE = /^[\s/]*(?:so (?:với )?)?(?:mức (?!chung$)|tăng |trưởng |chung |của )*/iu;

/** A document compares with the same few bases throughout. */
const tidyBase = memoize((words) =>
  words
    .replace(/\s{2,}|[^\S ]/g, ' ')
    .replace(BEFORE_BASE, '')
    .replace(/ -$/, '')
    .replace(/^(?=\d{4}$)/, 'năm '),
);

export const quoteBase = ({ start, end }: Base, text: string): string => tidyBase(text.slice(start, end));

/** Times that are not a year back, whatever the figure's own is. */
const DISTANT =
  /^(?:(?:năm )?(?:đầu |cuối )?(?:nhiệm kỳ|giai đoạn|tái lập|thành lập)|trước (?!đó)|(?:đầu|cuối) (?:tháng|quý|tuần|vụ)$)/iu;

/**
 * Determines the relation between the figure's period and a month or quarter named as the basis, and quotes the
 * basis.
 */
export function settleBase(base: Base, period: string | null, text: string): void {
  if (!isPlanBase(base)) base.text = quoteBase(base, text);
  if (base.kind !== 'prior' || base.text === 'cùng kỳ') return;
  if (DISTANT.test(base.text)) {
    base.kind = 'other';
    return;
  }
  if (/^cuối năm/iu.test(base.text)) {
    base.kind = 'year_end';
    return;
  }
  if (base.time === undefined && base.month === undefined) return;
  const own = period === null || !/^\d{4}/.test(period) ? null : partsOf(period);
  const code = base.time?.code;
  // "tăng 80% so với năm 2020" at the end of a term is no growth on last year
  const isNamedYear = base.time?.kind === 'year' && !base.text.includes('cùng kỳ');
  if (isNamedYear && Number(period?.match(/\d{4}$/)?.[0] ?? own?.year) - Number(code) > 2) {
    base.kind = 'other';
    return;
  }
  // "so với giai đoạn 2010 - 2015"
  if ((base.time?.to ?? 0) - (base.time?.year ?? 0) > 1) {
    base.kind = 'other';
    return;
  }
  const other = code === undefined || !/^\d{4}/.test(code) ? null : partsOf(code);
  const month = base.month?.no ?? other?.month ?? null;
  if (month !== null) {
    // "tháng 12 năm trước" is a time without a year of its own
    const unnamed = base.time?.aside === true && base.time.vague === true ? true : undefined;
    const lastYear =
      base.month?.lastYear ?? unnamed ?? (own !== null && other !== null && other.year < own.year);
    if (!lastYear) base.kind = 'previous';
    else if (month === 12 && own?.month === 1) base.kind = 'previous';
    else if (month === 12 && own?.month !== 12) base.kind = 'year_end';
  } else if (other !== null && own !== null && other.quarter !== null) {
    const steps = 4 * (own.year - other.year) + (own.quarter ?? 0) - other.quarter;
    if (own.quarter !== null && steps === 1) base.kind = 'previous';
  }
  // "so với quý III", "so với 9 tháng": another part of the figure's own year
  const isInOwnYear = other !== null && other.year === own?.year && code !== period && code?.includes('-');
  if (base.kind === 'prior' && isInOwnYear && !/cùng kỳ|trước|ngoái/u.test(base.text)) base.kind = 'other';
}

const GROWTH: Record<BaseKind, RelationType> = {
  plan: 'vs_plan_pct',
  central: 'vs_plan_pct',
  local: 'vs_plan_pct',
  prior: 'yoy_pct',
  previous: 'prior_period_pct',
  year_end: 'year_end_pct',
  other: 'vs_other_pct',
};
export const GROWTHS: ReadonlySet<RelationType> = new Set(Object.values(GROWTH));

export type Compared = Pick<Relation, 'type' | 'basis'>;

/** A growth in per cent on this base; last year where none is named. */
export function growthOn(base: Base | undefined): Compared {
  if (base === undefined) return { type: 'yoy_pct' };
  const type = GROWTH[base.kind];
  if (base.kind === 'year_end' && /đầu năm/iu.test(base.text)) return { type, basis: 'đầu năm' };
  const basis = base.kind === 'other' ? base.text : base.name;
  return basis === undefined ? { type } : { type, basis };
}

const SHARES: Record<BaseKind, RelationType> = {
  plan: 'pct_of_plan',
  central: 'pct_of_central_estimate',
  local: 'pct_of_local_estimate',
  prior: 'pct_of_prior',
  previous: 'pct_of_prior',
  year_end: 'pct_of_prior',
  other: 'pct_of_other',
};
/** "bằng 98,5% so với tháng trước": a ratio, with the base in words where the type leaves it open. */
export function shareOf(base: Base): Compared {
  const type = SHARES[base.kind];
  if (base.kind === 'other' || base.kind === 'previous' || base.kind === 'year_end')
    return { type, basis: base.text };
  return base.name === undefined || base.kind === 'central' ? { type } : { type, basis: base.name };
}
