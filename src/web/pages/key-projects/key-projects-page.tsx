// All key projects on one page, for leaders.
import '../projects/projects.css';
import './key-projects.css';
import { Button } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { contract } from '../../../features/key-projects/contract.ts';
import { Ill } from '../../components/num.tsx';
import { PageHead } from '../../components/page-head.tsx';
import { Await, Empty } from '../../components/states.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import { useChosenYear, useOverview } from '../../use-overview.ts';
import { InvestmentTabs } from '../investment/investment-tabs.tsx';
import { KeyProjectCard } from './key-project-card.tsx';
import { KeySummary } from './key-summary.tsx';
import { words } from './words.ts';

export function KeyProjectsPage() {
  const t = useWords(words);
  const f = useFormat();
  const overview = useOverview();
  const year =
    useChosenYear() ?? overview.data?.year ?? (overview.isError ? new Date().getFullYear() : undefined);
  const query = useRead(
    contract.listKeyProjects,
    { year: year ?? 0 },
    { enabled: year !== undefined, keep: true },
  );
  const { data } = query;
  const under = data && (
    <>
      {data.cutOffOn
        ? t('underPaid', { year: data.year, day: f.day(data.cutOffOn) })
        : t('underUnpaid', { year: data.year })}{' '}
      {data.projects.some(({ illustrative }) => illustrative) && <Ill />}
    </>
  );
  const empty = (
    <Empty title={t('none')} actions={<Link to="/projects">{t('toAll')}</Link>}>
      {t('noneWhy')}
    </Empty>
  );
  return (
    <div className="key-projects">
      <PageHead
        title={t('title')}
        under={under}
        actions={
          <Button variant="default" className="wide" onClick={() => window.print()}>
            {t('print')}
          </Button>
        }
      />
      <InvestmentTabs />
      <Await query={query} isEmpty={({ projects }) => projects.length === 0} empty={empty}>
        {(list) => (
          <div className="stack">
            <KeySummary list={list} />
            {list.projects.map((project, at) => (
              <KeyProjectCard key={project.id} project={project} mark={at + 1} year={list.year} />
            ))}
          </div>
        )}
      </Await>
    </div>
  );
}
