// One project from decision to settlement.
import './projects.css';
import { Button } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { contract, type Milestone, type Project } from '../../../features/projects/contract.ts';
import { formatBillions } from '../../../kernel/money.ts';
import { Dialog } from '../../components/dialog.tsx';
import { Ill } from '../../components/num.tsx';
import { PageHead } from '../../components/page-head.tsx';
import { Await } from '../../components/states.tsx';
import { useLang, useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { useRead } from '../../use-endpoint.ts';
import { words as shared } from '../../words.ts';
import { ProjectCapitalCard } from '../capital-plans/project-capital-card.tsx';
import { ProjectCapitalChanges } from '../capital-plans/project-capital-changes.tsx';
import { ProjectObstacles } from '../obstacles/project-obstacles.tsx';
import { AssignButton } from '../tasks/assign-button.tsx';
import { LinkedTasks } from '../tasks/linked-tasks.tsx';
import { ChangesCard } from './changes-card.tsx';
import { DecisionsCard } from './decisions-card.tsx';
import { FactsCard } from './facts-card.tsx';
import { MilestoneForm } from './milestone-form.tsx';
import { MilestoneLine } from './milestone-line.tsx';
import { NextDecisionPart } from './next-decision.tsx';
import { ProjectFindings } from './project-findings.tsx';
import { ProjectForm } from './project-form.tsx';
import { projectRoute } from './routes.tsx';
import { SiteCard } from './site-card.tsx';
import { StandingTag } from './standing-tag.tsx';
import { words } from './words.ts';

export function ProjectPage() {
  const { id } = projectRoute.useParams();
  const query = useRead(contract.getProject, { id });
  return <Await query={query}>{(project) => <Page key={project.id} project={project} />}</Await>;
}

type Props = { project: Project };

function Page({ project }: Props) {
  const { id, name } = project;
  const [reported, setReported] = useState<Milestone | null>(null);
  const onReport = project.mayReport ? setReported : null;
  return (
    <div className="project-page">
      <Head project={project} onReport={onReport} />
      <div className="stack">
        <ProjectFindings project={project} />
        <div className="card">
          <MilestoneLine milestones={project.milestones} onReport={onReport} />
          <div className="project-why">
            <ProjectObstacles projectId={id} />
            <NextDecisionPart project={project} />
          </div>
        </div>
        <ProjectCapitalCard projectId={id} />
        <div className="project-columns">
          <div className="stack">
            <LinkedTasks
              of={{ projectId: id }}
              actions={<AssignButton link={{ kind: 'project', id, name }} />}
            />
            <DecisionsCard project={project} />
            <SiteCard project={project} />
          </div>
          <div className="stack">
            <ChangesCard changes={project.changes} />
            <ProjectCapitalChanges projectId={id} />
          </div>
        </div>
        <FactsCard project={project} />
      </div>
      <Dialog opened={reported !== null} onClose={() => setReported(null)} title={reported?.name ?? ''}>
        {reported && (
          <MilestoneForm project={project} milestone={reported} onDone={() => setReported(null)} />
        )}
      </Dialog>
    </div>
  );
}

function Head({ project, onReport }: Props & { onReport: ((milestone: Milestone) => void) | null }) {
  const t = useWords(words);
  const s = useWords(shared);
  const lang = useLang();
  const manages = useMay()('projects.manage');
  const [editing, setEditing] = useState(false);
  const { group, totalCost, place, investor } = project;
  const next = project.milestones.find(({ actualOn }) => !actualOn);
  const summary = [
    t(project.status),
    group && t(`group_${group}`),
    totalCost && t('billions', { amount: formatBillions(totalCost, lang) }),
    place,
    investor && t('investedBy', { investor }),
  ];
  return (
    <>
      <PageHead
        way={
          <>
            <Link to="/projects">{t('title')}</Link>
            {project.kind === 'key_work' && ' / '}
            {project.kind === 'key_work' && <Link to="/investment/key-projects">{t('key_work')}</Link>}
          </>
        }
        title={project.name}
        under={
          <>
            <StandingTag of={project} /> {summary.filter(Boolean).join(' · ')}{' '}
            {project.illustrative && <Ill />}
          </>
        }
        actions={
          <>
            {manages && (
              <Button variant="default" onClick={() => setEditing(true)}>
                {s('edit')}
              </Button>
            )}
            {onReport && next && <Button onClick={() => onReport(next)}>{t('updateProgress')}</Button>}
          </>
        }
      />
      <Dialog opened={editing} onClose={() => setEditing(false)} title={t('change')} size={680}>
        <ProjectForm project={project} onDone={() => setEditing(false)} />
      </Dialog>
    </>
  );
}
