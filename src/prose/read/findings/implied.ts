// Finds figures that disagree with those they imply (a share of the plan and the plan, a growth rate and its two
// values), and numerals with two readings. Computed exactly and compared within the rounding of the text.
import { type Decimal, decimal } from '../../../kernel/decimal.ts';
import type { Finding, Measure, Relation } from '../../facts.ts';
import type { Draft } from '../site.ts';
import { nameKey } from '../text/word-keys.ts';
import { rounded, say } from './say.ts';

/** Half of the last printed digit, with a small margin: 101,29 is 101,285 … 101,295. */
function tolerance(printed: string, base: Decimal): Decimal {
  const digits = printed.split('.')[1]?.length ?? 0;
  const own = decimal(10).pow(-digits).times(0.6);
  return own.plus(base.abs().times(0.0005));
}

type Valued<T extends { value?: string }> = T & { value: string };
const isValued = <T extends { value?: string }>(one: T): one is Valued<T> => one.value !== undefined;

const relationOf = (m: Measure, type: Relation['type']): Valued<Relation> | undefined =>
  m.relations.find((r): r is Valued<Relation> => r.type === type && isValued(r));

export function impliedPlans(drafts: readonly Draft[]): Finding[] {
  const findings: Finding[] = [];
  const plans = new Map<string, Draft>();
  for (const draft of drafts) {
    if ((draft.kind === 'plan' || draft.kind === 'target') && draft.value !== undefined)
      plans.set(`${nameKey(draft.indicator)}|${draft.unit}|${draft.period ?? ''}`, draft);
  }
  for (const draft of drafts) {
    if (draft.value === undefined || draft.kind === 'plan' || draft.kind === 'target') continue;
    const share = relationOf(draft, 'pct_of_plan');
    if (share === undefined) continue;
    const own = relationOf(draft, 'plan_value');
    if (own === undefined && plans.size === 0) continue;
    const other = plans.get(`${nameKey(draft.indicator)}|${draft.unit}|${draft.period ?? ''}`);
    const plan = own?.value ?? other?.value;
    if (plan === undefined || decimal(plan).isZero()) continue;
    const real = decimal(draft.value).div(plan).times(100);
    if (real.minus(share.value).abs().lessThanOrEqualTo(tolerance(share.value, real))) continue;
    const implied = decimal(draft.value).div(share.value).times(100);
    findings.push({
      code: 'implied_plan',
      message: `“${draft.indicator}”: ${say(draft.value)} ${draft.unit} là ${say(rounded(real))}% của kế hoạch ${say(plan)}, không phải ${say(share.value)}%; tỷ lệ ${say(share.value)}% ứng với kế hoạch ${say(rounded(implied))}.`,
      spans: [
        [draft.start, draft.end],
        ...(other === undefined ? [] : [[other.start, other.end] as [number, number]]),
      ],
    });
  }
  return findings;
}

export function growthLevels(drafts: readonly Draft[]): Finding[] {
  const levels = new Map<string, Valued<Draft>>();
  const compared = new Set(
    [...new Set(drafts.map((d) => d.period))].map((period) => String(Number(period) - 1)),
  );
  for (const d of drafts) {
    const isLevel = !d.growth && d.kind !== 'plan' && d.kind !== 'target';
    if (isLevel && isValued(d) && d.period?.length === 4 && compared.has(d.period))
      levels.set(`${nameKey(d.indicator)}|${d.unit}|${d.period}`, d);
  }
  return drafts.flatMap((draft): Finding[] => {
    const growth = relationOf(draft, 'yoy_pct');
    if (growth === undefined || draft.value === undefined || draft.growth) return [];
    const change = relationOf(draft, 'yoy_abs');
    if (change === undefined && levels.size === 0) return [];
    const before = levels.get(`${nameKey(draft.indicator)}|${draft.unit}|${Number(draft.period) - 1}`);
    const base =
      change !== undefined && change.unit === draft.unit
        ? decimal(draft.value).minus(change.value)
        : before === undefined
          ? null
          : decimal(before.value);
    if (base === null || base.lessThanOrEqualTo(0)) return [];
    const real = decimal(draft.value).div(base).minus(1).times(100);
    if (
      real
        .minus(growth.value)
        .abs()
        .lessThanOrEqualTo(tolerance(growth.value, real.plus(100)).plus(0.1))
    )
      return [];
    return [
      {
        code: 'growth_level',
        message: `“${draft.indicator}”: từ ${say(rounded(base))} đến ${say(draft.value)} ${draft.unit} là ${real.isNegative() ? 'giảm' : 'tăng'} ${say(rounded(real.abs()))}%, không khớp với ${say(growth.value)}% được nêu.`,
        spans: [
          [draft.start, draft.end],
          ...(before === undefined ? [] : [[before.start, before.end] as [number, number]]),
        ],
      },
    ];
  });
}

export function ambiguousNumbers(drafts: readonly Draft[]): Finding[] {
  const doubtful = drafts.filter((draft) => draft.ambiguous !== undefined || draft.timesAmbiguous === true);
  return doubtful.flatMap((draft): Finding[] => {
    const out: Finding[] = [];
    if (draft.ambiguous !== undefined) {
      out.push({
        code: 'ambiguous_number',
        message: `“${draft.indicator}”: con số có thể là ${say(draft.value)} ${draft.unit} hoặc ${say(draft.ambiguous.other)} ${draft.unit}. Xin xác nhận.`,
        spans: [[draft.start, draft.end]],
        otherValue: draft.ambiguous.other,
      });
    }
    if (draft.timesAmbiguous === true) {
      const times = draft.relations.find((r) => r.type === 'yoy_times')?.value;
      out.push({
        code: 'ambiguous_number',
        message: `“${draft.indicator}”: “tăng ${say(times)} lần” có thể hiểu là gấp ${say(times)} lần hoặc gấp ${say(times === undefined ? undefined : decimal(times).plus(1).toFixed())} lần. Xin xác nhận.`,
        spans: [[draft.start, draft.end]],
      });
    }
    return out;
  });
}
