// The forms that raise, correct, assign and resolve an obstacle.
import {
  CAUSE_NAMES,
  CAUSES,
  type Cause,
  contract,
  MAX_OBSTACLE_LENGTH,
  type Obstacle,
} from '../../../features/obstacles/contract.ts';
import { localDay } from '../../../kernel/format.ts';
import { CheckField, DayField, LongTextField, SelectField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { useLang, useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { useWrite } from '../../use-endpoint.ts';
import { bindFields, useForm } from '../../use-form.ts';
import { usePersonChoices, useUnitChoices } from '../tasks/use-choices.ts';
import { words } from './words.ts';

type Bound<F extends object> = { field: ReturnType<typeof bindFields<F>> };
type Described = { cause: Cause; text: string; sinceOn: string };
type Props = { obstacle: Obstacle; onDone: () => void };

const NO_ASSIGNMENT = { leadUnitId: '', leadPersonId: '', deadline: '', title: '' };
type Assigned = typeof NO_ASSIGNMENT;
const toAssignment = (fields: Assigned) => ({ ...fields, leadPersonId: fields.leadPersonId || null });

function DescriptionFields({ field }: Bound<Described>) {
  const t = useWords(words);
  const lang = useLang();
  const causes = CAUSES.map((value) => ({ value, label: CAUSE_NAMES[value][lang] }));
  return (
    <>
      <SelectField label={t('cause')} options={causes} required {...field('cause')} />
      <LongTextField
        label={t('text')}
        placeholder={t('textExample')}
        maxLength={MAX_OBSTACLE_LENGTH}
        required
        {...field('text')}
      />
      <DayField label={t('sinceOn')} required {...field('sinceOn')} />
    </>
  );
}

function AssignmentFields({ field }: Bound<Assigned>) {
  const t = useWords(words);
  const [units, persons] = [useUnitChoices(), usePersonChoices()];
  return (
    <>
      <SelectField label={t('unit')} options={units} searchable required {...field('leadUnitId')} />
      <SelectField label={t('person')} options={persons} searchable clearable {...field('leadPersonId')} />
      <DayField label={t('deadline')} required {...field('deadline')} />
      <LongTextField
        label={t('taskTitle')}
        description={t('taskTitleWhy')}
        rows={2}
        maxLength={2000}
        {...field('title')}
      />
    </>
  );
}

export function RaiseForm({ projectId, onDone }: { projectId: string; onDone: () => void }) {
  const t = useWords(words);
  const isOffice = useMay()('investment.manage');
  const described: Described = {
    cause: 'land_clearance',
    text: '',
    sinceOn: localDay(new Date().toISOString()),
  };
  const form = useForm({
    draft: `obstacle.new.${projectId}`,
    initial: { ...described, isAssigned: isOffice, assignment: NO_ASSIGNMENT },
  });
  const { isAssigned, assignment, ...fields } = form.fields;
  const raise = useWrite(contract.raiseObstacle);
  const save = () =>
    raise.mutateAsync({ ...fields, projectId, assignment: isAssigned ? toAssignment(assignment) : null });
  const setAssignment = (part: Partial<Assigned>) => form.set({ assignment: { ...assignment, ...part } });
  return (
    <Form form={form} save={save} onSaved={onDone} onCancel={onDone}>
      <DescriptionFields field={bindFields<Described>(fields, form.set)} />
      {isOffice ? (
        <CheckField label={t('assignNow')} {...form.field('isAssigned')} />
      ) : (
        <p className="small muted">{t('officeAssigns')}</p>
      )}
      {isAssigned && <AssignmentFields field={bindFields(assignment, setAssignment, 'assignment.')} />}
    </Form>
  );
}

export function EditForm({ obstacle: { id, cause, text, sinceOn }, onDone }: Props) {
  const form = useForm<Described>({ draft: `obstacle.${id}`, initial: { cause, text, sinceOn } });
  const update = useWrite(contract.updateObstacle, { opened: form.opened });
  return (
    <Form
      form={form}
      save={() => update.mutateAsync({ id, ...form.fields })}
      onSaved={onDone}
      onCancel={onDone}
    >
      <DescriptionFields field={form.field} />
    </Form>
  );
}

export function AssignForm({ obstacle: { id, text }, onDone }: Props) {
  const t = useWords(words);
  const form = useForm({ draft: `obstacle.${id}.assignment`, initial: NO_ASSIGNMENT });
  const assign = useWrite(contract.assignObstacle);
  const save = () => assign.mutateAsync({ id, ...toAssignment(form.fields) });
  return (
    <Form form={form} save={save} onSaved={onDone} onCancel={onDone} submitLabel={t('assign')}>
      <p>{text}</p>
      <AssignmentFields field={form.field} />
    </Form>
  );
}

export function ResolveForm({ obstacle: { id, text, task }, onDone }: Props) {
  const t = useWords(words);
  const form = useForm({ draft: `obstacle.${id}.resolution`, initial: { note: '' } });
  const resolve = useWrite(contract.resolveObstacle);
  return (
    <Form
      form={form}
      save={() => resolve.mutateAsync({ id, ...form.fields })}
      onSaved={onDone}
      onCancel={onDone}
    >
      <p>{text}</p>
      <LongTextField
        label={t('result')}
        description={task && t('completesTask', { code: task.code })}
        maxLength={2000}
        required
        {...form.field('note')}
      />
    </Form>
  );
}
