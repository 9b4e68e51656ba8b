// The unit in charge reports that a milestone was reached, or when it is now expected.
import { Radio } from '@mantine/core';
import { contract, type Milestone, type Project } from '../../../features/projects/contract.ts';
import { localDay } from '../../../kernel/format.ts';
import { DayField, LongTextField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { toast } from '../../components/undo-toast.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useWrite } from '../../use-endpoint.ts';
import { useForm } from '../../use-form.ts';
import { REFRESHES } from './use-part-update.ts';
import { words } from './words.ts';

type Props = { project: Project; milestone: Milestone; onDone: () => void };

export function MilestoneForm({ project, milestone, onDone }: Props) {
  const t = useWords(words);
  const f = useFormat();
  const form = useForm({
    draft: `project.${project.id}.report.${milestone.id}`,
    initial: {
      state: milestone.actualOn ? 'reached' : '',
      actualOn: milestone.actualOn ?? localDay(new Date().toISOString()),
      forecastOn: milestone.forecastOn ?? '',
      note: milestone.note ?? '',
    },
  });
  const { state, actualOn, forecastOn, note } = form.fields;
  const report = useWrite(contract.reportMilestone, { refreshes: REFRESHES });
  const days = state === 'reached' ? { actualOn } : { actualOn: null, forecastOn: forecastOn || null };
  const save = () =>
    report.mutateAsync({
      id: project.id,
      milestoneId: milestone.id,
      expectedRevision: project.revision,
      ...days,
      note,
    });
  const onSaved = () => {
    toast(t('saved'));
    onDone();
  };
  return (
    <Form form={form} save={save} onSaved={onSaved} onCancel={onDone} isDisabled={!state}>
      <Radio.Group label={t('isReached', { day: f.day(milestone.plannedOn) })} {...form.field('state')}>
        <div className="row project-answers">
          <Radio value="reached" label={t('answerReached')} />
          <Radio value="open" label={t('answerOpen')} />
        </div>
      </Radio.Group>
      {state === 'reached' && <DayField label={t('actual')} required {...form.field('actualOn')} />}
      {state === 'open' && (
        <DayField label={t('forecast')} description={t('forecastWhy')} {...form.field('forecastOn')} />
      )}
      <LongTextField label={t('note')} rows={2} maxLength={1000} {...form.field('note')} />
    </Form>
  );
}
