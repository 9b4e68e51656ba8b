// Generates the yearly report from a snapshot: texts from the data, and placeholders for what people have to judge.

import type { OfficialDocument, Block as PaperBlock } from '../../formats/write/index.ts';
import { AREA_WORDS, AREAS } from '../../kernel/figures.ts';
import { getPeriod, periodName } from '../../kernel/period.ts';
import type { Lang } from '../../kernel/problem.ts';
import {
  type AreaToWrite,
  type ReportSection,
  type WrittenReport,
  writeReport,
} from '../../prose/write/index.ts';
import { countsToWrite, type Official, resultToWrite } from '../announcements/index.ts';
import {
  measuredRows,
  type ScorecardRow,
  type SnapshotContent,
  showsProgress,
} from '../assessments/index.ts';
import { type LiveRuns, liveRuns, MARK } from './live-runs.ts';
import { targetTable } from './target-table.ts';

const TYPE_NAMES: Record<Lang, string> = { vi: 'BÁO CÁO', en: 'REPORT' };
const NOTES: Record<Lang, string> = {
  vi: `${MARK} Số minh họa của bản trình diễn, không phải số liệu thật.`,
  en: `${MARK} Illustrative figure of the demonstration, no real one.`,
};

/** A compound target is counted and listed as missed once, by the part that decides its rating. */
const measuresOf = (row: ScorecardRow): AreaToWrite['measures'] => {
  const measured = measuredRows([row]);
  const deciding = measured.find(({ computedBand }) => computedBand === row.computedBand) ?? measured[0];
  const rating = {
    band: row.band,
    ...(row.ownerUnit && { owner: row.ownerUnit.name }),
    ...(row.declared && { reason: row.declared.reason }),
  };
  return measured.flatMap((one) => {
    const measure = resultToWrite(one);
    if (measure && row.planPeriod) return measure;
    return measure ? { ...measure, ...(one === deciding ? rating : { met: true }) } : [];
  });
};

const areasOf = (rows: readonly ScorecardRow[], lang: Lang): AreaToWrite[] =>
  AREAS.flatMap((area) => {
    const measures = rows.filter((row) => row.area === area).flatMap(measuresOf);
    return measures.length ? [{ name: AREA_WORDS[area][lang], measures }] : [];
  });

export const writtenReport = (snapshot: SnapshotContent, lang: Lang): WrittenReport => {
  const period = periodName(getPeriod(snapshot.period), lang);
  return writeReport(
    {
      period: snapshot.period,
      resolution:
        snapshot.resolution?.title ??
        (lang === 'vi' ? `Nghị quyết ${period}` : `the resolution of ${period}`),
      counts: showsProgress(snapshot) ? null : countsToWrite(snapshot),
      areas: areasOf(snapshot.rows, lang),
    },
    { lang },
  );
};

type Written = { snapshot: SnapshotContent; live: LiveRuns; lang: Lang };

const blockOf = (block: ReportSection['blocks'][number], { snapshot, live, lang }: Written): PaperBlock => {
  switch (block.kind) {
    case 'paragraph':
      return { kind: 'paragraph', runs: live.prose(block.runs) };
    case 'list':
      return { kind: 'list', ordered: block.ordered, items: block.items.map(live.prose) };
    case 'table':
      // The text generator's table contains only the targets named in sentences; this one has every target and plan.
      return targetTable(snapshot.rows, live, lang);
    case 'judgement':
      return { kind: 'paragraph', runs: [{ text: `[${block.prompt}]`, italic: true }] };
  }
};

export const reportDocument = (
  snapshot: SnapshotContent,
  report: WrittenReport,
  official: Official,
  lang: Lang,
): OfficialDocument => {
  const live = liveRuns(snapshot);
  const isIllustrative = snapshot.facts.some((fact) => fact.illustrative);
  return {
    ...(official.superior && { superior: official.superior }),
    issuer: official.issuer,
    number: official.number ?? '',
    place: official.place,
    date: official.date,
    typeName: TYPE_NAMES[lang],
    summary: official.summary,
    blocks: [
      ...report.sections.flatMap((section): PaperBlock[] => [
        { kind: 'heading', level: section.level, text: section.heading },
        ...section.blocks.map((block) => blockOf(block, { snapshot, live, lang })),
      ]),
      ...(isIllustrative
        ? [{ kind: 'paragraph' as const, runs: [{ text: NOTES[lang], italic: true }] }]
        : []),
    ],
    signature: {
      ...(official.authority && { authority: official.authority }),
      title: official.signerTitle ?? '',
      name: official.signerName ?? '',
    },
    recipients: official.recipients,
    language: lang,
  };
};
