// Gives saved figures another place. Those of a place outside the body have no indicator, so their subjects change too.
import { newId } from '../../../../kernel/ids.ts';
import type { Context } from '../../../../store/context.ts';
import { type DocumentFigure, isCount } from '../../../document-figures/index.ts';
import { getRootUnit, listAllUnits, selectIndicators } from '../../../indicators/index.ts';
import { getHome } from '../../queries/home.ts';
import { extentOf, isCertainLink, unitOfFigure, wantedFor } from '../../rules.ts';
import { makeSuggester } from '../../suggestions.ts';
import { matchMeasures } from '../commit/matches.ts';
import { openStatedSubjects } from '../commit/stated-subjects.ts';
import { toDecided } from './saved-document.ts';

type Subject = Pick<DocumentFigure, 'subjectId' | 'indicator'>;

/** By the id of the figure. Nobody reviews these links, so only the certain ones are made. */
const findSubjects = async (
  ctx: Context,
  figures: readonly DocumentFigure[],
  root: { id: string; name: string },
): Promise<Map<string, Subject>> => {
  const measures = figures.map((figure) => toDecided(figure));
  const suggest = await makeSuggester(
    ctx.db,
    measures.map(({ readName }) => readName),
  );
  const matches = matchMeasures(measures, ({ fact, whose }) =>
    suggest(wantedFor(fact, extentOf(whose, root.id)))
      .slice(0, 1)
      .find(isCertainLink),
  );
  const indicators = await selectIndicators(ctx.db, { ids: [...matches.values()] });
  const stated = await openStatedSubjects(ctx, measures, root.name);
  return new Map(
    measures.map((one) => {
      const indicator = indicators.find(({ id }) => id === matches.get(one)) ?? null;
      return [one.fact.id, { indicator, subjectId: indicator?.id ?? stated.subjectOf(one) }];
    }),
  );
};

/** `figures` belong to one document and place. `name`: of a unit or another place; null for the body itself. */
export const moveFigures = async (
  ctx: Context,
  figures: readonly DocumentFigure[],
  name: string | null,
): Promise<DocumentFigure[]> => {
  const root = await getRootUnit(ctx.db);
  const units = await listAllUnits(ctx.db);
  const { unitId, place } = unitOfFigure(name, { ...root, home: await getHome(ctx) }, units);
  const orgUnit = [root, ...units].find(({ id }) => id === unitId) ?? null;
  const moved = figures.map((figure) => ({ ...figure, orgUnit, place }));
  if (!orgUnit)
    return moved.map((one) =>
      isCount(one.subjectId) ? one : { ...one, indicator: null, subjectId: newId() },
    );
  const unlinked = moved.filter(
    ({ indicator, subjectId }, i) => !indicator && !isCount(subjectId) && figures[i]?.orgUnit?.id !== unitId,
  );
  const subjects = await findSubjects(ctx, unlinked, root);
  return moved.map((one) => ({ ...one, ...subjects.get(one.id) }));
};
