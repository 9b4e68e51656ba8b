import type { EditsOf } from '../slice.ts';
import { type contract, TEXT_NAMES } from './contract.ts';
import { getPlanRow } from './queries.ts';

export const edits: EditsOf<typeof contract> = {
  updateFinancialPlan: {
    read: (ctx, { id }) => getPlanRow(ctx, id),
    labels: { ...TEXT_NAMES, isDraft: { vi: 'Dự thảo', en: 'Draft' } },
  },
};
