// Ranks owner units by their disbursement rate, only among units of the same kind.
import { type DatedRule, findRuleOn } from '../../../kernel/dated-rule.ts';
import { type DecimalString, decimal, toDecimalString } from '../../../kernel/decimal.ts';
import { firstOf } from '../../../kernel/must-get.ts';
import { UNIT_KINDS, type UnitKind } from '../../../kernel/unit-kinds.ts';
import type { Base, RankedUnit, Ranking } from '../contract.ts';
import { sumMoney } from './money.ts';

/** No legal text sets the minimum; it is the practice of capital management systems. */
const RULES: readonly DatedRule<{ minimumPlan: DecimalString }>[] = [
  {
    basis: 'Thông lệ xếp hạng giải ngân vốn đầu tư công',
    validFrom: '1945-01-01',
    validTo: null,
    isConfirmed: false,
    value: { minimumPlan: '1000' },
  },
];

export const getRankingRule = (year: number) => findRuleOn(RULES, `${year}-12-31`) ?? firstOf(RULES);

export type UnitSum = Record<Base | 'paid', DecimalString> & {
  id: string;
  name: string;
  kind: UnitKind;
  unreported: number;
};
type Compared = Omit<UnitSum, 'assigned'>;

/** Exact: rates that only look equal when rounded keep their order. */
const compareRates = (a: Compared, b: Compared): number =>
  decimal(a.paid).times(b.planned).cmp(decimal(b.paid).times(a.planned));

const rankGroup = (units: readonly Compared[]): RankedUnit[] => {
  const ofKind = sumMoney(units).rate ?? '0';
  const fastestFirst = units.toSorted((a, b) => compareRates(b, a) || b.name.localeCompare(a.name, 'vi'));
  let rank = 0;
  return fastestFirst
    .map((unit, at) => {
      const before = fastestFirst[at - 1];
      if (!before || compareRates(before, unit) !== 0) rank = at + 1;
      const rate = sumMoney([unit]).rate ?? '0';
      const points = toDecimalString(decimal(rate).minus(ofKind));
      return { ...unit, rate, points, rank: units.length > 1 ? rank : null };
    })
    .reverse();
};

export const rankUnits = (all: readonly UnitSum[], base: Base, minimumPlan: DecimalString): Ranking => {
  const units = all.map((unit): Compared => ({ ...unit, planned: unit[base] }));
  const isRanked = ({ planned }: Compared) => decimal(planned).gte(minimumPlan);
  return {
    base,
    groups: UNIT_KINDS.flatMap((kind) => {
      const group = units.filter((unit) => unit.kind === kind && isRanked(unit));
      return group.length ? [{ kind, ...sumMoney(group), units: rankGroup(group) }] : [];
    }),
    leftOut: units.filter((unit) => !isRanked(unit)),
  };
};
