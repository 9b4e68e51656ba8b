// Creates or edits a project; a change needs a reason.
import { useNavigate } from '@tanstack/react-router';
import {
  contract,
  PROJECT_KINDS,
  PROJECT_STATUSES,
  type Project,
  projectFields,
} from '../../../features/projects/contract.ts';
import { CheckField, ChoicesField, LongTextField, SelectField, TextField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { PlainControls } from '../../components/plain-fields.tsx';
import { toast } from '../../components/undo-toast.tsx';
import { useWords } from '../../i18n.ts';
import { useWrite } from '../../use-endpoint.ts';
import { type FormState, useForm } from '../../use-form.ts';
import { DocumentField } from '../documents/document-field.tsx';
import { useUnitChoices } from '../tasks/use-choices.ts';
import { CapitalControls } from './capital-controls.tsx';
import { LinkControls } from './link-controls.tsx';
import { MilestoneRows } from './milestone-rows.tsx';
import { type Fields, fieldsOf, inputOf } from './project-fields.ts';
import { SimilarQuestion } from './similar-question.tsx';
import { REFRESHES } from './use-part-update.ts';
import { words } from './words.ts';

// Every plain field that is not placed by name is shown with the details.
const {
  sector,
  fieldClass,
  decidedOn,
  managedBy,
  nationalCriterion,
  group,
  totalCost,
  note,
  startsOn,
  endsOn,
  latitude,
  longitude,
  ...details
} = projectFields;

type Props = { /** Omitted for a new project. */ project?: Project; onDone: () => void };

export function ProjectForm({ project, onDone }: Props) {
  const t = useWords(words);
  const navigate = useNavigate();
  const name = project ? `project.${project.id}.fields.${project.revision}` : 'project.fields';
  const form = useForm<Fields>({ draft: name, initial: fieldsOf(project) });
  const { fields, set } = form;
  const create = useWrite(contract.createProject, { refreshes: REFRESHES });
  const update = useWrite(contract.updateProject, {
    refreshes: REFRESHES,
    opened: project && inputOf(form.opened),
  });
  const save = () => {
    const input = inputOf(fields);
    if (!project) return create.mutateAsync(input);
    const { id, revision: expectedRevision } = project;
    return update.mutateAsync({ ...input, id, expectedRevision, reason: fields.reason });
  };
  const onSaved = ({ id }: Project) => {
    onDone();
    toast(t('saved'));
    if (!project) navigate({ to: '/projects/$id', params: { id } });
  };
  return (
    <Form form={form} save={save} onSaved={onSaved} onCancel={onDone} className="form project-form">
      <MainControls form={form} project={project} />
      <h3>{t('capitalAndGroup')}</h3>
      <CapitalControls form={form} />
      <h3>{t('placeAndTime')}</h3>
      <PlainControls fields={details} value={fields} set={set} />
      <div className="pair two">
        <PlainControls fields={{ startsOn, endsOn, latitude, longitude }} value={fields} set={set} />
      </div>
      <MilestoneRows form={form} />
      <h3>{t('linksAndNotes')}</h3>
      <DocumentField label={t('decision')} {...form.field('documentId')} />
      <LinkControls form={form} linked={project?.targets ?? []} />
      <LongTextField label={t('note')} rows={2} maxLength={note.maxLength} {...form.field('note')} />
      <CheckField label={t('isPublic')} description={t('isPublicWhy')} {...form.field('isPublic')} />
      {project && (
        <TextField
          label={t('reason')}
          description={t('reasonWhy')}
          required
          maxLength={1000}
          {...form.field('reason')}
        />
      )}
    </Form>
  );
}

function MainControls({ form, project }: { form: FormState<Fields>; project: Project | undefined }) {
  const t = useWords(words);
  const units = useUnitChoices(project?.ownerUnit);
  return (
    <>
      <TextField label={t('name')} required maxLength={500} {...form.field('name')} />
      <SimilarQuestion name={form.fields.name} place={form.fields.place} project={project} />
      <div className="pair">
        <TextField label={t('code')} required maxLength={40} {...form.field('code')} />
        <SelectField
          label={t('kind')}
          options={PROJECT_KINDS.map((one) => ({ value: one, label: t(one) }))}
          {...form.field('kind')}
        />
      </div>
      <div className="pair">
        <SelectField label={t('owner')} required searchable options={units} {...form.field('ownerUnitId')} />
        <SelectField
          label={t('status')}
          options={PROJECT_STATUSES.map((one) => ({ value: one, label: t(one) }))}
          {...form.field('status')}
        />
      </div>
      <ChoicesField label={t('contributors')} searchable options={units} {...form.field('contributorIds')} />
    </>
  );
}
