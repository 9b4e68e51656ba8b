// Reads the lines above a table that apply to all of it: period, unit, plan or results, and the quantity.
import { isCapitals, OFFICE_LINE } from '../text/lines.ts';
import { isUnit } from './cells.ts';
import { kindIn, listedUnits, unitIn } from './heads.ts';
import { isPlaceName, isProperName, namesQuantity } from './name-kinds.ts';
import type { PeriodMention } from './periods.ts';
import { titlePeriod } from './title-period.ts';
import { findOwnerInTitle } from './title-place.ts';

export type TableTitle = {
  /** The line nearest to the table, for a person to recognise it by. */
  text: string;
  period: PeriodMention;
  kind?: ReturnType<typeof kindIn>;
  unit?: string;
  /** Where it gives one for each kind of column, by the last word of their headers. */
  units?: ReadonlyMap<string, string>;
  /** The whole table shows rates of growth. */
  isGrowth: boolean;
  /** Its rates have the year before as 100. */
  isIndex?: boolean;
  place?: string;
  /** What is measured, where only the title names it: "Thu ngân sách". */
  subject?: string | undefined;
  /** Also of the rows with a long name. */
  isSubjectOfAll?: boolean;
};

const GROWTH = /tốc độ (?:tăng|phát triển)|(?<![A-Za-zÀ-ỹ])tăng trưởng|: ?% tăng/iu;
const INDEX = /tốc độ phát triển|chỉ số phát triển (?!con người)|(?:năm trước|cùng kỳ) ?= ?100/iu;
const AHEAD =
  /kịch bản|mục tiêu|kế hoạch(?! số)|dự toán|phấn đấu|phương hướng|phân bổ|(?<![A-Za-zÀ-ỹ])giao (?:chỉ tiêu|vốn)/u;
const REACHED =
  /kết quả|thực hiện|tình hình|đạt được|báo cáo|tổng kết|số liệu|thống kê|(?<![A-Za-zÀ-ỹ])ước(?![A-Za-zÀ-ỹ])/u;
const OF_RESULTS =
  /^(?:(?:UBND|[ỦU][YỶ] BAN) [^-]{3,50} - )?(?:(?:bảng |biểu )?tổng hợp )?(?:kết quả|hiện trạng|quyết toán)/iu;
const PLANNING_OFFICE = /(?:sở|phòng|ban|bộ) (?:tài chính ?-? ?)?kế hoạch/u;
const ANNEX =
  /^\(?\s*(?:ban hành )?kèm theo\s+(báo cáo|nghị quyết|quyết định|kế hoạch|công văn|tờ trình|thông báo)/iu;
/** "Huyện Bình Hà [- sổ theo dõi]": a line that opens with a place. */
const PLACE = /^(?:[A-Za-zÀ-ỹ]+ ){1,2}?(?:\p{Lu}[A-Za-zÀ-ỹ]*|\d+)(?: (?:\p{Lu}[A-Za-zÀ-ỹ]*|\d))*/u;
const NO_SUBJECT =
  /^(?:từ ngày|độc lập|cộng h(?:òa|oà) xã hội|đảng cộng sản|số:? \d+|ngày|hôm nay|cập nhật|đăng|niên độ|kỳ báo cáo|trang (?:chủ|thông tin)|cổng)(?![A-Za-zÀ-ỹ])/iu;
/** The signer of the report above an annex. */
const PERSON = /^\S+ Thị \S|^(?:Nguyễn|Phạm|Đặng|Bùi|Đỗ|Huỳnh|Võ|Ngô) \S+ \S/u;
/** A date, a committee, or the caption of a picture. */
const NO_PLACE = /\d| (?:ủy|uỷ) | (?:nhìn từ|hôm nay|ngày (?:càng|mới)|về đêm|đổi (?:mới|thay)|khởi sắc)/iu;
const OFFICE =
  /^(?:(?:UBND|HĐND|SỞ|(?:CHI )?CỤC|VĂN PHÒNG|KHO BẠC) |(?:Sở|Phòng|Ban|Chi cục|Cục|Văn phòng) \p{Lu}\p{Ll})/u;
const NUMBERED = /^(?:biểu|bảng|phụ lục|mẫu)(?:\s+số)?\s*[\dIVX]{0,4}[A-Za-zÀ-ỹ]?(?:\s*[:.–-]\s*|\s+|$)/iu;

function kindOf(text: string): TableTitle['kind'] {
  const annex = ANNEX.exec(text)?.[1]?.toLowerCase();
  if (annex !== undefined)
    return annex === 'báo cáo' ? 'actual' : /^[nqk]/u.test(annex) ? 'target' : undefined;
  const lower = text.toLowerCase().replace(PLANNING_OFFICE, '');
  const [ahead, reached] = [lower.search(AHEAD), lower.search(REACHED)];
  if (ahead >= 0 && (reached < 0 || ahead < reached)) return 'target';
  return reached < 0
    ? undefined
    : (kindIn(lower.slice(reached).replace(/chỉ tiêu|nghị quyết/gu, '')) ?? 'actual');
}

/** "… một số khoản chính như sau:" only leads to the table. */
const INTRODUCTION =
  /[\s,]*(?:(?:ở |theo |với |của )?(?:một số|các|những) [A-Za-zÀ-ỹ]+(?: [A-Za-zÀ-ỹ]+){0,4}? )?(?:cụ thể )?(?:như sau|sau đây|dưới đây|cụ thể)\s*:?\s*$/iu;

const MAIN_PRODUCTS =
  /^(?:sản lượng )?(?:một số |các )?sản phẩm (?:công nghiệp(?: chủ yếu)?|chủ yếu(?: (?:của )?ngành công nghiệp)?)(?=$| (?:năm|tháng|quý|\d))/iu;

/** Words about the table itself, and the caption of a picture: "Thu hoạch tôm ở An Hòa". */
const NAMES_NOTHING =
  /^(?:phụ lục|chi tiết(?: từng .*| các .*)?$|(?:mức (?:độ )?hoàn thành )?(?:các |một số |từng )?chỉ tiêu|thu hoạch .* (?:ở|tại) )/iu;

/** "Kết quả thu ngân sách theo xã năm 2025" → "thu ngân sách". */
function subjectOf(text: string): string | undefined {
  const subject = text
    .replace(NUMBERED, '')
    .replace(/^\d{1,2}[a-z]?\. (?=\p{Lu})/u, '')
    .replace(MAIN_PRODUCTS, 'Sản lượng')
    .replace(/^sản lượng một số cây(?: trồng)? chủ yếu/iu, 'Sản lượng')
    .replace(/(?<=sản phẩm trên địa bàn) (?:tỉnh|thành phố) .*/iu, '')
    .replace(/(?<=giá tiêu dùng)(?:,| và) .*/iu, '')
    .replace(/^diện tích, năng suất(?:,| và) sản lượng (?=\S)/iu, '')
    .replace(/ qua các năm/iu, '')
    .replace(INTRODUCTION, '')
    .replace(/ so(?: với)? (?:cùng kỳ(?: năm trước)?|năm trước)/iu, '')
    .replace(/\([^()]*\)/g, ' ')
    .replace(/(?:đvt|đơn vị(?: tính)?)\s*:.*$/iu, ' ')
    .replace(
      /^(?:(?:công bố|tổng hợp|kết quả|tình hình|tiến độ|thực hiện|số liệu|kế hoạch|dự toán|mục tiêu|ước|báo cáo|thống kê|quyết toán|bảng|biểu)\s+)+/iu,
      '',
    )
    .replace(/(?:tính )?đến (?:hết )?(?:ngày )?\d\d?\/\d\d?(?:\/\d{4})?/giu, ' ')
    .replace(/(?:quý\s+[iv1-4]+|(?:\d{1,2} )?tháng(?: \d{1,2})?(?: đầu năm)?)(?=[\s,:/]|$)/giu, ' ')
    .replace(
      /(?:trong |đến |(?:đến )?cuối (?=năm))?(?:năm|giai đoạn)?\s*(?:19|20)\d\d(?:\s*-\s*(?:19|20)\d\d)?/giu,
      ' ',
    )
    .replace(
      /\s+(?:theo|của|tại|phân theo|chia theo|(?<!sản phẩm )trên địa bàn)\s+(?:các |từng )?(?:xã|phường|huyện|thôn|ấp|đơn vị|địa phương|tỉnh).*$/iu,
      '',
    )
    .replace(
      /\s+(?:(?:phân|chia) theo \p{Ll}+(?: \p{Ll}+){0,3}|theo (?:khu vực kinh tế|mặt hàng))\s*:?\s*$/iu,
      '',
    )
    .replace(/\s+(?:của )?(?:các|từng) (?:xã|phường|huyện|thôn|ấp|đơn vị|địa phương)\s*$/iu, '')
    .replace(/\s+/g, ' ')
    .replace(/(?<=đầu tư công)(?: kế hoạch)?(?: theo (?:nguồn(?: vốn)?|chủ đầu tư|dự án))? ?$/iu, '')
    .replace(/(?: (?:và|(?:các|theo) (?:quý|tháng)|theo (?:địa bàn|giá hiện hành)))+ ?$/iu, '')
    .replace(/^[\s,.:/-]+|[\s,.:/-]+$/g, '');
  return subject.length < 3 || subject.length > 90 || NAMES_NOTHING.test(subject)
    ? undefined
    : isCapitals(subject)
      ? (subject[0] + subject.slice(1).toLowerCase()).replace(/\b(?:grdp|fdi|ocop|nsnn)\b/gi, (word) =>
          word.toUpperCase(),
        )
      : subject;
}

const WITH_PLACE =
  /^(.+?),? (?:của )?((?:tỉnh|thành phố|huyện|quận|thị xã|xã|phường)(?: \p{Lu}\p{Ll}+){2,3})$/u;

/** "Thu ngân sách huyện Bình Hà". */
function splitPlace(words: string, known: string | undefined): Pick<TableTitle, 'subject' | 'place'> {
  const [, subject, place] = WITH_PLACE.exec(words) ?? [];
  return subject && place && namesQuantity(subject) ? { subject, place: known ?? place } : { subject: words };
}

/** Of "Tỉnh An Sơn - Huyện Bình Hà", the last place. */
function placeOf(line: string): string {
  const last = line.split(' - ').findLast(isPlaceName) ?? line;
  return isProperName(line) ? line : (PLACE.exec(last)?.[0] ?? last);
}

/** `lines`: the lines above the header, the nearest last. `notes`: the lines below the table that describe it. */
export function readTitle(lines: readonly string[], notes: readonly string[] = []): TableTitle {
  const period = titlePeriod([...lines.toReversed(), ...notes].map((line) => line.toLowerCase()));
  const title: TableTitle = { text: '', period, isGrowth: false };
  let isAboveOffice = false;
  for (const line of lines.toReversed()) {
    // The place above an office is that of its superior.
    isAboveOffice ||= OFFICE_LINE.test(line);
    const unit = unitIn(line) ?? (/^[A-Za-zÀ-ỹ].{0,20}$/u.test(line) && isUnit(line) ? line : undefined);
    if (title.unit === undefined && unit !== undefined && !/,/.test(unit)) title.unit = unit;
    const units = listedUnits(line);
    if (units.size > 0) title.units ??= units;
    const kind = kindOf(line);
    if (title.kind === undefined && kind !== undefined) title.kind = kind;
    if (ANNEX.test(line)) continue;
    // A decision can also approve results, so the annex's own title outweighs the document that it belongs to.
    if (title.kind === 'target' && title.text === '' && OF_RESULTS.test(line.replace(NUMBERED, '')))
      title.kind = kind ?? 'actual';
    if (INDEX.test(line)) title.isIndex = true;
    title.isGrowth ||= GROWTH.test(line);
    const owner = isAboveOffice ? undefined : findOwnerInTitle(line);
    if (owner !== undefined) title.place ??= owner;
    if (
      title.place === undefined &&
      !isAboveOffice &&
      (isPlaceName(line) || (isProperName(line) && !PERSON.test(line))) &&
      !NO_PLACE.test(line)
    )
      title.place = placeOf(line);
    const isUnitOnly = unit === line || /^\(?\s*(?:đvt|đơn vị)/iu.test(line);
    if (title.text === '' && !isUnitOnly) title.text = line;
    if (
      title.subject === undefined &&
      !isUnitOnly &&
      title.place !== line &&
      !NO_SUBJECT.test(line) &&
      !OFFICE.test(line)
    ) {
      const subject = subjectOf(line);
      if (subject !== undefined && !isPlaceName(subject))
        Object.assign(title, splitPlace(subject, title.place));
    }
  }
  return title;
}

/** The header above the names can state the quantity and unit of all rows: "Tỷ lệ huy động (%)". */
export function withCorner(title: TableTitle, head: string, names: readonly string[]): TableTitle {
  const unit = names.some(namesQuantity) ? undefined : unitIn(head);
  const subject = unit !== undefined && namesQuantity(head) ? subjectOf(head) : undefined;
  return subject === undefined ? title : { ...title, unit, subject, isSubjectOfAll: true };
}
