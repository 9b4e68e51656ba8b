// Converts what documents state about a subject for the prose writer.

import { writeOut } from '../../../kernel/abbreviations.ts';
import { upperFirst } from '../../../kernel/format.ts';
import { convertMeasure } from '../../../kernel/measure.ts';
import { unitAfterNumber } from '../../../kernel/measure-spelling.ts';
import type { MeasureRelation, YearResult } from '../../../kernel/stated.ts';
import { isProduct } from '../../../kernel/word-classes.ts';
import { lowerFirst, type MeasureToWrite, type RelationToWrite } from '../../../prose/write/index.ts';
import type { Fact } from '../../assessments/index.ts';
import { writeOutName } from './abbreviations.ts';
import { rateName, withQuantity } from './complete-names.ts';
import { withoutOwnPlace } from './own-place.ts';

export type StatedNumber = NonNullable<Fact['stated']>['number'];
export type StatedRelation = { relation: RelationToWrite; number: StatedNumber };

const PREVIOUS = ' previous';
/** The figure of the year before is a fact of its own, and no comparison of its document. */
const previousId = (subjectId: string): string => subjectId + PREVIOUS;
export const subjectOfPrevious = (measureId: string): string | null =>
  measureId.endsWith(PREVIOUS) ? measureId.slice(0, -PREVIOUS.length) : null;

/** The writer knows no null. */
const given = <T extends object>(fields: T): { [K in keyof T]: Exclude<T[K], null> } =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== null && value !== undefined)) as {
    [K in keyof T]: Exclude<T[K], null>;
  };

/**
 * "Đạt 112% kế hoạch (vượt 12%)" says one thing twice. In "vượt 12% kế hoạch Thủ tướng giao, đạt 98,5% kế hoạch của tỉnh"
 * one denies the other, unless the plans keep their names.
 */
const withOneShareOfPlan = (relations: YearResult['relations']): YearResult['relations'] => {
  const over = relations.find(({ type, value }) => type === 'vs_plan_pct' && value);
  const share = relations.find(({ type, value }) => type === 'pct_of_plan' && value);
  if (!over || !share) return relations;
  if (Math.abs(100 + Number(over.value) - Number(share.value)) <= 1)
    return relations.filter((one) => one !== over);
  return over.basis === share.basis ? relations.filter((one) => one !== over && one !== share) : relations;
};

/** A plan is written in the unit of money that its figure has. */
const inOwnUnit = ({ type, value, unit }: MeasureRelation, result: YearResult): Partial<MeasureRelation> => {
  const isAmount = type === 'plan_value' && AMOUNT.test(unit ?? '');
  const converted = isAmount && value && unit && result.unit && convertMeasure(value, unit, result.unit);
  return converted
    ? { value: converted, unit: officialUnit(result.unit) }
    : { unit: officialUnit(unit ?? null) };
};

export const statedRelations = (result: YearResult): StatedRelation[] =>
  withOneShareOfPlan(result.relations).map(({ source: _, ...relation }) => ({
    relation: given({
      ...relation,
      ...inOwnUnit(relation, result),
      // The writer's own words for this base speak of an aspiration, which the document may not.
      basis: relation.basis ?? (relation.type === 'pct_of_local_estimate' ? 'dự toán địa phương' : null),
    }) as RelationToWrite,
    number: relation.type,
  }));

/** Tables write "Tỷ đồng", newspapers "tỉ đồng"; an official text writes "tỷ đồng". */
export const officialUnit = (unit: string | null): string | null =>
  unit &&
  unitAfterNumber(writeOut(unit))
    .replace(/đô la Mỹ/iu, 'USD')
    .replace(/(?<=^| )tỉ(?= |$)/u, 'tỷ');

const isGrowth = ({ type }: { type: string }): boolean => type === 'yoy_pct';

/** A table lists sectors below the growth rate; a sentence about one of them needs no such head. */
const GROWTH_HEAD = /^(?:tốc độ tăng|tăng trưởng)[^:]*: /iu;

/** A sentence that gives a rate and its amount leaves the name of the rate with the amount. */
const RATE_HEAD = /^(?:tốc độ tăng(?: trưởng)?|tăng trưởng|t[ỷỉ] lệ) (?=\S+ \S)/iu;
const AMOUNT = /đồng(?! chí)|USD/u;

/** A report heads its figures with "Cây lúa:", but the harvest is "lúa". */
const HARVESTED_PLANT = /^((?:tổng )?(?:sản lượng|năng suất|gieo cấy)) cây (\S+(?: (?:phê|su|tương))?)/iu;

const nameToWrite = ({ name, relations, unit, source }: YearResult): string => {
  const own = withQuantity(AMOUNT.test(unit ?? '') ? name.replace(RATE_HEAD, '') : name, unit)
    .replace(/ trong năm$/u, '')
    .replace(
      /^(vốn đầu tư công)(?: đã)? giải ngân$/iu,
      (_, capital: string) => `giải ngân ${lowerFirst(capital)}`,
    )
    .replace(HARVESTED_PLANT, (words, head: string, crop: string) =>
      isProduct(crop) ? `${head} ${crop}` : words,
    )
    .replace(/^(.+) đóng góp$/u, (words, who: string) =>
      unit === '%' && /GR?DP/u.test(source.text ?? '') ? `tỷ trọng ${lowerFirst(who)} trong GRDP` : words,
    );
  return upperFirst(withoutOwnPlace(relations.some(isGrowth) ? own.replace(GROWTH_HEAD, '') : own));
};

const RAISED =
  /^mức tăng ((?!trưởng).+)|^số ((?:xã|trường|thôn|làng|ấp|bản|huyện|khu dân cư|sản phẩm) .+) tăng thêm$/iu;

/** "Đàn bò tăng thêm 185 con", for a figure that is named after its rise. */
export const asRise = (name: string): Partial<MeasureToWrite> => {
  const [, after, raised = after] = RAISED.exec(name) ?? [];
  return raised ? { indicator: writeOutName(upperFirst(raised)), isAddition: true } : {};
};

const ROSE = /(?<!\p{L})lên(?: mức| đến| tới)? (?:\p{L}+ )?\d/u;

export const resultMeasure = (result: YearResult, name = nameToWrite(result)): MeasureToWrite =>
  given({
    id: result.subjectId,
    indicator: writeOutName(
      result.relations.some(isGrowth) ? name : rateName(name, result.unit, result.change === 'by'),
    ),
    value: result.value,
    valueMin: result.valueMin,
    valueMax: result.valueMax,
    // The noun of the name then follows the number: "201 đảng viên hoàn thành …".
    unit:
      result.unit === 'đồng chí' && /^(?:đảng viên |(?:tổng )?số đảng viên)/iu.test(name)
        ? 'đảng viên'
        : officialUnit(result.unit),
    kind: result.kind,
    period: result.period,
    countedTo: result.countedTo,
    qualifier: result.qualifier,
    approx: result.approx,
    // The level that a rate rose to is no fall.
    change: result.change === 'to' && ROSE.test(result.source.text ?? '') ? null : result.change,
    isAddition: result.isAddition,
    priceBasis: result.priceBasis,
    relations: statedRelations(result).map(({ relation }) => relation),
    ...(result.unit?.includes('%') === false && result.change === null && asRise(name)),
  }) as MeasureToWrite;

const MOST_CHANGED = 4;

/** "91 tiêu chí" of all communes beside an average of 19: under one name, but not the same thing. */
const isOfOtherSize = ({ value, unit, previous }: YearResult): boolean => {
  const before =
    previous?.value && previous.unit && unit && convertMeasure(previous.value, previous.unit, unit);
  const factor = Number(before || Number.NaN) / Number(value ?? before);
  return unit !== '%' && (factor > MOST_CHANGED || factor < 1 / MOST_CHANGED);
};

/** "…, năm 2023 là 5,11%", where a document gives the figure of the year before. */
export const previousRelation = (result: YearResult): RelationToWrite[] => {
  const { subjectId, previous } = result;
  // "Giao quân đạt 100%, năm 2025 là 100%" reports nothing new.
  const isAlwaysFull = result.value === '100' && previous?.value === '100';
  if (!previous?.value || isOfOtherSize(result) || isAlwaysFull) return [];
  const unit = officialUnit(previous.unit) ?? undefined;
  const { value, isEstimate } = previous;
  return [{ type: 'prior_value', value, unit, isEstimate, measureId: previousId(subjectId) }];
};

export const withoutPrevious = (measure: MeasureToWrite): MeasureToWrite => ({
  ...measure,
  relations: measure.relations.filter(({ measureId }) => subjectOfPrevious(measureId ?? '') === null),
});
