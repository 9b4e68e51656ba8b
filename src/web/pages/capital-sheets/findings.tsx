// Every error and warning with its cell. Those of one kind are folded together.
import { useState } from 'react';
import type { Finding, Preview } from '../../../features/capital-sheets/contract.ts';
import { useLang, useWords } from '../../i18n.ts';
import { words } from './words.ts';

const AT_FIRST = 3;

export function Findings({ preview: { findings, tables, table } }: { preview: Preview }) {
  const t = useWords(words);
  const sheet = tables[table]?.sheet ?? '';
  return (['error', 'warning'] as const).map((level) => {
    const own = findings.filter((finding) => finding.level === level);
    const codes = [...new Set(own.map(({ code }) => code))];
    return (
      own.length > 0 && (
        <section key={level} className="card pad sheet-list">
          <h2>{t(`${level}s`, { count: own.length, sheet })}</h2>
          <p className="small muted">{t(`${level}sWhy`)}</p>
          {codes.map((code) => (
            <SameKind key={code} findings={own.filter((finding) => finding.code === code)} />
          ))}
        </section>
      )
    );
  });
}

function SameKind({ findings }: { findings: Finding[] }) {
  const t = useWords(words);
  const lang = useLang();
  const [isOpen, setOpen] = useState(false);
  const shown = isOpen ? findings : findings.slice(0, AT_FIRST);
  return (
    <ul className="plain sheet-findings">
      {shown.map(({ address, level, message }) => (
        <li key={address + message.vi}>
          <span className={`tag ${level === 'error' ? 'bad' : 'warn'}`}>{t('cell', { address })}</span>
          <span>{message[lang]}</span>
        </li>
      ))}
      {findings.length > shown.length && (
        <li>
          <button type="button" className="linkish" onClick={() => setOpen(true)}>
            {t('moreCells', { count: findings.length - shown.length })}
          </button>
        </li>
      )}
    </ul>
  );
}
