// Names the figures of a list of places after what the list is about: "Tân Lập 80%, Bình Hà 75%".

import type { Draft, Site } from '../site.ts';
import { endOf, startOf } from '../text/spans.ts';
import { nameText } from './names.ts';
import { HAS_MEASURE, OWNER } from './subject.ts';

export type Named = { name: string; locality?: string };

/** "Độ mặn tại Trạm Cầu Đá": the place in a name that the next one takes the place of. */
const AT_PLACE = /\s+(?:tại|ở)(?: [A-Za-zÀ-ỹ]+){0,2}? \p{Lu}.*$/u;
const EXTREME = /\s+(?:cao nhất|thấp nhất|nhiều nhất|ít nhất)$/u;
const unitNoun = (unit: string | undefined): string => unit?.split(' ').at(-1) ?? '';

/** "Hai địa phương tăng nhanh hơn là Tân Lập", "Thu ngân sách cao nhất là huyện Bình Hà": the first of several places. */
const RANKED =
  /^(?<what>.+?)(?: (?:cao|thấp|nhiều|ít|lớn|nhanh|chậm|tốt) (?:nhất|hơn))?(?: là| gồm| có) (?<place>(?:(?:tỉnh|huyện|xã|phường|thị xã|quận|thành phố|TP\.?|TX\.?) )?\p{Lu}\p{Ll}*(?: \p{Lu}\p{Ll}*)+)$/u;
const PLACES_COUNTED =
  /^(?:[A-Za-zÀ-ỹ]+ ){0,3}(?:hai|ba|bốn|năm|các|những|nhiều|một số|\d+) (?:địa phương|tỉnh|thành phố|huyện|xã|phường|nơi)(?![A-Za-zÀ-ỹ])/iu;

export function ranked({ shared }: Site, name: string): Named | null {
  if (!/ (?:là|gồm|có) /.test(name)) return null;
  const { what, place } = RANKED.exec(name)?.groups ?? {};
  if (what === undefined || place === undefined) return null;
  const praised = PRAISED.exec(name)?.[1];
  if (praised !== undefined) return { name: `${praised} ${place}`, locality: praised };
  if (!PLACES_COUNTED.test(what)) return { name: `${what} ${place}`, locality: what };
  const about = shared.main?.indicator.replace(OWNER, '').replace(/ của \p{Lu}.*$/u, '');
  const grows = / tăng(?![A-Za-zÀ-ỹ])/u.test(what) && !/tăng/iu.test(about ?? '');
  const subject = `${grows ? 'tăng trưởng ' : ''}${about ?? ''}`.trim();
  return subject === '' ? null : { name: `${subject} ${place}`, locality: subject };
}

const OF_PLACES = /^(?<what>.+) (?:của|ở|tại) (?:các|từng|một số) (?:địa phương|huyện|xã)$/u;
const OPENS_WITH_PLACES =
  /^(?:So với [^,]{4,30}, )?([^,;\d]{4,60}?) (?:(?:của|ở|tại) các (?:địa phương|huyện|xã)|(?:ở )?nơi nào) (?:đều|cũng) /u;
/** "Về [tổng giá trị sản xuất], huyện Bình Hà đạt …". */
const TOPIC_OF_PLACES = /^Về ([^,;(\d]{4,60}?)(?: \([^()]*\))?, (?=(?:tỉnh|huyện|thị xã|xã|phường) \p{Lu})/u;
const OF_PLACE = /^(?:[Tt]ỉnh|[Hh]uyện|[Tt]hành phố|[Tt]hị xã|[Xx]ã|[Pp]hường) \p{Lu}/u;

/** "hộ nghèo [Xã An Bình]": the place of a count, which the next one replaces. */
const LAST_PLACE = / (?:[Hh]uyện|[Tt]hị xã|[Xx]ã|[Pp]hường)(?: \p{Lu}\p{Ll}*)+$/u;

/** "Các huyện có [tỷ lệ giải ngân] cao gồm …": the quantity by which a lead-in ranks places. */
const PRAISED =
  /(?:có|với|về) ((?:t[ỷỉ] lệ|tiến độ|tốc độ|mức|số|kết quả|sản lượng|diện tích|năng suất)(?: [A-Za-zÀ-ỹ]+){1,6}?) (?:đạt )?(?:cao|thấp|tốt|khá|lớn|chậm|nhanh)(?: nhất| hơn)?(?:,? (?:là|gồm|như)|:)/u;
const MAX_LEAD_IN = 200;

const NUMBERED_LINE = /\n(?:[IVX]+|\d+(?:\.\d+)*|[a-zđ])[.)] /gu;
const MAX_SECTION = 4_000;

const NAMED_TOTAL =
  /^(?:tổng )?(?:sản lượng|diện tích|năng suất|giá trị|t[ỷỉ] lệ|kim ngạch|doanh thu|thu|chi|vốn) (?!của )\S/iu;

/** A section or an article opens with its total. A paragraph turns to another only if it names one in full. */
function findTopic(text: string, near: readonly Draft[], at: number): Draft | undefined {
  const from = Math.max(0, at - MAX_SECTION);
  const before = text.slice(from, at);
  const section = [...before.matchAll(NUMBERED_LINE)].at(-1)?.index ?? 0;
  const firstAfter = (offset: number) => near.find((d) => d.start >= from + offset);
  const opening = firstAfter(before.lastIndexOf('\n'));
  return opening && NAMED_TOTAL.test(opening.indicator) ? opening : (firstAfter(section) ?? near[0]);
}

/** What a list of places is about: the figure before it that is of no place, in the same unit. */
export function listSubject({ out, figure, shared, index, text, region, items }: Site): string | null {
  const own = figure.unit.text;
  const fits = (d: Draft): boolean =>
    d.locality === undefined &&
    d.kind !== 'plan' &&
    !OF_PLACE.test(d.indicator) &&
    ((own === '%' && d.relations.some((r) => r.type.startsWith('pct_of'))) ||
      (d.unit !== undefined && (d.unit === own || own.startsWith(unitNoun(d.unit)) || d.unit.includes(own))));
  const { open } = shared;
  const placed = open?.indicator.replace(AT_PLACE, '');
  if (open?.sentence === index && open.locality === undefined && placed !== open.indicator)
    return (placed ?? '').replace(EXTREME, '');
  const praised = PRAISED.exec(
    text.slice(startOf(items, 0), startOf(region.name, 0)).slice(0, MAX_LEAD_IN),
  )?.[1];
  if (praised !== undefined) return praised;
  // "Diện tích lúa của các địa phương: …"
  const announced = OF_PLACES.exec(nameText(text, region.head))?.groups?.what;
  if (announced !== undefined && HAS_MEASURE.test(announced)) return announced;
  // "Tỷ lệ hộ nghèo của các địa phương đều giảm; …"
  const lead = text.slice(startOf(items, 0), endOf(region.name, 1));
  const opening = (OPENS_WITH_PLACES.exec(lead) ?? TOPIC_OF_PLACES.exec(lead))?.[1];
  if (opening !== undefined && HAS_MEASURE.test(opening)) return opening;
  const near = out.slice(-12).filter((d) => fits(d) && !d.growth);
  // "GRDP tăng 9%, đứng sau Tân Lập (11%)"
  const grown =
    own === '%' && near.length === 0
      ? out.slice(-3).findLast((d) => d.growth && d.locality === undefined && !d.list)
      : undefined;
  if (grown !== undefined && !open?.locality)
    return /GR?DP/u.test(grown.indicator)
      ? 'tăng trưởng GRDP'
      : grown.indicator.replace(OWNER, '').replace(/ của \p{Lu}.*$/u, '');
  const source =
    open?.locality ||
    (near.find((d) => d.sentence === index) ?? findTopic(text, near, startOf(items, 0)))?.indicator;
  return source === undefined
    ? null
    : source
        .replace(OWNER, '')
        .replace(/ của \p{Lu}\p{Ll}+(?: \p{Lu}\p{Ll}+)*$/u, '')
        .replace(LAST_PLACE, '')
        .replace(EXTREME, '');
}
