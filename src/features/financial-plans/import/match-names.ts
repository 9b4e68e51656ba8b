// Matches the wording of a form with the rows and columns of a plan.
import { foldLabel } from '../../../kernel/folding.ts';
import {
  columnOf,
  lastYearOf,
  listColumns,
  type MoneyUnit,
  type PlanPeriod,
  ROW_CODES,
  ROWS,
  type RowCode,
  type Stage,
} from '../contract.ts';

/** Without numbering, remarks in brackets, punctuation and abbreviations. */
export const simplifyName = (text: string): string =>
  foldLabel(text)
    .replace(/^(?:[ivx]+|[a-h]|\d+(?:\.\d+)*)\s*[.)\-/]\s*/, '')
    .replace(/\([^()]*\)/g, ' ')
    .replace(/[^a-z0-9]+/g, ' ')
    .replace(/\bnsnn\b/g, 'ngan sach nha nuoc')
    .replace(/\bnsdp\b/g, 'ngan sach dia phuong')
    .replace(/\bnstw\b/g, 'ngan sach trung uong')
    .replace(/\bns\b/g, 'ngan sach')
    .replace(/\bti\b/g, 'ty')
    .trim()
    .replace(/^(?:trong do )?(?:tong (?:so |nguon )?)?/, '');

const WORDINGS: readonly [RowCode, RegExp][] = [
  ['grdp', /^(grdp|san pham (trong nuoc|tren dia ban))( theo)?( gia hien hanh)?$/],
  ['grdp_growth', /^(toc do )?tang( truong)? (grdp|kinh te)$/],
  ['cpi', /^(chi so gia( tieu dung)?|cpi|lam phat)( binh quan)?$/],
  ['revenue', /^thu ngan sach( nha nuoc)? tren dia ban( tinh)?$|^thu ngan sach nha nuoc$/],
  ['land_use', /^(thu )?(tu )?(tien )?su dung dat$/],
  ['lottery', /^(thu )?(tu )?(hoat dong )?xo so( kien thiet)?$/],
  ['import_export', /^thu (can doi )?(tu )?(hoat dong )?(xuat( khau)? nhap khau|xnk)$/],
  ['crude_oil', /^thu dau tho$/],
  ['own_revenue', /^thu (ngan sach )?(dia phuong )?(duoc )?huong theo phan cap$/],
  ['own_full', /^(cac khoan )?thu (ngan sach dia phuong )?(duoc )?huong 100$/],
  ['own_shared', /^(thu|cac khoan thu) .*phan chia( .*ty le.*)?$/],
  ['transfers', /^(thu )?bo sung tu ngan sach (cap tren|trung uong)$/],
  ['balancing', /^(thu |so )?bo sung can doi( ngan sach)?$/],
  ['targeted', /^(thu |so )?bo sung co muc tieu$/],
  ['surplus_brought', /^thu ket du ngan sach/],
  ['carried_forward', /^thu chuyen nguon( (tu )?nam truoc( chuyen sang)?)?$/],
  ['interest', /^chi tra (no )?lai\b/],
  ['reserve_fund', /^(chi )?bo sung quy du tru tai chinh$/],
  ['contingency', /^(chi )?du phong( ngan sach)?$/],
  ['salary_reform', /^chi (tao nguon )?.*(dieu chinh|cai cach) tien luong$/],
  ['programmes', /^chi (cac )?chuong trinh muc tieu$/],
  ['carried_on', /^chi chuyen nguon$/],
  ['deficit', /^boi chi( ngan sach dia phuong)?( boi thu( ngan sach dia phuong)?)?$/],
  ['borrowing', /^(muc )?vay (trong (ky|nam)|cua ngan sach dia phuong)$/],
  ['borrowed_for_deficit', /^vay (de )?bu( dap)? boi chi$/],
  ['borrowed_to_repay', /^vay tra no goc$/],
  ['debt_opening', /^(muc )?du no dau (ky|nam)$/],
  ['repaid', /^(chi )?tra no goc( vay)?( trong (ky|nam)| cua ngan sach dia phuong)?$/],
  ['repaid_by_loans', /^tu nguon vay( de tra no goc)?$/],
  ['repaid_by_savings', /^tu nguon boi thu\b/],
  ['debt_closing', /^(muc )?du no cuoi (ky|nam)$/],
  ['debt_ceiling', /^(han )?muc du no (vay )?toi da\b/],
];

const SECTORS: readonly [RowCode, RegExp][] = [
  ['agriculture_growth', /^(khu vuc )?nong( nghiep)? lam\b/],
  ['industry_growth', /^(khu vuc )?cong nghiep( va)? xay dung$/],
  ['services_growth', /^(khu vuc )?(thuong mai )?dich vu$/],
];

const OWN_NAMES = new Map(ROW_CODES.map((row) => [simplifyName(ROWS[row].name.vi), row]));

/** `above`: the row of the line before. A sector is a growth rate only below GRDP growth; elsewhere it is a share. */
export const matchRow = (text: string, above: RowCode | null = null): RowCode | null => {
  const name = simplifyName(text);
  const wordings = above?.endsWith('_growth') ? [...WORDINGS, ...SECTORS] : WORDINGS;
  return OWN_NAMES.get(name) ?? wordings.find(([, pattern]) => pattern.test(name))?.[0] ?? null;
};

export const isRatioName = (text: string): boolean =>
  /^(toc do tang|ty le|ty trong)\b/.test(simplifyName(text));

/** Forms 09 and 11 describe one tier of the local budget, whose figures are not those of the whole. */
export const namesTier = (text: string): boolean =>
  /^(ngan sach|(du kien |tong hop )?(du toan )?chi ngan sach) (cap )?(tinh|huyen|xa)( theo .*)?$/.test(
    simplifyName(text),
  );

export const findMoneyUnit = (text: string): MoneyUnit | null => {
  const found =
    /(?:^|[^a-z])(?:(nghin ty|ngan ty|ty|ti|trieu|tr|nghin|ngan|1[.,]?000)\.? ?)?(?:dong|vnd|d)(?![a-z])/.exec(
      foldLabel(text),
    );
  if (!found || found[1]?.endsWith(' ty')) return null;
  if (!found[1]) return 'dong';
  return /^t[yi]/.test(found[1]) ? 'billion' : found[1].startsWith('tr') ? 'million' : 'thousand';
};

const SPAN = /(?<!\d)(20\d\d) ?(?:[-_/ ]|den(?: nam)?) ?(20\d\d)(?!\d)/;
const ORDINALS = ['nhat', 'hai', 'ba', 'tu', 'nam'];

const findYear = (head: string, start: number): number | null => {
  const stated = [...head.matchAll(/(?<!\d)20\d\d(?!\d)/g)].at(-1)?.[0];
  if (stated) return Number(stated);
  const ordinal = /nam thu (nhat|hai|ba|tu|nam|[1-5])\b/.exec(head)?.[1];
  if (ordinal) return start + (Number(ordinal) || ORDINALS.indexOf(ordinal) + 1) - 1;
  const relative = /\bnam n\b ?(?:([-+]) ?(\d))?/.exec(head);
  if (relative) return start + Number(`${relative[1] ?? ''}${relative[2] ?? 0}`);
  return head.includes('nam hien hanh') ? start - 1 : null;
};

const STAGE_WORDS: readonly [Stage, RegExp][] = [
  ['estimate', /\b(uoc|uth)\b/],
  ['result', /\b(quyet toan|thuc hien|ket qua|th)\b/],
  ['central', /\b(trung uong|tw|bo tai chinh|btc|thu tuong)\b/],
  ['budget', /\b(du toan|dt|hdnd|phan dau)\b/],
];

/** Null for comparisons, remarks, and years that the plan does not have. */
export const matchColumn = (plan: PlanPeriod, text: string): string | null => {
  const head = foldLabel(text);
  if (/so sanh|so voi|%|t[yi] le|toc do|binh quan|ghi chu|tuyet doi|tuong doi|chenh lech/.test(head))
    return null;
  const span = SPAN.exec(head);
  const start = span ? Number(span[1]) : plan.firstYear - (/(giai doan|ky) truoc/.test(head) ? 5 : 0);
  const year = findYear(head.replace(SPAN, ''), start);
  const stage = STAGE_WORDS.find(([, pattern]) => pattern.test(head))?.[0];
  const columns = listColumns(plan);
  const choose = (...candidates: string[]) => candidates.find((one) => columns.includes(one)) ?? null;
  if (year !== null) {
    if (stage === 'result' && plan.kind === 'three_year') return choose(columnOf(year, 'estimate'));
    if (stage) return choose(columnOf(year, stage));
    return choose(columnOf(year, 'plan'), columnOf(year, 'budget'), columnOf(year, 'result'));
  }
  const isDone = stage === 'result' || stage === 'estimate';
  if (start === plan.firstYear - 5) return choose(isDone ? 'previous_done' : 'previous_plan');
  const isOwnPeriod = span
    ? start === plan.firstYear && Number(span[2]) === lastYearOf(plan)
    : /giai doan|khung|5 nam/.test(head);
  return isOwnPeriod && !isDone ? choose('frame') : null;
};
