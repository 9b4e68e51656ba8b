// Asks how a reading joins a registered document that has figures.
import { contract } from '../../../features/document-figures/contract.ts';
import { SAVED_AS } from '../../../features/readings/contract.ts';
import type { SaveForm } from '../../../features/readings/rules.ts';
import { SelectField } from '../../components/fields.tsx';
import { useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import type { FormState } from '../../use-form.ts';
import { words } from '../year-papers/version-words.ts';
import type { Reading } from './use-review.ts';

/** The rest of a partly saved document joins it without a question. */
export const useSavedAs = (reading: Reading, { isRegistered, documentId, savedAs }: SaveForm) => {
  const enabled = isRegistered && Boolean(documentId) && documentId !== reading.documentId;
  const { data, isPending } = useRead(
    contract.listDocumentFigures,
    { documentId: documentId ?? '', withWithdrawn: 'true', limit: 1 },
    { enabled },
  );
  const isAsked = enabled && Boolean(data?.figures.length);
  return { isAsked, isOpen: (isAsked || (enabled && isPending)) && !savedAs };
};

export function SavedAsField({ form }: { form: FormState<SaveForm> }) {
  const t = useWords(words);
  return (
    <SelectField
      label={t('label')}
      description={t('why')}
      placeholder={t('unanswered')}
      required
      options={SAVED_AS.map((value) => ({ value, label: t(value) }))}
      {...form.field('savedAs')}
    />
  );
}
