// The obstacles of one project, without a frame: the page puts it into a card or one half of it.
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { CAUSE_NAMES, contract, type Obstacle } from '../../../features/obstacles/contract.ts';
import { Dialog } from '../../components/dialog.tsx';
import { Ill } from '../../components/num.tsx';
import { Await } from '../../components/states.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import { ObstacleActions } from './obstacle-actions.tsx';
import { ObstacleDue } from './obstacle-due.tsx';
import { RaiseForm } from './obstacle-forms.tsx';
import { words } from './words.ts';

export function ProjectObstacles({ projectId }: { projectId: string }) {
  const t = useWords(words);
  const query = useRead(contract.listObstacles, { projectId, standing: 'all' });
  const [isRaising, setIsRaising] = useState(false);
  return (
    <section className="stack tight" aria-label={t('title')}>
      <Await query={query}>
        {({ obstacles, mayRaise }) => {
          const open = obstacles.filter(({ state }) => state !== 'resolved');
          return (
            <>
              {open.length === 0 && <h2>{t('title')}</h2>}
              {open.length === 0 && <p className="muted">{t('none')}</p>}
              {open.map((one) => (
                <OpenObstacle key={one.id} obstacle={one} mayChange={mayRaise} />
              ))}
              <Resolved obstacles={obstacles.filter(({ state }) => state === 'resolved')} />
              {mayRaise && (
                <div className="no-print">
                  <button type="button" className="linkish" onClick={() => setIsRaising(true)}>
                    {t('raise')}
                  </button>
                </div>
              )}
            </>
          );
        }}
      </Await>
      <Dialog opened={isRaising} onClose={() => setIsRaising(false)} title={t('raise')}>
        <RaiseForm projectId={projectId} onDone={() => setIsRaising(false)} />
      </Dialog>
    </section>
  );
}

function OpenObstacle({ obstacle, mayChange }: { obstacle: Obstacle; mayChange: boolean }) {
  const t = useWords(words);
  const f = useFormat();
  const { task } = obstacle;
  return (
    <div className="stack tight">
      <h2>{t('titleOf', { cause: CAUSE_NAMES[obstacle.cause][f.lang].toLowerCase() })}</h2>
      <div>
        <div>
          {obstacle.text} {obstacle.illustrative && <Ill />}
        </div>
        <div className="small muted">
          {t('since', { day: f.day(obstacle.sinceOn) })} ·{' '}
          {task && (
            <Link to="/tasks/$id" params={{ id: task.id }}>
              {t('removes', { unit: task.unit.name })}
            </Link>
          )}{' '}
          <ObstacleDue obstacle={obstacle} />
        </div>
      </div>
      {mayChange && <ObstacleActions obstacle={obstacle} />}
    </div>
  );
}

function Resolved({ obstacles }: { obstacles: Obstacle[] }) {
  const t = useWords(words);
  const f = useFormat();
  if (obstacles.length === 0) return null;
  return (
    <details>
      <summary className="small muted">{t('resolved', { count: obstacles.length })}</summary>
      <ul className="plain lines">
        {obstacles.map(({ id, cause, text, resolvedOn, result }) => (
          <li key={id}>
            <div>
              {CAUSE_NAMES[cause][f.lang]}: {text}
              <div className="small muted">
                {resolvedOn && t('resolvedOn', { day: f.day(resolvedOn) })}
                {result && ` · ${result}`}
              </div>
            </div>
          </li>
        ))}
      </ul>
    </details>
  );
}
