// Numbers that are near a target's plan by chance, and whose own meaning is known. They stay in the list of passages, but
// a question about them would teach people to ignore the others.
import { decimal } from '../../../kernel/decimal.ts';
import { isPercent } from '../../../kernel/measure.ts';
import { isTableRow } from '../../document-figures/index.ts';
import { areOutputAndValueAdded, isOtherStandard } from '../../readings/index.ts';
import type { Found } from './find.ts';
import type { Target } from './target.ts';

type Check = (found: Found, target: Target, targets: readonly Target[]) => boolean;

/** "2 xã" and "100%" are the results of several targets. */
const TELLING_DIGITS = 2;

/** A target without a result is still asked about: the number may have gone to the wrong one. */
const isResultOfOtherTarget: Check = ({ numeral }, target, targets) =>
  numeral !== null &&
  target.result !== null &&
  decimal(numeral.value).precision() >= TELLING_DIGITS &&
  targets.some(
    (other) => other !== target && other.result && decimal(other.result.value).abs().eq(numeral.value),
  );

const hasOtherOfficialName: Check = ({ figure }, { name, result }) =>
  result !== null && figure !== null && isOtherStandard(figure.name, name);

const isOtherAccount: Check = ({ figure }, target, targets) =>
  figure !== null &&
  areOutputAndValueAdded(
    [figure, { name: target.name }],
    targets.some(({ name }) => name.includes('GRDP')),
  );

const isRank: Check = ({ numeral }, { unit }) =>
  !/hạng|bậc|thứ/u.test(unit) && /(?:thứ|hạng) $/u.test(numeral?.before ?? '');

/** "Vượt [13] người so với chỉ tiêu". */
const isExcess: Check = ({ numeral }, { form }) =>
  form === 'level' && /(?:^| )vượt $/u.test(numeral?.before ?? '') && / so với /u.test(numeral?.after ?? '');

/** "Còn [3,3%]" or "chiếm [3,3%]", for a target of a fall. */
const isRemainder: Check = ({ numeral }, { form }) =>
  form === 'fall' && / (?:còn|chiếm) $/u.test(numeral?.before ?? '');

/** "[9/16] chỉ tiêu đạt". */
const countsTargets: Check = ({ numeral }, { name }) =>
  !/chỉ tiêu/iu.test(name) && numeral?.share != null && numeral.after.startsWith(' chỉ tiêu');

/** "Đóng góp [0,29] điểm phần trăm" is a sector's part of the growth. */
const isContribution: Check = ({ numeral }, { name }) =>
  !/đóng góp/iu.test(name) && /góp $/u.test(numeral?.before ?? '') && / điểm /u.test(numeral?.after ?? '');

const ALL = 100;

/** A share of a plan, for a share of people or places. */
const exceedsAll: Check = ({ amount }, { name, unit, form }) =>
  form === 'level' &&
  isPercent(unit) &&
  /^t[ỷỉ] lệ (?!.*(?:kế hoạch|dự toán|giải ngân))/iu.test(name) &&
  Number(amount?.value) > ALL;

/** The header of a table leaves no doubt about the year of a column. */
const isInColumnOfOtherYear: Check = ({ figure }, { year }) =>
  figure !== null && isTableRow(figure.source) && !figure.period.startsWith(String(year));

const CHECKS = [
  isResultOfOtherTarget,
  hasOtherOfficialName,
  isOtherAccount,
  isRank,
  isExcess,
  isRemainder,
  countsTargets,
  isContribution,
  exceedsAll,
  isInColumnOfOtherYear,
];

export const hasOtherMeaning: Check = (found, target, targets) =>
  CHECKS.some((check) => check(found, target, targets));
