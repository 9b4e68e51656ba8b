import { sql } from 'kysely';
import { invalidField } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import type { Verb } from '../../slice.ts';
import type { contract, PublicProjectList } from '../contract.ts';
import { selectSettings, storeSettings } from '../queries/settings.ts';

/** Does not begin with "oc4ids-", so that nobody takes it for a registered prefix. */
const defaultPrefixOf = ({ body }: Context): string => `plenum-${body.slug}`;

export const readOpenData = async (ctx: Context): Promise<PublicProjectList['openData']> => {
  const { prefix, licenseUrl } = await selectSettings(ctx);
  return { prefix: prefix ?? defaultPrefixOf(ctx), isRegistered: prefix !== null, licenseUrl };
};

export const getOpenDataSettings: Verb<typeof contract.getOpenDataSettings> = async (ctx) => ({
  ...(await selectSettings(ctx)),
  defaultPrefix: defaultPrefixOf(ctx),
  projects: await ctx.db
    .selectFrom('project')
    .select([
      sql<number>`count(*)::integer`.as('all'),
      sql<number>`count(*) filter (where is_public)::integer`.as('public'),
    ])
    .executeTakeFirstOrThrow(),
});

export const setOpenDataSettings: Verb<typeof contract.setOpenDataSettings> = async (
  ctx,
  { prefix, licenseUrl },
) => {
  if (prefix && !/^oc4ids-[a-z0-9]{6}$/.test(prefix))
    throw invalidField('prefix', 'prefix', {
      vi: 'Tiền tố đã đăng ký gồm “oc4ids-” và 6 chữ thường hoặc chữ số; để trống nếu chưa đăng ký',
      en: 'A registered prefix is “oc4ids-” and 6 small letters or digits; leave it empty until you have one',
    });
  const license = licenseUrl ? URL.parse(licenseUrl) : null;
  if (licenseUrl && !/^https?:$/.test(license?.protocol ?? ''))
    throw invalidField('licenseUrl', 'url', {
      vi: 'Nhập địa chỉ trang giấy phép, bắt đầu bằng https://',
      en: 'Give the address of the licence, beginning with https://',
    });
  const settings = { prefix, licenseUrl: license?.href ?? null };
  await storeSettings(ctx, settings);
  ctx.record({
    verb: 'open_data.set',
    objectType: 'open_data_settings',
    objectId: ctx.body.id,
    data: settings,
  });
  return getOpenDataSettings(ctx, {});
};
