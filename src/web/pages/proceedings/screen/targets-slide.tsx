// The targets of the year as they were frozen at the opening.

import { contract as assessments } from '../../../../features/assessments/contract.ts';
import { showsProgress } from '../../../../features/assessments/rules.ts';
import { BANDS } from '../../../../kernel/figures.ts';
import { Band, BandGlyph } from '../../../components/band.tsx';
import { Await } from '../../../components/states.tsx';
import { useFormat } from '../../../format.ts';
import { useWords } from '../../../i18n.ts';
import { useRead } from '../../../use-endpoint.ts';
import { words as shared } from '../../../words.ts';
import { joinParts } from '../join-parts.ts';
import { words } from '../words.ts';
import { ProgressSlide } from './progress-slide.tsx';

export function TargetsSlide({ snapshotId }: { snapshotId: string }) {
  const t = useWords(words);
  const s = useWords(shared);
  const f = useFormat();
  const query = useRead(assessments.getSnapshot, { id: snapshotId });
  return (
    <Await query={query}>
      {({ period, content: { rows } }) => {
        const byBand = Map.groupBy(rows, ({ band }) => band);
        const bands = BANDS.filter((band) => byBand.has(band));
        const isIllustrative = rows.some(({ illustrative }) => illustrative);
        const label = joinParts(
          t('targetsOf', { period: f.period(period) }),
          isIllustrative && s('illustrative'),
        );
        if (showsProgress({ rows })) return <ProgressSlide label={label} rows={rows} />;
        return (
          <>
            <div className="projector-slide">
              <div className="projector-label">{label}</div>
              <h2 className="projector-title">
                {t('targetsMet', { met: byBand.get('met_or_exceeded')?.length ?? 0, all: rows.length })}
              </h2>
              <div className="projector-blocks" aria-hidden="true">
                {bands
                  .flatMap((band) => byBand.get(band) ?? [])
                  .map(({ targetId, band }) => (
                    <span key={targetId} className={`b-${band}`}>
                      <BandGlyph band={band} />
                    </span>
                  ))}
              </div>
            </div>
            <footer className="projector-foot">
              {bands.map((band) => (
                <span key={band}>
                  <Band band={band} />: <b>{byBand.get(band)?.length}</b>
                </span>
              ))}
            </footer>
          </>
        );
      }}
    </Await>
  );
}
