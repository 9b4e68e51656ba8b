// What the checks of a plan work on, and what they return.
import { type Decimal, type DecimalString, decimal } from '../../../kernel/decimal.ts';
import type { Words } from '../../../kernel/problem.ts';
import type { DecidedTotal, PlanHead, Priority, ProjectRef, Source, Warning } from '../contract.ts';
import type { LineKey } from './lines.ts';

export type CheckedLine = LineKey & { planned: DecimalString; priority: Priority | null };

/** The yearly plans' figures for one project and source. Allotted amounts are net of cancelled capital. */
export type History = {
  source: Source;
  /** In all years before the checked plan. */
  allottedBefore: DecimalString;
  /** The part of that inside the medium-term period. */
  allottedInPeriod: DecimalString;
  /** Accepted volume of the period, up to the checked plan's last year. */
  accepted: DecimalString;
  /** Earlier years with capital other than for preparation. */
  years: readonly number[];
  /** Null where the year before has no such line. */
  unpaidLastYear: DecimalString | null;
};

export type ProjectFacts = ProjectRef & {
  group: string | null;
  totalCost: DecimalString | null;
  isHalted: boolean;
  /** Those named in the decision to invest; empty where none is recorded. */
  sources: readonly Source[];
  mediumTerm: readonly CheckedLine[];
  history: readonly History[];
};

export type PlanFacts = {
  plan: PlanHead;
  /** The period around a yearly plan; null where there is none, and for a medium-term plan. */
  mediumTerm: PlanHead | null;
  totals: readonly DecidedTotal[];
  lines: readonly CheckedLine[];
  projects: ReadonlyMap<string, ProjectFacts>;
  today: string;
};

export type Found = {
  check: Warning;
  projectId: string | null;
  source: Source | null;
  /** The amount or count at issue; an explanation is given for this value only. */
  extent: Decimal | number;
  message: Words;
};

const ZERO = decimal(0);

export const sumOf = <Item>(items: readonly Item[], amount: (item: Item) => DecimalString): Decimal =>
  items.reduce<Decimal | null>((sum, item) => sum?.plus(amount(item)) ?? decimal(amount(item)), null) ?? ZERO;
export const sumPlanned = (lines: readonly CheckedLine[]): Decimal => sumOf(lines, (line) => line.planned);
