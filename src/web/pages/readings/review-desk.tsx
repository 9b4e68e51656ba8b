// The review page: the text on the left, the facts on the right; all actions by keyboard or mouse.
import { Button } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { useMemo, useState } from 'react';
import type { ReviewFact, Span } from '../../../features/readings/contract.ts';
import {
  factOfSelection,
  findNeighbour,
  stateOf,
  withWordsBefore,
} from '../../../features/readings/rules.ts';
import { Dialog } from '../../components/dialog.tsx';
import { LinkButton } from '../../components/link-button.tsx';
import { toast } from '../../components/undo-toast.tsx';
import { useWords } from '../../i18n.ts';
import { EditDialog } from './edit-dialog.tsx';
import { FactsPane } from './facts-pane.tsx';
import { KeysDialog } from './keys-dialog.tsx';
import { LinkDialog } from './link-dialog.tsx';
import { readingRoute } from './routes.tsx';
import { SaveForm } from './save-dialog.tsx';
import { SaveMark } from './save-mark.tsx';
import { ScanPane } from './scan-pane.tsx';
import { tallyOf } from './tally.ts';
import { TextPane } from './text-pane.tsx';
import { type FactActions, newFactId, type OpenDialog, useFactActions } from './use-fact-actions.ts';
import { useFactSelection } from './use-fact-selection.ts';
import { type Names, useNames } from './use-names.ts';
import { type Reading, useReview } from './use-review.ts';
import { words } from './words.ts';

const placeOf = (fact: ReviewFact | null) => (fact?.kind === 'measure' && fact.place) || null;

export function ReviewDesk({ reading }: { reading: Reading }) {
  const t = useWords(words);
  const work = useReview(reading);
  const { review, saved, flush } = work;
  const names = useNames(reading, review);
  const { fact: firstId, tab: firstTab, from } = readingRoute.useSearch();
  const selection = useFactSelection(review, firstId, firstTab);
  const [open, setOpen] = useState<OpenDialog>(null);
  const actions = useFactActions({ reading, work, names: names.names, selection, onOpen: setOpen });
  const tally = useMemo(() => tallyOf(review, reading, names.names), [review, reading, names.names]);
  const close = () => setOpen(null);

  const addFact = (span: Span) => {
    const { facts } = selection;
    const fact = factOfSelection(reading.text, span, {
      id: newFactId(),
      period: reading.header.period,
      facts,
    });
    if (!fact) return;
    // The user may have claimed the figures of this place for the body.
    const beside = findNeighbour(reading.text, fact, facts)?.fact;
    const unitId = beside && placeOf(beside) === fact.place ? stateOf(review, beside.id).unitId : null;
    setOpen({ what: 'add', fact, unitId });
  };
  const showAdded = (id: string) => {
    if (selection.tab !== 'unread') selection.goTab('measures', id);
    toast(t('factAdded'));
  };
  const text = (
    <TextPane
      text={reading.text}
      facts={selection.facts}
      unread={selection.unread}
      review={review}
      selected={selection.selected}
      onSelect={selection.showFact}
      onAdd={addFact}
    />
  );
  return (
    <div className="review">
      <div className="review-bar">
        <h1>
          <span className="way">
            <Link to="/readings">{t('crumb')}</Link> /{' '}
          </span>
          {reading.fileName}
        </h1>
        <SaveMark saved={saved} />
        <LinkButton variant="default" to={from === 'year' ? '/readings/year' : '/readings'}>
          {t(from === 'year' ? 'backToYear' : 'later')}
        </LinkButton>
        <Button onClick={() => setOpen({ what: 'save' })}>{t('take', { count: tally.included })}</Button>
      </div>
      <div className="review-split">
        {reading.scanned ? (
          <ScanPane
            readingId={reading.id}
            scanned={reading.scanned}
            facts={selection.facts}
            review={review}
            selected={selection.selected}
            onSelect={selection.showFact}
          >
            {text}
          </ScanPane>
        ) : (
          text
        )}
        <FactsPane
          reading={reading}
          review={review}
          names={names.names}
          tab={selection.tab}
          shown={selection.shown}
          unread={selection.unread}
          selected={selection.selected}
          onTab={selection.goTab}
          onSelect={selection.select}
          onShow={selection.showFact}
          onAction={actions.onAction}
          onChoose={actions.onChoose}
          onAnswer={(id, answer) => actions.put({ [id]: { status: 'open', answer } })}
          onAdd={(passage) => addFact(withWordsBefore(reading.text, passage))}
          onKeys={() => setOpen({ what: 'keys' })}
        />
      </div>
      <FactDialogs
        reading={reading}
        open={open}
        onClose={close}
        onAdded={showAdded}
        actions={actions}
        names={names}
      />
      <KeysDialog opened={open?.what === 'keys'} onClose={close} />
      <Dialog opened={open?.what === 'save'} onClose={close} title={t('saveTitle')} size={680}>
        <SaveForm reading={reading} review={review} tally={tally} onClose={close} flush={flush} />
      </Dialog>
    </div>
  );
}

type DialogsProps = {
  reading: Reading;
  open: OpenDialog;
  onClose: () => void;
  onAdded: (id: string) => void;
  actions: FactActions;
  names: Names;
};

/** Adding or correcting a fact, and selecting its indicator. */
function FactDialogs({ reading, open, onClose, onAdded, actions, names }: DialogsProps) {
  const edited = open?.what === 'edit' || open?.what === 'add' ? open.fact : null;
  const linked = open?.what === 'link' && open.fact.kind === 'measure' ? open.fact : null;
  return (
    <>
      <EditDialog
        reading={reading}
        fact={edited}
        isNew={open?.what === 'add'}
        registered={edited?.kind === 'document' ? (reading.registered[edited.symbol] ?? []) : []}
        onClose={onClose}
        onSave={(fact, documentId) => {
          actions.setState(fact.id, {
            fact,
            status: 'accepted',
            ...(open?.what === 'add' && { unitId: open.unitId }),
            ...(placeOf(fact) !== placeOf(edited) && { unitId: null }),
            ...(documentId && { link: { to: 'document', documentId } }),
          });
          if (open?.what === 'add') onAdded(fact.id);
          onClose();
        }}
      />
      <LinkDialog
        readingId={reading.id}
        fact={linked}
        onClose={onClose}
        onLink={(link, name) => {
          if (linked) actions.setState(linked.id, { link });
          if (link.to === 'indicator') names.remember(link.indicatorId, name);
          onClose();
        }}
      />
    </>
  );
}
