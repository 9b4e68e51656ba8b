// Finds the stored project of each row by code or name, and asks where two names may be one project.
import { derivedId } from '../../../kernel/ids.ts';
import { findLikelyDuplicates } from '../../projects/index.ts';
import type { StoredProject } from '../queries.ts';
import type { Entry } from '../read/entries.ts';
import { textOf } from '../read/find-tables.ts';
import { plainOf } from '../read/labels.ts';
import { type Review, SKIP, SKIP_OPTION } from '../read/review.ts';
import { type Owners, ownerTextOf } from './owners.ts';

/** A project as the table names it, in one row or several. */
export type Named = { id: string; name: string; code: string; place: string; owner: string; entry: Entry };
export type Match = StoredProject | Named;
export type Matches = ReadonlyMap<Entry, Match | typeof SKIP>;
export const isStored = (match: Match): match is StoredProject => !('entry' in match);

/** Keeps the diacritics: Tân Thành and Tân Thạnh are two communes. */
const keyOfName = (name: string): string =>
  name
    .normalize('NFC')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim();

const identityOf = ({ code, name, place, owner }: Omit<Named, 'id'>): string =>
  (code
    ? [code.toLowerCase(), keyOfName(name)]
    : ['', keyOfName(name), keyOfName(place), plainOf(owner)]
  ).join('|');

const toNamed = (entry: Entry): Named => {
  const { code, place } = entry.texts;
  const named = {
    name: entry.label,
    code: textOf(code),
    place: textOf(place),
    owner: ownerTextOf(entry),
    entry,
  };
  return { ...named, id: derivedId(identityOf(named)) };
};

const describe = (match: Match) => {
  const more = [match.place, isStored(match) ? match.investor : match.owner].filter(Boolean).join(', ');
  const name = `“${match.name}”${more && ` (${more})`}`;
  return isStored(match)
    ? { vi: `Đã có ${match.code} ${name}.`, en: `${match.code} ${name} exists.` }
    : { vi: `Dòng ${match.entry.row + 1} là ${name}.`, en: `Row ${match.entry.row + 1} is ${name}.` };
};

type Doubt = { others: Match[]; mayBeNew: boolean };

/** The match, SKIP, or null while the question is open. Answers name the project, so they outlast its creation. */
const askWhich = (entry: Entry, named: Named, { others, mayBeNew }: Doubt, review: Review) => {
  const answerFor = (match: Match) => {
    const isShared = others.some((one) => one !== match && keyOfName(one.name) === keyOfName(match.name));
    return `same:${isShared ? match.id : keyOfName(match.name).slice(0, 400)}`;
  };
  const answer = review.ask(entry.place, `project:${identityOf(named).slice(0, 550)}`, () => ({
    title: {
      vi: `“${named.name}” có trùng với dự án khác?`,
      en: `Is “${named.name}” the same as another project?`,
    },
    evidence: {
      vi: others.map((one) => describe(one).vi).join(' '),
      en: others.map((one) => describe(one).en).join(' '),
    },
    options: [
      ...others.map((one) => ({
        value: answerFor(one),
        label: isStored(one)
          ? { vi: `Chính là ${one.code}`, en: `It is ${one.code}` }
          : { vi: `Cùng dự án với dòng ${one.entry.row + 1}`, en: `The project of row ${one.entry.row + 1}` },
      })),
      ...(mayBeNew ? [{ value: 'new', label: { vi: 'Là dự án khác', en: 'Another project' } }] : []),
      SKIP_OPTION,
    ],
  }));
  if (answer === null || answer === SKIP) return answer;
  return others.find((one) => answerFor(one) === answer) ?? named;
};

const createLookup = (stored: readonly StoredProject[], owners: Owners) => {
  const exactCodes = new Map(stored.map((one) => [one.code, one]));
  const byCode = new Map<string, Match>(stored.map((one) => [one.code.toLowerCase(), one]));
  const byName = Map.groupBy(stored, ({ name }) => keyOfName(name));
  const fits = (project: StoredProject, { place, owner }: Named): boolean => {
    if (place && project.place && keyOfName(place) !== keyOfName(project.place)) return false;
    if (!owner || plainOf(owner) === plainOf(project.investor ?? '')) return true;
    return (owners.find(owner) ?? project.ownerUnitId) === project.ownerUnitId;
  };
  /** Null for a name that nothing has. */
  return (named: Named): Match | Doubt | null => {
    const coded = exactCodes.get(named.code) ?? byCode.get(named.code.toLowerCase());
    if (coded) {
      const isAlike =
        named.name === '' ||
        plainOf(coded.name) === plainOf(named.name) ||
        findLikelyDuplicates([named], [coded]).size > 0;
      return isAlike ? coded : { others: [coded], mayBeNew: false };
    }
    if (named.code) byCode.set(named.code.toLowerCase(), named);
    const same = byName.get(keyOfName(named.name)) ?? [];
    const fitting = same.filter((project) => fits(project, named));
    const [only, second] =
      fitting.length > 1 ? fitting.filter(({ investor }) => investor === named.owner) : fitting;
    if (only && !second && !named.code) return only;
    return same.length > 0 ? { others: same.slice(0, 8), mayBeNew: true } : null;
  };
};

type Setup = { stored: readonly StoredProject[]; owners: Owners; review: Review; mayCreate: boolean };

/** Rows whose question is open are missing from the result. */
export const matchProjects = (
  entries: readonly Entry[],
  { stored, owners, review, mayCreate }: Setup,
): Matches => {
  const groups = [...Map.groupBy(entries.map(toNamed), ({ id }) => id).values()];
  const lookUp = createLookup(stored, owners);
  const found = new Map(groups.flatMap(([named]) => (named ? [[named, lookUp(named)] as const] : [])));
  const unknown = [...found].flatMap(([named, match]) => (match ? [] : named));
  const alike = unknown.length > 0 ? findLikelyDuplicates(unknown, stored) : new Map<Named, Match[]>();
  // Two codes in one file are two projects, whatever their names.
  const codes = new Set([...found.keys()].map(({ code }) => code.toLowerCase()));
  const mayBeSame = (named: Named, other: Match) =>
    !(named.code && other.code && codes.has(other.code.toLowerCase())) && (mayCreate || isStored(other));
  const settled = new Map<Match, Match | typeof SKIP | null>();
  const matches = new Map<Entry, Match | typeof SKIP>();
  for (const [named, ...rest] of groups) {
    if (!named) continue;
    const others = (alike.get(named) ?? []).filter((other) => mayBeSame(named, other));
    const match = found.get(named) ?? (others.length > 0 ? { others, mayBeNew: true } : named);
    for (const { entry } of [named, ...rest]) {
      const chosen =
        'others' in match
          ? askWhich(entry, named, { ...match, mayBeNew: match.mayBeNew && mayCreate }, review)
          : match;
      const final =
        chosen && chosen !== SKIP && chosen !== named && settled.has(chosen) ? settled.get(chosen) : chosen;
      settled.set(named, final ?? null);
      if (final) matches.set(entry, final);
      else review.hold(entry.row);
    }
  }
  return matches;
};
