import type { Rate } from '../../../../features/disbursements/contract.ts';
import { useWords } from '../../../i18n.ts';
import { useMoney } from '../use-money.ts';
import { words } from '../words.ts';

/** The rate with its denominator as a tooltip, or a dash with the reason why there is none. */
export function RateText({ rate }: { rate: Rate }) {
  const t = useWords(words);
  const m = useMoney();
  const why = rate.noRateReason ? t(`noRate_${rate.noRateReason}`) : null;
  return (
    <span title={why ?? t('ofBase', { base: m.billions(rate.base) })}>
      {m.rate(rate)}
      {why && <span className="sr">{why}</span>}
    </span>
  );
}
