// Warns where figures are frozen or published while documents of their year are not saved in full, or state
// adjusted plans that are not recorded.
import { Link } from '@tanstack/react-router';
import { contract, type YearPapers } from '../../../features/year-papers/contract.ts';
import { getPeriod } from '../../../kernel/period.ts';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { useRead } from '../../use-endpoint.ts';
import { words } from './words.ts';

/** Targets that are missing from the year's resolution, whether they wait for an answer or only for saving. */
const countUnsavedTargets = ({ columns }: YearPapers): number =>
  columns.filter(({ targetId }) => targetId === null).length;

const MOST_NAMED = 5;

export function UnsavedNote({ period }: { period: string }) {
  const t = useWords(words);
  const may = useMay();
  const { year } = getPeriod(period);
  const { data } = useRead(contract.listYearPapers, { year }, { enabled: may('readings.write') });
  if (!data || (data.total.drafts === 0 && data.adjustments.length === 0)) return null;
  const targets = countUnsavedTargets(data);
  const waiting = data.columns
    .filter(({ isWaiting, targetId }) => isWaiting && targetId)
    .map(({ name }) => `“${name}”`);
  const names = waiting.slice(0, MOST_NAMED).join(', ') + (waiting.length > MOST_NAMED ? '…' : '');
  return (
    <p className="note warn unsaved-note">
      {data.total.drafts > 0 && `${t('unsaved', { count: data.total.drafts, year })} `}
      {targets > 0 && <b>{t('unsavedTargets', { count: targets })} </b>}
      {names && <b>{t('waitingResults', { names })} </b>}
      {data.adjustments.length > 0 && `${t('unadjusted', { count: data.adjustments.length })} `}
      <Link to="/readings/year" search={{ year }}>
        {t('toUnsaved')}
      </Link>
    </p>
  );
}
