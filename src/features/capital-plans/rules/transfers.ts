// Moves of capital between projects, as changes of the lines of a plan.
import { type DecimalString, decimal, toDecimalString } from '../../../kernel/decimal.ts';
import type { LineInput } from '../contract.ts';
import { keyOfLine, type LineKey, plannedOf, type StoredLine } from './lines.ts';

export type Move = Omit<LineKey, 'projectId'> & {
  fromProjectId: string;
  toProjectId: string;
  amount: DecimalString;
};

const givingLineOf = ({ fromProjectId, source, kind, programme }: Move): LineKey => ({
  projectId: fromProjectId,
  source,
  kind,
  programme,
});

/** What a line can still give after the moves that already draw on it. */
export const freeCapitalOf = (line: StoredLine, moves: readonly Move[]): DecimalString =>
  toDecimalString(
    moves
      .filter((move) => keyOfLine(givingLineOf(move)) === keyOfLine(line))
      .reduce(
        (free, move) => free.minus(move.amount),
        decimal(plannedOf(line)).minus(line.paid).minus(line.closed),
      ),
  );

/** Only `adjusted` changes, so what the Prime Minister and the province first assigned stays visible. */
export const applyMoves = (stored: readonly StoredLine[], moves: readonly Move[]): LineInput[] => {
  const before = new Map(stored.map((line) => [keyOfLine(line), line.adjusted]));
  const lines = new Map<string, LineInput>();
  const adjust = (line: LineKey, amount: DecimalString) => {
    const key = keyOfLine(line);
    const adjusted = decimal(lines.get(key)?.adjusted ?? before.get(key) ?? 0).plus(amount);
    lines.set(key, { ...line, adjusted: toDecimalString(adjusted) });
  };
  for (const move of moves) {
    adjust(givingLineOf(move), `-${move.amount}`);
    adjust({ ...givingLineOf(move), projectId: move.toProjectId }, move.amount);
  }
  return [...lines.values()];
};
