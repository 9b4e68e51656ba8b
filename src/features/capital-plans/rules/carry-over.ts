// Unpaid capital is carried into the next year, once and in named cases, or cancelled.
import { decimal } from '../../../kernel/decimal.ts';
import { formatDay } from '../../../kernel/format.ts';
import type { FieldError, Words } from '../../../kernel/problem.ts';
import { BUDGET_OF, type CarryOverInput } from '../contract.ts';
import { inBillions } from './amount-words.ts';
import { lastDayOfCarryOver } from './law.ts';
import { plannedOf, type StoredLine } from './lines.ts';

const error = (field: string, code: string, message: Words): FieldError => ({ field, code, message });

export const findDayError = (year: number, decidedOn: string, payableUntil: string): FieldError | null => {
  const last = lastDayOfCarryOver(year);
  if (payableUntil > last || payableUntil < `${year + 1}-02-01`)
    return error('payableUntil', 'carry_over_past_end', {
      vi: `Hạn giải ngân vốn kéo dài của năm ${year} phải sau 31/01/${year + 1} và không quá ${formatDay(last)}`,
      en: `Capital of ${year} is carried over to a day after 31 January ${year + 1}, and to ${formatDay(last, 'en')} at most`,
    });
  if (decidedOn < `${year}-01-01`)
    return error('decidedOn', 'before_plan', {
      vi: `Văn bản không thể ra trước năm kế hoạch ${year}`,
      en: `The document cannot be dated before the plan's year, ${year}`,
    });
  if (decidedOn > payableUntil)
    return error('decidedOn', 'carry_over_past_end', {
      vi: `Văn bản ra sau hạn kéo dài ${formatDay(payableUntil)}; số vốn này chỉ còn có thể hủy`,
      en: `The document is dated after the end of the carry-over, ${formatDay(payableUntil, 'en')}; the capital can only be cancelled`,
    });
  return null;
};

/** `field` is relative to the entry. */
export const findEntryError = (line: StoredLine, entry: CarryOverInput): FieldError | null => {
  const unpaid = decimal(plannedOf(line)).minus(line.paid);
  if (decimal(entry.carried).plus(entry.cancelled).gt(unpaid))
    return error('carried', 'above_unpaid', {
      vi: `Số kéo dài và số hủy cộng lại lớn hơn ${inBillions(unpaid).vi} chưa giải ngân`,
      en: `Carried and cancelled capital together exceed the unpaid ${inBillions(unpaid).en}`,
    });
  if (decimal(entry.carried).isZero()) return null;
  if (line.kind === 'carried_over')
    return error('carried', 'carry_over_past_end', {
      vi: 'Vốn đã kéo dài một lần không được kéo dài tiếp; số chưa giải ngân bị hủy',
      en: 'Capital is carried over once; what is unpaid after that is cancelled',
    });
  if (line.kind === 'other' || !BUDGET_OF[line.source])
    return error('carried', 'wrong_kind', {
      vi: 'Chỉ vốn ngân sách của kế hoạch năm mới làm thủ tục kéo dài',
      en: "Only the year's own budget capital is carried over",
    });
  if (!entry.case)
    return error('case', 'case_required', {
      vi: 'Hãy chọn trường hợp được kéo dài',
      en: 'Choose the case that allows the carry-over',
    });
  return null;
};
