// prose/read: official Vietnamese in, facts with their places out. Pure and deterministic; no text makes it
// throw. README.md describes the stages.

import type { Facts } from '../facts.ts';
import { findProblems } from './findings/index.ts';
import { figuresInPageParts, unreadFigures } from './findings/unread.ts';
import { questionNotes } from './findings/unread-notes.ts';
import { readSections } from './layout/sections.ts';
import { readTheme } from './layout/theme.ts';
import { markAdjustedPlans } from './output/adjusted-plans.ts';
import { selectMeasures } from './output/select.ts';
import {
  dateFact,
  measureFact,
  placeFindings,
  placeHeader,
  placer,
  placeWords,
  referenceFact,
  taskFact,
} from './output/source-facts.ts';
import { judgeOwners } from './owners/judge-owners.ts';
import { placeDrafts, type ReadOptions } from './placed-drafts.ts';
import { returnCountedCommunes } from './places/counted-communes.ts';
import { dropOwnPlace } from './places/own-place.ts';
import { draftProse } from './prose-drafts.ts';
import { dropImpossibleReadings, questionImpossibleAmounts } from './refine/possible-amounts.ts';
import { findLimitedFigures } from './scope/limited-figures.ts';
import type { Draft } from './site.ts';
import { withoutOwnPlace } from './tables/facts.ts';
import { readGroups } from './tasks/groups.ts';
import { byStart } from './text/spans.ts';
import { judgeTimes } from './times/judge-times.ts';

export { isStamp } from './layout/above-headline.ts';
export { findFootnotes } from './layout/footnotes.ts';
export { isLetterhead } from './layout/letterhead.ts';
export { type ReadOutput, toReadOutput } from './output/json.ts';
export { readRemarks } from './remarks/remarks.ts';
export { unwrapLines } from './text/spacing.ts';

export type { ReadOptions };

export function readFacts(text: string, options: ReadOptions = {}): Facts {
  const drafted = draftProse(text, options.year, options.home);
  const { normal, lines, references, times, header, year, used, framed } = drafted;
  const { text: prose, sentences } = framed;
  const placed = placeDrafts(drafted, options);
  const { reported, candidates, kept, counted, tasks, home } = placed;
  // The heading of an official document settles its place.
  const about = header.issuer === undefined && !framed.paper.formal ? judgeOwners(placed) : placed.about;
  const untimely = new Set([
    ...findLimitedFigures(reported, framed, about.locality ?? about.unnamed ?? home),
    ...judgeTimes(reported, framed),
  ]);
  returnCountedCommunes(reported);
  const isTimely = (draft: Draft) => !untimely.has(draft);
  const { locality, level } = about;
  const ownPlace = (locality ?? about.unnamed)?.text;
  const timely = candidates.filter(isTimely);
  const drafts = (options.keepsRepeats ? timely : selectMeasures(normal.text, timely)).sort(byStart);
  dropImpossibleReadings(drafts, level ?? locality?.level ?? '');
  questionImpossibleAmounts(drafts);
  dropOwnPlace(normal.text, drafts, locality?.text);
  withoutOwnPlace([...drafts, ...counted], locality?.text);
  markAdjustedPlans(normal, drafts, year);
  const unreadNotes = questionNotes(drafts, framed);
  const theme = readTheme(normal.text, year);
  const place = placer(normal);
  return {
    header: placeHeader(normal, header),
    ...(ownPlace === undefined ? {} : { place: ownPlace }),
    ...(level === null || locality === null ? {} : { level }),
    ...(theme === undefined ? {} : { theme: placeWords(normal, theme, 'text') }),
    sections: readSections(lines).map((s) => placeWords(normal, s, 'title')),
    documentRefs: references.map((r) => place(referenceFact(r))),
    dates: times.flatMap((t) => dateFact(t) ?? []).map(place),
    targetCounts: counted.map(({ subset, sentence, fromTable, ...c }) => place({ text: '', ...c })),
    measures: drafts.map((d) => measureFact(normal, d)),
    taskGroups: readGroups(prose, sentences).map((g) => placeWords(normal, g, 'text')),
    tasks: tasks.sort(byStart).map((t) => taskFact(normal, t)),
    findings: [
      ...placeFindings(normal, [
        ...findProblems(normal.text, drafts, kept),
        ...placed.tableFindings,
        ...unreadNotes,
        ...unreadFigures(prose, sentences, reported.filter(isTimely), [...used, ...tasks]),
      ]),
      ...placeFindings(normal.pageParts, figuresInPageParts(normal.pageParts.text)),
    ],
  };
}
