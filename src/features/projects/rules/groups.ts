// The group of a project and who decides its policy, by the law on public investment in force on its date.
import { type DatedRule, findRuleOn, type RuleBasis } from '../../../kernel/dated-rule.ts';
import { decimal } from '../../../kernel/decimal.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import type { Words } from '../../../kernel/problem.ts';
import type { ComputedGroup, InvestmentGroup, ProjectHead, SourceShare } from '../contract.ts';

type RankedClass = Exclude<NonNullable<ProjectHead['fieldClass']>, 'always_a'>;
/** Million đồng: the least total cost of groups A and B, and the least public capital of national importance. */
type Limits = { national: string; classes: Record<RankedClass, { a: string; b: string }> };
type Law = Limits & {
  /** The local organ that decides the policy of groups B and C. */ smallBy: 'council' | 'committee';
};

const BEFORE_2025: Law = {
  national: '10000000',
  classes: {
    major_infrastructure: { a: '2300000', b: '120000' },
    infrastructure: { a: '1500000', b: '80000' },
    agriculture: { a: '1000000', b: '60000' },
    civil: { a: '800000', b: '45000' },
  },
  smallBy: 'council',
};

const LAWS: readonly DatedRule<Law>[] = [
  {
    basis: 'Luật Đầu tư công 49/2014/QH13',
    validFrom: '2015-01-01',
    validTo: '2019-12-31',
    isConfirmed: false,
    value: BEFORE_2025,
  },
  {
    basis: 'Luật Đầu tư công 39/2019/QH14',
    validFrom: '2020-01-01',
    validTo: '2024-12-31',
    isConfirmed: false,
    value: BEFORE_2025,
  },
  {
    basis: 'Luật Đầu tư công 58/2024/QH15',
    validFrom: '2025-01-01',
    validTo: null,
    isConfirmed: true,
    value: {
      national: '30000000',
      classes: {
        major_infrastructure: { a: '4600000', b: '240000' },
        infrastructure: { a: '3000000', b: '160000' },
        agriculture: { a: '2000000', b: '120000' },
        civil: { a: '1600000', b: '90000' },
      },
      smallBy: 'committee',
    },
  },
];

type Dated = { decidedOn?: string | null | undefined; startsOn?: string | null | undefined };
type Classified = Dated & {
  fieldClass?: ProjectHead['fieldClass'] | undefined;
  nationalCriterion?: ProjectHead['nationalCriterion'] | undefined;
  totalCost?: string | null | undefined;
  sources?: readonly SourceShare[] | undefined;
};

/** Lists of projects often lack the day of the decision; the start of the works is the nearest known day. */
const findLaw = ({ decidedOn, startsOn }: Dated) => {
  const day = decidedOn ?? startsOn;
  const rule = day ? findRuleOn(LAWS, day) : null;
  if (!day || !rule) return null;
  const { value, ...law } = rule;
  return { day, law, value };
};

/** The sum of the decided sources where all have an amount; otherwise the whole cost counts as public. */
const publicCapitalOf = (totalCost: string, sources: readonly SourceShare[]): string => {
  const amounts = sources.flatMap(({ amount }) => amount ?? []);
  return sources.length && amounts.length === sources.length ? sumAmounts(amounts) : totalCost;
};

const classify = (project: Classified, limits: Limits): Pick<ComputedGroup, 'group' | 'by'> | null => {
  const { fieldClass, totalCost, sources = [] } = project;
  if (project.nationalCriterion) return { group: 'national', by: 'national_criterion' };
  if (!fieldClass) return null;
  if (totalCost && decimal(publicCapitalOf(totalCost, sources)).gte(limits.national))
    return { group: 'national', by: 'national_capital' };
  if (fieldClass === 'always_a') return { group: 'a', by: 'field' };
  if (!totalCost) return null;
  const { a, b } = limits.classes[fieldClass];
  const cost = decimal(totalCost);
  return { group: cost.gte(a) ? 'a' : cost.gte(b) ? 'b' : 'c', by: 'cost' };
};

/** Null where the date, the field class or the cost is missing, or the date is before the first law. */
export const computeGroup = (project: Classified): ComputedGroup | null => {
  const found = findLaw(project);
  const classified = found && classify(project, found.value);
  return found && classified && { ...classified, day: found.day, law: found.law };
};

/** The least total cost of groups A and B for this project. */
export const findGroupLimits = (project: Classified): { a: string; b: string } | null =>
  project.fieldClass && project.fieldClass !== 'always_a'
    ? (findLaw(project)?.value.classes[project.fieldClass] ?? null)
    : null;

const LEVELS = {
  province: { vi: 'tỉnh', en: 'province' },
  district: { vi: 'huyện', en: 'district' },
  commune: { vi: 'xã', en: 'commune' },
};

const localOrgan = (organ: Law['smallBy'], level: keyof typeof LEVELS): Words =>
  organ === 'council'
    ? { vi: `HĐND ${LEVELS[level].vi}`, en: `People’s Council of the ${LEVELS[level].en}` }
    : { vi: `UBND ${LEVELS[level].vi}`, en: `People’s Committee of the ${LEVELS[level].en}` };

/** Who decides the investment policy. Null for projects of the central government, which other rules govern. */
export const findPolicyDecider = (
  project: Dated & { group: InvestmentGroup | null; managedBy: ProjectHead['managedBy'] },
): { name: Words; law: RuleBasis } | null => {
  const { group, managedBy } = project;
  const found = findLaw(project);
  if (!found || !group) return null;
  const { law, value } = found;
  if (group === 'national') return { name: { vi: 'Quốc hội', en: 'National Assembly' }, law };
  if (managedBy === 'central') return null;
  if (group !== 'a') return { name: localOrgan(value.smallBy, managedBy ?? 'province'), law };
  return { name: localOrgan('council', 'province'), law };
};
