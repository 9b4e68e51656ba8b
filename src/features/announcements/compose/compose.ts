// Composes the first draft from the figures, the conference and the next resolution, with placeholders for
// judgements that only people can make.
import { AREA_WORDS, AREAS } from '../../../kernel/figures.ts';
import { itemAt } from '../../../kernel/must-get.ts';
import { type Fact, factsByKey, type SnapshotContent } from '../../assessments/index.ts';
import type { Conference } from '../../conferences/index.ts';
import type { Block, Content, Run, Section } from '../contract.ts';
import type { PeriodReport } from '../queries/period-reports.ts';
import { NEXT_STEPS, OTHER_DECISIONS, PROMPTS, RESULTS_OF } from '../rules.ts';
import { paragraph, todo } from './blocks.ts';
import { conflictingFigures } from './conflicting-figures.ts';
import { countBlocks } from './counts.ts';
import { earlierParts } from './earlier-parts.ts';
import { type NextYear, nextSection } from './next-year.ts';
import { decisionItems, openingBlocks } from './opening.ts';
import { resolutionName, withPartOfYear } from './resolution-name.ts';
import { createResultWriter, type ResultWriter, writeAreas } from './result-writer.ts';
import { shortcomingsSection } from './shortcomings.ts';

export type Material = {
  snapshot: SnapshotContent;
  conference: Conference | null;
  /** Of the members' self-reviews, a public text gets their number and nothing else. */
  selfReviews: number;
  next: NextYear | null;
  /** The documents on the period, newest first. */
  reports: readonly PeriodReport[];
};

const areaBlocks = (writer: ResultWriter): Block[] => {
  const paragraphs = writeAreas(writer);
  return AREAS.flatMap((area, at): Block[] => {
    const own = itemAt(paragraphs, at);
    if (!own.length) return [];
    return [
      { kind: 'heading', text: AREA_WORDS[area].vi },
      ...own.flatMap(paragraph),
      ...earlierParts(writer, area),
      ...conflictingFigures(writer, area),
    ];
  });
};

const resultsSection = (
  snapshot: SnapshotContent,
  facts: ReadonlyMap<string, Fact>,
  subject: string,
): Section => ({
  heading: `${RESULTS_OF} ${withPartOfYear(subject, snapshot)}`,
  blocks: [
    ...countBlocks(snapshot, facts),
    todo(PROMPTS.overall),
    ...areaBlocks(createResultWriter(snapshot)),
  ],
});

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

export const composeContent = ({ snapshot, conference, selfReviews, next, reports }: Material): Content => {
  const facts = factsByKey(snapshot.facts);
  return {
    lead: '',
    sections: [
      ...(conference ? [{ heading: null, blocks: openingBlocks(conference) }] : []),
      // Without a conference, the title already names the resolution.
      resultsSection(snapshot, facts, conference ? resolutionName(snapshot) : 'các chỉ tiêu, nhiệm vụ'),
      shortcomingsSection(snapshot, reports),
      ...(next ? [nextSection(next)] : []),
      ...(conference ? [otherSection(conference, selfReviews)] : []),
      {
        heading: NEXT_STEPS,
        blocks: [todo(conference ? PROMPTS.tasksOfConference : PROMPTS.tasks)],
      },
    ],
  };
};
