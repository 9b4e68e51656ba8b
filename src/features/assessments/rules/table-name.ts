// The name of a target in a table, where no sentence shows that its figures are a fall, a growth or an addition.
import type { Words } from '../../../kernel/problem.ts';
import type { ScorecardRow } from '../contract.ts';

type Target = Pick<ScorecardRow, 'name' | 'operator' | 'method' | 'params'> & {
  indicator: { unit: string | null } | null;
  baselines: readonly { source: { text: string | null } | null }[];
};

/** A target for growth whose name does not state so. */
export const hidesGrowth = ({ name, method, indicator }: Target): boolean =>
  method === 'difference' &&
  indicator?.unit === '%' &&
  !/(?<!giá trị gia |giá trị )tăng|giảm|tốc độ|t[ỷỉ] (?:lệ|trọng)|chỉ số(?! sản xuất)/iu.test(name.vi);

/** "Có thêm 4 xã", in the words of the resolution. In "91% (thêm 4 xã)" the target is the rate. */
export const isPlannedAsMore = ({ baselines }: Pick<Target, 'baselines'>): boolean =>
  /(?<!% \([^()]*)(?:^| )thêm [^,;]*\d/iu.test(baselines[0]?.source?.text ?? '');

const lowerFirst = (name: string): string =>
  name.replace(/^\p{Lu}(?![\p{Lu}\d])/u, (letter) => letter.toLowerCase());

/** Rambutan, chayote and soft-shell turtles have such names. */
const DOUBLED = /( (?!(?:chôm|su|ba) )\p{Ll}+)\1$/u;

/** Drops a last syllable that the document has typed twice. */
export const withoutDoubled = (name: string): string => name.replace(DOUBLED, '$1');

const WELCOMES = /^(?:đón|thu hút) (?=lượt )/iu;
const COUNTS_WORK =
  /^(phục vụ|hoàn thành|xây (?:mới|dựng)|sửa chữa) ((?:lượt|ngày) khách(?: du lịch)?|căn (?:nhà|hộ)(?: ở xã hội)?)$/iu;
const FOUNDS = /^thành lập mới (doanh nghiệp|hợp tác xã)$/iu;
const FOR_WORKERS =
  /(?: cho|(?<=việc làm(?: mới)?|XKLĐ)) (?:lượt )?(?:người lao động|lao động|người)$|(?<=(?:giao|tuyển) quân) (?:thanh niên|công dân)$/iu;

/** A name is what remains of a sentence without its number, and some do not read so: "Đón [8 triệu] lượt khách". */
const quantityName = (name: string): string =>
  withoutDoubled(name)
    .replace(WELCOMES, 'Số ')
    .replace(COUNTS_WORK, (_, verb: string, counted: string) => `Số ${counted} ${lowerFirst(verb)}`)
    .replace(FOUNDS, 'Số $1 thành lập mới')
    .replace(FOR_WORKERS, '');

/** Things that reach a standard and keep it, so that a bare name reads as their total. */
const STOCK = /^(?:số )?((?:xã|thôn|ấp|bản|huyện|trường|làng|khu dân cư|sản phẩm),? (?!hội).*)/iu;

/** "Số xã đạt chuẩn tăng thêm"; null for a name that cannot be taken for a total. */
export const nameAddition = (name: string): string | null => {
  const stock = /thêm|trong năm|(?<!nông thôn) mới/iu.test(name) ? undefined : STOCK.exec(name)?.[1];
  return stock ? `Số ${lowerFirst(stock)} tăng thêm` : null;
};

/** Without "Số", a list of missed targets would seem to name the communes that met the standard. */
const COUNTED = /^(?:xã|thôn|huyện|trường)(?=,? .*(?:chuẩn|nông thôn mới))/iu;

export const levelName = (target: Target): Words => {
  const { vi, en } = target.name;
  const added = isPlannedAsMore(target) && target.indicator?.unit !== '%' ? nameAddition(vi) : null;
  if (added) return { vi: added, en: `${en} (added in the year)` };
  const counted = COUNTED.exec(vi)?.[0].toLowerCase();
  const isCount = counted !== undefined && counted === target.indicator?.unit;
  if (isCount) return { vi: `Số ${lowerFirst(vi)}`, en: en === vi ? `Số ${lowerFirst(en)}` : en };
  return { vi: quantityName(vi), en: en === vi ? quantityName(en) : en };
};

export const tableName = (target: Target): Words => {
  const { vi, en } = target.name;
  if (target.operator !== 'reduce_by')
    return hidesGrowth(target)
      ? { vi: `Tốc độ tăng ${lowerFirst(vi)}`, en: `${en} (growth)` }
      : levelName(target);
  if (/giảm/iu.test(vi)) return target.name;
  // With an initial level, the result is the level reached.
  return target.params.base
    ? { vi: `${vi} (kế hoạch là mức giảm)`, en: `${en} (the plan is a reduction)` }
    : { vi: `Mức giảm ${lowerFirst(vi)}`, en: `${en} (reduction)` };
};
