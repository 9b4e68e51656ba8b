// A matrix of documents (rows) and targets (columns): which figures each document contains, and the result of all of
// them.
import { Link } from '@tanstack/react-router';
import type { CellState, YearColumn, YearPaper, YearPapers } from '../../../features/year-papers/contract.ts';
import { joinParts } from '../../../features/year-papers/rules.ts';
import { AREA_WORDS, BAND_WORDS } from '../../../kernel/figures.ts';
import { BandGlyph } from '../../components/band.tsx';
import { type Format, useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { figureText } from './figure-text.ts';
import { FrameButton } from './frame-button.tsx';
import { words } from './words.ts';

/** On a phone the cells of a document wrap into rows of equal length, at most this long. */
const MOST_IN_ROW = 18;
const stripSizes = (count: number): React.CSSProperties => {
  const inRow = Math.ceil(count / Math.max(1, Math.ceil(count / MOST_IN_ROW)));
  return { '--columns': count, '--in-row': inRow } as React.CSSProperties;
};

const KEY: readonly CellState[] = ['plan', 'part', 'full', 'wait'];

export function Matrix({ data }: { data: YearPapers }) {
  const t = useWords(words);
  const { columns, year } = data;
  const papers = joinParts(data.papers);
  return (
    <section className="card year-table" aria-labelledby="year-table">
      <div className="row between pad">
        <h2 id="year-table">{columns.length ? t('table', { count: data.targetCount }) : t('tableBare')}</h2>
        {columns.length > 0 && (
          <p className="marks small muted">
            {KEY.map((state) => (
              <span key={state}>
                <i className={state} aria-hidden="true">
                  {state === 'wait' && '?'}
                </i>
                {t(`key_${state}`)}
              </span>
            ))}
          </p>
        )}
      </div>
      {columns.length === 0 && <p className="muted pad">{t('noTargets', { year })}</p>}
      <table className="papers" style={stripSizes(columns.length)}>
        <thead>
          <tr>
            <th scope="col">{t('day')}</th>
            <th scope="col">{t('paper')}</th>
            {columns.length > 0 && (
              <th scope="col" className="strip-head">
                <ColumnHeads columns={columns} />
              </th>
            )}
            <th scope="col" className="num">
              {t('targetFigures')}
            </th>
            <th scope="col" className="num">
              {t('otherFigures')}
            </th>
            <th scope="col" className="num">
              {t('waiting')}
            </th>
          </tr>
        </thead>
        <tbody>
          {papers.map((paper) => (
            <DocumentRow key={paper.readingId} paper={paper} data={data} />
          ))}
        </tbody>
        {columns.length > 0 && <YearLine papers={papers} data={data} />}
      </table>
    </section>
  );
}

/** Above this, numbers of two digits would run together, and only every fifth is shown unless the strip wraps. */
const MOST_NUMBERED = 25;

/** The areas, above the numbers of their targets. */
function ColumnHeads({ columns }: { columns: readonly YearColumn[] }) {
  const { lang } = useFormat();
  const isNumbered = (i: number) => columns.length <= MOST_NUMBERED || i < 9 || (i + 1) % 5 === 0;
  const runs: { area: YearColumn['area']; count: number }[] = [];
  for (const { area } of columns) {
    const last = runs.at(-1);
    if (last?.area === area) last.count += 1;
    else runs.push({ area, count: 1 });
  }
  return (
    <>
      {runs.length > 1 && runs.every(({ count }) => count > 2) && (
        <span className="areas" aria-hidden="true">
          {runs.map(({ area, count }) => (
            <span key={area} style={{ flexGrow: count }}>
              {AREA_WORDS[area][lang]}
            </span>
          ))}
        </span>
      )}
      <span className="strip" aria-hidden="true">
        {columns.map((column, i) => (
          <i key={column.id} title={column.name}>
            <span className={isNumbered(i) ? undefined : 'narrow'}>{i + 1}</span>
          </i>
        ))}
      </span>
    </>
  );
}

type CountProps = { label: string; isNone?: boolean; children: React.ReactNode };

function Count({ label, isNone = false, children }: CountProps) {
  return (
    <td className={isNone ? 'num k-count none' : 'num k-count'} data-label={label}>
      {isNone ? '–' : children}
    </td>
  );
}

/** Omits the year if it is the one of the page. */
const dayOf = ({ issuedOn }: YearPaper, year: number, f: Format): string =>
  issuedOn ? (issuedOn.startsWith(String(year)) ? f.dayMonth(issuedOn) : f.day(issuedOn)) : '–';

const cellText = (cell: YearPaper['cells'][number], name: string, f: Format): string =>
  `${name}: ${cell.figures.map((one) => `${figureText(one, f)} (${f.period(one.period)})`).join(', ')}`;

function DocumentRow({ paper, data }: { paper: YearPaper; data: YearPapers }) {
  const { columns, year } = data;
  const t = useWords(words);
  const f = useFormat();
  const cells = new Map(paper.cells.map((cell) => [cell.column, cell]));
  const { part, full, other, waiting } = paper.counts;
  const targets = Math.max(0, (paper.targetColumns?.length ?? 0) - (columns.length - data.targetCount));
  const contained = columns.flatMap((column) => {
    const cell = cells.get(column.id);
    return cell ? [cellText(cell, column.name, f)] : [];
  });
  return (
    <tr>
      <td className={paper.issuedOn ? 'k-day muted' : 'k-day muted none'}>{dayOf(paper, year, f)}</td>
      <th scope="row" className="k-paper">
        <TitleLink paper={paper} />
        {paper.isWithdrawn && <span className="tag">{t('withdrawnMark')}</span>}
        <FrameButton paper={paper} data={data} />
        <UnreadLink paper={paper} />
      </th>
      {columns.length > 0 && (
        <td className={contained.length > 0 ? 'k-strip' : 'k-strip none'}>
          <span className="strip" aria-hidden="true">
            {columns.map(({ id, name }, i) => {
              const cell = cells.get(id);
              return (
                <i key={id} className={cell?.state} title={cell && cellText(cell, name, f)}>
                  {cell && (cell.state === 'wait' ? '?' : <span className="narrow">{i + 1}</span>)}
                </i>
              );
            })}
          </span>
          {contained.length > 0 && (
            <span className="sr">{t('gives', { count: contained.length, list: contained.join('; ') })}</span>
          )}
        </td>
      )}
      <Count
        label={
          paper.setsTargets ? t('targetUnit', { count: targets }) : t('targetFigures', { count: part + full })
        }
        isNone={!paper.setsTargets && part + full === 0}
      >
        {paper.setsTargets && targets > 0 ? t('setsTargets', { count: targets }) : part + full}
      </Count>
      <Count label={t('otherFigures', { count: other })} isNone={other === 0}>
        {other}
      </Count>
      <Count label={t('waiting')} isNone={waiting === 0}>
        <span className="tag warn">{waiting}</span>
      </Count>
    </tr>
  );
}

function TitleLink({ paper: { title, status, isWithdrawn, readingId, documentId } }: { paper: YearPaper }) {
  const t = useWords(words);
  if (status === 'draft' || !documentId)
    return (
      <Link
        to="/readings/$id"
        params={{ id: readingId }}
        search={{ from: 'year' }}
        className="name"
        title={title}
      >
        {title}
      </Link>
    );
  return (
    <Link to="/documents/$id" params={{ id: documentId }} className="name" title={title}>
      {!isWithdrawn && (
        <span className="inked b-met_or_exceeded" role="img" aria-label={t('savedMark')}>
          ✓{' '}
        </span>
      )}
      {title}
    </Link>
  );
}

function UnreadLink({ paper }: { paper: YearPaper }) {
  const { unread, unreadFileId: file, title, readingId, documentId } = paper;
  const t = useWords(words);
  if (!unread) return null;
  const children = t('unread', { count: unread });
  const link = { className: 'small frame', 'aria-label': `${children}: ${title}`, children };
  return documentId ? (
    <Link
      {...link}
      to="/documents/$id"
      params={{ id: documentId }}
      search={file ? { file } : {}}
      hash="unread"
    />
  ) : (
    <Link {...link} to="/readings/$id" params={{ id: readingId }} search={{ tab: 'unread', from: 'year' }} />
  );
}

function YearLine({ papers, data: { columns, year } }: { papers: readonly YearPaper[]; data: YearPapers }) {
  const t = useWords(words);
  const f = useFormat();
  const sum = (of: (counts: YearPaper['counts']) => number) =>
    papers.reduce((total, { counts }) => total + of(counts), 0);
  const waiting = sum((counts) => counts.waiting);
  const ofTargets = sum(({ part, full }) => part + full);
  const others = sum(({ other }) => other);
  const stateOf = ({ name, band, result }: YearColumn): string =>
    `${name}: ${BAND_WORDS[band][f.lang]}${result ? `, ${figureText(result, f)} (${f.period(result.period)})` : ''}`;
  return (
    <tfoot>
      <tr>
        <td className="k-day">{year}</td>
        <th scope="row" className="k-paper">
          {t('after', { count: papers.length })}
        </th>
        <td className="k-strip">
          <span className="strip bands" aria-hidden="true">
            {columns.map((column) =>
              column.isWaiting ? (
                <i key={column.id} className="wait" title={stateOf(column)}>
                  ?
                </i>
              ) : (
                <i key={column.id} className={`b-${column.band}`} title={stateOf(column)}>
                  <BandGlyph band={column.band} />
                </i>
              ),
            )}
          </span>
          <span className="sr">{columns.map(stateOf).join('; ')}</span>
        </td>
        <Count label={t('targetFigures', { count: ofTargets })}>{ofTargets}</Count>
        <Count label={t('otherFigures', { count: others })}>{others}</Count>
        <Count label={t('waiting')} isNone={waiting === 0}>
          {waiting}
        </Count>
      </tr>
    </tfoot>
  );
}
