// The targets by number: plan and newest figure in the documents.
import { CloseButton } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import type { YearColumn, YearPapers } from '../../../features/year-papers/contract.ts';
import { isYesNo } from '../../../kernel/yes-no.ts';
import { Band } from '../../components/band.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { figureText } from './figure-text.ts';
import { OtherPlans } from './other-plans.tsx';
import { words as searchWords } from './search-words.ts';
import { useAnswers } from './use-answers.ts';
import { words } from './words.ts';

type Props = { data: YearPapers; onSearch: (indicatorId: string) => void };

export function TargetList({ data, onSearch }: Props) {
  const t = useWords(words);
  const searchWord = useWords(searchWords);
  const { columns, year, newResolution } = data;
  const { answering, switchPlans } = useAnswers(data);
  const plans = Map.groupBy(newResolution?.plans ?? [], ({ column }) => column);
  // A target of several parts has no indicator of its own to link to.
  const isSearchable = ({ id, targetId }: YearColumn) => targetId !== null && id !== targetId;
  const actionOf = ({ result }: YearColumn) => (result?.period === String(year) ? 'compare' : 'find');
  if (columns.length === 0) return null;
  return (
    <section className="card pad">
      <div className="row">
        <h2>{t('targets', { count: data.targetCount, year })}</h2>
        {data.targetCount < columns.length && <span className="small muted">{t('targetParts')}</span>}
        {newResolution && <span className="small muted">{t('targetsNew')}</span>}
        <EditLink data={data} />
      </div>
      <ol className="plain year-targets">
        {columns.map((column, i) => (
          <li key={column.id}>
            <span className="muted">{i + 1}</span>
            <div>
              <TargetWords column={column} />
              {isSearchable(column) && (
                <button
                  type="button"
                  className="linkish small"
                  aria-label={searchWord(`${actionOf(column)}For`, { name: column.name })}
                  onClick={() => onSearch(column.id)}
                >
                  {searchWord(actionOf(column))}
                </button>
              )}
            </div>
            {plans.has(column.id) && (
              <CloseButton
                iconSize={16}
                title={t('removeTarget')}
                aria-label={`${t('removeTarget')}: ${column.name}`}
                disabled={answering !== null}
                onClick={() => switchPlans(plans.get(column.id) ?? [])}
              />
            )}
          </li>
        ))}
      </ol>
      <OtherPlans plans={plans.get(null) ?? []} isBusy={answering !== null} onSwitch={switchPlans} />
    </section>
  );
}

/** Until they are saved, the targets are corrected in the document that sets them. */
function EditLink({ data: { newResolution, resolution, draftAmendmentId } }: { data: YearPapers }) {
  const t = useWords(words);
  if (newResolution)
    return (
      <Link
        to="/readings/$id"
        params={{ id: newResolution.readingId }}
        search={{ from: 'year' }}
        className="edit-targets"
      >
        {t('editTargets')}
      </Link>
    );
  return (
    resolution && (
      <Link to="/resolutions/$id" params={{ id: draftAmendmentId ?? resolution.id }} className="edit-targets">
        {t('editTargets')}
      </Link>
    )
  );
}

function TargetWords({ column }: { column: YearColumn }) {
  const t = useWords(words);
  const f = useFormat();
  const { name, unit, targetId, plans, result, band, isCeiling, isWaiting } = column;
  const plan = plans.map((one) => figureText(one, f)).join(' · ');
  const reached =
    result && (result.isEstimate ? t('estimate', { figure: figureText(result, f) }) : figureText(result, f));
  return (
    <>
      {targetId ? (
        <Link to="/targets/$id" params={{ id: targetId }} className="name">
          {name}
        </Link>
      ) : (
        name
      )}
      <p className="small muted">
        {plan && <span>{isYesNo(unit) ? t('yesNo') : t('plan', { figure: plan })}</span>}
        {isCeiling && <span>{t('ceiling')}</span>}
        <span>
          {result ? `${f.period(result.period)}: ${reached}` : t(isYesNo(unit) ? 'noResult' : 'none')}
        </span>
        {isWaiting && <span className="tag warn">{t('key_wait')}</span>}
        {!isWaiting && band !== 'no_data' && <Band band={band} />}
      </p>
    </>
  );
}
