import type { InputOf } from '../../../kernel/endpoint.ts';
import { slugOf } from '../../../kernel/folding.ts';
import { invalidField, ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { officialFor } from '../../announcements/index.ts';
import {
  attachFile,
  contentTypeOf,
  createDocument,
  DocumentFields,
  keepFile,
  readFileForRegister,
} from '../../documents/index.ts';
import type { SteppedVerb, Verb } from '../../slice.ts';
import { paperWriter } from '../../templates/index.ts';
import { type contract, type FinancialPlan, lastYearOf, namePlan } from '../contract.ts';
import { composeReport, summaryOf } from '../report/document.ts';
import { writePlanWorkbook } from '../workbook.ts';
import { getFinancialPlan } from './plans.ts';
import { recordEvent } from './record-event.ts';

const baseNameOf = (plan: FinancialPlan): string => `${slugOf(namePlan(plan).vi)}-ban-${plan.shownVersion}`;

export const downloadFinancialWorkbook: Verb<typeof contract.downloadFinancialWorkbook> = async (
  ctx,
  input,
) => {
  const plan = await getFinancialPlan(ctx, input);
  return {
    fileName: `${baseNameOf(plan)}.xlsx`,
    contentType: contentTypeOf('xlsx'),
    bytes: new Uint8Array(),
    render: () => writePlanWorkbook(plan),
  };
};

const prepareReport = async (
  ctx: Context,
  input: InputOf<typeof contract.downloadFinancialReport>,
  issue: { number?: string | null; date?: string } = {},
) => {
  const plan = await getFinancialPlan(ctx, input);
  if (plan.values.length === 0)
    throw ruleBroken('no_figures', {
      vi: 'Kế hoạch chưa có số liệu để báo cáo; hãy nhập số liệu trước',
      en: 'The plan has no figures to report on; enter them first',
    });
  const { afterYear } = input;
  const [from, to] = [plan.firstYear - 1, lastYearOf(plan)];
  if (afterYear !== undefined && (afterYear < from || afterYear > to))
    throw invalidField('afterYear', 'outside_plan', {
      vi: `Hãy chọn một năm từ ${from} đến ${to}`,
      en: `Choose a year from ${from} to ${to}`,
    });
  const official = { ...(await officialFor(ctx, summaryOf(plan))), ...issue };
  const write = await paperWriter(ctx, official.profile);
  return {
    plan,
    fileName: `bao-cao-${baseNameOf(plan)}.docx`,
    render: () => write(composeReport(plan, official, afterYear)),
  };
};

export const downloadFinancialReport: Verb<typeof contract.downloadFinancialReport> = async (ctx, input) => {
  const { fileName, render } = await prepareReport(ctx, input);
  return { fileName, contentType: contentTypeOf('docx'), bytes: new Uint8Array(), render };
};

export const fileFinancialReport: SteppedVerb<typeof contract.fileFinancialReport> = async (steps, input) => {
  const { symbol, issuedOn } = input;
  const { plan, fileName, render } = await steps.read((ctx) =>
    prepareReport(ctx, input, { number: symbol, date: issuedOn }),
  );
  const upload = { fileName, bytes: await render() };
  const read = await readFileForRegister(upload);
  return steps.write(async (ctx) => {
    const document = await createDocument(
      ctx,
      DocumentFields.parse({
        type: 'bao_cao',
        title: `Báo cáo ${summaryOf(plan)}`,
        symbol,
        issuedOn,
        issuer: ctx.body.name,
        confidentiality: plan.isDraft ? 'restricted' : 'internal',
        note: `Số liệu theo bản ${plan.shownVersion} của kế hoạch`,
      }),
    );
    await attachFile(ctx, document.id, { id: await keepFile(ctx, upload, read), fileName, ...read });
    recordEvent(ctx, plan, 'financial_plans.file_report', { version: plan.shownVersion });
    return { documentId: document.id };
  });
};
