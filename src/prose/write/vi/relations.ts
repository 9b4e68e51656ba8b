// Relations of a figure to a plan, to last year or to others, in Vietnamese.

import { formatDecimal } from '../../../kernel/format.ts';
import { isResultKind } from '../../../kernel/measure-kinds.ts';
import { parsePeriod, periodName, samePeriodBefore } from '../../../kernel/period.ts';
import {
  binderOf,
  differenceUnit,
  fallsShort,
  hasNumber,
  POINTS,
  type RelationPlace,
  relationFigure,
} from '../bases.ts';
import { type Figure, magnitude, signOf } from '../figure.ts';
import { headlineOf } from '../headline.ts';
import type { RelationToWrite } from '../measure.ts';
import { plain, type Run } from '../written.ts';

/** The basis of a plan that stands beside the result of a part of the year. */
export const PLAN_OF_YEAR = 'kế hoạch cả năm';
const PLAN_OF_SPAN = /^kế hoạch giai đoạn \d{4} - \d{4}$/u;

const figureRuns = (place: RelationPlace, figure: Figure): Run[] => relationFigure(place, figure, 'vi');

/** "cùng kỳ", "cùng kỳ năm trước", "năm 2020". */
const before = ({ measure, style }: RelationPlace): string => {
  const period = measure.period === undefined ? null : parsePeriod(measure.period);
  if (style.than === 'year' && period?.kind === 'year') return periodName(samePeriodBefore(period));
  return style.than === 'same_period_before' ? 'cùng kỳ năm trước' : 'cùng kỳ';
};

const BASES: Partial<Record<RelationToWrite['type'], string>> = {
  pct_of_plan: 'kế hoạch',
  pct_of_central_estimate: 'dự toán Trung ương giao',
  pct_of_local_estimate: 'dự toán địa phương phấn đấu',
};

const baseName = ({ measure, relation }: RelationPlace): string => {
  if (relation.basis) return relation.basis;
  const counted = measure.relations.some((other) => other.type === 'ratio');
  return relation.type === 'pct_of_plan' && counted ? 'chỉ tiêu' : (BASES[relation.type] ?? '');
};

/** Under four fifths of a plan that has run its time. Within the year, a share of the yearly plan is no shortfall. */
const isFarBelow = ({ measure, relation }: RelationPlace): boolean => {
  const period = measure.period === undefined ? null : parsePeriod(measure.period);
  const over = period?.kind === 'year' && isResultKind(measure.kind);
  return over && Number.parseInt(relation.value ?? relation.valueMax ?? '100', 10) < 80;
};

/**
 * A share that stands for the figure takes its verb: "Giải ngân đạt 96% kế hoạch". A later base may borrow the verb of
 * the one before it only where both take the same.
 */
export const baseVerb = (place: RelationPlace): string => {
  const followsFigure = headlineOf(place.measure).shape !== 'none';
  const equals = followsFigure && (fallsShort(place.relation) || place.style.equals);
  return (isFarBelow(place) ? 'chỉ ' : '') + (equals ? 'bằng ' : 'đạt ');
};

const ofBase = (place: RelationPlace, verbless: boolean): Run[] => [
  plain(verbless ? '' : baseVerb(place)),
  ...figureRuns(place, { ...place.relation, unit: '%' }),
  plain(` ${baseName(place)}`),
];

const change = (place: RelationPlace, unit: string | undefined, than: string, middle = ''): Run[] => {
  const figure = { ...place.relation, unit };
  const sign = signOf(figure);
  if (sign === 'none') return [unchanged(place, than)];
  if (sign === 'mixed') return [plain(`biến động${middle} `), ...figureRuns(place, figure), plain(than)];
  return [
    plain(`${sign === 'rise' ? 'tăng' : 'giảm'}${middle} `),
    ...figureRuns(place, magnitude(figure)),
    plain(than),
  ];
};
const unchanged = (place: RelationPlace, than: string): Run =>
  binderOf(place)(
    place.relation.type === 'yoy_pct' ? `tương đương ${before(place)}` : `không thay đổi${than}`,
    place.relation.type,
  );

/** Last year's figure of a measure that is a change is a change too: "giảm 2%, năm 2023 giảm 1,6%". */
const priorValue = (place: RelationPlace): Run[] => {
  const { measure, relation } = place;
  const figure = { ...relation, unit: relation.unit ?? measure.unit };
  // A value that a document puts beside a change can also be the level that it started from.
  const isFall = figure.unit === '%' && signOf(figure) === 'fall' && measure.change !== 'by';
  const shape = isFall ? 'growth' : relation.measureId !== undefined && headlineOf(measure).shape;
  const time = before(place) + (relation.isEstimate ? ' ước' : '');
  if (shape !== 'by' && shape !== 'growth')
    return [plain(`${time}${/\d$/.test(time) ? ' là' : ''} `), ...figureRuns(place, figure)];
  const fell = (shape === 'by') !== (signOf(figure) === 'fall');
  return [plain(`${time} ${fell ? 'giảm' : 'tăng'} `), ...figureRuns(place, magnitude(figure))];
};

/** "vượt 3,2% kế hoạch", "thấp hơn 3,2% so với kế hoạch"; where less is better, more is only "cao hơn". */
const againstPlan = (place: RelationPlace, unit: string | undefined): Run[] => {
  const figure = { ...place.relation, unit };
  const base = place.relation.basis ?? 'kế hoạch';
  const sign = signOf(figure);
  if (sign === 'none') return [binderOf(place)(`đúng bằng ${base}`, place.relation.type)];
  const size = figureRuns(place, magnitude(figure));
  if (sign === 'fall') return [plain('thấp hơn '), ...size, plain(` so với ${base}`)];
  if (place.measure.direction === 'down') return [plain('cao hơn '), ...size, plain(` so với ${base}`)];
  return [plain('vượt '), ...size, plain(unit === '%' ? ` ${base}` : ` so với ${base}`)];
};

const OTHER_PLACE = /bình quân|trung bình|chung|cả nước|toàn (?:quốc|tỉnh|vùng)/iu;

/** A figure rises or falls from an earlier one, but is higher or lower than that of another place. */
const againstOther = (place: RelationPlace, unit: string | undefined): Run[] => {
  const { basis = 'mốc so sánh' } = place.relation;
  const figure = { ...place.relation, unit };
  const sign = signOf(figure);
  if (!OTHER_PLACE.test(basis) || (sign !== 'rise' && sign !== 'fall'))
    return change(place, unit, ` so với ${basis}`);
  return [
    plain(sign === 'rise' ? 'cao hơn ' : 'thấp hơn '),
    ...figureRuns(place, magnitude(figure)),
    plain(` so với ${basis}`),
  ];
};

/** How many provinces there were before and after the mergers of 2025. */
export const OF_PROVINCES: ReadonlySet<string> = new Set(['63', '34']);

const rank = (place: RelationPlace): Run[] => {
  const { value, numerator = value, denominator, unit, basis } = place.relation;
  if (numerator === undefined) return [];
  const bind = binderOf(place);
  const ranked = unit ?? (!basis && OF_PROVINCES.has(denominator ?? '') ? 'tỉnh, thành phố' : '');
  const among =
    (ranked ? ` ${ranked}` : '') + (basis ? ` ${denominator === undefined ? '' : 'trong '}${basis}` : '');
  if (denominator === undefined)
    return [
      plain('xếp thứ '),
      bind(numerator === '1' ? 'nhất' : formatDecimal(numerator), 'rank'),
      plain(among),
    ];
  return [
    plain('xếp thứ '),
    bind(formatDecimal(numerator), 'rank'),
    plain('/'),
    bind(formatDecimal(denominator), 'rank_of'),
    plain(among),
  ];
};

const ratio = (place: RelationPlace): Run[] => {
  const { numerator, denominator, unit } = place.relation;
  if (numerator === undefined || denominator === undefined) return [];
  const bind = binderOf(place);
  return [
    bind(formatDecimal(numerator), 'ratio'),
    plain('/'),
    bind(formatDecimal(denominator), 'ratio_of'),
    plain(unit ? ` ${unit}` : ''),
  ];
};

/** One relation as a clause; `verbless` where the base before it lent its verb. */
export const relationClause = (place: RelationPlace, verbless = false): Run[] => {
  if (!hasNumber(place.relation)) return [];
  const { relation, measure } = place;
  const unit = differenceUnit(relation.unit ?? measure.unit);
  const than = ` so với ${before(place)}`;
  switch (relation.type) {
    case 'pct_of_plan':
    case 'pct_of_central_estimate':
    case 'pct_of_local_estimate':
      return ofBase(place, verbless);
    case 'vs_plan_pct':
      return againstPlan(place, '%');
    case 'vs_plan_abs':
      return againstPlan(place, unit);
    case 'yoy_pct':
      return change(place, '%', than);
    case 'yoy_pp':
      return change(place, relation.unit ?? POINTS, than);
    case 'yoy_abs':
      return change(place, unit, than);
    case 'avg_annual_pct':
      return change(place, '%/năm', '', ' bình quân');
    case 'pct_of_prior':
      return [
        plain('bằng '),
        ...figureRuns(place, { ...relation, unit: '%' }),
        plain(` so với ${relation.basis ?? before(place)}`),
      ];
    case 'yoy_times':
      if (signOf(relation) === 'fall') return change(place, 'lần', than);
      return [
        plain('gấp '),
        ...figureRuns(place, { ...relation, unit: 'lần' }),
        plain(` so với ${before(place)}`),
      ];
    case 'prior_period_pct':
      return change(place, '%', ` so với ${relation.basis ?? 'kỳ trước'}`);
    case 'year_end_pct':
      return change(place, '%', ` so với ${relation.basis ?? 'tháng 12 năm trước'}`);
    case 'vs_other_pct':
      return againstOther(place, '%');
    case 'vs_other_abs':
      if (unit === 'lần' && !relation.value?.startsWith('-'))
        return [
          plain('gấp '),
          ...figureRuns(place, { ...relation, unit }),
          plain(` so với ${relation.basis ?? 'mốc so sánh'}`),
        ];
      return againstOther(place, unit);
    case 'pct_of_other':
      return [
        plain('bằng '),
        ...figureRuns(place, { ...relation, unit: '%' }),
        plain(` ${relation.basis?.replace(/^(?=\d{4}$)/, 'năm ') ?? 'mốc so sánh'}`),
      ];
    case 'prior_value':
      return priorValue(place);
    case 'other_value':
      return [
        plain(`${relation.basis?.replace(/^GDP$/, 'GDP cả nước') ?? 'mốc so sánh'} là `),
        ...figureRuns(place, { ...relation, unit: relation.unit ?? measure.unit }),
      ];
    case 'share_pct':
      return [
        plain(relation.basis?.startsWith('vào ') ? 'đóng góp ' : 'chiếm '),
        ...figureRuns(place, { ...relation, unit: '%' }),
        plain(relation.basis ? ` ${relation.basis}` : ''),
      ];
    case 'contribution_pp':
      return [plain('đóng góp '), ...figureRuns(place, { ...relation, unit: POINTS })];
    case 'plan_value': {
      const plan = { ...relation, unit: relation.unit ?? measure.unit, led: true };
      // After "giảm 8%", a bare "kế hoạch 9%" would be a planned fall.
      const opposite = measure.change === 'by' ? 'giảm ' : 'tăng ';
      const rise = signOf(measure) === 'fall' ? opposite : '';
      const { basis = '' } = relation;
      const name = basis === PLAN_OF_YEAR ? basis : PLAN_OF_SPAN.test(basis) ? `${basis} là` : 'kế hoạch';
      return [
        plain(`${name} ${signOf(plan) === 'fall' ? 'giảm ' : rise}`),
        ...figureRuns(place, magnitude(plan)),
      ];
    }
    case 'rank':
      return rank(place);
    case 'ratio':
      return ratio(place);
  }
};
