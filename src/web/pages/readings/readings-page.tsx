// Uploads documents for reading, and lists the unfinished reviews.
import { useQueryClient } from '@tanstack/react-query';
import { Link, useNavigate } from '@tanstack/react-router';
import { useEffect, useRef, useState } from 'react';
import { contract, MAX_READING_BYTES, type ReadingHead } from '../../../features/readings/contract.ts';
import { contract as yearPapers } from '../../../features/year-papers/contract.ts';
import { call } from '../../client.ts';
import { FileDrop } from '../../components/file-drop.tsx';
import { LinkButton } from '../../components/link-button.tsx';
import { PageHead } from '../../components/page-head.tsx';
import { Await } from '../../components/states.tsx';
import { toastProblem, toastUndo } from '../../components/undo-toast.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useRead, useWrite } from '../../use-endpoint.ts';
import { words as shared } from '../../words.ts';
import { sortOutPictures } from './join-pictures.ts';
import { PicturesQuestion } from './pictures-question.tsx';
import { readingsRoute } from './routes.tsx';
import { isBeingRead, scanText } from './scan-progress.tsx';
import { UploadList } from './upload-list.tsx';
import { clearSuccessful, isActive, readFiles, useUploads } from './uploads.ts';
import { words } from './words.ts';

const KINDS = '.docx, .pdf, .jpg, .png, .tif, .html, .txt, .xlsx, .xls, .ods, .csv';
/** .jpeg and .tiff are accepted too, but not listed. */
const ACCEPTED = `${KINDS.replaceAll(' ', '')},.jpeg,.tiff`;
const REFRESHES = ['/api/readings'];

export function ReadingsPage() {
  const t = useWords(words);
  const navigate = useNavigate();
  const { from } = readingsRoute.useSearch();
  const queries = useQueryClient();
  const uploads = useUploads();
  const [undecided, setUndecided] = useState<File[] | null>(null);
  const isHere = useRef(true);
  useEffect(() => {
    isHere.current = true;
    return () => {
      isHere.current = false;
    };
  }, []);
  const drafts = useRead(
    contract.listReadings,
    { status: 'draft' },
    { refetchAfter: (data) => (data?.readings.some(isBeingRead) ? 2000 : false) },
  );
  const saved = useRead(contract.listReadings, { status: 'saved' });
  /** A single document opens its review, unless it was added on the page of the year. Several open that page. */
  const upload = async (files: File[]) => {
    setUndecided(null);
    const read = await readFiles(files);
    await queries.invalidateQueries({ queryKey: [contract.listReadings.path] });
    const only = read[0];
    if (!only || !isHere.current) return;
    clearSuccessful();
    if (files.length === 1 && (from !== 'year' || isBeingRead(only)))
      return navigate({ to: '/readings/$id', params: { id: only.id } });
    // The page of the year would lack the scans; the list below shows their progress.
    if (read.some(isBeingRead)) return;
    const { year } = await call(yearPapers.listYearPapers, {
      readSince: read.map(({ startedAt }) => startedAt).reduce((a, b) => (a < b ? a : b)),
    });
    return navigate({ to: '/readings/year', search: { year } });
  };
  return (
    <>
      <PageHead
        title={t('title')}
        under={t('under')}
        actions={
          [drafts, saved].some(({ data }) => data?.readings.length) && (
            <LinkButton variant="default" to="/readings/year">
              {t('together')}
            </LinkButton>
          )
        }
      />
      <div className="stack">
        <FileDrop
          label={t('drop')}
          accept={ACCEPTED}
          kinds={KINDS}
          maxBytes={MAX_READING_BYTES}
          busy={uploads.some(isActive)}
          onFiles={(files) =>
            sortOutPictures(files).pictures.length > 1 ? setUndecided(files) : upload(files)
          }
        />
        {undecided && (
          <PicturesQuestion files={undecided} onAnswer={upload} onClose={() => setUndecided(null)} />
        )}
        <UploadList />
        <section className="card pad">
          <h2>{t('drafts')}</h2>
          <Await query={drafts}>
            {({ readings }) =>
              readings.length === 0 ? (
                <p className="muted">{t('noDrafts')}</p>
              ) : (
                <ul className="plain lines">
                  {readings.map((one) => (
                    <ReadingLine key={one.id} reading={one} />
                  ))}
                </ul>
              )
            }
          </Await>
        </section>
        {saved.data && saved.data.readings.length > 0 && (
          <section className="card pad">
            <h2>{t('savedBefore')}</h2>
            <ul className="plain lines">
              {saved.data.readings.slice(0, 10).map((one) => (
                <ReadingLine key={one.id} reading={one} />
              ))}
            </ul>
          </section>
        )}
      </div>
    </>
  );
}

function ReadingLine({ reading }: { reading: ReadingHead }) {
  const t = useWords(words);
  const s = useWords(shared);
  const f = useFormat();
  const discard = useWrite(contract.throwAwayReading, { refreshes: REFRESHES });
  const restore = useWrite(contract.restoreReading, { refreshes: REFRESHES });
  const { id, fileName: name } = reading;
  return (
    <li>
      <span>
        <Link to="/readings/$id" params={{ id }}>
          <b>{name}</b>
        </Link>
        <span className="small muted" style={{ display: 'block' }}>
          {reading.scan && reading.scan.state !== 'read'
            ? scanText(reading.scan, t)
            : t('decided', { decided: reading.decidedCount, count: reading.factCount })}{' '}
          ·{' '}
          {t('startedBy', { name: reading.startedBy?.name ?? 'Plenum', when: f.instant(reading.updatedAt) })}
        </span>
      </span>
      {reading.status === 'draft' && (
        <button
          type="button"
          className="linkish small"
          aria-label={t('throwAway', { name })}
          onClick={() =>
            discard.mutate(
              { id },
              {
                onError: toastProblem,
                onSuccess: () => toastUndo(t('thrownAway', { name }), () => restore.mutateAsync({ id })),
              },
            )
          }
        >
          {s('remove')}
        </button>
      )}
    </li>
  );
}
