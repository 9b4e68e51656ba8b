// Warns of documents under review whose targets saving does not take, and lists the steps to use them.
import { Link } from '@tanstack/react-router';
import { Fragment } from 'react';
import type { YearPapers } from '../../../features/year-papers/contract.ts';
import { formatDay } from '../../../kernel/format.ts';
import { useLang, useWords } from '../../i18n.ts';
import { words } from './resolution-words.ts';

export function RivalCard({ data: { year, resolution, rivalResolution: rival } }: { data: YearPapers }) {
  const t = useWords(words);
  const lang = useLang();
  if (!rival) return null;
  const labels = resolution
    ? { current: t('current'), proposed: t('proposed') }
    : { current: t('taken'), proposed: t('other') };
  const toProposed = (
    <p>
      <Link to="/readings/$id" params={{ id: rival.proposed.readingId }} search={{ from: 'year' }}>
        {t(resolution ? 'toProposed' : 'toOther')}
      </Link>{' '}
      {t('adopt')}
    </p>
  );
  return (
    <section className="card pad stack" aria-labelledby="rival-resolution">
      <h2 id="rival-resolution">{t(resolution ? 'rival' : 'two', { year })}</h2>
      <dl className="dl">
        {(['current', 'proposed'] as const).map((side) => {
          const { title, symbol, issuedOn, targets } = rival[side];
          const number = [symbol, issuedOn && formatDay(issuedOn, lang)].filter(Boolean).join(', ');
          return (
            <Fragment key={side}>
              <dt>{labels[side]}</dt>
              <dd>
                {title}
                {number && ` (${number})`}: <b>{t('targets', { count: targets })}</b>
              </dd>
            </Fragment>
          );
        })}
      </dl>
      <div className="note warn">
        <p>{t(resolution ? 'ifSaved' : 'takesLater')}</p>
        {resolution ? (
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
            <li>{toProposed}</li>
            <li>{t('compose')}</li>
          </ol>
        ) : (
          toProposed
        )}
      </div>
    </section>
  );
}

export function LateAnnexNote({ data: { resolution, lateAnnexes } }: { data: YearPapers }) {
  const t = useWords(words);
  if (!resolution || !lateAnnexes) return null;
  return (
    <p className="note warn">
      {lateAnnexes.map(({ title, targets }) => t('lateAnnex', { title, count: targets })).join(' ')}{' '}
      <Link to="/resolutions/$id" params={{ id: resolution.id }}>
        {t('toCurrent')}
      </Link>{' '}
      {t('toAdd')}
    </p>
  );
}
