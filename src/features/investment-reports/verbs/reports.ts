import { contentTypeOf } from '../../documents/index.ts';
import type { Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { readReportData } from '../queries/report-data.ts';
import { listParts, prepareWordFile, prepareWorkbook, titleOf } from '../report-files.ts';
import { composeReport } from '../text/report.ts';
import { listWarnings } from '../text/troubles.ts';

export const previewInvestmentReport: Verb<typeof contract.previewInvestmentReport> = async (ctx, choice) => {
  const data = await readReportData(ctx, choice);
  const report = composeReport(data);
  return {
    title: titleOf(report),
    parts: listParts(report.blocks),
    annexes: report.annexes.map(({ title }) => title),
    warnings: listWarnings(data),
  };
};

export const downloadInvestmentReport: Verb<typeof contract.downloadInvestmentReport> = async (
  ctx,
  draft,
) => ({
  ...(await prepareWordFile(ctx, await readReportData(ctx, draft), draft)),
  contentType: contentTypeOf('docx'),
  bytes: new Uint8Array(),
});

export const downloadInvestmentTables: Verb<typeof contract.downloadInvestmentTables> = async (
  ctx,
  choice,
) => ({
  ...(await prepareWorkbook(ctx, await readReportData(ctx, choice))),
  contentType: contentTypeOf('xlsx'),
  bytes: new Uint8Array(),
});
