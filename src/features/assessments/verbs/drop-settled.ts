// Every version of a value is kept, but one that a person has taken back or decided against contradicts nothing.
import { decimal } from '../../../kernel/decimal.ts';
import { lastPlaceOf, SAME_FIGURE } from '../../../kernel/rounding.ts';
import type { Context } from '../../../store/context.ts';
import { type DocumentFigure, listFigures } from '../../document-figures/index.ts';
import { SEES_ALL } from '../../documents/index.ts';
import type { Value } from '../../indicators/index.ts';
import { listAcceptedFacts } from '../queries/accepted-facts.ts';

type Sourced = { source: { documentId: string; start: number | null } | null };

const placeOf = ({ source }: Sourced): string => [source?.documentId, source?.start].join();

const cellOf = ({ indicatorId, unit, period, kind, vintage }: Value): string =>
  [indicatorId, unit.id, period, kind, vintage].join();

/** The cells of a table share the place of their row. A growth or a share has the figure of another subject. */
const figuresOf = (version: Value, atPlace: readonly DocumentFigure[]): readonly DocumentFigure[] => {
  const own = atPlace.filter(({ subjectId }) => subjectId === version.indicatorId);
  const ofPeriod = own.filter(({ period }) => period === version.period);
  return [ofPeriod, own].find((one) => one.length > 0) ?? atPlace;
};

/** 8.240 after 8.200 is the same figure with more digits, so nobody is asked to choose between them. */
const refines = (later: Value, earlier: Value): boolean => {
  if (later.value === null || earlier.value === null) return false;
  const [exact, round] = [decimal(later.value), decimal(earlier.value)];
  const off = exact.minus(round).abs();
  return off.lt(lastPlaceOf(round)) && off.lte(round.abs().times(SAME_FIGURE));
};

/** `versions`: newest first. Current ones always remain. */
export const dropSettled = async (
  { db }: Pick<Context, 'db'>,
  versions: readonly Value[],
): Promise<Value[]> => {
  const cells = [...Map.groupBy(versions, cellOf).values()];
  const revised = cells.filter((cell) => cell.length > 1).flat();
  const documentIds = [...new Set(revised.flatMap(({ source }) => source?.documentId ?? []))];
  if (documentIds.length === 0) return [...versions];
  const byPlace = Map.groupBy(await listFigures(db, SEES_ALL, { documentIds, withWithdrawn: true }), placeOf);
  const accepted = new Set((await listAcceptedFacts(db, documentIds)).map((source) => placeOf({ source })));
  const readFrom = (version: Value) => figuresOf(version, byPlace.get(placeOf(version)) ?? []);

  const isTakenBack = (version: Value) =>
    version.supersededAt !== null &&
    readFrom(version).length > 0 &&
    readFrom(version).every(
      ({ withdrawnAt, correctedAt }) => withdrawnAt !== null || (correctedAt ?? '') > version.reportedAt,
    );
  const isChosen = (version: Value) =>
    version.source === null ||
    accepted.has(placeOf(version)) ||
    readFrom(version).some(({ correctedAt, addedAt }) => correctedAt ?? addedAt);
  const settles = (later: Value, earlier: Value) =>
    later.value !== null &&
    (isChosen(later) || refines(later, earlier) || later.source?.documentId === earlier.source?.documentId);

  const open = new Set(
    cells
      .map((cell) => cell.filter((one) => !isTakenBack(one)))
      .flatMap((cell) => cell.filter((one, at) => !cell.slice(0, at).some((later) => settles(later, one)))),
  );
  return versions.filter((one) => open.has(one));
};
