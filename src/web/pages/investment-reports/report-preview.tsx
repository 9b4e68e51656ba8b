import type { contract } from '../../../features/investment-reports/contract.ts';
import type { ResponseOf } from '../../../kernel/endpoint.ts';
import { useWords } from '../../i18n.ts';
import { words } from './words.ts';

const TAGS = { heading: 'h4', subheading: 'h5', text: 'p', table: 'p' } as const;

export function ReportPreview({
  title,
  parts,
  annexes,
  warnings,
}: ResponseOf<typeof contract.previewInvestmentReport>) {
  const t = useWords(words);
  return (
    <>
      {warnings.length > 0 && (
        <div className="note warn small">
          {t('warnings')} <span lang="vi">{warnings.join(' ')}</span>
        </div>
      )}
      <section className="card report-preview" lang="vi" aria-label={t('preview')}>
        <h3>{title}</h3>
        {[...parts.entries()].map(([at, { kind, text }]) => {
          const Tag = TAGS[kind];
          return (
            <Tag key={at} className={kind === 'table' ? 'muted' : undefined}>
              {kind === 'table' ? t('table', { name: text }) : text}
            </Tag>
          );
        })}
        <p className="muted">{t('annexes', { names: annexes.join('; ') })}</p>
      </section>
    </>
  );
}
