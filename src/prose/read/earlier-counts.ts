// Figures that complete a count stated before them: its change in the next sentence, or the whole it is a part of.
import { attachRelation } from './attach.ts';
import { figureValue, governingSense } from './classify.ts';
import { nameAfter, nameText } from './names.ts';
import type { Draft, Site } from './site.ts';

const NEAR = 8;
const FILLER = /^(?:số|về|so|với)$/;

/** The count of the previous sentence that these words name: "số vụ", "người chết", "bị thương". */
function countNamed({ out, index }: Site, wording: string): Draft | undefined {
  const words = wording
    .toLowerCase()
    .split(' ')
    .filter((word) => word !== '' && !FILLER.test(word));
  if (words.length === 0) return undefined;
  return out.slice(-NEAR).find((draft) => {
    if (draft.sentence !== index - 1 || draft.unit === undefined || /%|đồng/u.test(draft.unit)) return false;
    const own = `${draft.indicator} ${draft.unit}`.toLowerCase().split(' ');
    return words.every((word) => own.includes(word));
  });
}

/** "… xảy ra 14 vụ, làm 9 người chết. So với cùng kỳ giảm 2 vụ (12,5%), số người chết tăng 1". Returns the next item. */
export function readEarlierChange(site: Site): number | null {
  const { items, figure, lead, tail, region, text, shared, index } = site;
  const [first] = items;
  const sense = governingSense(lead);
  if (first?.t !== 'lex' || first.lex.cls !== 'versus' || shared.open?.sentence === index) return null;
  if ((sense !== 'rise' && sense !== 'fall') || !/^(?:count|percent)$/.test(figure.unit.kind)) return null;
  if (
    !items
      .slice(1, 4)
      .some((x) => /^(?:cùng kỳ|năm)/.test(x.key) || (x.t === 'time' && x.time.kind === 'year'))
  )
    return null;
  const after = nameAfter(items, tail.to);
  const isShare = figure.unit.kind === 'percent';
  const wording = `${nameText(text, region.name)} ${isShare ? '' : figure.unit.text} ${nameText(text, after.items)}`;
  const count = countNamed(site, wording);
  if (count === undefined) return null;
  const value = figureValue(figure, sense === 'fall');
  tail.to = after.to;
  attachRelation(
    site,
    count,
    isShare ? { type: 'yoy_pct', ...value } : { type: 'yoy_abs', ...value, unit: figure.unit.text },
  );
  const close = items.findIndex((x, i) => i > after.to && x.key === ')');
  const share = items[close - 1];
  if (
    items[after.to]?.key !== '(' ||
    close > after.to + 3 ||
    share?.t !== 'figure' ||
    share.figure.unit.kind !== 'percent'
  )
    return after.to;
  tail.to = close;
  attachRelation(site, count, { type: 'yoy_pct', ...figureValue(share.figure, sense === 'fall') });
  return close + 1;
}

const OF_WHOLE = / (?:trong|trên) tổng số$/u;

/** "1.877 hồ sơ đúng hạn trong tổng số [2.024 hồ sơ]". Returns the next item. */
export function readWholeCount(site: Site): number | null {
  const { items, figure, tail, shared, index, at } = site;
  const { open } = shared;
  if (open?.sentence !== index || open.unit !== figure.unit.text || items[at - 1]?.key !== 'số') return null;
  const { value: numerator } = open;
  const { value: denominator } = figure;
  if (!OF_WHOLE.test(open.indicator) || numerator === undefined || denominator === undefined) return null;
  open.indicator = open.indicator.replace(OF_WHOLE, '');
  tail.to = nameAfter(items, tail.to).to;
  const isMoney = figure.unit.kind === 'money';
  attachRelation(
    site,
    open,
    isMoney
      ? { type: 'plan_value', value: denominator, unit: figure.unit.text }
      : { type: 'ratio', numerator, denominator },
  );
  return tail.to;
}
