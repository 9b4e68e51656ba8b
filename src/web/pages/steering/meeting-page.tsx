// A meeting of the steering group, in the order in which it is held; for the room and for printing.
import './steering.css';
import { Button } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { contract, type Meeting } from '../../../features/steering/contract.ts';
import { decimal } from '../../../kernel/decimal.ts';
import { formatBillions } from '../../../kernel/money.ts';
import { addressOf } from '../../client.ts';
import { Dialog } from '../../components/dialog.tsx';
import { Ill } from '../../components/num.tsx';
import { PageHead } from '../../components/page-head.tsx';
import { Await } from '../../components/states.tsx';
import { toastProblem, toastUndo } from '../../components/undo-toast.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { useRead, useWrite } from '../../use-endpoint.ts';
import { words as shared } from '../../words.ts';
import { Moves, ObstaclesByUnit, SlowProjects } from './briefing-tables.tsx';
import { FollowUp } from './conclusion-line.tsx';
import { ConclusionsCard } from './conclusions-card.tsx';
import { EditMeetingForm, ReopenForm } from './meeting-form.tsx';
import { meetingRoute } from './routes.tsx';
import { StateCard } from './state-card.tsx';
import { words } from './words.ts';

export function MeetingPage() {
  const { id } = meetingRoute.useParams();
  const query = useRead(contract.getSteeringMeeting, { id });
  return <Await query={query}>{(meeting) => <MeetingContent key={id} meeting={meeting} />}</Await>;
}

function MeetingContent({ meeting }: { meeting: Meeting }) {
  const t = useWords(words);
  const f = useFormat();
  const mayManage = useMay()('investment.manage');
  const { briefing, isFrozen } = meeting;
  const facts = [
    [meeting.startsAt, f.day(meeting.heldOn)].filter(Boolean).join(' '),
    meeting.place,
    meeting.chair && `${t('chair')}: ${meeting.chair}`,
    isFrozen && t('frozen', { day: f.day(briefing.takenOn) }),
  ];
  return (
    <>
      <PageHead
        title={meeting.title}
        way={<Link to="/investment/steering">{t('title')}</Link>}
        under={
          <>
            {facts.filter(Boolean).join(' · ')}{' '}
            {meeting.closedAt && <span className="tag good">{t('closed')}</span>}{' '}
            {briefing.illustrative && <Ill />}
          </>
        }
        actions={<MeetingActions meeting={meeting} mayManage={mayManage} />}
      />
      <div className="stack">
        <StateCard meeting={meeting} />
        <FollowUp conclusions={briefing.followUp} />
        {briefing.total && <SlowProjects briefing={briefing} />}
        <ObstaclesByUnit obstacles={briefing.obstacles} mayChange={mayManage && !isFrozen} />
        <Moves moves={briefing.moves} />
        <TransferLinks meeting={meeting} mayPropose={mayManage && !isFrozen} />
        <ConclusionsCard meeting={meeting} mayChange={mayManage && !meeting.closedAt} />
      </div>
    </>
  );
}

function TransferLinks({
  meeting: { year, briefing },
  mayPropose,
}: {
  meeting: Meeting;
  mayPropose: boolean;
}) {
  const t = useWords(words);
  const f = useFormat();
  const isPending = decimal(briefing.pendingTransfers).gt(0);
  const isOffered = mayPropose && briefing.moves.length > 0;
  if (!isPending && !isOffered) return null;
  return (
    <div className="row">
      {isPending && (
        <Link to="/investment/plans" search={{ year, view: 'transfers' }}>
          {t('pending', { amount: formatBillions(briefing.pendingTransfers, f.lang) })}
        </Link>
      )}
      {isOffered && (
        <Link to="/investment" search={{ year }} className="no-print">
          {t('propose')}
        </Link>
      )}
    </div>
  );
}

function MeetingActions({ meeting, mayManage }: { meeting: Meeting; mayManage: boolean }) {
  const t = useWords(words);
  const s = useWords(shared);
  const { id, closedAt, isFrozen } = meeting;
  const [isOpened, setIsOpened] = useState(false);
  const close = useWrite(contract.closeSteeringMeeting);
  const reopen = useWrite(contract.reopenSteeringMeeting);
  const undo = () => reopen.mutateAsync({ id, reason: s('undo'), keepsFigures: isFrozen });
  const closeMeeting = () =>
    close.mutateAsync({ id }).then(() => toastUndo(t('closedToast'), undo), toastProblem);
  const DialogForm = closedAt ? ReopenForm : EditMeetingForm;
  return (
    <>
      <Button variant="default" onClick={() => window.print()}>
        {s('print')}
      </Button>
      {mayManage && (
        <Button variant="default" onClick={() => setIsOpened(true)}>
          {closedAt ? t('reopen') : s('edit')}
        </Button>
      )}
      <Button
        component="a"
        variant={closedAt ? 'filled' : 'default'}
        href={addressOf(contract.downloadSteeringConclusions, { id })}
      >
        {t('notice')}
      </Button>
      {mayManage && !closedAt && (
        <Button loading={close.isPending} onClick={closeMeeting}>
          {t('close')}
        </Button>
      )}
      <Dialog
        opened={isOpened}
        onClose={() => setIsOpened(false)}
        title={t(closedAt ? 'reopen' : 'editMeeting')}
      >
        <DialogForm meeting={meeting} onDone={() => setIsOpened(false)} />
      </Dialog>
    </>
  );
}
