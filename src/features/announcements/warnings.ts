// Contradictions that the editor and the leader should know of. They do not prevent publishing: a report may count
// another list of targets, and the text may explain that.
import { factsByKey, type SnapshotContent, showsProgress, statedKey } from '../assessments/index.ts';
import { countSubjectId } from '../document-figures/index.ts';
import { statedCounts } from './compose/counts.ts';
import { missedGrowthWarnings } from './compose/missed-growth.ts';
import { statedMissWarnings } from './compose/stated-misses.ts';
import type { Announcement, Content } from './contract.ts';
import type { KnownFact } from './queries/changes.ts';
import type { PeriodReport } from './queries/period-reports.ts';
import { listLines, listRuns } from './rules.ts';

const MET = countSubjectId('met_or_exceeded');

/** "13/24 chỉ tiêu", unless another band follows. */
const COUNT_MET =
  /(\d+)(?:\/| trong (?:tổng số )?)(\d+)\schỉ tiêu(?! (?:ước )?(?:chưa|không|xấp xỉ|gần|đạt (?:trên|dưới|từ)))/gu;

const bothCounts = (stated: string, computed: string) => ({
  code: 'counts_differ',
  message: {
    vi: `Bài nêu hai số chỉ tiêu đạt và vượt: ${stated} theo văn bản, ${computed} theo bảng chỉ tiêu. Nên giữ một số, hoặc giải thích vì sao khác.`,
    en: `The text has two counts of targets met: ${stated} from the documents, ${computed} from the table of targets. Keep one, or explain the difference.`,
  },
});

/** The public page shows the computed counts beside every text. */
const againstTable = (stated: string, computed: string) => ({
  code: 'count_differs_from_table',
  message: {
    vi: `Bài nêu ${stated} chỉ tiêu đạt và vượt, nhưng bảng chỉ tiêu đăng cạnh bài tính được ${computed}. Nên xem lại số liệu, hoặc giải thích vì sao khác.`,
    en: `The text has ${stated} targets met, but the table published beside it has ${computed}. Check the figures, or explain the difference.`,
  },
});

const countWarnings = (
  content: Content,
  facts: ReadonlyMap<string, KnownFact>,
  snapshot: SnapshotContent,
): Announcement['warnings'] => {
  if (snapshot.rows.length === 0 || showsProgress(snapshot)) return [];
  const frozen = factsByKey(snapshot.facts);
  const statedId = frozen.get(statedKey({ subjectId: MET, number: 'value' }))?.id;
  const ofDocuments =
    statedId && statedCounts(snapshot, frozen).find(({ factId }) => factId === statedId)?.text;
  const met = snapshot.counts.find(({ band }) => band === 'met_or_exceeded')?.count ?? 0;
  const computed = `${met}/${snapshot.rows.length}`;
  const printed = [...listLines(content).join('\n').matchAll(COUNT_MET)].map(
    ([, count, total]) => `${Number(count)}/${Number(total)}`,
  );
  const live = listRuns(content).filter(
    ({ factId }) => facts.get(factId ?? '')?.fact.stated?.subjectId === MET,
  );
  const stated = [...live.map(({ text }) => text), ...printed.filter((one) => one === ofDocuments)].find(
    (one) => one !== computed && one !== String(met),
  );
  if (!stated) return [];
  return [printed.includes(computed) ? bothCounts(stated, computed) : againstTable(stated, computed)];
};

export const listWarnings = (
  content: Content,
  facts: ReadonlyMap<string, KnownFact>,
  snapshot: SnapshotContent,
  reports: readonly PeriodReport[],
): Announcement['warnings'] => [
  ...countWarnings(content, facts, snapshot),
  ...missedGrowthWarnings(snapshot),
  ...statedMissWarnings(snapshot, reports),
];
