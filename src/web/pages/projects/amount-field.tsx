import { toBillions } from '../../../kernel/money.ts';
import { exactOf, type TypedNumber } from '../../components/exact-number.ts';
import { NumberField } from '../../components/number-field.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { words } from './words.ts';

const DECIMALS = 3;
export const amountOf = (typed: TypedNumber): string | null => exactOf(typed, DECIMALS);

type Props = { label: string; name: string; value: TypedNumber; onChange: (value: TypedNumber) => void };

/** Typed in million đồng and read back in billion too, so that a slip of a thousand is seen. */
export function AmountField(props: Props) {
  const t = useWords(words);
  const f = useFormat();
  const amount = amountOf(props.value);
  return (
    <div>
      <NumberField {...props} unit={t('million')} decimals={DECIMALS} />
      {amount && <div className="readback">= {t('billions', { amount: f.num(toBillions(amount)) })}</div>}
    </div>
  );
}
