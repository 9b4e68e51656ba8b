import { Button } from '@mantine/core';
import { useState } from 'react';
import {
  type Conclusion,
  contract,
  MAX_CONCLUSION_LENGTH,
  type Meeting,
} from '../../../features/steering/contract.ts';
import { Dialog } from '../../components/dialog.tsx';
import { CheckField, DayField, LongTextField, SelectField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { useWords } from '../../i18n.ts';
import { useWrite } from '../../use-endpoint.ts';
import { bindFields, useForm } from '../../use-form.ts';
import { words as shared } from '../../words.ts';
import { usePersonChoices, useUnitChoices } from '../tasks/use-choices.ts';
import { ConclusionLine } from './conclusion-line.tsx';
import { AssessmentForm } from './meeting-form.tsx';
import { words } from './words.ts';

export function ConclusionsCard({ meeting, mayChange }: { meeting: Meeting; mayChange: boolean }) {
  const t = useWords(words);
  const s = useWords(shared);
  const [edited, setEdited] = useState<Conclusion | null>(null);
  const [isAssessing, setIsAssessing] = useState(false);
  const { conclusions, assessment, attendance } = meeting;
  return (
    <section className="card pad stack tight" aria-label={t('conclusions')}>
      <div className="row between">
        <h2>{t('conclusions')}</h2>
        {mayChange && !isAssessing && (
          <button type="button" className="linkish no-print" onClick={() => setIsAssessing(true)}>
            {t('writeAssessment')}
          </button>
        )}
      </div>
      {attendance && <div className="small muted steering-text">{`${t('attendance')}: ${attendance}`}</div>}
      {mayChange && isAssessing ? (
        <AssessmentForm meeting={meeting} onDone={() => setIsAssessing(false)} />
      ) : (
        assessment && <div className="note steering-text">{assessment}</div>
      )}
      {conclusions.length === 0 && <div className="muted">{t('noConclusions')}</div>}
      <ol className="plain lines steering-conclusions">
        {conclusions.map((one, at) => (
          <ConclusionLine key={one.id} conclusion={one} no={at + 1}>
            {mayChange && (
              <button type="button" className="linkish no-print" onClick={() => setEdited(one)}>
                {s('edit')} <span className="sr">{`${t('conclusion')} ${at + 1}`}</span>
              </button>
            )}
          </ConclusionLine>
        ))}
      </ol>
      {mayChange && <AddForm meeting={meeting} />}
      <Dialog opened={edited !== null} onClose={() => setEdited(null)} title={t('editConclusion')}>
        {edited && <EditForm id={meeting.id} conclusion={edited} onDone={() => setEdited(null)} />}
      </Dialog>
    </section>
  );
}

const NO_TASK = { leadUnitId: '', leadPersonId: '', deadline: '', projectId: '' };

function AddForm({ meeting: { id, briefing } }: { meeting: Meeting }) {
  const t = useWords(words);
  const [units, persons] = [useUnitChoices(), usePersonChoices()];
  const form = useForm({
    draft: `steering.meeting.${id}.conclusion`,
    initial: { text: '', isTask: true, task: NO_TASK },
  });
  const { text, isTask, task } = form.fields;
  const field = bindFields(task, (part) => form.set({ task: { ...task, ...part } }), 'task.');
  const discussed = [
    ...briefing.slow,
    ...briefing.obstacles.map(({ project }) => project),
    ...briefing.moves.map(({ to }) => to),
  ];
  const projects = [
    ...new Map(discussed.map((one) => [one.id, { value: one.id, label: one.name }])).values(),
  ];
  const add = useWrite(contract.addSteeringConclusion);
  const sent = { ...task, leadPersonId: task.leadPersonId || null, projectId: task.projectId || null };
  return (
    <Form
      form={form}
      className="form steering-form no-print"
      save={() => add.mutateAsync({ id, text, task: isTask ? sent : null })}
      onSaved={form.reset}
      submitLabel={t('addConclusion')}
      buttonsAt="start"
      isMinor
    >
      <LongTextField
        label={t('conclusion')}
        rows={2}
        maxLength={MAX_CONCLUSION_LENGTH}
        required
        {...form.field('text')}
      />
      <CheckField label={t('isTask')} {...form.field('isTask')} />
      {isTask && (
        <div className="cols">
          <SelectField label={t('leadUnit')} options={units} searchable required {...field('leadUnitId')} />
          <DayField label={t('due')} required {...field('deadline')} />
          <SelectField
            label={t('leadPerson')}
            options={persons}
            searchable
            clearable
            {...field('leadPersonId')}
          />
          <SelectField
            label={t('aboutProject')}
            options={projects}
            searchable
            clearable
            {...field('projectId')}
          />
        </div>
      )}
    </Form>
  );
}

function EditForm({ id, conclusion, onDone }: { id: string; conclusion: Conclusion; onDone: () => void }) {
  const t = useWords(words);
  const key = { id, conclusionId: conclusion.id };
  const form = useForm({ draft: `steering.conclusion.${conclusion.id}`, initial: { text: conclusion.text } });
  const update = useWrite(contract.updateSteeringConclusion, { opened: form.opened });
  const remove = useWrite(contract.removeSteeringConclusion);
  const removal = (
    <Button variant="default" onClick={() => form.run(() => remove.mutateAsync(key), onDone)}>
      {t(conclusion.task ? 'removeWithTask' : 'removeConclusion')}
    </Button>
  );
  return (
    <Form
      form={form}
      save={() => update.mutateAsync({ ...key, ...form.fields })}
      onSaved={onDone}
      actions={removal}
    >
      <LongTextField
        label={t('conclusion')}
        maxLength={MAX_CONCLUSION_LENGTH}
        required
        {...form.field('text')}
      />
    </Form>
  );
}
