// All documents of a year together: their figures, the open questions, and a button that saves them all.
import { Button } from '@mantine/core';
import { Link, useNavigate } from '@tanstack/react-router';
import { useEffect, useState } from 'react';
import { contract, type YearPapers } from '../../../features/year-papers/contract.ts';
import { countTargets, joinParts, waitsForSavedAs } from '../../../features/year-papers/rules.ts';
import { LinkButton } from '../../components/link-button.tsx';
import { PageHead } from '../../components/page-head.tsx';
import { Await, Empty, ErrorBox } from '../../components/states.tsx';
import { useWords } from '../../i18n.ts';
import { useProgress } from '../../live/progress.ts';
import { useRead, useWrite } from '../../use-endpoint.ts';
import { useChosenYear } from '../../use-overview.ts';
import { ComposeButton } from '../announcements/compose-button.tsx';
import { UploadList } from '../readings/upload-list.tsx';
import { AdjustmentsCard, DeclinedAdjustments } from './adjustments-card.tsx';
import { useAdoption } from './adoption-card.tsx';
import { AmendmentNote } from './amendment-note.tsx';
import { CountingCard, useCombinedItems } from './counting-card.tsx';
import { FileNotes } from './file-notes.tsx';
import { focusQuestion } from './focus-question.ts';
import { Matrix } from './matrix.tsx';
import { OverlookedResults } from './overlooked-results.tsx';
import { PublishedNotes } from './published-note.tsx';
import { Questions } from './questions.tsx';
import { words as resolutionWords } from './resolution-words.ts';
import { ResultFinder } from './result-finder.tsx';
import { LateAnnexNote, RivalCard } from './rival-card.tsx';
import { SavedNote } from './saved-note.tsx';
import { TargetList } from './target-list.tsx';
import { words } from './words.ts';

export function YearPapersPage() {
  const year = useChosenYear();
  const query = useRead(contract.listYearPapers, year === undefined ? {} : { year }, { keep: true });
  const navigate = useNavigate();
  const opened = query.data?.year;
  // Sets the year switch of the shell to the year that was opened.
  useEffect(() => {
    if (year === undefined && opened !== undefined)
      navigate({ to: '/readings/year', search: { year: opened }, replace: true });
  }, [year, opened, navigate]);
  return <Await query={query}>{(data) => <Year key={data.year} data={data} />}</Await>;
}

function Year({ data }: { data: YearPapers }) {
  const t = useWords(words);
  const resolutionWord = useWords(resolutionWords);
  const adoption = useAdoption(data);
  const adoptedOn = adoption?.answer?.isAdopted ? adoption.answer.day : undefined;
  const save = useWrite(contract.saveYearPapers);
  const { year, papers, questions, newResolution } = data;
  const [sought, setSought] = useState<string | null>(null);
  const items = useCombinedItems(data);
  const total = { ...data.total, targets: countTargets(data.total.targets, items.combined) };
  const counted = { ...data, targetCount: countTargets(data.targetCount, items.combined) };
  const count = joinParts(papers).length;
  const needsDay = adoptedOn === '';
  const open =
    questions.filter(({ chosen }) => chosen === null).length +
    papers.filter(waitsForSavedAs).length +
    (needsDay || adoption?.answer === null ? 1 : 0);
  const title =
    total.drafts === 0
      ? t('titleSaved', { count, year })
      : open > 0
        ? t('titleAsks', { count, year, questions: t('questionCount', { count: open }) })
        : data.rivalResolution || data.lateAnnexes
          ? resolutionWord('title', { year })
          : t('titleReady', { count, year });
  const saveAll = () =>
    save.mutate(
      {
        year,
        papers: papers
          .filter(({ status }) => status === 'draft')
          .map(({ readingId, revision }) => ({ readingId, expectedRevision: revision })),
        combine: items.combined.map(({ start }) => start),
        adoptedOn,
      },
      // The result appears at the top, and the last question was answered far below.
      { onSettled: () => window.scrollTo(0, 0) },
    );
  if (papers.length === 0)
    return (
      <>
        <PageHead title={t('noPapers', { year })} way={<Breadcrumb />} />
        <Empty
          title={t('noPapers', { year })}
          actions={<LinkButton to="/readings">{t('toReadings')}</LinkButton>}
        >
          {t('noPapersWhy')}
        </Empty>
        <OtherYears data={data} />
      </>
    );
  return (
    <>
      <PageHead
        title={title}
        way={<Breadcrumb />}
        actions={
          <>
            <LinkButton variant="default" to="/readings" search={{ from: 'year' }}>
              {t('add')}
            </LinkButton>
            {total.drafts > 0 && open > 0 && (
              <Button variant="default" onClick={() => focusQuestion(0, 'start')}>
                {t('toQuestions')}
              </Button>
            )}
            {data.resolution?.status === 'adopted' && (total.figures === 0 || save.isSuccess) && (
              <ComposeButton
                from={{ period: String(year) }}
                variant={total.drafts > 0 ? 'default' : 'filled'}
              >
                {t('compose')}
              </ComposeButton>
            )}
            {total.drafts > 0 && (
              <SaveAll total={total} isSaving={save.isPending} needsDay={needsDay} onSave={saveAll} />
            )}
          </>
        }
      />
      <div className="stack">
        <UploadList />
        <ErrorBox error={save.error} />
        {save.data && <SavedNote saved={save.data} year={year} />}
        <PublishedNotes year={year} />
        <FileNotes papers={data.papers} />
        <RivalCard data={data} />
        <LateAnnexNote data={data} />
        {data.resolution?.status === 'draft' && !adoption && !data.rivalResolution && (
          <DraftNote id={data.resolution.id} year={year} />
        )}
        {data.draftAmendmentId && <AmendmentNote id={data.draftAmendmentId} year={year} />}
        <AdjustmentsCard year={year} adjustments={data.adjustments} />
        <DeclinedAdjustments year={year} adjustments={data.declinedAdjustments} />
        <OtherYears data={data} />
        <Matrix data={counted} />
        {newResolution && (
          <CountingCard counting={newResolution.counting} figures={data.columns.length} {...items} />
        )}
        <Questions data={data} adoption={adoption} />
        <OverlookedResults data={data} onSearch={setSought} />
        <TargetList data={counted} onSearch={setSought} />
      </div>
      <ResultFinder
        year={year}
        column={data.columns.find(({ id }) => id === sought)}
        onClose={() => setSought(null)}
      />
    </>
  );
}

function DraftNote({ id, year }: { id: string; year: number }) {
  const t = useWords(words);
  return (
    <p className="note warn">
      {t('stillDraft', { year })}{' '}
      <Link to="/resolutions/$id" params={{ id }}>
        {t('toAdoption')}
      </Link>
    </p>
  );
}

function Breadcrumb() {
  const t = useWords(words);
  return <Link to="/readings">{t('crumb')}</Link>;
}

type SaveProps = { total: YearPapers['total']; isSaving: boolean; needsDay: boolean; onSave: () => void };

/** Stays visible while answering questions; shows exactly how many facts it will save. */
function SaveAll({ total, isSaving, needsDay, onSave }: SaveProps) {
  const t = useWords(words);
  const progress = useProgress(contract.saveYearPapers);
  const isNothing = total.targets + total.figures === 0;
  const label = t(total.targets > 0 ? 'save' : isNothing ? 'finish' : 'saveFigures', {
    targets: t('targetCount', { count: total.targets }),
    figures: t('figureCount', { count: total.figures }),
  });
  const held =
    total.waiting > 0 ? t(isNothing ? 'allHeld' : 'held', { count: total.waiting }) : t('nothingHeld');
  return (
    <div className="save-all" tabIndex={-1}>
      {(!isNothing || total.waiting === 0) && (
        <Button loading={isSaving} disabled={needsDay} onClick={onSave}>
          {label}
        </Button>
      )}
      <span className="small muted" role="status">
        {isSaving && progress
          ? t('saving', { done: progress.done, total: progress.total })
          : needsDay
            ? t('needsDay')
            : held}
      </span>
    </div>
  );
}

function OtherYears({ data: { years, year } }: { data: YearPapers }) {
  const t = useWords(words);
  const others = years.filter((one) => one.year !== year);
  if (others.length === 0) return null;
  return (
    <p className="muted">
      {t('otherYears')}{' '}
      {others.map((one, i) => (
        <span key={one.year}>
          {i > 0 && ', '}
          <Link to="/readings/year" search={{ year: one.year }}>
            {t('otherYear', { year: one.year, count: one.drafts })}
          </Link>
        </span>
      ))}
    </p>
  );
}
