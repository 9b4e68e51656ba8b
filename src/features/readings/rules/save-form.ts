// The form for saving a reading: prefilled from the document's metadata, sent as the input of commitReading.
import type { z } from 'zod';
import type { DocumentType } from '../../../kernel/document-types.ts';
import type { InputOf } from '../../../kernel/endpoint.ts';
import type { Vintage } from '../../../kernel/figures.ts';
import type { contract, ReadingHeader, SavedAs } from '../contract.ts';

export type SaveForm = {
  isRegistered: boolean;
  documentId: string | null;
  /** Null: not answered, or the registered document has no figures. */
  savedAs: SavedAs | null;
  type: DocumentType;
  symbol: string;
  issuedOn: string;
  title: string;
  issuer: string;
  confidentiality: 'public' | 'internal' | 'restricted';
  period: string;
  vintage: Vintage;
  makesResolution: boolean;
  resolutionTitle: string;
  theme: string;
  resolutionPeriod: string;
  /** Null: not answered, which saves a draft. */
  isAdopted: boolean | null;
  adoptedOn: string;
};

type Read = { header: z.output<typeof ReadingHeader>; documentId: string | null };
type Hints = {
  /** The period of the targets in the document. */
  targetPeriod: string | null;
  /** Used where the document names no period and no date. */
  thisYear: string;
};

export const firstSaveForm = ({ header, documentId }: Read, { targetPeriod, thisYear }: Hints): SaveForm => {
  const period = header.period ?? header.issuedOn?.slice(0, 4) ?? thisYear;
  return {
    isRegistered: documentId !== null,
    documentId,
    savedAs: null,
    type: header.type,
    symbol: header.symbol ?? '',
    issuedOn: header.issuedOn ?? '',
    title: header.title,
    issuer: header.issuer?.slice(0, 200) ?? '',
    confidentiality: 'internal',
    period,
    vintage: 'provisional',
    makesResolution: header.type === 'nghi_quyet' ? !header.adjustsTargets : header.setsTargets,
    resolutionTitle: header.title.slice(0, 500),
    theme: header.theme ?? '',
    resolutionPeriod: header.targetPeriod ?? targetPeriod ?? period,
    isAdopted: null,
    adoptedOn: '',
  };
};

export const toCommit = (
  id: string,
  expectedRevision: number,
  form: SaveForm,
): InputOf<typeof contract.commitReading> => ({
  id,
  expectedRevision,
  period: form.period,
  vintage: form.vintage,
  ...(form.isRegistered
    ? { documentId: form.documentId, ...(form.savedAs && { savedAs: form.savedAs }) }
    : {
        document: {
          type: form.type,
          symbol: form.symbol.trim() || null,
          issuedOn: form.issuedOn || null,
          title: form.title,
          issuer: form.issuer.trim() || null,
          issuerSymbol: null,
          confidentiality: form.confidentiality,
        },
      }),
  ...(form.makesResolution && {
    resolution: {
      title: form.resolutionTitle,
      theme: form.theme.trim() || null,
      period: form.resolutionPeriod,
      ...(form.isAdopted && { adoptedOn: form.adoptedOn }),
    },
  }),
});
