// All record kinds and audit log events, collected from the slices.
import type { Words } from '../kernel/problem.ts';
import {
  type EventWords,
  MENU_GROUPS,
  type MenuGroup,
  type MenuPages,
  type RecordKind,
  type RecordKinds,
} from '../kernel/record-kind.ts';
import * as announcements from './announcements/records.ts';
import * as approvals from './approvals/records.ts';
import * as assessments from './assessments/records.ts';
import * as audit from './audit/records.ts';
import * as capitalPlans from './capital-plans/records.ts';
import * as capitalSheets from './capital-sheets/records.ts';
import * as cascade from './cascade/records.ts';
import * as catalogue from './catalogue/records.ts';
import * as conferencePapers from './conference-papers/records.ts';
import * as conferences from './conferences/records.ts';
import * as disbursements from './disbursements/records.ts';
import * as documents from './documents/records.ts';
import * as exchange from './exchange/records.ts';
import * as financialPlans from './financial-plans/records.ts';
import * as forms from './forms/records.ts';
import * as grading from './grading/records.ts';
import * as inbox from './inbox/records.ts';
import * as indicators from './indicators/records.ts';
import * as insights from './insights/records.ts';
import * as investmentIndicators from './investment-indicators/records.ts';
import * as minutes from './minutes/records.ts';
import * as notices from './notices/records.ts';
import * as obstacles from './obstacles/records.ts';
import * as participants from './participants/records.ts';
import * as people from './people/records.ts';
import * as plans from './plans/records.ts';
import * as polls from './polls/records.ts';
import * as proceedings from './proceedings/records.ts';
import * as programme from './programme/records.ts';
import * as projects from './projects/records.ts';
import * as publicProjects from './public-projects/records.ts';
import * as readings from './readings/records.ts';
import * as regulations from './regulations/records.ts';
import * as resolutions from './resolutions/records.ts';
import * as selfReviews from './self-reviews/records.ts';
import * as steering from './steering/records.ts';
import * as submissions from './submissions/records.ts';
import * as tasks from './tasks/records.ts';
import * as templates from './templates/records.ts';

/** In the order in which the search lists their kinds. */
const SLICES = [
  resolutions,
  indicators,
  documents,
  tasks,
  projects,
  capitalPlans,
  capitalSheets,
  conferences,
  announcements,
  people,
  approvals,
  assessments,
  audit,
  cascade,
  catalogue,
  disbursements,
  exchange,
  financialPlans,
  forms,
  grading,
  inbox,
  insights,
  investmentIndicators,
  publicProjects,
  notices,
  obstacles,
  steering,
  plans,
  programme,
  readings,
  submissions,
  templates,
  participants,
  conferencePapers,
  polls,
  proceedings,
  selfReviews,
  minutes,
  regulations,
] as const;

type KindsOfSlice = (typeof SLICES)[number]['records'];
/** The names of the kinds whose declaration has this shape. */
type NamesWith<Shape, Kinds = KindsOfSlice> = Kinds extends Kinds
  ? { [Name in keyof Kinds]: Kinds[Name] extends Shape ? Name : never }[keyof Kinds]
  : never;

export type RecordName = NamesWith<RecordKind>;
export type SearchableName = NamesWith<{ isSearchable: true }>;
/** Searchable kinds in which some records are visible to named readers only. */
export type NarrowedName = NamesWith<{ isSearchable: true; hasReaders: true }>;
type TopicOf<Kinds> = Kinds extends Kinds
  ? {
      [Name in keyof Kinds]: Kinds[Name] extends { webhookTopic: infer Topic } ? Topic : never;
    }[keyof Kinds]
  : never;
/** The topics that a webhook can subscribe to; people and sign-ins are excluded. */
export type WebhookTopic = TopicOf<KindsOfSlice>;

export const RECORDS = Object.assign({}, ...SLICES.map((slice) => slice.records)) as Record<
  RecordName,
  RecordKind
>;
export const findRecordKind = (name: string): RecordKind | undefined => (RECORDS as RecordKinds)[name];

/** Topics with the plural names of their records. */
export const WEBHOOK_TOPICS = Object.fromEntries(
  Object.values(RECORDS).flatMap(({ webhookTopic, plural }, at, all) =>
    webhookTopic && at === all.findIndex((one) => one.webhookTopic === webhookTopic)
      ? [[webhookTopic, plural]]
      : [],
  ),
) as Record<WebhookTopic, Words>;

export const EVENTS: EventWords = Object.assign({}, ...SLICES.map((slice) => slice.events));

/** The main menu, by group. */
export const MENU: readonly { group: MenuGroup; pages: MenuPages }[] = (
  Object.keys(MENU_GROUPS) as MenuGroup[]
).map((group) => ({
  group,
  pages: SLICES.flatMap((slice): MenuPages => ('menu' in slice ? slice.menu : []))
    .filter((one) => one.group === group)
    .sort((a, b) => a.position - b.position),
}));

type NoticesOf<Slice> = Slice extends { notices: infer Notices } ? keyof Notices & string : never;
export type NoticeKind = NoticesOf<(typeof SLICES)[number]>;

/** The names of all kinds of notices. */
export const NOTICES = Object.assign(
  {},
  ...SLICES.map((slice) => ('notices' in slice ? slice.notices : {})),
) as Record<NoticeKind, Words>;
