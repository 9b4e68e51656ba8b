// Computes the figures of the connected indicators in one year.
import { localDay } from '../../../kernel/format.ts';
import { firstMonths } from '../../../kernel/period.ts';
import type { Context } from '../../../store/context.ts';
import {
  checkUnitInPeriod,
  type Feed,
  getRootUnit,
  type Indicator,
  listAllUnits,
  listFedIndicators,
} from '../../indicators/index.ts';
import { MEASURES, type Measure } from '../contract.ts';
import { findYearMoney } from '../queries.ts';
import { figuresOf } from '../rules/figures.ts';
import { checkIndicator, feedOf } from '../rules/measures.ts';
import { sumByUnit } from '../rules/unit-money.ts';

export type Connected = { measure: Measure; indicator: Indicator };

export const listConnected = async ({ db }: Context): Promise<Connected[]> => {
  const indicators = await listFedIndicators(db, MEASURES.map(feedOf));
  return MEASURES.flatMap((measure) => {
    const indicator = indicators.find(({ feed }) => feed === feedOf(measure));
    return indicator ? [{ measure, indicator }] : [];
  });
};

export const loadFeed = async (
  ctx: Context,
  connected: readonly Connected[],
  year: number,
): Promise<Feed> => {
  const usable = connected.filter(({ measure, indicator }) => checkIndicator(measure, indicator) === null);
  const feed = {
    indicatorIds: usable.map(({ indicator }) => indicator.id),
    year,
    sourcePage: `/investment?year=${year}`,
  };
  const money = usable.length ? await findYearMoney(ctx.db, year) : null;
  if (!money) return { ...feed, figures: [] };
  const units = await listAllUnits(ctx.db);
  const root = await getRootUnit(ctx.db);
  const byUnit = sumByUnit(money, root.id, new Map(units.map(({ id, parentId }) => [id, parentId])));
  const thisYear = Number(localDay(ctx.now).slice(0, 4));
  const figures = units.flatMap((unit) => {
    const own = byUnit.get(unit.id);
    if (!own) return [];
    return usable.flatMap(({ measure, indicator }) =>
      figuresOf(measure, own, { year, thisYear, target: indicator })
        .filter(({ period }) => checkUnitInPeriod(unit, period) === null)
        .map((figure) => ({
          ...figure,
          indicatorId: indicator.id,
          unitId: unit.id,
          illustrative: money.illustrative,
        })),
    );
  });
  // A later change of the plan leaves the rates of published months as they were.
  const published = Array.from({ length: Math.min(money.publishedMonth, 11) }, (_, at) =>
    firstMonths(year, at + 1),
  );
  return { ...feed, figures, closedPeriods: published };
};
