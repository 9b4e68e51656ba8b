// Saves changed cells as a new version, with its reason and document.
import { useQueryClient } from '@tanstack/react-query';
import { contract } from '../../../features/financial-plans/contract.ts';
import type { WebInput } from '../../client.ts';
import { TextField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { useWords } from '../../i18n.ts';
import { useWrite } from '../../use-endpoint.ts';
import { useForm } from '../../use-form.ts';
import { DocumentField } from '../documents/document-field.tsx';
import { usePlan } from './use-plan.ts';
import { words } from './words.ts';

type Props = {
  changes: WebInput<typeof contract.saveFinancialValues>['changes'];
  fileName?: string;
  isDisabled?: boolean;
  actions?: React.ReactNode;
  onSaved: () => void;
};

export function SaveForm({ changes, fileName, isDisabled, actions, onSaved }: Props) {
  const t = useWords(words);
  const { plan } = usePlan();
  const queries = useQueryClient();
  const save = useWrite(contract.saveFinancialValues);
  const form = useForm<{ reason: string; documentId: string | null }>({
    draft: null,
    initial: { reason: '', documentId: null },
  });
  // After a conflict the page needs the colleague's values, to ask which to keep.
  const onError = () => queries.invalidateQueries({ queryKey: [contract.getFinancialPlan.path] });
  return (
    <Form
      form={form}
      className="fin-save-form"
      save={() => save.mutateAsync({ id: plan.id, changes, fileName, ...form.fields }, { onError })}
      onSaved={onSaved}
      submitLabel={t('saveCells', { count: changes.length })}
      isDisabled={isDisabled || changes.length === 0}
      actions={actions}
    >
      <TextField label={t('reason')} required maxLength={500} {...form.field('reason')} />
      <DocumentField label={t('document')} {...form.field('documentId')} />
    </Form>
  );
}
