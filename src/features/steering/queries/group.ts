import { sql } from 'kysely';
import type { Context } from '../../../store/context.ts';
import { seesAllProjects } from '../../capital-plans/index.ts';
import type { Group, MemberRole } from '../contract.ts';

export const findGroup = async ({ db }: Context): Promise<Group | null> => {
  const group = await db
    .selectFrom('steering_group')
    .select(['name', 'basis', 'illustrative'])
    .executeTakeFirst();
  if (!group) return null;
  const members = await db
    .selectFrom('steering_member')
    .select(['person_id as personId', 'name', 'title', 'role', 'area'])
    .$narrowType<{ role: MemberRole }>()
    .orderBy('position')
    .execute();
  return { ...group, members };
};

export const listMemberIds = async (ctx: Context): Promise<string[]> =>
  (await findGroup(ctx))?.members.flatMap(({ personId }) => personId ?? []) ?? [];

/** A meeting shows every project, so a person of one unit sees it only as a member of the group. */
export const maySeeMeetings = (ctx: Context) =>
  seesAllProjects(ctx)
    ? sql<boolean>`true`
    : sql<boolean>`exists (select from steering_member where person_id = ${ctx.actor?.personId})`;

export const seesMeetings = async (ctx: Context): Promise<boolean> =>
  (await ctx.db.selectNoFrom(maySeeMeetings(ctx).as('may')).executeTakeFirstOrThrow()).may;
