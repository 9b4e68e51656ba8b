import { Link } from '@tanstack/react-router';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { projectsRoute } from './routes.tsx';
import { words } from './words.ts';

export const PAGE_SIZE = 50;

export function ProjectPager({ total }: { total: number }) {
  const t = useWords(words);
  const f = useFormat();
  const { page = 1, ...filters } = projectsRoute.useSearch();
  const pages = Math.ceil(total / PAGE_SIZE);
  if (pages <= 1 && page === 1) return null;
  const [first = '', last = '', all = ''] = [
    (page - 1) * PAGE_SIZE + 1,
    Math.min(total, page * PAGE_SIZE),
    total,
  ].map((one) => f.num(String(one)));
  const linkTo = (target: number, text: string) => (
    <Link to="/projects" search={{ ...filters, page: target }} className="pick">
      {text}
    </Link>
  );
  return (
    <nav className="row between" aria-label={t('pages')}>
      <span className="muted">{page <= pages && t('shownOf', { first, last, all })}</span>
      <div className="row no-print">
        {page > 1 && linkTo(Math.min(pages, page - 1), t('previousPage'))}
        {page < pages && linkTo(page + 1, t('nextPage'))}
      </div>
    </nav>
  );
}
