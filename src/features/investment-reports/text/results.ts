// The plan of the year and what has been paid of it.
import type { Block } from '../../../formats/write/index.ts';
import { decimal } from '../../../kernel/decimal.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import { SOURCE_NAMES } from '../../capital-plans/index.ts';
import type { Figures, Summary } from '../../disbursements/index.ts';
import type { ReportData } from '../report-data.ts';
import {
  amountChange,
  bothRates,
  count,
  day,
  equalTo,
  isZero,
  LOCAL_BASE,
  lowerFirst,
  minus,
  money,
  monthName,
  numberSections,
  paragraph,
  percent,
  rateChange,
  type Sentence,
  shareOf,
} from './phrases.ts';
import { toWordTable } from './table-formats.ts';
import { sourceTable } from './tables.ts';

/** Units with a smaller plan are not named as fast or slow; million đồng. */
const SMALLEST_COMPARED_PLAN = 1000;
const MAX_NAMED_UNITS = 6;

const describeDivision = ({ total, counts, isDivisionOverdue }: Summary): string => {
  const projects = `${count(counts.projects)} dự án`;
  if (isZero(total.undivided)) return `Toàn bộ số vốn đã được phân bổ chi tiết cho ${projects}.`;
  const divided = `Đã phân bổ chi tiết ${money(minus(total.plan, total.undivided))} cho ${projects}`;
  if (decimal(total.undivided).isNegative())
    return `${divided}, vượt tổng mức được quyết định ${money(total.undivided)}.`;
  return `${divided}; còn ${money(total.undivided)} chưa phân bổ${isDivisionOverdue ? ', đã quá thời hạn quy định' : ''}.`;
};

export const describePlan = (summary: Summary): Block[] => {
  const { year, total, programmes, carriedOver, isPartial } = summary;
  const parts = [
    !isZero(total.assigned) && `Thủ tướng Chính phủ giao ${money(total.assigned)}`,
    !isZero(total.added) && `địa phương giao thêm ${money(total.added)}`,
    !isZero(total.adjusted) &&
      `điều chỉnh ${decimal(total.adjusted).isNegative() ? 'giảm' : 'tăng'} ${money(total.adjusted)}`,
  ].filter(Boolean);
  const scope = isPartial ? ' của các dự án do đơn vị chủ trì hoặc phối hợp' : '';
  return [
    ...paragraph(
      `Tổng kế hoạch vốn đầu tư công năm ${year}${scope} là ${money(total.plan)}${parts.length ? ` (${parts.join('; ')})` : ''}${
        isZero(programmes.plan)
          ? ''
          : `, trong đó vốn các chương trình mục tiêu quốc gia là ${money(programmes.plan)}`
      }.`,
      describeDivision(summary),
    ),
    ...paragraph(
      !isZero(carriedOver.plan) &&
        `Ngoài ra, có ${money(carriedOver.plan)} vốn năm trước được phép kéo dài sang năm ${year}; số vốn này được theo dõi riêng, không tính vào kế hoạch và tỷ lệ giải ngân của năm.`,
    ),
  ];
};

export const describePaid = (
  cutOffOn: string,
  total: Pick<Figures, 'paid' | 'assignedRate' | 'planRate'>,
): string =>
  isZero(total.paid)
    ? `Đến ngày ${day(cutOffOn)}, chưa có số liệu giải ngân kế hoạch vốn của năm.`
    : `Đến ngày ${day(cutOffOn)}, đã giải ngân ${money(total.paid)}${bothRates(total.paid, total)}.`;

/** The amount of one month is known only where the month before it has figures too. */
const compareWithMonthBefore = ({ year, month, months, total }: Summary): Sentence[] => {
  const hasFigures = (no: number) => no === 0 || !isZero(months[no - 1]?.paid ?? '0');
  if (!hasFigures(month) || !hasFigures(month - 1)) return [];
  const name = monthName(year, month);
  if (decimal(total.paidInMonth).isNegative())
    return [`Trong ${name}, số lũy kế giảm ${money(total.paidInMonth)} so với cuối tháng trước.`];
  const before = months[month - 2];
  const isComparable = before?.paid && hasFigures(month - 2) && decimal(before.paid).gt(0);
  const rateBefore = before?.cumulative ? shareOf(before.cumulative, total.plan) : null;
  return [
    `Riêng ${name} giải ngân ${money(total.paidInMonth)}${
      isComparable ? `, ${amountChange(total.paidInMonth, before.paid ?? '0', 'tháng trước')}` : ''
    }.`,
    rateBefore &&
      total.planRate.percent &&
      `Tỷ lệ giải ngân theo ${LOCAL_BASE} ${rateChange(total.planRate.percent, rateBefore, 'cuối tháng trước')}.`,
  ];
};

const compareWithYearBefore = ({ summary: { year, total }, yearBefore }: ReportData): Sentence => {
  if (!yearBefore) return null;
  const [now, before] = [total.planRate.percent, yearBefore.planRate.percent];
  const rates =
    now && before
      ? `; tỷ lệ giải ngân ${rateChange(now, before, 'cùng kỳ')} (cùng kỳ đạt ${percent(before)} ${LOCAL_BASE})`
      : '';
  return `Số vốn đã giải ngân ${amountChange(total.paid, yearBefore.paid, `cùng kỳ năm ${year - 1}`)}${rates}.`;
};

const paidOf = ({ paid, plan }: Figures): string =>
  isZero(paid)
    ? `chưa giải ngân (kế hoạch ${money(plan)})`
    : `giải ngân ${money(paid)}${equalTo(paid, plan, `kế hoạch (${money(plan)})`)}`;

const describeTotal = (data: ReportData): Block[] => {
  const { total, programmes, cutOffOn } = data.summary;
  return [
    ...paragraph(
      describePaid(cutOffOn, total),
      !isZero(programmes.plan) && `Trong đó, vốn các chương trình mục tiêu quốc gia ${paidOf(programmes)}.`,
      !isZero(total.accepted) && `Giá trị khối lượng đã nghiệm thu là ${money(total.accepted)}.`,
      !isZero(total.advance) && `Trong số vốn đã giải ngân có ${money(total.advance)} tạm ứng chưa thu hồi.`,
    ),
    ...paragraph(...compareWithMonthBefore(data.summary), compareWithYearBefore(data)),
  ];
};

const withRates = <Row extends Figures>(rows: readonly Row[]) =>
  rows
    .flatMap((row) => (row.planRate.percent === null ? [] : [{ ...row, rate: row.planRate.percent }]))
    .sort((a, b) => decimal(b.rate).comparedTo(a.rate));

const describeSources = (summary: Summary): Block[] => {
  const sources = withRates(summary.bySource);
  const [best, worst] = [sources[0], sources.at(-1)];
  const named = ({ source, rate }: (typeof sources)[number]) =>
    `${lowerFirst(SOURCE_NAMES[source].vi)} (${percent(rate)})`;
  return [
    ...paragraph(
      best && worst && best.rate !== worst.rate
        ? `Tính theo ${LOCAL_BASE}, nguồn có tỷ lệ giải ngân cao nhất là ${named(best)}, thấp nhất là ${named(worst)}.`
        : null,
    ),
    toWordTable(sourceTable(summary), 'billions'),
  ];
};

const BLOC_NAMES: Record<string, string> = { district: 'Khối huyện, thành phố', commune: 'Khối xã, phường' };
const blocOf = ({ kind }: { kind: string }): string =>
  BLOC_NAMES[kind] ?? 'Khối sở, ban, ngành và các đơn vị khác';

const describeBloc = (name: string, members: Summary['byUnit']): Block[] => {
  const units = withRates(members);
  const average = shareOf(
    sumAmounts(units.map(({ paid }) => paid)),
    sumAmounts(units.map(({ plan }) => plan)),
  );
  if (units.length < 2 || average === null || isZero(average)) return [];
  const below = units.filter(({ rate }) => decimal(rate).lt(average)).reverse();
  const above = units.filter(({ rate }) => decimal(rate).gte(average));
  const named = (some: typeof units) =>
    `${some.length > MAX_NAMED_UNITS ? ', trong đó có' : ':'} ${some
      .slice(0, MAX_NAMED_UNITS)
      .map((unit) => `${unit.name} (${percent(unit.rate)})`)
      .join('; ')}.`;
  return paragraph(
    `${name} có ${count(units.length)} đơn vị được giao từ 01 tỷ đồng trở lên, giải ngân chung đạt ${percent(average)} ${LOCAL_BASE}.`,
    above.length > 0 && `Có ${count(above.length)} đơn vị đạt từ mức chung của khối trở lên${named(above)}`,
    below.length > 0 && `Có ${count(below.length)} đơn vị đạt thấp hơn${named(below)}`,
  );
};

/** A unit is compared only with units of its kind. */
const describeUnits = ({ byUnit }: Summary): Block[] => {
  const compared = byUnit.filter(({ plan }) => decimal(plan).gte(SMALLEST_COMPARED_PLAN));
  return [...Map.groupBy(compared, blocOf)].flatMap(([name, members]) => describeBloc(name, members));
};

const describeApart = ({
  carriedOver,
  otherCapital,
  ownRevenue,
  carryOverEndsOn,
  cutOffOn,
}: Summary): Block[] => {
  const left = minus(carriedOver.plan, carriedOver.paid);
  const rest =
    cutOffOn < carryOverEndsOn
      ? `; còn ${money(left)} phải giải ngân chậm nhất đến ngày ${day(carryOverEndsOn)}`
      : `; còn ${money(left)} chưa giải ngân khi hết thời hạn (ngày ${day(carryOverEndsOn)})`;
  return paragraph(
    !isZero(carriedOver.plan) && `Vốn kéo dài ${paidOf(carriedOver)}${decimal(left).gt(0) ? rest : ''}.`,
    !isZero(otherCapital.plan) && `Vốn khác ${paidOf(otherCapital)}.`,
    !isZero(ownRevenue.plan) && `Vốn từ nguồn thu hợp pháp của các đơn vị ${paidOf(ownRevenue)}.`,
  );
};

export const describeResults = (data: ReportData): Block[] =>
  numberSections(
    [
      { title: 'Kết quả chung', blocks: describeTotal(data) },
      { title: 'Theo nguồn vốn', blocks: describeSources(data.summary) },
      { title: 'Theo đơn vị', blocks: describeUnits(data.summary) },
      { title: 'Các khoản vốn theo dõi riêng', blocks: describeApart(data.summary) },
    ],
    2,
  );

export const describeForecast = ({
  total,
  counts,
  cutOffOn,
  paymentEndsOn,
  month,
  months,
}: Summary): Block[] => {
  const left = minus(total.plan, total.paid);
  if (decimal(left).lte(0)) return [];
  if (cutOffOn >= paymentEndsOn)
    return paragraph(
      `Hết thời hạn thanh toán (ngày ${day(paymentEndsOn)}), còn ${money(left)} kế hoạch vốn chưa giải ngân.`,
    );
  const remaining = months.length - month;
  const pace = remaining > 1 ? `, bình quân mỗi tháng ${money(decimal(left).div(remaining).toFixed(6))}` : '';
  const needed = `Để hoàn thành kế hoạch, đến ngày ${day(paymentEndsOn)} cần giải ngân thêm ${money(left)}${pace}.`;
  if (isZero(total.registered))
    return paragraph(
      needed,
      'Các đơn vị chưa đăng ký số giải ngân của thời gian còn lại nên chưa có cơ sở ước kết quả cả năm.',
    );
  return paragraph(
    needed,
    `Các đơn vị đã đăng ký giải ngân thêm ${money(total.registered)}; theo đó, ước cả năm giải ngân ${money(total.forecast)}${bothRates(total.forecast, total)}.`,
    decimal(total.atRisk).gt(0) && `Số vốn có nguy cơ không giải ngân kịp là ${money(total.atRisk)}.`,
    counts.unregistered > 0 &&
      `Số ước này chưa tính phần vốn còn lại của ${count(counts.unregistered)} dự án chưa đăng ký.`,
  );
};
