// The origin of a published number, for everybody: agencies and documents, no persons, and nothing unpublished.
import type { Context } from '../../../store/context.ts';
import type { Fact } from '../../assessments/index.ts';
import { getDocumentRef, SEES_ALL } from '../../documents/index.ts';
import { factLabel, factText } from '../compose/fact-text.ts';
import type { PublicFact } from '../contract.ts';

/** Public documents with number and title, internal ones with their number only, restricted ones not at all. */
export const publicSource = async (ctx: Context, source: Fact['source']): Promise<PublicFact['source']> => {
  if (!source) return null;
  const { confidentiality, symbol, title } = await getDocumentRef(ctx.db, SEES_ALL, source.documentId);
  if (confidentiality === 'restricted') return { number: null, title: null };
  return { number: symbol, title: confidentiality === 'public' ? title : null };
};

/**
 * The targets of a year are public once its announcement is. Other figures stated by documents are public where the
 * text contains them, or where the document itself is public.
 */
export const isOpenFact = async (
  ctx: Context,
  fact: Fact,
  shownIds: ReadonlySet<string>,
): Promise<boolean> => {
  if (!fact.stated || shownIds.has(fact.id)) return true;
  if (!fact.source) return false;
  return (await getDocumentRef(ctx.db, SEES_ALL, fact.source.documentId)).confidentiality === 'public';
};

/** These are stored with the kind of the result that they stand beside. */
const OTHER_LEVELS = new Set(['plan_value', 'prior_value', 'other_value', 'previous']);

/** Fields common to the page of a number and the open data. */
export const publicFields = (fact: Fact) => ({
  id: fact.id,
  part: fact.part,
  ...(fact.second && { second: fact.second }),
  name: fact.name,
  label: factLabel(fact),
  text: factText(fact),
  value: fact.value,
  unit: fact.unit,
  indicator: fact.indicator && {
    code: fact.indicator.code,
    nameVi: fact.indicator.nameVi,
    nameEn: fact.indicator.nameEn,
  },
  orgUnit: fact.orgUnit?.name ?? null,
  period: fact.period,
  kind: OTHER_LEVELS.has(fact.stated?.number ?? '') ? null : fact.kind,
  vintage: fact.vintage,
  version: fact.version,
  reportedAt: fact.valueId ? fact.reportedAt : null,
  illustrative: fact.illustrative,
});
