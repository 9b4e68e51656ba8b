// The stages from the drafts of a text to those of its figures, counts and tasks, with the places that the rules give them.

import { dateByResults, dateCount } from './counts/periods.ts';
import { isFormer } from './lexicon/mergers.ts';
import { withoutRevisedEstimates } from './output/revised-estimates.ts';
import { markRevisedResults } from './output/revised-results.ts';
import { selectCounts, selectPublic } from './output/select.ts';
import { withoutUnreported } from './output/unreported.ts';
import { placeOfDocument } from './places/document-place.ts';
import { withFormerUnits, withoutFormerUnits } from './places/former-units.ts';
import { withoutLandmarks } from './places/headline-landmarks.ts';
import { parseHome, withoutAddressOfHome } from './places/home.ts';
import { placeFigures } from './places/index.ts';
import { readLocalities } from './places/localities.ts';
import { markAgencyFigures } from './places/own-agency.ts';
import type { DraftedProse } from './prose-drafts.ts';
import { inheritGrowth } from './refine/relations/growth-parts.ts';
import { judgeSides } from './sides/judge-sides.ts';
import { tableFacts } from './tables/facts.ts';
import { markNamesakes } from './tables/merged-units.ts';
import { aimSentenceRows } from './tables/sentence-rows.ts';
import { listedTasks } from './tasks/listed-tasks.ts';
import { taskFacts } from './tasks/table-tasks.ts';
import { aimTaskFigures, labelledTasks, proseTasks, withoutScopesOfTasks } from './tasks/tasks.ts';
import { toSource } from './text/normalise.ts';
import type { Sentence } from './tokens/items.ts';

export type ReadOptions = {
  /** What to assume where the text itself names no year (a file name, the register). */
  year?: number;
  /** A conclusion of a meeting: each sentence is an assignment, whether or not it names who leads. */
  isOrder?: boolean;
  /** The locality for which the document is read: "Huyện Bình Hà". */
  home?: string | undefined;
  /** A figure that the text repeats gives a measure each time. */
  keepsRepeats?: boolean | undefined;
};

export function placeDrafts(drafted: DraftedProse, options: ReadOptions) {
  const { normal, proseLines, tables, times, header, year, counts, periodAt, framed, stated } = drafted;
  const { text: prose, sentences, paper: frame, mayMatch } = framed;
  const given = [...proseTasks(prose, sentences, options.isOrder), ...listedTasks(proseLines, times, header)];
  judgeSides(stated, framed);
  const home = parseHome(options.home);
  const tabled = tables
    .filter((t) => t.kind !== 'tasks')
    .map((t) => tableFacts(markNamesakes(t, home?.text, year), frame));
  const labelled = labelledTasks(proseLines, times);
  aimTaskFigures(stated, labelled);
  aimSentenceRows(stated, tables);
  inheritGrowth(prose, stated);
  const reported = selectPublic(
    normal.text,
    withoutUnreported(withoutRevisedEstimates(stated, framed), framed),
  );
  const candidates = [...withoutScopesOfTasks(reported, given), ...tabled.flatMap((t) => t.drafts)];
  if (normal.isRevising) markRevisedResults(candidates, framed, normal.text);
  const kept = options.keepsRepeats ? counts : selectCounts(counts);
  const tasks = [
    ...tables.filter((t) => t.kind === 'tasks').flatMap((t) => taskFacts(t, year)),
    ...given,
    ...labelled,
  ];
  const counted = kept.map((count) => dateCount(count, framed, periodAt, year));
  dateByResults(counted, reported);
  const isTurn = ({ start }: Sentence) => normal.turns.has(toSource(normal, start));
  const localities = withoutAddressOfHome(readLocalities(prose, sentences), home);
  const located = withoutLandmarks(
    { text: prose, sentences, localities, mayMatch, isTurn, credit: normal.credit },
    reported,
    home,
  );
  // The sheet of a former unit has its own place, which is not that of the other sheets.
  const hasFormerSheet = tables.some(({ title }) => isFormer(title.place));
  const about = placeOfDocument(
    hasFormerSheet ? withoutFormerUnits(located) : located,
    { fullText: normal.text, header, hasTables: tables.length > 0 },
    reported,
    home,
  );
  placeFigures(withFormerUnits(located), { reported, candidates, counts: counted }, about, home);
  // Without a locality, the agency itself can be the body for which the report is read.
  if (home && header.issuer)
    markAgencyFigures(located, candidates, { issuer: header.issuer.text, lines: proseLines });
  const tableFindings = tabled.flatMap((t) => t.findings);
  return { reported, candidates, kept, counted, tasks, tableFindings, located, home, about };
}

export type PlacedDrafts = ReturnType<typeof placeDrafts>;
