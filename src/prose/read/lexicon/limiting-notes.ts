// Signs that a note limits its figure in a way that no rule reads: "(kết quả khảo sát tại 3 xã điểm)", "Số 10 tháng". Notes
// are too varied to be understood, but a reviewer can be asked.

const anyWords = (...phrases: string[]): RegExp =>
  new RegExp(`(?<![A-Za-zÀ-ỹ])(?:${phrases.join('|')})(?![A-Za-zÀ-ỹ])`, 'iu');

/** A comparison, a rating, a cause or a breakdown. */
const COMMENT = anyWords(
  '^(?:cao|thấp|tăng|giảm|đạt|vượt|xếp|đứng|so|bằng|gấp|chiếm|do|nhờ|dù|vì|(?:không|chưa) đạt|hoàn thành|trong đó|được|đã|phấn đấu|dự kiến)',
  '^(?:theo )?(?:kế hoạch|chỉ tiêu (?!này)|mục tiêu|dự toán|nghị quyết|NQ|KH|giá|cùng kỳ)',
  '^ước (?:thực hiện )?cả năm|^(?:bao )?gồm|^kể cả|tất cả|dẫn đầu|sẽ|phải',
);
/** A note with an amount or a rate states a figure of its own. */
const HAS_FIGURE = /\d ?(?:%|t[ỷỉ]|triệu|nghìn|tấn|ha|km|người|hộ|lượt|điểm)|\d[.,]\d/u;

const PART = anyWords(
  '(?:chỉ|mới) (?:tính|gồm|bao gồm|khảo sát|đánh giá|phản ánh|thống kê|tổng hợp|áp dụng|có số liệu|là)',
  'chưa (?:có (?:số liệu|kết quả)|gồm|bao gồm|tính|kể|(?:gửi )?báo cáo|đưa vào|công bố|cập nhật|tổng hợp)|không (?:tính|kể|gồm|bao gồm)',
  'riêng|tạm lấy|áp dụng (?:cho|đối với)|(?:khảo sát|điều tra) (?:mẫu|tại(?! (\\d+)/\\1 ))|tổng hợp từ (?!(?<all>\\d+)/\\k<all> )\\d+|đợt \\d|(?:địa giới|chuẩn|tiêu chí) cũ|gộp cả|trước sáp nhập',
  '^(?:phần(?! còn lại| lớn)|(?:số(?: liệu)? )?của|(?:\\S+ \\S+ )?thuộc(?! nhóm| top| tốp)|khối|loại hình|có (?:bằng cấp|văn bằng|chứng chỉ)|(?:nguồn )?vốn|tại|xét trong)',
);
const COUNTED = '(?:số|kỳ|kết quả|thống kê|tổng|gộp|bình quân|theo)';
const TIME = anyWords(
  `${COUNTED}.* (?:(?<!12 )tháng(?! 12)|quý|(?:nửa(?: đầu)?|giữa) năm|năm (?:ngoái|trước)|(?:[2-9]|hai|ba|bốn) năm)`,
  '(?:cộng dồn|l(?:ũy|uỹ) kế) từ (?!đầu năm|0?1/)\\S+|(?:cả|từ đầu) (?:nhiệm kỳ|giai đoạn)|^(?:BQ|trong) (?:[2-9]|hai|ba|bốn) năm|học kỳ (?:I|1)|thời điểm đầu năm|^Q[I1]+ ?- ?Q[I2-3]+|điều tra (?:ngày )?0?1/[1-9]',
);
const DATED = new RegExp(
  `^(?:${COUNTED}|tạm)(?!.*(?:chuẩn|giai đoạn|giá |định|quyết(?! toán)|thông tư|kế hoạch|đề án)).* năm (\\d{4})`,
  'iu',
);
const WIDER = anyWords('(?:số|số liệu|mức|bình quân)(?: chung)?(?: của)? (?:(?:toàn|cả) (?:quốc|nước|tỉnh))');

/** `year`: that of the figure. */
export const mayLimit = (note: string, year: number): boolean =>
  !COMMENT.test(note) &&
  !HAS_FIGURE.test(note) &&
  (PART.test(note) || TIME.test(note) || WIDER.test(note) || Number(DATED.exec(note)?.[1] ?? year) < year);
