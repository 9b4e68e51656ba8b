// The answer first: how many are late, what waits for a decision, and where the projects are.
import { Link } from '@tanstack/react-router';
import { useMemo } from 'react';
import type { contract } from '../../../features/key-projects/contract.ts';
import { PROJECT_STANDINGS } from '../../../features/projects/contract.ts';
import type { ResponseOf } from '../../../kernel/endpoint.ts';
import { formatBillions } from '../../../kernel/money.ts';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { isLocated } from '../projects/map/geometry.ts';
import { ProjectMap } from '../projects/map/project-map.tsx';
import { DecisionDue } from '../projects/next-decision.tsx';
import { words as projectWords } from '../projects/words.ts';
import { words } from './words.ts';

type List = ResponseOf<typeof contract.listKeyProjects>;
type Marked = List['projects'][number] & { mark: number };

export function KeySummary({ list }: { list: List }) {
  const marked = useMemo(() => list.projects.map((project, at) => ({ ...project, mark: at + 1 })), [list]);
  return (
    <section className="card pad key-summary">
      <Headline list={list} />
      <Standings projects={marked} />
      <Awaited projects={marked} />

      {marked.some(isLocated) && <ProjectMap projects={marked} />}
    </section>
  );
}

function Headline({ list: { projects, total, year } }: { list: List }) {
  const t = useWords(words);
  const f = useFormat();
  const behind = projects.filter(({ standing }) => standing === 'behind').length;
  const waiting = projects.filter(({ nextDecision }) => nextDecision).length;
  const slow = projects.filter(({ money }) => money && money.pace !== 'on_track').length;
  const [cost = '', plan = '', paid = ''] = [total.cost, total.plan, total.paid].map((amount) =>
    formatBillions(amount, f.lang),
  );
  return (
    <div>
      <h2 className="money-lead">
        {behind > 0 ? (
          <span className="project-urgent">{t('behind', { behind, total: projects.length })}</span>
        ) : (
          t('noneBehind', { total: projects.length })
        )}
        {waiting > 0 && ', '}
        <span className="nowrap">{waiting > 0 && t('waiting', { waiting })}.</span>
      </h2>
      <div className="muted">
        {total.cost !== '0' && t('totalCost', { cost })}{' '}
        {total.percent === null
          ? t('noPlan', { year })
          : t('totalPaid', { year, paid, plan, percent: f.pct(total.percent, { decimals: 1 }) })}{' '}
        {slow > 0 && t('slowPaying', { slow })}
      </div>
    </div>
  );
}

function Standings({ projects }: { projects: readonly Marked[] }) {
  const p = useWords(projectWords);
  const byStanding = Map.groupBy(projects, ({ standing }) => standing);
  return (
    <ul className="plain key-standings">
      {PROJECT_STANDINGS.filter((standing) => byStanding.has(standing)).map((standing) => (
        <li key={standing}>
          <div>
            {byStanding.get(standing)?.map(({ id, mark, name }) => (
              <a
                key={id}
                href={`#key-${mark}`}
                className={`project-mark is-${standing}`}
                title={name}
                aria-label={`${mark}. ${name}`}
              >
                {mark}
              </a>
            ))}
          </div>
          <span className="small muted">
            {p(`standing_${standing}`)}: {byStanding.get(standing)?.length}
          </span>
        </li>
      ))}
    </ul>
  );
}

function Awaited({ projects }: { projects: readonly Marked[] }) {
  const t = useWords(words);
  const awaited = projects
    .flatMap(({ id, name, nextDecision: next }) => (next ? [{ id, name, next }] : []))
    .sort((a, b) => (a.next.dueOn ?? '9999').localeCompare(b.next.dueOn ?? '9999'));
  if (awaited.length === 0) return null;
  return (
    <div className="no-print">
      <h3>{t('dueFirst')}</h3>
      <ul className="plain lines">
        {awaited.slice(0, 3).map(({ id, name, next }) => (
          <li key={id}>
            <div>
              <Link to="/projects/$id" params={{ id }}>
                {name}: {next.subject}
              </Link>
              <div className="small muted">
                <DecisionDue next={next} />
              </div>
            </div>
          </li>
        ))}
      </ul>
    </div>
  );
}
