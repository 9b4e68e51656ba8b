// The decisions of a project from its policy to its settlement, and what they did to its cost.
import { useState } from 'react';
import type { Decision, Overrun, Project } from '../../../features/projects/contract.ts';
import { DECISION_NAMES } from '../../../features/projects/rules.ts';
import { decimal, toDecimalString } from '../../../kernel/decimal.ts';
import { formatBillions } from '../../../kernel/money.ts';
import { Dialog } from '../../components/dialog.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { DecisionForm } from './decision-form.tsx';
import { DocumentLink } from './document-link.tsx';
import { words } from './words.ts';

export function DecisionsCard({ project }: { project: Project }) {
  const t = useWords(words);
  const manages = useMay()('projects.manage');
  const [open, setOpen] = useState<{ decision?: Decision } | null>(null);
  return (
    <section className="card pad stack tight">
      <div className="row between">
        <h2>{t('decisions')}</h2>
        {manages && (
          <button type="button" className="linkish no-print" onClick={() => setOpen({})}>
            {t('addDecision')}
          </button>
        )}
      </div>
      {project.overrun && <OverrunLine overrun={project.overrun} />}
      {project.decisions.length === 0 && <p className="muted">{t('noDecisions')}</p>}
      <ol className="plain project-log">
        {project.decisions.map((decision) => (
          <DecisionLine
            key={decision.id}
            decision={decision}
            onEdit={manages ? () => setOpen({ decision }) : null}
          />
        ))}
      </ol>
      <Dialog
        opened={open !== null}
        onClose={() => setOpen(null)}
        title={t(open?.decision ? 'changeDecision' : 'addDecision')}
      >
        {open && <DecisionForm project={project} decision={open.decision} onDone={() => setOpen(null)} />}
      </Dialog>
    </section>
  );
}

function OverrunLine({ overrun: { amount, percent, firstApproved, isSettled } }: { overrun: Overrun }) {
  const t = useWords(words);
  const f = useFormat();
  const difference = decimal(amount);
  if (difference.isZero()) return <div className="muted">{t('costKept')}</div>;
  const isOver = difference.isPositive();
  return (
    <div className={isOver ? 'note bad' : 'note'}>
      {t(isOver ? 'costOver' : 'costUnder', {
        what: t(isSettled ? 'settledValue' : 'cost'),
        amount: formatBillions(toDecimalString(difference.abs()), f.lang),
        percent: percent ? ` (${f.pct(percent, { decimals: 1, sign: true })})` : '',
        first: formatBillions(firstApproved, f.lang),
      })}
    </div>
  );
}

function DecisionLine({ decision, onEdit }: { decision: Decision; onEdit: (() => void) | null }) {
  const t = useWords(words);
  const f = useFormat();
  const { decidedOn, decider, symbol, document, amount, note } = decision;
  const name = DECISION_NAMES[decision.kind][f.lang];
  return (
    <li>
      <time dateTime={decidedOn}>{f.day(decidedOn)}</time>
      <div>
        {name}
        {amount && `: ${t('billions', { amount: formatBillions(amount, f.lang) })}`}
        <div className="small muted">
          {[decider, symbol !== document?.symbol && symbol, note].filter(Boolean).join(' · ')}
          {document && ' · '}
          {document && <DocumentLink document={document} isShort />}
        </div>
      </div>
      {onEdit && (
        <button
          type="button"
          className="linkish small no-print"
          aria-label={t('correctOf', { name, day: f.day(decidedOn) })}
          onClick={onEdit}
        >
          {t('correct')}
        </button>
      )}
    </li>
  );
}
