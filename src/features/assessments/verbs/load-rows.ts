// Loads the rows of a scorecard: targets with their results, current or as of a date, rated by a scheme.
import { isIncomplete, isPartial } from '../../../kernel/figures.ts';
import { notedSide, REVISION_NOTE } from '../../../kernel/hedges.ts';
import { mustGet } from '../../../kernel/must-get.ts';
import { getPeriod, samePeriodBefore } from '../../../kernel/period.ts';
import type { Context } from '../../../store/context.ts';
import {
  comparePeriods,
  type EffectiveValue,
  type Indicator,
  listBestValues,
  listYearValues,
  MAIN_HIERARCHY,
  selectIndicators,
  type Trace,
  toMadePoint,
  toPoint,
  traceFigures,
  type Value,
} from '../../indicators/index.ts';
import { nameOfTarget, type Target } from '../../resolutions/index.ts';
import type { Scheme, ScorecardRow } from '../contract.ts';
import { listDeclared } from '../queries/declared.ts';
import { changeOnYear, type Rated, rateWhole, roundMade, showsProgress } from '../rules.ts';

type Of = Pick<Context, 'db' | 'body'>;
type Part = Omit<Target, 'parts'> & { planPeriod?: string | undefined };
type PartRow = ScorecardRow['parts'][number];

type Made = EffectiveValue & Trace;

export type Figures = {
  indicators: Map<string, Indicator>;
  best: (indicatorId: string, unitId: string, period: string) => Value | null;
  series: (indicatorId: string, unitId: string) => Value[];
  /** Computed figures where none was reported: totals, formulas, years from shorter periods. */
  made: (indicatorId: string, unitId: string) => Made[];
};
type Figure = NonNullable<PartRow['result']> & Pick<Value, 'stated'>;

type Whole = Part & { parts: Part[] };

const keyOf = ({ indicatorId, unitId, period }: EffectiveValue): string =>
  `${indicatorId} ${unitId} ${period}`;

const everyPart = (targets: readonly Whole[]): Part[] =>
  targets.flatMap((target) => [target, ...target.parts]);

/** A year whose figure was withdrawn, or is still to come, shows its months so far. A note on it stays in view. */
const withoutPending = (values: readonly Value[], years: readonly EffectiveValue[]): Value[] => {
  const begun = new Set(years.filter(({ madeOf }) => isPartial({ madeOf, owing: 0 })).map(keyOf));
  return values.filter(
    ({ noFigureReason, note, indicatorId, unit, period }) =>
      noFigureReason !== 'not_yet_available' || note || !begun.has(`${indicatorId} ${unit.id} ${period}`),
  );
};

const withYearBefore = (parts: readonly Part[]): string[] => [
  ...new Set(parts.flatMap(({ period }) => [period, samePeriodBefore(getPeriod(period)).code])),
];

/** A total over some of the units gives way to the unit's own figures of parts of the period. */
const preferOwn = async (
  { db, body }: Of,
  figures: readonly Made[],
  inputsIn: readonly string[],
): Promise<Made[]> => {
  const partial = figures.filter(({ owing }) => owing > 0);
  const keys = new Set(partial.map(keyOf));
  const own = await listYearValues(db, {
    bodyId: body.id,
    indicatorIds: [...new Set(partial.map(({ indicatorId }) => indicatorId))],
    unitIds: [...new Set(partial.map(({ unitId }) => unitId))],
    hierarchyId: MAIN_HIERARCHY,
    partsOfYears: true,
    onlyOwn: true,
  });
  const traced = await traceFigures(
    db,
    own.filter((one) => keys.has(keyOf(one))),
    { inputsIn, maxInputs: MAX_INPUTS },
  );
  const instead = new Map(traced.map((one) => [keyOf(one), { ...one, owing: 0 }]));
  return figures.map((one) => instead.get(keyOf(one)) ?? one);
};

/** The figures of the targets, and of the growth rates that belong to them. */
const loadFigures = async ({ db, body }: Of, targets: readonly Whole[]): Promise<Figures> => {
  const parts = everyPart(targets);
  const wanted = new Set(parts.flatMap((part) => part.indicator?.id ?? []));
  // The whole catalogue, which is small compared with the figures, because only it relates growth rates to levels.
  const all = wanted.size ? await selectIndicators(db) : [];
  for (const { id, growthOf } of all)
    if (growthOf && (wanted.has(id) || wanted.has(growthOf.id))) wanted.add(id).add(growthOf.id);
  const cells = {
    indicatorIds: [...wanted],
    unitIds: [...new Set(parts.map((part) => part.unit.id))],
  };
  const yearValues = await listYearValues(db, {
    bodyId: body.id,
    ...cells,
    hierarchyId: MAIN_HIERARCHY,
    partsOfYears: true,
    // Without a list, only years are computed from shorter periods.
    ...(showsProgress({ rows: parts }) && { periods: withYearBefore(parts) }),
  });
  const values = withoutPending(await listBestValues(db, cells), yearValues);
  const bySeries = new Map<string, Value[]>();
  for (const value of values) {
    if (value.kind === 'forecast') continue;
    const key = `${value.indicatorId} ${value.unit.id}`;
    bySeries.set(key, [...(bySeries.get(key) ?? []), value]);
  }
  for (const series of bySeries.values()) series.sort((a, b) => comparePeriods(a.period, b.period));
  const series = (indicatorId: string, unitId: string) => bySeries.get(`${indicatorId} ${unitId}`) ?? [];
  const reported = new Set(
    [...bySeries].flatMap(([key, all]) => all.map(({ period }) => `${key} ${period}`)),
  );
  const unreported = yearValues.filter((one) => !reported.has(keyOf(one)));
  const kinds = new Set(parts.map(({ period }) => getPeriod(period).kind));
  // Other periods serve only the trend and the change, which show no inputs.
  const inputsIn = [...new Set(parts.map(({ period }) => period))];
  const traced = await traceFigures(
    db,
    unreported.filter(({ period }) => kinds.has(getPeriod(period).kind)),
    { inputsIn, maxInputs: MAX_INPUTS },
  );
  const made = Map.groupBy(
    await preferOwn({ db, body }, traced, inputsIn),
    (one) => `${one.indicatorId} ${one.unitId}`,
  );
  return {
    made: (indicatorId, unitId) => made.get(`${indicatorId} ${unitId}`) ?? [],
    indicators: new Map(all.map((indicator) => [indicator.id, indicator])),
    series,
    best: (indicatorId, unitId, period) =>
      series(indicatorId, unitId).find((value) => value.period === period) ?? null,
  };
};

const ofValue = (value: Value): Figure => ({
  valueId: value.id,
  value: value.value,
  noFigureReason: value.noFigureReason,
  numerator: value.numerator,
  denominator: value.denominator,
  period: value.period,
  kind: value.kind,
  vintage: value.vintage !== 'final' && value.note?.includes(REVISION_NOTE) ? 'estimate' : value.vintage,
  version: value.version,
  illustrative: value.illustrative,
  note: value.note,
  reportedBy: value.reportedBy,
  reportedAt: value.reportedAt,
  source: value.source,
  ...notedSide(value.note),
  ...(value.sourcePage && { sourcePage: value.sourcePage }),
  how: 'own',
  madeOf: null,
  unitCount: 1,
  owing: 0,
  stated: value.stated,
});

/** Twelve months of every commune are too many to store with each row, or to read. */
const MAX_INPUTS = 60;

const ofMade = (one: Made): Figure => ({
  valueId: null,
  value: one.value,
  noFigureReason: null,
  numerator: one.numerator,
  denominator: one.denominator,
  period: one.ofPart ?? one.period,
  kind: one.isEstimate ? 'estimate' : null,
  vintage: one.isEstimate ? 'estimate' : null,
  version: null,
  illustrative: one.illustrative,
  note: null,
  reportedBy: null,
  reportedAt: one.reportedAt,
  source: null,
  how: one.how,
  madeOf: one.madeOf,
  unitCount: one.unitCount,
  owing: one.owing,
  ...(one.inputIds.length <= MAX_INPUTS && { inputIds: one.inputIds }),
  stated: [],
});

const readPartsOf = (made: Made, figures: Figures): Pick<Figure, 'readParts'> => {
  if (!made.isRead || !made.madeOf || isPartial(made)) return {};
  const periods = [...new Set(made.inputs?.map(({ period }) => period))].filter((one) => one.includes('-'));
  const isSum = made.how === 'periods' && figures.indicators.get(made.indicatorId)?.timeAggregation === 'sum';
  return { readParts: { periods, isSum } };
};

const figureOf = (part: Part, figures: Figures, period = part.period): Figure | null => {
  if (!part.indicator) return null;
  const value = figures.best(part.indicator.id, part.unit.id, period);
  if (value) return ofValue(value);
  const made = figures.made(part.indicator.id, part.unit.id).find((one) => one.period === period);
  if (!made) return null;
  // A reported figure for part of the year keeps its own period, author and source.
  const isLevel =
    made.how === 'periods' && figures.indicators.get(made.indicatorId)?.timeAggregation === 'last';
  const ofPart = isLevel ? made.inputs?.[0]?.period : made.ofPart;
  const reported = ofPart && figures.best(part.indicator.id, part.unit.id, ofPart);
  // The level at the end of the period is its result.
  const isWhole = !isIncomplete(made.madeOf);
  const parts = readPartsOf(made, figures);
  if (reported) return { ...ofValue(reported), ...parts, madeOf: made.madeOf, ...(isWhole && { period }) };
  const { value: exact, ...rest } = ofMade(made);
  const plans = part.baselines.flatMap((one) => [one.value, one.valueMin, one.valueMax]);
  return { ...rest, ...parts, value: exact && roundMade(exact, part.indicator.decimals, plans) };
};

const changeOf = (part: Part, value: Figure | null, figures: Figures): PartRow['change'] => {
  if (!part.indicator || !value || isPartial(value)) return null;
  const last = figureOf(part, figures, samePeriodBefore(getPeriod(part.period)).code);
  const before = last && !isPartial(last) ? { id: last.valueId, value: last.value } : null;
  const isGrowth = Boolean(figures.indicators.get(part.indicator.id)?.growthOf);
  return changeOnYear(value, before, { unit: part.indicator.unit, isGrowth });
};

const toResult = ({ stated: _, ...result }: Figure): PartRow['result'] => result;

const toRow = (part: Part, rated: Rated, figures: Figures): PartRow => {
  const value = figureOf(part, figures);
  return {
    targetId: part.id,
    name: nameOfTarget(part),
    indicator: part.indicator,
    unit: part.unit,
    period: part.period,
    ...(part.planPeriod && { planPeriod: part.planPeriod }),
    area: part.area,
    operator: part.operator,
    method: part.method,
    params: part.params,
    ownerUnit: part.ownerUnit,
    illustrative:
      part.illustrative || Boolean(value?.illustrative) || part.baselines.some((one) => one.illustrative),
    baselines: part.baselines.map(({ note: _, ...baseline }) => ({
      ...baseline,
      attainment: mustGet(rated.attainments, baseline.id),
    })),
    result: value && toResult(value),
    change: changeOf(part, value, figures),
    rating: rated.rating,
    computedBand: rated.computedBand,
  };
};

const trendOf = (target: Part, figures: Figures): ScorecardRow['trend'] => {
  if (!target.indicator) return [];
  const { kind } = getPeriod(target.period);
  const { decimals } = target.indicator;
  const rounded = (one: Made): Made => ({ ...one, value: one.value && roundMade(one.value, decimals, []) });
  const of = [target.indicator.id, target.unit.id] as const;
  // A chart cannot mark a point as incomplete.
  const made = figures.made(...of).filter((one) => !isPartial(one));
  return [...figures.series(...of).map(toPoint), ...made.map((one) => toMadePoint(rounded(one)))]
    .filter(({ period }) => getPeriod(period).kind === kind && comparePeriods(period, target.period) <= 0)
    .sort((a, b) => comparePeriods(a.period, b.period))
    .map((point) => ({ how: 'own' as const, madeOf: null, owing: 0, ...point }));
};

export const loadRows = async (
  ctx: Of,
  targets: readonly Whole[],
  scheme: Pick<Scheme, 'edges'>,
): Promise<{ rows: ScorecardRow[]; figures: Figures }> => {
  const figures = await loadFigures(ctx, targets);
  const declared = await listDeclared(
    ctx.db,
    targets.flatMap(({ id, planPeriod }) => (planPeriod ? [] : id)),
  );
  const rows = targets.map((target, i): ScorecardRow => {
    const ratable = (part: Part) => ({ ...part, result: figureOf(part, figures) });
    const rated = rateWhole({ ...ratable(target), parts: target.parts.map(ratable) }, scheme.edges);
    const parts = target.parts.flatMap((part, p) => {
      const ofPart = rated.parts[p];
      return ofPart ? [toRow(part, ofPart, figures)] : [];
    });
    const current = declared.find((one) => one.targetId === target.id && one.withdrawnAt === null);
    const row = toRow(target, rated, figures);
    const updates = [row, ...parts].flatMap((one) => one.result?.reportedAt ?? []);
    const { targetId: _, ...judgement } = current ?? { targetId: '' };
    return {
      ...row,
      illustrative: row.illustrative || parts.some((part) => part.illustrative),
      ordinal: i + 1,
      parts,
      declared: current ? (judgement as ScorecardRow['declared']) : null,
      band: current?.band ?? row.computedBand,
      differs: current !== undefined && current.band !== row.computedBand,
      trend: trendOf(target, figures),
      updatedAt: updates.sort().at(-1) ?? null,
    };
  });
  return { rows, figures };
};
