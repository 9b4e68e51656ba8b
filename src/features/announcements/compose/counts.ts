// How many targets were met: as the scorecard computes it, and as documents state it.

import { isPartial } from '../../../kernel/figures.ts';
import { getPeriod, periodName } from '../../../kernel/period.ts';
import type { YearResult } from '../../../kernel/stated.ts';
import { TARGET_GROUPS } from '../../../kernel/target-groups.ts';
import { type CountsToWrite, lowerFirst, writeCounts } from '../../../prose/write/index.ts';
import {
  type Fact,
  factKey,
  measuredRows,
  type ScorecardRow,
  type SnapshotContent,
  showsProgress,
  statedKey,
} from '../../assessments/index.ts';
import { countSubjectId, findCountSubject } from '../../document-figures/index.ts';
import type { Block, Run } from '../contract.ts';
import { RESULTS_OF } from '../rules.ts';
import { paragraph, todo } from './blocks.ts';
import { isNewer } from './repeats.ts';
import { resolutionName } from './resolution-name.ts';
import { rivalReminder } from './rival-figures.ts';
import { shortened, targetName } from './target-name.ts';

export const countFact = (facts: ReadonlyMap<string, Fact>, part: 'count' | 'total', band: Fact['band']) =>
  facts.get(factKey({ targetId: null, part, baseline: null, band }));

const hasEstimate = (rows: readonly ScorecardRow[]): boolean =>
  measuredRows(rows).some(({ result }) => result?.kind === 'estimate' || result?.vintage === 'estimate');

/** "Ước đạt" describes the targets of a count, so an estimate in another band does not mark it. */
export const countsToWrite = ({ rows, counts }: SnapshotContent): CountsToWrite => {
  const hasEdge = rows.some(({ band, rating }) => band === 'over_80' && Number(rating?.score) === 80);
  return {
    total: rows.length,
    counts: counts.map(({ band, count }) => ({
      id: band,
      band,
      count,
      kind: hasEstimate(rows.filter((row) => row.band === band)) ? 'estimate' : 'actual',
      isFromEdge: hasEdge && band === 'over_80',
    })),
  };
};

/** Counts by band with the total, each bound to its fact. */
export const countsRuns = (snapshot: SnapshotContent, facts: ReadonlyMap<string, Fact>): Run[] => {
  if (showsProgress(snapshot)) return [];
  const written = writeCounts(countsToWrite(snapshot), {
    subject: `${RESULTS_OF} ${resolutionName(snapshot)}`,
  });
  return written.runs.map(({ text, bind }) => {
    const fact = bind && countFact(facts, 'count', bind.measureId as Fact['band']);
    return fact ? { text, factId: fact.id } : { text };
  });
};

export const totalOf = ({ relations }: YearResult) =>
  relations.find(({ type }) => type === 'ratio')?.denominator;

/** Of fewer targets than this share of the resolution's, a count is that of one area. */
const LEAST_COUNTED = 0.55;

/** The groups among these are for figures that were saved without one. */
const OF_ONE_AREA =
  /\d chỉ tiêu (?:về )?(?:kinh tế|xã hội|môi trường|y tế|giáo dục|du lịch|nông nghiệp|nông thôn mới|chuyển đổi số)(?! ?[-–,]| và| xã)/u;
/** A text that names several areas adds them up. */
const isOfOneArea = ({ source: { text } }: YearResult): boolean =>
  OF_ONE_AREA.test(text ?? '') && text?.match(/chỉ tiêu/gu)?.length === 1;

const bandOf = ({ subjectId }: YearResult) => findCountSubject(subjectId)?.band;
const rankOf = ({ subjectId }: YearResult): number => findCountSubject(subjectId)?.rank ?? 0;

/** Counts of different lists of targets do not add up, and a single one without a total says little. */
const chooseOneList = (counts: readonly YearResult[]): YearResult[] => {
  const bands = counts.filter((one) => bandOf(one) !== 'exceeded');
  const leading = bands.find(totalOf) ?? bands[0];
  if (!leading) return [];
  const ofList = bands.filter((one) =>
    totalOf(one) ? totalOf(one) === totalOf(leading) : one.source.documentId === leading.source.documentId,
  );
  // Where a later document counts again, the other bands of an earlier one no longer add up with it.
  const newest = ofList.reduce((a, b) => (isNewer(b, a) ? b : a));
  const met = ofList.find((one) => bandOf(one) === 'met_or_exceeded');
  const isWithMet = ({ source }: YearResult) => source.documentId === met?.source.documentId;
  const alike = isWithMet(newest) ? ofList.filter(isWithMet) : ofList;
  if (alike.length === 1 && !totalOf(leading)) return [];
  const exceeded = counts.filter(
    (one) => met && bandOf(one) === 'exceeded' && isWithMet(one) && totalOf(one) === totalOf(met),
  );
  return [...alike, ...exceeded].sort((a, b) => rankOf(a) - rankOf(b));
};

const listCounts = (snapshot: SnapshotContent): YearResult[] => {
  const targets = snapshot.rows.length;
  return chooseOneList(
    snapshot.results.filter(
      (one) =>
        findCountSubject(one.subjectId)?.group === null &&
        !isOfOneArea(one) &&
        Number(totalOf(one) ?? targets) >= targets * LEAST_COUNTED,
    ),
  );
};

/** Those that are older than the count of all targets need not add up to it. */
const listGroupCounts = (snapshot: SnapshotContent): YearResult[] => {
  const [whole] = listCounts(snapshot);
  const isCurrent = (one: YearResult) =>
    !whole || one.source.documentId === whole.source.documentId || !isNewer(whole, one);
  return TARGET_GROUPS.flatMap((group) =>
    chooseOneList(
      snapshot.results.filter((one) => findCountSubject(one.subjectId)?.group === group && isCurrent(one)),
    ),
  );
};

/** "13/24", as the scorecard computes it and as a document states it. */
const countsMet = (snapshot: SnapshotContent): { computed: string; stated: string | null } => {
  const { rows, counts } = snapshot;
  const stated = listCounts(snapshot).find(
    ({ subjectId }) => subjectId === countSubjectId('met_or_exceeded'),
  );
  const met = counts.find(({ band }) => band === 'met_or_exceeded')?.count ?? 0;
  const total = stated && totalOf(stated);
  return { computed: `${met}/${rows.length}`, stated: stated && total ? `${stated.value}/${total}` : null };
};

/** An announcement has one count, and only the editor knows which is right. */
const differingCounts = (snapshot: SnapshotContent): Block[] => {
  const { computed, stated } = countsMet(snapshot);
  if (!stated || snapshot.rows.length === 0 || stated === computed) return [];
  return [
    todo(
      `Bảng chỉ tiêu tính được ${computed} chỉ tiêu đạt và vượt, văn bản nêu ${stated}: đối chiếu, rồi giữ một trong hai đoạn trên`,
    ),
  ];
};

const writeStated = (
  lead: string,
  counts: readonly YearResult[],
  facts: ReadonlyMap<string, Fact>,
): Run[] => [
  ...counts.flatMap((result, i): Run[] => {
    const isPart = bandOf(result) === 'exceeded';
    const total = isPart ? null : totalOf(result);
    const fact = facts.get(statedKey({ subjectId: result.subjectId, number: 'value' }));
    return [
      { text: i === 0 ? `${lead}, có ` : isPart ? ', trong đó ' : '; ' },
      { text: `${result.value}${total ? `/${total}` : ''}`, ...(fact && { factId: fact.id }) },
      { text: ` ${lowerFirst(result.name)}` },
    ];
  }),
  { text: '.' },
];

/**
 * "Theo văn bản số 12-BC/TU, có 13/24 chỉ tiêu đạt và vượt": counts stated by documents, besides those of the scorecard.
 */
export const statedCounts = (snapshot: SnapshotContent, facts: ReadonlyMap<string, Fact>): Run[] => {
  const counted = listCounts(snapshot);
  const [first] = counted;
  const { computed, stated } = countsMet(snapshot);
  if (!first || (counted.length === 1 && stated === computed)) return [];
  // The title of an internal document stays inside.
  const { number } = first.source;
  return writeStated(`Theo ${number ? `văn bản số ${number}` : 'báo cáo'}`, counted, facts);
};

/** "Theo lĩnh vực, có 9/10 chỉ tiêu kinh tế đạt và vượt; …". */
export const groupCounts = (snapshot: SnapshotContent, facts: ReadonlyMap<string, Fact>): Run[] => {
  const counted = listGroupCounts(snapshot);
  return counted.length ? writeStated('Theo lĩnh vực', counted, facts) : [];
};

const MOST_NAMED = 5;

const hasNoData = ({ band }: ScorecardRow): boolean => band === 'no_data';

/** A compound target is counted once, so its parts share one entry. */
const quoteMissing = (row: ScorecardRow): string =>
  `“${shortened(measuredRows([row]).filter(hasNoData).map(targetName).join('; ') || row.name.vi)}”`;

/** A document often states the figure under another name, so the count and the list of missed targets may both be short. */
const missingFigures = ({ rows, results }: SnapshotContent): Block[] => {
  const names = rows.filter(hasNoData).map(quoteMissing);
  if (!names.length || !results.length) return [];
  const listed = names.slice(0, MOST_NAMED).join(', ');
  const more = names.length > MOST_NAMED ? ` và ${names.length - MOST_NAMED} chỉ tiêu khác` : '';
  return [
    todo(
      `Chưa có số liệu: ${listed}${more}. Văn bản có thể nêu dưới tên khác; bổ sung rồi xem lại số chỉ tiêu đạt và chưa đạt`,
    ),
  ];
};

/** Many targets are measured only once a year, so only a period without any figure needs a reminder. */
const missingProgress = ({ rows, period }: SnapshotContent): Block[] =>
  measuredRows(rows).some(({ result }) => result?.value && !isPartial(result))
    ? []
    : [
        todo(
          `Chưa chỉ tiêu nào có số liệu ${periodName(getPeriod(period))}. Nhập báo cáo của kỳ này, hoặc xem lại kỳ của hội nghị`,
        ),
      ];

export const countReminders = (snapshot: SnapshotContent): Block[] => [
  ...listCounts(snapshot)
    .slice(0, 1)
    .flatMap((count) => rivalReminder(count.name, count)),
  ...(showsProgress(snapshot)
    ? missingProgress(snapshot)
    : [...differingCounts(snapshot), ...missingFigures(snapshot)]),
];

export const countBlocks = (snapshot: SnapshotContent, facts: ReadonlyMap<string, Fact>): Block[] => [
  ...paragraph(countsRuns(snapshot, facts)),
  ...paragraph(statedCounts(snapshot, facts)),
  ...countReminders(snapshot),
  ...paragraph(groupCounts(snapshot, facts)),
];
