import { localDay } from '../../../kernel/format.ts';
import { invalidField } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { getDocumentRef, readerOf, refuseSecretWords, SEES_ALL } from '../../documents/index.ts';
import type { DecisionInput } from '../contract.ts';

/** The text given for a change has no secret marks, and the caller may see its document. */
export const checkGrounds = async (
  ctx: Context,
  text: string | null | undefined,
  documentId?: string | null,
): Promise<void> => {
  refuseSecretWords([text]);
  if (documentId) await getDocumentRef(ctx.db, ctx.actor ? readerOf(ctx) : SEES_ALL, documentId);
};

/** Returns the columns in which every table of decisions stores them. */
export const checkDecision = async (ctx: Context, decision: DecisionInput, text: string | null) => {
  const { decidedOn, documentId = null, documentNumber } = decision;
  if (decidedOn > localDay(ctx.now))
    throw invalidField('decidedOn', 'future', {
      vi: 'Ngày này chưa đến; chỉ ghi nhận văn bản đã ban hành',
      en: 'This day is in the future; record a document once it is issued',
    });
  if (!documentId && !documentNumber)
    throw invalidField('documentNumber', 'document_required', {
      vi: 'Hãy chọn văn bản trong sổ hoặc ghi số, ký hiệu của văn bản',
      en: 'Choose a document of the register, or give its number',
    });
  refuseSecretWords([documentNumber]);
  await checkGrounds(ctx, text, documentId);
  return { decided_on: decidedOn, document_id: documentId, document_number: documentNumber };
};
