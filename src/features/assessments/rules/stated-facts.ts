// The numbers stated in documents, each with its document.
import type { DecimalString } from '../../../kernel/decimal.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import type { Fact, STATED_NUMBERS } from '../contract/snapshot.ts';

type StatedNumber = (typeof STATED_NUMBERS)[number];
type Draft = Omit<Fact, 'id'>;
type Relation = YearResult['relations'][number];

const PERCENT: ReadonlySet<Relation['type']> = new Set([
  'yoy_pct',
  'avg_annual_pct',
  'pct_of_prior',
  'pct_of_plan',
  'vs_plan_pct',
  'pct_of_central_estimate',
  'pct_of_local_estimate',
  'prior_period_pct',
  'year_end_pct',
  'vs_other_pct',
  'pct_of_other',
  'share_pct',
]);
const CHANGES: ReadonlySet<Relation['type']> = new Set(['yoy_pct', 'yoy_pp', 'yoy_abs', 'avg_annual_pct']);
const SHARES: ReadonlySet<Relation['type']> = new Set([
  'pct_of_plan',
  'pct_of_central_estimate',
  'pct_of_local_estimate',
]);

const partOf = (type: Relation['type']): Fact['part'] => {
  if (CHANGES.has(type)) return 'change';
  return SHARES.has(type) ? 'attainment' : 'comparison';
};

const unitOf = ({ type, unit }: Relation, result: YearResult): string | null => {
  if (PERCENT.has(type)) return '%';
  if (type === 'yoy_pp' || type === 'contribution_pp') return unit ?? 'điểm %';
  if (type === 'yoy_times') return 'lần';
  return type === 'rank' ? null : (unit ?? result.unit);
};

const numberOf = ({ value, valueMin, numerator }: Relation): DecimalString | null =>
  value ?? valueMin ?? numerator ?? null;

type Pair = Pick<Relation, 'valueMin' | 'valueMax' | 'denominator'>;

/** With the denominator or the upper end of a range, which a text prints as a number of its own. */
export const withSecond = (first: Draft, { valueMin, valueMax, denominator }: Pair): Draft[] => {
  if (denominator) return [first, { ...first, value: denominator, second: 'denominator' }];
  return valueMin && valueMax ? [first, { ...first, value: valueMax, second: 'max' }] : [first];
};

/** All numbers that can be inserted into a text, by subject and part. */
export const statedFacts = (result: YearResult): Draft[] => {
  const of = (
    number: StatedNumber,
    part: Fact['part'],
    value: DecimalString | null,
    { unit = result.unit, source = result.source, period = result.period, repeat = 0 } = {},
  ): Draft[] =>
    value === null
      ? []
      : [
          {
            part,
            baseline: null,
            targetId: null,
            band: null,
            value,
            unit,
            indicator: null,
            name: { vi: result.name, en: result.name },
            orgUnit: null,
            period,
            kind: result.kind,
            vintage: null,
            valueId: null,
            version: null,
            source,
            reportedBy: result.reportedBy,
            reportedAt: result.reportedAt,
            illustrative: false,
            stated: { subjectId: result.subjectId, number, ...(repeat > 0 && { repeat }) },
          },
        ];
  const { previous } = result;
  return [
    ...of('value', 'value', result.value),
    ...of('value_min', 'value', result.valueMin),
    ...of('value_max', 'value', result.valueMax),
    ...result.relations.flatMap((relation, i, all) =>
      of(relation.type, partOf(relation.type), numberOf(relation), {
        unit: unitOf(relation, result),
        source: relation.source,
        repeat: all.slice(0, i).filter(({ type }) => type === relation.type).length,
      }).flatMap((first) => withSecond(first, relation)),
    ),
    ...(previous ? of('previous', 'previous', previous.value, previous) : []),
  ];
};
