import type { SteppedVerb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { previewForm } from '../import/preview.ts';
import { readTables } from '../import/read-tables.ts';
import { getPlanRow, selectValues } from '../queries.ts';

export const previewFinancialForm: SteppedVerb<typeof contract.previewFinancialForm> = async (
  steps,
  input,
) => {
  const { plan, values } = await steps.read(async (ctx) => {
    const row = await getPlanRow(ctx, input.id);
    return { plan: row, values: await selectValues(ctx.db, row.id, row.version) };
  });
  return previewForm(plan, values, await readTables(input.file), input.choices);
};
