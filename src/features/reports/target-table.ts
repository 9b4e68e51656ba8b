// The table of all targets in a report, in the order of the resolution.

import type { Run, TableBlock } from '../../formats/write/index.ts';
import { BAND_WORDS, BASELINE_WORDS, isPartial } from '../../kernel/figures.ts';
import type { Lang } from '../../kernel/problem.ts';
import { factText, figureText, planText } from '../announcements/index.ts';
import { partRows, type ScorecardRow } from '../assessments/index.ts';
import type { LiveRuns } from './live-runs.ts';

const COLUMNS = [
  { vi: 'TT', en: 'No.', width: 0.7, align: 'left' },
  { vi: 'Chỉ tiêu', en: 'Target', width: 4, align: 'left' },
  { vi: 'Kế hoạch', en: 'Plan', width: 2.6, align: 'right' },
  { vi: 'Kết quả', en: 'Result', width: 2.2, align: 'right' },
  { vi: 'So kế hoạch', en: 'Of plan', width: 1.8, align: 'right' },
  { vi: 'Xếp loại', en: 'Rating', width: 2.2, align: 'left' },
  { vi: 'Đơn vị chủ trì', en: 'Lead agency', width: 2.4, align: 'left' },
] as const;
const NOTHING: Run[] = [{ text: '–' }];

const planCell = (row: ScorecardRow, live: LiveRuns, lang: Lang): Run[] => {
  const plans = row.baselines.flatMap((baseline): Run[][] => {
    const text = planText(baseline, row.indicator?.unit ?? null);
    if (!text) return [];
    const name = baseline.label ?? BASELINE_WORDS[baseline.name][lang];
    return [
      [
        ...live.number(text[lang], live.find(row.targetId, 'plan', baseline.name)),
        ...(row.baselines.length > 1 ? [{ text: ` (${name})` }] : []),
      ],
    ];
  });
  return plans.length ? plans.flatMap((plan, i) => (i ? [{ text: '; ' }, ...plan] : plan)) : NOTHING;
};

const cellsOf = (row: ScorecardRow, live: LiveRuns, lang: Lang): (string | Run[])[] => {
  const rated = row.baselines.find((one) => one.isRating) ?? row.baselines[0];
  const share = rated && live.find(row.targetId, 'attainment', rated.name);
  const { result, indicator } = row;
  return [
    row.name[lang],
    planCell(row, live, lang),
    result?.value == null
      ? NOTHING
      : live.number(
          figureText(result.value, indicator?.unit ?? null, lang),
          live.find(row.targetId, 'value'),
        ),
    share ? live.number(factText(share)[lang], share) : NOTHING,
    row.declared === null && result && isPartial(result)
      ? row.rating.explanation[lang]
      : live.number(row.planPeriod ? '–' : BAND_WORDS[row.band][lang], live.find(row.targetId, 'band')),
    row.ownerUnit?.name ?? '–',
  ];
};

export const targetTable = (rows: readonly ScorecardRow[], live: LiveRuns, lang: Lang): TableBlock => ({
  kind: 'table',
  landscape: true,
  columns: COLUMNS.map(({ width, align, ...header }) => ({ header: header[lang], width, align })),
  rows: rows.flatMap((row) => [
    [String(row.ordinal), ...cellsOf(row, live, lang)],
    ...partRows(row).map((part) => ['–', ...cellsOf(part, live, lang)]),
  ]),
});
