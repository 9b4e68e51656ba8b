// Public investment over the years, and units compared with others of their kind. Amounts are million đồng.
import { z } from 'zod';
import { RuleBasis } from '../../kernel/dated-rule.ts';
import { DecimalString } from '../../kernel/decimal.ts';
import { endpoint } from '../../kernel/endpoint.ts';
import { Id, Year } from '../../kernel/schemas.ts';
import { UNIT_KINDS } from '../../kernel/unit-kinds.ts';

const Money = z.object({
  planned: DecimalString,
  paid: DecimalString,
  /** Per cent; null when nothing is planned. */
  rate: DecimalString.nullable(),
});
export type Money = z.output<typeof Money>;

/** A source or a sector; `cells` has one entry for each year, null where it has no capital. */
const Row = z.object({ key: z.string().nullable(), cells: z.array(Money.nullable()), total: Money });
export type Row = z.output<typeof Row>;

const Trends = z.object({
  years: z.array(
    Money.extend({
      year: z.number().int(),
      /** The latest reported month, 13 for January of the next year; 0 when there is none. */
      month: z.number().int(),
      /** The part of `planned` that is not divided among projects, and therefore in no sector. */
      undivided: DecimalString,
      carriedOver: Money.nullable(),
      otherCapital: Money.nullable(),
      ownRevenue: Money.nullable(),
    }),
  ),
  total: Money,
  bySource: z.array(Row),
  /** The key is null for projects without a sector. */
  bySector: z.array(Row),
  /** Only the projects of the caller's units are counted. */
  isPartial: z.boolean(),
  illustrative: z.boolean(),
});
export type Trends = z.output<typeof Trends>;

/** The plan assigned by the Prime Minister, and the plan that the province carries out. */
export const BASES = ['assigned', 'planned'] as const;
export type Base = (typeof BASES)[number];

const UnitBase = z.object({ id: Id, name: z.string(), planned: DecimalString });

const RankedUnit = UnitBase.extend({
  paid: DecimalString,
  rate: DecimalString,
  /** 1 is the fastest, equal rates share a rank; null for the only unit of its kind. */
  rank: z.number().int().nullable(),
  /** Percentage points above the rate of the unit's kind; negative below it. */
  points: DecimalString,
  /** Projects with capital left and no report for the month, whose earlier figures are used. */
  unreported: z.number().int(),
});
export type RankedUnit = z.output<typeof RankedUnit>;

const Ranking = z.object({
  base: z.enum(BASES),
  /** Slowest unit first. */
  groups: z.array(Money.extend({ kind: z.enum(UNIT_KINDS), units: z.array(RankedUnit) })),
  /** Units whose plan is below the minimum. */
  leftOut: z.array(UnitBase),
});
export type Ranking = z.output<typeof Ranking>;

export const contract = {
  getInvestmentTrends: endpoint({
    method: 'GET',
    path: '/api/investment-analysis/years',
    permission: 'investment.read',
    summary: 'Planned and paid capital of the yearly plans, by source and by sector',
    input: z.object({ from: Year.optional(), to: Year.optional() }),
    output: Trends.extend({ planYears: z.array(z.number().int()) }),
  }),
  rankInvestmentUnits: endpoint({
    method: 'GET',
    path: '/api/investment-analysis/units',
    permission: 'investment.read',
    summary: 'The disbursement rates of owner units among units of the same kind, once for each denominator',
    input: z.object({ year: Year, month: z.coerce.number().int().min(1).max(13).optional() }),
    output: z.object({
      /** 0 while nothing is reported; there are no rankings then. */
      month: z.number().int(),
      latestMonth: z.number().int(),
      rankings: z.array(Ranking),
      rule: RuleBasis.extend({ minimumPlan: DecimalString }),
      isPartial: z.boolean(),
    }),
  }),
};
