// Tells projects from headings, totals and parts of a project, and gives each project the facets of its headings.
import type { Words } from '../../../kernel/problem.ts';
import type { Entry } from './entries.ts';
import { isHeadingStyle, readHeading } from './headings.ts';
import { isPartLabel, isReserveLabel, isTotalLabel, readOneSource } from './labels.ts';
import { type Review, SKIPPED } from './review.ts';
import { countSummed } from './sums.ts';

const NOTES = {
  total: { vi: 'dòng cộng: đối chiếu, không ghi', en: 'a total: checked, not saved' },
  part: { vi: '“trong đó”, không cộng', en: '“of which”, never added' },
  reserve: { vi: 'vốn chưa phân bổ cho dự án', en: 'capital that no project has yet' },
  split: { vi: 'ghi theo từng nguồn ở các dòng dưới', en: 'saved by source in the rows below' },
} as const satisfies Record<string, Words>;
/** Keeps the search for sums linear in tables of thousands of rows. */
const MAX_SUMMED = 300;

type Setup = { review: Review; isUnit: (text: string) => boolean };

const leaveOut = (entry: Entry, note: Words, type: Entry['type'] = 'left_out'): void => {
  Object.assign(entry, { type, note });
};
const isProject = ({ type }: Entry): boolean => type === 'project';
const isSubStyle = (style: string, of: string): boolean =>
  style !== of && (['dash', '+', '*', 'small'].includes(style) || (of !== '' && style.startsWith(`${of}.`)));

const takeWhile = (
  entries: readonly Entry[],
  from: number,
  step: 1 | -1,
  holds: (entry: Entry) => boolean,
  most = MAX_SUMMED,
) => {
  const taken: Entry[] = [];
  for (
    let at = from, entry = entries[at];
    entry && taken.length < most && holds(entry);
    at += step, entry = entries[at]
  )
    taken.push(entry);
  return taken;
};

/** True for a project, false for a row to leave out, null while the question is open. */
const askIsProject = (entry: Entry, review: Review, evidence: Words): boolean | null => {
  const answer = review.ask(entry.place, `row:${entry.row + 1}`, () => ({
    title: { vi: `“${entry.label}” có phải là một dự án?`, en: `Is “${entry.label}” a project?` },
    evidence,
    options: [
      { value: 'project', label: { vi: 'Là dự án', en: 'A project' } },
      { value: 'total', label: { vi: 'Là dòng cộng, để ngoài', en: 'A total; leave it out' } },
    ],
  }));
  entry.isInDoubt = answer === null;
  return answer === null ? null : answer === 'project';
};

const markByLabel = (entry: Entry, { isUnit }: Setup): void => {
  const { label, style, isIdentified, isDescribed, hasAmounts } = entry;
  if (entry.texts.code || (isIdentified && !isTotalLabel(label))) return;
  const { facets, isCertain } = readHeading(label, isUnit);
  const isBare = !hasAmounts && style !== 'number' && style !== 'dash';
  const isHeading = isDescribed
    ? isCertain && isHeadingStyle(style)
    : isCertain || isHeadingStyle(style) || entry.isSumFormula || isBare;
  if (isTotalLabel(label) || (isHeading && label === '')) leaveOut(entry, NOTES.total, 'total');
  else if (isPartLabel(label)) leaveOut(entry, NOTES.part);
  else if (isReserveLabel(label)) leaveOut(entry, NOTES.reserve);
  else if (isHeading) Object.assign(entry, { type: 'heading', facets });
};

/** Rows below a project that divide it: by source, which replaces its row, or into items, which are never added. */
const markParts = (entry: Entry, parts: readonly Entry[]): void => {
  const bySource = parts.filter(({ label }) => !isPartLabel(label));
  const isSplit =
    bySource.length > 0 &&
    bySource.every((part) => part.type === 'heading' && readOneSource(part.label)) &&
    (!entry.hasAmounts || countSummed(entry, bySource) === bySource.length);
  for (const part of parts) leaveOut(part, NOTES.part);
  if (!isSplit) return;
  for (const part of bySource) {
    const { source: _, ...texts } = entry.texts;
    Object.assign(part, {
      type: 'project',
      note: null,
      label: entry.label,
      texts,
      isDescribed: true,
      isIdentified: true,
      style: entry.style,
      whole: entry,
    });
  }
  leaveOut(entry, NOTES.split);
};

const sumEvidence = (rows: readonly Entry[]): Words => {
  const numbers = rows.map(({ row }) => row + 1);
  const range = `${Math.min(...numbers)}–${Math.max(...numbers)}`;
  return {
    vi: `Số tiền của dòng này đúng bằng tổng các dòng ${range}; ghi cả hai thì vốn bị tính hai lần.`,
    en: `Its amounts are exactly the sum of rows ${range}; saving both would count the money twice.`,
  };
};

/** Returns false where no rows are numbered as parts of this one. */
const markByNumbering = (
  entries: readonly Entry[],
  at: number,
  entry: Entry,
  { review, isUnit }: Setup,
): boolean => {
  const isBelow = (one: Entry) => isSubStyle(one.style, entry.style) || isPartLabel(one.label);
  const below = takeWhile(entries, at + 1, 1, (one) => isBelow(one) && one.type !== 'total');
  const [first] = below.filter(({ label }) => !isPartLabel(label));
  if (!first) return false;
  const children = below.filter(({ style, label }) => style === first.style && !isPartLabel(label));
  // A heading that projects follow opens the next section.
  const next = entries[at + below.length + 1];
  const opensSection =
    first.type === 'heading' && (below.some(isProject) || first.style === 'small' || next?.ordinal === '1');
  if (opensSection && (entry.isDescribed || !below.some(isProject)) && countSummed(entry, children) < 2)
    return false;
  const areDescribed = below.some(({ isDescribed }) => isDescribed);
  const { facets } = readHeading(entry.label, isUnit);
  const areSources = children.every(({ type }) => type === 'heading') && !below.some(isProject);
  const summed = countSummed(entry, children);
  let isOwn: boolean | null = !areDescribed && (entry.isDescribed || areSources);
  if (
    !isOwn &&
    (entry.isDescribed || (!areDescribed && entry.hasAmounts && Object.keys(facets).length === 0))
  ) {
    if (summed === 0 && areDescribed) return true;
    const evidence =
      summed > 0
        ? sumEvidence(children)
        : {
            vi: 'Các dòng dưới được đánh số như phần của dòng này.',
            en: 'The rows below are numbered as parts of this one.',
          };
    isOwn = askIsProject(entry, review, evidence);
  }
  if (isOwn === null) for (const { row } of below) review.hold(row);
  if (isOwn === false) Object.assign(entry, { type: 'heading', facets });
  else if (isOwn) markParts(entry, below);
  return true;
};

/** A total under a label that is not known, found because it adds up the rows below or above it. */
const markBySum = (entries: readonly Entry[], at: number, entry: Entry, { review, isUnit }: Setup): void => {
  for (const step of [1, -1] as const) {
    const neighbour = entries[at + step];
    if (!neighbour || !isProject(neighbour)) continue;
    const standsOut =
      (neighbour.isDescribed && !entry.isDescribed) || (neighbour.style !== '' && entry.style === '');
    const isAtEdge = !entries[at - step] || entries[at - step]?.type !== 'project';
    const isPlain = !entry.isDescribed && entry.style === '';
    if (!standsOut && !isAtEdge && !isPlain) continue;
    const rows = takeWhile(entries, at + step, step, isProject, isAtEdge ? entries.length : MAX_SUMMED);
    const count = countSummed(entry, rows);
    // Among rows that look alike, a few round amounts add up to another by chance.
    const isTotal = standsOut
      ? count > 0
      : count > 1 && ((isAtEdge && count === rows.length) || (isPlain && count > 3));
    if (!isTotal) continue;
    const { facets } = readHeading(entry.label, isUnit);
    const isKnown = entry.label === '' || (standsOut && step === 1 && Object.keys(facets).length > 0);
    if (!isKnown && askIsProject(entry, review, sumEvidence(rows.slice(0, count))) !== false) return;
    if (step === 1) Object.assign(entry, { type: 'heading', facets });
    else leaveOut(entry, entry.label === '' ? NOTES.total : SKIPPED);
    return;
  }
};

/** Headings without a number are on the same level when they state the same thing. */
const levelOf = ({ style, facets }: Entry): string =>
  style ||
  (facets.source === 'local_budget'
    ? 'budget'
    : facets.sourceLabel && !facets.programme
      ? 'source'
      : Object.keys(facets).join());

/** "Tổng số; - Vốn trung ương; - Vốn xổ số" divides the total and opens no section. */
const markSummaries = (entries: readonly Entry[]): void => {
  const isUnnumbered = (entry: Entry | undefined): entry is Entry =>
    entry?.type === 'heading' && entry.hasAmounts && ['', 'dash', '+', '*'].includes(entry.style);
  const summaries = entries.filter((entry, at) => {
    const [before, next] = [entries[at - 1], entries[at + 1]];
    if (!isUnnumbered(entry)) return false;
    const isListed = [before, next].some((other) => isUnnumbered(other) && levelOf(other) === levelOf(entry));
    return isListed || (entry.style !== '' && next?.type === 'heading' && isHeadingStyle(next.style));
  });
  for (const entry of summaries) leaveOut(entry, NOTES.part);
};

const nest = (entries: readonly Entry[]): void => {
  let open: Entry[] = [];
  let lastStyle = '';
  for (const entry of entries) {
    const same = open.findIndex(
      (one) => levelOf(one) === (entry.type === 'heading' ? levelOf(entry) : entry.style),
    );
    const sibling = open[same];
    const isNext = Number(entry.ordinal) === Number(sibling?.ordinal) + 1 && lastStyle !== entry.style;
    if (sibling && (entry.type === 'heading' || isHeadingStyle(entry.style) || isNext))
      open = open.slice(0, same);
    entry.parents = open;
    if (entry.type === 'heading') open = [...open, entry];
    if (isProject(entry)) lastStyle = entry.style;
  }
};

/** Returns the rows that count in sums. */
export const classifyRows = (all: readonly Entry[], setup: Setup): Set<Entry> => {
  const entries = all.filter(isProject);
  for (const entry of entries) markByLabel(entry, setup);
  for (const [at, entry] of entries.entries())
    if (isProject(entry) && !entry.whole && !markByNumbering(entries, at, entry, setup))
      markBySum(entries, at, entry, setup);
  markSummaries(entries);
  nest(entries);
  const parents = new Set(entries.flatMap((entry) => (entry.type === 'total' ? [] : entry.parents)));
  const empty = entries.filter(
    (one) => one.type === 'heading' && !parents.has(one) && one.amounts.some(Boolean),
  );
  for (const entry of empty) {
    const evidence = {
      vi: 'Dòng này trông như một đề mục, có số tiền nhưng không có dự án nào bên dưới.',
      en: 'This looks like a heading; it has amounts, but no project below it.',
    };
    if (askIsProject(entry, setup.review, evidence) === false) leaveOut(entry, SKIPPED);
    else entry.type = 'project';
  }
  for (const entry of entries.filter(isProject))
    entry.facets = Object.assign({}, ...entry.parents.map(({ facets }) => facets), entry.facets);
  return new Set([...empty, ...entries.filter((one) => isProject(one) || one.note === NOTES.reserve)]);
};
