import type { Context } from '../../../store/context.ts';
import { listFigures } from '../../document-figures/index.ts';
import { findDocumentByNumber, SEES_ALL } from '../../documents/index.ts';
import { findSavedAs, listCurrentReadings } from '../../readings/index.ts';
import type { Registered } from '../contract.ts';
import { isAnnex, type Reading } from '../rules.ts';

/**
 * The registered document that has the number of a reading under review. One without figures needs no answer, nor does
 * the first annex of a text, or the text of an annex.
 */
export const findRegistered = async (ctx: Context, reading: Reading): Promise<Registered | undefined> => {
  if (reading.status !== 'draft' || reading.documentId) return undefined;
  const { type, symbol, issuer, issuedOn, title } = reading.header;
  const found = await findDocumentByNumber(ctx, {
    ...{ type, symbol, issuedOn, title },
    issuer: issuer?.slice(0, 200) ?? null,
  });
  if (!found) return undefined;
  const figures = await listFigures(ctx.db, SEES_ALL, { documentIds: [found.id], withWithdrawn: true }, 1);
  const document = { documentId: found.id, symbol: found.symbol };
  if (figures.length === 0) return { ...document, fileNames: [] };
  const readings = await listCurrentReadings(ctx.db, found.id);
  if (readings.length > 0 && readings.every((one) => one.isAnnex !== isAnnex(reading)))
    return { ...document, fileNames: [] };
  const fileNames = [...new Set(readings.map(({ fileName }) => fileName))];
  return { ...document, fileNames, savedAs: findSavedAs(reading.decisions) };
};
