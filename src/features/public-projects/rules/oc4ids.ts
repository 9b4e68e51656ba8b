// Public projects in the Open Contracting for Infrastructure Data Standard, schema 0.9.5.
import { type DecimalString, decimal } from '../../../kernel/decimal.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import { SOURCE_NAMES } from '../../capital-plans/contract.ts';
import { type ProjectStatus, projectFields } from '../../projects/contract.ts';
import { STATUS_NAMES } from '../../projects/rules.ts';
import type { Capital, PublicProject, Sector } from '../contract.ts';
import { paidThrough, yearsOf } from './capital.ts';

/** The standard has no status for a pause; the national status is among the classifications. */
const STATUSES: Record<ProjectStatus, string> = {
  idea: 'identification',
  appraisal: 'identification',
  preparing: 'preparation',
  approved: 'preparation',
  budgeted: 'preparation',
  building: 'implementation',
  paused: 'implementation',
  finished: 'completion',
  settled: 'maintenance',
  closed: 'maintenance',
  stopped: 'cancelled',
  rejected: 'cancelled',
};

/** Sectors of the law without a counterpart are among the classifications only. */
const SECTORS: Partial<Record<Sector, string>> = {
  defence: 'governance',
  security: 'governance',
  administration: 'governance',
  education: 'education',
  health: 'health',
  culture: 'cultureSportsAndRecreation',
  sport: 'cultureSportsAndRecreation',
  broadcasting: 'communications',
  economy: 'economy',
};

/** The standard allows neither null nor an empty text, list or object. */
const compact = <T extends object>(fields: T): Partial<T> | null => {
  const kept = Object.entries(fields).filter(
    ([, value]) =>
      value !== null && value !== undefined && value !== '' && !(Array.isArray(value) && !value.length),
  );
  return kept.length ? (Object.fromEntries(kept) as Partial<T>) : null;
};

/** The standard requires JSON numbers. Whole đồng are exact up to nine million billion. */
const toValue = (millions: DecimalString | null) =>
  millions === null ? null : { amount: decimal(millions).times(1_000_000).toNumber(), currency: 'VND' };
const startOf = (day: string | null) => day && `${day}T00:00:00+07:00`;
const endOf = (day: string | null) => day && `${day}T23:59:59+07:00`;

const idOf = (one: Capital): string =>
  [
    one.firstYear,
    one.lastYear > one.firstYear && one.lastYear,
    one.source,
    one.isCarriedOver && 'carried_over',
  ]
    .filter(Boolean)
    .join('-');

const toBreakdown = (id: string, description: string, capital: readonly Capital[]) => {
  const budgetBreakdown = capital
    .filter(({ planned }) => planned !== null)
    .map((one) => ({
      id: idOf(one),
      description: `${SOURCE_NAMES[one.source].vi}, ${yearsOf(one)}`,
      amount: toValue(one.planned),
      period: { startDate: startOf(`${one.firstYear}-01-01`), endDate: endOf(`${one.lastYear}-12-31`) },
    }));
  return budgetBreakdown.length ? [{ id, description, budgetBreakdown }] : [];
};

/** Three breakdowns, because they overlap and must not be added. */
const toBudget = ({ totalCost, capital }: PublicProject) => {
  const yearly = capital.filter(({ firstYear, lastYear }) => firstYear === lastYear);
  return compact({
    amount: toValue(totalCost),
    budgetBreakdowns: [
      ...toBreakdown(
        'medium_term',
        'Kế hoạch trung hạn',
        capital.filter((one) => !yearly.includes(one)),
      ),
      ...toBreakdown(
        'yearly',
        'Kế hoạch vốn hằng năm',
        yearly.filter((one) => !one.isCarriedOver),
      ),
      ...toBreakdown(
        'carried_over',
        'Vốn kéo dài từ năm trước',
        yearly.filter((one) => one.isCarriedOver),
      ),
    ],
  });
};

/** One observation for each plan year: all payments so far, and their share of the total cost in per cent. */
const toMetrics = ({ capital, totalCost }: PublicProject) => {
  const published = capital.filter(({ paid }) => paid !== null);
  const observations = [...new Map(published.map((one) => [one.firstYear, one])).values()].map((ofYear) => {
    const paid = sumAmounts(
      published.filter((one) => one.firstYear <= ofYear.firstYear).map((one) => one.paid ?? '0'),
    );
    const hasCost = totalCost !== null && decimal(totalCost).gt(0);
    return {
      id: String(ofYear.firstYear),
      period: { endDate: endOf(paidThrough(ofYear)) },
      value: toValue(paid),
      ...(hasCost && {
        measure: decimal(paid).times(100).div(totalCost).toDecimalPlaces(2).toNumber(),
        unit: { name: 'percent', scheme: 'UNCEFACT', id: 'P1' },
      }),
    };
  });
  return observations.length
    ? [{ id: 'financialProgress', title: 'Giải ngân lũy kế của các năm đã công bố', observations }]
    : [];
};

const toLocations = ({ place, latitude, longitude }: PublicProject) => {
  const geometry = latitude &&
    longitude && { type: 'Point', coordinates: [Number(longitude), Number(latitude)] };
  return place || geometry ? [compact({ id: '1', description: place, geometry })] : [];
};

const toClassifications = ({ sector, group, status }: PublicProject) =>
  [
    sector && { scheme: 'VN-sector', id: sector, description: projectFields.sector.options[sector].vi },
    group && { scheme: 'VN-group', id: group, description: projectFields.group.options[group].vi },
    { scheme: 'VN-status', id: status, description: STATUS_NAMES[status].vi },
  ].filter(Boolean);

const toMilestones = ({ milestones }: PublicProject) =>
  milestones.map(({ id, name, plannedOn, actualOn, standing }) =>
    compact({
      id,
      title: name,
      dueDate: endOf(plannedOn),
      dateMet: startOf(actualOn),
      status: actualOn ? 'met' : standing === 'overdue' ? 'notMet' : 'scheduled',
    }),
  );

const toProject = (project: PublicProject, prefix: string) => {
  const { ownerUnit, investor } = project;
  const sector = project.sector && SECTORS[project.sector];
  return compact({
    id: `${prefix}-${project.id}`,
    updated: project.updatedAt,
    language: 'vi',
    identifiers: [{ id: project.code }],
    title: project.name,
    description: [project.illustrative && '[Số liệu minh họa, không phải số liệu thật]', project.size]
      .filter(Boolean)
      .join(' '),
    status: STATUSES[project.status],
    sector: sector && [sector],
    additionalClassifications: toClassifications(project),
    period: compact({ startDate: startOf(project.startsOn), endDate: endOf(project.endsOn) }),
    locations: toLocations(project),
    publicAuthority: ownerUnit,
    parties: [
      { ...ownerUnit, roles: ['publicAuthority'] },
      ...(investor && investor !== ownerUnit.name
        ? [{ id: `${project.id}-investor`, name: investor, roles: ['buyer'] }]
        : []),
    ],
    budget: toBudget(project),
    metrics: toMetrics(project),
    milestones: toMilestones(project),
  });
};

type Publication = { publisher: string; prefix: string; licenseUrl: string | null };

/** Without its `uri`. */
export const toPackage = (
  projects: readonly PublicProject[],
  { publisher, prefix, licenseUrl }: Publication,
) => ({
  version: '0.9',
  publishedDate: projects.reduce((latest, { updatedAt }) => (updatedAt > latest ? updatedAt : latest), ''),
  publisher: { name: publisher },
  ...(licenseUrl && { license: licenseUrl }),
  projects: projects.map((project) => toProject(project, prefix)),
});
