import { Button } from '@mantine/core';
import type { Project } from '../../../features/projects/contract.ts';
import { EMPTY_NUMBER, typedOf } from '../../components/exact-number.ts';
import { DayField, TextField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { useWords } from '../../i18n.ts';
import { bindFields, bindItems, useForm } from '../../use-form.ts';
import { DocumentField } from '../documents/document-field.tsx';
import { AmountField, amountOf } from './amount-field.tsx';
import { FormRows, newRowKey } from './form-rows.tsx';
import { usePartUpdate } from './use-part-update.ts';
import { words } from './words.ts';

const MAX_OPTIONS = 6;
export const letterOf = (at: number): string => String.fromCharCode(65 + at);

const initialOf = (next: Project['nextDecision']) => ({
  subject: next?.subject ?? '',
  decider: next?.decider ?? '',
  dueOn: next?.dueOn ?? '',
  documentId: next?.document?.id ?? null,
  options: (next?.options ?? []).map(({ name, amount, note }, at) => ({
    key: letterOf(at),
    name,
    amount: typedOf(amount),
    note: note ?? '',
  })),
});

export function NextDecisionForm({ project, onDone }: { project: Project; onDone: () => void }) {
  const t = useWords(words);
  const form = useForm({
    draft: `project.${project.id}.next.${project.revision}`,
    initial: initialOf(project.nextDecision),
  });
  const { fields, set } = form;
  const field = bindFields(fields, set, 'nextDecision.');
  const { save } = usePartUpdate(project);
  const options = fields.options.map(({ name, amount, note }) => ({ name, amount: amountOf(amount), note }));
  const saveEntered = () =>
    save({ nextDecision: { ...fields, dueOn: fields.dueOn || null, options } }, t('reasonNext'));
  const removal = project.nextDecision && (
    <Button
      variant="default"
      onClick={() => form.run(() => save({ nextDecision: null }, t('reasonNoNext')), onDone)}
    >
      {t('removeNext')}
    </Button>
  );
  return (
    <Form form={form} save={saveEntered} onSaved={onDone} onCancel={onDone} actions={removal}>
      <TextField label={t('subject')} required maxLength={300} {...field('subject')} />
      <div className="pair">
        <TextField label={t('decider')} required maxLength={200} {...field('decider')} />
        <DayField label={t('dueOn')} {...field('dueOn')} />
      </div>
      <FormRows
        legend={t('options')}
        rows={bindItems(fields.options, (options) => set({ options }), 'nextDecision.options')}
        max={MAX_OPTIONS}
        addLabel={t('addOption')}
        onAdd={() =>
          set({
            options: [...fields.options, { key: newRowKey(), name: '', amount: EMPTY_NUMBER, note: '' }],
          })
        }
        removeLabel={({ at }) => t('removeOption', { letter: letterOf(at) })}
      >
        {({ at, field }) => (
          <>
            <div className="whole">
              <TextField
                label={t('option', { letter: letterOf(at) })}
                required
                maxLength={300}
                {...field('name')}
              />
            </div>
            <AmountField label={t('optionCost')} {...field('amount')} />
            <TextField label={t('optionNote')} maxLength={300} {...field('note')} />
          </>
        )}
      </FormRows>
      <DocumentField label={t('proposal')} {...field('documentId')} />
    </Form>
  );
}
