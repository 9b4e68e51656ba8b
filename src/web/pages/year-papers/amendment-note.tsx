import { Link } from '@tanstack/react-router';
import { useWords } from '../../i18n.ts';
import { words } from './resolution-words.ts';

export function AmendmentNote({ id, year }: { id: string; year: number }) {
  const t = useWords(words);
  return (
    <p className="note warn">
      {t('amendment', { year })}{' '}
      <Link to="/resolutions/$id" params={{ id }}>
        {t('toAmendment')}
      </Link>
    </p>
  );
}
