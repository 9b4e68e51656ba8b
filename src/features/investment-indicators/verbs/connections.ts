import { newId } from '../../../kernel/ids.ts';
import { invalidField, notFound } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import {
  createIndicatorAs,
  findIndicatorByCode,
  type Indicator,
  IndicatorFields,
  selectIndicators,
  setFeed,
} from '../../indicators/index.ts';
import type { Verb } from '../../slice.ts';
import type { contract, Measure } from '../contract.ts';
import { checkIndicator, feedOf, MEASURE_DEFINITIONS } from '../rules/measures.ts';
import { listConnected } from './load-feed.ts';
import { writeAllYears } from './write-figures.ts';

const findFreeCode = async (ctx: Context, wanted: string): Promise<string> => {
  let code = wanted;
  for (let count = 2; await findIndicatorByCode(ctx.db, code); count++) code = `${wanted}-${count}`;
  return code;
};

const createFor = async (ctx: Context, measure: Measure): Promise<Indicator> => {
  const { code, name, meaning, isRate } = MEASURE_DEFINITIONS[measure];
  return createIndicatorAs(
    ctx,
    newId(),
    IndicatorFields.parse({
      code: await findFreeCode(ctx, code),
      nameVi: name.vi,
      nameEn: name.en,
      definition: `${meaning} Không gồm vốn kéo dài, vốn khác và nguồn thu hợp pháp của đơn vị.`,
      dataSource: 'Kế hoạch vốn và báo cáo giải ngân hằng tháng',
      area: 'economy',
      direction: 'up',
      ...(isRate
        ? { unit: '%', decimals: 2, unitAggregation: 'ratio' }
        : { unit: 'tỷ đồng', decimals: 3, unitAggregation: 'sum', priceBasis: 'current' }),
      ...(measure !== 'plan' && { frequency: 'month', timeAggregation: 'cumulative' }),
    }),
  );
};

const getFitting = async (ctx: Context, measure: Measure, id: string, field: string): Promise<Indicator> => {
  const [indicator] = await selectIndicators(ctx.db, { ids: [id] });
  if (!indicator)
    throw invalidField(field, 'unknown', { vi: 'Không có chỉ tiêu này', en: 'No such indicator' });
  const problem = checkIndicator(measure, indicator);
  if (problem) throw invalidField(field, 'indicator_unfit', problem);
  return indicator;
};

const changeFeed = async (ctx: Context, { id, code, nameVi }: Indicator, measure: Measure | null) => {
  await setFeed(ctx.db, id, measure && feedOf(measure));
  ctx.record({
    verb: measure ? 'indicators.connect_investment' : 'indicators.disconnect_investment',
    objectType: 'indicator',
    objectId: id,
    data: { code, nameVi, measure },
  });
};

export const connectInvestmentIndicators: Verb<typeof contract.connectInvestmentIndicators> = async (
  ctx,
  { connections },
) => {
  const connected = await listConnected(ctx);
  for (const [at, { measure, indicatorId }] of connections.entries()) {
    if (connections.findIndex((one) => one.measure === measure) < at)
      throw invalidField(`connections.${at}.measure`, 'twice', {
        vi: 'Mỗi số liệu chỉ nối với một chỉ tiêu',
        en: 'A measure is connected to one indicator only',
      });
    const before = connected.find((one) => one.measure === measure)?.indicator;
    const indicator = indicatorId
      ? await getFitting(ctx, measure, indicatorId, `connections.${at}.indicatorId`)
      : (before ?? (await createFor(ctx, measure)));
    if (before?.id === indicator.id) continue;
    if (before) await changeFeed(ctx, before, null);
    await changeFeed(ctx, indicator, measure);
  }
  return writeAllYears(ctx);
};

export const disconnectInvestmentIndicator: Verb<typeof contract.disconnectInvestmentIndicator> = async (
  ctx,
  { measure },
) => {
  const connected = (await listConnected(ctx)).find((one) => one.measure === measure);
  if (!connected) throw notFound({ vi: 'kết nối này', en: 'connection' });
  await changeFeed(ctx, connected.indicator, null);
  return {};
};
