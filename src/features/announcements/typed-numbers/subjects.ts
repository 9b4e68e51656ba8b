// Finds the facts of a snapshot that a typed number can stand for.
import { convertMeasure } from '../../../kernel/measure.ts';
import { mustGet } from '../../../kernel/must-get.ts';
import { type Fact, measuredRows, type SnapshotContent } from '../../assessments/index.ts';
import { isCount } from '../../document-figures/index.ts';
import {
  GOOD_SUGGESTION,
  indexNames,
  isGrowthFigure,
  measuredName,
  suggestIndicators,
  wantedOf,
} from '../../readings/index.ts';
import { OF_PLAN } from '../compose/measures.ts';
import type { Claim } from './claims.ts';

type Subject = { id: string; names: string[]; unit: string; isGrowth: boolean; facts: Fact[] };

const isGrowthRate = ({ part, unit, stated }: Fact): boolean =>
  stated ? stated.number === 'yoy_pct' : part === 'change' && unit === '%';

/** A target and what documents state about it are one subject. */
const listSubjects = ({ facts, rows, results }: SnapshotContent): Subject[] => {
  const resultOf = new Map(results.map((one) => [one.subjectId, one]));
  const rowOf = new Map(measuredRows(rows).map((row) => [row.targetId, row]));
  const idOf = ({ targetId, stated }: Fact) =>
    stated ? (resultOf.get(stated.subjectId)?.targetId ?? stated.subjectId) : targetId;
  return [
    ...Map.groupBy(
      facts.filter(({ value, second }) => value !== null && !second),
      idOf,
    ),
  ].flatMap(([id, own]) => {
    if (id === null || isCount(id)) return [];
    const row = rowOf.get(id);
    const result = resultOf.get(id);
    const isFall = row ? row.operator === 'reduce_by' && !row.params.base : result?.change === 'by';
    const names = [
      ...new Set(own.map(({ name }) => measuredName({ indicator: name.vi, change: isFall ? 'by' : null }))),
    ];
    const unit = own[0]?.unit ?? '';
    const isGrowth = row ? row.method === 'difference' : Boolean(result && isGrowthFigure(result));
    const subject = { id, names, unit, isGrowth, facts: own };
    // "Xuất khẩu tăng 9%" names the growth of an amount.
    const growths = unit === '%' ? [] : own.filter(isGrowthRate);
    return growths.length
      ? [subject, { id: `${id} growth`, names, unit: '%', isGrowth: true, facts: growths }]
      : subject;
  });
};

const hasRole = (fact: Fact, type: Claim['type']): boolean => {
  const { part, baseline, stated } = fact;
  if (stated?.number === type) return true;
  if (type === 'pct_of_plan' && OF_PLAN.test(fact.name.vi)) return part === 'value';
  switch (type) {
    case 'value':
      return part === 'value' && stated?.number !== 'value_max';
    case 'plan_value':
      return part === 'plan';
    case 'prior_value':
      return part === 'previous';
    case 'pct_of_plan':
    case 'vs_plan_pct':
    case 'pct_of_local_estimate':
      return part === 'attainment' && baseline !== 'central' && stated?.number !== 'pct_of_central_estimate';
    case 'pct_of_central_estimate':
      return part === 'attainment' && baseline === 'central';
    case 'yoy_pct':
      return isGrowthRate(fact);
    case 'yoy_pp':
      return !stated && part === 'change' && !isGrowthRate(fact);
    default:
      return false;
  }
};

/** The fact's number in the unit of the claim; null where they count different things. */
export const valueFor = ({ value, unit }: Fact, claim: Claim): string | null =>
  value !== null && unit && claim.unit ? convertMeasure(value, unit, claim.unit) : value;

/** "Có 68 xã đạt chuẩn" does not contradict "có thêm 3 xã". */
const isAddedToTotal = ({ name }: Fact, { measure }: Claim): boolean =>
  name.vi.includes('thêm') && !measure.isAddition && !measure.indicator.includes('thêm');

const roleIn = (period: string, { type, measure }: Claim): Claim['type'] | null => {
  if ((measure.period ?? period) === period) return type;
  return type === 'value' && Number(measure.period) === Number(period) - 1 ? 'prior_value' : null;
};

export const createCounterpartFinder = (
  snapshot: SnapshotContent,
  home: string,
): ((claim: Claim) => Fact[]) => {
  const subjects = new Map(listSubjects(snapshot).map((one) => [one.id, one]));
  // Without sizes, so that a number with a digit too many still finds its subject.
  const index = indexNames(
    [...subjects.values()].map(({ id, names: [nameVi = '', ...synonyms], unit, isGrowth }) => ({
      id,
      code: id,
      nameVi,
      synonyms,
      unit,
      isGrowth,
      latest: null,
    })),
    home,
  );
  return (claim) => {
    const role = roleIn(snapshot.period, claim);
    if (!role || claim.measure.place) return [];
    // A similar name is not enough: "chi ngân sách" with the figure of "thu ngân sách" is the error to be found.
    return suggestIndicators(index, wantedOf(claim.measure))
      .filter(({ score }) => score >= GOOD_SUGGESTION)
      .flatMap(({ id }) => mustGet(subjects, id).facts)
      .filter(
        (fact) => hasRole(fact, role) && valueFor(fact, claim) !== null && !isAddedToTotal(fact, claim),
      );
  };
};
