// The stamps that offices put on a document: its digital signatures, and the record of its arrival. They have a date, a
// number and an office that are not the document's.
import { isRunningText } from './running-text.ts';
import type { Replacement } from './spans.ts';

const SIGNED = 'Ký bởi:|Người ký:|Ký số bởi|Được ký bởi|Digitally signed by|SAO Y[;,]';
const OF_SIGNATURE = '(?:Email|Cơ quan|Chức vụ|Đơn vị|DN|Lý do|Reason|Location):';
const SIGNED_AT = String.raw`(?:\d\d?[./-]\d\d?[./-]\d{4}|\d{4}[./-]\d\d[./-]\d\d),? \d\d?:\d\d`;
const REST = String.raw`[^\n\t]{0,160}`;
/** The name of the signer can wrap. Without its time, "Người ký:" is a field of a form. */
const SIGNATURE = String.raw`(?:${SIGNED})(?:${REST}\n){0,5}?${REST}?${SIGNED_AT}[^\n\t]{0,20}`;
const FIELDS = String.raw`(?:\n${OF_SIGNATURE}${REST}){0,3}`;
const OF_ARRIVAL = String.raw`(?:Số(?: đến)?|Ngày(?: đến)?|Chuyển|Lưu hồ sơ(?: số)?|Số và ký hiệu HS)[:.][A-Za-zÀ-ỹ\d ./:,-]{0,40}$`;
/** The name of the receiving office stands above it. A document's own number has letters after its digits. */
const ARRIVAL = String.raw`(?:VĂN PHÒNG [\p{Lu} ]{1,60}\n)?(?:CÔNG VĂN |VĂN BẢN )?ĐẾN(?:\s(?!Số:? ?\d+ ?[/-][A-Za-zÀ-ỹ])${OF_ARRIVAL}){2,4}`;
const STAMP = new RegExp(String.raw`^ {0,80}(?:(${SIGNATURE})(${FIELDS})|${ARRIVAL})\n?`, 'gmu');
const MAY_HAVE_STAMP = /ý (?:số )?bởi|Người ký|signed by|SAO Y|ĐẾN\s(?:Số|Ngày)/u;

const FIELD = new RegExp(`^${OF_SIGNATURE}`, 'u');
const REASON_WITH_NUMBER = /^Lý do:.*\d/u;

/** A field can be a sentence: "Lý do: Tôi đã duyệt văn bản này." */
const isText = (line: string): boolean =>
  (!FIELD.test(line) || REASON_WITH_NUMBER.test(line)) && isRunningText(line);

/** In the order of the text. */
export function findStamps(text: string): Replacement[] {
  if (!MAY_HAVE_STAMP.test(text)) return [];
  const stamps: Replacement[] = [];
  STAMP.lastIndex = 0;
  for (let match = STAMP.exec(text); match !== null; match = STAMP.exec(text)) {
    const { index: start, 0: stamp, 1: signature = '', 2: fields = '' } = match;
    if (signature.split('\n').some(isText)) {
      // The time is not this signer's, but can be that of a signature in between.
      STAMP.lastIndex = start + 1;
      continue;
    }
    const kept = fields.split('\n').find(isText);
    stamps.push({ start, end: start + (kept ? stamp.indexOf(kept) : stamp.length), text: '' });
  }
  return stamps;
}
