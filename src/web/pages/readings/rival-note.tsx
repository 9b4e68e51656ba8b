// The review shows one document; only the page of the year compares it with the others.
import { Link } from '@tanstack/react-router';
import { isIncluded, listFacts, type Review } from '../../../features/readings/rules.ts';
import { contract } from '../../../features/year-papers/contract.ts';
import { listRivalPairs } from '../../../features/year-papers/rules.ts';
import { upperFirst } from '../../../kernel/format.ts';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import { figureText } from '../year-papers/figure-text.ts';
import { words } from './words.ts';

const MOST_SHOWN = 5;

export function RivalNote({ readingId, review }: { readingId: string; review: Review }) {
  const t = useWords(words);
  const f = useFormat();
  const { data } = useRead(contract.listYearPapers, { readingId });
  if (!data) return null;
  const included = new Set(listFacts(review).flatMap((fact) => (isIncluded(review, fact) ? fact.id : [])));
  const pairs = listRivalPairs(data.questions, readingId).filter(({ own }) => included.has(own.factId));
  if (pairs.length === 0) return null;
  return (
    <div className="note warn" role="status">
      <b>{t('rivals', { count: pairs.length })}</b>
      <ul className="plain">
        {pairs.slice(0, MOST_SHOWN).map(({ own, other }) => (
          <li key={`${own.factId} ${other.readingId}`}>
            {t('rival', {
              name: upperFirst(own.name),
              own: `${figureText(own, f)} (${f.period(own.period)})`,
              other: `${figureText(other, f)}${other.period === own.period ? '' : ` (${f.period(other.period)})`}`,
              paper: other.issuedOn ? t('rivalOfDay', { day: f.day(other.issuedOn) }) : `“${other.paper}”`,
            })}
          </li>
        ))}
      </ul>
      <Link to="/readings/year" search={{ year: data.year }}>
        {t('toRivals')}
      </Link>
    </div>
  );
}
