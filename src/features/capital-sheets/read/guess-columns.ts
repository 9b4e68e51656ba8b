// Proposes the meaning of each column from its header.
import type { Words } from '../../../kernel/problem.ts';
import { type ColumnMeaning, isMoneyRole, isPaymentRole, isYearlyRole, type Role } from '../contract.ts';
import type { Head, Table } from './find-tables.ts';
import { namesProgramme, plainOf, readKind, readSource } from './labels.ts';
import { monthIn, readCutOff, readYear } from './periods.ts';

export type Column = Head & { meaning: ColumnMeaning; note: Words | null };

const WHY = {
  unknown: { vi: 'chưa nhận ra', en: 'not recognised' },
  computed: { vi: 'Plenum tự tính', en: 'Plenum computes it' },
  estimate: { vi: 'số ước, số đề nghị', en: 'estimated or requested' },
  earlier: { vi: 'lũy kế nhiều năm', en: 'cumulative over years' },
  inPeriod: { vi: 'số trong kỳ, không phải lũy kế', en: 'of one period, not cumulative' },
  otherTime: { vi: 'của năm hoặc kỳ khác', en: 'of another year or period' },
  part: { vi: '“trong đó”, không cộng', en: '“of which”, never added' },
  hidden: { vi: 'cột bị ẩn trong tệp', en: 'hidden in the file' },
  repeated: { vi: 'đã có cột khác', en: 'another column has it' },
} as const satisfies Record<string, Words>;
type Why = keyof typeof WHY;

/** On the lowest header cell. */
const TEXT_HEADS: readonly [Role, RegExp][] = [
  ['ordinal', /^(?:stt|tt|so tt|so thu tu|no)$/],
  ['code', /^ma(?: so)?(?: (?:du an|da|cong trinh|tabmis)\b.*)?$|^code$/],
  ['moneyUnit', /^(?:dvt|don vi tinh)$/],
  [
    'owner',
    /^(?:ten )?(?:chu dau tu|cdt|owner|don vi(?: (?:thuc hien|chu tri|phu trach|quan ly|chu dau tu))?$)/,
  ],
  ['group', /^(?:phan )?nhom(?: (?:du an|da)\b.*)?$/],
  ['sector', /^(?:nganh|linh vuc)(?: linh vuc)?$/],
  ['place', /^dia (?:diem|ban)(?! mo)/],
  ['start', /^(?:nam |ngay |thoi gian )?(?:khoi cong|kc|bat dau)$/],
  ['end', /^(?:nam |ngay |thoi gian )?(?:hoan thanh|ht|ket thuc)$/],
  ['period', /^(?:thoi gian|tg|tien do thuc hien|kc ht|(?:nam )?khoi cong hoan thanh)\b/],
  ['source', /^nguon(?: von)?(?: dau tu)?$|^source$/],
  ['kind', /^loai (?:von|ke hoach)$/],
  ['programme', /^(?:thuoc )?chuong trinh muc tieu(?: quoc gia)?$/],
  ['reportedMonth', /^thang cua so lieu$/],
  ['reason', /^ly do/],
];

/** On the whole header; these are never figures of the plan or of the year's payments. */
const LEFT_OUT: readonly [Why, RegExp][] = [
  ['computed', /%|\b(?:ty le|ti le|con lai|chenh lech|chua giai ngan|so du an|so voi)\b/],
  ['estimate', /\b(?:uoc|nhu cau|de nghi|dang ky|du kien giai ngan)\b/],
  [
    'earlier',
    /\btu (?:khi )?(?:khoi cong|kc|dau du an)\b|\b(?:luy ke|da) (?:so )?(?:von )?(?:da )?(?:bo tri|cap)\b/,
  ],
  ['inPeriod', /\btrong (?:ky|thang|quy|tuan)\b/],
];

const PAID = /\b(?:giai ngan|thanh toan(?! no)|paid)\b/;
const PLAN = /\b(?:ke hoach|kh|khv|von|phan bo|du toan|plan)\b/;

const readPlanRole = (all: string, leaf: string): Role | null => {
  if (/\bsau (?:khi )?(?:dieu chinh|dc)\b/.test(all)) return 'planned';
  if (/\btang giam\b/.test(leaf)) return 'adjusted';
  if (/^(?:dieu chinh )?(?:tang|bo sung)$/.test(leaf) || /\bdieu chinh tang\b(?! giam)/.test(all))
    return 'increase';
  if (/^(?:dieu chinh )?giam$/.test(leaf) || /\bdieu chinh giam\b/.test(all)) return 'decrease';
  if (/^(?:so )?dieu chinh$/.test(leaf)) return 'adjusted';
  if (/\b(?:ttg|ttcp|thu tuong(?: chinh phu)?|tw|trung uong) giao\b/.test(all)) return 'assigned';
  if (/\bgiao (?:them|tang)\b/.test(all)) return 'added';
  if (/\b(?:dau nam|da giao|da phan bo|truoc dieu chinh)\b/.test(all)) return 'initial';
  return PLAN.test(all) || /^(?:nam )?20\d\d\b/.test(all) ? 'planned' : null;
};

const readMoneyRole = (path: readonly string[], isMediumTerm: boolean): Role | null => {
  const [all, leaf] = [path.join(' '), path.at(-1) ?? ''];
  if (/\b(?:tmdt|tong muc (?:von )?dau tu|tong du toan|total cost)\b/.test(all)) return 'totalCost';
  if (/\b(?:quyet dinh|qd) (?:dau tu|phe duyet|chu truong)|^so (?:quyet dinh|qd)/.test(all)) return null;
  if (/\btam ung\b/.test(leaf) && !/^thu hoi|^trong do thu hoi/.test(leaf)) return 'advance';
  if (PAID.test(all)) return 'paid';
  if (/\b(?:khoi luong|nghiem thu|klht)\b/.test(all)) return 'accepted';
  const role = readPlanRole(all, leaf);
  const hasYear = readYear(all) !== null;
  if (!hasYear && (/\b(?:trung han|giai doan)\b/.test(all) || (isMediumTerm && role)))
    return role === 'planned' || role === 'initial' || role === null ? 'mediumTerm' : null;
  return role;
};

const NOTHING: ColumnMeaning = { role: 'ignore', source: null, kind: null, isProgramme: false };
const leftOut = (head: Head, why: Why): Column => ({ ...head, meaning: NOTHING, note: WHY[why] });

/** The lowest header cell that names one wins: "NSTW › Vốn nước ngoài" is ODA. */
const lowest = <T>(path: readonly string[], read: (text: string) => T | null): T | null =>
  path.map(read).findLast((found) => found !== null) ?? null;

const isOnlyPart = (text: string): boolean =>
  /^trong do\b/.test(text) ||
  ((readSource(text) ?? readKind(text)) !== null &&
    !/\b(?:ke hoach|kh|giao|20\d\d)\b/.test(text) &&
    !PAID.test(text));

const guessOne = (head: Head, left: Column | undefined, isMediumTerm: boolean): Column => {
  const path = head.path.map(plainOf);
  const [all, leaf] = [path.join(' '), path.at(-1) ?? ''];
  const text = TEXT_HEADS.find(([, pattern]) => pattern.test(leaf))?.[0];
  if (text && (path.length === 1 || !PLAN.test(path[0] ?? '') || text === 'reportedMonth'))
    return { ...head, meaning: { ...NOTHING, role: text }, note: null };
  const [why] = LEFT_OUT.find(([, pattern]) => pattern.test(all) || head.path.join().includes('%')) ?? [];
  if (why) return leftOut(head, why);
  // In a header of one row, "NSTW" and "Trong đó: kéo dài" continue the column to their left.
  const continues = isOnlyPart(path[0] ?? '') && !/\btam ung\b/.test(leaf);
  if (continues && left?.note && left.note !== WHY.unknown)
    return { ...head, meaning: NOTHING, note: left.note };
  const inherited = continues && left && isMoneyRole(left.meaning.role) ? left.meaning.role : null;
  const role = inherited ?? readMoneyRole(continues ? ['von', ...path] : path, isMediumTerm);
  if (!role) return leftOut(head, 'unknown');
  const source = lowest(path, (one) =>
    readSource(one.replace(/\b(?:tw|trung uong|dia phuong|dp) giao\b/, '')),
  );
  const meaning = { role, source, kind: lowest(path, readKind), isProgramme: namesProgramme(all) };
  return { ...head, meaning, note: null };
};

export type When = { year: number | null; month: number | null };

const isOfOtherTime = ({ path, meaning: { role, kind } }: Column, when: When): Why | null => {
  if (!isYearlyRole(role)) return null;
  const text = path.join(' ');
  const cutOff = isPaymentRole(role) ? readCutOff(text) : null;
  if (
    cutOff &&
    /^(?:thang |t|quy )\w+(?: 20\d\d)?$/.test(plainOf(path.at(-1) ?? '')) &&
    !/luy ke|\bden\b/.test(plainOf(text))
  )
    return 'inPeriod';
  if (cutOff && monthIn(when.year, cutOff) === null) return 'otherTime';
  if (cutOff && when.month !== null && monthIn(when.year, cutOff) !== when.month) return 'otherTime';
  const year = cutOff?.year ? null : readYear(text);
  const isCarried = kind === 'carried_over' && year !== null && year + 1 === when.year;
  return year !== null && year !== when.year && !isCarried ? 'otherTime' : null;
};

const isTotalHead = ({ path }: Head): boolean => /^(?:tong|cong)\b/.test(plainOf(path.at(-1) ?? ''));
const isPartHead = ({ path }: Head): boolean => path.some((text) => /^trong do\b/.test(plainOf(text)));
/** The header cells that a total shares with its parts. */
const stemOf = (head: Head): string =>
  (isTotalHead(head) ? head.path.slice(0, -1) : head.path).map((text) => `${text}›`).join('');
const isBelow = (part: Head, whole: Head): boolean => `${part.path.join('›')}›`.startsWith(stemOf(whole));

const NO_SOURCE = /\b(?:thu hoi|thanh toan|no dong|chuan bi|trong nuoc|gpmb|giai phong|xay lap|luy ke)\b/;

/** Decides which columns of one role are totals of the others, and which stand beside them. */
const relate = (column: Column, peers: readonly Column[]): Column => {
  const meaning = { ...column.meaning };
  const parts = peers.filter((one) => isBelow(one, column) || isPartHead(one));
  const carried = peers.filter((one) => one.meaning.kind === 'carried_over');
  if (!meaning.kind && carried.length > 0 && !carried.some((one) => parts.includes(one)))
    meaning.kind = 'current';
  if (
    meaning.source === 'central' &&
    isTotalHead(column) &&
    parts.some((one) => isBelow(one, column) && one.meaning.source === 'oda')
  )
    meaning.source = 'central_budget';
  const leaf = plainOf(column.path.at(-1) ?? '');
  const parent = column.path.slice(0, -1).join('›');
  const isAmongSources =
    parent !== '' &&
    peers.some((one) => one.path.slice(0, -1).join('›') === parent && readSource(one.path.at(-1) ?? ''));
  const isNamed = readSource(leaf) ?? readKind(leaf) ?? (meaning.isProgramme || isTotalHead(column));
  if (isAmongSources && !isNamed && !NO_SOURCE.test(leaf)) meaning.source = 'unknown';
  return { ...column, meaning };
};

const keyOf = ({ meaning: { role, source, kind, isProgramme } }: Column): string =>
  [role, source, kind, isProgramme].join();
const isAfterAdjustment = ({ path }: Head): boolean =>
  /\bsau (?:khi )?(?:dieu chinh|dc)\b|\b(?:ke hoach|kh|tmdt|dau tu)\b[a-z\d ]* dieu chinh\b/.test(
    plainOf(path.join(' ')).replace(/\btruoc (?:khi )?dieu chinh/, ''),
  );
const namesPlan = ({ path }: Head): boolean => /\b(?:ke hoach|kh)\b/.test(plainOf(path.join(' ')));

const withoutRepeats = (columns: readonly Column[]): Column[] =>
  columns.map((column) => {
    if (column.meaning.role === 'ignore' || column.meaning.source === 'unknown') return column;
    const same = columns.filter((one) => keyOf(one) === keyOf(column));
    const isCost = column.meaning.role === 'totalCost';
    const hasOtherCost = isCost && columns.some((one) => one !== column && one.meaning.role === 'totalCost');
    if (hasOtherCost && column.meaning.source) return leftOut(column, 'part');
    const kept = same.find(isAfterAdjustment) ?? same.find(namesPlan) ?? same[0];
    // Only some projects have an adjusted cost, so the first one is read too.
    if (!kept || kept === column || (isCost && column === same[0])) return column;
    if (
      column.meaning.role === 'planned' &&
      isAfterAdjustment(kept) &&
      !isAfterAdjustment(column) &&
      !isPartHead(column)
    )
      return { ...column, meaning: { ...column.meaning, role: 'initial' } };
    return leftOut(column, isPartHead(column) || isBelow(column, kept) ? 'part' : 'repeated');
  });

/** Without regard to the year and month, which are read from these columns where the title lacks them. */
export const readHeaders = ({ heads, nameColumn }: Table, isMediumTerm: boolean): Column[] => {
  const columns: Column[] = [];
  for (const head of heads)
    columns.push(
      head.column === nameColumn
        ? { ...head, meaning: { ...NOTHING, role: 'name' }, note: null }
        : head.isHidden
          ? leftOut(head, 'hidden')
          : guessOne(head, columns.at(-1), isMediumTerm),
    );
  return columns;
};

export const guessColumns = (read: readonly Column[], when: When): Column[] => {
  const hasAssigned = read.some(({ meaning }) => meaning.role === 'assigned');
  const timely = read.map((column): Column => {
    const why = isOfOtherTime(column, when);
    if (why) return leftOut(column, why);
    // Beside "Thủ tướng giao", the carried-over plan is the third amount before adjustments.
    const isInitial =
      hasAssigned &&
      column.meaning.role === 'planned' &&
      column.meaning.kind === 'carried_over' &&
      !isAfterAdjustment(column);
    return isInitial ? { ...column, meaning: { ...column.meaning, role: 'initial' } } : column;
  });
  const related = timely.map((column) =>
    isMoneyRole(column.meaning.role)
      ? relate(
          column,
          timely.filter((one) => one !== column && one.meaning.role === column.meaning.role),
        )
      : column,
  );
  return withoutRepeats(withoutRepeats(related));
};
