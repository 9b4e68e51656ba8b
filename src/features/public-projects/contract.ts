// Projects that the office made public, with the money that was published: assigned plans and published months.
// Amounts are million đồng.
import { z } from 'zod';
import { DecimalString } from '../../kernel/decimal.ts';
import { endpoint } from '../../kernel/endpoint.ts';
import { Day, Download, Id, Instant } from '../../kernel/schemas.ts';
import { Source } from '../capital-plans/contract.ts';
import {
  INVESTMENT_GROUPS,
  MILESTONE_STANDINGS,
  PROJECT_KINDS,
  PROJECT_STANDINGS,
  PROJECT_STATUSES,
  projectFields,
} from '../projects/contract.ts';

export const PAGE_SIZE = 25;
export const PACKAGE_SIZE = 500;

export type Sector = keyof typeof projectFields.sector.options;
const Sector = z.enum(Object.keys(projectFields.sector.options) as Sector[]);

/** One source of one plan. */
const Capital = z.object({
  firstYear: z.number().int(),
  /** After `firstYear` for a medium-term plan. */
  lastYear: z.number().int(),
  source: Source,
  isCarriedOver: z.boolean(),
  /** Null until the plan is assigned. */
  planned: DecimalString.nullable(),
  /** Up to `paidMonth`; null until a month is published. */
  paid: DecimalString.nullable(),
  /** 13 is January of the next year. */
  paidMonth: z.number().int().nullable(),
});
export type Capital = z.output<typeof Capital>;

const PublicProject = z.object({
  id: Id,
  code: z.string(),
  name: z.string(),
  kind: z.enum(PROJECT_KINDS),
  group: z.enum(INVESTMENT_GROUPS).nullable(),
  sector: Sector.nullable(),
  size: z.string().nullable(),
  place: z.string().nullable(),
  latitude: DecimalString.nullable(),
  longitude: DecimalString.nullable(),
  ownerUnit: z.object({ id: Id, name: z.string() }),
  investor: z.string().nullable(),
  decidedOn: Day.nullable(),
  startsOn: Day.nullable(),
  endsOn: Day.nullable(),
  totalCost: DecimalString.nullable(),
  status: z.enum(PROJECT_STATUSES),
  standing: z.enum(PROJECT_STANDINGS),
  daysLate: z.number().int(),
  milestones: z.array(
    z.object({
      id: Id,
      name: z.string(),
      plannedOn: Day,
      actualOn: Day.nullable(),
      standing: z.enum(MILESTONE_STANDINGS),
    }),
  ),
  capital: z.array(Capital),
  /** The sum of the assigned yearly plans; carried-over capital was already allotted in the year before. */
  allotted: DecimalString.nullable(),
  paid: DecimalString.nullable(),
  illustrative: z.boolean(),
  updatedAt: Instant,
});
export type PublicProject = z.output<typeof PublicProject>;

const InBody = z.object({ body: z.string().max(100) });
const Body = z.object({ slug: z.string(), name: z.string() });
const PageNumber = z.coerce.number().int().min(1).max(100_000).default(1);

const Filter = z.object({
  /** Words of the name, code, place or investor; diacritics are ignored. */
  q: z.string().trim().max(200).optional(),
  kind: z.enum(PROJECT_KINDS).optional(),
  sector: Sector.optional(),
  status: z.enum(PROJECT_STATUSES).optional(),
  unitId: Id.optional(),
});
export type Filter = z.output<typeof Filter>;

const OpenDataSettings = z.object({
  /** Null: identifiers begin with "plenum-" and the body's slug, which is not a registered prefix. */
  prefix: z
    .string()
    .trim()
    .max(40, { error: 'too_long' })
    .nullish()
    .transform((text) => text || null),
  licenseUrl: z
    .string()
    .trim()
    .max(300, { error: 'too_long' })
    .nullish()
    .transform((text) => text || null),
});
export type OpenDataSettings = z.output<typeof OpenDataSettings>;

const StoredSettings = z.object({
  prefix: z.string().nullable(),
  licenseUrl: z.string().nullable(),
  defaultPrefix: z.string(),
  projects: z.object({ all: z.number().int(), public: z.number().int() }),
});

const PublicProjectList = z.object({
  body: Body,
  projects: z.array(PublicProject),
  page: z.number().int(),
  /** The matching projects, and the total cost of those that have one. */
  total: z.number().int(),
  totalCost: DecimalString,
  /** Of all public projects, whatever the filter. */
  all: z.object({
    count: z.number().int(),
    sectors: z.array(Sector),
    statuses: z.array(z.enum(PROJECT_STATUSES)),
    units: z.array(z.object({ id: Id, name: z.string() })),
  }),
  openData: z.object({ prefix: z.string(), isRegistered: z.boolean(), licenseUrl: z.string().nullable() }),
});
export type PublicProjectList = z.output<typeof PublicProjectList>;

export const TABLES = ['projects', 'capital'] as const;

export const contract = {
  listPublicProjects: endpoint({
    method: 'GET',
    path: '/api/public/:body/projects',
    permission: 'public',
    summary: `The public projects, ${PAGE_SIZE} a page: key projects first, then the most costly`,
    input: InBody.extend({ ...Filter.shape, page: PageNumber }),
    output: PublicProjectList,
  }),
  getPublicProject: endpoint({
    method: 'GET',
    path: '/api/public/:body/projects/:id',
    permission: 'public',
    summary: 'A public project with its milestones and its published capital',
    input: InBody.extend({ id: Id }),
    output: z.object({ body: Body, project: PublicProject }),
  }),
  downloadProjectPackage: endpoint({
    method: 'GET',
    path: '/api/public/:body/open-data/oc4ids',
    permission: 'public',
    summary: `The public projects as an OC4IDS 0.9 project package, ${PACKAGE_SIZE} a page; with id only that project`,
    input: InBody.extend({ page: PageNumber, id: Id.optional() }),
    output: Download,
    download: true,
    rateLimit: 60,
  }),
  downloadProjectTable: endpoint({
    method: 'GET',
    path: '/api/public/:body/open-data/csv/:table',
    permission: 'public',
    summary: 'All public projects, or their capital by year and source, as CSV',
    input: InBody.extend({ table: z.enum(TABLES) }),
    output: Download,
    download: true,
    rateLimit: 10,
  }),
  getOpenDataSettings: endpoint({
    method: 'GET',
    path: '/api/open-data-settings',
    permission: 'investment.manage',
    summary: 'The prefix of project identifiers and the licence of the open data',
    input: z.object({}),
    output: StoredSettings,
  }),
  setOpenDataSettings: endpoint({
    method: 'PUT',
    path: '/api/open-data-settings',
    permission: 'investment.manage',
    summary: 'Set the registered OC4IDS prefix and the licence; a new prefix changes all project identifiers',
    input: OpenDataSettings,
    output: StoredSettings,
  }),
};
