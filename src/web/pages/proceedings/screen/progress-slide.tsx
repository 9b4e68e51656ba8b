// The targets at a review of a part of the year: the share of its plan that each has reached.
import type { ScorecardRow } from '../../../../features/assessments/contract.ts';
import { measuredRows } from '../../../../features/assessments/rules.ts';
import { isPartial } from '../../../../kernel/figures.ts';
import { useFormat } from '../../../format.ts';
import { useWords } from '../../../i18n.ts';
import { words } from '../words.ts';

/** As many as can be read from the back of a hall. */
const MOST_SHOWN = 8;

const hasFigure = ({ result }: ScorecardRow): boolean => result?.value != null && !isPartial(result);

export function ProgressSlide({ label, rows }: { label: string; rows: readonly ScorecardRow[] }) {
  const t = useWords(words);
  const f = useFormat();
  const shares = measuredRows(rows).flatMap(({ targetId, name, baselines }) => {
    const share = baselines.find(({ isRating }) => isRating)?.attainment.score;
    return share ? { targetId, name: name[f.lang], share } : [];
  });
  const count = rows.filter((row) => measuredRows([row]).some(hasFigure)).length;
  return (
    <>
      <div className="projector-slide">
        <div className="projector-label">{label}</div>
        <h2 className="projector-title" data-long>
          {t('progress')}
        </h2>
        <ul className="projector-progress">
          {shares.slice(0, MOST_SHOWN).map(({ targetId, name, share }) => (
            <li key={targetId}>
              <span>{name}</span>
              <progress max={100} value={Number(share)} aria-hidden="true" />
              <b>{f.pct(share, { decimals: 1 })}</b>
            </li>
          ))}
        </ul>
      </div>
      <footer className="projector-foot">{t('withFigures', { some: count, all: rows.length })}</footer>
    </>
  );
}
