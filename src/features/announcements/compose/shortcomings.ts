// The section that names the targets which were not met.
import { lowerFirst } from '../../../prose/write/index.ts';
import type { ScorecardRow, SnapshotContent } from '../../assessments/index.ts';
import type { Run, Section } from '../contract.ts';
import { writeOutName } from './abbreviations.ts';
import { paragraph, todo } from './blocks.ts';
import { disputedRatings } from './disputed-ratings.ts';
import { growthName, OF_PLAN } from './measures.ts';
import { rateName } from './stated.ts';

export const SHORTCOMINGS = 'Hạn chế';

const NOT_MET = new Set(['over_80', '50_to_80', 'under_50', 'not_scored']);

const isPlannedFall = (row: ScorecardRow): boolean =>
  growthName(row) !== null && Number(row.baselines[0]?.value ?? row.baselines[0]?.valueMax) < 0;

/** Without its figure, "dịch vụ" does not show that its growth fell short. */
const shortcomingName = (row: ScorecardRow): string =>
  (isPlannedFall(row) ? `Mức giảm ${lowerFirst(row.name.vi)}` : growthName(row)) ??
  rateName(
    row.name.vi
      .replace(OF_PLAN, '')
      .replace(/^cơ cấu kinh tế:? (?=\S)/iu, 'Tỷ trọng ')
      .replace(/^(?:đón|thu hút) (?=lượt )/iu, 'Số '),
    row.indicator?.unit ?? null,
    row.operator === 'reduce_by',
  );

const listTargets = (rating: string, rows: readonly ScorecardRow[]): Run[] => {
  const names = rows.map((row) => lowerFirst(writeOutName(shortcomingName(row))));
  if (names.length < 2) return names.map((name) => ({ text: `Chỉ tiêu ${rating} là ${name}.` }));
  return [{ text: `Các chỉ tiêu ${rating} gồm: ${names.join('; ')}.` }];
};

export const missedTargets = ({ rows }: SnapshotContent): Run[] =>
  listTargets(
    'chưa đạt',
    rows.filter(({ band }) => NOT_MET.has(band)),
  );

export const nearlyMetTargets = ({ rows }: SnapshotContent): Run[] =>
  listTargets(
    'xấp xỉ đạt',
    rows.filter(({ band }) => band === 'nearly_met'),
  );

export const shortcomingsSection = (snapshot: SnapshotContent): Section => {
  const text = [...missedTargets(snapshot), ...nearlyMetTargets(snapshot)].map((run) => run.text).join(' ');
  return {
    heading: SHORTCOMINGS,
    blocks: [
      ...paragraph(text ? [{ text }] : []),
      ...disputedRatings(snapshot),
      todo('Hạn chế và nguyên nhân; trách nhiệm và bài học'),
    ],
  };
};
