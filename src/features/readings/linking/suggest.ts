// Suggests the indicator for a figure of a document. In this order: the one that a user chose for its name, one whose
// name means the same, one that the link model finds probable. Similar names are only listed.

import { convertMeasure, isPercent } from '../../../kernel/measure.ts';
import type { Meaning } from '../../../kernel/name-meaning.ts';
import { isCentralCity } from '../../../kernel/provinces.ts';
import { isYesNo } from '../../../kernel/yes-no.ts';
import type { Suggestion } from '../contract.ts';
import { GOOD_SUGGESTION, PROBABLE_LINK } from '../rules/certainty.ts';
import { apart, contradicts, isOfOtherPlan } from '../rules/contradiction.ts';
import type { Wanted } from '../rules/wanted.ts';
import { differsInBasis, isLeftOut, omitsQualifier } from './bases.ts';
import { prepareFigure } from './features.ts';
import { plansAddition } from './forms.ts';
import { linkProbability, VOCABULARY } from './model.ts';
import { type Candidate, isSame, likeness, type Named, type NameIndex, sumOf } from './name-index.ts';
import { differInQualifier } from './qualifiers.ts';
import {
  impliedPlan,
  impliesItsPlan,
  isFarBelowPlan,
  isNearLatest,
  isNearPlan,
  isOfItsSize,
  MOST_OFF_PLAN,
  plausible,
  quotesItsPlan,
  raisesItsResult,
  repeatsLaterAim,
  revisesItsResult,
} from './sizes.ts';
import { isOutput, isValueAdded } from './value-added.ts';

export type Suggested = { id: string; why: 'learned' | 'name' } & Pick<
  Suggestion,
  'score' | 'differsFrom' | 'probability'
>;

/** The maximum score for names that are only similar: they are listed for selection, never preselected. */
export const MOST_BY_LIKENESS = 0.68;
const KEEP_ABOVE = 0.3;

const PRICE_BASIS = / ?=(?:SOSANH|HIENHANH) ?/;

/** Where only one name has a price basis, the amount decides: current prices are far above those of the base year. */
const isSameButForPrices = (
  wanted: Wanted,
  a: Meaning,
  b: Meaning,
  { planned, unit }: Candidate,
): boolean => {
  if (!wanted.value || !wanted.unit || PRICE_BASIS.test(a.words) === PRICE_BASIS.test(b.words)) return false;
  const bare = (one: Meaning): Meaning => ({ ...one, words: one.words.replace(PRICE_BASIS, ' ').trim() });
  const value = isSame(bare(a), bare(b)) ? convertMeasure(wanted.value, wanted.unit, unit) : null;
  return value !== null && wanted.isOfYear === true && (apart(value, planned) ?? 2) < MOST_OFF_PLAN;
};

/** Preselected, but behind every indicator of the same meaning. */
const NEAR_PLAN = 0.74;

/** Articles call GRDP per head an income. Real income is far lower, so only a figure near the plan can be meant. */
const isCalledIncome = (stated: Meaning, own: Meaning): boolean =>
  stated.words === '=THUNHAPBQ' && /^=BQ =GRDP(?: =HIENHANH)?$/.test(own.words);

/** Since 2022 the "tỷ lệ nghèo đa chiều" counts the poor and the near-poor households (Decree 07/2021). */
const isPoorAndNearPoor = (stated: Meaning, { name }: Named): boolean =>
  stated.words === '=CANNGHEO =NGHEO' && name.startsWith('ty le ngheo da chieu');

/** "Suy dinh dưỡng" alone means underweight; stunting is far more frequent. */
const isUnderweight = (stated: Meaning, own: Meaning): boolean =>
  stated.words === '=NHECAN' && /^(?:5 )?=SUYDINHDUONG(?: duoi| em| tre| tuoi)*$/.test(own.words);

/** A locality without a customs office has no other revenue than the domestic one. */
const isDomesticRevenue = (stated: Meaning, own: Meaning): boolean =>
  stated.words === '=THUNOIDIA' && own.words === '=THUNGANSACH';

/** Districts name the target for a sector's output after the sector alone. Its value added would be far lower. */
const isOutputOf = (stated: Meaning, own: Meaning): boolean =>
  own.words !== '' && stated.words === `=GTSX ${own.words}`;

/** "Khu vực nông nghiệp" is the whole first sector, with forestry and fishing. */
const isFirstSector = ({ name, meanings: { plain: stated } }: Named, own: Meaning): boolean =>
  stated.isGrowth && own.isGrowth && own.words === '=KHUVUC1' && name.endsWith('khu vuc nong nghiep');

/** The department of agriculture reports that sector's growth as that of "toàn ngành nông nghiệp". */
const isWholeAgriculture = ({ clause = '' }: Wanted, { name }: Named, own: Meaning): boolean =>
  own.isGrowth &&
  own.words === '=KHUVUC1' &&
  name.endsWith('nong nghiep') &&
  /toàn ngành nông nghiệp tăng/iu.test(clause);

/** Below the province no GRDP is computed, so the growth of the economy is that of its output or value added. */
const isCalledEconomy = (
  { name, meanings: { plain: stated } }: Named,
  { name: planned, meanings: { plain: own } }: Named,
  ownPlace: string | null,
): boolean =>
  stated.isGrowth &&
  own.isGrowth &&
  stated.words === '=GRDP' &&
  ((own.words === '' && planned.includes('gia tri tang them')) ||
    (own.words === '=GTSX' &&
      !name.includes('san pham') &&
      /^(?:huyện|thị xã|thị trấn|quận|xã|phường) /iu.test(ownPlace ?? '')));

/** A city within a province plans the growth of a sector's output, as a district does. */
const isOutputOfTown = (stated: Meaning, own: Meaning, ownPlace: string | null): boolean => {
  const town = /^(?:thành phố|TP\.?) (.+)/iu.exec(ownPlace ?? '')?.[1];
  return (
    town !== undefined && !isCentralCity(town) && stated.isGrowth && own.isGrowth && isOutputOf(stated, own)
  );
};

/** A province plans the growth of a sector's value added, which is near that of its output. So the user is asked. */
const mostProbable = (
  name: Named,
  own: readonly Named[],
  { isGrowth }: Candidate,
  ownPlace: string,
): number =>
  isGrowth &&
  /^tỉnh /iu.test(ownPlace) &&
  own.some((one) => isOutputOf(name.meanings.plain, one.meanings.plain))
    ? PROBABLE_LINK
    : 1;

/** "Số trường đạt chuẩn tăng 3 trường", for a target of five more. */
const isRiseOf = (name: Named, { meanings: { plain: own } }: Named): boolean =>
  name.name.startsWith('muc tang ') &&
  own.words !== '' &&
  name.meanings.plain.words.replace(/(?:^| )tang\b/, '').trim() === own.words;

const FEWEST_WORDS = 4;

/** "Giá trị sản xuất công nghiệp, tiểu thủ công nghiệp [và làng nghề]". */
const spellsOut = (name: Named, one: Named): boolean =>
  one.words.length >= FEWEST_WORDS &&
  one.words.every((word) => name.words.includes(word)) &&
  !/\b(?:ke ca|gom ca|luy ke|ke hoach|du toan)\b/.test(name.name) &&
  !differInQualifier(name.terms, name.terms, one.terms);

/** The score by rules. Names that differ in a known way also need the right size or plan. */
const nameScore = (wanted: Wanted, name: Named, of: Candidate, one: Named, like: number): number => {
  if (isSame(name.meanings.plain, one.meanings.plain)) return 0.86 + 0.14 * like;
  if (isSame(name.meanings.counted, one.meanings.counted)) return 0.8 + 0.14 * like;
  if (like > 0 && isSameButForPrices(wanted, name.meanings.plain, one.meanings.plain, of)) return 0.8;
  const isOpen = of.results?.has(wanted.narratedFor ?? '') !== true;
  const [stated, own] = [name.meanings.plain, one.meanings.plain];
  const isSectorOutput = !isPercent(of.unit) && isOutputOf(stated, own);
  if (isOpen && (isSectorOutput || isCalledIncome(stated, own)) && isNearPlan(wanted, of)) return NEAR_PLAN;
  const isUsualName =
    isFirstSector(name, own) || isPoorAndNearPoor(stated, one) || isUnderweight(stated, own);
  if (isUsualName && isNearPlan(wanted, of)) return NEAR_PLAN;
  if (isWholeAgriculture(wanted, name, own)) return NEAR_PLAN;
  if (isRiseOf(name, one) && plansAddition(of)) return NEAR_PLAN;
  if (isDomesticRevenue(stated, own) && impliesItsPlan(wanted, of)) return NEAR_PLAN;
  if (like > 0 && raisesItsResult(wanted, of) && spellsOut(name, one)) return NEAR_PLAN;
  const isSecondHalf =
    like > 0 && name.name.replace(/(?: tieu dung| xa hoi| ca nam)+$/, '').endsWith(` va ${one.name}`);
  const isIt =
    quotesItsPlan(wanted, of) || revisesItsResult(wanted, of) || (isSecondHalf && isOfItsSize(wanted, of));
  return isIt ? 0.8 : Math.min(MOST_BY_LIKENESS, like);
};

const BY_PLAN = 0.8;

/** Below this probability, a link is not worth a question. */
const POSSIBLE = 0.25;
const MOST_BY_MODEL = 0.81;

const scoreOfProbability = (probability: number): number =>
  probability < PROBABLE_LINK
    ? MOST_BY_LIKENESS * Math.sqrt(probability / PROBABLE_LINK)
    : GOOD_SUGGESTION +
      ((MOST_BY_MODEL - GOOD_SUGGESTION) * (probability - PROBABLE_LINK)) / (1 - PROBABLE_LINK);

/**
 * A year's figure that has the words and the size of a target is its result, also where a report of some months has
 * made an indicator of exactly its name.
 */
const withTargetFirst = (
  found: Suggested[],
  { candidates }: NameIndex,
  { isOfYear }: Wanted,
): Suggested[] => {
  if (!isOfYear || found.filter(({ score }) => score >= BY_PLAN).length < 2) return found;
  const planned = new Set(candidates.filter(({ of }) => of.planned).map(({ of }) => of.id));
  if (!found.some(({ id, score }) => planned.has(id) && score >= BY_PLAN)) return found;
  return found.map((one) =>
    planned.has(one.id) || one.why === 'learned' ? one : { ...one, score: Math.min(one.score, NEAR_PLAN) },
  );
};

const withoutContradiction = (found: Suggested, wanted: Wanted, of: Candidate): Suggested => {
  const stored = of.results?.get(wanted.narratedFor ?? '');
  if (!stored || !wanted.value || !wanted.unit || found.score < GOOD_SUGGESTION) return found;
  const value = convertMeasure(wanted.value, wanted.unit, of.unit);
  if (value === null) return found;
  const implied = impliedPlan(wanted, value);
  const isInDoubt =
    contradicts(value, stored, of) ||
    repeatsLaterAim(wanted, stored.value, of) ||
    (implied !== null && isOfOtherPlan(value, implied, stored, of));
  if (!isInDoubt) return found;
  const namesPlan = implied !== null && (apart(implied, of.planned) ?? 2) < MOST_OFF_PLAN;
  return namesPlan ? found : { ...found, score: MOST_BY_LIKENESS, differsFrom: stored.value };
};

/** "Dịch vụ 5,4 điểm phần trăm" is a part of the growth, and never the sector's share. */
const isPointsOfShare = ({ unit }: Wanted, indicator: string): boolean =>
  /^điểm ?(?:%|phần trăm)/u.test(unit ?? '') && /^(?:t[ỷỉ] trọng|cơ cấu)/iu.test(indicator);

/** In a table of households. Beside a plan, the same words can head the fall. */
const isPlainPovertyRate = ({ name, form, isRow, isTarget, plan, percentOfPlan }: Wanted): boolean =>
  isRow === true && /^t[ỷỉ] lệ hộ nghèo$/iu.test(name) && !(form || isTarget || plan || percentOfPlan);

/** "Giảm còn 0,52%" or "chiếm 0,52%" is not the size of the fall, however near it is to the planned one. */
const isLevelOfFall = (wanted: Wanted, { nameVi, unit }: Candidate): boolean =>
  (wanted.isRemainder === true ||
    (wanted.form === 'share' && !/giảm|thoát/iu.test(wanted.name)) ||
    isPlainPovertyRate(wanted)) &&
  (/^mức giảm /iu.test(nameVi) || (/^giảm /iu.test(nameVi) && unit.startsWith('điểm')));

/** The value added of industry grows otherwise than the index of its production. */
const isValueAddedOfIndex = ({ name }: Wanted, indicator: string): boolean =>
  /giá trị (?:tăng thêm|gia tăng)/iu.test(name) &&
  /chỉ số sản xuất|IIP/iu.test(indicator) &&
  !/chỉ số|IIP/iu.test(name);

/**
 * `failed`: the targets of the figure's name whose plan is far above it. The user is asked about them rather than about an
 * unlikely other name, so that a target which failed badly is not reported as one without data.
 */
const withFailedTargets = (found: Suggested[], failed: ReadonlySet<string>): Suggested[] =>
  found.map((one) => {
    if (failed.has(one.id)) return { ...one, probability: POSSIBLE };
    return failed.size > 0 && one.score < GOOD_SUGGESTION ? { ...one, probability: undefined } : one;
  });

/** So many plans are 100% that this size says nothing for a name without a shared word. */
const isAlwaysNear = ({ value, unit }: Wanted): boolean => value === '100' && unit === '%';

const rankIndicators = (index: NameIndex, wanted: Wanted, learned: readonly string[]): Suggested[] => {
  const figure = prepareFigure(wanted, index, VOCABULARY);
  const { name } = figure;
  const weights = new Map(name.words.map((word) => [word, index.weight(word)]));
  const all = sumOf(weights.values());
  const failed = new Set<string>();
  const isProvince = /^tỉnh /iu.test(index.ownPlace ?? '');
  const scored = index.candidates.flatMap(({ of, names, stated }): Suggested[] => {
    // Its size proves nothing, and one other word makes it another target.
    if (isYesNo(of.unit) || isYesNo(wanted.unit))
      return of.unit === wanted.unit &&
        (learned.includes(of.id) || names.some((one) => one.name === name.name))
        ? [{ id: of.id, score: 1, why: 'name' }]
        : [];
    const place = learned.indexOf(of.id);
    if (place >= 0) {
      const isOtherKind =
        isPercent(of.unit) && names[0]!.meanings.plain.isGrowth !== name.meanings.plain.isGrowth;
      const fits = plausible(wanted, of) * (isOtherKind ? 0.6 : 1);
      const score = fits * (1 - Math.min(0.1, place / 50));
      return [withoutContradiction({ id: of.id, score, why: 'learned' }, wanted, of)];
    }
    if (
      isLevelOfFall(wanted, of) ||
      (isOutput(of.nameVi) && isValueAdded(wanted, isProvince)) ||
      [isPointsOfShare, isValueAddedOfIndex, isLeftOut].some((isOther) => isOther(wanted, of.nameVi))
    )
      return [];
    // A later figure under the same words, and of the same size, follows the earlier one to its indicator.
    const isRestated =
      stated.some((one) => isSame(one.meanings.plain, name.meanings.plain)) && isNearLatest(wanted, of);
    const isEconomy = names.some(
      (one) =>
        isCalledEconomy(name, one, index.ownPlace) ||
        isOutputOfTown(name.meanings.plain, one.meanings.plain, index.ownPlace),
    );
    const byName = Math.max(
      isRestated || (omitsQualifier(wanted, of.nameVi) && impliesItsPlan(wanted, of)) ? BY_PLAN : 0,
      isEconomy && isNearPlan(wanted, of) ? NEAR_PLAN : 0,
      ...names.map((one) => nameScore(wanted, name, of, one, likeness(weights, all, one))),
    );
    const probability =
      byName < GOOD_SUGGESTION && !(byName === 0 && isAlwaysNear(wanted))
        ? Math.min(
            linkProbability(figure, of, [...names, ...stated]),
            mostProbable(name, names, of, index.ownPlace ?? ''),
          )
        : 0;
    const score = Math.max(byName, scoreOfProbability(probability));
    if (score < KEEP_ABOVE) return [];
    if (score >= GOOD_SUGGESTION ? differsInBasis(wanted, of) : omitsQualifier(wanted, of.nameVi))
      return [{ id: of.id, score: MOST_BY_LIKENESS, why: 'name', probability: POSSIBLE }];
    const suggested: Suggested = { id: of.id, score: score * plausible(wanted, of), why: 'name' };
    if (probability >= POSSIBLE) suggested.probability = Math.round(probability * 100) / 100;
    if (byName >= GOOD_SUGGESTION && suggested.score < GOOD_SUGGESTION && isFarBelowPlan(wanted, of))
      failed.add(of.id);
    return [withoutContradiction(suggested, wanted, of)];
  });
  const found = withFailedTargets(scored, failed);
  const isLearned = found.some(({ why, score }) => why === 'learned' && score >= GOOD_SUGGESTION);
  return withTargetFirst(found, index, wanted)
    .map((one) =>
      isLearned && one.why === 'name' ? { ...one, score: Math.min(MOST_BY_LIKENESS, one.score) } : one,
    )
    .filter(({ score }) => score >= KEEP_ABOVE)
    .sort((a, b) => b.score - a.score || (a.id < b.id ? -1 : 1));
};

/**
 * Best first, at most `limit`. `learned`: the indicators that users linked to this name, newest first; they precede
 * all others if unit, magnitude and kind are plausible.
 */
export const suggestIndicators = (
  index: NameIndex,
  wanted: Wanted,
  learned: readonly string[] = [],
  limit = 5,
): Suggested[] => {
  const ranked = rankIndicators(index, wanted, learned);
  const narrated = wanted.narratedAs
    ? rankIndicators(index, { ...wanted, name: wanted.narratedAs }, learned)
    : [];
  // A catalogue can have the document's own words instead of the official name.
  const isBetter = (narrated[0]?.score ?? 0) > (ranked[0]?.score ?? 0);
  return (isBetter ? narrated : ranked).slice(0, limit);
};
