// The document and date of a decision, as entered and as shown.
import { Link } from '@tanstack/react-router';
import type { Decision, DocumentRef } from '../../../features/capital-plans/contract.ts';
import { DayField, TextField } from '../../components/fields.tsx';
import { bindFields } from '../../use-form.ts';
import { DocumentField } from '../documents/document-field.tsx';
import { usePlanWords } from './use-plan-words.ts';

export const decisionFieldsOf = (decision?: Decision) => ({
  decidedOn: decision?.decidedOn ?? '',
  documentId: decision?.document?.id ?? null,
  documentNumber: decision?.documentNumber ?? '',
});
type Fields = ReturnType<typeof decisionFieldsOf>;

export function DecisionFields({ value, set }: { value: Fields; set: (part: Partial<Fields>) => void }) {
  const { t } = usePlanWords();
  const field = bindFields(value, set);
  return (
    <>
      <DocumentField label={t('document')} {...field('documentId')} />
      <div className="pair">
        <TextField
          label={t('documentNumber')}
          placeholder={t('documentNumberWhy')}
          required={!value.documentId}
          maxLength={100}
          {...field('documentNumber')}
        />
        <DayField label={t('decidedOn')} required {...field('decidedOn')} />
      </div>
    </>
  );
}

export function DocumentLink({ document }: { document: DocumentRef }) {
  return (
    <Link to="/documents/$id" params={{ id: document.id }} title={document.title}>
      {document.symbol ?? document.title}
    </Link>
  );
}

export function DecisionText({ decision: { decidedOn, document, documentNumber } }: { decision: Decision }) {
  const { f } = usePlanWords();
  return (
    <>
      {f.day(decidedOn)}
      {(document || documentNumber) && ' · '}
      {document ? <DocumentLink document={document} /> : documentNumber}
    </>
  );
}
