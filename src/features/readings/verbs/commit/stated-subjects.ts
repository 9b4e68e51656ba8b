// The subjects of figures without an indicator, so that a later document's figure replaces that of an earlier one.

import { decimal } from '../../../../kernel/decimal.ts';
import { fold } from '../../../../kernel/folding.ts';
import { newId } from '../../../../kernel/ids.ts';
import { convertMeasure } from '../../../../kernel/measure.ts';
import { isResultKind } from '../../../../kernel/measure-kinds.ts';
import { mustGet } from '../../../../kernel/must-get.ts';
import type { Context } from '../../../../store/context.ts';
import { type DocumentFigure, listFigures } from '../../../document-figures/index.ts';
import { SEES_ALL } from '../../../documents/index.ts';
import type { MeasureFact } from '../../contract.ts';
import { indexNames } from '../../linking/name-index.ts';
import { suggestIndicators } from '../../linking/suggest.ts';
import { isCertainLink, isGrowthFigure, measuredName, wantedFor, wantedOf } from '../../rules.ts';
import { MOST_REVISED } from './matches.ts';
import type { Decided } from './subjects.ts';

/** The years whose documents are searched for the same subjects. */
const yearsOf = (measures: readonly Decided[]): number[] => {
  const years = new Set(measures.map(({ period }) => Number(period.slice(0, 4))));
  return [...years, ...[...years].map((year) => year - 1)];
};

const PRICE_BASIS = /\s*\([^()]*(?<!\p{L})giá(?!\p{L})[^()]*\)/giu;
const OWN_PLACE =
  /\s+(?:của|ở|tại)\s+(?:(?:tỉnh|thành phố|TP\.?|thị xã|huyện|quận|xã|phường)\s+)?\p{Lu}\p{L}*(?:\s\p{Lu}\p{L}*)*$/u;
/**
 * Removes price basis and place, which only some documents name: "GRDP (giá so sánh 2010) của tỉnh An Sơn" → "GRDP".
 * The unit of the figure is stored separately.
 */
const subjectName = (name: string): string => name.replace(PRICE_BASIS, '').replace(OWN_PLACE, '');

/**
 * Amounts with different price bases are different subjects. Where only one names its price basis, the magnitude
 * decides.
 */
const isSameBasis = (fact: MeasureFact, stated: DocumentFigure): boolean => {
  const basis = fact.priceBasis ?? null;
  if (basis === stated.priceBasis) return true;
  if ((basis && stated.priceBasis) || !fact.value || !stated.value || !fact.unit || !stated.unit)
    return false;
  const other = convertMeasure(stated.value, stated.unit, fact.unit);
  return (
    other !== null &&
    decimal(other).minus(fact.value).abs().lte(decimal(fact.value).abs().times(MOST_REVISED))
  );
};

const yearResultOf = ({ kind, period, value, orgUnit }: DocumentFigure) =>
  new Map(
    value && orgUnit && isResultKind(kind) && period.length === 4
      ? [[period, { value, isOfTable: false }]]
      : [],
  );

/** Finds the same subject in earlier documents, or earlier in this one. */
export const openStatedSubjects = async (ctx: Context, measures: readonly Decided[], ownPlace: string) => {
  const earlier = measures.length
    ? await listFigures(ctx.db, SEES_ALL, { years: yearsOf(measures), withIndicator: false })
    : [];
  // A saved figure that is being corrected would match itself.
  const ids = new Set(measures.map(({ fact }) => fact.id));
  const subjects = new Map(
    earlier.filter(({ id }) => !ids.has(id)).map((figure) => [figure.subjectId, figure]),
  );
  const index = indexNames(
    [...subjects].map(([id, figure]) => ({
      id,
      code: '',
      nameVi: subjectName(measuredName({ indicator: figure.name, change: figure.change })),
      unit: figure.unit ?? '',
      synonyms: [],
      isGrowth: isGrowthFigure(figure),
      latest: null,
      results: yearResultOf(figure),
    })),
    ownPlace,
  );
  const matches = new Map(
    measures.map((one) => {
      const { fact, whose } = one;
      // Without its clause: the figure's name will become that of the subject, so it must be telling by itself.
      const wanted = {
        ...wantedFor(fact, fact.place ? 'elsewhere' : 'body'),
        name: subjectName(measuredName(fact)),
        clause: '',
      };
      const best = (whose.unitId ? suggestIndicators(index, wanted) : []).find(
        (found) => isCertainLink(found) && isSameBasis(fact, mustGet(subjects, found.id)),
      );
      return [one, best];
    }),
  );
  const highest = new Map<string, number>();
  for (const best of matches.values())
    if (best) highest.set(best.id, Math.max(best.score, highest.get(best.id) ?? 0));
  const own = new Map<string, string>();
  /** The prices that the document first states with each name. */
  const firstPrices = new Map<string, string>();
  return {
    subjectOf: (one: Decided): string => {
      const { fact, whose } = one;
      const name = [
        fold(measuredName(fact)),
        fact.unit ?? '',
        whose.place ?? '',
        wantedOf(fact).isGrowth,
      ].join('|');
      const { priceBasis } = fact;
      if (priceBasis && !firstPrices.has(name)) firstPrices.set(name, priceBasis);
      const key = priceBasis && priceBasis !== firstPrices.get(name) ? `${name}|${priceBasis}` : name;
      const best = matches.get(one);
      // A subject that is only probable goes to the document's best match for it.
      const isBeaten = best?.probability !== undefined && best.score < mustGet(highest, best.id);
      const id = own.get(key) ?? (isBeaten ? undefined : best?.id) ?? newId();
      own.set(key, id);
      return id;
    },
  };
};
