// Tabs that link related pages.
import { Link, type LinkProps } from '@tanstack/react-router';

/** On a phone the tabs scroll sideways; the current one starts in view. */
const centreCurrent = (nav: HTMLElement | null): void => {
  const current = nav?.querySelector<HTMLElement>('[aria-current]');
  if (nav && current) nav.scrollLeft = current.offsetLeft - (nav.clientWidth - current.offsetWidth) / 2;
};

type Tab = { to: LinkProps['to']; text: string };

export function PageTabs({ label, tabs }: { label: string; tabs: readonly Tab[] }) {
  return (
    <nav ref={centreCurrent} className="page-tabs no-print" aria-label={label}>
      {tabs.map(({ to, text }) => (
        <Link
          key={to}
          to={to}
          className="pick"
          activeOptions={{ exact: true, includeSearch: false }}
          activeProps={{ 'aria-current': 'page', className: 'pick on' }}
        >
          {text}
        </Link>
      ))}
    </nav>
  );
}
