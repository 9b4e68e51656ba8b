// What proposed lines do to the lines of a plan.
import { type DecimalString, decimal } from '../../../kernel/decimal.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import type { Words } from '../../../kernel/problem.ts';
import type { CapitalLine, LineInput, PlanHead } from '../contract.ts';

export type LineKey = Pick<CapitalLine, 'projectId' | 'source' | 'kind' | 'programme'>;
type LineValues = Pick<CapitalLine, 'assigned' | 'added' | 'adjusted' | 'priority' | 'payableUntil'>;
export type StoredLine = LineKey &
  LineValues &
  Pick<CapitalLine, 'id' | 'reportedMonth'> & {
    /** For a line of a medium-term plan: what the yearly plans paid from it. */
    paid: DecimalString;
    /** Carried into the next year or cancelled. */
    closed: DecimalString;
  };
/** `before` is null for a new line, `after` for a removed one. */
export type LineChange = LineKey & { index: number; before: StoredLine | null; after: LineValues | null };

export const keyOfLine = (line: Pick<LineInput, keyof LineKey>): string =>
  `${line.projectId} ${line.source} ${line.kind} ${line.programme ?? ''}`;

export const plannedOf = (line: Pick<LineValues, 'assigned' | 'added' | 'adjusted'>): DecimalString =>
  sumAmounts([line.assigned, line.added, line.adjusted]);

export const yearsOfPlan = ({ firstYear, lastYear }: Pick<PlanHead, 'firstYear' | 'lastYear'>): string =>
  firstYear === lastYear ? String(firstYear) : `${firstYear}–${lastYear}`;

export const nameOfPlan = (plan: Pick<PlanHead, 'kind' | 'firstYear' | 'lastYear'>): Words =>
  plan.kind === 'yearly'
    ? { vi: `kế hoạch vốn năm ${plan.firstYear}`, en: `capital plan of ${plan.firstYear}` }
    : { vi: `kế hoạch trung hạn ${yearsOfPlan(plan)}`, en: `medium-term plan ${yearsOfPlan(plan)}` };

const valuesAfter = (line: LineInput, before: StoredLine | null): LineValues => ({
  assigned: line.assigned ?? before?.assigned ?? '0',
  added: line.added ?? before?.added ?? '0',
  adjusted: line.adjusted ?? before?.adjusted ?? '0',
  priority: line.priority === undefined ? (before?.priority ?? null) : line.priority,
  payableUntil: line.payableUntil === undefined ? (before?.payableUntil ?? null) : line.payableUntil,
});

/** One entry for each proposed line, also where it changes nothing. */
export const toChanges = (stored: readonly StoredLine[], lines: readonly LineInput[]): LineChange[] => {
  const byKey = new Map(stored.map((line) => [keyOfLine(line), line]));
  return lines.map((line, index) => {
    const { projectId, source, kind, programme = null } = line;
    const before = byKey.get(keyOfLine(line)) ?? null;
    const after = line.remove ? null : valuesAfter(line, before);
    return { projectId, source, kind, programme, index, before, after };
  });
};

export const isEffective = ({ before, after }: LineChange): boolean =>
  before && after
    ? before.priority !== after.priority ||
      before.payableUntil !== after.payableUntil ||
      (['assigned', 'added', 'adjusted'] as const).some((field) => !decimal(before[field]).eq(after[field]))
    : before !== after;
