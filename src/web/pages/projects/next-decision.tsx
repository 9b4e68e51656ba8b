// The decision that a project is waiting for: who decides by when, between which options.
import { useState } from 'react';
import type { NextDecision, Project } from '../../../features/projects/contract.ts';
import { localDay } from '../../../kernel/format.ts';
import { formatBillions } from '../../../kernel/money.ts';
import { daysBetween } from '../../../kernel/public-holidays.ts';
import { Dialog } from '../../components/dialog.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { DecisionForm } from './decision-form.tsx';
import { DocumentLink } from './document-link.tsx';
import { letterOf, NextDecisionForm } from './next-decision-form.tsx';
import { words } from './words.ts';

const URGENT_DAYS = 14;

/** "UBND tỉnh quyết định trước 15/12/2021". */
export function DecisionDue({ next: { decider, dueOn } }: { next: NextDecision }) {
  const t = useWords(words);
  const f = useFormat();
  const left = dueOn ? daysBetween(localDay(new Date().toISOString()), dueOn) : Number.POSITIVE_INFINITY;
  return (
    <>
      {t('decides', { decider })}{' '}
      {dueOn && (
        <span className={left <= URGENT_DAYS ? 'project-urgent nowrap' : 'nowrap'}>
          {t('before', { day: f.day(dueOn) })}
        </span>
      )}{' '}
      {left < 0 && <span className="tag bad">{t('overdueBy', { time: f.span(-left) })}</span>}
    </>
  );
}

export function NextDecisionPart({ project }: { project: Project }) {
  const t = useWords(words);
  const manages = useMay()('projects.manage');
  const [open, setOpen] = useState<'edit' | 'decide' | null>(null);
  const close = () => setOpen(null);
  const next = project.nextDecision;
  return (
    <section className="stack tight" aria-label={t('nextDecision')}>
      <h2>{next ? `${t('nextDecision')}: ${next.subject}` : t('nextDecision')}</h2>
      {next ? <Question next={next} /> : <p className="muted">{t('noNextDecision')}</p>}
      {manages && (
        <div className="row no-print project-links">
          {next && (
            <button type="button" className="linkish" onClick={() => setOpen('decide')}>
              {t('markDecided')}
            </button>
          )}
          <button type="button" className="linkish" onClick={() => setOpen('edit')}>
            {t(next ? 'changeNext' : 'addNext')}
          </button>
        </div>
      )}
      <Dialog opened={open === 'edit'} onClose={close} title={t('nextDecision')}>
        <NextDecisionForm project={project} onDone={close} />
      </Dialog>
      <Dialog opened={open === 'decide'} onClose={close} title={t('addDecision')}>
        <DecisionForm project={project} isAwaited onDone={close} />
      </Dialog>
    </section>
  );
}

function Question({ next }: { next: NextDecision }) {
  const t = useWords(words);
  const f = useFormat();
  const options = next.options.map((option, at) => ({ ...option, letter: letterOf(at) }));
  return (
    <>
      <div>
        <DecisionDue next={next} />
      </div>
      {options.length > 0 && (
        <ul className="plain project-options" aria-label={t('options')}>
          {options.map(({ letter, name, amount, note }) => (
            <li key={letter}>
              <b>{letter}</b>
              <span>{name}</span>
              <span className="muted">
                {[amount && t('billions', { amount: formatBillions(amount, f.lang) }), note]
                  .filter(Boolean)
                  .join(' · ')}
              </span>
            </li>
          ))}
        </ul>
      )}
      {next.document && (
        <div className="small">
          <DocumentLink document={next.document} />
        </div>
      )}
    </>
  );
}
