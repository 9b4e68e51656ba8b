// Several files with the number of one registered document.
import type { DocumentFigure } from '../../document-figures/contract.ts';
import type { Replaced } from '../../readings/contract.ts';
import type { Registered } from '../contract.ts';
import type { Column } from './columns.ts';

type Numbered = { registered?: Pick<Registered, 'documentId' | 'savedAs'> | undefined };

/** Nothing of it is compared or saved until the user states whether it is a new version or an annex. */
export const waitsForSavedAs = ({ registered }: Numbered): boolean => registered?.savedAs === null;

/** The documents whose figures saving will withdraw. */
export const listToReplace = (papers: readonly Numbered[]): Set<string | null> =>
  new Set(
    papers.flatMap(({ registered }) => (registered?.savedAs === 'version' ? registered.documentId : [])),
  );

/** Undefined for a reading of the current version. */
export const findVersion = (readingId: string, replaced: readonly Replaced[]): Replaced | undefined =>
  replaced.find(({ readingIds }) => readingIds.includes(readingId));

/** Figures are matched with facts by position, and the versions of a document share most positions. */
export const listOfVersion = (
  stored: readonly DocumentFigure[],
  version: Replaced | undefined,
  replaced: readonly Replaced[],
): DocumentFigure[] => {
  const versions = new Map(replaced.flatMap((one) => one.figureIds.map((id) => [id, one])));
  return stored.filter(({ id }) => versions.get(id) === version);
};

/** Without its stored result, where that is from one of these documents. */
export const withoutResultOf = (column: Column, documentIds: ReadonlySet<string | null>): Column => {
  const { row } = column;
  const source = row?.result?.source;
  return row && source?.start != null && documentIds.has(source.documentId)
    ? { ...column, row: { ...row, result: null, band: row.declared?.band ?? 'no_data' } }
    : column;
};
