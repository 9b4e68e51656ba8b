import { Button } from '@mantine/core';
import { useWords } from '../../i18n.ts';
import { words } from './words.ts';

type Props = { offset: number; size: number; total: number; onChange: (offset: number) => void };

export function Pager({ offset, size, total, onChange }: Props) {
  const t = useWords(words);
  if (total <= size && offset === 0) return null;
  return (
    <div className="row end pager no-print">
      <span className="small muted" role="status">
        {t('range', { from: offset + 1, to: Math.min(total, offset + size), total })}
      </span>
      <Button variant="default" disabled={offset === 0} onClick={() => onChange(Math.max(0, offset - size))}>
        {t('previous')}
      </Button>
      <Button variant="default" disabled={offset + size >= total} onClick={() => onChange(offset + size)}>
        {t('next')}
      </Button>
    </div>
  );
}
