// A target as its form holds it, and as it is sent.
import type { Target } from '../../../features/resolutions/contract.ts';
import type { BaselineName, Operator } from '../../../kernel/figures.ts';
import { EMPTY_NUMBER, exactOf, type TypedNumber, typedOf } from '../../components/exact-number.ts';

export type BaselineEntry = {
  key: string;
  name: BaselineName;
  value: TypedNumber;
  min: TypedNumber;
  max: TypedNumber;
  /** It is stored as a range. */
  hasBounds?: boolean;
  isRating: boolean;
  illustrative: boolean;
};

export type TargetEntry = {
  indicatorId: string | null;
  title: string;
  operator: Operator;
  ownerUnitId: string | null;
  base: TypedNumber;
  tolerance: TypedNumber;
  steps: string[];
  illustrative: boolean;
  baselines: BaselineEntry[];
};

export const newBaseline = (isRating: boolean): BaselineEntry => ({
  key: crypto.randomUUID(),
  name: 'plan',
  value: EMPTY_NUMBER,
  min: EMPTY_NUMBER,
  max: EMPTY_NUMBER,
  isRating,
  illustrative: false,
});

export const entryOf = (target: Target | null): TargetEntry =>
  target
    ? {
        indicatorId: target.indicator?.id ?? null,
        title: target.title ?? '',
        operator: target.operator,
        ownerUnitId: target.ownerUnit?.id ?? null,
        base: typedOf(target.params.base),
        tolerance: typedOf(target.params.tolerance),
        steps: target.params.steps ?? [],
        illustrative: target.illustrative,
        baselines: target.baselines.map((one) => ({
          key: one.id,
          name: one.name,
          value: typedOf(one.value),
          min: typedOf(one.valueMin),
          max: typedOf(one.valueMax),
          hasBounds: one.valueMin !== null && one.valueMax !== null,
          isRating: one.isRating,
          illustrative: one.illustrative,
        })),
      }
    : {
        indicatorId: null,
        title: '',
        operator: 'eq',
        ownerUnitId: null,
        base: EMPTY_NUMBER,
        tolerance: EMPTY_NUMBER,
        steps: [],
        illustrative: false,
        baselines: [newBaseline(true)],
      };

/** A reduction can be planned as a range too: "giảm 1 – 1,2%". */
export const isRanged = (operator: Operator, { hasBounds = false }: BaselineEntry): boolean =>
  operator === 'range' || (operator === 'reduce_by' && hasBounds);

/** What the form does not show (period, area, method, unit, parts, sources, labels) is kept from the target. */
export const inputOfEntry = (entry: TargetEntry, target: Target | null, period: string) => ({
  ...(target ? inputOfTarget(target) : { period, area: null, unitId: null, parts: [] }),
  indicatorId: entry.indicatorId,
  title: entry.title || null,
  operator: entry.operator,
  // The method follows the requirement when that changes.
  ...(entry.operator !== target?.operator && { method: null }),
  ownerUnitId: entry.ownerUnitId,
  params: {
    base: exactOf(entry.base),
    tolerance: exactOf(entry.tolerance),
    steps: entry.steps.length ? entry.steps : null,
  },
  illustrative: entry.illustrative,
  baselines: entry.baselines.map((one) => {
    const before = target?.baselines.find((kept) => kept.id === one.key);
    const ranged = isRanged(entry.operator, one);
    return {
      ...(before && baselineInput(before)),
      name: one.name,
      value: ranged ? null : exactOf(one.value),
      valueMin: ranged ? exactOf(one.min) : null,
      valueMax: ranged ? exactOf(one.max) : null,
      isRating: one.isRating,
      illustrative: one.illustrative,
    };
  }),
});

export const baselineInput = (one: Target['baselines'][number]) => ({
  name: one.name,
  label: one.label,
  value: one.value,
  valueMin: one.valueMin,
  valueMax: one.valueMax,
  isRating: one.isRating,
  illustrative: one.illustrative,
  note: one.note,
  source: one.source && {
    documentId: one.source.documentId,
    start: one.source.start,
    end: one.source.end,
    text: one.source.text,
  },
});

const sharedInput = (part: Omit<Target['parts'][number], 'indicator'>) => ({
  title: part.title,
  period: part.period,
  operator: part.operator,
  method: part.method,
  params: part.params,
  area: part.area,
  ownerUnitId: part.ownerUnit?.id ?? null,
  unitId: part.unit.id,
  illustrative: part.illustrative,
  baselines: part.baselines.map(baselineInput),
});

/** A target as it would be sent to make the same one again. */
export const inputOfTarget = (target: Target) => ({
  ...sharedInput(target),
  indicatorId: target.indicator?.id ?? null,
  parts: target.parts.map((part) => ({ ...sharedInput(part), indicatorId: part.indicator?.id ?? '' })),
});
