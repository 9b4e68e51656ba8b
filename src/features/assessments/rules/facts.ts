// The numbers of a scorecard that may be published, each with its source.

import type { Band } from '../../../kernel/figures.ts';
import { BAND_WORDS, isPartial } from '../../../kernel/figures.ts';
import { convertMeasure } from '../../../kernel/measure.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import type { Fact, ScorecardRow, SnapshotContent } from '../contract.ts';
import { measuredRows } from './measured-rows.ts';
import { showsProgress } from './progress.ts';
import { statedFacts, withSecond } from './stated-facts.ts';

type Row = ScorecardRow | ScorecardRow['parts'][number];
type Draft = Omit<Fact, 'id'>;

const origin = (row: Row): Draft => ({
  part: 'value',
  baseline: null,
  targetId: row.targetId,
  band: null,
  value: null,
  unit: row.indicator?.unit ?? null,
  indicator: row.indicator && {
    id: row.indicator.id,
    code: row.indicator.code,
    nameVi: row.indicator.nameVi,
    nameEn: row.indicator.nameEn,
  },
  name: row.name,
  orgUnit: row.unit,
  period: row.period,
  kind: row.result?.kind ?? null,
  vintage: row.result?.vintage ?? null,
  valueId: row.result?.valueId ?? null,
  version: row.result?.version ?? null,
  source: row.result?.source ?? null,
  reportedBy: row.result?.reportedBy ?? null,
  reportedAt: row.result?.reportedAt ?? null,
  illustrative: row.result?.illustrative ?? false,
  stated: null,
});

/** The source of a plan is the resolution, not a report. */
const planOf = (row: Row, baseline: Row['baselines'][number]): Draft => ({
  ...origin(row),
  part: 'plan',
  period: row.planPeriod ?? row.period,
  baseline: baseline.name,
  value: baseline.value ?? baseline.valueMin ?? baseline.valueMax,
  kind: null,
  vintage: null,
  valueId: null,
  version: null,
  source: baseline.source,
  reportedBy: null,
  reportedAt: null,
  illustrative: baseline.illustrative,
});

const factsOfRow = (row: Row, band: Band): Draft[] => {
  const from = origin(row);
  return [
    ...(row.result?.value && !isPartial(row.result) ? [{ ...from, value: row.result.value }] : []),
    ...row.baselines.flatMap((baseline): Draft[] => [
      ...((baseline.value ?? baseline.valueMin ?? baseline.valueMax) === null
        ? []
        : withSecond(planOf(row, baseline), baseline)),
      ...(baseline.attainment.score === null
        ? []
        : [
            {
              ...from,
              part: 'attainment' as const,
              baseline: baseline.name,
              value: baseline.attainment.score,
              unit: '%',
              illustrative: from.illustrative || baseline.illustrative,
            },
          ]),
    ]),
    ...(row.change
      ? [
          {
            ...from,
            part: 'change' as const,
            value: row.change.value,
            unit: row.change.mode === 'points' ? 'điểm %' : '%',
          },
        ]
      : []),
    ...(row.planPeriod
      ? []
      : [{ ...from, part: 'band' as const, band, unit: null, illustrative: row.illustrative }]),
  ];
};

export const factsOf = (content: Omit<SnapshotContent, 'facts'>, newId: () => string): Fact[] => {
  const counted = (part: 'count' | 'total', band: Band | null, value: number): Draft => ({
    part,
    baseline: null,
    targetId: null,
    band,
    value: String(value),
    unit: 'chỉ tiêu',
    indicator: null,
    name: band ? BAND_WORDS[band] : { vi: 'Tổng số chỉ tiêu', en: 'Number of targets' },
    orgUnit: null,
    period: content.period,
    kind: null,
    vintage: null,
    valueId: null,
    version: null,
    source: null,
    reportedBy: null,
    reportedAt: content.takenAt,
    illustrative: content.rows.some((row) => row.illustrative),
    stated: null,
  });
  // The scorecard already contains the results of targets, but not in the other unit that a document may use.
  const units = new Map(
    measuredRows(content.rows).flatMap(({ targetId, result, indicator }) =>
      result?.value && indicator ? [[targetId, indicator.unit]] : [],
    ),
  );
  const isScored = ({ targetId, unit }: YearResult): boolean => {
    const scored = targetId === null ? undefined : units.get(targetId);
    return scored !== undefined && (convertMeasure('1', unit ?? scored, scored) ?? '1') === '1';
  };
  return [
    counted('total', null, content.rows.length),
    ...(showsProgress(content) ? [] : content.counts).map(({ band, count }) => counted('count', band, count)),
    ...content.rows.flatMap((row) => [
      ...factsOfRow(row, row.band),
      ...row.parts.flatMap((part) => factsOfRow(part, part.computedBand)),
    ]),
    ...content.results.flatMap((result) =>
      statedFacts(result).filter(({ stated }) => stated?.number !== 'value' || !isScored(result)),
    ),
  ].map((fact) => ({ id: newId(), ...fact }));
};
