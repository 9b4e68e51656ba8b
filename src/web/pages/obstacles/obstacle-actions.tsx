import { useState } from 'react';
import type { Obstacle } from '../../../features/obstacles/contract.ts';
import { Dialog } from '../../components/dialog.tsx';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { AssignForm, EditForm, ResolveForm } from './obstacle-forms.tsx';
import { words } from './words.ts';

const ACTIONS = {
  assign: { Content: AssignForm, title: 'assign' },
  resolve: { Content: ResolveForm, title: 'resolveTitle' },
  edit: { Content: EditForm, title: 'editTitle' },
} as const;
type Action = keyof typeof ACTIONS;

/** For the office and the unit of the project. */
export function ObstacleActions({ obstacle }: { obstacle: Obstacle }) {
  const t = useWords(words);
  const isOffice = useMay()('investment.manage');
  const [opened, setOpened] = useState<Action | null>(null);
  const isRaised = obstacle.state === 'raised';
  const isOffered = { assign: isOffice && isRaised, resolve: isOffice || isRaised, edit: true };
  const action = opened && ACTIONS[opened];
  const close = () => setOpened(null);
  return (
    <div className="row small no-print">
      {(Object.keys(ACTIONS) as Action[])
        .filter((name) => isOffered[name])
        .map((name) => (
          <button key={name} type="button" className="linkish" onClick={() => setOpened(name)}>
            {t(name)}
            <span className="sr">: {obstacle.text}</span>
          </button>
        ))}
      <Dialog opened={action !== null} onClose={close} title={action ? t(action.title) : ''}>
        {action && <action.Content obstacle={obstacle} onDone={close} />}
      </Dialog>
    </div>
  );
}
