// The year of the page. Capital is also planned for years without a resolution, which the top bar does not offer.
import { Link } from '@tanstack/react-router';
import { contract } from '../../../features/capital-plans/contract.ts';
import { Await, Empty } from '../../components/states.tsx';
import { useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import { useChosenYear, useOverview } from '../../use-overview.ts';
import { ImportButton } from '../capital-sheets/sheets-menu.tsx';
import { words } from './words.ts';

export function WithYear({ children }: { children: (year: number) => React.ReactNode }) {
  const chosen = useChosenYear();
  const overview = useOverview();
  return chosen === undefined ? (
    <Await query={overview}>{({ year }) => children(year)}</Await>
  ) : (
    children(chosen)
  );
}

export function OtherYears({ year }: { year: number }) {
  const t = useWords(words);
  const plans = useRead(contract.listCapitalPlans, {}).data?.plans ?? [];
  const years = plans.flatMap(({ kind, firstYear }) =>
    kind === 'yearly' && firstYear !== year ? firstYear : [],
  );
  if (!years.length) return null;
  return (
    <p className="small muted other-years no-print">
      {t('otherYears')}
      {years.toReversed().map((one) => (
        <Link key={one} to="." search={{ year: one }}>
          {one}
        </Link>
      ))}
    </p>
  );
}

export function NoPlan({ year }: { year: number }) {
  const t = useWords(words);
  return (
    <Empty title={t('noPlan', { year })} actions={<ImportButton />}>
      <p>{t('noPlanWhy')}</p>
      <OtherYears year={year} />
    </Empty>
  );
}
