import type { MeasureFact } from '../contract.ts';

/** The figure, or the range, is itself a growth rate. */
export const isGrowthFigure = ({
  unit,
  value,
  valueMin,
  relations,
}: Pick<MeasureFact, 'unit' | 'value' | 'valueMin' | 'relations'>): boolean =>
  unit === '%' &&
  relations.some((one) => one.type === 'yoy_pct' && (one.value ?? one.valueMin) === (value ?? valueMin));

const FALL = /^(?:(?:mức|t[ỷỉ] lệ|tốc độ) )?(?:kéo |cắt )?giảm (?!còn|xuống)/iu;
const OF_RATE = /t[ỷỉ] (?:suất|trọng)|nghèo|(?:^|mức )sinh/iu;

export const withoutFall = (name: string): string => name.replace(FALL, '');

/** The name says that a count fell: "kéo giảm tội phạm". Poverty falls by points, which are no growth. */
export const isNamedFall = (name: string): boolean => FALL.test(name) && !OF_RATE.test(withoutFall(name));
