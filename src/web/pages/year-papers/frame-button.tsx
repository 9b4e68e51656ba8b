// Shows how a document was read, and opens the dialog that corrects it.
import { Select } from '@mantine/core';
import { useState } from 'react';
import { contract, type Frame } from '../../../features/readings/contract.ts';
import type { YearPaper, YearPapers } from '../../../features/year-papers/contract.ts';
import { Dialog } from '../../components/dialog.tsx';
import { Await } from '../../components/states.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import { FrameForm } from './frame-form.tsx';
import { words } from './frame-words.ts';

const useFrameText = () => {
  const t = useWords(words);
  const f = useFormat();
  return ({ isPlan, period, place }: Frame): string =>
    `${t(isPlan ? 'plan' : 'result')} ${period ? f.period(period) : t('noYear')}${place ? ` · ${place}` : ''}`;
};

type Props = { paper: YearPaper; data: YearPapers };

export function FrameButton({ paper, data }: Props) {
  const t = useWords(words);
  const frameText = useFrameText();
  const [isOpen, setIsOpen] = useState(false);
  const close = () => setIsOpen(false);
  if (!paper.frame) return null;
  // Of a partly saved document, the frame and the dialog cover only the remaining figures.
  const frame = paper.documentId ? t('remaining', { frame: frameText(paper.frame) }) : frameText(paper.frame);
  return (
    <>
      {paper.savedFrame && (
        <span className="small muted frame">{t('savedPart', { frame: frameText(paper.savedFrame) })}</span>
      )}
      <button
        type="button"
        className="linkish small frame"
        aria-label={t('open', { frame, paper: paper.title })}
        onClick={() => setIsOpen(true)}
      >
        {frame}
      </button>
      <Dialog opened={isOpen} onClose={close} title={t('title')} size={660}>
        {isOpen && <Groups paper={paper} data={data} onDone={close} />}
      </Dialog>
    </>
  );
}

function Groups({ paper, data, onDone }: Props & { onDone: () => void }) {
  const t = useWords(words);
  const frameText = useFrameText();
  const [at, setAt] = useState(0);
  const query = useRead(contract.listReadingFrames, { id: paper.readingId });
  return (
    <Await query={query}>
      {({ groups, revision }) => {
        const group = groups[at] ?? groups[0];
        if (!group) return <p className="muted">{t('none')}</p>;
        return (
          <div className="stack tight">
            <p className="muted">{paper.title}</p>
            <Select
              label={t('group')}
              allowDeselect={false}
              data={groups.map((one, i) => ({
                value: String(i),
                label: t('groupOf', { frame: frameText(one), count: one.figures.length }),
              }))}
              value={String(groups.indexOf(group))}
              onChange={(next) => setAt(Number(next))}
            />
            <FrameForm
              key={`${revision} ${at}`}
              reading={{ id: paper.readingId, expectedRevision: revision }}
              group={group}
              alike={groups.filter(
                (one) => one !== group && one.period === group.period && one.isPlan === group.isPlan,
              )}
              data={data}
              onDone={onDone}
            />
          </div>
        );
      }}
    </Await>
  );
}
