// The state of the project form, and its conversion into the input of the endpoints.
import { type Project, projectFields } from '../../../features/projects/contract.ts';
import { typedOf } from '../../components/exact-number.ts';
import { fromInputs, toInputs } from '../../plain-inputs.ts';
import { amountOf } from './amount-field.tsx';

/** `project`: omitted for a new one. */
export const fieldsOf = (project?: Project) => ({
  code: project?.code ?? '',
  name: project?.name ?? '',
  kind: project?.kind ?? 'public_investment',
  ownerUnitId: project?.ownerUnit.id ?? '',
  contributorIds: project?.contributors.map(({ id }) => id) ?? [],
  documentId: project?.document?.id ?? null,
  status: project?.status ?? 'preparing',
  ...toInputs(projectFields, project ?? null),
  isPublic: project?.isPublic ?? false,
  sources: (project?.sources ?? []).map(({ source, amount }) => ({
    key: String(source),
    source,
    amount: typedOf(amount),
  })),
  targetIds: project?.targets.map(({ id }) => id) ?? [],
  documentIds: project?.documents.map(({ id }) => id) ?? [],
  milestones: (project?.milestones ?? []).map(({ id, name, plannedOn, forecastOn, actualOn, note }) => ({
    key: id,
    id: id as string | null,
    name,
    plannedOn,
    forecastOn: forecastOn ?? '',
    actualOn: actualOn ?? '',
    note: note ?? '',
  })),
  reason: '',
});
export type Fields = ReturnType<typeof fieldsOf>;

/** Sends null for empty fields. */
export const inputOf = ({ reason: _, ...fields }: Fields) => ({
  ...fields,
  ...fromInputs(projectFields, fields),
  sources: fields.sources.map(({ source, amount }) => ({ source, amount: amountOf(amount) })),
  milestones: fields.milestones.map(({ key: _key, ...one }) => ({
    ...one,
    forecastOn: one.forecastOn || null,
    actualOn: one.actualOn || null,
  })),
});
