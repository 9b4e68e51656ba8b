// The projects visible to the person, late ones first.
import { Button } from '@mantine/core';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import {
  contract,
  type InvestmentGroup,
  type ProjectKind,
  type ProjectStanding,
  type ProjectStatus,
  WORKBOOK_MAX_BYTES,
} from '../../../features/projects/contract.ts';
import { addressOf } from '../../client.ts';
import { Dialog } from '../../components/dialog.tsx';
import { PageHead } from '../../components/page-head.tsx';
import { Await, Empty } from '../../components/states.tsx';
import { WorkbookMenu } from '../../components/workbook-menu.tsx';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { useRead, useWrite } from '../../use-endpoint.ts';
import { InvestmentTabs } from '../investment/investment-tabs.tsx';
import { ProjectCounts } from './project-counts.tsx';
import { ProjectFilters } from './project-filters.tsx';
import { ProjectForm } from './project-form.tsx';
import { PAGE_SIZE, ProjectPager } from './project-pager.tsx';
import { ProjectTable } from './project-table.tsx';
import { type ProjectSearch, projectsRoute } from './routes.tsx';
import { words } from './words.ts';

const filterOf = (search: ProjectSearch) => ({
  ...(search.q && { q: search.q }),
  ...(search.unit && { unitId: search.unit }),
  ...(search.kind && { kind: search.kind as ProjectKind }),
  ...(search.group && { group: search.group as InvestmentGroup }),
  ...(search.status && { status: search.status as ProjectStatus }),
  ...(search.standing && { standing: search.standing as ProjectStanding }),
});

export function ProjectsPage() {
  const t = useWords(words);
  const manages = useMay()('projects.manage');
  const search = projectsRoute.useSearch();
  const [adding, setAdding] = useState(false);
  const filter = filterOf(search);
  const offset = ((search.page ?? 1) - 1) * PAGE_SIZE;
  const query = useRead(contract.listProjects, { ...filter, limit: PAGE_SIZE, offset }, { keep: true });
  const importProjects = useWrite(contract.importProjects, { refreshes: ['/api/projects'] });
  const add = manages && <Button onClick={() => setAdding(true)}>{t('new')}</Button>;
  return (
    <>
      <PageHead
        title={t('title')}
        under={t('under')}
        actions={
          <>
            <WorkbookMenu
              exportFrom={addressOf(contract.exportProjects, filter)}
              {...(manages && {
                onImport: (file: File, reason: string) => importProjects.mutateAsync({ file, reason }),
              })}
              importWhy={t('importWhy')}
              reasonLabel={t('importReason')}
              maxBytes={WORKBOOK_MAX_BYTES}
            />
            {add}
          </>
        }
      />
      <InvestmentTabs />
      <ProjectFilters />
      <Await
        query={query}
        isEmpty={({ counts }) => counts.total === 0}
        empty={<NoProjects isFiltered={Object.keys(filter).length > 0} add={add} />}
      >
        {({ projects, counts, totalCost }) => (
          <div className="stack">
            <ProjectCounts counts={counts} totalCost={totalCost} />
            <ProjectTable projects={projects} />
            <ProjectPager total={counts.total} />
          </div>
        )}
      </Await>
      <Dialog opened={adding} onClose={() => setAdding(false)} title={t('new')} size={680}>
        <ProjectForm onDone={() => setAdding(false)} />
      </Dialog>
    </>
  );
}

function NoProjects({ isFiltered, add }: { isFiltered: boolean; add: React.ReactNode }) {
  const t = useWords(words);
  const navigate = useNavigate();
  return isFiltered ? (
    <Empty
      title={t('nothing')}
      actions={
        <Button variant="default" onClick={() => navigate({ to: '/projects', search: {} })}>
          {t('clear')}
        </Button>
      }
    >
      {t('nothingWhy')}
    </Empty>
  ) : (
    <Empty title={t('none')} actions={add}>
      {t(add ? 'noneWhy' : 'noneSeen')}
    </Empty>
  );
}
