// Figures that stand before their names, where the words before them have only a place, a verb or an example.
import { isLocality } from '../grammar/is-locality.ts';
import { stripBack } from '../grammar/name-edges.ts';
import { endOfSubject, opensIndicator, opensQuantity, opensSector } from '../grammar/narrated-subject.ts';
import { isMark, keysOf, startsWithHead } from '../grammar/phrase.ts';
import { nameAfter, nameText } from '../names/names.ts';
import { countedNoun, type Site } from '../site.ts';
import { startOf } from '../text/spans.ts';
import type { Role } from './classify.ts';
import { create } from './create.ts';

type Found = { name: string; to: number; role?: Role };

const namesNothing = ({ region, text }: Site): boolean =>
  region.name.length === 0 || region.place || isLocality(text, region.name);

const OF_MONEY = /^(?:vốn|tiền|thuế|thu(?! hút| được| về)|chi(?! nhánh| cho)|đầu tư (?:toàn|xã|phát|công)) /;
const REVENUE = /^(?:tiền|thuế|từ) /u;

/** "Về thu hút FDI, tỉnh đạt 9 triệu USD [vốn đăng ký]": what was done with the capital stands before it. */
const isNamedBefore = ({ text, items, at }: Site, from: number): boolean =>
  /^vốn (?:đăng|kế hoạch)/.test(keysOf(items.slice(from, from + 3))) ||
  /giải ngân|thu hút/iu.test(text.slice(startOf(items, Math.max(0, at - 30)), startOf(items, at)));

/** "Tân Lập thực hiện được 900 tỷ đồng [giá trị sản xuất]". */
function amountOf(site: Site, role: Role): Found | null {
  const { text, items, figure, lead, tail, region } = site;
  if (figure.unit.kind !== 'money' || role.role !== 'level' || lead.paren || region.plan) return null;
  const isCollected = lead.verbs.includes('thu được');
  const from = tail.to + (items[tail.to]?.key === 'về' ? 1 : 0);
  const isSource = isCollected && items[from]?.key === 'từ';
  const isNamed =
    isSource || opensQuantity(items, from) || OF_MONEY.test(keysOf(items.slice(from, from + 4)));
  if (!isNamed || lead.senses.some((sense) => sense !== 'level') || !namesNothing(site)) return null;
  if (items[from]?.key === 'vốn' && isNamedBefore(site, from)) return null;
  const { items: named, to } = nameAfter(items, from + Number(isSource));
  const words = `${isSource ? 'từ ' : ''}${nameText(text, named)}`;
  return named.length === 0
    ? null
    : { name: isCollected && REVENUE.test(words) ? `thu ${words}` : words, to };
}

const GROWN = /^(?:gr?dp|iip|cpi|chỉ số|tổng mức|giá tiêu)/;

/** "Tỉnh tăng 8% [về GRDP] và 9% [ở khu vực dịch vụ]". */
function growthOf(site: Site, role: Role): Found | null {
  const { text, items, figure, lead, tail, region, shared, index } = site;
  if (figure.unit.kind !== 'percent' || !/^(?:về|ở)$/.test(items[tail.to]?.key ?? '')) return null;
  const from = tail.to + 1;
  if (!opensSector(items, from) && !GROWN.test(keysOf(items.slice(from, from + 2)))) return null;
  const last = shared.open?.sentence === index ? shared.open : null;
  const goesOn = last?.growth === true && last.after && lead.senses.length === 0 && region.name.length === 0;
  const opens = last === null && role.role === 'growth' && region.name.length > 0 && namesNothing(site);
  if (!opens && !goesOn) return null;
  const named = stripBack(items.slice(from, endOfSubject(items, from)));
  const own: Role = goesOn ? { role: 'growth', fall: Number(last.value) < 0 } : role;
  return { name: nameText(text, named), to: from + named.length, role: own };
}

/** Smaller wholes mostly set the scene: "Trong 6 xã làm điểm". */
const LEAST_WHOLE = 50;
const OPENS_WHOLE =
  /(?:(?:một|nằm) trong|Trong|(?<=[,;] )trong|thuộc(?= số)) (?:(?:tổng )?số )?(?:hơn |gần )?$/u;
const IS_RESULT =
  /(?:^| )(?:được|ocop|thành lập|thoát|(?<!thôn )mới|kết nạp|giải thể|tạm (?:ngừng|dừng))(?: |$)/;

/** "Chị là một trong 21.060 [lao động được tạo việc làm]": the whole that an example or a part belongs to. */
function wholeOf({ text, items, at, figure, tail }: Site): Found | null {
  const { kind, text: unit, scaled } = figure.unit;
  if ((kind !== 'count' && !unit.endsWith('tấn')) || figure.ratio !== undefined) return null;
  const start = startOf(items, at);
  if (!OPENS_WHOLE.test(text.slice(Math.max(0, start - 25), start))) return null;
  const { items: named, to } = nameAfter(items, tail.to);
  const isResult = kind !== 'count' || unit.endsWith('khách') || IS_RESULT.test(keysOf(named));
  if (!isResult || named.length === 0 || !(scaled || Number(figure.value) >= LEAST_WHOLE)) return null;
  return { name: `${countedNoun(figure)} ${nameText(text, named)}`.trim(), to };
}

const LEADS_TO = /, (?:nhờ (?:đó|vậy)|qua đó|từ đó),? (?:đã )?(?:có )?$/u;
const SHARED_GROUP = /^(?:số )?(?:người|hộ|dân|trẻ|học sinh|xã|thôn|lao động)/;

/** "Tỉnh lắp đồng hồ nước miễn phí, nhờ đó 98% [người dân có nước sạch]": the deed before it is only the cause. */
function outcomeOf({ text, items, at, figure, tail }: Site): Found | null {
  const start = startOf(items, at);
  if (figure.unit.kind !== 'percent' || !SHARED_GROUP.test(keysOf(items.slice(tail.to, tail.to + 3))))
    return null;
  if (!LEADS_TO.test(text.slice(Math.max(0, start - 25), start))) return null;
  const { items: named, to } = nameAfter(items, tail.to);
  return named.length === 0 ? null : { name: nameText(text, named), to };
}

/** "▪ 334 tỷ đồng: [tổng thu ngân sách]". */
function captionOf({ text, items, lead, tail }: Site): Found | null {
  if (lead.from > (items[0]?.t === 'list' ? 1 : 0) || !isMark(items[tail.to], ':-')) return null;
  const from = tail.to + 1;
  if (!opensIndicator(items, from) && !startsWithHead(items.slice(from, from + 4))) return null;
  const to = endOfSubject(items, from);
  // In "900 tỷ đồng: thu nội địa 700 tỷ đồng", the name has a figure of its own.
  if (items.slice(to).find((x) => x.t === 'figure' || isMark(x, ',;.('))?.t === 'figure') return null;
  const bracket = items.findIndex((x, i) => i > from && i < to && x.key === '(' && items[i + 2]?.key !== ')');
  const end = bracket < 0 ? to : bracket;
  return { name: nameText(text, stripBack(items.slice(from, end))), to: end };
}

/** Returns the index from which the next region starts; null for any other figure. */
export function readNameAfter(site: Site, role: Role): number | null {
  if (site.tail.base !== undefined) return null;
  const isSetOff = (site.items[site.tail.to]?.t ?? 'mark') === 'mark';
  const found = isSetOff
    ? captionOf(site)
    : (amountOf(site, role) ?? growthOf(site, role) ?? wholeOf(site) ?? outcomeOf(site));
  if (found === null) return null;
  site.region.name = [];
  create(site, found.role ?? role, found.name, { after: found.to, inherited: false, valueFirst: true });
  return found.to;
}
