// The reported figures from which Plenum computed the results of targets: quarters, units, inputs of formulas.
import type { Context } from '../../../store/context.ts';
import { measuredRows, type SnapshotContent } from '../../assessments/index.ts';
import { type Indicator, selectIndicators, selectValues, type Value } from '../../indicators/index.ts';

export type ResultInput = { value: Value; indicator: Indicator };

const OF_RESULT = new Set(['value', 'attainment', 'change']);

/** By the id of each fact that rests on the result. A snapshot names the versions, which later corrections do not alter. */
export const listResultInputs = async (
  { db }: Pick<Context, 'db'>,
  snapshots: readonly SnapshotContent[],
): Promise<Map<string, ResultInput[]>> => {
  const computed = snapshots.flatMap(({ rows, facts }) => {
    const byTarget = new Map(measuredRows(rows).map((row) => [row.targetId, row.result?.inputIds]));
    return facts.flatMap(({ id, part, targetId, stated }) => {
      const inputIds = OF_RESULT.has(part) && targetId && !stated ? byTarget.get(targetId) : null;
      return inputIds?.length ? [{ id, inputIds }] : [];
    });
  });
  if (computed.length === 0) return new Map();
  const values = await selectValues(db, { ids: [...new Set(computed.flatMap(({ inputIds }) => inputIds))] });
  const indicators = await selectIndicators(db, { ids: [...new Set(values.map((one) => one.indicatorId))] });
  const inputs = new Map(
    indicators.flatMap((indicator) =>
      values
        .filter(({ indicatorId }) => indicatorId === indicator.id)
        .map((value) => [value.id, { value, indicator }] as const),
    ),
  );
  return new Map(computed.map(({ id, inputIds }) => [id, inputIds.flatMap((one) => inputs.get(one) ?? [])]));
};
