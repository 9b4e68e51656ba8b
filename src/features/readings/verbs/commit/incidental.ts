import type { Context } from '../../../../store/context.ts';
import type { DocumentFigure } from '../../../document-figures/index.ts';
import { selectIndicators, selectValues } from '../../../indicators/index.ts';
import { listTargeted } from '../../queries/planned.ts';
import { foldName, measuredName, toFact } from '../../rules.ts';
import { isEntered } from './values.ts';

/** The indicators that exist only because two documents stated their subject: nobody described, planned or reported them. */
export const listIncidental = async (
  { db }: Context,
  figures: readonly DocumentFigure[],
): Promise<Set<string>> => {
  const named = figures.filter(
    (one) => one.indicator && foldName(one.indicator.nameVi) === foldName(measuredName(toFact(one))),
  );
  const ids = [...new Set(named.map(({ subjectId }) => subjectId))];
  const entered = (await selectValues(db, { indicatorIds: ids })).filter(isEntered);
  const used = new Set([...(await listTargeted(db)), ...entered.map(({ indicatorId }) => indicatorId)]);
  const indicators = await selectIndicators(db, { ids });
  return new Set(
    indicators.filter((one) => !(used.has(one.id) || one.definition || one.dueRule)).map(({ id }) => id),
  );
};
