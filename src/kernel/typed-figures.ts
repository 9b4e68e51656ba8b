// A value that a person typed or imported competes with the figures of documents, dated by the day of its entry.
import type { Kind, Vintage } from './figures.ts';
import { localDay } from './format.ts';
import type { Worded } from './rounding.ts';

/** A value, or the result of a scorecard row, in which a computed figure has no kind. */
type Stored = {
  value: string | null;
  period: string;
  kind: Kind | null;
  vintage: Vintage | null;
  illustrative: boolean;
  reportedAt: string | null;
  source: { start: number | null } | null;
  sourcePage?: string | undefined;
};

export type TypedFigure = Omit<Worded, 'kind'> & {
  value: string;
  kind: 'actual' | 'estimate';
  period: string;
  issuedOn: string;
  savedAt: string;
  source: { text?: null };
};

/** Null for a value that was read from a document or computed, for a forecast and for demo data. */
export const asTypedFigure = (stored: Stored, unit: string | null): TypedFigure | null => {
  const { value, period, kind, vintage, reportedAt } = stored;
  if (value === null || reportedAt === null || kind === null || kind === 'forecast') return null;
  if (stored.illustrative || stored.sourcePage || stored.source?.start != null) return null;
  return {
    value,
    unit,
    qualifier: null,
    approx: null,
    kind: vintage === 'estimate' ? 'estimate' : kind,
    period,
    issuedOn: localDay(reportedAt),
    savedAt: reportedAt,
    source: {},
  };
};
