// The targets of the year: those of the saved resolution, or of the document under review that sets them.

import type { Area, Direction, Method, Operator } from '../../../kernel/figures.ts';
import { upperFirst } from '../../../kernel/format.ts';
import { firstOf } from '../../../kernel/must-get.ts';
import type { ScorecardRow } from '../../assessments/contract.ts';
import { planQualifier, tableName } from '../../assessments/rules.ts';
import { guessFieldsOf, measuredName, operatorOf, wantedOf } from '../../readings/rules.ts';
import { methodFor } from '../../resolutions/rules.ts';
import type { Stated } from '../contract.ts';
import { isInPlay, isPlan, type Paper, signedQualifier, toStated } from './paper.ts';

type Level = {
  id: string;
  isRating: boolean;
  value: string | null;
  valueMin: string | null;
  valueMax: string | null;
};

/** A target with the data needed to rate a figure against it. */
export type Column = {
  id: string;
  name: string;
  unit: string | null;
  area: Area;
  targetId: string | null;
  plans: Stated[];
  operator: Operator;
  method: Method;
  params: ScorecardRow['params'];
  direction: Direction;
  baselines: Level[];
  /** The target's rating from saved data. */
  row: ScorecardRow | null;
};

const ratedFirst = ({ baselines }: ScorecardRow) =>
  baselines.toSorted((a, b) => Number(b.isRating) - Number(a.isRating));

export const columnOfRow = (row: ScorecardRow): Column => ({
  id: row.indicator?.id ?? row.targetId,
  name: tableName(row).vi,
  unit: row.indicator?.unit ?? null,
  area: row.area,
  targetId: row.targetId,
  plans: ratedFirst(row).map((baseline) => ({
    value: baseline.value,
    valueMin: baseline.valueMin,
    valueMax: baseline.valueMax,
    qualifier: signedQualifier(planQualifier(row, baseline), baseline.value),
    unit: row.indicator?.unit ?? null,
    period: row.period,
    isEstimate: false,
    share: null,
  })),
  operator: row.operator,
  method: row.method,
  params: row.params,
  direction: row.indicator?.direction ?? 'none',
  baselines: row.baselines,
  row,
});

/** One column for each subject; several levels of one target stay together. */
export const columnsOfPaper = (paper: Pick<Paper, 'figures'>): Column[] => {
  const plans = paper.figures.filter((one) => isPlan(one) && one.subject && one.state.status !== 'left_out');
  return [...Map.groupBy(plans, (one) => one.subject ?? '')].map(([id, levels]) => {
    const chosen = levels.find(isInPlay) ?? firstOf(levels);
    const { fact } = chosen;
    const unit = fact.unit ?? null;
    const { area, direction } = guessFieldsOf(measuredName(fact), unit, fact);
    const operator = operatorOf(fact, direction);
    const name = upperFirst(measuredName(fact));
    return {
      id,
      name: tableName({
        name: { vi: name, en: name },
        operator,
        method: wantedOf(fact).isGrowth ? 'difference' : 'ratio',
        params: {},
        indicator: { unit },
        baselines: [{ source: fact }],
      }).vi,
      unit,
      area,
      targetId: null,
      plans: levels.map(toStated),
      operator,
      method: methodFor(operator, {}, { method: direction === 'down' ? 'inverse' : 'ratio', direction }),
      params: {},
      direction,
      baselines: [{ id, isRating: true, ...toStated(chosen) }],
      row: null,
    };
  });
};
