// Warns that a document under review fits better as the year's resolution, and lists the steps to replace the saved one.
import { Link } from '@tanstack/react-router';
import { Fragment } from 'react';
import type { YearPapers } from '../../../features/year-papers/contract.ts';
import { useWords } from '../../i18n.ts';
import { words } from './resolution-words.ts';

export function RivalCard({ data: { year, resolution, rivalResolution: rival } }: { data: YearPapers }) {
  const t = useWords(words);
  if (!rival || !resolution) return null;
  return (
    <section className="card pad stack" aria-labelledby="rival-resolution">
      <h2 id="rival-resolution">{t('rival', { year })}</h2>
      <dl className="dl">
        {(['current', 'proposed'] as const).map((side) => (
          <Fragment key={side}>
            <dt>{t(side)}</dt>
            <dd>
              {rival[side].title}
              {rival[side].symbol && ` (${rival[side].symbol})`}:{' '}
              <b>{t('targets', { count: rival[side].targets })}</b>
            </dd>
          </Fragment>
        ))}
      </dl>
      <div className="note warn">
        <p>{t('ifSaved')}</p>
        <ol>
          {/* Of two adopted resolutions the year uses the older one. */}
          {resolution.status === 'adopted' && (
            <li>
              <p>
                <Link to="/resolutions/$id" params={{ id: resolution.id }}>
                  {t('toCurrent')}
                </Link>{' '}
                {t('withdraw')}
              </p>
            </li>
          )}
          <li>
            <p>
              <Link to="/readings/$id" params={{ id: rival.proposed.readingId }} search={{ from: 'year' }}>
                {t('toProposed')}
              </Link>{' '}
              {t('adopt')}
            </p>
          </li>
          <li>{t('compose')}</li>
        </ol>
      </div>
    </section>
  );
}
