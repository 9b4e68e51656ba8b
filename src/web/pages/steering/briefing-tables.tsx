// The tables that a meeting goes through: slow projects, obstacles and proposed moves of capital.
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { SOURCE_NAMES } from '../../../features/capital-plans/contract.ts';
import { CAUSE_NAMES, type Obstacle } from '../../../features/obstacles/contract.ts';
import type { Briefing, SlowProject } from '../../../features/steering/contract.ts';
import { decimal } from '../../../kernel/decimal.ts';
import { formatBillions, sumAmounts } from '../../../kernel/money.ts';
import { DataTable } from '../../components/data-table.tsx';
import { MoneyBar } from '../../components/money-bar.tsx';
import { useFormat } from '../../format.ts';
import { useLang, useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { ObstacleActions } from '../obstacles/obstacle-actions.tsx';
import { ObstacleDue } from '../obstacles/obstacle-due.tsx';
import { words } from './words.ts';

const SHOWN_AT_FIRST = 15;

function Title({
  text,
  note,
  children,
}: {
  text: string;
  note?: string | false;
  children?: React.ReactNode;
}) {
  return (
    <div className="steering-title">
      <h2>{text}</h2>
      {note && <span className="small muted">{note}</span>}
      {children}
    </div>
  );
}

/** A member from one unit sees all projects here, but may not open those of other units. */
function ProjectName({ id, name }: { id: string; name: string }) {
  return useMay()('late.read') ? (
    <Link to="/projects/$id" params={{ id }}>
      {name}
    </Link>
  ) : (
    name
  );
}

function PaidOfPlan({ project: { paid, plan, percent, expectedPercent } }: { project: SlowProject }) {
  const t = useWords(words);
  const f = useFormat();
  const pct = (value: string | null) => f.pct(value ?? '0', { decimals: 1 });
  return (
    <>
      <MoneyBar
        scale={plan}
        paid={paid}
        open={decimal(plan).minus(paid).toFixed()}
        mark={decimal(plan)
          .times(expectedPercent ?? 0)
          .div(100)
          .toFixed()}
      />
      <span className="small">
        {formatBillions(paid, f.lang)} / {formatBillions(plan, f.lang)}
        <span className="muted">
          {' · '}
          {pct(percent)}, {t('expected', { percent: pct(expectedPercent) })}
        </span>
      </span>
    </>
  );
}

export function SlowProjects({ briefing: { slow, slowCount, projectCount } }: { briefing: Briefing }) {
  const t = useWords(words);
  const f = useFormat();
  const [limit, setLimit] = useState(SHOWN_AT_FIRST);
  const shown = slow.slice(0, limit);
  if (slow.length === 0) return <Title text={t('noSlow')} />;
  const title = t('slow', { slow: slowCount, all: projectCount });
  return (
    <>
      <Title text={title} note={slowCount > shown.length && t('slowest', { count: shown.length })}>
        {slow.length > limit && (
          <button type="button" className="linkish no-print" onClick={() => setLimit(slow.length)}>
            {t('showAll', { count: slow.length })}
          </button>
        )}
      </Title>
      <DataTable
        caption={title}
        className="steering-slow"
        rows={shown}
        rowKey={({ id }) => id}
        groupOf={({ pace }) => t(pace === 'critical' ? 'critical' : 'warning')}
        columns={[
          {
            key: 'project',
            head: t('project'),
            lead: true,
            cell: (one) => (
              <>
                <ProjectName {...one} />
                <div className="small muted">{one.unit.name}</div>
              </>
            ),
          },
          { key: 'paid', head: t('paidOfPlan'), cell: (one) => <PaidOfPlan project={one} /> },
          {
            key: 'behind',
            head: t('behind'),
            numeric: true,
            cell: (one) => t('points', { points: f.num(one.pointsBehind ?? '0', { decimals: 1 }) }),
          },
        ]}
      />
    </>
  );
}

/** Overdue ones, the longest first; then those that nobody removes; then the rest, which come by due day. */
const urgencyOf = ({ task, state }: Obstacle): number =>
  state === 'raised' ? 0.5 : (task?.daysOverdue ?? 0);

export function ObstaclesByUnit({ obstacles, mayChange }: { obstacles: Obstacle[]; mayChange: boolean }) {
  const t = useWords(words);
  const lang = useLang();
  if (obstacles.length === 0) return <Title text={t('noObstacles')} />;
  const title = t('obstacles', { count: obstacles.length });
  return (
    <>
      <Title text={title} note={t('obstaclesWhy')} />
      <DataTable
        caption={title}
        className="steering-obstacles"
        rows={obstacles.toSorted((a, b) => urgencyOf(b) - urgencyOf(a))}
        rowKey={({ id }) => id}
        groupOf={({ task, state }) => task?.unit.name ?? t(state === 'raised' ? 'unassigned' : 'restricted')}
        columns={[
          { key: 'project', head: t('project'), lead: true, cell: (one) => <ProjectName {...one.project} /> },
          {
            key: 'text',
            head: t('obstacle'),
            cell: ({ cause, text }) => (
              <>
                {CAUSE_NAMES[cause][lang]}
                <div className="small muted steering-text">{text}</div>
              </>
            ),
          },
          { key: 'due', head: t('due'), cell: (one) => one.task && <ObstacleDue obstacle={one} /> },
          mayChange && {
            key: 'actions',
            head: t('actions'),
            cell: (one) => <ObstacleActions obstacle={one} />,
          },
        ]}
      />
    </>
  );
}

export function Moves({ moves }: Pick<Briefing, 'moves'>) {
  const t = useWords(words);
  const lang = useLang();
  if (moves.length === 0) return null;
  const title = t('moves', { amount: formatBillions(sumAmounts(moves.map(({ amount }) => amount)), lang) });
  return (
    <>
      <Title text={title} note={t('movesWhy')} />
      <DataTable
        caption={title}
        className="steering-list"
        rows={moves}
        rowKey={(move) => String(moves.indexOf(move))}
        columns={[
          { key: 'from', head: t('from'), lead: true, cell: ({ from }) => <ProjectName {...from} /> },
          {
            key: 'amount',
            head: t('amount'),
            numeric: true,
            cell: ({ amount }) => formatBillions(amount, lang),
          },
          { key: 'to', head: t('to'), cell: ({ to }) => <ProjectName {...to} /> },
          { key: 'source', head: t('source'), cell: ({ source }) => SOURCE_NAMES[source][lang] },
        ]}
      />
    </>
  );
}
