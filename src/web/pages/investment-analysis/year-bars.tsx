// The plan and the payments of each year on one scale.
import type { Trends } from '../../../features/investment-analysis/contract.ts';
import { decimal, toDecimalString } from '../../../kernel/decimal.ts';
import { MoneyBar, MoneyLegend } from '../../components/money-bar.tsx';
import { useWords } from '../../i18n.ts';
import { largestOf, monthOf, useAmounts } from './use-amounts.ts';
import { words } from './words.ts';

export function YearBars({ trends: { years, total }, range }: { trends: Trends; range: React.ReactNode }) {
  const t = useWords(words);
  const { billions, percent } = useAmounts();
  const scale = largestOf(years.map(({ planned }) => planned));
  const span = [...new Set([years[0]?.year, years.at(-1)?.year])].join(' – ');
  return (
    <section className="card pad stack">
      <div className="row between">
        <h2 className="money-lead">
          {total.rate === null
            ? t('noCapital')
            : t(years.length > 1 ? 'leadYears' : 'leadYear', {
                span,
                paid: billions(total.paid),
                planned: billions(total.planned),
              })}
        </h2>
        {range}
      </div>
      <ul className="year-bars">
        {years.map(({ year, month, paid, planned, rate }) => (
          <li key={year}>
            <b>{year}</b>
            <MoneyBar scale={scale} paid={paid} planned={toDecimalString(decimal(planned).minus(paid))} />
            <span>
              {month ? billions(paid) : '–'} / {billions(planned)}
              {month > 0 && <b> · {percent(rate)}</b>}
              <span className="small muted">
                {month ? t('through', { month: monthOf(year, month) }) : t('unreportedYear')}
              </span>
            </span>
          </li>
        ))}
      </ul>
      <MoneyLegend paid={t('paidLegend')} planned={t('leftLegend')} />
    </section>
  );
}
