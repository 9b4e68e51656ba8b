// One key project: photo, milestone, money, obstacle and next decision.
import { Link } from '@tanstack/react-router';
import type { KeyProject } from '../../../features/key-projects/contract.ts';
import { CAUSE_NAMES } from '../../../features/obstacles/contract.ts';
import { decimal, toDecimalString } from '../../../kernel/decimal.ts';
import { formatBillions } from '../../../kernel/money.ts';
import { MoneyBar } from '../../components/money-bar.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { ObstacleDue } from '../obstacles/obstacle-due.tsx';
import { MilestoneDays, stepClassOf } from '../projects/milestone-line.tsx';
import { DecisionDue } from '../projects/next-decision.tsx';
import { ProjectPicture } from '../projects/project-picture.tsx';
import { StandingTag } from '../projects/standing-tag.tsx';
import { words as projectWords } from '../projects/words.ts';
import { words } from './words.ts';

type Props = { project: KeyProject };

export function KeyProjectCard({ project, mark, year }: Props & { mark: number; year: number }) {
  const t = useWords(words);
  const p = useWords(projectWords);
  const f = useFormat();
  const { id, totalCost, overrun, nextDecision: next } = project;
  const summary = [
    project.status !== 'finished' && p(project.status),
    totalCost && p('billions', { amount: formatBillions(totalCost, f.lang) }),
    overrun?.percent &&
      decimal(overrun.percent).gt(0) &&
      t('overrun', { percent: f.pct(overrun.percent, { decimals: 1 }) }),
    project.ownerUnit.name,
  ];
  return (
    <article className="card key-project" id={`key-${mark}`}>
      <ProjectPicture project={project} />
      <header>
        <h2>
          <Link to="/projects/$id" params={{ id }}>
            {mark}. {project.name}
          </Link>
        </h2>
        <StandingTag of={project} />
        <div className="small muted">{summary.filter(Boolean).join(' · ')}</div>
      </header>
      <dl>
        <Part label={t('milestone')} none={t('noMilestones')}>
          {project.milestones.length > 0 && <Progress project={project} />}
        </Part>
        <Part label={t('money', { year })} none={t('noMoney')}>
          {(project.money || project.paidToDate !== '0') && <Money project={project} />}
        </Part>
        <Part label={t('obstacle')} none={t('noObstacle')}>
          {project.obstacles.length > 0 && <FirstObstacle project={project} />}
        </Part>
        <Part label={p('nextDecision')} none={t('noDecision')}>
          {next && (
            <>
              <div className="capital">{next.subject}</div>
              <div className="small muted">
                <DecisionDue next={next} />
              </div>
            </>
          )}
        </Part>
      </dl>
    </article>
  );
}

function Part({ label, none, children }: { label: string; none: string; children: React.ReactNode }) {
  return (
    <div className={children ? undefined : 'is-empty'}>
      <dt>{label}</dt>
      <dd>{children || none}</dd>
    </div>
  );
}

function Progress({ project: { milestones } }: Props) {
  const p = useWords(projectWords);
  const open = milestones.filter(({ actualOn }) => !actualOn);
  const shown = open.find(({ daysLate }) => daysLate > 0) ?? open[0] ?? milestones.at(-1);
  const count = { reached: milestones.length - open.length, all: milestones.length };
  return (
    <>
      <div className="milestone-dots" role="img" aria-label={p('reached', count)}>
        {milestones.map((one) => (
          <i key={one.id} className={stepClassOf(one, milestones)} title={one.name} />
        ))}
      </div>
      {shown && (
        <div className={stepClassOf(shown, milestones)}>
          {shown.name}
          <MilestoneDays milestone={shown} />
        </div>
      )}
    </>
  );
}

function Money({ project: { money, paidToDate } }: Props) {
  const t = useWords(words);
  const f = useFormat();
  const billions = (amount: string) => formatBillions(amount, f.lang);
  const percent = money?.planRate.percent;
  const carried = money?.carriedOver;
  return (
    <>
      {money && percent ? (
        <>
          <MoneyBar
            scale={money.plan}
            paid={money.paid}
            planned={toDecimalString(decimal(money.plan).minus(money.paid))}
          />
          <div>
            <b>{f.pct(percent, { decimals: 1 })}</b> · {billions(money.paid)}/{billions(money.plan)}
          </div>
          {money.pace !== 'on_track' && money.expectedPercent && (
            <div className="small project-urgent">
              {t('slow', { percent: f.pct(money.expectedPercent, { decimals: 0 }) })}
            </div>
          )}
        </>
      ) : (
        <div className="muted">{t('noMoney')}</div>
      )}
      {carried && (
        <div className="small muted">
          {t('carried', { paid: billions(carried.paid), plan: billions(carried.plan) })}
        </div>
      )}
      <div className="small muted">{t('paidToDate', { paid: billions(paidToDate) })}</div>
    </>
  );
}

function FirstObstacle({ project }: Props) {
  const t = useWords(words);
  const f = useFormat();
  const [first, ...others] = project.obstacles;
  if (!first) return null;
  return (
    <>
      <div>
        <b>{CAUSE_NAMES[first.cause][f.lang]}:</b> {first.text}
      </div>
      <div className="small muted">
        {first.task && `${first.task.unit.name} `}
        <ObstacleDue obstacle={first} />
      </div>
      {others.length > 0 && (
        <Link className="small" to="/projects/$id" params={{ id: project.id }}>
          {t('moreObstacles', { more: others.length })}
        </Link>
      )}
    </>
  );
}
