// A change that Plenum computed from the figures of two years. After a merger, the earlier one can be of a smaller territory.
import { decimal } from '../../../kernel/decimal.ts';
import { formatDecimal } from '../../../kernel/format.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import { measuredRows, type ScorecardRow, type SnapshotContent } from '../../assessments/index.ts';
import type { Block } from '../contract.ts';
import { todo } from './blocks.ts';
import { relationsOf } from './measures.ts';

/** In per cent. */
const [MOST_GROWTH, MOST_FALL] = [60, 40];
/** Small counts double by chance: 2 communes, then 5. */
const LEAST_COUNT = 20;

const isSmallCount = (value: string | null | undefined): boolean =>
  decimal(value ?? 0).isInteger() && Number(value) < LEAST_COUNT;

const describeChange = (row: ScorecardRow, result: YearResult | undefined): string | null => {
  if (row.change?.basis !== 'computed' || row.change.mode === 'points') return null;
  if (isSmallCount(row.change.previousValue) && isSmallCount(row.result?.value)) return null;
  if (result?.relations.some(({ type }) => /^(?:yoy_|pct_of_prior|prior_value)/.test(type))) return null;
  const growth = relationsOf(row, result).find(({ relation }) => relation.type === 'yoy_pct')?.relation.value;
  if (growth === undefined || (Number(growth) <= MOST_GROWTH && Number(growth) >= -MOST_FALL)) return null;
  // Accidents and poor households are meant to fall, and often do so steeply.
  if (Number(growth) < 0 && row.indicator?.direction === 'down') return null;
  return `“${row.name.vi}” ${Number(growth) > 0 ? 'tăng' : 'giảm'} ${formatDecimal(growth.replace('-', ''))}%`;
};

/** One reminder for all, because a merger changes most amounts at once. */
export const largeChangeReminders = ({ rows, results }: SnapshotContent): Block[] => {
  const changes = measuredRows(rows).flatMap(
    (row) =>
      describeChange(
        row,
        results.find(({ targetId }) => targetId === row.targetId),
      ) ?? [],
  );
  return changes.length === 0
    ? []
    : [
        todo(
          `Kiểm tra số của hai năm có cùng địa bàn, cùng phạm vi không (nhất là khi có sáp nhập). So với năm trước, Plenum tự tính: ${changes.join('; ')}`,
        ),
      ];
};
