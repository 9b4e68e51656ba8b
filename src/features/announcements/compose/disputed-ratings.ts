// Targets whose rating a document puts in doubt: it calls them met, gives only a round bound, a share of the plan
// or the plan itself, stops counting before the year ends, is an early forecast, differs from a typed figure, or revises the
// amount of a growth. Only the editor can find the exact figure and the plan in force. A result computed from
// the shorter periods of documents is always in doubt.
import { decimal } from '../../../kernel/decimal.ts';
import { formatDay, formatDecimal } from '../../../kernel/format.ts';
import { getPeriod, partName, periodName } from '../../../kernel/period.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import { findUnusedFigure, measuredRows, type SnapshotContent } from '../../assessments/index.ts';
import { isForecast } from '../../document-figures/index.ts';
import type { Block } from '../contract.ts';
import { todo } from './blocks.ts';
import { largeChangeReminders } from './large-changes.ts';
import { cutOffOf, isJustAboveLimit, isJustBelowPlan } from './measures.ts';
import { describeOutdatedGrowth } from './outdated-growth.ts';
import { isNamesake, isSameWords } from './related-targets.ts';
import { amountText, paperOf } from './rival-figures.ts';
import { isRough, ownShareOfPlan, statedShareOfPlan } from './target-comparisons.ts';

type Row = SnapshotContent['rows'][number];

/** In per cent of the plan: "trên 1.000" may be 1.100, but is not said of 1.500. */
const LEAST_OPEN_SCORE = 85;

const findObjection = (row: Row, result: YearResult | undefined): string | null => {
  const share = statedShareOfPlan(row, result);
  if (share !== null && Number(share) >= 100) return `nêu bằng ${formatDecimal(share)}% kế hoạch`;
  const cutOff = cutOffOf(row, result);
  if (cutOff !== undefined) return `mới tính đến ngày ${formatDay(cutOff)}`;
  if (share !== null) return null;
  const isLowerBound = result?.qualifier?.startsWith('>') && isRough(result) && row.operator === 'gte';
  return isLowerBound && Number(row.rating?.score) >= LEAST_OPEN_SCORE ? 'chỉ nêu số làm tròn xuống' : null;
};

/** "Vượt 5% kế hoạch" shows that a target is met, but gives the scorecard no figure to rate. */
const findShareOnly = (row: Row, results: readonly YearResult[]): string | null => {
  const own = results.filter((one) => one.targetId === row.targetId || isNamesake(row, one));
  return own.flatMap(({ relations }) => ownShareOfPlan(relations) ?? [])[0] ?? null;
};

/** Amounts with this many digits rarely end exactly on their plan. */
const TELLING_DIGITS = 3;

/** A figure that equals its plan, in a document that does not say so, may be the plan itself. */
const repeatsPlan = (row: Row, result: YearResult | undefined): boolean => {
  const value = row.result?.value;
  const plan = row.baselines.find(({ isRating }) => isRating)?.value;
  if (!value || !plan || !result || !isSameWords(row.result?.source, result.source)) return false;
  return (
    /đồng$|USD|tấn|lượt/u.test(row.indicator?.unit ?? '') &&
    decimal(value).eq(plan) &&
    decimal(value).precision() >= TELLING_DIGITS &&
    result.qualifier === null &&
    result.relations.length === 0
  );
};

const describeUnusedFigure = (row: Row, result: YearResult | undefined): string | null => {
  const found = findUnusedFigure(row, result);
  if (!found || !result) return null;
  const unit = row.indicator?.unit ?? '';
  return `dùng số nhập tay ${amountText(found.typed, unit)}, còn ${paperOf(result.source)} nêu ${amountText(found.stated, unit)}. Kiểm tra rồi sửa số nhập tay, hoặc thôi dùng số của văn bản`;
};

/** Whether or not any document reviews the year yet. */
const describeForecast = (row: Row, result: YearResult | undefined): string | null => {
  if (result?.kind !== 'estimate' || !isSameWords(row.result?.source, result.source)) return null;
  const { issuedOn, period, value, passedBy } = result;
  if (!issuedOn || period.length !== 4 || !isForecast(issuedOn, period)) return null;
  const passed =
    passedBy && value
      ? ` (${amountText(value, passedBy.unit)}), trong khi ${periodName(getPeriod(passedBy.period))} đã đạt ${amountText(passedBy.value, passedBy.unit)}`
      : '';
  return `còn dùng số ước nêu ngày ${formatDay(issuedOn)}${passed}. Cập nhật số cuối năm`;
};

const PART_WORDS = { month: 'tháng', quarter: 'quý', half: 'nửa năm' } as const;

/** A document rarely states whether a figure is that of its own period, the total since January, or a level. */
const computedFromParts = ({ name, result }: Row): Block[] => {
  if (!result?.readParts || !result.madeOf) return [];
  const { readParts, madeOf } = result;
  const parts = readParts.periods.map(getPeriod);
  const names = [...new Set(parts.map((part) => partName(part)))].join(', ');
  const lead = `“${name.vi}”: bảng chỉ tiêu`;
  const whole = periodName(getPeriod(result.period));
  if (parts.length === 1)
    return [
      todo(
        `${lead} lấy số của ${names} làm kết quả ${whole}. Kiểm tra đó là số cuối kỳ hay chỉ là số phát sinh trong ${names}`,
      ),
    ];
  const isEven = parts.length === madeOf.of && parts.every(({ kind }) => kind === madeOf.from);
  const from = isEven ? `${madeOf.of} ${PART_WORDS[madeOf.from]}` : `số của ${names}`;
  return [
    todo(
      `${lead} ${readParts.isSum ? 'cộng' : 'tính'} từ ${from}. Kiểm tra văn bản nêu số của riêng từng kỳ hay số lũy kế, số làm tròn. Nên bổ sung số của cả ${whole}`,
    ),
  ];
};

const contradictedRatings = ({ rows, results }: SnapshotContent): Block[] =>
  measuredRows(rows).flatMap((row) => {
    if (row.planPeriod) return [];
    const name = `“${row.name.vi}”: bảng chỉ tiêu`;
    if (row.band === 'no_data') {
      const share = findShareOnly(row, results);
      return share === null
        ? []
        : todo(
            `${name} chưa có số liệu, văn bản nêu bằng ${formatDecimal(share)}% kế hoạch. Bổ sung số thực hiện`,
          );
    }
    const result = results.find(({ targetId }) => targetId === row.targetId);
    const outdated =
      describeUnusedFigure(row, result) ??
      describeForecast(row, result) ??
      describeOutdatedGrowth(row, results);
    if (outdated !== null) return todo(`${name} ${outdated}`);
    if (row.rating.isJustBelow)
      return row.declared
        ? []
        : todo(
            `${name} không tính là đạt, vì văn bản nêu ${row.result?.isAboveValue ? 'cao hơn mức trần' : 'chưa tới mức kế hoạch'}. Bổ sung số chính xác, hoặc ghi mức xếp loại`,
          );
    if (row.band === 'met_or_exceeded' && isJustBelowPlan(row, result))
      return todo(`${name} tính là đạt, văn bản nêu chưa tới mức kế hoạch. Bổ sung số chính xác`);
    if (row.band === 'met_or_exceeded' && isJustAboveLimit(row, result))
      return todo(`${name} tính là đạt, văn bản nêu cao hơn mức trần. Bổ sung số chính xác`);
    if (repeatsPlan(row, result))
      return todo(`${name} có số thực hiện trùng số kế hoạch. Kiểm tra văn bản nêu kết quả hay số được giao`);
    const isMissed = row.band !== 'met_or_exceeded' && row.method === 'ratio';
    const objection = isMissed ? findObjection(row, result) : null;
    return objection === null
      ? []
      : todo(`${name} tính là chưa đạt, văn bản ${objection}. Kiểm tra số chính xác và kế hoạch được giao`);
  });

export const disputedRatings = (snapshot: SnapshotContent): Block[] => [
  ...contradictedRatings(snapshot),
  ...measuredRows(snapshot.rows).flatMap(computedFromParts),
  ...largeChangeReminders(snapshot),
];
