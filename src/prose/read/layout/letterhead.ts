// Lines above the title of a document that has no formal heading: its office or web site, and its place and date.
import { TYPE_NAMES } from '../lexicon/document-types.ts';
import { OFFICE_LINE } from '../text/lines.ts';

/** "ĐẢNG BỘ XÃ TÂN LẬP[ TỔNG KẾT NĂM]": what the office does makes the line a headline. */
export const DEED =
  /(?<=(?:TỈNH|PHỐ|HUYỆN|QUẬN|XÃ|PHƯỜNG|TRẤN|ỦY|UỶ) (?!HỘI )(?:\S+ ){0,4}\S+)(?<! BAN| PHÒNG| SỞ)(?::| (?:TỔNG KẾT|SƠ KẾT|TỔ CHỨC|TRIỂN KHAI|ĐÁNH GIÁ|HỌP|GẶP MẶT|LÀM VIỆC|HOÀN THÀNH|THỰC HIỆN|THÔNG QUA|KHAI MẠC|BẾ MẠC|CÔNG BỐ|HỘI NGHỊ|KỲ HỌP|LONG TRỌNG|ĐẨY MẠNH|PHÁT ĐỘNG|LÃNH ĐẠO|LẦN THỨ|NĂM(?= \d))) .*/u;
const DATE_LINE =
  /^(?:[A-Za-zÀ-ỹ\d. -]{2,40}, )?(?:[Nn]gày )?(?:\d{1,2} tháng \d{1,2} năm |\d{1,2}[/-]\d{1,2}[/-])\d{4}[\d:,|() +-]*$/u;

const BANNER =
  /^(?:• )?(?:(?:Cổng|Trang) (?:thông tin|TTĐT|tin)|Chi tiết (?:- |tin)|Skip |Chế độ ban đêm|Tiếng Việt(?: \| English)?$|Theo dõi Báo |Loading|Multimedia|Tìm (?:kiếm|trên)|Xuất bản thông tin|Truy cập nội dung|Danh mục$|Tags?$|Breaking News$|Tin nóng$|Đăng nhập|Zalo$|Báo (?!cáo))[^\d]{0,60}$/iu;
/** A row of links: "Video Báo in Podcast Infographic". */
const FORMATS = /^(?:\D{0,30}?(?:Video|Podcast|E-?[Mm]agazine|Infographics?|Longform)){2}\D{0,40}$/u;
const BREADCRUMB = /^(?:Trang chủ|Trang nhất|Home)|^[^\d>»›]{2,30} [>»›] /u;
/** The column of a portal: "Tin địa phương", "Thời sự - Chính trị". */
const COLUMN =
  /^(?:Tin|Thông tin|Thời sự)(?:,? [A-Za-zÀ-ỹ-]+){0,5}(?: \d\d?\/\d\d?\/\d{4})?$|^(?:Chính trị|Kinh tế|Xã hội|Đầu tư|Kinh doanh)(?: - [A-Za-zÀ-ỹ]+ [A-Za-zÀ-ỹ]+| địa phương)?$/u;
const TIME_STAMP = /^(?:Thứ \S+|Chủ [Nn]hật|Ngày)[ ,-]+(?:Ngày )?\d\d?\/\d\d?\/\d{4}[\d:,|()[\] +AGMPT-]*$/u;

/** Buttons and counters: no letters, a telephone number, or a picture's stand-in. */
const CONTROL =
  /^[^A-Za-zÀ-ỹ]*$|(?:^|\| )Hotline|\| Đường dây nóng|^(?:E-?(?:mail|MAIL)|Thư điện tử|Điện thoại|Đường dây nóng): |^(?:Logo|image banner|leftcenterrightdel|Theo dõi trên|Chia sẻ|Thống kê truy cập|Địa phương)$/u;

/** "Thuộc tính | Lược đồ | Tải về". */
const LINKS = /^[^\d|]{1,20}(?:\|[^\d|]{1,20}){2,}$/u;
/** Too short for a headline, and neither a name nor the title of a document: "Vĩ mô", "Gửi bài Đọc báo in". */
const SHORT_LABEL =
  /^(?:• )?(?!Nghị |Báo |Kế h|Kết |Thông |Quyết |Chỉ |Mục |Phụ |Nhiệm |Phương |Tổng |Sơ kết|Ước |Dự )\p{Lu}\p{Ll}*(?: \p{Ll}+){0,2}(?:(?<= \S+) \p{Lu}\p{Ll}*(?: \p{Ll}+){1,2})?$/u;

/** What a web page prints above its headline. */
export const isPageLabel = (line: string): boolean =>
  CONTROL.test(line) ||
  BANNER.test(line) ||
  FORMATS.test(line) ||
  BREADCRUMB.test(line) ||
  COLUMN.test(line) ||
  TIME_STAMP.test(line);

/** Only the first lines of a page can be told by their shape; further down, such lines are headings and rows. */
export const isAboveHeadline = (line: string): boolean =>
  isPageLabel(line) || LINKS.test(line) || SHORT_LABEL.test(line);

export const isLetterhead = (line: string): boolean =>
  (OFFICE_LINE.test(line) && !/[\p{Ll}\d]/u.test(line) && !DEED.test(line)) ||
  DATE_LINE.test(line) ||
  isPageLabel(line);

const OWN_NUMBER = /\nSố:? ?\d+[/-]\S+ *\n/u;
const HEAD_LENGTH = 500;

/** A portal prints "Báo cáo kết quả năm 2026" as the headline of a page, above the number of that document. */
export const typeInHeadline = (headline: string, text: string): string | undefined =>
  OWN_NUMBER.test(text.slice(0, HEAD_LENGTH))
    ? TYPE_NAMES.find((name) => headline.toUpperCase().startsWith(`${name} `))
    : undefined;
