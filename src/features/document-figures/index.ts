import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { verbs } from './verbs.ts';

export type { DocumentFigure } from './contract.ts';
export {
  insertFigures,
  listFigures,
  lockFigures,
  type NewFigure,
  setFigureSubject,
  setWithdrawn,
  updateFigure,
} from './queries.ts';
export {
  type CountedBand,
  countName,
  countSubjectId,
  findCountSubject,
  isCount,
} from './rules/count-subjects.ts';
export { isAtPlaceOf } from './rules/places.ts';
export { agree, chooseYearResults, isForecast, isRestatementOf, isRoundingOf } from './rules.ts';
export const documentFigures = slice({ name: 'document-figures', contract, verbs });
export { isTableRow } from './rules/table-rows.ts';
