// Figures without a name before them: they belong to the measure before, are named by what follows, or repeat an earlier name.

import { isPlanBase } from '../grammar/comparison.ts';
import { isRateName } from '../grammar/judge.ts';
import { isCountable } from '../names/countable.ts';
import { wordsAfterCount } from '../names/counted-phrase.ts';
import { isSubject } from '../names/counted-subject.ts';
import { bareCountName, countName } from '../names/named-count.ts';
import { nameAfter, nameText } from '../names/names.ts';
import { findNewTopic } from '../names/new-topic.ts';
import { sharedShare, withSharedEnding } from '../names/shared-ending.ts';
import { sharedDeed, sharedVerb } from '../names/shared-verb.ts';
import { headingOf, lowerFirst } from '../names/subject.ts';
import { countedNoun, type Draft, type Site, withoutScale } from '../site.ts';
import { endOf, startOf } from '../text/spans.ts';
import { nameWords } from '../text/word-keys.ts';
import { attach, turnsToYear } from './attach.ts';
import type { Role } from './classify.ts';
import { isOtherClause, namesRespect } from './compared-respect.ts';
import { create } from './create.ts';
import { inheritName } from './inherited-name.ts';
import { readPlan } from './plan-figure.ts';
import { isNextInOrder } from './respective.ts';

/** "90 doanh nghiệp [được thành lập mới], nâng tổng số lên …": only those that were added are new. */
const ACT_OF_ADDING =
  /^(?:(?:được |đăng ký )?(?:thành lập )?mới|được (?:thành lập|kết nạp)).*|(?<=kinh doanh) mới$|^ra /gu;

/** "sáp nhập 2 trường, hiện còn 60 trường": what is left is not what was removed. */
const REMOVES = /^(?:sáp nhập|giải thể|sắp xếp|hợp nhất)/iu;

/** "kéo giảm 5% số vụ tai nạn": the quantity follows the size of its change. */
export const changesNumber = (site: Site, role: Role): boolean =>
  role.role === 'growth' &&
  site.tail.base === undefined &&
  /^(?:số|tỷ|tỷ lệ)$/u.test(site.items[site.tail.to]?.key ?? '') &&
  site.items[site.tail.to + 1]?.t === 'word' &&
  !namesRespect(site);

const opensNumberedItem = ({ items, lead, tail, text, region }: Site): boolean =>
  items[0]?.t === 'list' &&
  lead.from === 1 &&
  region.name.length === 0 &&
  isPlanBase(tail.base) &&
  /\d/.test(text.slice(items[0].start, items[0].end));

/** "5. Hoàn thành 100% dự toán [thu ngân sách]" says nothing of the item before it. Without a subject it stays unread. */
function readPlannedItem(site: Site, role: Role): number {
  const { items, tail, text } = site;
  const after = nameAfter(items, tail.to + Number(items[tail.to]?.key === 'về'));
  const name = completesOwnPlan(site) ? plannedDeed(site) : nameText(text, after.items) || plannedDeed(site);
  if (!name) return tail.to;
  create(site, role, name.replace(/^(?:pháp lệnh )?về /u, ''), { after: tail.to, inherited: false });
  return tail.to;
}

/** A figure without a name of its own: a relation of the measure before it, a value before its name, or one that
 *  takes up an earlier name ("phấn đấu hết năm sẽ đạt 44,5 tỷ"). */
export function readNameless(site: Site, role: Role): number {
  const { figure, lead, tail, region, shared, items, at } = site;
  const { open } = shared;
  if (role.role === 'relation' && !items.slice(0, at).some((x) => x.t === 'figure')) {
    // "Đạt 100% kế hoạch có …"
    if (/^(?:có|gồm|là|:)$/.test(items[tail.to]?.key ?? '')) {
      const end = endOf(items, tail.to - 1);
      const span = { start: startOf(items, lead.from), end };
      shared.ahead = { relation: { ...role.relation, span }, isForAll: true };
      return tail.to;
    }
  }
  if (role.role === 'relation' && opensNumberedItem(site)) return readPlannedItem(site, role);
  const subject = subjectAfterFigure(site);
  if (subject !== null) {
    create(site, role, subject, { after: tail.to, inherited: true });
    return tail.to;
  }
  if (changesNumber(site, role)) {
    const after = nameAfter(items, tail.to);
    create(site, role, nameText(site.text, after.items), {
      after: after.to,
      inherited: false,
      valueFirst: true,
    });
    return after.to;
  }
  const singled = role.role === 'growth' && open?.sentence === site.index ? singledOut(site, open) : null;
  if (singled !== null) {
    create(site, role, singled, { after: tail.to, inherited: true });
    return tail.to;
  }
  const unstated = unstatedAmount(site, role);
  if (unstated !== null) return unstated;
  const times = [...region.times, ...lead.times].filter((t) => t.kind !== 'day' && t.aside !== true);
  const same = open !== null && open.sentence === site.index;
  if (
    open !== null &&
    lead.paren &&
    role.role === 'level' &&
    lead.verbs[0] !== 'chiếm' &&
    shared.lastBase?.to === lead.from &&
    isPlanBase(shared.lastBase.base)
  )
    return readPlan(site, role);
  const isOtherDeed = same && role.role === 'relation' && namesOtherDeed(site, open);
  const anew = region.averageOnly && region.semicolon;
  // "đạt 70% và đến ngày 31/1 đạt 100% kế hoạch": the same share at a later time is a figure of its own
  const repeated =
    role.role === 'relation' &&
    lead.times.length > 0 &&
    open?.relations.some((r) => r.type === role.relation.type) === true;
  if (
    open !== null &&
    !region.place &&
    !region.part &&
    !anew &&
    !repeated &&
    !isNextInOrder(site, open) &&
    !isOutcome(site, open) &&
    !turnsToYear(site, open) &&
    !isOtherDeed &&
    times.length === 0 &&
    // A sentence with its own figure no longer refers to the previous one.
    (same ||
      (tail.base !== undefined &&
        items.findIndex((x) => x.t === 'figure') === at &&
        !completesOwnPlan(site) &&
        findNewTopic(site, open).length === 0) ||
      (lead.senses[0] === 'equal' && (open.relations.at(-1)?.span?.start ?? 0) > startOf(items, 0)))
  ) {
    if (!isSubject(site) && attach(site, role, open)) return tail.to;
  }
  const planned =
    role.role === 'relation' && (!same || isOtherDeed) ? (plannedDeed(site) ?? namedTarget(site)) : null;
  if (planned !== null) {
    create(site, role, planned, { after: tail.to, inherited: !completesOwnPlan(site) });
    return tail.to;
  }
  const own = countedNoun(figure);
  if (role.role === 'relation' && open === null && (own === '' || tail.base !== undefined)) return tail.to;
  const { kind } = figure.unit;
  // "đóng góp 500 ngày công và 2 tỷ đồng"
  const continues =
    same && /^(?:và|,)$/.test(items[at - 1]?.key ?? '') && open.indicator.startsWith('đóng góp');
  if ((lead.verbs.at(-1) === 'đóng góp' || continues) && (kind === 'count' || kind === 'money')) {
    const after = nameAfter(items, tail.to);
    const name = `đóng góp ${own} ${nameText(site.text, after.items)}`.replace(/\s+/g, ' ').trim();
    create(site, role, name, { after: after.to, inherited: true, valueFirst: true });
    return Math.max(after.to, tail.to);
  }
  // "Giảm 2.800 hộ nghèo" at the start of a clause is a separate quantity.
  const another = same && own !== '' && open.unit?.includes(own) !== true;
  const sized =
    role.role === 'relation' && role.relation.type === 'yoy_abs' && (!same || another) && own !== '';
  const listed = kind === 'percent' ? sharedShare(site) : null;
  const phrase = own === '' ? nameAfter(items, tail.to) : wordsAfterCount(site);
  const after = listed ?? phrase;
  const afterText =
    listed?.name ?? (own === '' ? nameText(site.text, phrase.items) : withSharedEnding(site, phrase));
  if (
    (role.role !== 'relation' || sized) &&
    !(
      same &&
      lead.senses[0] === 'left' &&
      afterText === '' &&
      !(own !== '' && REMOVES.test(open.indicator))
    ) &&
    tail.base === undefined &&
    (afterText !== '' || own !== '') &&
    !(
      lead.aim &&
      afterText === '' &&
      !region.place &&
      (own === '' || (open?.unit?.includes(own) ?? !own.includes('/')))
    )
  ) {
    if (own !== '' && !isCountable(site)) return Math.max(after.to, at + 1);
    const placed =
      region.place &&
      !region.temporal &&
      afterText !== '' &&
      own === '' &&
      lead.senses.length > 0 &&
      !['level', 'add', 'left'].includes(lead.senses[0] ?? '');
    // "kết nạp 90 hội viên, nâng tổng số lên 2.400 hội viên"
    const raisesTotal = lead.verbs.some((verb) => verb.endsWith(' tổng số'));
    if (own !== '' && raisesTotal) {
      // "thêm 2 xã đạt chuẩn, nâng tổng số lên 12 xã" counts the same kind
      // … and not a part of it that was named in between
      const added = same && (shared.part ? shared.parent : open);
      const [, ...words] = added && afterText === '' ? ` ${added.indicator}`.split(` ${own} `) : [];
      const kind = words.join(` ${own} `).replace(ACT_OF_ADDING, '');
      const noun = own === 'đồng chí' && shared.first?.unit === 'đảng viên' ? 'đảng viên' : own;
      create(site, role, `tổng số ${noun} ${kind || afterText}`.trim(), {
        after: after.to,
        inherited: false,
      });
      return after.to;
    }
    // "năm 2020 có 170 lượt người; năm 2025 lên đến [730 lượt người]"
    const isLater = times.length > 0 && lead.senses.length > 0 && !isRateName(open?.indicator ?? '');
    const total = isLater || isCumulative(region) || raisesTotal;
    if (same && afterText === '' && total && withoutScale(open.unit) === withoutScale(figure.unit.text)) {
      create(site, role, (isLater ? open : (open.list ?? open)).indicator, {
        after: tail.to,
        inherited: true,
      });
      // The comparison of the month does not apply to the months so far.
      if (!isLater) shared.basis = null;
      return tail.to;
    }
    if (kind !== 'money' && !placed) {
      const completes = own !== '' && afterText === '' && lead.verbs[0] === 'hoàn thành';
      const counted = completes
        ? `hoàn thành ${own}`
        : countName(
            figure.unit.text === 'ha' && !/^diện tích/iu.test(afterText) ? 'diện tích' : own,
            afterText,
          );
      const object = `${own} ${afterText}`.trim();
      const deed = sharedVerb(site, object);
      create(
        site,
        role,
        deed ?? (afterText === '' ? bareCountName(site) : null) ?? underTitle(site, counted),
        {
          after: after.to,
          inherited: false,
          valueFirst: true,
        },
      );
      if ((own === '' || deed !== null) && shared.open !== null) shared.open.object = object;
      if (deed !== null && shared.open !== null) shared.open.actor = open?.actor;
      return after.to;
    }
    // "toàn tỉnh đã thu được 3.100 tỷ đồng tiền thuế"
    if (kind === 'money' && afterText !== '' && lead.verbs[0] === 'thu được') {
      create(site, role, `thu ${afterText}`, { after: after.to, inherited: false, valueFirst: true });
      return after.to;
    }
    // "có 40 tỷ đồng được huy động để làm đường"
    const isSubject =
      kind === 'money' &&
      lead.verbs[0] === 'có' &&
      /^(?:đã )?được |^(?:vốn|tiền|thu(?! hút)|chi(?! nhánh)) /u.test(afterText);
    if (
      isSubject ||
      (kind === 'money' && afterText !== '' && lead.senses.length === 0 && times.length === 0)
    ) {
      create(site, role, afterText.replace(/^(?:đã )?được /u, 'số tiền '), {
        after: after.to,
        inherited: false,
        valueFirst: true,
      });
      return after.to;
    }
  }
  const revenue = same ? null : revenueOf(site);
  if (revenue !== null) {
    create(site, role, revenue, { after: tail.to, inherited: true });
    return tail.to;
  }
  const deed = kind === 'money' && role.role === 'level' ? sharedDeed(site) : null;
  if (deed === null) return inheritName(site, role, own);
  create(site, role, `số tiền ${lowerFirst(deed)}`, { after: tail.to, inherited: true });
  return tail.to;
}

/** "đặt mục tiêu GRDP tăng 9% nhưng [chỉ tăng 7%]". */
const isOutcome = ({ text, items, at, index }: Site, open: Draft): boolean =>
  open.growth &&
  open.sentence === index &&
  open.kind === 'target' &&
  /^,? (?:nhưng|song) (?:(?:thực tế|kết quả|chỉ|mới|lại) )+(?:tăng|giảm) $/u.test(
    text.slice(open.end, startOf(items, at)),
  );

/** "Với 3 tỷ USD, tỉnh đứng đầu vùng về [thu hút vốn FDI]." */
const RANKED_IN =
  /^, [^;]{0,60}(?:đứng|xếp|dẫn đầu) [^,;]{0,40}về ((?:thu|kim ngạch|xuất khẩu|quy mô|sản lượng)[^,;.\d]{0,50})\.?$/u;

/** "Tỉnh đứng thứ 8/63 về [chỉ số cải cách hành chính]." */
const INDEX_AFTER =
  /^[^,;.]{0,30}?(?:, thành(?: phố)?)? ?về (chỉ số (?!này|thành phần)[^,;.\d]{3,60}?)(?=[,;.]| năm | và |$)/iu;

function subjectAfterFigure({ text, items, tail, at, lead, shared }: Site): string | null {
  const isScored =
    shared.first?.value !== undefined &&
    ['điểm', 'bậc', '%'].includes(shared.first.unit ?? '') &&
    !shared.first.growth;
  if (lead.senses[0] === 'rank' && !isScored)
    return INDEX_AFTER.exec(text.slice(endOf(items, at), endOf(items, at) + 120))?.[1] ?? null;
  const opens = /^(?:với|đạt$)/.test(items[0]?.key ?? '') && items.findIndex((x) => x.t === 'figure') === at;
  if (!opens || tail.to + 1 >= items.length) return null;
  const rest = text.slice(startOf(items, tail.to), items.at(-1)?.end);
  return RANKED_IN.exec(rest)?.[1] ?? null;
}

/** "Chỉ số sản xuất tăng 4%, riêng [4 ngành trọng điểm] tăng 7%": the count names a part. */
function singledOut({ text, items, lead }: Site, open: Draft): string | null {
  const part = /(?:riêng|trong đó,?) (\d{1,2} (?:nhóm )?ngành[^,;\d]{0,40}) $/u.exec(
    text.slice(open.end, startOf(items, lead.from)),
  );
  return part === null ? null : `${open.indicator} của ${part[1]}`;
}

/** "mía 90 ha, hoàn thành 100% chỉ tiêu trồng rừng": the plan is of something else than the measure before it. */
function namesOtherDeed(site: Site, open: Draft): boolean {
  const deed = site.lead.verbs[0] === 'hoàn thành' ? plannedDeed(site) : null;
  if (deed === null || /^(?:nghị quyết|đại hội|HĐND|UBND)/iu.test(deed)) return false;
  const own = nameWords(open.indicator);
  return !nameWords(deed).some((word) => own.includes(word));
}

/** "Huyện đã thu được 900 tỷ đồng": what a place collects, unless the measure before it is a revenue that names it. */
function revenueOf({ figure, lead, region, items, shared: { open } }: Site): string | null {
  if (figure.unit.kind !== 'money' || !region.place || lead.verbs[0] !== 'thu được') return null;
  if (open !== null && /(?:^| )thu(?:ế)?(?: |$)/iu.test(open.indicator)) return null;
  if (items.some((x) => x.key.startsWith('dự toán'))) return 'thu ngân sách';
  return open === null ? null : 'số tiền thu được';
}

/** "900 doanh nghiệp mới, tăng 12% về số lượng và 25% về vốn": the growth of an amount that the sentence does not state. */
function unstatedAmount(site: Site, role: Role): number | null {
  const { items, tail, out, index, text } = site;
  const { open } = site.shared;
  const grows = role.role === 'growth' || (role.role === 'relation' && role.relation.type === 'yoy_times');
  if (!grows || items[tail.to]?.key !== 'về' || open?.sentence !== index) return null;
  const after = nameAfter(items, tail.to + 1);
  const amount = nameText(text, after.items);
  if (!/^(?:số )?vốn|^(?:giá trị|trị giá|kim ngạch)/u.test(amount)) return null;
  const near = out.slice(-3).filter((one) => one.sentence === index && !isOtherClause(text, one, open));
  if (near.some(({ unit = '' }) => /đồng|USD|t[ỷỉ]$/u.test(unit))) return null;
  const subject = lowerFirst(open.indicator.replace(/ về (?:số |dự án).*/u, ''));
  create(site, role, `${amount} ${subject}`, { after: after.to, inherited: true });
  return after.to;
}

/** "Hạ tầng cáp quang: 97% thôn có kết nối": a noun phrase before the colon says what the share is about. */
function underTitle(site: Site, name: string): string {
  const { lead, figure, region } = site;
  if (!lead.colon || figure.unit.kind !== 'percent') return name;
  const title = headingOf({ ...site, region: { ...region, head: region.name } });
  return title === null ? name : `${title}: ${name}`;
}

/** "Các xã hoàn thành 100% kế hoạch tiêm phòng": what is named only by its plan. */
function plannedDeed({ tail, lead }: Site): string | null {
  if (tail.base === undefined || !isPlanBase(tail.base) || !/^(?:hoàn thành|đạt)$/.test(lead.verbs[0] ?? ''))
    return null;
  const deed =
    /^(?:kế hoạch|chỉ tiêu|nhiệm vụ) (?!(?:được |đã )?(?:giao(?! quân)|đề ra|năm|tháng|quý|tỉnh|huyện|trên|cấp|của))(.+ .+)$/u;
  return deed.exec(tail.base.text)?.[1] ?? null;
}

/** "Hoàn thành 100% chỉ tiêu [giao quân]" says nothing of the words before it, unlike "100% kế hoạch [HĐND giao]". */
export function completesOwnPlan(site: Site): boolean {
  const deed = site.lead.verbs[0] === 'hoàn thành' ? plannedDeed(site) : null;
  return (
    deed !== null && !/(?:giao|ra|năm|\d)$|^(?:kế hoạch|nghị quyết|pháp lệnh|điều chỉnh|đại hội)/iu.test(deed)
  );
}

/** "Chỉ tiêu chưa đạt là giải ngân vốn đầu tư công, cả năm ước 74% kế hoạch". */
export const namedTarget = ({ text, items, at }: Site): string | null =>
  /chỉ tiêu [^,;:]{0,40}(?:là|gồm):? ([^,;:\d]{6,80})[,(][^;\d]*$/iu
    .exec(text.slice(startOf(items, 0), startOf(items, at)))?.[1]
    ?.trim() ?? null;

/** "tiêm phòng 1.200 liều, lũy kế 9.500 liều": the same measure since the beginning of the year. */
const isCumulative = ({ name }: Site['region']): boolean =>
  /^(?:lũy kế|luỹ kế)(?: (?:đến|hết|cuối|nay|năm))*$/u.test(name.map((x) => x.key).join(' '));
