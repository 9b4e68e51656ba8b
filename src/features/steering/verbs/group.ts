import { invalidField } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { refuseSecretWords } from '../../documents/index.ts';
import type { Verb } from '../../slice.ts';
import type { contract, Group } from '../contract.ts';
import { findGroup, seesMeetings } from '../queries/group.ts';
import { selectMeetings } from '../queries/meetings.ts';

export const getSteering: Verb<typeof contract.getSteering> = async (ctx) => ({
  group: await findGroup(ctx),
  meetings: (await seesMeetings(ctx)) ? await selectMeetings(ctx) : null,
});

const checkMembers = async ({ db }: Context, members: Group['members']): Promise<void> => {
  if (members.filter(({ role }) => role === 'head').length !== 1)
    throw invalidField('members', 'one_head', {
      vi: 'Ban chỉ đạo cần có đúng một Trưởng ban',
      en: 'The steering group needs exactly one head',
    });
  const unused = new Set((await db.selectFrom('person').select('id').execute()).map(({ id }) => id));
  const at = members.findIndex(({ personId }) => personId !== null && !unused.delete(personId));
  if (at >= 0)
    throw invalidField(`members.${at}.personId`, 'bad_member', {
      vi: 'Tài khoản này đã có trong danh sách hoặc không thuộc cơ quan',
      en: 'This account is already listed or does not belong to the body',
    });
};

export const saveSteeringGroup: Verb<typeof contract.saveSteeringGroup> = async (ctx, input) => {
  const { members, ...group } = input;
  refuseSecretWords([
    group.name,
    group.basis,
    ...members.flatMap(({ name, title, area }) => [name, title, area]),
  ]);
  await checkMembers(ctx, members);
  const body_id = ctx.body.id;
  await ctx.db
    .insertInto('steering_group')
    .values({ body_id, ...group })
    .onConflict((conflict) => conflict.column('body_id').doUpdateSet(group))
    .execute();
  await ctx.db.deleteFrom('steering_member').execute();
  await ctx.db
    .insertInto('steering_member')
    .values(
      members.map(({ personId, ...one }, position) => ({ body_id, position, person_id: personId, ...one })),
    )
    .execute();
  ctx.record({
    verb: 'steering.save_group',
    objectType: 'steering_group',
    objectId: body_id,
    data: { name: group.name, members: members.map(({ name }) => name).join(', ') },
  });
  return input;
};
