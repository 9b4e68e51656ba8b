// Who may do what. The HTTP layer checks the role; where the scope is 'units', the verb also has to call
// mayForUnit(). The rights matrix test generates one case for every route, role and scope from this table.

import type { Words } from './problem.ts';

export const ROLES = ['administrator', 'office', 'reporter', 'leader', 'member', 'inspector'] as const;
export type Role = (typeof ROLES)[number];
export const ROLE_NAMES: Record<Role, Words> = {
  administrator: { vi: 'Quản trị', en: 'Administrator' },
  office: { vi: 'Văn phòng', en: 'Office' },
  reporter: { vi: 'Báo cáo', en: 'Reporter' },
  leader: { vi: 'Lãnh đạo', en: 'Leader' },
  member: { vi: 'Ủy viên', en: 'Member' },
  inspector: { vi: 'Kiểm tra', en: 'Inspector' },
};

/** 'units': only for the units named in the grant and their descendants. */
export type Scope = 'all' | 'units';

const everybody = {
  administrator: 'all',
  office: 'all',
  reporter: 'all',
  leader: 'all',
  member: 'all',
  inspector: 'all',
} as const;

export const RIGHTS = {
  'overview.read': everybody,
  'people.read': everybody,
  'people.manage': { administrator: 'all' },
  'body.manage': { administrator: 'all' },
  'audit.read': { administrator: 'all', inspector: 'all' },
  'documents.read': everybody,
  'documents.write': { administrator: 'all', office: 'all' },
  'readings.write': { administrator: 'all', office: 'all' },
  'indicators.read': everybody,
  'indicators.manage': { administrator: 'all', office: 'all' },
  'values.report': { administrator: 'all', office: 'all', reporter: 'units' },
  /** Which units are late with reports and tasks. */
  'late.read': { administrator: 'all', office: 'all', leader: 'all', inspector: 'all' },
  'submissions.decide': { administrator: 'all', office: 'all' },
  'resolutions.read': everybody,
  'resolutions.write': { administrator: 'all', office: 'all' },
  'plans.assign': { administrator: 'all', office: 'all' },
  'assessments.read': everybody,
  'assessments.judge': { office: 'all', leader: 'all' },
  'assessments.manage': { administrator: 'all', office: 'all' },
  'conferences.read': everybody,
  'conferences.run': { administrator: 'all', office: 'all' },
  /** What chair and secretaries do on the day: opening, order of items, speakers, votes, conclusions. */
  'conferences.preside': { administrator: 'all', office: 'all', leader: 'all' },
  'announcements.read': { administrator: 'all', office: 'all', leader: 'all', inspector: 'all' },
  'announcements.write': { administrator: 'all', office: 'all' },
  'announcements.publish': { administrator: 'all', office: 'all' },
  'approvals.read': { administrator: 'all', office: 'all', leader: 'all', inspector: 'all' },
  'approvals.submit': { administrator: 'all', office: 'all' },
  'approvals.decide': { leader: 'all' },
  'cascade.read': everybody,
  'cascade.manage': { administrator: 'all', office: 'all' },
  'cascade.answer': { administrator: 'all', office: 'all', reporter: 'units' },
  'grading.read': everybody,
  'grading.self': { office: 'all', reporter: 'units' },
  'grading.review': { administrator: 'all', office: 'all' },
  'grading.decide': { office: 'all', leader: 'all' },
  'grading.manage': { administrator: 'all' },
  'exchange.run': { administrator: 'all', office: 'all' },
  'webhooks.manage': { administrator: 'all' },
  'projects.read': everybody,
  'projects.manage': { administrator: 'all', office: 'all' },
  'projects.report': { administrator: 'all', office: 'all', reporter: 'units' },
  /** Capital plans and disbursement; each person sees the lines of the projects that they may see. */
  'investment.read': everybody,
  'investment.manage': { administrator: 'all', office: 'all' },
  'investment.report': { administrator: 'all', office: 'all', reporter: 'units' },
  /** Financial plans that are no longer drafts. */
  'finance.read': everybody,
  /** Drafts, and the earlier versions of any plan. */
  'finance.drafts': { administrator: 'all', office: 'all', leader: 'all', inspector: 'all' },
  'finance.manage': { administrator: 'all', office: 'all' },
  'programme.read': everybody,
  'programme.manage': { administrator: 'all', office: 'all' },
  'programme.report': { administrator: 'all', office: 'all', reporter: 'units' },
  'regulations.read': everybody,
  'regulations.manage': { administrator: 'all', office: 'all' },
  'tasks.read': everybody,
  'tasks.assign': { administrator: 'all', office: 'all' },
  /** Granting or refusing more time for tasks that the office assigned. */
  'tasks.extend': { administrator: 'all', office: 'all', leader: 'all' },
  /** Assigning subtasks of a task that the unit leads, and accepting their results. */
  'tasks.divide': { administrator: 'all', office: 'all', reporter: 'units' },
  'tasks.work': { administrator: 'all', office: 'all', reporter: 'units' },
  'comments.moderate': { administrator: 'all', office: 'all' },
} as const satisfies Record<string, Partial<Record<Role, Scope>>>;

export type Right = keyof typeof RIGHTS;
/** 'public': no sign-in. 'signed-in': any role in the body. */
export type Permission = Right | 'public' | 'signed-in';

/** A role held by a person, for the whole body or only for the units in `unitIds`. */
export type Grant = { role: Role; unitIds: string[] };

/** The widest scope of the grants for a right; null when no grant includes it. */
export const scopeOf = (grants: readonly Grant[], right: Right): Scope | null => {
  const scopes = grants.map((grant) => (RIGHTS[right] as Partial<Record<Role, Scope>>)[grant.role]);
  if (scopes.includes('all')) return 'all';
  return scopes.includes('units') ? 'units' : null;
};
