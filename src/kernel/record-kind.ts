// The properties of a record kind. Each slice declares its kinds in records.ts; search, live updates, the audit log,
// webhooks and the scorecard cache derive from them.
import type { Words } from './problem.ts';
import type { Right } from './rights.ts';

export type RecordKind = {
  /** Singular, as used inside a sentence: "nhiệm vụ". */
  name: Words;
  /** Plural, as used in headings: "Nhiệm vụ". */
  plural: Words;
  /** The right needed to see these records; `visibility` in the slice's index.ts may restrict it further. */
  read: Right;
  /** Its page below /app, with ":id" for the record. Kinds without one are shown on the page of another record. */
  page?: `/${string}`;
  /** Found by name search; the view search_source needs a branch for the kind. */
  isSearchable?: true;
  /** Path prefixes of the API responses that contain such records. Open pages fetch them again after a change. */
  shownIn: readonly `/api/${string}`[];
  /** Those of `shownIn` that are not fetched again, because their page keeps a working copy. */
  editedIn?: readonly `/api/${string}`[];
  /** Changes never affect figures, units, indicators, targets or schemes, so cached scorecards stay valid. */
  isApartFromFigures?: true;
  /** The slice restricts who may find a record by name; search needs its condition (search/queries/entries.ts). */
  hasReaders?: true;
  /** Webhooks can subscribe to changes of this kind; the first part of the event names. */
  webhookTopic?: string;
};

export type RecordKinds = Record<string, RecordKind>;

/**
 * Sentences for audit log entries, by event ("tasks.create"), to follow the name of the person. {field} is replaced
 * with the entry's data; a part in [brackets] is omitted when its field is missing.
 */
export type EventWords = Record<string, Words>;

/** The kinds of notices that a slice sends, as shown where people choose which of them they also get by email. */
export type NoticeWords = Record<string, Words>;

/** The groups of the main menu in their order, which is that of the governing year. */
export const MENU_GROUPS = {
  daily: { vi: 'Hằng ngày', en: 'Daily work' },
  resolutions: { vi: 'Nghị quyết', en: 'Resolutions' },
  direction: { vi: 'Chỉ đạo', en: 'Direction' },
  conference: { vi: 'Hội nghị, công bố', en: 'Conferences and results' },
  figures: { vi: 'Số liệu', en: 'Figures' },
  documents: { vi: 'Văn bản', en: 'Documents' },
  administration: { vi: 'Quản trị', en: 'Administration' },
} as const satisfies Record<string, Words>;
export type MenuGroup = keyof typeof MENU_GROUPS;

/** An entry of the main menu, shown to those with the right. */
export type MenuPage = {
  /** Below /app. */
  page: `/${string}`;
  name: Words;
  right: Right;
  group: MenuGroup;
  /** Within the group. */
  position: number;
  /** Highlighted on this page only, not on those below it. */
  isExact?: true;
  /** Other pages, and those below them, for which the entry is highlighted. */
  alsoFor?: readonly `/${string}`[];
};
export type MenuPages = readonly MenuPage[];

/** API responses that contain reported figures. */
export const SHOWS_FIGURES = [
  '/api/values',
  '/api/totals',
  '/api/indicators',
  '/api/overview',
  '/api/targets',
  '/api/unit-scorecard',
  '/api/insights',
  '/api/report-dues',
  '/api/submissions',
  '/api/entry-grid',
  '/api/investment-indicators',
] as const;
