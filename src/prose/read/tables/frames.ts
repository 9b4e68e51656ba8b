// Kind and period of each column of figures: from its header, else a line inside the table, the title, the document.
import { isResultKind } from '../../../kernel/measure-kinds.ts';
import { isProvince } from '../../../kernel/provinces.ts';
import type { FactKind } from '../../facts.ts';
import type { PaperFrame } from '../frame/paper-frame.ts';
import { restOfStretch } from '../frame/period-cues.ts';
import type { Column } from './heads.ts';
import { type PeriodMention, periodCode, runningTo } from './periods.ts';
import type { Table } from './tables.ts';

/** What a line inside the table states for the rows below it. */
export type RowsFrame = { period?: PeriodMention; kind?: Column['kind']; unit?: string; place?: string };
export type ColumnFrame = {
  kind: Exclude<FactKind, 'plan'>;
  period?: string;
  /** Later periods are larger. */
  order: number;
};

export function framesOf(table: Table, rows: RowsFrame, paper: PaperFrame): ColumnFrame[] {
  const frames = table.columns.map((column, c) =>
    frameOf(withSamePeriod(withRunning(column, c, table), table), table, rows, paper),
  );
  const reported = frames.filter((_, c) => {
    const column = table.columns[c];
    return (
      column?.role === 'value' &&
      column.kind !== 'target' &&
      !column.relative &&
      column.period.rest !== undefined &&
      !column.isPrior
    );
  });
  return frames.map((frame, c) => {
    const column = table.columns[c];
    return column?.relative ? relativeFrame(column, frame, reported) : frame;
  });
}

/** "Tháng trước", "Tháng này": counted from the end of the reported period; without a period where that is a year. */
function relativeFrame(column: Column, own: ColumnFrame, reported: readonly ColumnFrame[]): ColumnFrame {
  const { months = 1, isPrevious = false } = column.relative ?? {};
  const isMonth = months === 1;
  const { kind } = own;
  const bases =
    isPrevious && !column.isPrior
      ? [...reported.filter(({ period }) => period?.slice(0, 4) === (own.period ?? period)?.slice(0, 4)), own]
      : [own];
  const base =
    bases.find(({ period = '' }) => (isMonth ? /-\d\d$/ : /-Q\d$/).test(period)) ??
    bases.find(({ period, order }) => period?.includes('-') && order % months === 0);
  if (base === undefined) return { kind, order: 0 };
  const order = base.order - (isPrevious ? months : 0);
  const year = Math.floor((order - 1) / 12);
  const month = order - year * 12;
  const rest = isMonth ? `-${String(month).padStart(2, '0')}` : `-Q${month / 3}`;
  return { kind, order, period: `${year}${column.isRunning ? runningTo(rest) : rest}` };
}

/** "T1 | T2 | Lũy kế": up to the latest month on the left, else that of the title. */
function withRunning(column: Column, at: number, { columns, title }: Table): Column {
  if (column.isRunning !== true) return column;
  const left = columns
    .slice(0, at)
    .findLast(({ role, kind, period }) => role === 'value' && kind !== 'target' && period.rest !== undefined);
  const rest = left?.period.rest ?? title.period.rest;
  return rest === undefined ? column : { ...column, period: { ...column.period, rest: runningTo(rest) } };
}

const SAME_PERIOD = /cùng kỳ|(?<![A-Za-zÀ-ỹ])ck(?![A-Za-zÀ-ỹ])/iu;

/** "Thực hiện đến 30/6 | Cùng kỳ": the months of the only results, where the title names none. */
function withSamePeriod(column: Column, { columns, title }: Table): Column {
  if (!SAME_PERIOD.test(column.head) || (column.period.rest ?? title.period.rest) !== undefined)
    return column;
  const results = columns.filter(
    ({ role, kind, isPrior }) => role === 'value' && kind !== 'target' && !isPrior,
  );
  const [rest, ...others] = new Set(results.map(({ period }) => period.rest));
  return rest && others.length === 0 ? { ...column, period: { ...column.period, rest } } : column;
}

function frameOf(column: Column, { title, columns }: Table, rows: RowsFrame, paper: PaperFrame): ColumnFrame {
  const own: PeriodMention = { ...rows.period, ...column.period };
  const whole = fromCode(paper.period);
  const reported = title.period.year ?? yearOfPaper(paper, columns);
  const year = own.year ?? reported;
  // a plan for 2023 shows 2022 as it was
  const isBefore =
    own.year !== undefined &&
    (title.kind === 'target'
      ? own.year < (title.period.year ?? 0)
      : title.kind === undefined &&
        columns.some(({ kind, period }) => kind === 'target' && (period.year ?? 0) > (own.year ?? 0)));
  // "KH | 9 tháng | Ước cả năm"
  const isSoFar = Boolean(own.rest) && columns.some(({ kind }) => kind === 'estimate');
  const stated =
    column.kind ??
    rows.kind ??
    ((isBefore && own.toYear === undefined) || (isSoFar && title.kind === 'target') ? 'actual' : title.kind);
  // "9 tháng | Cả năm" are results, whatever the document is called.
  const isInterim = columns.some(({ kind, period }) => period.rest === '-9M' || kind === 'estimate');
  // So are figures beside a plan, or beside those of other provinces.
  const isCompared = columns.some(
    ({ kind, place = '' }) => kind === 'target' || isProvince(place) || /^cả nước$/iu.test(place),
  );
  const ofPaper =
    paper.mode === 'target' && (paper.formal || !(isInterim || isCompared)) ? 'target' : 'actual';
  const isAhead =
    year !== undefined &&
    year > Math.max(paper.year ?? year, title.kind === 'target' ? 0 : (title.period.toYear ?? reported ?? 0));
  // "Dự kiến 2027" beside the results of 2026
  const isPlanned =
    stated === 'estimate' &&
    /dự (?:kiến|báo)/iu.test(column.head) &&
    (year ?? 0) >= (reported ?? 0) + (title.kind === 'target' ? 0 : 1);
  // So is a bare "2027".
  const isLater = isAhead && (column.kind ?? rows.kind) === undefined;
  const kind = isPlanned || isLater ? 'target' : (stated ?? ofPaper);
  if (year === undefined) return { kind, order: 0 };
  const above =
    title.period.year === undefined && title.period.rest === undefined
      ? { ...whole, year: reported }
      : title.period;
  const isSaid = own.rest !== undefined || own.toYear !== undefined;
  // a plan is the year's, as is an estimate that names the year; another year than the title's is a whole one
  const isWholeYear =
    (column.kind ?? rows.kind) === 'target' ||
    (column.kind === 'estimate' && /năm(?! (?:báo cáo|trước))/iu.test(column.head)) ||
    // "Ước TH 2023 | KH 2024", whatever day the title counts up to
    (column.kind === 'estimate' &&
      own.year !== undefined &&
      columns.some(({ kind, period }) => kind === 'target' && period.year === year + 1 && !period.rest)) ||
    // "TH 10 tháng | Ước TH"
    (column.kind === 'estimate' &&
      columns.some(
        ({ kind, period }) =>
          kind === 'actual' && period.rest && period.rest === title.period.rest && period.year === undefined,
      )) ||
    (own.year !== undefined &&
      [undefined, '-12', '-Q4'].includes(title.period.rest) &&
      columns.some(({ period }) => period.rest)) ||
    (own.year !== undefined &&
      above.year !== undefined &&
      own.year !== above.year &&
      !SAME_PERIOD.test(column.head));
  const mention: PeriodMention = isSaid || isWholeYear ? { ...own, year } : { ...above, ...own, year };
  if (own.since !== undefined && above.rest)
    mention.rest = restOfStretch(own.since, orderOf({ rest: above.rest }));
  if (own.year !== undefined && own.toYear === undefined) delete mention.toYear;
  if (column.isPrior === true && own.year === undefined) mention.year = year - 1;
  if (column.isNext === true && own.year === undefined && title.kind !== 'target') mention.year = year + 1;
  const period = periodCode(mention);
  return { kind, order: orderOf(mention), ...(period === undefined ? {} : { period }) };
}

/** Results that are dated in January or February, and name none of those months, are those of the year before. */
function yearOfPaper(paper: PaperFrame, columns: readonly Column[]): number | undefined {
  const year = fromCode(paper.period).year ?? paper.year ?? undefined;
  const hasResults = columns.some(({ kind }) => isResultKind(kind));
  return year !== undefined && year === paper.writtenIn && paper.isEarly && hasResults ? year - 1 : year;
}

/** "2022-02", as programs write it. */
export function fromCode(code: string | null): PeriodMention {
  const parts = /^(\d{4})(?:\/(\d{4})|(-.+))?$/.exec(code ?? '');
  if (parts === null) return {};
  const [, year, toYear, rest] = parts;
  return {
    year: Number(year),
    ...(toYear === undefined ? {} : { toYear: Number(toYear) }),
    ...(rest === undefined ? {} : { rest }),
  };
}

/** The last month that a period covers, counted through the years. */
function orderOf({ year = 0, toYear, rest = '' }: PeriodMention): number {
  const quarter = /^-Q(\d)$/.exec(rest)?.[1];
  const half = /^-H(\d)$/.exec(rest)?.[1];
  const months = /^-(\d{1,2})M?$/.exec(rest)?.[1];
  const last = quarter ? Number(quarter) * 3 : half ? Number(half) * 6 : months ? Number(months) : 12;
  return (toYear ?? year) * 12 + last;
}
