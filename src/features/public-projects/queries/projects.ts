// Public projects. Columns are named one by one, so that a new field of a project is not published by accident.
import { type Kysely, sql } from 'kysely';
import { fold } from '../../../kernel/folding.ts';
import type { Database } from '../../../store/tables.ts';
import type { Filter, PublicProject, PublicProjectList } from '../contract.ts';

type Db = Kysely<Database>;
export type Selection = Filter & { id?: string | undefined };
export type Range = { offset: number; limit: number; order: 'prominence' | 'id' };
export type ProjectRow = Omit<
  PublicProject,
  'standing' | 'daysLate' | 'milestones' | 'capital' | 'allotted' | 'paid'
>;

const fromPublic = (db: Db, { q, kind, sector, status, unitId, id }: Selection) => {
  let query = db.selectFrom('project as p').where('p.is_public', '=', true);
  for (const word of fold(q ?? '')
    .split(/\s+/)
    .filter(Boolean))
    query = query.where(sql<boolean>`strpos(p.folded, ${word}) > 0`);
  if (id) query = query.where('p.id', '=', id);
  if (kind) query = query.where('p.kind', '=', kind);
  if (sector) query = query.where('p.sector', '=', sector);
  if (status) query = query.where('p.status', '=', status);
  if (unitId) query = query.where('p.owner_unit_id', '=', unitId);
  return query;
};

export const countProjects = (db: Db, selection: Selection) =>
  fromPublic(db, selection)
    .select([
      sql<number>`count(*)::integer`.as('total'),
      sql<string>`coalesce(sum(p.total_cost), 0)`.as('totalCost'),
    ])
    .executeTakeFirstOrThrow();

export const selectProjectRows = (db: Db, selection: Selection, range: Range): Promise<ProjectRow[]> =>
  fromPublic(db, selection)
    .innerJoin('org_unit as u', 'u.id', 'p.owner_unit_id')
    .select([
      'p.id',
      'p.code',
      'p.name',
      'p.kind',
      'p.investment_group as group',
      'p.sector',
      'p.size',
      'p.place',
      'p.latitude',
      'p.longitude',
      'p.investor',
      'p.decided_on as decidedOn',
      'p.starts_on as startsOn',
      'p.ends_on as endsOn',
      'p.total_cost as totalCost',
      'p.status',
      'p.illustrative',
      sql`json_build_object('id', u.id, 'name', u.name)`.as('ownerUnit'),
      sql`greatest(p.created_at, (select max(c.made_at) from project_change c
        where c.body_id = p.body_id and c.project_id = p.id))`.as('updatedAt'),
    ])
    .orderBy(
      range.order === 'id' ? sql`p.id` : sql`p.kind = 'key_work' desc, p.total_cost desc nulls last, p.code`,
    )
    .offset(range.offset)
    .limit(range.limit)
    .$castTo<ProjectRow>()
    .execute();

export const selectMilestones = (db: Db, projectIds: readonly string[]) =>
  db
    .selectFrom('project_milestone')
    .select(['id', 'project_id as projectId', 'name', 'planned_on as plannedOn', 'actual_on as actualOn'])
    .where(sql<boolean>`project_id = any(${projectIds}::uuid[])`)
    .orderBy('ordinal')
    .orderBy('id')
    .execute();

/** What the filters offer. */
export const selectChoices = async (db: Db): Promise<PublicProjectList['all']> => {
  const all = await fromPublic(db, {})
    .select([
      sql`count(*)::integer`.as('count'),
      sql`coalesce(array_agg(distinct p.sector) filter (where p.sector is not null), '{}')`.as('sectors'),
      sql`coalesce(array_agg(distinct p.status), '{}')`.as('statuses'),
    ])
    .$castTo<Omit<PublicProjectList['all'], 'units'>>()
    .executeTakeFirstOrThrow();
  const units = await db
    .selectFrom('org_unit')
    .select(['id', 'name'])
    .where('id', 'in', fromPublic(db, {}).select('p.owner_unit_id'))
    .execute();
  return { ...all, units: units.sort((a, b) => a.name.localeCompare(b.name, 'vi')) };
};
