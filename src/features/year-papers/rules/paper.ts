// A document of the year as the rules use it: its figures with the decisions of the review, and their subjects.
import type { ResponseOf } from '../../../kernel/endpoint.ts';
import { isPlanKind } from '../../../kernel/measure-kinds.ts';
import type { Period } from '../../../kernel/period.ts';
import { isYesNo } from '../../../kernel/yes-no.ts';
import type {
  contract,
  FactState,
  Frame,
  MeasureFact,
  ReviewFinding,
  SideForm,
} from '../../readings/contract.ts';
import type { Registered, Stated } from '../contract.ts';

export type Reading = ResponseOf<typeof contract.getReading>;

export type Figure = {
  readingId: string;
  /** With the decisions of the review. */
  fact: MeasureFact & { note?: string | undefined };
  /** Of a side figure. */
  form?: SideForm;
  /** As extracted. */
  read: MeasureFact;
  state: FactState;
  /** The target or indicator of the figure; null where there is none. */
  subject: string | null;
  /** Subjects with other names that the figure may belong to. */
  guesses?: { subject: string; probability: number }[];
  /** It contradicts the stored result of its subject, so only an answer links it. */
  isDisputed?: boolean;
  /** A figure of the body itself; others are stored for their unit or with the document. */
  isOwn: boolean;
  /** Its own words name the body or one of its units, whatever place its document is about. */
  namesOwnPlace?: boolean;
  /** An uncertain plan that equals the resolution's level, and is saved without a question. */
  repeatsPlan?: boolean;
  period: Period;
};

export type Paper = {
  id: string;
  title: string;
  fileId?: string;
  fileName: string;
  issuedOn: string | null;
  writtenBy?: string | undefined;
  status: 'draft' | 'saved';
  revision: number;
  documentId: string | null;
  registered?: Registered | undefined;
  setsTargets: boolean;
  /** Its position among the files that set the targets. */
  part?: number | undefined;
  /** A later version of the document that set the targets. */
  correctsTargets?: boolean;
  /** It names neither its period nor its date. */
  isUndated?: boolean;
  /** The place of the figure, where it is not a unit of the body. */
  place: string | null;
  frame?: Frame | undefined;
  savedFrame?: Frame | undefined;
  isWithdrawn?: boolean;
  /** The number of passages that were not read. */
  unread?: number;
  notes?: Reading['notes'];
  rootUnitId: string;
  text: string;
  figures: Figure[];
  /** Shares, growth rates and reductions stated with its figures, where they may have a subject of their own. */
  sides?: Figure[];
  findings: readonly ReviewFinding[];
  /** The findings that quote a note. */
  unreadNotes?: readonly ReviewFinding[];
  states: Readonly<Record<string, FactState>>;
  /** The facts whose stored rejection has lapsed. `states` and the figures are without it. */
  lapsed?: readonly string[];
};

/** The day by which its figures compete with those of other documents. */
export const dayOfPaper = ({ issuedOn, writtenBy }: Pick<Paper, 'issuedOn' | 'writtenBy'>): string | null =>
  issuedOn ?? writtenBy ?? null;

export const keyOf = (figure: Figure): string => `${figure.readingId} ${figure.fact.id}`;

export const isPlan = ({ fact }: Figure): boolean => isPlanKind(fact.measureKind);

/** Words of a list that may be a target. They matter only in the document that becomes the resolution. */
export const isPossibleTarget = ({ fact, state }: Figure): boolean =>
  Boolean(fact.listDoubt) && isYesNo(fact.unit) && state.status === 'open';

/** The user decided to store it with its document only. */
export const isApart = ({ state }: Figure): boolean => state.link?.to === 'nothing';

/** The user has decided what its subject is. */
export const isDecided = ({ state, form }: Figure): boolean =>
  form ? state.side?.form === form : Boolean(state.link);

/** Neither excluded nor stored with the document only, so that it is saved to its subject. */
export const isInPlay = (figure: Figure): boolean => figure.state.status !== 'left_out' && !isApart(figure);

export type Extent = 'full' | 'part' | 'outside';

/** How much of the year a figure covers. */
export const extentIn = ({ period }: Figure, year: number): Extent => {
  if (period.year !== year || period.toYear !== year) return 'outside';
  return period.kind === 'year' ? 'full' : 'part';
};

const OPPOSITE = { '>': '<', '>=': '<=', '<': '>', '<=': '>=' } as const;

/** Documents bound the size of a fall, and the page shows it as a negative number. */
export const signedQualifier = (
  qualifier: Stated['qualifier'] | null,
  value: string | null | undefined,
): Stated['qualifier'] => {
  if (!qualifier || !value) return undefined;
  return value.startsWith('-') ? OPPOSITE[qualifier] : qualifier;
};

export const toStated = ({ fact, period }: Figure): Stated => ({
  value: fact.value ?? null,
  valueMin: fact.valueMin ?? null,
  valueMax: fact.valueMax ?? null,
  unit: fact.unit ?? null,
  period: period.code,
  isEstimate: fact.measureKind === 'estimate',
  share: fact.relations.find(({ type }) => type.startsWith('pct_of'))?.value ?? null,
  qualifier: isPlanKind(fact.measureKind) ? signedQualifier(fact.qualifier, fact.value) : undefined,
});
