// The figures from which a report is written. Amounts are million đồng.
import type { DecimalString } from '../../kernel/decimal.ts';
import type { Source } from '../capital-plans/index.ts';
import type { Figures, ProjectFigures, Summary } from '../disbursements/index.ts';
import type { Obstacle } from '../obstacles/index.ts';
import type { Move } from './contract.ts';

export type YearState = {
  summary: Summary;
  /** The slowest first. */
  projects: ProjectFigures[];
  moves: Move[];
  /** Of transfers that are already proposed and await a decision; they are not among the moves. */
  pendingTransfers: DecimalString;
  /** Sums that should be equal and are not. */
  disagreements: string[];
};

export type KeyProject = {
  id: string;
  name: string;
  status: string;
  totalCost: DecimalString | null;
  /** The first milestone not reached at the cut-off. */
  next: { name: string; plannedOn: string; daysLate: number } | null;
};

export type MediumTermRow = { plan: DecimalString; allotted: DecimalString; paid: DecimalString };
export type MediumTerm = MediumTermRow & {
  firstYear: number;
  lastYear: number;
  /** Allotted in the yearly plans to projects that the medium-term plan does not list. */
  outside: DecimalString;
  /** Earlier years of the period whose yearly plan is not entered. */
  missingYears: number[];
  projects: (MediumTermRow & { name: string; unitName: string })[];
};

export type NextPlan = {
  year: number;
  total: DecimalString;
  undivided: DecimalString;
  /** Whether the People's Council has decided it. */
  isDecided: boolean;
  sources: { source: Source; plan: DecimalString }[];
  lines: { name: string; unitName: string; source: Source; plan: DecimalString; isProgramme: boolean }[];
  programmes: DecimalString;
  projectCount: number;
};

export type Outlook = { keyProjects: KeyProject[]; mediumTerm: MediumTerm | null; nextPlan: NextPlan | null };

export type ReportData = YearState & {
  /** The total of the year before at the same cut-off, where that month was reported. */
  yearBefore: Figures | null;
  /** Open at the cut-off. */
  obstacles: Obstacle[];
  /** Only in the yearly report. */
  outlook: Outlook | null;
  illustrative: boolean;
};
