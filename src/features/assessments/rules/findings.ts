// Finds figures that contradict each other. Findings are shown to the user, never resolved automatically.
import { decimal } from '../../../kernel/decimal.ts';
import { BAND_WORDS, BASELINE_WORDS, type BaselineName, type StatedType } from '../../../kernel/figures.ts';
import { formatDay, formatDecimal } from '../../../kernel/format.ts';
import type { Lang, Words } from '../../../kernel/problem.ts';
import type { Finding, ScorecardRow } from '../contract.ts';
import { agrees, growth, planAgrees } from './change.ts';
import { impliedBase } from './score.ts';

/** A figure with what the checks need: its value, the changes stated in its source, and its location. */
export type Figure = {
  id: string;
  value: string | null;
  kind: string;
  vintage: string;
  stated: readonly { type: StatedType; value: string }[];
  source: Finding['sources'][number] | null;
  supersededAt: string | null;
};

const both = (make: (lang: Lang) => string): Words => ({ vi: make('vi'), en: make('en') });
const percent = (value: string, lang: Lang) => `${formatDecimal(value, lang, { decimals: 2, sign: true })}%`;
const sourcesOf = (...figures: (Figure | null | undefined)[]) => figures.flatMap((one) => one?.source ?? []);

/** Declared bands that differ from the computed ones, with reason and date. */
export const declaredDiffers = (rows: readonly ScorecardRow[]): Finding[] =>
  rows.flatMap((row) => {
    const { declared } = row;
    if (!declared || !row.differs) return [];
    return {
      code: 'declared_differs',
      message: {
        vi: `${row.name.vi}: hệ thống xếp “${BAND_WORDS[row.computedBand].vi}”, cấp ủy xếp “${BAND_WORDS[row.band].vi}”`,
        en: `${row.name.en}: computed “${BAND_WORDS[row.computedBand].en}”, declared “${BAND_WORDS[row.band].en}”`,
      },
      detail: {
        vi: `${declared.reason} (${formatDay(declared.declaredAt)})`,
        en: `${declared.reason} (${formatDay(declared.declaredAt, 'en')})`,
      },
      targetId: row.targetId,
      indicatorId: row.indicator?.id ?? null,
      valueIds: row.result?.valueId ? [row.result.valueId] : [],
      sources: [],
    };
  });

/** A growth rate reported as an indicator of its own that differs from the growth of the level. */
export const growthDiffers = (subject: {
  name: Words;
  targetId: string | null;
  indicatorId: string;
  rate: Figure;
  level: Figure;
  previousLevel: Figure | null;
}): Finding | null => {
  const { rate, level, previousLevel } = subject;
  const { value: stated } = rate;
  if (stated === null) return null;
  const computed =
    level.value !== null && previousLevel?.value ? growth(level.value, previousLevel.value) : null;
  const other = level.stated.find(({ type }) => type === 'yoy_pct')?.value ?? computed;
  if (other === null || agrees(stated, other)) return null;
  return {
    code: 'growth_differs',
    message: both((lang) =>
      lang === 'vi'
        ? `${subject.name.vi}: ${percent(stated, lang)} ở một chỗ, ${percent(other, lang)} ở chỗ khác`
        : `${subject.name.en}: ${percent(stated, lang)} in one place, ${percent(other, lang)} in another`,
    ),
    detail: { vi: 'khác kỳ hoặc khác giá?', en: 'another period, or another price basis?' },
    targetId: subject.targetId,
    indicatorId: subject.indicatorId,
    valueIds: [rate.id, level.id],
    sources: sourcesOf(rate, level),
  };
};

/** Two documents, or an actual figure and an estimate, give different figures of the same vintage for one cell. */
export const twoValues = (
  row: Pick<ScorecardRow, 'name' | 'targetId' | 'indicator'>,
  figures: readonly Figure[],
): Finding | null => {
  const given = figures.flatMap((one) => (one.value === null ? [] : [{ ...one, value: one.value }]));
  for (const [i, a] of given.entries())
    for (const b of given.slice(i + 1)) {
      const bothCurrent = a.supersededAt === null && b.supersededAt === null && a.kind !== b.kind;
      const twoPapers = a.source && b.source && a.source.documentId !== b.source.documentId;
      const forecast = a.kind === 'forecast' || b.kind === 'forecast';
      if (forecast || a.vintage !== b.vintage || decimal(a.value).eq(b.value) || !(bothCurrent || twoPapers))
        continue;
      return {
        code: 'two_values',
        message: both((lang) =>
          lang === 'vi'
            ? `${row.name.vi}: hai số cho cùng một kỳ, ${formatDecimal(a.value, lang)} và ${formatDecimal(b.value, lang)}`
            : `${row.name.en}: two figures for one period, ${formatDecimal(a.value, lang)} and ${formatDecimal(b.value, lang)}`,
        ),
        detail: null,
        targetId: row.targetId,
        indicatorId: row.indicator?.id ?? null,
        valueIds: [a.id, b.id],
        sources: sourcesOf(a, b),
      };
    }
  return null;
};

/** Estimates and rounded figures of many units rarely add up exactly. */
const SUM_TOLERANCE = '1.02';

/** The units below add up to more than the figure of the whole. Less is usual: not every unit reports. */
export const unitsExceedWhole = (
  row: Pick<ScorecardRow, 'name' | 'targetId' | 'indicator'>,
  whole: Figure,
  { total, unitCount }: { total: string; unitCount: number },
): Finding | null => {
  const { value } = whole;
  if (value === null || decimal(value).isNegative() || decimal(value).times(SUM_TOLERANCE).gte(total))
    return null;
  return {
    code: 'two_values',
    message: {
      vi: `${row.name.vi}: ${unitCount} đơn vị cộng lại là ${formatDecimal(total)}, lớn hơn số chung ${formatDecimal(value)}`,
      en: `${row.name.en}: the total of ${unitCount} ${unitCount === 1 ? 'unit' : 'units'} is ${formatDecimal(total, 'en')}, more than the ${formatDecimal(value, 'en')} of the whole`,
    },
    detail: { vi: 'tính trùng hoặc khác phạm vi?', en: 'counted twice, or another scope?' },
    targetId: row.targetId,
    indicatorId: row.indicator?.id ?? null,
    valueIds: [whole.id],
    sources: sourcesOf(whole),
  };
};

const BASELINE_OF: Partial<Record<StatedType, BaselineName>> = {
  pct_of_plan: 'plan',
  pct_of_central_estimate: 'central',
  pct_of_local_estimate: 'local',
};

/** "N % of plan" in the source implies another plan than the adopted one. */
export const impliedPlanDiffers = (
  row: Pick<ScorecardRow, 'name' | 'targetId' | 'indicator' | 'baselines'>,
  figure: Figure,
): Finding[] =>
  figure.stated.flatMap((stated): Finding[] => {
    const name = BASELINE_OF[stated.type];
    const baseline = row.baselines.find((one) => one.name === name);
    const plan = baseline?.value;
    if (!plan || figure.value === null || planAgrees(figure.value, stated.value, plan)) return [];
    const implied = impliedBase(figure.value, stated.value);
    if (implied === null) return [];
    const words = BASELINE_WORDS[baseline.name];
    return [
      {
        code: 'implied_plan',
        message: both((lang) => {
          const shown = formatDecimal(implied, lang, { decimals: row.indicator?.decimals ?? 2 });
          const pct = formatDecimal(stated.value, lang);
          return lang === 'vi'
            ? `${row.name.vi}: nguồn ghi ${pct}% tức kế hoạch ${shown}, nghị quyết ghi ${formatDecimal(plan)}`
            : `${row.name.en}: the source says ${pct}%, a plan of ${shown}; the resolution says ${formatDecimal(plan, 'en')}`;
        }),
        detail: words,
        targetId: row.targetId,
        indicatorId: row.indicator?.id ?? null,
        valueIds: [figure.id],
        sources: [...sourcesOf(figure), ...(baseline.source ? [baseline.source] : [])],
      },
    ];
  });

/** The growth stated in the source differs from the growth between the two levels. */
export const statedChangeDiffers = (
  row: Pick<ScorecardRow, 'name' | 'targetId' | 'indicator' | 'change'>,
  figure: Figure,
): Finding | null => {
  const stated = figure.stated.find(
    ({ type }) => type === (row.change?.mode === 'points' ? 'yoy_pp' : 'yoy_pct'),
  );
  if (!stated || row.change?.basis !== 'computed' || agrees(stated.value, row.change.value)) return null;
  const computed = row.change.value;
  return {
    code: 'stated_change_differs',
    message: both((lang) =>
      lang === 'vi'
        ? `${row.name.vi}: nguồn ghi ${percent(stated.value, lang)} so với cùng kỳ, tính từ số liệu là ${percent(computed, lang)}`
        : `${row.name.en}: the source says ${percent(stated.value, lang)} on the year, the figures give ${percent(computed, lang)}`,
    ),
    detail: null,
    targetId: row.targetId,
    indicatorId: row.indicator?.id ?? null,
    valueIds: [figure.id, ...(row.change.previousValueId ? [row.change.previousValueId] : [])],
    sources: sourcesOf(figure),
  };
};
