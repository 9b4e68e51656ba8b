import { Button, NativeSelect } from '@mantine/core';
import { useEffect } from 'react';
import { PAGE_SIZE } from '../../../features/capital-plans/contract.ts';
import { usePlanWords } from './use-plan-words.ts';

type Props = { page: number; count: number; onChange: (page: number) => void };

export function Pager({ page, count, onChange }: Props) {
  const { t, f } = usePlanWords();
  const last = Math.max(1, Math.ceil(count / PAGE_SIZE));
  useEffect(() => {
    if (page > last) onChange(last);
  }, [page, last, onChange]);
  if (last === 1) return null;
  const [from = '', to = '', all = ''] = [
    (page - 1) * PAGE_SIZE + 1,
    Math.min(count, page * PAGE_SIZE),
    count,
  ].map((one) => f.num(String(one)));
  return (
    <div className="row end no-print">
      <span className="muted" role="status">
        {t('range', { from, to, all })}
      </span>
      <Button variant="default" disabled={page <= 1} onClick={() => onChange(page - 1)}>
        {t('previous')}
      </Button>
      <NativeSelect
        aria-label={t('page')}
        data={Array.from({ length: last }, (_, at) => String(at + 1))}
        value={page}
        onChange={(event) => onChange(Number(event.currentTarget.value))}
      />
      <Button variant="default" disabled={page >= last} onClick={() => onChange(page + 1)}>
        {t('next')}
      </Button>
    </div>
  );
}
