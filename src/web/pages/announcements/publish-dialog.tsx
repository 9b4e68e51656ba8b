// Publishing and correcting cannot be undone, so the dialog lists the consequences and open problems first.
import { contract } from '../../../features/announcements/contract.ts';
import { Dialog } from '../../components/dialog.tsx';
import { LongTextField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { ErrorBox } from '../../components/states.tsx';
import { toast } from '../../components/undo-toast.tsx';
import { useWords } from '../../i18n.ts';
import { useRead, useWrite } from '../../use-endpoint.ts';
import { useForm } from '../../use-form.ts';
import { useApprovedNote } from '../approvals/approval-step.tsx';
import { OverlookedNote } from '../year-papers/overlooked-note.tsx';
import { ChangedFiguresNote, Warnings } from './changes-card.tsx';
import { type Hindrance, Hindrances } from './hindrances.tsx';
import { InternalParts } from './internal-parts.tsx';
import { TypedNumbersNote } from './typed-numbers.tsx';
import type { WorkingCopy } from './use-working-copy.ts';
import { words } from './words.ts';

type Props = {
  work: WorkingCopy;
  opened: boolean;
  onClose: () => void;
  onReview: () => void;
  onShow: (hindrance: Hindrance) => void;
};

export function PublishDialog({ work, opened, onClose, ...actions }: Props) {
  const t = useWords(words);
  return (
    <Dialog
      opened={opened}
      onClose={onClose}
      title={t(work.server.status === 'draft' ? 'publish' : 'correct')}
    >
      <PublishForm work={work} onDone={onClose} {...actions} />
    </Dialog>
  );
}

type FormProps = Pick<Props, 'work' | 'onReview' | 'onShow'> & { onDone: () => void };

function PublishForm({ work, onDone, onReview, onShow }: FormProps) {
  const t = useWords(words);
  const { server } = work;
  const isDraft = server.status === 'draft';
  const isSaved = work.status.state === 'saved';
  // `confirmed`: the revision whose internal parts were confirmed; a later change requires a new confirmation.
  const form = useForm({
    draft: `announcement.${server.id}.publish`,
    initial: { note: '', confirmed: null as number | null },
  });
  const { note, confirmed } = form.fields;
  const approvedNote = useApprovedNote(server.id);
  const isConfirmed = confirmed === server.revision;
  const refreshes = ['/api/announcements'];
  const publish = useWrite(contract.publishAnnouncement, { refreshes });
  const correct = useWrite(contract.correctAnnouncement, { refreshes });
  const sources = useRead(contract.listAnnouncementSources, { id: server.id }, { enabled: isSaved });
  const parts = sources.data?.internalParts ?? [];
  const needsConfirmation = parts.length > 0 && !isConfirmed;
  const save = () => {
    const input = {
      id: server.id,
      expectedRevision: work.revision.current,
      confirmsInternal: parts.length > 0 && isConfirmed,
    };
    return isDraft
      ? publish.mutateAsync(input)
      : correct.mutateAsync({ ...input, note: approvedNote ?? note });
  };
  const onSaved = (next: typeof server) => {
    work.take(next, true);
    toast(t('publishedToast'));
    onDone();
  };
  return (
    <Form
      form={form}
      save={save}
      onSaved={onSaved}
      onCancel={onDone}
      submitLabel={t(isDraft ? 'publish' : 'correct')}
      isDisabled={server.hindrances.length > 0 || !sources.isSuccess || !isSaved || needsConfirmation}
    >
      <p>{t(isDraft ? 'publishWhy' : 'correctWhy')}</p>
      <ChangedFiguresNote changes={server.changes} />
      <OverlookedNote period={server.snapshot.period} />
      <TypedNumbersNote work={work} onReview={onReview} />
      <Warnings announcement={server} />
      <InternalParts
        parts={parts}
        isConfirmed={isConfirmed}
        onConfirm={(yes) => form.set({ confirmed: yes ? server.revision : null })}
      />
      <ErrorBox error={sources.error} />
      {approvedNote && (
        <p>
          <b>{t('approvedNote')}</b> “{approvedNote}”
        </p>
      )}
      {!isDraft && !approvedNote && (
        <LongTextField label={t('correctNote')} required maxLength={1000} {...form.field('note')} />
      )}
      <Hindrances hindrances={server.hindrances} onShow={onShow} />
      {!isSaved && <p className="note bad small">{t('blockedUnsaved')}</p>}
      {needsConfirmation && server.hindrances.length === 0 && (
        <p className="small muted">{t('blockedUnconfirmed')}</p>
      )}
    </Form>
  );
}
