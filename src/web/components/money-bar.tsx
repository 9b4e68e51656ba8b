// Amounts as parts of one bar, and the legend of their patterns. The figures themselves are written beside the bar.
import type { DecimalString } from '../../kernel/decimal.ts';

export type MoneyState = 'paid' | 'planned' | 'short' | 'open';
const STATES: readonly MoneyState[] = ['paid', 'planned', 'short', 'open'];

type Props = Partial<Record<MoneyState, DecimalString>> & {
  /** The amount that fills the whole width. */
  scale: DecimalString;
  /** Marked by a tick, such as the amount expected by now. */
  mark?: DecimalString | undefined;
};

export function MoneyBar({ scale, mark, ...amounts }: Props) {
  const share = (amount: DecimalString) =>
    `${Number(scale) > 0 ? Math.min(100, Math.max(0, (100 * Number(amount)) / Number(scale))) : 0}%`;
  return (
    <div className="money-bar" aria-hidden="true">
      {STATES.filter((state) => Number(amounts[state]) > 0).map((state) => (
        <span key={state} className={`money-${state}`} style={{ width: share(amounts[state] ?? '0') }} />
      ))}
      {mark !== undefined && <i style={{ left: share(mark) }} />}
    </div>
  );
}

export function MoneyLegend(names: Partial<Record<MoneyState, string>>) {
  return (
    <div className="money-legend">
      {STATES.filter((state) => names[state]).map((state) => (
        <span key={state}>
          <i className={`money-${state}`} />
          {names[state]}
        </span>
      ))}
    </div>
  );
}
