import { AFTER_PERCENT, CLAUSE_START, type Synonym } from './synonym.ts';

const AFTER_FIGURE = /\d[^;.\n]{0,50}(?:,| và) $/u;
/** "[7 - 7,5% mà HĐND tỉnh đặt ra]". */
const PLANNED_RANGE = /^ [\d,]+%? ?- ?[\d,]+% (?:mà |do )[^,;.]{3,30} (?:(?:đặt|đề) ra|giao)/u;

const AFTER_SHARE = /(?:bằng|đạt|tương đương) [\d,]+% $/u;

/** "hơn [quý I 12,5%]". */
const PERIOD_AND_CHANGE = /^ (?:quý (?:[iv]+|\d)|tháng \d\d?)(?: là| tới| đến)? [\d,]+%/u;

export const COMPARISONS: Synonym[] = [
  {
    usual: 'cả năm',
    others: 'của cả năm',
    before: /(?:đưa|nâng) (?:mức tăng|con số|kết quả) $/u,
    after: /^ lên /u,
  },
  {
    usual: 'mức',
    others: 'tốc độ( tăng|)',
    before: /(?:hơn|so với) $/u,
    after: /^ [\d,]+% của (?:năm (?:trước|ngoái)|cùng kỳ)/u,
  },
  {
    usual: 'tăng thêm',
    others: 'có thêm',
    before: /(?:thu nhập|grdp) bình quân[^,;.\d]{0,30} $/u,
    after: /^ (?:hơn |gần |khoảng )?[\d,]+ triệu/u,
  },
  {
    usual: 'so với',
    others: 'số (thực hiện|quyết toán)( của|)|con số của|kết quả( thực hiện|)( của|)',
    before: AFTER_SHARE,
    after: /^ (?:năm (?:trước|ngoái|\d{4})|cùng kỳ)/u,
  },
  // "[Nếu so với] năm 2020, kiều hối tăng 40%": only a comparison that opens its sentence is the base of what follows
  {
    usual: 'so với',
    others:
      '(còn|nhưng|song|đem|tính|xét) (so|so sánh) với|(còn |nhưng |song |)(nếu|khi) (chỉ |đem |tính |xét |)(so|so sánh) với|(nếu |khi |)đặt cạnh',
    before: /(?:^|\n|\. |(?:tuy nhiên|tuy vậy|dù vậy|đặc biệt|đáng chú ý), )$/u,
    after: /^ (?:[^.;%]|\.\S){3,60}?(?:,| thì) /u,
  },
  {
    usual: 'so với cả năm',
    others: 'cả năm',
    before: /bằng [\d,]+% $/u,
    after: /^ (?:\d{4}|ngoái|trước)/u,
  },
  {
    usual: 'kế hoạch',
    others: 'nhiệm vụ',
    before: AFTER_SHARE,
    after: /^ (?:(?:cả )?năm(?! \d)|thu|chi)[,;. ]/u,
  },
  {
    usual: 'vượt mục tiêu',
    others: '(cao|nhỉnh) hơn (mức|cận trên của khoảng)',
    before: AFTER_FIGURE,
    after: PLANNED_RANGE,
  },
  {
    usual: 'so với',
    others: '(số thu|số đã thu|doanh thu|sản lượng|kim ngạch|lượng khách)( của|)',
    before: AFTER_SHARE,
    after: /^ (?:năm (?:trước|ngoái)|cùng kỳ)/u,
  },
  {
    usual: 'năm trước',
    others: '(một|1) năm (về |)trước( đó|)',
    before: /so với [\d.,]+[^\d,;.]{1,20} của $/u,
  },
  { usual: 'bằng', others: 'vừa đủ', before: /, $/, after: /^ 100%/ },
  { usual: 'cao hơn mức', others: '(nhỉnh|trội) hơn mức', before: AFTER_FIGURE, after: /^ \d/ },
  { usual: 'cao hơn', others: 'hơn', before: AFTER_FIGURE, after: PERIOD_AND_CHANGE },
  { usual: 'thấp hơn', others: 'kém', before: AFTER_FIGURE, after: PERIOD_AND_CHANGE },
  { usual: 'thấp hơn mức', others: 'kém( hơn|) mức', before: AFTER_FIGURE, after: /^ \d/ },
  {
    usual: 'kế hoạch',
    others: 'mức (đề|đặt) ra',
    before: /được (?:hơn |trên |gần )?[\d,]+% $/u,
    after: /^[.,;]/,
  },
  {
    usual: 'tăng',
    others: 'thêm được',
    before: /(?:dịch vụ|nghiệp|xây dựng|th[uủ][yỷ] sản) (?:chỉ )?$/u,
    after: /^ \d\d?(?:,\d+)?%/,
  },
  ...['hai', 'ba', 'bốn'].map((count, i) => ({
    usual: `bình quân ${i + 2} năm`,
    others: `bình quân ${count} năm`,
    before: /(?:hơn|với) (?:mức )?$/u,
    after: /^ \d{4} ?-/,
  })),
  { usual: 'với tốc độ tăng', others: 'với tốc độ', before: AFTER_FIGURE, after: /^ [\d,]+ ?%[.,;]/ },
  { usual: 'so với năm trước', others: 'so năm (trước|ngoái)', before: CLAUSE_START, after: /^,/ },
  { usual: 'cùng kỳ', others: 'số thu (của |)năm (trước|ngoái)', before: AFTER_PERCENT, after: /^[.,;]/ },
  {
    usual: 'so với',
    others: '(số thu|doanh thu|sản lượng|kim ngạch|lượng khách)( của|)',
    before: /% (?:dự toán|kế hoạch)[^,;.\d]{0,30} và [\d,]+% $/u,
    after: /^ năm (?:\d{4}|trước|ngoái)[.,;]/u,
  },
  { usual: 'so với', others: 'so với thời điểm', after: /^ cuối năm \d{4}/u },
  { usual: 'giảm', others: 'hụt', after: /^ [\d.,]+ [^\d,;.]{1,15}, (?:chỉ )?còn \d/u },
  { usual: 'nhiều hơn', others: 'đông hơn', before: /, $/, after: /^ (?:năm|cùng kỳ|kế hoạch)/u },
  ...['hơn', 'gần'].map((hedge) => ({
    usual: `gấp ${hedge} 2 lần`,
    others: `gấp ${hedge} (hai lần|đôi)`,
    before: AFTER_FIGURE,
    after: /^ (?:so|năm|cùng)/u,
  })),
];
