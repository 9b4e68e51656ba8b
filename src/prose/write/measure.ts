// What the writer is given: the facts of prose/facts.ts without their places in a text, plus what only a
// writer needs to choose words by.
import type { Measure, Relation } from '../facts.ts';

export type RelationToWrite = Omit<Relation, 'span'> & {
  basisEn?: string;
  /** Of the figure of the year before: only its estimate is known. */
  isEstimate?: boolean;
  /** The measure this number is the value of, where it is one of its own: a plan, a baseline. */
  measureId?: string;
};

export type MeasureToWrite = Pick<
  Measure,
  | 'indicator'
  | 'value'
  | 'valueMin'
  | 'valueMax'
  | 'unit'
  | 'qualifier'
  | 'approx'
  | 'change'
  | 'isAddition'
  | 'kind'
  | 'period'
  | 'countedTo'
  | 'priceBasis'
> & {
  id: string;
  relations: readonly RelationToWrite[];
  indicatorEn?: string;
  unitEn?: string;
  /** Which way is good: chooses between "đạt", "giảm còn" and "duy trì". */
  direction?: 'up' | 'down' | 'keep' | 'none';
  /** Rated as met or not; without a rating the first share of a plan decides. */
  met?: boolean;
  /** It says more about the measure before it, and is written in the same sentence. */
  continues?: boolean;
  /** It is the measure before it in another currency, or the count from which that rate was computed. */
  isEquivalent?: boolean;
  /** It is listed below a head such as "Cơ cấu kinh tế". */
  isShare?: boolean;
  /** Its name where it continues the measure before it. */
  shortName?: string;
  /** It is a part of the last measure before it that is none, and is written in the sentence after that. */
  isPart?: boolean;
  /** Measures of different topics share no sentence. */
  topic?: number;
  /** Why there is no figure, where there is none: "Cục Thống kê chưa công bố". */
  noFigureReason?: string;
};

/** A fact as it was read, ready to be written. */
export const measureToWrite = (measure: Measure, id: string): MeasureToWrite => {
  const { start: _start, end: _end, text: _text, confidence: _confidence, relations, ...facts } = measure;
  return { ...facts, id, relations: relations.map(({ span: _span, ...relation }) => relation) };
};

export const hasFigure = (measure: MeasureToWrite): boolean =>
  measure.value !== undefined || (measure.valueMin !== undefined && measure.valueMax !== undefined);
