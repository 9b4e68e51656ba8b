// The stamps that offices put on a document: its digital signatures, and the record of its arrival. They have a date, a
// number and an office that are not the document's.
import type { Replacement } from './spans.ts';

const SIGNED = 'Ký bởi:|Người ký:|Ký số bởi|Được ký bởi|Digitally signed by|SAO Y[;,]';
const OF_SIGNATURE = '(?:Email|Cơ quan|Chức vụ|Đơn vị|DN|Lý do|Reason|Location):';
const SIGNED_AT = String.raw`(?:\d\d?[./-]\d\d?[./-]\d{4}|\d{4}[./-]\d\d[./-]\d\d),? \d\d?:\d\d`;
const REST = String.raw`[^\n\t]{0,160}`;
/** The name of the signer can wrap. Without its time, "Người ký:" is a field of a form. */
const SIGNATURE = String.raw`(?:${SIGNED})(?:${REST}\n){0,5}?${REST}?${SIGNED_AT}[^\n\t]{0,20}(?:\n${OF_SIGNATURE}${REST}){0,3}`;
const OF_ARRIVAL = String.raw`(?:Số(?: đến)?|Ngày(?: đến)?|Chuyển|Lưu hồ sơ(?: số)?|Số và ký hiệu HS)[:.][A-Za-zÀ-ỹ\d ./:,-]{0,40}$`;
/** The name of the receiving office stands above it. A document's own number has letters after its digits. */
const ARRIVAL = String.raw`(?:VĂN PHÒNG [\p{Lu} ]{1,60}\n)?(?:CÔNG VĂN |VĂN BẢN )?ĐẾN(?:\s(?!Số:? ?\d+ ?[/-][A-Za-zÀ-ỹ])${OF_ARRIVAL}){2,4}`;
const STAMP = new RegExp(String.raw`^ {0,80}(?:${SIGNATURE}|${ARRIVAL})\n?`, 'gmu');
const MAY_HAVE_STAMP = /ý (?:số )?bởi|Người ký|signed by|SAO Y|ĐẾN\s(?:Số|Ngày)/u;

/** In the order of the text. */
export const findStamps = (text: string): Replacement[] =>
  MAY_HAVE_STAMP.test(text)
    ? [...text.matchAll(STAMP)].map(({ index, 0: stamp }) => ({
        start: index,
        end: index + stamp.length,
        text: '',
      }))
    : [];
