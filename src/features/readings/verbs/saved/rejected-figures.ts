// Finds the saved figures that were rejected for a result which is no longer in use for its indicator, place and period.
import { decimal } from '../../../../kernel/decimal.ts';
import { isResultKind } from '../../../../kernel/measure-kinds.ts';
import type { Context } from '../../../../store/context.ts';
import { type DocumentFigure, listFigures } from '../../../document-figures/index.ts';
import { SEES_ALL } from '../../../documents/index.ts';
import { getRootUnit } from '../../../indicators/index.ts';
import type { Winner } from '../../contract.ts';
import { listReplaced } from '../../queries/replacements.ts';
import { openSavedDocument } from './saved-document.ts';

/** One that a user has withdrawn since has a later time. */
const isRejected = ({ withdrawnAt, savedAt }: DocumentFigure): boolean => withdrawnAt === savedAt;

const isInCell = ({ subjectId, period }: DocumentFigure, winner: Winner): boolean =>
  subjectId === winner.indicatorId && period === winner.period;

const hasValue = ({ value }: DocumentFigure, winner: Winner): boolean =>
  value !== null && decimal(value).eq(winner.value);

/** None of a replaced version, or of a document whose other figures a user has all withdrawn. */
const listRejected = async ({ db }: Context, documentId: string): Promise<DocumentFigure[]> => {
  const replaced = new Set((await listReplaced(db, [documentId])).flatMap(({ figureIds }) => figureIds));
  const stored = await listFigures(db, SEES_ALL, { documentIds: [documentId], withWithdrawn: true });
  const figures = stored.filter(({ id }) => !replaced.has(id));
  const isUsed = figures.every(isRejected) || figures.some(({ withdrawnAt }) => withdrawnAt === null);
  return isUsed ? figures.filter(isRejected) : [];
};

/** `changed`: figures as they were before they were corrected or withdrawn. */
export const listRejectedFor = async (
  ctx: Context,
  changed: readonly DocumentFigure[],
): Promise<string[]> => {
  const root = await getRootUnit(ctx.db);
  const isOwnResult = ({ kind, orgUnit }: DocumentFigure) => isResultKind(kind) && orgUnit?.id === root.id;
  const before = changed.filter(isOwnResult);
  const subjectIds = before.map(({ subjectId }) => subjectId);
  const stated = (await listFigures(ctx.db, SEES_ALL, { subjectIds, withWithdrawn: true })).filter(
    (one) => isOwnResult(one) && (one.withdrawnAt === null || isRejected(one)),
  );
  const isGone = (winner: Winner): boolean => {
    // A winner whose value was corrected stays the winner.
    const ids = before
      .filter((one) => isInCell(one, winner) && (hasValue(one, winner) || one.correctedAt !== null))
      .map(({ id }) => id);
    return (
      ids.length > 0 &&
      !stated.some((one) => isInCell(one, winner) && (hasValue(one, winner) || ids.includes(one.id)))
    );
  };
  const found: string[] = [];
  for (const documentId of new Set(stated.filter(isRejected).map(({ source }) => source.documentId))) {
    const { readOf } = await openSavedDocument(ctx, documentId);
    for (const figure of await listRejected(ctx, documentId)) {
      const winner = readOf(figure)?.winner;
      if (winner && isGone(winner)) found.push(figure.id);
    }
  }
  return found;
};
