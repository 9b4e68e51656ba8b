// Questions about the lines of a row that need the stored plan or the other rows.
import { SOURCE_NAMES, type Source } from '../../../kernel/capital-sources.ts';
import { isPaymentRole, type MoneyRole } from '../contract.ts';
import type { Entry } from '../read/entries.ts';
import { type Review, SKIP, SKIP_OPTION } from '../read/review.ts';
import { type Figure, keyOf, type LineKey, type RowLine } from './row-lines.ts';
import { askOtherSource, askUndecidedSource } from './sources.ts';

type Decided = {
  /** By the investment decision. */
  ofProject: readonly Source[];
  /** Those with a decided total in the plan. */
  ofPlan: readonly Source[];
  yearly: readonly LineKey[];
  medium: readonly LineKey[];
};

const rolesOf = ({ figures }: RowLine) => Object.keys(figures) as MoneyRole[];

const addFigures = (into: RowLine, { figures }: RowLine): void => {
  for (const [role, figure] of Object.entries(figures) as [MoneyRole, Figure][]) {
    const earlier = into.figures[role];
    into.figures[role] = earlier
      ? { ...earlier, amount: earlier.amount + figure.amount, isWhole: false }
      : figure;
  }
};

const settleSource = (
  entry: Entry,
  line: RowLine,
  { ofProject, ofPlan, yearly, medium }: Decided,
  review: Review,
) => {
  const { source, kind, figures } = line;
  const isMedium = rolesOf(line).every((role) => role === 'mediumTerm');
  if ((isMedium ? medium : yearly).some((one) => one.source === source)) return source;
  const place = {
    row: entry.row,
    column: entry.texts.source?.column ?? Object.values(figures)[0]?.column ?? 0,
  };
  const isPlanned = !rolesOf(line).every(isPaymentRole);
  const earlier = (isPlanned ? medium : yearly).map((one) => one.source);
  const decided = [...new Set(isPlanned && ofProject.length > 0 ? ofProject : earlier)];
  // A source that gets its medium-term amount in the same table is decided by it.
  const isDecidedHere = figures.mediumTerm && ofProject.length === 0;
  if (decided.length > 0 && !decided.includes(source) && !isDecidedHere)
    return askOtherSource(review, place, { name: entry.label, source, decided, mayKeep: isPlanned });
  const needsTotal = isPlanned && kind === 'current' && source !== 'own_revenue' && ofPlan.length > 0;
  return needsTotal && !ofPlan.includes(source) ? askUndecidedSource(review, place, source, ofPlan) : source;
};

/** Asks before a project gets money from another source than was decided. */
export const settleSources = (
  entry: Entry,
  lines: readonly RowLine[],
  decided: Decided,
  review: Review,
): RowLine[] => {
  const settled = new Map<string, RowLine>();
  for (const line of lines) {
    const source = settleSource(entry, line, decided, review);
    if (source === SKIP) continue;
    const own = { ...line, source: source ?? line.source };
    const same = settled.get(keyOf(own));
    if (same) addFigures(same, own);
    else settled.set(keyOf(own), own);
  }
  return [...settled.values()];
};

const askRepeated = (entry: Entry, row: number, { source }: LineKey, review: Review) =>
  review.ask(entry.place, `twice:${entry.row + 1}`, () => ({
    title: {
      vi: `“${entry.label}” có hai dòng cùng nguồn; cộng lại?`,
      en: `“${entry.label}” has two rows of one source; add them up?`,
    },
    evidence: {
      vi: `Dòng ${row} đã ghi dự án này với nguồn “${SOURCE_NAMES[source].vi}”.`,
      en: `Row ${row} already has this project with the source “${SOURCE_NAMES[source].en}”.`,
    },
    options: [
      { value: 'sum', label: { vi: `Cộng vào dòng ${row}`, en: `Add it to row ${row}` } },
      SKIP_OPTION,
    ],
  }));

/** Asks about a line that an earlier row has too. Rows that are added up are saved together or not at all. */
export const createRepeatCheck = (review: Review) => {
  const firsts = new Map<string, { entry: Entry; line: RowLine }>();
  const mediums = new Map<string, { entry: Entry; line: RowLine }>();
  const addedTo = new Map<Entry, Entry>();
  /** The medium-term amount of a project is often repeated in the row of its carried-over capital. */
  const takeMedium = (entry: Entry, projectId: string, line: RowLine) => {
    const key = `${projectId} ${keyOf({ ...line, kind: 'current' })}`;
    const [own, first] = [line.figures.mediumTerm, mediums.get(key)];
    if (!own || !first) return void (own && mediums.set(key, { entry, line }));
    delete line.figures.mediumTerm;
    if (own.amount === first.line.figures.mediumTerm?.amount && first.line.kind !== line.kind) return;
    merge(entry, first, { ...line, figures: { mediumTerm: own } });
  };
  const merge = (entry: Entry, first: { entry: Entry; line: RowLine }, line: RowLine): void => {
    const answer = rolesOf(line).length > 0 ? askRepeated(entry, first.entry.row + 1, line, review) : SKIP;
    if (answer === 'sum') addFigures(first.line, line);
    if (answer !== SKIP) addedTo.set(entry, first.entry);
  };
  const isFirst = (entry: Entry, projectId: string, line: RowLine): boolean => {
    takeMedium(entry, projectId, line);
    const key = `${projectId} ${keyOf(line)}`;
    const first = firsts.get(key);
    if (first) merge(entry, first, line);
    else firsts.set(key, { entry, line });
    return !first;
  };
  const holdTogether = (): void => {
    for (const [entry, first] of addedTo) if (review.stateOf(entry.row)) review.hold(first.row);
    for (const [entry, first] of addedTo) if (review.stateOf(first.row)) review.hold(entry.row);
  };
  return { isFirst, addedTo, holdTogether };
};
