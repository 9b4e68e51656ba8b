import { writeWorkbook } from '../../../formats/write/index.ts';
import { contentTypeOf } from '../../documents/index.ts';
import type { Verb } from '../../slice.ts';
import type { contract, SheetForm } from '../contract.ts';
import { buildDisbursementSheet } from '../export/disbursement-sheet.ts';
import { buildAdjustmentSheet, buildAllocationSheet, buildMediumTermSheet } from '../export/plan-sheets.ts';
import { buildTemplateSheet } from '../export/template-sheet.ts';

const FORMS: Record<SheetForm, { fileName: string; build: typeof buildDisbursementSheet }> = {
  disbursement: { fileName: 'giai-ngan', build: buildDisbursementSheet },
  allocation: { fileName: 'phan-bo-von', build: buildAllocationSheet },
  adjustment: { fileName: 'dieu-chinh-von', build: buildAdjustmentSheet },
  medium_term: { fileName: 'ke-hoach-trung-han', build: buildMediumTermSheet },
  template: { fileName: 'mau-ke-hoach-von', build: async (_, { year }) => buildTemplateSheet(year) },
};

export const exportCapitalSheet: Verb<typeof contract.exportCapitalSheet> = async (
  ctx,
  { form, year, month },
) => {
  const { fileName, build } = FORMS[form];
  const sheet = await build(ctx, { year, month });
  return {
    fileName: `${fileName}-${year}${form === 'disbursement' && month ? `-thang-${month}` : ''}.xlsx`,
    contentType: contentTypeOf('xlsx'),
    bytes: new Uint8Array(),
    render: () => writeWorkbook([sheet]),
  };
};
