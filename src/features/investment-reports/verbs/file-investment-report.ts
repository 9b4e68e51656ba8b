import { localDay } from '../../../kernel/format.ts';
import { invalidField } from '../../../kernel/problem.ts';
import { linkPaper } from '../../conferences/index.ts';
import {
  addDocumentFile,
  createDocument,
  DocumentFields,
  readFileForRegister,
  refuseSecretWords,
} from '../../documents/index.ts';
import type { SteppedVerb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { readReportData } from '../queries/report-data.ts';
import { prepareWordFile, prepareWorkbook, titleOf } from '../report-files.ts';
import { composeReport } from '../text/report.ts';

/** The files are written and parsed between the two transactions; the second stores everything or nothing. */
export const fileInvestmentReport: SteppedVerb<typeof contract.fileInvestmentReport> = async (
  steps,
  input,
) => {
  const { conferenceId, agendaItemId, symbol } = input;
  if (agendaItemId && !conferenceId)
    throw invalidField('conferenceId', 'required', {
      vi: 'Hãy chọn hội nghị có nội dung này',
      en: 'Choose the conference of this agenda item',
    });
  refuseSecretWords([input.assessment, input.measures]);
  const { title, pending } = await steps.read(async (ctx) => {
    const data = await readReportData(ctx, input);
    return {
      title: titleOf(composeReport(data)),
      pending: [await prepareWordFile(ctx, data, input), await prepareWorkbook(ctx, data)],
    };
  });
  const files = await Promise.all(
    pending.map(async ({ fileName, render }) => {
      const file = { fileName, bytes: await render() };
      return { file, read: await readFileForRegister(file) };
    }),
  );
  return steps.write(async (ctx) => {
    const fields = { type: 'bao_cao', title, symbol, issuer: ctx.body.name, issuedOn: localDay(ctx.now) };
    const { id: documentId } = await createDocument(ctx, DocumentFields.parse(fields));
    for (const one of files) await addDocumentFile(ctx, { id: documentId, ...one });
    if (!conferenceId) return { documentId, paperId: null };
    const paper = await linkPaper(ctx, {
      id: conferenceId,
      agendaItemId,
      title,
      documentId,
      confidentiality: 'internal',
    });
    return { documentId, paperId: paper.id };
  });
};
