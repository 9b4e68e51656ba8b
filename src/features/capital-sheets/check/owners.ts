// Finds the unit that is responsible for a new project from the name in the table.
import { type listNamedUnits, makeNames, nearUnits } from '../../forms/index.ts';
import type { Entry } from '../read/entries.ts';
import { textOf } from '../read/find-tables.ts';
import { plainOf } from '../read/labels.ts';
import { type Review, SKIP_OPTION } from '../read/review.ts';

type Unit = Awaited<ReturnType<typeof listNamedUnits>>[number];

export const ownerTextOf = ({ texts, facets }: Entry): string => textOf(texts.owner) || (facets.owner ?? '');

/** "Sở Giáo dục và Đào tạo" by its initials, and "Sở GD&ĐT" by its words, are both "so gddt". */
const abbreviate = (name: string, letters?: number): string => {
  const [kind, ...words] = plainOf(name).split(' ');
  return `${kind} ${words.flatMap((word) => (word === 'va' ? [] : word.slice(0, letters))).join('')}`;
};

const toQuestion = (text: string, example: string, suggested: readonly { id: string; name: string }[]) => ({
  title: text
    ? { vi: `“${text}” thuộc đơn vị nào?`, en: `Which unit is responsible for “${text}”?` }
    : {
        vi: 'Đơn vị nào phụ trách các dự án không ghi chủ đầu tư?',
        en: 'Which unit is responsible for the projects without an owner?',
      },
  evidence: {
    vi: `${text ? 'Tên này không khớp với đúng một đơn vị đang hoạt động.' : `Ví dụ “${example}”.`} Đơn vị bạn chọn sẽ báo cáo giải ngân cho các dự án này.`,
    en: `${text ? 'This name is not that of exactly one current unit.' : `For example “${example}”.`} The unit you choose will report their payments.`,
  },
  options: [...suggested.map(({ id, name }) => ({ value: id, label: { vi: name, en: name } })), SKIP_OPTION],
  other: 'unit' as const,
});

export const createOwners = (units: readonly Unit[]) => {
  const names = makeNames([], units);
  const abbreviated = Map.groupBy(units, ({ name }) => abbreviate(name, 1));
  const found = new Map<string, Unit[]>();
  const listByName = (text: string): Unit[] => {
    const named = found.get(text) ?? names.unit(text, null) ?? abbreviated.get(abbreviate(text)) ?? [];
    const all = Array.isArray(named) ? named : 'one' in named ? [named.one] : named.many;
    found.set(text, all);
    return all;
  };
  const find = (text: string): string | null => {
    const [unit, other] = listByName(text);
    return unit && !other ? unit.id : null;
  };
  const withParent = (unit: Unit): Unit => {
    const isShared = units.some((one) => one !== unit && one.name === unit.name);
    const parent = units.find(({ id }) => id === unit.parentId)?.name ?? unit.code;
    return isShared ? { ...unit, name: `${unit.name}, ${parent}` } : unit;
  };
  const suggest = (text: string): Unit[] => {
    if (text === '' || listByName(text).length > 1) return listByName(text);
    const place = names.unitIn(text);
    return [...new Set([...(place ? [place] : []), ...nearUnits(text, units)])];
  };
  /** The id of the unit, SKIP, or null while the question is open. */
  const resolve = (entry: Entry, review: Review): string | null => {
    const text = ownerTextOf(entry).slice(0, 300);
    const place = { row: entry.row, column: (entry.texts.owner ?? entry.place).column };
    return (
      find(text) ??
      review.ask(place, `owner:${plainOf(text)}`, () =>
        toQuestion(text, entry.label, suggest(text).map(withParent)),
      )
    );
  };
  const fullNames = new Set(units.map(({ name }) => plainOf(name)));
  /** Without the rank, "Châu Thành" or "Y tế" could as well be a project or a sector. */
  const isUnit = (text: string): boolean => fullNames.has(plainOf(text)) || names.isPlace(text);
  return { find, resolve, isUnit };
};
export type Owners = ReturnType<typeof createOwners>;
