import { localDay } from '../../../kernel/format.ts';
import { invalidField, notAllowed, ruleBroken } from '../../../kernel/problem.ts';
import { type Context, mayForUnit } from '../../../store/context.ts';
import { refuseSecretWords } from '../../documents/index.ts';
import { getObstacleRow, type ObstacleRow } from '../queries.ts';

export const requireOwner = (ctx: Context, ownerUnitId: string): void => {
  if (!mayForUnit(ctx, 'investment.report', ownerUnitId))
    throw notAllowed('other_unit', {
      vi: 'Dự án này không do đơn vị bạn chủ trì',
      en: 'Your unit is not responsible for this project',
    });
};

export const checkFields = (ctx: Context, { text, sinceOn }: { text: string; sinceOn: string }): void => {
  refuseSecretWords([text]);
  if (sinceOn > localDay(ctx.now))
    throw invalidField('sinceOn', 'future', {
      vi: 'Ngày phát sinh không thể sau hôm nay',
      en: 'The first day cannot be after today',
    });
};

/** Locks the row, so that two people cannot both assign or resolve it. */
export const lockOpenObstacle = async (ctx: Context, id: string): Promise<ObstacleRow> => {
  await ctx.db.selectFrom('obstacle').select('id').where('id', '=', id).forNoKeyUpdate().execute();
  const row = await getObstacleRow(ctx, id);
  requireOwner(ctx, row.owner_unit_id);
  if (row.resolved_on)
    throw ruleBroken('resolved', {
      vi: 'Vướng mắc này đã được tháo gỡ; nếu tái diễn, hãy nêu vướng mắc mới',
      en: 'This obstacle is resolved; if it has returned, raise a new one',
    });
  return row;
};
