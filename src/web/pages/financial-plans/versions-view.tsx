import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { type Change, contract, nameColumn, ROWS } from '../../../features/financial-plans/contract.ts';
import { keyOf } from '../../../features/financial-plans/rules.ts';
import { Await } from '../../components/states.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import { financialPlanRoute } from './routes.tsx';
import { DocumentLink } from './traced-number.tsx';
import { useAmounts, usePlan } from './use-plan.ts';
import { words } from './words.ts';

export function VersionsView() {
  const t = useWords(words);
  const f = useFormat();
  const { plan } = usePlan();
  return (
    <Await
      query={useRead(contract.listFinancialVersions, { id: plan.id })}
      isEmpty={({ versions }) => versions.length === 0}
      empty={<div className="card pad muted">{t('noFigures')}</div>}
    >
      {({ versions }) =>
        versions.map(({ version, reason, author, createdAt, fileName, document, changes }) => (
          <section key={version} className="card pad stack tight">
            <div className="row between">
              <h2>
                {t('version', { version })}: {reason}
              </h2>
              {version !== plan.shownVersion && (
                <Link
                  from={financialPlanRoute.fullPath}
                  search={{ plan: plan.id, version: version === plan.version ? undefined : version }}
                >
                  {t('showVersion', { version })}
                </Link>
              )}
            </div>
            <div className="muted small">
              {[author, f.instant(createdAt), fileName].filter(Boolean).join(' · ')}
              {document && ' · '}
              <DocumentLink document={document} />
            </div>
            <ChangeList changes={changes} />
          </section>
        ))
      }
    </Await>
  );
}

export function ChangeList({ changes }: { changes: readonly Change[] }) {
  const t = useWords(words);
  const { lang, exact } = useAmounts();
  const { plan } = usePlan();
  const [isOpen, setIsOpen] = useState(false);
  return (
    <details onToggle={(event) => setIsOpen(event.currentTarget.open)}>
      <summary>
        {t('changedCells', {
          count: changes.length,
          replaced: changes.filter(({ before }) => before !== null).length,
        })}
      </summary>
      <ul className="plain lines">
        {isOpen &&
          changes.map(({ row, column, before, value, place }) => (
            <li key={keyOf({ row, column })}>
              <span>
                {ROWS[row].name[lang]}{' '}
                <span className="muted small">
                  {[nameColumn(plan, column)[lang], place].filter(Boolean).join(' · ')}
                </span>
              </span>
              <span className="num nowrap">
                {before !== null && `${exact(row, before)} → `}
                <b>{exact(row, value)}</b>
              </span>
            </li>
          ))}
      </ul>
    </details>
  );
}
