// Final selection of measures: repeated ones are kept once, and text that is not an official document yields only
// certain ones.
import { isResultKind } from '../../../kernel/measure-kinds.ts';
import type { CountDraft } from '../counts/counts.ts';
import type { Draft } from '../site.ts';
import { namesQuantity } from '../tables/name-kinds.ts';
import { wordKey } from '../text/word-keys.ts';

/** One such word marks a text as a public matter: a body, a locality, a plan or a result. */
const OFFICIAL =
  /(?<![A-Za-zÀ-ỹ])(?:nghị quyết|chỉ tiêu|kế hoạch|ubnd|hđnd|ủy ban|uỷ ban|đảng|t[ỷỉ] đồng|cùng kỳ|báo cáo|grdp|kinh tế|năm 20\d\d|đầu năm|giai đoạn|tổng|ngành|dân số|t[ỷỉ] lệ|tỉnh|huyện|xã|phường|thôn|thành phố|địa phương|địa bàn|doanh nghiệp|hộ|sản lượng|kim ngạch|xuất khẩu|ngân sách|năng suất|hội viên|lao động|nhân dân|công dân|cán bộ|công chức|công an|thanh tra|việc làm|phấn đấu|kết quả|thu nhập|doanh thu|lượt khách|đạt)(?![A-Za-zÀ-ỹ])/iu;

/** Of running text. A recipe or an advertisement has amounts too, so there only rates and compared figures count. */
export const selectPublic = (text: string, drafts: Draft[]): Draft[] =>
  OFFICIAL.test(text)
    ? drafts
    : drafts.filter(({ unit, relations }) => unit?.startsWith('%') || relations.length > 0);

const words = (name: string): string[] =>
  name
    .split(/[\s,;:()/-]+/)
    .map(wordKey)
    .filter(Boolean);

/** Whether two names denote the same fact: nearly equal, or half equal where the other is in the title. */
function alike(a: string, b: string, share: number): boolean {
  const x = words(a);
  const y = new Set(words(b));
  const both = x.filter((w) => y.has(w)).length;
  return (2 * both) / (x.length + y.size || 1) >= share;
}

/** Words common to all growth rates; the others identify the quantity. */
const OF_GROWTH = new Set('mức tốc độ tăng trưởng kinh tế của tỉnh huyện toàn'.split(' '));
const telling = (name: string): string[] => words(name).filter((w) => !OF_GROWTH.has(w));

/** "Trong mức tăng GRDP 4,98%, …" repeats the previous sentence. */
function repeats(first: Draft, again: Draft): boolean {
  if (!first.growth || !again.growth || (again.value ?? '').replace(/\D/g, '').length < 3) return false;
  const [a, b] = [telling(first.indicator), telling(again.indicator)];
  const known = new Set(a);
  const shared = b.filter((w) => known.has(w)).length;
  return shared > 0 && (shared === a.length || shared === b.length);
}

const plainUnit = (unit: string | undefined): string =>
  (unit ?? '')
    .toLowerCase()
    .replace(/tỉ/gu, 'tỷ')
    .replace(/(?<=lượt) (?:du )?khách$/u, '')
    .replace(/lao động$/u, 'người');

/** A headline's round figure ("trên 4.200 tỷ đồng") for one that the text gives in full. */
function rounds(title: Draft, full: Draft): boolean {
  if (title.qualifier === undefined && title.approx === undefined) return false;
  if (title.value === undefined || full.value === undefined) return false;
  if (title.period !== full.period && (title.kind === 'target') !== (full.kind === 'target')) return false;
  const ratio = Number(full.value) / Number(title.value);
  // "Hơn 200.000" can stand for 226.000.
  const isMark = title.qualifier === '>' && /^\d0+$/.test(title.value);
  const near = ratio > 0.95 && ratio < (isMark ? 1.25 : 1.05);
  return (
    near &&
    plainUnit(title.unit) === plainUnit(full.unit) &&
    alike(title.indicator, full.indicator, isMark ? 0.25 : 0.3)
  );
}

const SCALED = /^(?:t[ỷỉ]|triệu|nghìn) /u;

/** A headline announces the content: its figure is the value or growth of a measure in the text. */
function announces(title: Draft, figure: Draft, isFirst: boolean): boolean {
  if (figure.kind === 'plan') return false;
  // "Tam An mới đạt 40% chỉ tiêu"
  if (title.value === undefined)
    return (
      title.valueMin === undefined &&
      title.relations.every((r) =>
        figure.relations.some((q) => q.value === r.value && q.numerator === r.numerator),
      )
    );
  const size = title.value.replace('-', '');
  // a short count or rate recurs by chance, unless it is the first one of the text
  const isShort =
    size.replace(/\D/g, '').length < 3 && !(size.includes('.') && SCALED.test(title.unit ?? ''));
  if (isShort && !isFirst && !alike(title.indicator, figure.indicator, 0.5)) return false;
  const same = (value: string | undefined): boolean => value?.replace('-', '') === size;
  if (same(figure.value) && plainUnit(figure.unit).startsWith(plainUnit(title.unit))) return true;
  return figure.relations.some((r) => plainUnit(r.unit ?? '%') === plainUnit(title.unit) && same(r.value));
}

/** A line of its own without a full stop. */
function isHeadline(text: string, { start, end }: Draft): boolean {
  const line = text.indexOf('\n', end);
  return line > 0 && !/[.;:]\s*$/.test(text.slice(start, line));
}

const sameRelations = (a: Draft, b: Draft): boolean =>
  a.relations.every((r) =>
    b.relations.some((q) => q.type === r.type && q.value === r.value && q.numerator === r.numerator),
  );

/** "Tỉnh còn nghèo, đứng thứ 8/13": a rank alone needs the name of an index or a quantity. */
const isRankOfNothing = ({ value, valueMin, relations, indicator }: Draft): boolean =>
  value === undefined &&
  valueMin === undefined &&
  relations.length > 0 &&
  relations.every(({ type }) => type === 'rank') &&
  !/\p{Lu}{3}|[Cc]hỉ số|[Xx]ếp hạng|[Cc]ải cách|[Nn]ăng lực|[Cc]huyển đổi/u.test(indicator) &&
  !namesQuantity(indicator);

/** "GRDP tăng 9%. Tỉnh đứng thứ 5/34": adds a rank that has no name of its own to the measure it was named after. */
function joinsRanked(draft: Draft, last: Draft | undefined): boolean {
  const isRank =
    draft.value === undefined && draft.valueMin === undefined && draft.relations[0]?.type === 'rank';
  if (!isRank || last === undefined || last.period !== draft.period) return false;
  // "Tỉnh có [tốc độ tăng] đứng thứ 5/34"
  const isOfGrowth =
    /GRDP|kinh tế$/u.test(last.indicator) && /^(?:tốc độ|mức) tăng(?: trưởng)?$/iu.test(draft.indicator);
  if (last.indicator !== draft.indicator && !isOfGrowth) return false;
  if (last.sentence < draft.sentence - 1 || last.relations.some((r) => r.type === 'rank')) return false;
  last.relations.push(...draft.relations);
  return true;
}

/** In points. */
const MOST_ROUNDED = 0.5;
const MOST_RECALLED = 12;

/** "Kinh tế tăng gần 14%", in a caption below the 13,85% of the text. */
function roundsEarlierGrowth(rough: Draft, earlier: readonly Draft[]): boolean {
  const [growth, other] = rough.relations;
  if (!rough.growth || other !== undefined || (rough.approx ?? growth?.approx) === undefined) return false;
  if (!/^\d+$/.test(rough.value ?? '') || rough.kind === 'plan' || rough.kind === 'target') return false;
  return earlier
    .slice(-MOST_RECALLED)
    .some(
      ({ growth, value, period, place, indicator, kind }) =>
        growth &&
        isResultKind(kind) &&
        period === rough.period &&
        place === (rough.place ?? place) &&
        value?.includes('.') &&
        Math.abs(Number(value) - Number(rough.value)) < MOST_ROUNDED &&
        telling(indicator.replace(place ?? '', '')).join() ===
          telling(rough.indicator.replace(place ?? '', '')).join(),
    );
}

/** Keys by figure, so that only drafts with one figure are compared with one another. */
export function selectMeasures(text: string, drafts: readonly Draft[]): Draft[] {
  const kept: Draft[] = [];
  const byFigure = new Map<string, Draft[]>();
  for (const draft of drafts) {
    if (isRankOfNothing(draft) || joinsRanked(draft, kept.at(-1)) || roundsEarlierGrowth(draft, kept))
      continue;
    const key = `${draft.value ?? ''}|${draft.valueMin ?? ''}|${draft.valueMax ?? ''}|${draft.unit ?? ''}|${draft.kind === 'plan' || (draft.fromTable === true && draft.kind === 'target')}|${draft.value === undefined ? (draft.relations[0]?.value ?? '') : ''}`;
    const same = byFigure.get(key) ?? [];
    const twin = same.slice(-8).find(
      (d) =>
        d.period === draft.period &&
        d.place === draft.place &&
        // "có 2 xã đạt chuẩn, sắp có thêm 2 xã đạt chuẩn"
        (d.sentence !== draft.sentence || !draft.after || draft.relations.length > 0) &&
        (sameRelations(d, draft) || sameRelations(draft, d)) &&
        (d.indicator === draft.indicator ||
          ((d.sentence !== draft.sentence || d.fromTable === true) &&
            (alike(d.indicator, draft.indicator, d.sentence === 0 ? 0.3 : 0.9) || repeats(d, draft)))),
    );
    if (twin === undefined) {
      kept.push(draft);
      same.push(draft);
      byFigure.set(key, same);
    } else if (
      twin.relations.length < draft.relations.length ||
      (twin.sentence === 0 && isHeadline(text, twin))
    ) {
      // The title only announces the content of the text.
      kept[kept.lastIndexOf(twin)] = draft;
      same[same.lastIndexOf(twin)] = draft;
    }
  }
  return withoutAnnounced(text, kept);
}

/** Drops the figures of the first sentence that the running text gives again. */
function withoutAnnounced(text: string, drafts: readonly Draft[]): Draft[] {
  const body = drafts.filter(({ sentence }) => sentence > 0);
  return drafts.filter((draft) => {
    if (draft.sentence > 0 || draft.fromTable === true) return true;
    if (body.some((one) => rounds(draft, one))) return false;
    return !(isHeadline(text, draft) && body.some((one, i) => announces(draft, one, i === 0)));
  });
}

export function selectCounts(counts: readonly CountDraft[]): CountDraft[] {
  const seen = new Set<string>();
  return counts.filter((c) => {
    const key = `${c.count}/${c.total}/${c.band}/${c.group}`;
    if (seen.has(key)) return false;
    seen.add(key);
    return true;
  });
}
