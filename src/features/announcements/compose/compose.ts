// Composes the first draft from the figures, the conference and the next resolution, with placeholders for
// judgements that only people can make.
import { AREA_WORDS, AREAS } from '../../../kernel/figures.ts';
import { getPeriod } from '../../../kernel/period.ts';
import {
  type MeasureToWrite,
  type Written,
  writeParagraph,
  writeTargetsSet,
} from '../../../prose/write/index.ts';
import { type Fact, factsByKey, type ScorecardRow, type SnapshotContent } from '../../assessments/index.ts';
import type { Conference } from '../../conferences/index.ts';
import type { Resolution } from '../../resolutions/index.ts';
import type { Block, Content, Run, Section } from '../contract.ts';
import { OTHER_DECISIONS } from '../rules.ts';
import { binder } from './binder.ts';
import { paragraph, todo } from './blocks.ts';
import { countBlocks, countFact } from './counts.ts';
import { earlierParts } from './earlier-parts.ts';
import { targetToWrite } from './measures.ts';
import { decisionItems, openingBlocks } from './opening.ts';
import { inParagraphs } from './paragraphs.ts';
import { withParts } from './parts.ts';
import { RESULTS_OF, resolutionName } from './resolution-name.ts';
import { createResultWriter, type ResultWriter } from './result-writer.ts';
import { shortcomingsSection } from './shortcomings.ts';

export type Material = {
  snapshot: SnapshotContent;
  conference: Conference | null;
  /** Of the members' self-reviews, a public text gets their number and nothing else. */
  selfReviews: number;
  /** The resolution of the coming year with its targets as frozen for this announcement. */
  next: { resolution: Resolution; snapshot: SnapshotContent | null } | null;
};

const present = <T>(values: readonly (T | null)[]): T[] => values.filter((value) => value !== null);

const areaBlocks = (writer: ResultWriter): Block[] => {
  const results = withParts(writer.results.filter(({ isComposed }) => isComposed));
  return AREAS.flatMap((area, at): Block[] => {
    const own = results.filter(({ position }) => position.area === area);
    if (!own.length) return [];
    return [
      { kind: 'heading', text: AREA_WORDS[area].vi },
      ...inParagraphs(own).flatMap((measures, i) => paragraph(writer.write(measures, at + i))),
      ...earlierParts(writer, area),
    ];
  });
};

const resultsSection = (snapshot: SnapshotContent, facts: ReadonlyMap<string, Fact>): Section => ({
  heading: `${RESULTS_OF} ${resolutionName(snapshot)}`,
  blocks: [
    ...countBlocks(snapshot, facts),
    todo('Nhận định chung: bối cảnh, công tác lãnh đạo, chỉ đạo, kết quả nổi bật'),
    ...areaBlocks(createResultWriter(snapshot)),
  ],
});

/** Numbers of the next year are live too where they were frozen. */
const nextRuns = (written: Written, frozen: SnapshotContent | null): Run[] => {
  const total = frozen && countFact(factsByKey(frozen.facts), 'total', null);
  return written.runs.map(({ text, bind }) =>
    total && bind?.part === 'count' ? { text, factId: total.id } : { text },
  );
};

const targetsRuns = (frozen: SnapshotContent): Run[] => {
  const rows: readonly ScorecardRow[] = frozen.rows;
  const measures: MeasureToWrite[] = present(rows.map(targetToWrite));
  const bind = binder(rows, factsByKey(frozen.facts));
  return bind(writeParagraph(null, measures, { period: frozen.period }).runs, 'target');
};

const nextSection = ({ resolution, snapshot }: NonNullable<Material['next']>): Section => {
  const { year } = getPeriod(resolution.period);
  const set = writeTargetsSet({
    id: resolution.id,
    year,
    targets: resolution.targets.length,
    ...(resolution.taskGroups.length && { taskGroups: resolution.taskGroups.length }),
    ...(resolution.theme && { theme: resolution.theme }),
  });
  const groups = resolution.taskGroups.map(({ title }): Run[] => [{ text: title }]);
  return {
    heading: `Phương hướng, nhiệm vụ năm ${year}`,
    blocks: [
      ...paragraph(nextRuns(set, snapshot)),
      ...paragraph(snapshot ? targetsRuns(snapshot) : []),
      ...(groups.length
        ? [
            ...paragraph([{ text: 'Các nhóm nhiệm vụ, giải pháp gồm:' }]),
            { kind: 'list' as const, ordered: true, items: groups },
          ]
        : []),
    ],
  };
};

const otherSection = (conference: Conference, selfReviews: number): Section => {
  const items = decisionItems(conference).map((text): Run[] => [{ text }]);
  if (selfReviews)
    items.push([
      { text: `Hội nghị đã kiểm điểm việc thực hiện nhiệm vụ của ${selfReviews} đồng chí ủy viên.` },
    ]);
  return {
    heading: OTHER_DECISIONS,
    blocks: [
      ...(items.length ? [{ kind: 'list' as const, ordered: false, items }] : []),
      todo('Nội dung khác mà hội nghị đã thống nhất'),
    ],
  };
};

export const composeContent = ({ snapshot, conference, selfReviews, next }: Material): Content => {
  const facts = factsByKey(snapshot.facts);
  return {
    lead: '',
    sections: [
      ...(conference ? [{ heading: null, blocks: openingBlocks(conference) }] : []),
      resultsSection(snapshot, facts),
      shortcomingsSection(snapshot),
      ...(next ? [nextSection(next)] : []),
      ...(conference ? [otherSection(conference, selfReviews)] : []),
      {
        heading: 'Công việc tiếp theo',
        blocks: [todo(`Việc phải làm ngay${conference ? ' sau hội nghị' : ''}: ai, việc gì, khi nào`)],
      },
    ],
  };
};
