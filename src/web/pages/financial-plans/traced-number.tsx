// Small parts that name where a figure comes from.
import { Link } from '@tanstack/react-router';
import type { Cell, Version } from '../../../features/financial-plans/contract.ts';
import { showValue } from '../../../features/financial-plans/rules.ts';
import type { RuleBasis } from '../../../kernel/dated-rule.ts';
import { useLang, useWords } from '../../i18n.ts';
import { type Traced, usePlan } from './use-plan.ts';
import { words } from './words.ts';

export function TraceButton({ traced, children }: { traced: Traced; children: React.ReactNode }) {
  const { trace } = usePlan();
  return (
    <button type="button" className="live" aria-haspopup="dialog" onClick={() => trace(traced)}>
      {children}
    </button>
  );
}

export function TracedNumber({ row, column }: Cell) {
  const lang = useLang();
  const value = usePlan().figures.value(row, column);
  if (value === null) return <span className="muted">–</span>;
  return <TraceButton traced={{ row, column }}>{showValue(row, value, lang)}</TraceButton>;
}

export function Basis({ basis }: { basis: RuleBasis | null }) {
  const t = useWords(words);
  if (!basis) return null;
  return (
    <>
      ({basis.basis}) {!basis.isConfirmed && <span className="tag warn">{t('unconfirmed')}</span>}
    </>
  );
}

export function DocumentLink({ document }: Pick<Version, 'document'>) {
  if (!document) return null;
  return (
    <Link to="/documents/$id" params={{ id: document.id }}>
      {document.symbol ?? document.title}
    </Link>
  );
}
