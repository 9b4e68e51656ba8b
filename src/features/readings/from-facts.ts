// Converts the parser's results to facts for review: with stable ids, spans in the text, and one fact for each cited
// document.
import { firstOf } from '../../kernel/must-get.ts';
import type { MeasureRelation } from '../../kernel/stated.ts';
import type { Facts, Finding, Measure, Relation } from '../../prose/facts.ts';
import { unwrapLines } from '../../prose/read/index.ts';
import type { TargetDetails } from '../../prose/read/tables/plans.ts';
import type { MeasureFact, ReviewFact, ReviewFinding, Span } from './contract.ts';
import { issueDay } from './header.ts';
import { withClauseIn, withTotalIn } from './linking/clauses.ts';
import { withDefinedAbbreviations } from './naming/defined-abbreviations.ts';
import { withStandardNames } from './naming/standard-names.ts';
import { estimatedBefore, schoolYearIn, sinceJanuary, withinReport } from './reported-periods.ts';
import { overlaps } from './rules/findings.ts';
import { settleMeasures } from './rules/settle-facts.ts';
import { withTargetList } from './target-list/index.ts';

/** A heading with the text below it, for the clauses of a resolution. */
type ReadClause = { level: number; marker: string | null; title: string | null; text: string | null };
export type ReadFacts = { facts: ReviewFact[]; findings: ReviewFinding[]; clauses: ReadClause[] };

export const toMeasures = ({ measures }: Facts, text: string): MeasureFact[] =>
  settleMeasures(withDefinedAbbreviations(text, measures.map(toMeasure)), text.indexOf('\n'));

/** With their names and periods as the whole document shows them. */
export const toPlacedMeasures = (read: Facts, text: string): MeasureFact[] =>
  withStandardNames(text, toMeasures(read, text), read.place)
    .map(withClauseIn(text))
    .map(withTotalIn(text))
    .map(schoolYearIn(read, text))
    .map(withinReport(read, text))
    .map(sinceJanuary(text))
    .map(estimatedBefore(issueDay(read)));

/** The rules take a line break for the end of a paragraph, but a fact quotes the text as it is stored. */
const toListedMeasures = (read: Facts, text: string): MeasureFact[] => {
  const unwrapped = unwrapLines(text);
  return withTargetList(toPlacedMeasures(read, unwrapped), unwrapped).map((fact) =>
    fact.text === unwrapped.slice(fact.start, fact.end)
      ? { ...fact, text: text.slice(fact.start, fact.end) }
      : fact,
  );
};

export const toReview = (read: Facts, text: string): ReadFacts => {
  const facts: ReviewFact[] = [
    ...toListedMeasures(read, text),
    ...read.targetCounts.map(
      (count, i): ReviewFact => ({
        id: `c${i}`,
        kind: 'count',
        ...placeOf(count),
        count: count.count,
        total: count.total,
        band: count.band,
        group: count.group,
        derived: count.derived ?? false,
        period: count.period,
        place: count.place?.slice(0, 200),
      }),
    ),
    ...toDocuments(read),
    ...read.taskGroups.map(
      (group, i): ReviewFact => ({
        id: `g${i}`,
        kind: 'task_group',
        ...placeOf(group),
        no: group.no,
        title: cut(group.text, 4000),
      }),
    ),
    ...read.tasks.map(
      (task, i): ReviewFact => ({
        id: `t${i}`,
        kind: 'task',
        ...placeOf(task),
        title: cut(task.title, 2000),
        lead: task.lead,
        contributors: task.contributors.slice(0, 50),
        due: task.due,
        product: task.product,
      }),
    ),
  ];
  return {
    facts,
    findings: read.findings.map((finding, i) => toFinding(finding, i, facts)),
    clauses: toClauses(read, text),
  };
};

const MAX_CLAUSES = 500;

const toClauses = ({ sections }: Facts, text: string): ReadClause[] =>
  sections.slice(0, MAX_CLAUSES).map((section, i) => ({
    level: Math.min(6, Math.max(1, section.level)),
    marker: cut(section.marker, 40) || null,
    title: cut(section.title, 500) || null,
    text: cut(text.slice(section.end, sections[i + 1]?.start ?? text.length).trim(), 20_000) || null,
  }));

const cut = (text: string, max: number): string => text.slice(0, max);

const placeOf = (fact: { start: number; end: number; text: string; confidence: number }) => ({
  start: fact.start,
  end: fact.end,
  text: cut(fact.text, 4000),
  confidence: fact.confidence,
  marks: [{ start: fact.start, end: fact.end }],
});

const toMeasure = (measure: Measure & TargetDetails, i: number): MeasureFact => ({
  id: `m${i}`,
  kind: 'measure',
  ...placeOf(measure),
  marks: marksOf(measure),
  indicator: cut(measure.indicator, 500),
  value: measure.value,
  valueMin: measure.valueMin,
  valueMax: measure.valueMax,
  unit: measure.unit,
  qualifier: measure.qualifier,
  approx: measure.approx,
  change: measure.change,
  isAddition: measure.isAddition,
  measureKind: measure.kind,
  isAdjusted: measure.isAdjusted,
  period: measure.period,
  countedTo: measure.countedTo,
  revises: measure.revises,
  priceBasis: measure.priceBasis,
  place: measure.place === undefined ? undefined : cut(measure.place, 200),
  owner: measure.owner?.slice(0, 300),
  baseline: measure.baseline?.slice(0, 300),
  relations: measure.relations.map(toRelation).slice(0, 20),
});

const toRelation = ({ span: _, ...relation }: Relation): MeasureRelation =>
  relation.basis === undefined ? relation : { ...relation, basis: cut(relation.basis, 300) };

/** Spans of the figure with its verb, and of each relation; the name before them is not highlighted. */
const marksOf = (measure: Measure): Span[] => {
  const spans = measure.relations.flatMap(({ span }) => (span ? [{ start: span.start, end: span.end }] : []));
  const named = measure.text.startsWith(measure.indicator) ? measure.indicator.length : 0;
  const from = measure.start + named + (measure.text.slice(named).match(/^[\s,:;]*/)?.[0].length ?? 0);
  // In the row of a table the figure can follow its plan.
  if (measure.text.includes('\t')) return [{ start: from, end: measure.end }];
  const to = Math.min(measure.end, ...spans.map((span) => span.start).filter((start) => start > from));
  const words = measure.text.slice(from - measure.start, to - measure.start);
  const figure = { start: from, end: from + words.replace(/[\s,;(]*$/, '').length };
  return [...(figure.end > figure.start ? [figure] : []), ...spans].sort((a, b) => a.start - b.start);
};

const toDocuments = (read: Facts): ReviewFact[] => {
  const own = read.header.number;
  const cited = read.documentRefs.filter((ref) => !(own && overlaps(ref, own)));
  const bySymbol = Map.groupBy(cited, (ref) =>
    ref.year === undefined
      ? `${ref.number}-${ref.type}/${ref.issuer}`
      : `${ref.number}/${ref.year}/${ref.type}-${ref.issuer}`,
  );
  return [...bySymbol.values()].map((refs, i): ReviewFact => {
    const first = firstOf(refs);
    return {
      id: `d${i}`,
      kind: 'document',
      ...placeOf(first),
      marks: refs.map(({ start, end }) => ({ start, end })).slice(0, 200),
      symbol: cut(first.text.replace(/\s+/g, ''), 60),
      relation: 'refers',
    };
  });
};

const toFinding = (finding: Finding, i: number, facts: readonly ReviewFact[]): ReviewFinding => {
  const spans = finding.spans.map(([start, end]) => ({ start, end }));
  return {
    id: `x${i}`,
    code: finding.code,
    message: finding.message,
    ...(finding.otherValue && { otherValue: finding.otherValue }),
    ...(finding.note && { note: finding.note }),
    spans,
    factIds: facts
      // A task keeps all its words, so a number in it that is no measure casts no doubt on it.
      .filter((fact) => finding.code !== 'unread_figure' || fact.kind === 'measure')
      .filter((fact) => spans.some((span) => overlaps(span, fact)))
      .map((fact) => fact.id),
  };
};
