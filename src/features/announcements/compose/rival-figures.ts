// Results for which another document has a different figure, where no date tells which is the newer one, or where
// the draft states that figure's comparisons.
import { formatDecimal, upperFirst } from '../../../kernel/format.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import { measuredRows } from '../../assessments/index.ts';
import type { Block } from '../contract.ts';
import { todo } from './blocks.ts';
import type { Position } from './order.ts';
import { isSameWords } from './related-targets.ts';
import type { ResultWriter } from './result-writer.ts';

export const amountText = (value: string, unit: string): string =>
  `${formatDecimal(value)}${unit === '%' ? '' : ' '}${unit}`;

/** In characters. */
const LONGEST_TITLE = 120;

export const paperOf = ({ number, title }: YearResult['source']): string => {
  if (number) return `văn bản số ${number}`;
  return `văn bản “${title.length > LONGEST_TITLE ? `${title.slice(0, LONGEST_TITLE).replace(/ \S*$/u, '')}…` : title}”`;
};

export const rivalReminder = (name: string, { value, unit, rival }: YearResult): Block[] =>
  value && unit && rival
    ? [
        todo(
          `“${name}”: bài dùng ${amountText(value, unit)}, còn ${paperOf(rival.source)} nêu ${amountText(rival.value, rival.unit)}. Không rõ số nào mới hơn; kiểm tra rồi giữ một số`,
        ),
      ]
    : [];

const lenderReminder = (name: string, { value, unit, lender }: YearResult): Block[] =>
  value && unit && lender
    ? [
        todo(
          `“${name}”: bài dùng ${amountText(value, unit)} với mức so sánh mà ${paperOf(lender.source)} nêu cho ${amountText(lender.value, lender.unit)}. Kiểm tra mức so sánh còn đúng không`,
        ),
      ]
    : [];

/** A target whose figure was typed or computed does not rest on either document. */
export const rivalFigures = ({ snapshot, results }: ResultWriter, area: Position['area']): Block[] => {
  const bySubject = new Map(snapshot.results.map((result) => [result.subjectId, result]));
  const rows = new Map(measuredRows(snapshot.rows).map((row) => [row.targetId, row]));
  return results.flatMap(({ isComposed, position, subjectId = '', measure, key }) => {
    const result = isComposed && position.area === area ? bySubject.get(subjectId) : undefined;
    const row = rows.get(key);
    if (!result || (row && !isSameWords(row.result?.source, result.source))) return [];
    const name = row?.name.vi ?? upperFirst(measure.indicator);
    return [...rivalReminder(name, result), ...lenderReminder(name, result)];
  });
};
