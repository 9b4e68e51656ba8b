// Builds the measures of one table row from its figures: each result with its plan and its comparisons.

import { decimal } from '../../../kernel/decimal.ts';
import { convertMeasure } from '../../../kernel/measure.ts';
import type { Relation } from '../../facts.ts';
import { GROWTHS } from '../grammar/comparison.ts';
import { isRateName } from '../grammar/judge.ts';
import type { Draft } from '../site.ts';
import type { Line } from '../text/lines.ts';
import type { Spanned } from '../text/spans.ts';
import { fullUnit, isNoFigure } from './cells.ts';
import { asChange, markLevels, statesChange } from './changes.ts';
import {
  comparisonFact,
  LEAST_INDEX,
  MOST_INDEX,
  readComparison,
  withBaseOfHead,
  withWayOfHead,
} from './comparisons.ts';
import { findPlanOfRate, findShareOfPlan } from './counts-and-rates.ts';
import { isSameSubject, type Picked, type RowParts } from './figures.ts';
import type { ColumnFrame } from './frames.ts';
import { type Column, countedIn, withoutFrame } from './heads.ts';
import { isSeason } from './level-names.ts';
import { asLaterWords, fold, namesQuantity } from './name-kinds.ts';
import type { RowName } from './names.ts';
import type { TargetDetails } from './plans.ts';
import type { Table } from './tables.ts';

type Compared = { cell: Line; column: Column; at: number; relation: Relation; of: Column | undefined };

/** "Chỉ số sản xuất: 114,2" among growth rates is last year's figure as 100. */
const INDEX = /^(?:chỉ số|tốc độ phát triển)/iu;
/** A growth beside such a column is that of the sector, not of its share. */
const OF_STRUCTURE = /^(?:cơ cấu|t[ỷỉ] trọng|đóng góp(?!.*(?:ngân sách|nhân dân)))/iu;
const GROWTH = /^(?:tốc độ (?:tăng|phát triển)|(?:mức )?tăng trưởng)/iu;

/**
 * Every result with its plan and its comparisons; a plan alone where no result is there for its year ("Thực hiện 2022", "Kế hoạch
 * 2023"); and a comparison alone where a row states nothing else.
 */
export function rowDrafts(parts: RowParts, picked: readonly Picked[]): Draft[] {
  const results = picked.filter(({ kind }) => kind !== 'target');
  const plans = picked.filter(({ kind }) => kind === 'target');
  const ofRates = results.map((result) => findPlanOfRate(result, plans));
  const plansOf = results.map(
    (result, i) =>
      ofRates[i] ??
      planOf(
        result,
        plans.filter((plan) => !ofRates.includes(plan) && isOfOneForm(parts, result, plan)),
      ),
  );
  const shares = results.map((result, i) => plansOf[i] && findShareOfPlan(result, plansOf[i], results));
  const draftOf = (own: Picked, plan?: Picked): Draft =>
    asChange(valueDraft(parts, own, plan), own.read, plan?.read);
  const drafts = markLevels(
    results.map((result, i) => draftOf(result, plansOf[i])),
    plans.find(({ read }) => read.worded && read.way === -1)?.read,
  );
  for (const [i, share] of shares.entries())
    if (share)
      drafts[i]?.relations.push({ ...comparisonFact('pct_of_plan', share.read), span: spanOf(share) });
  const planned = plans.filter((plan) => !plansOf.includes(plan)).map((plan) => draftOf(plan));
  const alone: Draft[] = [];
  for (const one of comparisons(parts)) {
    const owner = ownerOf(one, parts, results);
    const first = alone[0];
    const draft = owner
      ? drafts[results.indexOf(owner)]
      : comparesPlan(parts, one)
        ? planned.at(-1)
        : undefined;
    if (draft) draft.relations.push(withBaseOfHead(inPoints(one.relation, draft), one.column, draft.period));
    // "so với tháng trước", "so với cùng kỳ": two growths of one index
    else if (first !== undefined && isOtherGrowth(first, one)) first.relations.push(one.relation);
    else alone.push(comparisonDraft(parts, one));
  }
  return [...drafts.filter((_, i) => !shares.includes(results[i])), ...planned, ...alone];
}

/** "Kế hoạch 2027 | So với năm 2026": without a column of results, it is the plan that is compared with last year. */
const comparesPlan = ({ table, frames }: RowParts, { at, column }: Compared): boolean =>
  column.comparison === 'prior' &&
  table.columns.every(({ comparison }) => comparison === undefined || comparison === 'prior') &&
  latestResult(table, frames, at, column.group) === undefined;

const spanOf = ({ cell }: Pick<Picked, 'cell'>): Spanned => ({ start: cell.start, end: cell.end });

/** The difference between two rates. */
const inPoints = (relation: Relation, { unit }: Draft): Relation =>
  relation.type === 'yoy_abs' && unit === '%' ? { ...relation, type: 'yoy_pp' } : relation;

/** "Giảm 1,5 | 4,2": a planned change is no plan for the level. */
function isOfOneForm(parts: RowParts, result: Picked, plan: Picked): boolean {
  return !plan.read.worded || statesChange(valueDraft(parts, result, undefined), result.read, plan.read);
}

const isOtherGrowth = ({ relations, period }: Draft, { relation, column }: Compared): boolean =>
  GROWTHS.has(relation.type) &&
  column.period.year === undefined &&
  period !== undefined &&
  relations.every(({ type }) => GROWTHS.has(type) && type !== relation.type);

/** Months from the start of the year are held against its plan; a single quarter or month is not. */
const isCumulative = (period: string | undefined, year: string): boolean =>
  period?.startsWith(`${year}-`) === true && /-(?:\d+M|H1|Q1|01)$/.test(period);

/** The plan for the same period, else the one for its whole year. */
function planOf(result: Picked, plans: readonly Picked[]): Picked | undefined {
  const own = plans.filter((plan) => isSameSubject(plan, result));
  // A document without a year has one plan and one result.
  if (result.period === undefined && own.length === 1) return own[0];
  return (
    own.findLast(({ period }) => period === result.period) ??
    own.findLast(({ period }) => period !== undefined && isCumulative(result.period, period))
  );
}

function comparisons({ table, row, types }: RowParts): Compared[] {
  return [...types].flatMap(([at, compares]): Compared[] => {
    const { of } = compares;
    const cell = row.cells[at];
    const read = cell === undefined ? null : readComparison(compares, cell.text, table.style);
    const column = table.columns[at];
    if (cell === undefined || read === null || column === undefined) return [];
    const relation = withWayOfHead({ ...read, span: spanOf({ cell }) }, column, cell.text);
    return relation === null ? [] : [{ cell, column, at, relation, of }];
  });
}

/** The latest result on the left of a comparison, of the same group of columns where that has results. */
function ownerOf(
  { at, column, of }: Compared,
  { table, frames }: RowParts,
  results: readonly Picked[],
): Picked | undefined {
  const latest = of ?? latestResult(table, frames, at, column.group);
  return results.find((result) => result.column === latest);
}

function latestResult(
  table: Table,
  frames: readonly ColumnFrame[],
  at: number,
  group: string,
): Column | undefined {
  const values = table.columns.flatMap((column, c) => {
    const frame = frames[c];
    return column.role !== 'value' ||
      OF_STRUCTURE.test(column.head) ||
      OF_STRUCTURE.test(column.part ?? '') ||
      frame === undefined ||
      frame.kind === 'target'
      ? []
      : [{ column, c, order: frame.order }];
  });
  const own = group === '' ? [] : values.filter(({ column }) => column.group === group);
  const left = (own.length > 0 ? own : values).filter(({ c }) => c < at);
  // "5 tháng tăng (%)" is no growth of a figure for the year.
  const { rest } = table.columns[at]?.period ?? {};
  const near = (left.length > 0 ? left : values).filter(({ c }) => !rest || frames[c]?.period?.length !== 4);
  // "So với năm trước: Vận chuyển | Luân chuyển"
  const head = fold(table.columns[at]?.head ?? '');
  const named = near.filter(({ column }) => column.part !== undefined && head.endsWith(fold(column.part)));
  const among = named.length > 0 ? named : near;
  return among.reduce<(typeof among)[number] | undefined>(
    (best, one) => (best === undefined || one.order >= best.order ? one : best),
    undefined,
  )?.column;
}

/** A form of the budget has a column for all revenue, beside that for the locality's share of it. */
const WHOLE_BUDGET = /^(?:tổng )?thu NSNN\|(?:tổng )?thu/iu;

/** The column "Tổng số hộ" below the title "Hộ nghèo". */
const OF_HOUSEHOLDS = /^(?:tổng )?số hộ[^|]*\|hộ /iu;

const REVENUE_OF_LEVEL = /^(?:tổng )?thu NS\p{Lu}+$/iu;

function nameOf(subject: string, column: Column, row: RowName): string {
  const { part, place } = column;
  const isPlace = row.place !== undefined;
  // "Xã | Hộ nghèo": the column names the quantity, so the title is not needed.
  if (isPlace && part !== undefined && namesQuantity(part)) return `${part}: ${row.name}`;
  if (place !== undefined) return column.isHome ? subject : `${subject}: ${place}`;
  const isOfTitle = row.isTotal || fold(row.name) === 'tổng thu';
  if (isOfTitle && REVENUE_OF_LEVEL.test(part ?? '')) return part ?? subject;
  if (!isPlace && WHOLE_BUDGET.test(`${part}|${subject}`)) return subject;
  if (part === undefined || subject === '' || fold(subject) === fold(part)) return part ?? subject;
  if (isSeason(part)) return `${subject} ${part}`;
  // The row "Tổng sản lượng lương thực" in the column "Sản lượng"
  if (
    !isPlace &&
    namesQuantity(part) &&
    `${fold(subject).replace(/^tổng /u, '')} `.startsWith(`${fold(part)} `)
  )
    return subject;
  // The subject of a total is the title, which can repeat the column or only name the survey.
  if (row.isTotal && namesQuantity(part)) {
    if (fold(subject).startsWith(`${fold(part)} `)) return subject;
    if (/^(?:rà soát|điều tra) /iu.test(subject) || OF_HOUSEHOLDS.test(`${part}|${subject}`)) return part;
  }
  return namesQuantity(part) || isPlace ? `${part}: ${subject}` : `${subject}: ${part}`;
}

const NO_TOTAL = /cơ cấu|tốc độ|thu,? (?:và |- )?chi/iu;
const OF_TOTAL = /^cơ cấu(?: (?:theo )?giá hiện hành)?$/iu;

/** The column "Cơ cấu" has the share of each row in what the title names. */
function shareName({ table, subject, name }: RowParts, { part = '' }: Column): string | undefined {
  const whole = table.title.subject;
  if (!OF_TOTAL.test(part) || whole === undefined || !namesQuantity(whole) || name.place) return undefined;
  const isGrdp = /tổng sản phẩm trên địa bàn|GRDP/iu.test(whole);
  if (subject === whole || name.isTotal || (!isGrdp && NO_TOTAL.test(whole))) return undefined;
  const total = isGrdp ? 'GRDP' : asLaterWords(whole);
  return `Tỷ trọng ${asLaterWords(subject.split(': ').at(-1) ?? '')} trong ${total}`;
}

/** The row "Dịch vụ tăng". */
const GROWS = /(?<!gia|mức|độ|lệ) tăng(?: trên| khoảng| từ)?$| \((?:mức|tốc độ) tăng\)$/u;
const SHARE = /^(?:cơ cấu|t[ỷỉ] trọng)(?!.*tăng)/iu;

const NOTHING_DOUBTED = {
  growth: false,
  inheritedName: false,
  guessed: false,
  bare: false,
  after: false,
  fromTable: true,
  sentence: -1,
} as const;

function placeOf({ row }: RowParts): { start: number; end: number; text: string } {
  const cells = row.cells.filter(({ text }) => text !== '');
  return { start: cells[0]?.start ?? row.start, end: cells.at(-1)?.end ?? row.end, text: '' };
}

/** The unit that the other columns state, else the one that the name of the row implies. */
function impliedUnit({ columns }: Table, name: string): string | undefined {
  const [only, other] = new Set(
    columns.flatMap(({ role, unit, part }) =>
      role === 'value' && part === undefined && unit !== '%' ? (unit ?? []) : [],
    ),
  );
  if (only !== undefined && other === undefined) return only;
  return /^t[ỷỉ] (?:lệ|trọng) /iu.test(name) ? '%' : countedIn(name);
}

/** Below "Tốc độ phát triển (năm trước = 100)", the cell 105,08 is a growth of 5,08%. */
function asGrowth(
  { table, unit }: RowParts,
  { read, column }: Pick<Picked, 'read' | 'column'>,
): Picked['read'] | null {
  const isIndex =
    table.title.isIndex === true &&
    (read.unit || unit || column.unit || table.title.unit || '%') === '%' &&
    !OF_STRUCTURE.test(column.head) &&
    Number(read.value) > LEAST_INDEX &&
    Number(read.value) < MOST_INDEX;
  return isIndex
    ? {
        ...read,
        unit: '%',
        value: decimal(read.value ?? 0)
          .minus(100)
          .toFixed(),
      }
    : null;
}

const MONEY = /đồng$|USD$/iu;

/** "Số lượng | ĐVT | Trị giá (đồng)": the unit of the row is that of the column that has none. */
const isBesideQuantity = (
  { unit = '' }: Column,
  { table: { columns }, unit: ofRow = '' }: RowParts,
): boolean =>
  MONEY.test(unit) &&
  !MONEY.test(ofRow) &&
  columns.some((other) => other.role === 'value' && /^(?:số|khối) lượng$/iu.test(other.head));

/** A plan of "4 km" can stand beside a result of "4.650 m". */
function unitOfPlan(stated: string | undefined, ofResult: string | undefined): string | undefined {
  const own = stated && fullUnit(stated);
  const factor = own && ofResult ? convertMeasure('1', own, ofResult) : null;
  return factor === null || factor === '1' ? ofResult : own;
}

function valueDraft(parts: RowParts, picked: Picked, plan: Picked | undefined): Draft & TargetDetails {
  const { table, subject, name } = parts;
  const { column } = picked;
  const read = asGrowth(parts, picked) ?? picked.read;
  const ofColumn = column.unit === '%' || isBesideQuantity(column, parts) ? column.unit : undefined;
  // "18/22 vụ" in a row of per cent is a rate, and so is "18/22 (81,8%)" in a row without a unit.
  const ofRow =
    parts.unit || column.unit || (read.total !== undefined && read.share !== undefined ? '%' : '');
  // So is "120 (3,5%)", where the first figure can be no rate.
  const isCount = read.total !== undefined || (read.share !== undefined && Number(read.value) > 100);
  const isCountedRate = isCount && (ofRow || impliedUnit(table, name.name)) === '%' && !column.holdsPlans;
  const ofCell = isCountedRate ? '%' : read.unit;
  const stated =
    ofCell ||
    ofColumn ||
    parts.unit ||
    column.unit ||
    table.title.unit ||
    impliedUnit(table, name.name) ||
    column.countUnit;
  const unit = stated ? fullUnit(stated) : undefined;
  const place = column.place ?? name.place ?? parts.under ?? table.title.place;
  const relations: Relation[] = [];
  const isRate = unit === undefined || unit.startsWith('%');
  const isRangeOfGrowth = read.min !== undefined && GROWS.test(name.name) && !isRateName(name.name);
  const growth =
    isRate &&
    (read.value !== undefined || isRangeOfGrowth) &&
    !OF_STRUCTURE.test(column.head) &&
    !SHARE.test(subject) &&
    (read !== picked.read ||
      GROWTH.test(name.name) ||
      GROWS.test(name.name) ||
      (table.title.isGrowth && !/^t[ỷỉ] lệ /iu.test(name.name))) &&
    !(INDEX.test(name.name) && Number(read.value) > LEAST_INDEX);
  const { min, max, total } = read;
  const value = (isCountedRate ? read.share : undefined) ?? read.value;
  if (growth)
    relations.push(value === undefined ? comparisonFact('yoy_pct', read) : { type: 'yoy_pct', value });
  if (total !== undefined)
    relations.push(
      column.holdsPlans
        ? { type: 'plan_value', value: total, ...(unit && { unit }) }
        : comparisonFact('ratio', read),
    );
  const otherPlans = (picked.kind === 'target' ? picked : plan)?.others ?? [];
  for (const one of plan ? [plan, ...otherPlans] : otherPlans) {
    const planUnit = unitOfPlan(one.read.unit || parts.unit, unit);
    relations.push({
      ...comparisonFact('plan_value', asGrowth(parts, one) ?? one.read),
      ...(planUnit === undefined ? {} : { unit: planUnit }),
      ...(otherPlans.length > 0 && { basis: withoutFrame(one.column.head) }),
      span: spanOf(one),
    });
  }
  return {
    ...NOTHING_DOUBTED,
    ...placeOf(parts),
    indicator:
      shareName(parts, column) ?? nameOf(growth ? subject.replace(GROWS, '') : subject, column, name),
    ...(value !== undefined
      ? { value }
      : min === undefined || max === undefined
        ? {}
        : { valueMin: min, valueMax: max }),
    ...(unit === undefined ? {} : { unit }),
    ...(read.qualifier === undefined ? {} : { qualifier: read.qualifier }),
    ...(read.approx === undefined ? {} : { approx: read.approx }),
    kind: picked.kind,
    ...(!plan && otherPlans.length > 0 && { baseline: withoutFrame(column.head) }),
    ...(!isNoFigure(parts.owner) && { owner: parts.owner }),
    ...(picked.period === undefined ? {} : { period: picked.period }),
    ...(column.priceBasis === undefined ? {} : { priceBasis: column.priceBasis }),
    ...(place === undefined ? {} : { place }),
    relations,
    growth,
    confidence: unit === undefined ? 0.8 : 0.93,
  };
}

/** "Sản xuất công nghiệp", with nothing but its growth of 8,3 %. */
function comparisonDraft(parts: RowParts, { at, column, relation }: Compared): Draft {
  const { table, frames, subject } = parts;
  const of = latestResult(table, frames, at, column.group);
  const frame = frames[of === undefined ? at : table.columns.indexOf(of)];
  const growth =
    GROWTHS.has(relation.type) && relation.type !== 'vs_plan_pct' && relation.value !== undefined;
  const place = (of ?? column).place ?? parts.name.place ?? parts.under ?? table.title.place;
  return {
    ...NOTHING_DOUBTED,
    ...placeOf(parts),
    indicator: nameOf(subject, of ?? column, parts.name),
    ...(growth && relation.value !== undefined ? { value: relation.value, unit: '%' } : {}),
    kind: frame?.kind ?? 'actual',
    ...(frame?.period === undefined ? {} : { period: frame.period }),
    ...(place === undefined ? {} : { place }),
    relations: [relation],
    growth,
    confidence: 0.9,
  };
}
