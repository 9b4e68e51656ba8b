// The year as the public sees it, from a frozen snapshot: targets with plans, results, bands, each with its fact's id.

import type { YearResult } from '../../../kernel/stated.ts';
import {
  type Fact,
  factKey,
  factsByKey,
  partRows,
  type ScorecardRow,
  type SnapshotContent,
  showsProgress,
  tableName,
} from '../../assessments/index.ts';
import { factText } from '../compose/fact-text.ts';
import { planCell, resultCell, showsShare } from '../compose/table-cells.ts';
import { statesOtherChange } from '../compose/target-comparisons.ts';
import type { PublicPicture, PublicRow } from '../contract.ts';

type Frozen = { id: string; hash: string; content: SnapshotContent };

const publicRow = (row: ScorecardRow, facts: ReadonlyMap<string, Fact>, stated?: YearResult): PublicRow => {
  const find = (part: Fact['part'], baseline: Fact['baseline'] = null) =>
    facts.get(factKey({ targetId: row.targetId, part, baseline, band: null })) ?? null;
  const value = find('value');
  const change = statesOtherChange(row, stated) ? null : find('change');
  return {
    targetId: row.targetId,
    ordinal: row.ordinal,
    name: tableName(row),
    area: row.area,
    unit: row.indicator?.unit ?? null,
    band: row.band,
    declaredReason: row.differs ? (row.declared?.reason ?? null) : null,
    computedBand: row.computedBand,
    owner: row.ownerUnit?.name ?? null,
    illustrative: row.illustrative,
    result: value && {
      text: resultCell(row, value, stated),
      factId: value.id,
      isEstimate: value.kind === 'estimate' || value.vintage === 'estimate',
    },
    plans: row.baselines.flatMap((baseline) => {
      const text = planCell(row, baseline);
      const attainment = showsShare(row, baseline, stated) ? find('attainment', baseline.name) : null;
      return text
        ? [
            {
              name: baseline.name,
              label: baseline.label,
              text,
              isRating: baseline.isRating,
              attainment: attainment && factText(attainment),
              attainmentFactId: attainment?.id ?? null,
            },
          ]
        : [];
    }),
    change: change && {
      text: factText(change),
      factId: change.id,
      isResult: change.unit === '%' && Boolean(value?.unit?.startsWith('%')) && change.value === value?.value,
    },
    explanation: row.rating.explanation,
  };
};

export const pictureOf = ({ id, hash, content }: Frozen): PublicPicture => {
  const facts = factsByKey(content.facts);
  const stated = new Map(content.results.map((result) => [result.targetId, result]));
  const toRow = (row: ScorecardRow) => publicRow(row, facts, stated.get(row.targetId));
  const counted = (part: 'count' | 'total', band: Fact['band']) =>
    facts.get(factKey({ targetId: null, part, baseline: null, band }))?.id ?? null;
  return {
    period: content.period,
    ...(showsProgress(content) && { isProgress: true }),
    theme: content.resolution?.theme ?? null,
    resolution: content.resolution?.title ?? null,
    snapshot: { id, period: content.period, takenAt: content.takenAt, hash, reason: content.reason },
    counts: content.counts.map(({ band, count }) => ({ band, count, factId: counted('count', band) })),
    total: content.rows.length,
    totalFactId: counted('total', null),
    targets: content.rows.map((row) => ({
      ...toRow(row),
      parts: partRows(row).map(toRow),
    })),
  };
};
