// One announcement: writing it, what its figures say today, the paper, publishing and correcting.
import { Link } from '@tanstack/react-router';
import type { Editor } from '@tiptap/core';
import { useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import { type Announcement, contract } from '../../../features/announcements/contract.ts';
import { addressOf } from '../../client.ts';
import { LongTextField, TextField } from '../../components/fields.tsx';
import { PageHead } from '../../components/page-head.tsx';
import { Await } from '../../components/states.tsx';
import { useWords } from '../../i18n.ts';
import { useMay, useMe } from '../../session.ts';
import { useRead } from '../../use-endpoint.ts';
import { ApprovalActions, ApprovalNote } from '../approvals/approval-step.tsx';
import { OverlookedNote } from '../year-papers/overlooked-note.tsx';
import { UnsavedNote } from '../year-papers/unsaved-note.tsx';
import { StateTag } from './announcements-page.tsx';
import { ChangesCard } from './changes-card.tsx';
import { ConflictDialog } from './conflict-dialog.tsx';
import { DeleteDraft } from './delete-draft.tsx';
import { DraftHistory } from './draft-history.tsx';
import { DraftUpdates } from './draft-updates.tsx';
import { FactPicker } from './fact-picker.tsx';
import { type Hindrance, showHindrance } from './hindrances.tsx';
import { LeftOutCard } from './left-out-card.tsx';
import { NextYearNote } from './next-year-note.tsx';
import { PaperCard } from './paper-card.tsx';
import { PhotoCard } from './photo-card.tsx';
import { PublishDialog } from './publish-dialog.tsx';
import { RemarkPicker } from './remark-picker.tsx';
import { ResultPicker } from './result-picker.tsx';
import { announcementRoute } from './routes.tsx';
import { SaveLine } from './save-line.tsx';
import { SavedTextLink } from './saved-text-link.tsx';
import { TextEditor } from './text-editor.tsx';
import type { Picker } from './toolbar.tsx';
import { TypedNumbersDialog } from './typed-numbers.tsx';
import { useWorkingCopy, type WorkingCopy } from './use-working-copy.ts';
import { VersionsCard } from './versions-card.tsx';
import { words } from './words.ts';

export function AnnouncementPage() {
  const { id } = announcementRoute.useParams();
  const query = useRead(contract.getAnnouncement, { id });
  return <Await query={query}>{(data) => <Page key={id} loaded={data} />}</Await>;
}

function Page({ loaded }: { loaded: Announcement }) {
  const may = useMay();
  const me = useMe();
  const work = useWorkingCopy(loaded);
  const { copy, server } = work;
  const [editor, setEditor] = useState<Editor | null>(null);
  const [open, setOpen] = useState<Picker | 'typed' | 'publish' | null>(null);
  const close = () => setOpen(null);
  const show = (hindrance: Hindrance) => {
    // An open dialog would take the focus back.
    flushSync(close);
    showHindrance(editor, hindrance);
  };
  const mayWrite = may('announcements.write');
  return (
    <>
      <Head work={work} onPublish={() => setOpen('publish')} />
      <ApprovalNote kind="announcement" recordId={server.id} />
      <UnsavedNote period={server.snapshot.period} />
      {server.hasUnpublished && <OverlookedNote period={server.snapshot.period} />}
      {mayWrite && <DraftUpdates work={work} />}
      {mayWrite && server.hasUnpublished && <NextYearNote work={work} />}
      <div className="main-aside">
        <Texts work={work} mayWrite={mayWrite} onReady={setEditor} onOpen={setOpen} />
        <div className="stack">
          <ChangesCard work={work} mayWrite={mayWrite} onReview={() => setOpen('typed')} onShow={show} />
          <LeftOutCard work={work} mayWrite={mayWrite} />
          {mayWrite && <PhotoCard work={work} editor={editor} />}
          <PaperCard work={work} mayWrite={mayWrite} />
          <VersionsCard announcement={server} bodySlug={me.body.slug} />
          {mayWrite && server.status === 'draft' && <DeleteDraft id={server.id} />}
        </div>
      </div>
      <FactPicker
        announcementId={server.id}
        opened={open === 'facts'}
        onClose={close}
        onPick={(fact) => {
          close();
          editor
            ?.chain()
            .focus()
            .insertContent([
              { type: 'fact', attrs: { factId: fact.id, text: fact.text.vi } },
              { type: 'text', text: ' ' },
            ])
            .run();
        }}
      />
      <ResultPicker
        announcementId={server.id}
        content={copy.content}
        opened={open === 'results'}
        onClose={close}
        onChange={work.replaceContent}
      />
      <RemarkPicker work={work} opened={open === 'remarks'} onClose={close} />
      <TypedNumbersDialog work={work} mayWrite={mayWrite} opened={open === 'typed'} onClose={close} />
      <PublishDialog
        work={work}
        opened={open === 'publish'}
        onClose={close}
        onReview={() => setOpen('typed')}
        onShow={show}
      />
      {work.theirs && <ConflictDialog mine={copy} theirs={work.theirs} onSettle={work.settle} />}
    </>
  );
}

function Head({ work, onPublish }: { work: WorkingCopy; onPublish: () => void }) {
  const { copy, server } = work;
  const t = useWords(words);
  const may = useMay();
  return (
    <PageHead
      way={<Link to="/announcements">{t('title')}</Link>}
      title={copy.title || t('title')}
      under={
        <div className="draft-state">
          <span>
            <StateTag head={server} />
            {server.conference && (
              <>
                {' · '}
                <Link to="/conferences/$id" params={{ id: server.conference.id }}>
                  {server.conference.title}
                </Link>
              </>
            )}
          </span>
          {may('announcements.write') && <DraftHistory work={work} />}
          <SaveLine work={work} />
        </div>
      }
      actions={
        <>
          <SavedTextLink work={work} href={`/xem-truoc/${server.id}`} target="_blank">
            {t('preview')}
          </SavedTextLink>
          <SavedTextLink work={work} href={addressOf(contract.downloadAnnouncementDocx, { id: server.id })}>
            {t('docx')}
          </SavedTextLink>
          {may('announcements.publish') && (
            <ApprovalActions
              kind="announcement"
              recordId={server.id}
              isDone={!server.hasUnpublished}
              isCorrection={server.status !== 'draft'}
              finalLabel={t(server.status === 'draft' ? 'publish' : 'correct')}
              onFinal={onPublish}
            />
          )}
        </>
      }
    />
  );
}

type TextsProps = {
  work: WorkingCopy;
  mayWrite: boolean;
  onReady: (editor: Editor | null) => void;
  onOpen: (picker: Picker) => void;
};

/** Title, lead and text. */
function Texts({ work, mayWrite, ...actions }: TextsProps) {
  const t = useWords(words);
  const { copy, server } = work;
  const changedIds = useMemo(() => new Set(server.changes.map((change) => change.factId)), [server.changes]);
  return (
    <div className="stack">
      <TextField
        label={t('name')}
        name="title"
        required
        maxLength={300}
        disabled={!mayWrite}
        value={copy.title}
        onChange={(title) => work.change({ title })}
      />
      <LongTextField
        label={t('lead')}
        description={t('leadHint')}
        name="lead"
        rows={2}
        maxLength={600}
        disabled={!mayWrite}
        value={copy.content.lead}
        onChange={(lead) => work.change({ content: { ...copy.content, lead } })}
      />
      <TextEditor
        // Undo must not bring back the text of an earlier snapshot.
        key={server.snapshot.id}
        announcementId={server.id}
        content={copy.content}
        generation={work.generation}
        changedIds={changedIds}
        mayWrite={mayWrite}
        onChange={(content) => work.change({ content })}
        onRemoveClause={work.removeClause}
        {...actions}
      />
    </div>
  );
}
