// Infers from the name of an indicator whether more or less of it is better. A wrong guess inverts its rating.
import { type DecimalString, decimal } from '../../../kernel/decimal.ts';
import type { Direction } from '../../../kernel/figures.ts';
import { isPercent } from '../../../kernel/measure.ts';
import { foldName } from '../../../kernel/name-meaning.ts';

/** Matches whole words of a normalised name: without diacritics “trung” contains “rung”. */
export const anyOf = (words: string): RegExp => new RegExp(`\\b(?:${words})\\b`);

/** Things of which less is better. */
const BAD = anyOf(
  'ngheo|(?<!bao hiem )that nghiep|tre hen|ky luat|khong hoan thanh|suat sinh|t[yi] le sinh$|t[yi] le mac|sinh con thu|tai nan|suy dinh duong|thap coi|nhe can|tang dan so|gia tang dan so|tang tu nhien|tu vong|chet|pham phap|toi pham|vi pham|mu chu|can huyet|no dong|no xau|no thue|that thoat|hao hut|ton that|o nhiem|khi thai|chay no|ton dong|qua han|tre han|dot nat|mac benh|nhiem (hiv|benh)|bao luc|chenh lech gioi tinh|gioi tinh khi sinh|gia tieu dung|lam phat|nhap sieu|boi chi|thiet hai|ngap ung|un tac|xoi mon|sat lo|giai the(?! thao| duc)|chon lap(?! hop ve sinh)|ngung hoat dong',
);
/** Words for measures against such things, or for their reduction, of which more is better. */
const AGAINST_IT = anyOf(
  'giam(?! (con|xuong|duoi))|thoat (khoi )?(can )?ngheo|xoa|kham pha|dieu tra|phat hien|khac phuc|xu ly|giai quyet|thu hoi|thu gom|quan ly|duoc|ho tro|tham gia|su dung|(?<!chuan |ngheo )tiep can(?! da chieu)|vay|khong (con|co|de)|khong sinh|chong|cai nghien|di doi|giai cuu|vi nguoi ngheo|van dong|ung ho|cho (ho|nguoi) (can )?ngheo',
);

/** For words that others resemble without their diacritics: "chưa" and "chữa", "chậm" and "chăm". */
const spelled = (...words: string[]): RegExp =>
  new RegExp(`(?<![a-zà-ỹ])(?:${words.join('|')})(?![a-zà-ỹ])`, 'gu');

/** Without diacritics, "giới thiệu việc làm", "cán bộ học", "nghiên cứu" and "nhà tắm" would be among them. */
const BAD_AS_SPELLED =
  /chưa có|thiếu việc làm|bị thương|bỏ học|tảo hôn|nhà tạm|nghiện|lưu ban|tử suất|vụ cháy|(?<!lúa.*)phát thải(?! thấp)/u;
/** For a name that was typed without any. */
const BAD_UNSPELLED = anyOf(
  '(?<!gioi )thieu viec lam|bi thuong|(?<!can )bo hoc|tao hon|nha tam|luu ban|vu chay|nghien(?! cuu)',
);

const namesBad = (name: string, folded: string): boolean =>
  BAD.test(folded) || BAD_AS_SPELLED.test(name) || BAD_UNSPELLED.test(name);

const FAULT = spelled(
  '(?<!thiết |chuẩn |dự |trang )bị(?! can| cáo| ngăn| triệt| bắt| xử lý(?! kỷ))|chưa(?! thành niên| tính| kể| bao gồm)|thiếu(?! niên| nhi)|chậm|muộn|trễ|quá hạn|mất|hụt|thất thu',
  'không (?:có (?:nhà (?!tạm)\\S+|việc)|hài lòng|đạt|phép|được|tham gia|hiệu quả|đúng|bảo đảm|đảm bảo)',
  'bỏ (?:hoang|trống|việc|trốn|hợp đồng)|nghỉ học|kém|xấu|xuống cấp|hư hỏng|sai|trái (?:phép|pháp)|vượt cấp|phi chính thức',
  'đói|nhiễm|(?<!vướng )mắc(?! ca)|béo phì|thừa cân|bướu cổ|sốt|ngộ độc|đuối nước|tai biến|ổ dịch|hút thuốc|lao động trẻ em',
  'phạm tội|phá rừng|điểm (?:nóng|đen)|trắng (?:đảng|sóng)|lõm sóng|(?<!dư |trả |thu )nợ|icor|tiêu hao',
  '(?<=^(?:số|t[ỷỉ] lệ) (?:xã|thôn|bản) )đặc biệt khó khăn$|(?:phát triển|tăng trưởng) dân số|sinh (?:thô|tự nhiên|con lần|3|trên 2 con|tại nhà)|con thứ',
  '^số (?:vụ|ca)(?! lúa| gieo| sản xuất| phẫu thuật| ghép| việc| án)|^giá thành|^nồng độ|^chênh lệch|^thời gian (?:chờ|cấp|giải quyết|xử lý|khắc phục|thông quan|thực hiện)',
);
/** After a fault or a group in need, these count what was done about it. */
const REMEDY = spelled(
  '(?<!chưa |không )(?:được|có (?:thẻ|việc làm(?! phi)|bảo hiểm|hồ sơ))',
  '(?<!chưa |không |được |hạn |gian |chậm )(?:điều trị|hồi phục|phục hồi|thu hồi|xử lý(?! kỷ| nước| rác| chất)|giải quyết|hòa giải|khám phá|làm rõ|hỏa táng|mua (?:thẻ|bảo hiểm|bhyt)|nhận (?:học bổng|quà|hỗ trợ))',
);
const ACTS_FIRST =
  /^(?:(?:tổng|số|t[ỷỉ] lệ|mức|tốc độ|tiền|kinh phí|hộ|nhà|vụ(?= phát hiện)) )*(?:(?:kéo |cắt )?giảm(?! còn| xuống)|rút ngắn|x[oó][aá]|xử lý|giải quyết|khắc phục|điều tra|khám phá|phá án|triệt phá|làm rõ|xét xử|tiếp nhận|phát hiện|kiểm soát|chữa|sửa|xây|kè|hỗ trợ|cứu|phòng,? chống|thu (?:hồi|nợ|nhập)|dư nợ|vượt nghèo|di chuyển|giải t[oỏ][aả]|chuyển h[oó][aá]|tháo dỡ|cưỡng chế|cải tạo|tặng|trao|giúp)(?:[ ,]|$)/u;
const FREE_OF =
  / không (?:có |còn |để |bị )?(?:xảy ra|vi phạm|tái|phát sinh|mắc|nhiễm|nợ|(?:người )?sinh|hút)| (?:thoát|ra) khỏi /u;

/** Unlike "Chuyển đổi đất lúa kém hiệu quả", where the fault is the object of work. */
const COUNTS = /^(?:khống chế )?(?:tổng )?(?:số|t[ỷỉ] (?:lệ|suất)|tốc độ|diện tích|thời gian|hệ số) /u;
const OVERCOMES =
  / (?:giảm(?! còn| xuống| dưới)|(?<!chưa |không )được|chống|phòng (?:tránh|ngừa)|chuyển đổi|cải tạo|di dời|(?:trở|quay) lại|đúng hạn)/u;

const lastAt = (pattern: RegExp, name: string): number => [...name.matchAll(pattern)].at(-1)?.index ?? -1;

/** The last word decides: "hồ sơ giải quyết quá hạn" counts a fault, and "hộ thiếu đất được hỗ trợ" a remedy. */
const isLessBetter = (written: string, folded: string): boolean => {
  const name = written
    .normalize('NFC')
    .toLowerCase()
    .replace(/ ?\([^()]*\)/gu, '');
  if (ACTS_FIRST.test(name) || FREE_OF.test(name)) return false;
  const [fault, remedy] = [lastAt(FAULT, name), lastAt(REMEDY, name)];
  if (/^nợ (?:quá hạn|xấu|đọng)/u.test(name)) return remedy < 0 && !OVERCOMES.test(name);
  if (fault === 0 || (fault > 0 && COUNTS.test(name))) return fault > remedy && !OVERCOMES.test(name);
  return (
    remedy < 0 &&
    namesBad(name, folded) &&
    !AGAINST_IT.test(folded.replace(/ (?:theo|qua) (?:ket qua )?dieu tra.*/, ''))
  );
};

const ENLISTS = anyOf('(?<!thu )nhap ngu|tuyen quan(?! trong)|giao quan(?! ly)');
const STEADY = anyOf(
  '^(duy tri |giu )?(giu nguyen|on dinh)|(giu nguyen|(?<!tri |xep |lam )on dinh)( o muc)?$',
);
const HOLDS_FERTILITY = anyOf('(giu vung|duy tri) .*(muc|suat) sinh|(muc|suat) sinh .*(giu vung|duy tri)');

/** Too much is a miss only for fertility and for a size that is to stay as it is. "Duy trì sĩ số 99%" is met by 99,3%. */
const isHeld = (name: string, unit: string | null): boolean =>
  HOLDS_FERTILITY.test(name) || (STEADY.test(name) && !isPercent(unit ?? ''));

export const STRUCTURE = anyOf(
  '^co cau|^t[yi] le lao dong (trong |khu vuc |nganh |linh vuc )*nong (nghiep|lam)(?!.* dao tao)|ty trong .*(nong|lam nghiep|thuy san|cong nghiep|xay dung|dich vu|thuong mai|khu vuc|thue san pham)',
);
const FARMING = anyOf('(?<!phi )nong(?! thon)|khu vuc (i|1)');
const MODERN_FARMING = anyOf('cong nghe cao|huu co|dich vu nong');
const INDUSTRY_OR_SERVICES = anyOf('cong nghiep|dich vu|thuong mai|phi nong|khu vuc (iii?|[23])');

/** Resolutions want the economy and its labour to move from farming to industry and services. */
const directionOfShare = (name: string): Direction => {
  const part = name.replace(/(?<!\bt[yi]) trong .*/, '');
  if (MODERN_FARMING.test(part)) return 'up';
  if (FARMING.test(part) === INDUSTRY_OR_SERVICES.test(part)) return 'none';
  return FARMING.test(part) ? 'down' : 'up';
};

const RANK =
  /(?<!được )xếp hạng|thứ hạng|xếp thứ|(?<!(?:số|các|đổi) )vị trí(?! việc làm| công tác| sạt| xung yếu)|^(?:xep|thu) hang/iu;
/** Products and monuments are graded, and their number is no place in a ranking. */
const GRADED = anyOf('ocop|di tich');
const INDICES = anyOf('pci|papi|par|parindex|sipas|ddci|dti|pgi');
/**
 * The largest number of provinces that a ranking ever had; scores of these indices are higher or not whole numbers.
 */
const LAST_PLACE = 63;

const isPlace = (written: string, name: string, unit: string | null, value: DecimalString | null): boolean =>
  /^(hạng|thứ|bậc|vị trí)/i.test(unit ?? '') ||
  (RANK.test(written.normalize()) && !GRADED.test(name)) ||
  (!unit &&
    INDICES.test(name) &&
    value !== null &&
    decimal(value).isInteger() &&
    decimal(value).lte(LAST_PLACE));

export const directionOf = (written: string, unit: string | null, value: DecimalString | null): Direction => {
  const name = foldName(written);
  if (isPlace(written, name, unit, value)) return 'down';
  // The plan for poor households is one of reducing them.
  const isOfPlan = name.endsWith(' so voi ke hoach');
  if (isOfPlan && (name.includes('ngheo') || !namesBad(written.toLowerCase(), name))) return 'up';
  // One recruit more than the quota is no shortfall.
  if (ENLISTS.test(name)) return unit && !isPercent(unit) ? 'up' : 'keep';
  if (isHeld(name, unit)) return 'keep';
  if (STRUCTURE.test(name)) return directionOfShare(name);
  return isLessBetter(written, name) ? 'down' : 'up';
};
