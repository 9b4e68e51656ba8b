// A project's fields as stored with a change: as text, which stays readable when units and documents are renamed.
import { SOURCE_NAMES } from '../../../kernel/capital-sources.ts';
import { toDisplayedTexts } from '../../../kernel/field-cells.ts';
import { formatDay, formatDecimal } from '../../../kernel/format.ts';
import { toBillions } from '../../../kernel/money.ts';
import {
  type Decision,
  type DocumentRef,
  type Milestone,
  type NextDecision,
  projectFields,
  type SourceShare,
} from '../contract.ts';
import type { ProjectDetails } from '../queries/details.ts';
import { DECISION_NAMES, KIND_NAMES, type NamedFields, STATUS_NAMES } from '../rules.ts';

const dayOf = (day: string | null): string | null => day && formatDay(day);

const amountOf = (amount: string | null) => amount && `${formatDecimal(toBillions(amount))} tỷ đồng`;
/** Everybody who sees a project reads its history, so a restricted document is not named there. */
const documentText = (document: DocumentRef | null) =>
  document?.isRestricted
    ? `văn bản hạn chế (${document.id.slice(-4)})`
    : document && (document.symbol ?? document.title);
const joined = (parts: readonly (string | null)[], between: string) =>
  parts.filter(Boolean).join(between) || null;

const milestoneText = ({ plannedOn, forecastOn, actualOn, note }: Milestone) =>
  joined(
    [
      dayOf(plannedOn),
      forecastOn && `dự kiến ${dayOf(forecastOn)}`,
      actualOn && `→ ${dayOf(actualOn)}`,
      note && `(${note})`,
    ],
    ' ',
  );

const sourceText = ({ source, amount }: SourceShare) =>
  joined([SOURCE_NAMES[source].vi, amountOf(amount)], ' ');

const decisionText = ({ decidedOn, decider, symbol, document, amount, note }: Decision) =>
  joined([dayOf(decidedOn), decider, symbol, documentText(document), amountOf(amount), note], ', ');

const nextDecisionText = ({ subject, decider, dueOn, options, document }: NextDecision) =>
  joined(
    [
      subject,
      decider,
      dayOf(dueOn),
      ...options.map(({ name, amount, note }) => joined([name, amountOf(amount), note], ', ')),
      documentText(document),
    ],
    '; ',
  );

export const displayedFields = (project: ProjectDetails): NamedFields => ({
  code: project.code,
  name: project.name,
  kind: KIND_NAMES[project.kind].vi,
  ownerUnit: project.ownerUnit.name,
  contributors: project.contributors.map((unit) => unit.name).join(', ') || null,
  document: documentText(project.document),
  status: STATUS_NAMES[project.status].vi,
  ...toDisplayedTexts(projectFields, project),
  illustrative: project.illustrative ? 'Minh họa' : null,
  isPublic: project.isPublic ? 'Công khai' : null,
  sources: joined(project.sources.map(sourceText), '; '),
  nextDecision: project.nextDecision && nextDecisionText(project.nextDecision),
  targets: joined(
    project.targets.map(({ name }) => name),
    '; ',
  ),
  documents: joined(project.documents.map(documentText), '; '),
  ...Object.fromEntries(
    [...Map.groupBy(project.decisions, ({ kind }) => kind)].map(([kind, decisions]) => [
      `decision:${DECISION_NAMES[kind].vi}`,
      joined(decisions.map(decisionText), '; '),
    ]),
  ),
  ...Object.fromEntries(
    project.milestones.map((one) => [`milestone:${one.name}`, milestoneText(one)] as const),
  ),
});
