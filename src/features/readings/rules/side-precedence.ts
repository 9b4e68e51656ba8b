// When a side figure, such as the growth beside an amount, takes the place of another document's figure.
import { decimal } from '../../../kernel/decimal.ts';
import { isGrowthFigure } from './growth.ts';
import type { Rival } from './precedence.ts';
import { type Dated, revisesGrowth, rounds } from './revisions.ts';
import { isComputed, type SideFigure } from './side-figures.ts';

/**
 * A document without a date counts as newer than those written before the last days of the year. An estimate without a
 * date gives way to whatever is saved after it, and a result to a document of the next year.
 */
const isOutdated = (figure: Dated, issuedOn: string | null): boolean =>
  figure.issuedOn === null
    ? figure.kind === 'estimate' || (issuedOn ?? '') > `${figure.period}-12-31`
    : figure.issuedOn < (issuedOn ?? `${figure.period}-12-20`);

/** "Tăng trên 13%" gives way to the 13,28% beside an amount, and so does an undated 13,25% of the GRDP. */
const refines = (own: Dated, known: Dated): boolean =>
  rounds(known, own) ||
  (!own.issuedOn && !known.issuedOn && own.value !== known.value && revisesGrowth(own, known));

/** Whether a figure that a document states by itself lets a side figure of another document take its place. */
export const yieldsToSide = (stated: Dated, side: SideFigure, dated: Dated): boolean =>
  isOutdated(stated, dated.issuedOn) || (!isComputed(side) && refines(dated, stated));

/** In points. */
const MOST_ROUNDED = 0.5;
const HEDGED = /(?:hơn|trên|gần|khoảng) (\d+) ?%/gu;

/** "Tăng hơn 8%" in a later article only repeats the 8,02% of a report. */
const isRounding = ({ value, text }: SideFigure, known: string | null | undefined): boolean =>
  value != null &&
  known != null &&
  decimal(known).minus(value).abs().lt(MOST_ROUNDED) &&
  [...text.matchAll(HEDGED)].some(([, size = '']) => decimal(value).abs().eq(size));

/** Whether the stored value says more than the side figure of a later document. */
export const sideGivesWay = (side: SideFigure, known: Pick<Rival, 'value' | 'note'>): boolean =>
  isRounding(side, known.value) || (isComputed(side) && isGrowthFigure(side) && !isComputed(known));

/** In points. */
const MOST_REVISED_SHARE = 20;

/** "Xử lý 5/9 vụ án" in a later report does not revise a clearance rate of 91%. */
export const isOtherShare = ({ form, value }: SideFigure, known: string | null | undefined): boolean =>
  form === 'share' &&
  value != null &&
  known != null &&
  decimal(known).minus(value).abs().gt(MOST_REVISED_SHARE);
