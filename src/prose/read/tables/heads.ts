// Reads column headers: who, what, when, planned or reached, compared with what. Headers can have several levels, and
// the upper one ("So sánh (%)", "Xã An Hòa", "Quý I") applies to every column below it.
import { isProvince } from '../../../kernel/provinces.ts';
import type { FactKind, PriceBasis } from '../../facts.ts';
import { countUnitOf, isUnit } from './cells.ts';
import {
  asSeason,
  dividesRow,
  isRateLevel,
  isSeason,
  joinLevels,
  rateOf,
  withoutMovement,
} from './level-names.ts';
import { splitUnit } from './merged-units.ts';
import { fold, isPlaceName, isWhole, namesQuantity } from './name-kinds.ts';
import { type PeriodMention, periodIn, STRETCH } from './periods.ts';

export type ColumnRole =
  | 'order'
  | 'name'
  | 'unit'
  /** Marks each row as planned or reached. */
  | 'kind'
  /** The period of each row. */
  | 'period'
  /** The place of each row, beside its name. */
  | 'place'
  /** A wider name beside that of the row: "Lĩnh vực". */
  | 'group'
  /** The names that are one level below those on their left. */
  | 'indent'
  /** The season or kind that limits the name of each row. */
  | 'part'
  | 'value'
  | 'comparison'
  | 'rank'
  | 'lead'
  | 'support'
  | 'due'
  | 'product'
  | 'note'
  | 'other';

/** The basis of a column's comparison; `unsure` where only the figures can decide. */
export type Comparison =
  'plan' | 'central' | 'local' | 'prior' | 'previous' | 'year_end' | 'average' | 'unsure';

export type Column = {
  role: ColumnRole;
  /** All levels, from the top. */
  head: string;
  /** The top level where there are several: what belongs together. */
  group: string;
  period: PeriodMention;
  kind?: Exclude<FactKind, 'plan'>;
  /** From the beginning of the year up to the month or quarter stated elsewhere: "Lũy kế". */
  isRunning?: boolean;
  /** The same stretch of the year before: "Cùng kỳ". */
  isPrior?: boolean;
  /** The year after the reported one: "Kế hoạch năm sau". */
  isNext?: boolean;
  /** A period relative to the one that the table reports: "Tháng trước", "Quý này". */
  relative?: { months: 1 | 3; isPrevious: boolean };
  priceBasis?: PriceBasis;
  unit?: string;
  /** What its header counts; it holds where nothing states a unit. */
  countUnit?: string;
  /** What the column adds to the name of the row: "Diện tích", "Nữ". */
  part?: string | undefined;
  /** Set where other columns measure the same subject in another way. */
  measure?: string;
  place?: string;
  /** Of the unit that a merger formed: "Sau hợp nhất", "An Sơn (mới)". */
  isMerged?: boolean;
  /** That unit is the locality for which the table is read, so its name is no part of a measure's. */
  isHome?: boolean;
  /** The names below it are those of places or bodies, with their level or without. */
  namesPlaces?: boolean;
  comparison?: Comparison;
  /** The comparison is a change, not a share: "tăng, giảm". */
  isChange?: boolean;
  /** Its cells are a result and its plan, which is the last in "1.260/1.200". */
  holdsPlans?: 'first' | 'last';
};

const TASK_ROLES: readonly [RegExp, ColumnRole][] = [
  [/^(?:stt|tt|số tt|số thứ tự|mã số|mã)$/u, 'order'],
  [/^(?:kỳ(?: số liệu)?|kỳ báo cáo|thời kỳ|năm|quý|tháng|period)$/u, 'period'],
  [/chủ trì|đơn vị thực hiện|cơ quan thực hiện|đầu mối|phụ trách|chịu trách nhiệm/u, 'lead'],
  [/phối hợp/u, 'support'],
  [
    /thời (?:gian|hạn)|hoàn thành (?:trước|trong)|tiến độ(?! \(%)|ngày hoàn thành|hạn (?:hoàn thành|chót)/u,
    'due',
  ],
  [/sản phẩm(?! (?:nông|công|ocop|chủ lực))|kết quả (?:đầu ra|dự kiến|cần đạt)/u, 'product'],
  [/^(?:đơn vị(?: tính)?|đvt|đv(?: tính)?|đ\.?v\.?t\.?|đơn vị đo)$/u, 'unit'],
  [
    /^(?:điểm chuẩn|tự chấm|(?:kế hoạch |số )?(?:vốn )?còn lại)$|^(?:số )?(?:chưa|còn phải|không) thực hiện|nhận xét|ghi chú|(?<!được )đánh giá(?! lại)|cơ quan|thẩm quyền|nguồn số liệu|tham chiếu|kỳ gốc|điện thoại|sđt|địa chỉ|họ (?:và )?tên|năm sinh|chức vụ|^ngày|số (?:quyết định|hiệu|văn bản)/u,
    'note',
  ],
  // The growth that next year's plan implies is no comparison of a result.
  [
    /(?:^| )(?:kh|kế hoạch|dự toán|dt)(?: năm)? ?(?:20\d\d|sau) ?(?:so (?:với )?|\/ ?)(?:ước|ư?th(?![a-zà-ỹ])|thực hiện)/u,
    'note',
  ],
  [/thứ hạng|xếp hạng|xếp thứ/u, 'rank'],
];
const NAME =
  /^(?:(?:tên |các |một số )?(?:chỉ tiêu|nội dung|nhiệm vụ|danh mục|công việc|diễn giải|hạng mục|lĩnh vực|đề án|khu vực|ngành|tiêu chí|loại|nguồn)(?![A-Za-zÀ-ỹ])|tên$)/u;
const PLACES =
  /^(?:tên )?(?:các )?(?:khu vực ?[,/] ?)?(?:xã|phường|thị trấn|huyện|quận|thị xã|thành phố|thôn|ấp|bản|khóm|đơn vị|địa phương|địa bàn|tỉnh)(?:\s*[,/-]\s*(?:xã|phường|thị trấn|thị xã|thành phố|đặc khu|tỉnh|huyện|ấp|bản|khóm|tổ dân phố))*$/u;

const PLAN =
  /k(?:ế |\.)hoạch|(?<![A-Za-zÀ-ỹ])khn?(?![A-Za-zÀ-ỹ])|(?:đề|đặt) ra|^(?:cam kết|yêu cầu)$|^(?:đề xuất|định hướng|nhiệm vụ) (?:năm )?\d{4}$|chỉ tiêu|mục tiêu|nghị quyết|(?<![A-Za-zÀ-ỹ])nq(?![A-Za-zÀ-ỹ])|dự toán|(?<![A-Za-zÀ-ỹ])dt(?![A-Za-zÀ-ỹ]| (?:đã|gieo|trồng|nuôi|lúa|rừng|đất|bị|du lịch|dịch vụ|bq))|phấn đấu|(?<![A-Za-zÀ-ỹ])(?<!(?:bàn|chuyển|ngoại) )giao(?![A-Za-zÀ-ỹ]| (?:thông|dịch|lưu|quân|nhận|đất|rừng|khoán|kết))|kịch bản|phương hướng|^đăng ký$|^đến (?:năm )?\d{4}$|^chương trình(?: năm)?$/u;
const ESTIMATE =
  /(?<![A-Za-zÀ-ỹ])(?:ước(?![A-Za-zÀ-ỹ])|ưth|uth)|dự kiến|dự báo|sơ bộ|tạm tính|^khả năng(?:$| cả năm| thực hiện| đạt)/u;
const RESULT =
  /thực hiện|kết quả|^(?:thực tế|số báo cáo)$|^tại (?:ngày )?3[01]\/|(?<![A-Za-zÀ-ỹ])th(?![A-Za-zÀ-ỹ])|đạt được|(?<![A-Za-zÀ-ỹ])đã (?:thực hiện|giải ngân|đạt)|(?<![A-Za-zÀ-ỹ])đạt(?![A-Za-zÀ-ỹ]| chuẩn)|quyết toán|đánh giá lại|^qt$|^(?:thực|số) (?:thu|chi)(?![A-Za-zÀ-ỹ]| [A-Za-zÀ-ỹ])|chính thức|giải ngân|số liệu/u;
const PRIOR = /cùng kỳ|năm (?:(?:liền )?trước|liền kề|cũ|ngoái)|(?<![A-Za-zÀ-ỹ])ck(?![A-Za-zÀ-ỹ])|kỳ trước/u;
const NEXT = /năm (?:sau|tới|đến$|tiếp theo|kế hoạch)|^phương hướng$/u;
const RELATIVE = /(tháng|quý) (trước|này|báo cáo)/u;
const RUNNING = /(?:lũy|luỹ) kế|cộng dồn|từ đầu năm/u;
const COMPARES =
  /so sánh|so với|(?<![A-Za-zÀ-ỹ])so (?:20\d\d|th |thực hiện|mức|kh|ck|dt(?![A-Za-zÀ-ỹ])|cùng|kế|năm|dự|nq|nghị|chỉ tiêu|mục tiêu)|(?<![A-Za-zÀ-ỹ])(?:tăng|giảm)|tốc độ tăng|tỷ lệ (?:đạt|hoàn thành|th|thực hiện|giải ngân)(?![A-Za-zÀ-ỹ])|giải ngân.* tỷ lệ|bình quân (?:năm )?\(?%|tương đối|tuyệt đối|mức độ (?:đạt|hoàn thành)|^biến động \(%|^bằng %|(?:%|phần trăm)\s*(?:so(?![A-Za-zÀ-ỹ])|năm trước|kh|kế hoạch|nq|ck|th|dt|dự toán|cùng kỳ|nghị quyết)|^đạt t[ỷỉ] lệ(?: ?\(?%\)?)?$|^% (?:hoàn thành|đạt|thực hiện|(?:\S+ ){1,3}giao$)|^20\d\d ?\/ ?20\d\d|(?:th(?![A-Za-zÀ-ỹ])|thực hiện|đạt)(?![^/]*(?:tháng|quý|\dt)[^/]{0,4}\/\s*\d)[^/]{0,12}\/\s*(?:kh|kế hoạch|ck|cùng kỳ|dt|dự toán|nq|th|năm|\d{4})|(?<![A-Za-zÀ-ỹ])(?:đạt|hoàn thành)\s*\(?%/u;
const ONLY_SHARE = /^\(?(?:tỷ lệ|tỉ lệ|tl|tiến độ)?\s*\(?%?\)?$/u;
const CHANGE = /tăng|giảm|biến động|\+\s*\/?\s*-/u;
const UNIT = /\(\s*(?:đvt\s*:\s*|đơn vị(?: tính)?\s*:\s*)?([^()]{1,30})\)|(?:,\s*|(?<=[A-Za-zÀ-ỹ]) )(%)$/u;
/** "Đơn vị tính: Tiền (triệu đồng); đất (m2)", by the word in lower case. */
export function listedUnits(text: string): Map<string, string> {
  const list = /(?:đvt|đơn vị tính)\s*:(.{0,120})/iu.exec(text)?.[1] ?? '';
  const pairs = [...list.matchAll(/([A-Za-zÀ-ỹ]+) \(([^()]{1,20})\)/gu)].filter(([, , unit = '']) =>
    isUnit(unit),
  );
  return new Map(pairs.length > 1 ? pairs.map(([, word = '', unit = '']) => [fold(word), unit]) : []);
}

/** The unit of measure in a header or title, in parentheses or after "ĐVT:". */
export function unitIn(text: string): string | undefined {
  const stated = /(?:đvt|đơn vị(?: tính| tiền)?|đv tính)\s*:\s*((?:1[.,]?000\s+)?[^.;,)(|\t]{1,30})/iu
    .exec(text)?.[1]
    ?.trim();
  // "% tăng so với cùng kỳ"
  if (stated?.startsWith('% ') === true) return '%';
  if (listedUnits(text).size > 0) return undefined;
  if (stated !== undefined && stated !== '') return countedIn(stated) ?? stated;
  // "(tỷ đồng, giá so sánh 2010)"
  const found = UNIT.exec(
    text.replace(/[,;] (?:theo )?giá [^()]*(?=\))|(?<=\()(?:theo )?giá [^(),;]*[,;] /iu, ''),
  );
  const unit = (found?.[1] ?? found?.[2])?.trim();
  return unit !== undefined && isUnit(unit) ? unit : undefined;
}

/** "triệu đồng" in a row of its own below the name of the column. Below "Chia theo địa bàn", "Thôn" is a part. */
const isUnitLevel = (level: string, at: number, levels: readonly string[]): boolean =>
  at > 0 &&
  !/\d{4}/.test(level) &&
  isUnit(level) &&
  !(dividesRow(levels[at - 1] ?? '') && countUnitOf(level));

/** "Số học sinh", "Số ca tử vong": the header of a count contains its unit. */
export function countedIn(head: string): string | undefined {
  const noun = /^(?:tổng )?số (?!liệu)(\p{Ll}[^()\d]{0,40})$/iu.exec(head.trim())?.[1];
  return noun === undefined ? undefined : countUnitOf(noun);
}

/** A header without its period, its unit and the words for planned and reached. */
export const withoutFrame = (level: string): string =>
  level
    .replace(UNIT, ' ')
    .replace(STRETCH, ' ')
    .replace(
      /(?:năm|kỳ) (?:(?:liền )?trước|liền kề|cũ|ngoái|báo cáo|hiện hành|nay|này|sau|tới)|(?<![\dA-Za-zÀ-ỹ])\d{1,2}T(?![A-Za-zÀ-ỹ])|(?<=^(?:KH|Ư?TH) ?)\d\d$|(?:theo )?giá (?:so sánh|cố định|hiện hành|thực tế)/giu,
      ' ',
    )
    .replace(
      /(?:(?:tính |từ (?:ngày )?0?1\/0?1 )?đến|từ (?:ngày )?0?1\/0?1 -|(?:tại|chốt)(?= (?:ngày )?3[01]\/)) (?:hết )?(?:ngày )?\d{1,2}(?:[/.]| tháng )\d{1,2}(?:[/.]\d{4})?|(?:ngày )?3[01]\/\d{1,2}\/\d{4}/giu,
      ' ',
    )
    .replace(/(?:giai đoạn\s*)?(?:19|20)\d\d(?:\s*-\s*(?:19|20)\d\d)?/gu, ' ')
    .replace(
      /(?<![A-Za-zÀ-ỹ])(?:(?:quý\s+|q\.?)(?:iv|i{1,3}|[1-4])|(?:lũy kế|luỹ kế)?\s*\d{1,2} tháng(?: (?:đầu|cuối) năm)?|tháng \d{1,2}|cả năm|năm học|(?:trong )?(?<!(?:đầu|cuối) )năm)(?![A-Za-zÀ-ỹ])/giu,
      ' ',
    )
    .replace(/\s+/g, ' ')
    .replace(/^[\s,:/-]+|[\s,:/-]+$/g, '');

const GENERIC =
  /^(?:tỷ lệ|tỉ lệ|số lượng|sl|số liệu|giá trị|kết quả|chỉ số|mức|con số|số|trị số|(?:số )?(?:chính thức|cập nhật)|riêng|hiện (?:nay|tại)|đến nay|t\.?\s?\d{1,2}|(?:số )?(?:(?:lũy|luỹ) kế|cộng dồn)(?: (?:từ )?đầu năm(?: đến(?: cuối)?(?: (?:tháng|quý) báo cáo)?)?)?|đơn vị|trong (?:tháng|quý|kỳ|năm)|(?:tháng|quý) (?:trước|này|báo cáo)|trong đó|chia ra|gồm|quy mô|số tiền|số vốn|thành tiền|(?:đã |lũy kế |giá trị )?giải ngân|value|%)?$/iu;

/** "Số lượng", "Kết quả": a header that adds nothing to the name of a row. */
export const isGenericHeader = (head: string): boolean => GENERIC.test(withoutFrame(head));

/** "Bình quân năm 2024 so với năm 2023" compares the averages of two years, and is no average growth. */
const ON_YEAR_BEFORE =
  /^(?!.*(?:giai đoạn|tăng|\d ?- ?20\d\d)).*bình quân.* so (?:với )?(?:bình quân )?(?:cùng kỳ|năm)/u;
const AGAINST = /(?<![A-Za-zÀ-ỹ])so (?:với:? )?(?!sánh)/u;

/** "Tháng 6/2024 so với tháng 12/2023". */
function comparedMonths(text: string): Comparison | undefined {
  const [before = '', after = ''] = text.split(AGAINST);
  if (PLAN.test(after)) return undefined;
  const [own, base] = [periodIn(before), periodIn(after)];
  if (own?.rest === undefined || base?.rest === undefined || !/^-(?:\d\d|Q\d)$/.test(base.rest))
    return undefined;
  if (own.rest === base.rest) return 'prior';
  const steps = Number(own.rest.replace(/\D/g, '')) - Number(base.rest.replace(/\D/g, ''));
  const wraps = ['-01 -12', '-Q1 -Q4'].includes(`${own.rest} ${base.rest}`);
  if (wraps || (steps === 1 && own.rest.includes('Q') === base.rest.includes('Q'))) return 'previous';
  return base.rest === '-12' ? 'year_end' : 'unsure';
}

/** The period of the figure that is compared, not that of its base. "Bình quân năm" is the whole year. */
function comparedPeriod(text: string): PeriodMention {
  const [before = '', base] = text.split(AGAINST);
  const own = periodIn(before);
  if (base === undefined) return own;
  if (own.rest === undefined && /bình quân năm/u.test(before)) return { ...own, rest: '' };
  if (own.rest !== undefined) return own;
  // "Tăng so với năm 2025"
  const { year, ...ofBase } = periodIn(text);
  return { ...(ofBase.toYear === undefined ? ofBase : periodIn(text)), ...own };
}

function compared(text: string): Comparison {
  if (
    /dự toán.*(?:trung ương|(?<![A-Za-zÀ-ỹ])tw)|(?:trung ương|(?<![A-Za-zÀ-ỹ])tw).*(?:giao|dự toán)/u.test(
      text,
    )
  )
    return 'central';
  if (/dự toán.*(?:tỉnh|huyện|hđnd|địa phương|thành phố)/u.test(text)) return 'local';
  if (/bình quân/u.test(text) && !ON_YEAR_BEFORE.test(text)) return 'average';
  if (/giải ngân.* tỷ lệ(?: \(%\))?$/u.test(text)) return 'plan';
  const ofMonths = comparedMonths(text);
  if (ofMonths !== undefined) return ofMonths;
  // "ƯTH 2025/TH 2024": the part after the slash is the basis.
  const base = /(?:\/|so (?:với )?|với |^bằng % )([^/]*)$/u.exec(text)?.[1] ?? text;
  if (/(?:tháng|quý) trước/u.test(base)) return 'previous';
  if (base !== text && /^(?:đầu|cuối) năm(?! trước)/u.test(base)) return 'year_end';
  if (PRIOR.test(base)) return 'prior';
  if (PLAN.test(base)) return 'plan';
  if (base !== text && /(?<![A-Za-zÀ-ỹ])th(?![A-Za-zÀ-ỹ])|thực hiện|(?:19|20)\d\d/u.test(base))
    return 'prior';
  if (PLAN.test(text)) return 'plan';
  return PRIOR.test(text) || /tốc độ tăng/u.test(text) ? 'prior' : 'unsure';
}

/** Headers that are shortened, or typed without diacritics. */
const IN_FULL: Readonly<Record<string, string>> = {
  'đ.vị': 'đơn vị',
  't.hiện': 'thực hiện',
  dvt: 'đvt',
  'don vi': 'đơn vị',
  'chi tieu': 'chỉ tiêu',
  'noi dung': 'nội dung',
  'ke hoach': 'kế hoạch',
  'thuc hien': 'thực hiện',
  'uoc th': 'ước th',
  'cung ky': 'cùng kỳ',
  'ghi chu': 'ghi chú',
};
const inFull = (text: string): string => IN_FULL[text] ?? text;

/** `levels`: the header cells above one column, from the top, without duplicates. */
export function columnOf(written: readonly string[]): Column {
  const levels = withoutMovement(written);
  const head = levels.join(' ');
  const text = inFull(fold(head));
  const column: Column = {
    role: 'other',
    head,
    group: levels.length > 1 ? (levels[0] ?? '') : '',
    period: {},
  };
  if (text === '') return column;
  const role = TASK_ROLES.find(([pattern]) => pattern.test(text))?.[1];
  if (role !== undefined) return { ...column, role };
  const unit =
    unitIn(head) ?? unitIn(levels.at(-1) ?? '') ?? levels.find(isUnitLevel) ?? countedIn(levels.at(-1) ?? '');
  const framed: Column = { ...column, period: periodIn(text), ...(unit === undefined ? {} : { unit }) };
  if (COMPARES.test(text.replace('giá so sánh', '')) || ONLY_SHARE.test(text)) {
    const comparison = compared(text);
    const isShare = /%|tỷ lệ|tốc độ|tương đối/u.test(text) && !/tuyệt đối/u.test(text);
    return {
      ...framed,
      period: comparedPeriod(text),
      role: 'comparison',
      comparison,
      isChange: CHANGE.test(text),
      ...(isShare ? { unit: '%' } : {}),
    };
  }
  if (levels.length === 1 && PLACES.test(text)) return { ...column, role: 'name', namesPlaces: true };
  if (levels.length === 1 && NAME.test(text) && !/\d{4}|giao/u.test(text)) return { ...column, role: 'name' };
  const split = levels.map(splitUnit);
  const place = split.find((one) => one.place)?.place ?? levels.map(placeIn).find((one) => one !== undefined);
  const kind = split
    .map(({ rest }) => rest)
    .map((level) => (place === undefined ? level : level.replace(place, '')))
    .map((level) => kindIn(inFull(fold(level))))
    .findLast((one) => one !== undefined);
  const part = place === undefined ? partIn(levels) : undefined;
  const priceBasis = /giá (?:so sánh|cố định)/u.test(text)
    ? 'constant'
    : /hiện hành/u.test(text)
      ? 'current'
      : undefined;
  const isFramed =
    kind !== undefined ||
    priceBasis !== undefined ||
    /(?:năm|kỳ) (?:này|nay|báo cáo)/u.test(text) ||
    RUNNING.test(text) ||
    framed.period.year !== undefined ||
    framed.period.rest !== undefined;
  return {
    ...framed,
    role: isFramed || unit !== undefined || place !== undefined ? 'value' : 'other',
    ...(kind === undefined ? {} : { kind }),
    ...(framed.period.rest === undefined && relativeIn(text)),
    ...(PRIOR.test(text) ? { isPrior: true } : {}),
    ...(NEXT.test(text) && { isNext: true, kind: 'target' as const }),
    ...(RUNNING.test(text) && framed.period.rest === undefined ? { isRunning: true } : {}),
    ...(priceBasis === undefined ? {} : { priceBasis }),
    ...(part === undefined ? {} : { part }),
    ...(place === undefined ? {} : { place }),
    ...(split.some(({ isMerged }) => isMerged) && { isMerged: true }),
  };
}

const WHOLE_OF =
  /^(?:toàn|bình quân|trung bình|Ư?TH|KH|thực hiện|kế hoạch|kết quả)(?: chung| toàn| của)? (?=cả nước|tỉnh |huyện |xã |phường |thành phố )/iu;

/** "Huyện Giao" assigns a plan, and "Huyện Giao Long" is a place. */
function placeIn(level: string): string | undefined {
  const name = level.replace(WHOLE_OF, '').replace(/(?: năm)? \d{4}$/u, '');
  if (/^cả nước$/iu.test(name)) return name;
  if (/^bình quân toàn (?:tỉnh|huyện|thành phố)$/iu.test(level)) return level.slice('bình quân '.length);
  const province = /^(?:Ư?TH|KH|Thực hiện|Ước|Kế hoạch) (\p{Lu}.+)$/u.exec(name)?.[1];
  if (province !== undefined && isProvince(province)) return province;
  const isOnlyName = /^\p{Lu}?\p{Ll}+(?: \p{Ll}+)?(?: \p{Lu}\p{Ll}+){2}$/u.test(name);
  return isPlaceName(name) && (isOnlyName || kindIn(fold(name)) === undefined) ? name : undefined;
}

function relativeIn(text: string): Pick<Column, 'relative'> {
  const found = RELATIVE.exec(text);
  return found ? { relative: { months: found[1] === 'quý' ? 3 : 1, isPrevious: found[2] === 'trước' } } : {};
}

/** Planned, reached or expected, where the words state it. */
export function kindIn(text: string): Column['kind'] {
  if (ESTIMATE.test(text)) return 'estimate';
  const [plan, result] = [text.search(PLAN), text.search(RESULT)];
  if (plan >= 0 && (result < 0 || plan < result)) return 'target';
  return result >= 0 || PRIOR.test(text) ? 'actual' : undefined;
}

/** Quantities that only name a kind: "Mức giao". */
const OF_KIND =
  /^(?:gốc|đến|đề xuất|định hướng|nhiệm vụ|hiện trạng|(?:số )?báo cáo|(?:mức|số) (?:được )?(?:giao|phấn đấu|đề ra|kế hoạch|đạt(?: được)?|thực hiện|ước(?: tính)?))$/iu;
/** "Lũy kế đến hết tháng 9" is a period and nothing more; "Lũy kế đến năm 2026" is a total. */
const UP_TO_MONTH =
  /^(?:(?:l(?:ũy|uỹ) kế|từ đầu năm|tính|đến|hết|cuối) )+(?:tháng|quý) \S+(?: năm \d{4})?$/iu;

/** What is counted at the end of a year is its result. */
const YEAR_END = /^(?:(?:tính )?đến )?(?:cuối|hết) năm \d{4}$/iu;

function partIn(levels: readonly string[]): string | undefined {
  const parts = levels.flatMap((level, at) => {
    if (isUnitLevel(level, at, levels)) return [];
    const rest = withoutFrame(level);
    if (OF_KIND.test(rest) || UP_TO_MONTH.test(level) || YEAR_END.test(level)) return [];
    if (GENERIC.test(rest) || isWhole(rest)) return [];
    return kindIn(inFull(fold(rest))) === undefined || namesQuantity(rest) ? [rest] : [];
  });
  const part = joinLevels(parts);
  if (part === undefined) return undefined;
  if (isSeason(part)) return asSeason(part);
  return levels.length > 1 && isRateLevel(levels.at(-1) ?? '') ? rateOf(part) : part;
}
