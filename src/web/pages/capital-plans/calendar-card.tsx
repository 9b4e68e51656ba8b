import { type CalendarItem, findCalendar } from '../../../features/capital-plans/rules.ts';
import { localDay } from '../../../kernel/format.ts';
import { daysBetween } from '../../../kernel/public-holidays.ts';
import { LegalBasis } from './legal-basis.tsx';
import { usePlanWords } from './use-plan-words.ts';

type Inputs = Parameters<typeof findCalendar>;
const NEAR_DAYS = 60;

export function CalendarCard({ plan, progress }: { plan: Inputs[0]; progress?: Inputs[1] }) {
  const { t, f } = usePlanWords();
  const calendar = findCalendar(plan, progress);
  if (!calendar) return <p className="muted">{t('noCalendar')}</p>;
  return (
    <section className="card pad">
      <h2>{t('calendarOf')}</h2>
      <p className="small muted">
        {t('calendarWhy')} <LegalBasis {...calendar.rule} />
      </p>
      <ol className="plain lines capital-dated">
        {calendar.items.map((item) => (
          <li key={item.key} className={item.isCentral && 'muted'}>
            <time dateTime={item.dueOn}>{f.day(item.dueOn)}</time>
            <div>
              {item.name[f.lang]} {item.isAdvised && <span className="muted">({t('advised')})</span>}{' '}
              <Standing item={item} hasPlan={Boolean(progress)} />
            </div>
          </li>
        ))}
      </ol>
    </section>
  );
}

function Standing({ item, hasPlan }: { item: CalendarItem; hasPlan: boolean }) {
  const { t } = usePlanWords();
  const count = daysBetween(localDay(new Date().toISOString()), item.dueOn);
  if (item.isDone) return <span className="tag good">{t('done')}</span>;
  if (count < 0)
    return (
      hasPlan &&
      item.isDone === false && (
        <span className="tag bad">{t(item.key === 'divided' ? 'lateDivided' : 'late')}</span>
      )
    );
  return count <= NEAR_DAYS && <span className="tag warn">{t('daysLeft', { count })}</span>;
}
