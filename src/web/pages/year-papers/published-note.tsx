// Tells whoever saves a late document that a published announcement of the year no longer has today's figures.
import { Link } from '@tanstack/react-router';
import { contract } from '../../../features/announcements/contract.ts';
import { getPeriod } from '../../../kernel/period.ts';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { useRead } from '../../use-endpoint.ts';
import { words } from './words.ts';

export function PublishedNotes({ year }: { year: number }) {
  const may = useMay();
  const { data } = useRead(contract.listAnnouncements, {}, { enabled: may('announcements.read') });
  return data?.announcements
    .filter(({ status, period }) => status === 'published' && getPeriod(period).year === year)
    .map(({ id }) => <PublishedNote key={id} id={id} />);
}

function PublishedNote({ id }: { id: string }) {
  const t = useWords(words);
  const { data } = useRead(contract.getAnnouncement, { id });
  if (!data?.changes.length) return null;
  return (
    <p className="note warn">
      {t('publishedDiffers', { title: data.title, count: data.changes.length })}{' '}
      <Link to="/announcements/$id" params={{ id }}>
        {t('toPublished')}
      </Link>
    </p>
  );
}
