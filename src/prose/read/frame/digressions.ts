// A sentence can give the measure before it for another time. The paragraph then goes on with its own period.
import type { Draft } from '../site.ts';
import { endYear, inherited, isWithin, type Scopes } from './frame-scopes.ts';

const SINGLES_OUT = /^(?:Chỉ |Tính )?(?:tính )?riêng |^Trong đó,? (?:riêng )?(?:tháng|quý) /iu;
const REFERS_BACK =
  /con số này|, số (?:thu|chi) (?:đã )?(?:là|đạt) |\d{4}, (?:tỉnh|huyện|thành phố) (?:chỉ )?tăng \d/iu;

/** "GRDP tăng 14%. Riêng quý IV tăng 20%.", "GRDP tăng 9%. Trước đó, năm 2025 tăng 6%." */
export function isDigression(
  words: string,
  [first]: readonly Draft[],
  period: string | null,
  scopes: Scopes,
): boolean {
  if (first === undefined || !(first.inheritedName || REFERS_BACK.test(words))) return false;
  const around = inherited(scopes, 'period');
  const isRecalled = endYear(period) < endYear(around) && inherited(scopes, 'mode') !== 'target';
  return isRecalled || (SINGLES_OUT.test(words) && isWithin(period, around));
}
