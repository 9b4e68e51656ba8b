import type { EditsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { findStatement } from './queries/statements.ts';
import { getYearPlan } from './queries/year.ts';
import { getDisbursementSchedule } from './verbs/schedule.ts';

export const edits: EditsOf<typeof contract> = {
  setDisbursementSchedule: {
    read: (ctx, { year }) => getDisbursementSchedule(ctx, { year }),
    labels: {
      curve: { vi: 'Tiến độ dự kiến', en: 'Expected curve' },
      dueDay: { vi: 'Hạn báo cáo', en: 'Due day' },
    },
  },
  saveDisbursementStatement: {
    read: async (ctx, { year, month }) => findStatement(ctx.db, (await getYearPlan(ctx.db, year)).id, month),
    labels: {
      issuer: { vi: 'Cơ quan cung cấp', en: 'Stated by' },
      totals: { vi: 'Số đối chiếu', en: 'Control totals' },
    },
  },
};
