import type { Context } from '../../../store/context.ts';
import type { OpenDataSettings } from '../contract.ts';

export const selectSettings = async ({ db }: Context): Promise<OpenDataSettings> =>
  (await db
    .selectFrom('open_data_settings')
    .select(['project_prefix as prefix', 'license_url as licenseUrl'])
    .executeTakeFirst()) ?? { prefix: null, licenseUrl: null };

export const storeSettings = async (
  { db, body }: Context,
  { prefix, licenseUrl }: OpenDataSettings,
): Promise<void> => {
  const columns = { project_prefix: prefix, license_url: licenseUrl };
  await db
    .insertInto('open_data_settings')
    .values({ body_id: body.id, ...columns })
    .onConflict((conflict) => conflict.column('body_id').doUpdateSet(columns))
    .execute();
};
