// Synonyms with signs or digits, which no list of phrases can hold.
import { findAll } from '../clause.ts';
import { prefilterOf } from '../prefilter.ts';
import type { Replacement } from '../spans.ts';
import { DATES } from './dates.ts';
import { EARLIER_LEVELS } from './earlier-levels.ts';
import { EXCLUSIONS } from './exclusions.ts';
import { LISTED_UNITS } from './listed-units.ts';
import { LISTS } from './lists.ts';
import { MARKERS } from './markers.ts';
import { NUMBER, PLAN, UNIT } from './notation-parts.ts';
import { PAIRED_COUNTS } from './paired-counts.ts';
import { RANGES } from './ranges.ts';
import { REVIEWED_PLANS } from './reviewed-plans.ts';
import { SHORT_FORMS } from './short-forms.ts';
import type { Notation } from './synonym.ts';
import { VERDICTS_ON_PLANS } from './verdicts-on-plans.ts';

/** The number in a name is none: "Học sinh lớp 6 (người)". */
const AMOUNT = String.raw`(?:(?:đạt|là|ước|được|có|thêm|tăng|giảm|bằng|trên|hơn|gần|khoảng|từ|:) (?:${NUMBER} ?- ?)?${NUMBER}|\d[.,]\d+)`;
const BOUND_OF_ITEM = String.raw`(?= [\d,]+%[.;]?$)(?<=^\S{1,4} Tỷ lệ (?:(?!không|hoặc|so với)[^,;%\n]){3,90})`;
const SIGNS = { 'ít nhất': '(?:≥|>=)', 'không quá': '(?:≤|<=)', trên: '>', dưới: '<' };
const THEN = String.raw`(?:(?:cuối |vào |\d+ )?năm (?:\d{4}|ngoái|trước)|(?:hồi )?đầu năm|đầu nhiệm kỳ|trước đây)`;
const UP_TO_FIGURE = String.raw`[^\d.;\n]{0,100}\d(?:[^.;\n]|\.\d){0,80}?`;
const NOW = String.raw`(?:(?:đến|tới|sang|hết|cuối|hiện) )*(?:năm )?(?:\d{4}|nay|(?<=cuối )năm(?= còn| chỉ| đã))(?![^.;\n]{0,80} (?:sẽ|phải|cần) )`;

const EARLIER = String.raw`(?:(?:cùng kỳ )?năm (?:20\d\d|trước|ngoái)|cùng kỳ)`;
const POINTS_ON_LAST_YEAR = String.raw`${NUMBER} điểm (?:%|phần trăm) \((?:cùng kỳ|năm trước)`;

const DASHED_SHARES = String.raw`[\d,]+% - [\d,]+% - [\d,]+%`;

const SECTOR_OF_SHARE = String.raw`(?:(?:công nghiệp|dịch vụ|thương mại)(?:(?!chiếm|tăng|góp)[^\d.;%\n]){1,24})?`;

const NOTATIONS: Notation[] = [
  ...EXCLUSIONS,
  ...EARLIER_LEVELS,
  ...LISTS,
  ...LISTED_UNITS,
  ...PAIRED_COUNTS,
  ...REVIEWED_PLANS,
  ...VERDICTS_ON_PLANS,
  ...SHORT_FORMS,
  // "1.250 (tỷ đồng)"
  { pattern: String.raw`\((?<=${AMOUNT} ?\()(${UNIT})\)(?![\t:]| \d)`, usual: '$1' },
  // "Thu ngân sách (tỷ đồng): 1.250"
  {
    pattern: String.raw`\((?:(?:ĐVT|[Đđ]ơn vị tính): )?(${UNIT})\)(:| đạt) (${NUMBER})(?<=\d)(?=[.;]?$|; )`,
    usual: '$2 $3 $1',
  },
  ...RANGES,
  // "15,03% - 39,81 - 45,16%": the middle one of three shares has lost its sign.
  { pattern: String.raw`% - (\d\d?,\d\d?)(?= - \d\d?,\d\d?%)`, usual: '% - $1%' },
  // "công nghiệp-dịch vụ-nông nghiệp lần lượt là 67%-23%-10%"
  { pattern: String.raw`-(?<=(?:nghiệp|dịch vụ)-)(?=[^\d.;\n]{5,70} [\d,]+%-[\d,]+%-\d)`, usual: ' - ' },
  // "900 tỷ đồng - kém mức của năm trước"
  {
    pattern: String.raw` - (?=(?:vượt|chưa|kém|trong khi) )(?<=\d(?:%|(?: [A-Za-zÀ-ỹ]+){1,3}) - )`,
    usual: ', ',
  },
  // "900 tỷ đồng, đạt, tăng 8%": a rating that was copied from a table.
  {
    pattern: String.raw`, (?:đạt|vượt)(?=, (?:tăng|giảm|bằng) )(?<=\d[^\d,;.]{0,15}, \S+)`,
    usual: '',
  },
  // "tăng 9,2/%"
  { pattern: String.raw`/%(?<=\d/%)`, usual: '%' },
  { pattern: 'Mười tháng qua(?=,)', usual: '10 tháng qua' },
  // "Tỷ trọng nông nghiệp; công nghiệp; dịch vụ lần lượt là"
  {
    pattern: String.raw`;(?=[^\d.,\n]{5,90} (?:lần lượt |${DASHED_SHARES}))(?<=(?:[Tt][ỷỉ] trọng|[Cc]ơ cấu|(?:[Bb]a|[Cc]ác|3) (?:khu vực|ngành)) [^\d.,\n]{5,90})`,
    usual: ',',
  },
  {
    pattern: '1, 2(?:,| và) 3(?<=[Kk]hu vực 1, 2(?:,| và) 3)(?= lần lượt| tương ứng)',
    usual: 'I, II và III',
  },
  // "Nông nghiệp chiếm 21%, công nghiệp 18% và dịch vụ 61% GRDP": the whole of all shares is no name of the last.
  {
    pattern: String.raw`%(?<=(?:ngành|[Kk]hu vực|[Nn]ông nghiệp)[^.;%\n]{0,80}(?:chiếm|lần lượt là) (?:[\d,]+%(?:,| và) ${SECTOR_OF_SHARE}){1,3}[\d,]+%) (?:trong )?(?:nền kinh tế|GRDP)(?=[.;])`,
    usual: '%',
  },
  { pattern: String.raw`kỳ \(S?CK\)(?<=cùng kỳ \(S?CK\))`, usual: 'kỳ' },
  // "Trước thềm năm mới 2027, Bí thư điểm lại năm 2026": when someone spoke, and not of what.
  {
    pattern: String.raw`Trước thềm (?:năm mới|[Xx]uân|Tết)[^,.\n\d]{0,25} 20\d\d, (?=[^.\n]{0,150} năm (?:20\d\d|qua))`,
    usual: '',
  },
  // "Dịch vụ góp 65% giá trị sản xuất, tăng 15%; công nghiệp góp 27%"
  {
    pattern: String.raw`góp(?<!đóng góp)(?:(?= [\d,]+% giá trị sản xuất[,;.])|(?= [\d,]+%[,;.])(?<=góp [\d,]+% giá trị sản xuất[^.\n]{5,160}))`,
    usual: 'chiếm',
  },
  // 'năm "tăng tốc, bứt phá" 2027'
  { pattern: String.raw`năm ["“][^"”\n\d]{5,40}["”] (?=20\d\d(?![\d.,]\d))`, usual: 'năm ' },
  // "06 (sáu) tháng"
  { pattern: String.raw`\((?<=\d \()(?:ba|sáu|chín)\) tháng`, usual: 'tháng' },
  { pattern: String.raw`\((?<=% \()(?:trở lên|tối thiểu)\)`, usual: 'trở lên' },
  // "ước đạt - 4%", "tăng trưởng (-) 4%": a minus sign that stands apart
  {
    pattern: String.raw`(?:-|\(-\)) (?<=(?:trưởng[^,;:.\n]{0,25} đạt|ước đạt|[^ộc] tăng trưởng) \S{1,3} )(?=[\d,]{1,6}%)`,
    usual: '-',
  },
  // "tăng từ thứ 17 lên thứ 2"
  {
    pattern: String.raw`(?:tăng |vươn )?từ (?:xếp |vị trí )?thứ \d\d?(?:/\d\d)? (?:vươn )?lên (?:vị trí )?thứ(?= \d)`,
    usual: 'xếp thứ',
  },
  // "PCI xếp thứ 12, PAPI thứ 20, SIPAS (xếp thứ 5)"
  {
    pattern: String.raw`(PCI|PAPI|SIPAS|PGI|DTI|I[Nn][Dd][Ee][Xx]) (?:thứ ([\d/]+)|\((?:xếp |đứng )?thứ ([\d/]+)\))`,
    usual: '$1 xếp thứ $2$3',
  },
  // "giải ngân được 4.120 trong số 4.500 tỷ đồng"
  {
    pattern: ` trong (?:tổng )?số (?<=(?:đạt|được|ngân) ${NUMBER} trong (?:tổng )?số )(?=${NUMBER} (?:t[ỷỉ]|triệu) đồng)`,
    usual: '/',
  },
  // "4.120/4.500 tỷ đồng được giao": the words are of the plan, and no part of the name.
  {
    pattern: ` được giao(?<=\\d(?:/| trong (?:tổng )?số )${NUMBER} (?:t[ỷỉ]|triệu) đồng được giao)(?=[,;.])`,
    usual: '',
  },
  // "5 tấn 6/ha"
  { pattern: String.raw` tấn (?<= \d\d? tấn )(\d) ?/ ?ha`, usual: ',$1 tấn/ha' },
  // "230 triệu đồng trên người,"
  {
    pattern: String.raw` trên (?<=(?:đồng|USD) trên )(?:một )?(người|lao động|ha)(?=[,.;]| \()`,
    usual: '/$1',
  },
  // "2 triệu rưỡi"
  { pattern: String.raw` (nghìn|vạn|triệu|t[ỷỉ]) rưỡi(?<= \d{1,3} \S{2,5} rưỡi)`, usual: ',5 $1' },
  { pattern: 'một (nghìn|vạn|triệu|t[ỷỉ]) rưỡi', usual: '1,5 $1' },
  { pattern: 'nửa (triệu|t[ỷỉ])(?= (?:lượt|khách|du khách|tấn|đồng|USD|người|con))', usual: '0,5 $1' },
  // "2 ,5%", "2,,5%", "2'5%"
  { pattern: String.raw`(?: ,|,,|'| phẩy )(?<=\d(?: ,|,,|'| phẩy ))(?=\d\d?%)`, usual: ',' },
  // "$650 triệu", "650 triệu $"
  {
    pattern: String.raw`(?:US\$|\$|USD(?<=(?:đạt|được|là) USD)) ?(${NUMBER} (?:triệu|t[ỷỉ]))(?! USD| đ)`,
    usual: '$1 USD',
  },
  { pattern: String.raw`(?:US)?\$(?<=(?:\d|triệu|t[ỷỉ]) (?:US)?\$)(?! ?\d)`, usual: 'USD' },
  // "thêm 5 hoặc 6 xã"
  {
    pattern: String.raw` hoặc (?<=(?:thêm|có|đạt|từ) \d\d? hoặc )(?=\d\d? (?:xã|huyện|thôn|trường|dự án|sản phẩm))`,
    usual: ' - ',
  },
  // "12 .500 tỷ đồng", "đạt 12. 500 tỷ đồng"
  {
    pattern: String.raw`(?: \.|\. )(?<=(?:đạt|được|là|trên|hơn|gần|khoảng) \d{1,3}(?: \.|\. ))(?=\d{3}(?:,\d+)? (?:${UNIT}))`,
    usual: '.',
  },
  // "giảm so với năm 2025 là 4%"
  {
    pattern: ` (?:là(?= ${NUMBER}%)|(?:tới|đến|những)(?= ${NUMBER}(?<!20[0-9]{2})(?![0-9/]))) (?<=(?:tăng|giảm|vượt) so (?:với )?(?:${EARLIER}|${PLAN}) [a-zà-ỹ]+ )`,
    usual: ' ',
  },
  // "Cùng kỳ năm 2025: xuất khẩu 900 triệu USD" dates the figures, and is no topic.
  { pattern: String.raw`:(?<=Cùng kỳ năm (?:20\d\d|trước|ngoái):)(?= \p{Ll})`, usual: ',' },
  { pattern: String.raw`:(?<=Cùng kỳ:)(?= \p{Ll}+ \p{Ll})`, usual: ' năm trước,' },
  // "dịch vụ công mức độ 3, 4"
  { pattern: ', (?<=mức(?: độ)? [1-3], )(?=[2-4] (?:đạt|chiếm|là|trên|từ|được))', usual: ' và ' },
  {
    pattern: String.raw`, (?<=(?:trực tuyến|dịch vụ công|DVC|DVCTT) (?:ở )?mức(?: độ)? [23], )(?:mức độ )?(?=[34](?![\d%]|[.,]\d))`,
    usual: ' và ',
  },
  // "mức độ 2 năm 2026" counts no years, and "nhà hàng năm 2026" is not yearly.
  {
    pattern: String.raw` năm(?<=(?:(?:mức độ|lớp|loại|khu vực) \d|(?:nhà|ngân|cửa) hàng) năm)(?= 20\d\d)`,
    usual: ' trong năm',
  },
  { pattern: String.raw`\(CT(?=:? (?:(?:giao|trên|dưới|từ) |[<>≤≥] ?)?\d)`, usual: '(chỉ tiêu' },
  // "đạt ≥ 62%", "đạt>62%"
  ...Object.entries(SIGNS).flatMap(([words, sign]) => [
    { pattern: String.raw`${sign}(?<=[A-Za-zÀ-ỹ:)] ${sign}) ?(?=\d)`, usual: `${words} ` },
    { pattern: String.raw`${sign}(?<=(?:đạt|tăng|giảm|còn|:)${sign}) ?(?=\d)`, usual: ` ${words} ` },
  ]),
  // "so vớinăm 2025", "sovới": a space that was lost
  { pattern: '(với|kỳ)(?=(?:năm|cùng kỳ|kế hoạch|dự toán)(?![a-zà-ỹ]))', usual: '$1 ' },
  { pattern: 'sovới', usual: 'so với' },
  // "GRDP tăng so với cùng kỳ 7%": right after its subject, the verb goes with the figure.
  {
    pattern: String.raw`(tăng|giảm) (?=so )(?<=(?:^|[.;:,] )[^\d,;\n]{3,100}(?<! và| nhưng| song| đều| mức| độ| lệ) \S+ )(so (?:với )?${EARLIER})(?::| là)? (?=(?:(?:trên|hơn|gần|khoảng|từ) )?[\d,]{1,6}(?: ?- ?[\d,]{1,6})?%)`,
    usual: '$2 $1 ',
  },
  // "Tỷ lệ bao phủ lần đầu tiên vượt 95%" passes a mark.
  {
    pattern: String.raw`vượt (?=[3-9]\d(?:,\d+)?%[.,;])(?<=[Tt][ỷỉ] lệ [^\d;.\n]{3,80} (?:tiên|đầu|đã|ước|kiến) vượt )`,
    usual: 'vượt mốc ',
  },
  // "trâu 900 con, bò 800 con, lợn 700 con, đạt lần lượt 98%, 102% và 95% kế hoạch": each share names the base.
  {
    pattern: String.raw`%(?<=(?:đạt|bằng) lần lượt (?:[\d,]{1,6}%, ){0,4}[\d,]{1,6}%)(?=(?:, [\d,]{1,6}%){0,4} và [\d,]{1,6}% (${PLAN}))`,
    usual: '% $1',
  },
  // "đạt 173 tỷ đồng, thêm 15 tỷ đồng"
  {
    pattern: String.raw`, thêm (?=(?:(?:hơn|trên|gần|khoảng|chừng) )?${NUMBER} (?:(?:nghìn|ngàn|triệu|t[ỷỉ]) ){0,2}(đồng|USD|tấn|ha|lượt)(?:[,;.]| so ))(?<=\d (?:\S+ ){0,2}\1, thêm )`,
    usual: ', tăng thêm ',
  },
  // "tăng 1% quý I, tăng 5% trong quý II": the time goes first, as in most such series.
  {
    pattern: String.raw`((?:tăng|giảm) [\d,]{1,6}%) (?:trong |ở |vào )?(quý (?:IV|I{1,3}))(?:(?=(?:[,;]| và) (?:tăng|giảm) [\d,]{1,6}% (?:trong |ở |vào )?quý )|(?=[,;.)])(?<=quý I{1,3}(?:[,;]| và) [^;]{8,25}))`,
    usual: '$2 $1',
  },
  // "Quy mô đạt 900 tỷ đồng; về cơ cấu, nông nghiệp 15%; …"
  {
    pattern: String.raw`; về cơ cấu(?: kinh tế| GRDP)?, (?=(?:khu vực |ngành )?(?:nông|công nghiệp|dịch vụ)[^\d;%]{0,40} [\d,]{1,6}%)(?<!lao động[^.]{0,120})`,
    usual: '; cơ cấu kinh tế: ',
  },
  // "từ đầu năm đến nay (tháng 5)"
  {
    pattern: String.raw`nay \((?<=(?:đến|tới) nay \()((?:hết |cuối |giữa )?tháng \d\d?(?:/20\d\d)?)\)`,
    usual: '$1',
  },
  // "Riêng công nghiệp, ngành chủ lực của tỉnh, tăng 9%": the praise would replace the name.
  {
    pattern: `, (?<=(?:nghiệp|dịch vụ|du lịch|sản|tạo), )(?:ngành(?: kinh tế)?|lĩnh vực|trụ cột) (?:chủ lực|mũi nhọn|trụ cột|then chốt|chủ đạo|thế mạnh)(?: của (?:tỉnh|huyện|thành phố|địa phương))?(?=, )`,
    usual: '',
  },
  // "Sản xuất công nghiệp hồi phục nhanh, toàn ngành tăng 9%"
  {
    pattern: String.raw`(?:(?:hồi phục|phục hồi|khởi sắc|phát triển|tăng trưởng)(?: [a-zà-ỹ]+){0,2}), toàn ngành (?<=(?:nghiệp|dịch vụ) [^,]{8,30}, toàn ngành )(?=(?:ước )?tăng \d)`,
    usual: '',
  },
  // "+4% so với kế hoạch"
  { pattern: String.raw`\+(?<=(?:, |\()\+) ?(?=${NUMBER}% so (?:với )?${PLAN})`, usual: 'vượt ' },
  // "Tỷ lệ che phủ rừng ...... 42%"
  {
    pattern: String.raw`(?:\.{4}|……)(?<=[A-Za-zÀ-ỹ:] ?(?:\.{4}|……))[.…]{0,150} ?(?=${NUMBER} ?(?:${UNIT})(?![A-Za-zÀ-ỹ]))`,
    usual: ' ',
  },
  // "Diện tích đạt 100 triệu đồng/ha trở lên: 15 ha"
  {
    pattern: String.raw` (?:đạt|có|cho)(?=\D{1,12}\d{2,3} triệu đồng/ha)(?<=iện tích[^\d.;:\n]{1,50})(?: giá trị)? (?:từ )?(\d{2,3} triệu đồng/ha(?:/năm)? trở lên)(?::| là) (?=\d)`,
    usual: ' có giá trị từ $1 đạt ',
  },
  // "lúa 576 ha năng suất 64 tạ/ha sản lượng 3.686 tấn"
  {
    pattern: String.raw`ha (?<=\d ?(?:(?:tạ|tấn)/)?ha )(?=(?:năng suất|sản lượng)(?: bình quân| ước| đạt)* \d)`,
    usual: 'ha, ',
  },
  {
    pattern: String.raw`[Tt]ính bình quân đầu người, (GRDP|thu nhập)(?= (?:ước )?đạt \d)`,
    usual: '$1 bình quân đầu người',
  },
  // "800 ha chè cho sản lượng 9.000 tấn"
  {
    pattern: String.raw` cho (?=(?:tổng )?(?:sản lượng|doanh thu|giá trị)(?: ước| đạt| hơn| trên| gần| khoảng)* \d)(?<=\d ?ha(?: [a-zà-ỹ]+){0,4} cho )`,
    usual: ', ',
  },
  // "Từ 30% hồi đầu năm, tỷ lệ hộ nghèo nay còn 24%"
  {
    pattern: `(Từ (?:mức )?${NUMBER}(?:%| hộ)) (?:(?:hồi |vào )?đầu năm|năm trước)(?=,)`,
    usual: '$1 cuối năm trước',
  },
  // "Đây cũng là năm thứ hai liên tiếp số doanh nghiệp mới vượt mốc một nghìn, với 1.136 doanh nghiệp"
  {
    pattern: String.raw`Đây (?:cũng )?là năm (?:đầu tiên|thứ \S{1,4} liên tiếp) (?=[^.\d\n]{5,80} vượt (?:mốc|ngưỡng) một )`,
    usual: '',
  },
  { pattern: String.raw`vượt (?:mốc|ngưỡng) một (?:nghìn|ngàn|triệu), (?:với|đạt) (?=\d)`, usual: 'đạt ' },
  // "Chương trình OCOP có thêm 29 sản phẩm"
  { pattern: String.raw`(OCOP (?:đã )?có thêm \d{1,3} sản phẩm)(?=[,;.]| \()`, usual: '$1 OCOP' },
  // "3. Tỷ lệ hộ nghèo thấp hơn 9%.": a whole item that compares with nothing else sets a bound.
  { pattern: `(?:thấp|nhỏ) hơn${BOUND_OF_ITEM}`, usual: 'dưới' },
  { pattern: `(?:cao|lớn) hơn${BOUND_OF_ITEM}`, usual: 'trên' },
  // "Giáo dục: Tăng thêm 9 trường đạt chuẩn"
  { pattern: String.raw`: [Tt]ăng thêm(?= \d+ (?:trường|xã|huyện|thôn) đạt)`, usual: ': có thêm' },
  // "tính đến 17h ngày 31/12"
  { pattern: String.raw`ến \d\d? ?(?:h|giờ)(?: ?\d\d)?(?: phút)?,? (?=ngày \d)`, usual: 'ến ' },
  // "đạt 95% kế hoạch trở lên"
  { pattern: `% (${PLAN}(?: vốn)?(?: được giao| giao)?|dân số) trở lên`, usual: '% trở lên $1' },
  // "Tỷ lệ bao phủ BHYT đạt 95% so với dân số"
  {
    pattern: String.raw`% so với (?=(?:tổng )?dân số[,;.])(?<=[Tt][ỷỉ] lệ [^;%\n]{3,120}% so với )`,
    usual: '% ',
  },
  // "Số bác sĩ đạt 11/vạn dân"
  {
    pattern: String.raw`(bác s[ĩỹ]|giường bệnh)(:| đạt| là) ([\d,]{1,5})(?:/| trên (?:một |1 )?)(?=(?:vạn|10\.000) dân)`,
    usual: '$1$2 $3 $1/',
  },
  {
    pattern: String.raw`(bác s[ĩỹ]|giường bệnh),? (?:hiện |mới |chỉ )+(?:đạt|ở mức) ([\d,]{1,5})(?:/| trên (?:một |1 )?)(?=(?:vạn|10\.000) dân)`,
    usual: '$1 đạt $2 $1/',
  },
  // "Huyện đã hoàn thành giao quân năm 2026, đạt 100% chỉ tiêu"
  {
    pattern: String.raw`hoàn thành (?:công tác |việc )?(giao|tuyển) quân((?: năm \d{4})?), đạt ([\d,]+% (?:chỉ tiêu|kế hoạch))`,
    usual: '$1 quân$2 đạt $3',
  },
  { pattern: ' sàn/(?<=m[2²] sàn/)', usual: '/' },
  // "từ 900 nghìn đến 1 triệu lượt"
  { pattern: String.raw` nghìn (?<= \d{3} nghìn )(?:đến|-)(?= [\d,]{1,4} triệu)`, usual: '.000 -' },
  // "12 cụm công nghiệp, có tổng diện tích 90 ha"
  {
    pattern: String.raw`, có tổng diện tích(?<=\d (?:khu|cụm) công nghiệp[^\d,;.]{0,30}, có tổng diện tích)`,
    usual: ' với tổng diện tích',
  },
  // "có thêm một huyện đạt chuẩn"
  {
    pattern: 'một(?<=(?:thêm(?: ít nhất)?|xã và) một)(?= (?:huyện|xã|trường) (?:được công nhận )?đạt chuẩn)',
    usual: '1',
  },
  // The years in the title of a set of criteria date no figure.
  {
    pattern: String.raw` giai đoạn (?<=tiêu chí quốc gia về y tế(?: xã)? giai đoạn )(?:đến năm |\d{4} ?- ?)\d{4}`,
    usual: '',
  },
  // "tăng 5% về số DN"
  { pattern: '% về số (?:lượng )?DN', usual: '% về số doanh nghiệp' },
  { pattern: '% về (?:số )?giấy phép', usual: '% về số lượng' },
  // "bằng 110% ước thực hiện năm 2026"
  {
    pattern: String.raw`% (?<=(?:bằng|(?:dự toán|kế hoạch) và) ${NUMBER}% )(?:số )?(?=(?:ước )?thực hiện năm \d)`,
    usual: '% so với ',
  },
  // "bằng 105% dự toán, 112% năm 2026"
  {
    pattern: String.raw`% (?=năm 20\d\d[,;.])(?<=% ${PLAN}(?:,| và) ${NUMBER}% )`,
    usual: '% so với ',
  },
  // "hơn cùng kỳ 2025 tới 2 điểm %", "kém 2025 là 40 tấn": the size of a difference follows its year.
  {
    pattern: String.raw`(20[1-4]\d)(?= (?:(?:là|tới|đến|gần|khoảng|chừng|hơn|trên) )?(?!20\d\d )\d)(?<=(?:hơn|kém|thua|so với|cùng kỳ) \d{4})`,
    usual: 'năm $1',
  },
  // "tăng 12%, hơn 3 điểm % (cùng kỳ tăng 9%)": the bracket names the base.
  { pattern: `%, (?:cao )?hơn (?=${POINTS_ON_LAST_YEAR})`, usual: '%, cao hơn cùng kỳ ' },
  { pattern: `%, thấp hơn (?=${POINTS_ON_LAST_YEAR})`, usual: '%, thấp hơn cùng kỳ ' },
  // "Dịch vụ tạo ra 55% GRDP"
  {
    pattern: String.raw`(?:tạo ra|làm ra|(?:mang|đem) (?:lại|về)|nắm(?: giữ)?)(?= (?:(?:hơn|trên|gần|khoảng|tới) )?[\d,]{1,6}% (?:tổng |GR?DP|giá trị|kim ngạch))`,
    usual: 'chiếm',
  },
  // "Chiếm 45% GRDP, công nghiệp chế biến, chế tạo tăng 14%": the whole and the subject are no list.
  {
    pattern: String.raw`, (?<=(?:Chiếm|Đóng góp)[a-zà-ỹ ]{1,16}[\d,]{1,6}% (?:trong )?(?:tổng |cơ cấu )?GRDP, )(?=\p{Ll})`,
    usual: '; ',
  },
  // "Toàn huyện giảm 2% hộ nghèo"; from 10% on, it is more likely a share of the households.
  {
    pattern: String.raw`giảm (?<=(?:huyện|tỉnh|xã|đã|,) giảm )(?:được )?(\d(?:,\d\d?)?%) (hộ (?:cận )?nghèo)(?=[,;.])`,
    usual: 'tỷ lệ $2 giảm $1',
  },
  // "Đóng góp của TFP vào tăng trưởng đạt 45%" is no growth.
  { pattern: String.raw`(TFP\)? vào tăng trưởng)(?= (?:đạt|ước|khoảng|là|trên|từ) )`, usual: '$1 kinh tế' },
  { pattern: ' thì ngược lại(?=:)', usual: '' },
  // "9/tổng số 12 xã"
  { pattern: String.raw`/(?<=\d/)tổng số (?=\d)`, usual: '/' },
  ...DATES,
  // "đường ô tô đi được 4 mùa" counts no seasons.
  { pattern: '4 mùa(?<=(?:(?:đi|lại) được|cả|suốt|đi lại|thuận (?:lợi|tiện)) 4 mùa)', usual: 'bốn mùa' },
  // "139 hộ nghèo/6.350 hộ"
  { pattern: String.raw` (hộ(?<=\d hộ) (?:cận )?nghèo)/([\d.]+) hộ(?: dân)?(?=[,;.]| \()`, usual: '/$2 $1' },
  // "Nếu như năm 2020 đạt 35 triệu đồng thì nay là 59 triệu đồng" supposes nothing, and states two results.
  { pattern: `([Nn])ếu (?:như )?(?=${THEN}${UP_TO_FIGURE} thì ${NOW})n`, usual: '$1' },
  { pattern: `Nếu (?:như )?(?=${THEN}${UP_TO_FIGURE} thì ${NOW})(?:hồi )?đ(?=ầu năm)`, usual: 'Đ' },
  { pattern: `,? thì (?=${NOW})(?<=[Nn]ếu (?:như )?${THEN}${UP_TO_FIGURE} thì )`, usual: ', ' },
  // "Hai chỉ tiêu chưa đạt [là] trồng rừng (90 ha) và …" opens a list.
  {
    pattern: String.raw` là (?<=hỉ tiêu (?:duy nhất |chủ yếu )?(?:chưa|không) (?:đạt|hoàn thành)(?: kế hoạch)? là )(?!do |vì |bởi )(?=[A-Za-zÀ-ỹ][^\d.;,\n]{0,100}(?:, (?:mới |chỉ |ước )+(?:đạt|được) )?\d)`,
    usual: ', gồm ',
  },
  // "bê-tông", "cà-phê": some newspapers join the syllables of a loanword.
  {
    pattern: '-(?:(?<=[Bb]ê-)(?=tông)|(?<=[Xx]i-)(?=măng)|(?<=[Cc]à-)(?=phê)|(?<=[Cc]ao-)(?=su))',
    usual: ' ',
  },
  // "trong hai năm 2025 và 2026", unless a figure follows for each
  {
    pattern: String.raw` và (?:(?<=[Tt]rong (?:hai|0?2) năm 20\d\d và )(?=20\d\d)|(?<=(?:Hai n|N)ăm 20\d\d và )(?=20\d\d,))(?![^\n;]{0,150}(?:lần lượt|tương ứng))`,
    usual: '-',
  },
  // "cuối 2026": the mark or verb behind it shows that the number counts nothing.
  {
    pattern: String.raw`(20[1-4]\d)(?<=(?:[Tt]rong|[Cc]ả|[Cc]uối|[Hh]ết) \d{4})(?=[,.;](?!\d)| (?:đạt|ước|tăng|giảm|là|dự kiến|toàn) )`,
    usual: 'năm $1',
  },
  ...MARKERS,
];

const COMPILED = NOTATIONS.map(({ pattern, usual }) => ({ pattern: new RegExp(pattern, 'gmu'), usual }));

export function findNotations(text: string): Replacement[] {
  const mayMatch = prefilterOf(text);
  return COMPILED.filter(({ pattern }) => mayMatch(pattern)).flatMap(({ pattern, usual }) =>
    findAll(pattern, text).map((match) => ({
      start: match.index,
      end: match.index + match[0].length,
      text:
        typeof usual === 'function'
          ? usual(match.slice(1))
          : usual.replace(/\$(\d)/g, (_, group: string) => match[Number(group)] ?? ''),
    })),
  );
}
