import type { InputOf } from '../../../kernel/endpoint.ts';
import { Problem } from '../../../kernel/problem.ts';
import type { PreparationsOf, Verb } from '../../slice.ts';
import { countChanges, listChanges } from '../check/changes.ts';
import { checkTable } from '../check/check-table.ts';
import { toPreview } from '../check/preview.ts';
import type { contract } from '../contract.ts';
import { type OpenFile, openFile } from '../read/open-file.ts';
import { lockImports, saveChanges } from './save-changes.ts';

type Opened<Name extends keyof typeof contract> = InputOf<(typeof contract)[Name]> & { opened?: OpenFile };

export const prepareSheets: PreparationsOf<typeof contract> = {
  previewCapitalSheet: async (input) => ({ ...input, opened: await openFile(input.file) }),
  importCapitalSheet: async (input) => ({ ...input, opened: await openFile(input.file) }),
};

export const previewCapitalSheet: Verb<typeof contract.previewCapitalSheet> = async (
  ctx,
  input: Opened<'previewCapitalSheet'>,
) => {
  const file = input.opened ?? (await openFile(input.file));
  return toPreview(file, await checkTable(ctx, file, input.choices), input);
};

export const importCapitalSheet: Verb<typeof contract.importCapitalSheet> = async (
  ctx,
  input: Opened<'importCapitalSheet'>,
) => {
  const file = input.opened ?? (await openFile(input.file));
  await lockImports(ctx);
  const checked = await checkTable(ctx, file, input.choices);
  const { counts, digest } = toPreview(file, checked, { page: 1, show: 'open' });
  if (input.digest && input.digest !== digest)
    throw new Problem('conflict', 'changed_since_preview', {
      vi: 'Số liệu đã đổi sau khi bạn xem trước, nên chưa ghi gì. Hãy xem lại bảng rồi ghi lần nữa',
      en: 'The stored figures changed after your preview, so nothing was saved. Look at the table and save again',
    });
  const changes = listChanges(checked);
  const fileName = input.file.fileName.slice(0, 200);
  await saveChanges(ctx, checked, changes, input.reason ?? `Nhập từ tệp ${fileName}`);
  await checked.remember();
  if (changes.length > 0)
    ctx.record({
      verb: 'capital_sheets.import',
      objectType: 'capital_sheet',
      objectId: ctx.body.id,
      data: { file: fileName, sheet: checked.table.sheet, rows: counts.toSave, ...countChanges(changes) },
    });
  return { ...counts, year: checked.stored.yearly?.head.firstYear ?? null };
};
