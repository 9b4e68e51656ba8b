import type { Context } from '../../../store/context.ts';
import { listOwedDisbursements } from '../../disbursements/index.ts';
import type { InboxItem } from '../contract.ts';

/** The monthly disbursement reports that these units owe. */
export const listDisbursementItems = async (
  ctx: Context,
  today: string,
  unitIds: ReadonlySet<string>,
): Promise<InboxItem[]> =>
  (await listOwedDisbursements(ctx.db, today, [...unitIds])).map(({ key, name, lines, dueOn, link }) => ({
    key,
    title: name,
    detail: { vi: `thiếu ${lines} dòng vốn`, en: `capital lines missing: ${lines}` },
    dueOn,
    daysLate: Math.max(0, (Date.parse(today) - Date.parse(dueOn)) / 86_400_000),
    link,
  }));
