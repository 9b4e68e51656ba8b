// What the words of a row or header name: a quantity, a place or a total.

/** Nouns that open the name of a quantity. A row or column without one inherits it from its parent. */
const QUANTITY =
  /^(?:tổng|số|tỷ lệ|tỉ lệ|tỷ trọng|tỷ suất|diện tích|năng suất|sản lượng|giá trị|doanh thu|doanh số|thu|chi|vốn|nguồn vốn|mức|dân số|thu nhập|lao động(?!(?:,| -| và) (?:đời sống|việc làm|xã hội|dạy nghề|đào tạo|thương binh|giảm nghèo))|hộ|kim ngạch|tốc độ|chỉ số|độ|mật độ|quy mô|khối lượng|công suất|bình quân|lượt|lượng|huy động|giải ngân|thanh toán vốn|xuất khẩu|nhập khẩu|cơ cấu|grdp|nợ|dư nợ|trị giá|kinh phí|chênh lệch|điểm|đàn|sĩ số)(?![A-Za-zÀ-ỹ])/iu;
/** Compounds that only open like one. */
const NO_QUANTITY =
  /^(?:chi (?:tiết|cục|nhánh)|tổng (?:kết|quan)|số (?:liệu|phận|cụ thể)|điểm (?:sáng|nhấn|lại|qua|nghẽn))(?![A-Za-zÀ-ỹ])/iu;
export const namesQuantity = (name: string): boolean => QUANTITY.test(name) && !NO_QUANTITY.test(name);

const PLACE =
  /^(?:các )?(?:xã|phường|thị trấn|huyện|quận|thị xã|thành phố|tp\.?|tx\.|tt\.|tỉnh|thôn|ấp|bản|làng|khóm|khu phố|tổ dân phố|đặc khu)\s+/iu;
/** The heading of the social targets, unlike "Xã Hội Sơn". */
const SOCIETY = /^xã hội(?: ?[-–,:&(]| và | môi trường|$)/iu;
/** "Xã An Hòa": the name of a place with its level; "xã đạt chuẩn" and "xã NTM" are none. */
export const isPlaceName = (text: string): boolean =>
  text.length < 60 &&
  !SOCIETY.test(text) &&
  /^(?!NTM|VH|ĐBKK)[\p{Lu}\d]/u.test(text.slice(PLACE.exec(text)?.[0].length ?? text.length));

export const withoutLevel = (place: string): string => place.replace(PLACE, '');

const OFFICE_OF_PLACE = /^(?:UBND|Đảng (?:bộ|ủy|uỷ)) /u;
/** "UBND xã An Hòa", in a list of communes, stands for that commune. */
export function withoutOffice(name: string): string {
  const place = name.replace(OFFICE_OF_PLACE, '');
  return isPlaceName(place) ? place : name;
}

const NO_PLACE =
  /^(?:Báo|Kết|Tổng|Bảng|Biểu|Phụ|Kinh|Văn|Nông|Công|Thu|Chi|Số|Danh|Kế|Năm|Quý|Sở|Ban|Phòng|Chỉ|Nội)\s/u;
/** "An Hòa": a name in capitals without its level, which only its neighbours make a place. */
export const isProperName = (text: string): boolean =>
  /^\p{Lu}\p{Ll}*(?:[\s-]\p{Lu}\p{Ll}*){1,3}$/u.test(text) && !NO_PLACE.test(text);
const WHOLE =
  /^(?:(?:(?:tổng(?: số| cộng)?|cộng|(?:bình quân |tính )?chung) )?toàn (?:(?:đảng bộ )?(?:huyện|tỉnh|xã|thành phố|thị xã|quận|phường)|đảng bộ|địa bàn|ngành|khu vực)|(?:tổng(?: số| cộng| hợp)?|cộng|chung) \d (?:tỉnh|xã|phường)(?: \(?cũ\)?)?|t\. ?số|tổng(?: số| cộng| chung| hợp)?|cộng|chung|cả (?:tỉnh|huyện|nước)|bình quân chung|(?:grand |sub-? ?)?totals?)$/iu;
/** A column or row for all the others together. */
export const isWhole = (text: string): boolean => WHOLE.test(text.trim().replace(/[:.]$/, ''));

const AMONG = /^(?:trong đó(?: gồm)?|tr?\. ?đó|(?:bao )?gồm|chia ra)\s*:?\s*(?:[-+]\s)?/iu;
/** "Trong đó: nữ": the words announce a part of the row or column before. */
export const announcesPart = (text: string): boolean => AMONG.test(text);
export const withoutAnnouncement = (text: string): string => text.replace(AMONG, '');

export const fold = (text: string): string =>
  text
    .toLowerCase()
    .replace(/\s\s+|[^\S ]/g, ' ')
    .trim();

/** For a name that follows other words; an abbreviation keeps its capitals. */
export const asLaterWords = (name: string): string => name.replace(/^\p{Lu}(?!\p{Lu})/u, fold);
