// The stages from a text to the drafts of its sentences, with their kinds and periods. Tables are only found here.

import { readCounts } from './counts/counts.ts';
import { completeTimes } from './frame/complete-times.ts';
import { documentYear } from './frame/document-year.ts';
import { applyFrames } from './frame/frame.ts';
import { dateIssueDay } from './frame/issue-year.ts';
import { readPaperFrame } from './frame/paper-frame.ts';
import { periodCues, periodFinder } from './frame/period-cues.ts';
import { withPremise } from './frame/premises.ts';
import { fromHeadline } from './layout/above-headline.ts';
import { findAsides } from './layout/asides.ts';
import { findBackgroundClauses } from './layout/background-clauses.ts';
import { markClosingDate } from './layout/closing-date.ts';
import { findConditions } from './layout/conditions.ts';
import { readHeader } from './layout/header.ts';
import { findOfficialVoice } from './layout/official-voice.ts';
import { setAsidePublication } from './layout/publication-line.ts';
import { withoutRecipients } from './layout/recipients.ts';
import { findVerdictClauses } from './layout/verdict-clauses.ts';
import { readMeasures } from './measures/measures.ts';
import { refineMeasures } from './refine/index.ts';
import { pairReviewedTargets } from './refine/relations/reviewed-targets.ts';
import { spansOfTable } from './tables/sentence-rows.ts';
import { blank, findTables, findUnitLines } from './tables/tables.ts';
import { linesOf } from './text/lines.ts';
import { normalise } from './text/normalise.ts';
import { prefilterOf } from './text/prefilter.ts';
import { findTimes } from './tokens/dates.ts';
import { lex } from './tokens/items.ts';
import { findReferences } from './tokens/references.ts';

/** `assumedYear`: where the text itself names none. */
export function draftProse(text: string, assumedYear?: number, home?: string) {
  const normal = normalise(text, home);
  const lines = linesOf(normal.text);
  const tables = findTables(lines);
  const mayBeInText = prefilterOf(normal.text);
  const prose = blank(normal.text, [
    ...tables.flatMap(spansOfTable),
    ...findUnitLines(normal.text),
    ...findConditions(normal.text, mayBeInText),
    ...findAsides(normal.text, mayBeInText),
    ...findBackgroundClauses(normal.text, mayBeInText),
    ...findVerdictClauses(normal.text, mayBeInText),
    ...findOfficialVoice(normal.text, mayBeInText),
  ]);
  const isAllProse = prose === normal.text;
  const proseLines = isAllProse ? lines : linesOf(prose);
  const mayMatch = isAllProse ? mayBeInText : prefilterOf(prose);
  const references = findReferences(normal.text);
  const times = findTimes(normal.text, references);
  setAsidePublication(prose, times);
  markClosingDate(normal.text, times);
  const sentences = withoutRecipients(prose, fromHeadline(prose, lex(prose, references, times)));
  dateIssueDay(prose, sentences, times);
  const year = documentYear(normal.text, sentences, times, assumedYear);
  completeTimes(times, year, prose, sentences);
  const { counts, used } = readCounts(prose, sentences);
  const header = readHeader(proseLines, references, times);
  const frame = readPaperFrame(prose, sentences, times, header, year);
  const cues = sentences.map((sentence) =>
    withPremise(prose, sentence, periodCues(prose, sentence, frame), frame),
  );
  const periodAt = periodFinder(sentences, cues, frame.period);
  const measures = readMeasures(prose, sentences, used, periodAt);
  applyFrames(prose, sentences, measures, frame, cues);
  const framed = { text: prose, sentences, paper: frame, cuesOf: cues, mayMatch };
  refineMeasures(measures, framed);
  const stated = pairReviewedTargets(measures, normal, frame);
  return {
    normal,
    lines,
    proseLines,
    tables,
    references,
    times,
    header,
    year,
    counts,
    used,
    periodAt,
    framed,
    stated,
  };
}

export type DraftedProse = ReturnType<typeof draftProse>;
