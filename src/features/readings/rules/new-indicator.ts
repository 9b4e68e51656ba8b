// Infers the definition of an indicator that a document names for the first time: its area, direction and frequency.
// Users can change everything; the defaults should rarely need it.
import type { DecimalString } from '../../../kernel/decimal.ts';
import type { Area, Direction, Frequency } from '../../../kernel/figures.ts';
import { isPercent } from '../../../kernel/measure.ts';
import { isPlanKind } from '../../../kernel/measure-kinds.ts';
import { foldName } from '../../../kernel/name-meaning.ts';
import { isYesNo } from '../../../kernel/yes-no.ts';
import type { MeasureFact } from '../contract.ts';
import { guessArea } from './areas.ts';
import { anyOf, directionOf, STRUCTURE } from './direction.ts';
import { isGrowthFigure } from './growth.ts';

export type GuessedFields = {
  area: Area;
  direction: Direction;
  frequency: Frequency;
  /** Flows add up to the year; a level is that of its last day. Growth, indices and unknown figures give no year. */
  timeAggregation: 'sum' | 'last' | 'none';
};

const GROWTH = anyOf('toc do (tang|phat trien)|tang truong|muc tang|ty le tang');
const PER_HEAD = /binh quan|moi nguoi|\/ ?(người|hộ|ha|lao động|vạn dân)/i;
/** What was added in the period, even to a stock. */
const ADDED = anyOf(
  '(tang|co) them|(thanh lap|cong nhan|trong|tham gia|dang ky|cap|xay|xay dung) moi(?! truong)|moi (thanh lap|dang ky|trong)|trong duoc|gieo (trong|cay|sa)|xuong giong|thu hoach|trong rung|rung trong tap trung|ket nap|dang vien moi',
);
/** Stocks: a level on a given date, never summed over periods. */
const STOCK = anyOf(
  'dang hoat dong|hien co|du no|^(?!.*(dau tu|ngan sach|xay dung|toan xa hoi)).*(von huy dong|huy dong von)|tien gui|^(quy mo |tong )?dan so$|tong dan|dan (bo|heo|lon|trau|gia cam)|luy ke|^(tong )?dien tich (cay )?(dua|che|ca phe|cao su|ho tieu|dieu|que|an qua|an trai|lau nam|vuon|nuoi|rung|co rung|tu nhien)|tham gia bao hiem|(tong so|so luong) (dang vien|doanh nghiep|hop tac xa)',
);
/** Areas of a season or of an event are no stocks, yet their parts may overlap. */
const SEASONAL = anyOf(
  'dien tich.* (lua|ngo|rau|mau|luong thuc|vu|hang nam|bi|nhiem|thiet hai|chuyen doi|tai canh|khai thac|cham soc|tha nuoi|san xay dung)',
);
/** Areas of work done: a report may give those of its own period or all so far. */
const WORKED = anyOf(
  'dien tich.* (giai phong mat bang|gpmb|tich tu|thu hoi|boi thuong|den bu|ban giao|dau gia|cho thue|don dien|cai tao|khoanh nuoi|hoan thanh|trong (lai|thay the|bo sung))',
);
const PER_AREA = anyOf('(tren|moi) (1 ?|01 |mot )?(ha|hec ?-?ta|don vi dien tich)');
/** Shares that describe a state, unlike those of the events of a period (files settled on time). */
const COVERAGE = anyOf(
  'tham gia bao hiem|bao phu|che phu|ho (can )?ngheo|nuoc sach|qua dao tao|dat chuan|do thi hoa|no xau',
);
const FLOW = anyOf(
  'ngan sach|thu (noi dia|thue|tu|phi|tien|hut)|xuat khau|nhap khau|xuat nhap|kim ngach|ban le|doanh thu|khach|giai ngan|von (fdi|oda)|von( \\w+){0,3} dau tu|dau tu (cong|toan xa hoi|phat trien)|san luong|gia tri (san xuat|tang them)|tong san pham|viec lam|lao dong.*nuoc ngoai|tai nan|pham phap|toi pham|vu chay|van tai|van chuyen|luan chuyen|luu chuyen|ho so',
);
/** A change or an average over the period, or an index against another one. */
const RELATIVE = anyOf('chi so|tang|giam|trung binh');
/** Figures that offices usually report monthly; other indicators accept parts of the year too. */
const MONTHLY = anyOf(
  'ngan sach|thu (noi dia|thue|tu|phi|tien)|xuat khau|nhap khau|xuat nhap|kim ngach|cong nghiep|ban le|doanh thu|khach|du lich|gia tieu dung|giai ngan|dau tu cong|(doanh nghiep|hop tac xa).*(thanh lap|moi|dang ky)|thanh lap moi|tai nan|pham phap|toi pham|vu chay|du no|huy dong|van tai|hang hoa',
);
const QUARTERLY = anyOf(
  'von|dau tu|san luong|dien tich|gia tri san xuat|tong san pham|viec lam|lao dong.*nuoc ngoai|xuat khau lao dong|ket nap|dang vien|ho so|dan (bo|heo|lon|trau|gia cam)',
);

const frequencyOf = (name: string, unit: string | null): Frequency => {
  if (GROWTH.test(name) || PER_HEAD.test(`${name} ${unit ?? ''}`) || STRUCTURE.test(name)) return 'year';
  // Percentages come from yearly surveys or are growth rates, except shares of a plan, which are reported during the
  // year.
  if (unit && isPercent(unit) && !/giai ngan|ho so|chi so|gia tieu dung/.test(name)) return 'year';
  if (/xuat khau lao dong|lao dong.*nuoc ngoai/.test(name)) return 'quarter';
  return MONTHLY.test(name) ? 'month' : QUARTERLY.test(name) ? 'quarter' : 'year';
};

const aggregationOf = (
  name: string,
  unit: string | null,
  frequency: Frequency,
): GuessedFields['timeAggregation'] => {
  if (unit === null || GROWTH.test(name) || PER_HEAD.test(`${name} ${unit}`) || unit.includes('/'))
    return 'none';
  if (PER_AREA.test(name)) return 'none';
  if (isPercent(unit))
    return COVERAGE.test(name) && !RELATIVE.test(name) && !ADDED.test(name) ? 'last' : 'none';
  if (ADDED.test(name) && !name.includes('luy ke')) return 'sum';
  if (WORKED.test(name) && !name.includes('luy ke')) return 'none';
  if (STOCK.test(name)) return RELATIVE.test(name) || SEASONAL.test(name) ? 'none' : 'last';
  return frequency !== 'year' && FLOW.test(name) && !name.includes('chi so') ? 'sum' : 'none';
};

export const guessIndicatorFields = (
  name: string,
  unit: string | null,
  value: DecimalString | null = null,
): GuessedFields => {
  if (isYesNo(unit))
    return { area: guessArea(name, null), direction: 'up', frequency: 'year', timeAggregation: 'none' };
  const folded = foldName(name);
  const frequency = frequencyOf(folded, unit);
  return {
    area: guessArea(name, unit),
    direction: directionOf(name, unit, value),
    frequency,
    timeAggregation: aggregationOf(folded, unit, frequency),
  };
};

const CEILING =
  /(?<!\p{L})(?:còn|xuống|(?<!không |trên )dưới|không (?:vượt )?quá|(?<!huy động )tối đa(?! 100%))(?: mức| khoảng| từ)? (\d[\d.,]*\d|\d)/giu;

const MORE = /(?<!\p{L})thêm(?: ít nhất| khoảng| từ)? (\d[\d.,]*\d|\d)/giu;

/** "Giảm còn 70 xã", "không quá 3%": a target's own words show that less is better, whatever its name. */
export const guessFieldsOf = (name: string, unit: string | null, fact: MeasureFact): GuessedFields => {
  const value = fact.value ?? fact.valueMin ?? null;
  const isAfter = (words: RegExp) =>
    [...fact.text.matchAll(words)].some(
      ([, digits = '']) => Number(digits.replaceAll('.', '').replace(',', '.')) === Number(value),
    );
  const fields = guessIndicatorFields(name, unit, value);
  // The name of "có thêm 8 xã đạt chuẩn" does not show that it counts additions.
  if (isAfter(MORE))
    fields.timeAggregation = aggregationOf(`${foldName(name)} tang them`, unit, fields.frequency);
  const isCeiling =
    isPlanKind(fact.measureKind) &&
    fact.change !== 'by' &&
    (fact.change === 'to' || fact.qualifier !== '>=') &&
    isAfter(CEILING);
  // "Không để xảy ra cháy rừng: 0 vụ" would be met by any result if more were better.
  const isNone =
    isPlanKind(fact.measureKind) &&
    fact.value === '0' &&
    !fact.qualifier?.startsWith('>') &&
    fact.change !== 'by' &&
    !isGrowthFigure(fact);
  return isCeiling || isNone ? { ...fields, direction: 'down' } : fields;
};
