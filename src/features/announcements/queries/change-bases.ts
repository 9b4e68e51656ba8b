// The figures of the year before from which Plenum computed the changes of targets.
import type { SourceRef } from '../../../kernel/figures.ts';
import { getPeriod, type Period, samePeriodBefore } from '../../../kernel/period.ts';
import type { Context } from '../../../store/context.ts';
import { measuredRows, type SnapshotContent } from '../../assessments/index.ts';
import { selectValues } from '../../indicators/index.ts';

export type ChangeBase = {
  value: string;
  unit: string | null;
  period: Period;
  isEstimate: boolean;
  source: SourceRef | null;
};

/** By the id of the change's fact. A snapshot names the version of the value, which later corrections do not alter. */
export const listChangeBases = async (
  { db }: Pick<Context, 'db'>,
  snapshots: readonly SnapshotContent[],
): Promise<Map<string, ChangeBase>> => {
  const changes = snapshots.flatMap(({ rows, facts }) => {
    const byTarget = new Map(measuredRows(rows).map((row) => [row.targetId, row]));
    return facts.flatMap(({ id, part, targetId }) => {
      const row = part === 'change' && targetId ? byTarget.get(targetId) : null;
      const value = row?.change?.previousValue;
      return value ? [{ id, row, value, valueId: row.change?.previousValueId }] : [];
    });
  });
  const values = await selectValues(db, { ids: changes.flatMap(({ valueId }) => valueId ?? []) });
  return new Map(
    changes.map(({ id, row, value, valueId }) => {
      const stored = values.find((one) => one.id === valueId);
      const base = {
        value,
        unit: row.indicator?.unit ?? null,
        period: samePeriodBefore(getPeriod(row.period)),
        isEstimate: stored?.kind === 'estimate' || stored?.vintage === 'estimate',
        source: stored?.source ?? null,
      };
      return [id, base];
    }),
  );
};
