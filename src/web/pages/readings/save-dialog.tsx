// The summary before saving: what will and will not be saved, the document, the period.
import { SegmentedControl } from '@mantine/core';
import { contract } from '../../../features/readings/contract.ts';
import {
  type SaveForm as Fields,
  firstSaveForm,
  type Review,
  toCommit,
} from '../../../features/readings/rules.ts';
import { DOCUMENT_TYPE_CODES, typeName } from '../../../kernel/document-types.ts';
import { VINTAGES } from '../../../kernel/figures.ts';
import { CheckField, DayField, LongTextField, SelectField, TextField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { useLang, useWords } from '../../i18n.ts';
import { useWrite } from '../../use-endpoint.ts';
import { type FormState, useForm } from '../../use-form.ts';
import { DocumentField } from '../documents/document-field.tsx';
import { NumberConflict } from '../documents/document-form.tsx';
import { ResolutionFields } from './resolution-fields.tsx';
import { RivalNote } from './rival-note.tsx';
import { SavedAsField, useSavedAs } from './saved-as-field.tsx';
import type { Tally } from './tally.ts';
import type { Reading } from './use-review.ts';
import { words } from './words.ts';

type Props = {
  reading: Reading;
  review: Review;
  tally: Tally;
  flush: () => Promise<number>;
  onClose: () => void;
};

export function SaveForm({ reading, review, tally, flush, onClose }: Props) {
  const t = useWords(words);
  const form = useForm<Fields>({
    draft: `reading.${reading.id}.save`,
    initial: firstSaveForm(reading, {
      targetPeriod: tally.targetPeriod,
      thisYear: String(new Date().getFullYear()),
    }),
  });
  const commit = useWrite(contract.commitReading);
  const save = async () => commit.mutateAsync(toCommit(reading.id, await flush(), form.fields));
  const { makesResolution } = form.fields;
  const savedAs = useSavedAs(reading, form.fields);
  return (
    <Form form={form} save={save} onCancel={onClose} submitLabel={t('save')} isDisabled={savedAs.isOpen}>
      <TallyLines tally={tally} withResolution={makesResolution} />
      <RivalNote readingId={reading.id} review={review} />
      <DocumentFieldset form={form} />
      {savedAs.isAsked && <SavedAsField form={form} />}
      <div className="pair">
        <TextField label={t('mainPeriod')} required maxLength={20} {...form.field('period')} />
        <SelectField
          label={t('vintage')}
          options={VINTAGES.map((one) => ({ value: one, label: t(`vintage_${one}`) }))}
          {...form.field('vintage')}
        />
      </div>
      <CheckField label={t('makeResolution')} {...form.field('makesResolution')} />
      {makesResolution && <ResolutionFields form={form} />}
      <NumberConflict problem={form.problem?.error} />
    </Form>
  );
}

function TallyLines({ tally, withResolution }: { tally: Tally; withResolution: boolean }) {
  const t = useWords(words);
  return (
    <div className="note">
      <b>{t('willSave')}</b>
      <ul className="plain">
        <li>{t('willSave_measures', { count: tally.values })}</li>
        {withResolution && <li>{t('willSave_targets', { count: tally.targets })}</li>}
        <li>{t('willSave_documents', { count: tally.documents })}</li>
        {tally.unlinked > 0 && <li>{t('willSave_unlinked', { count: tally.unlinked })}</li>}
        {tally.doubtful > 0 && (
          <li className="inked b-over_80">{t('willNot_doubtful', { count: tally.doubtful })}</li>
        )}
      </ul>
    </div>
  );
}

function DocumentFieldset({ form }: { form: FormState<Fields> }) {
  const t = useWords(words);
  const { isRegistered } = form.fields;
  return (
    <>
      <SegmentedControl
        aria-label={t('whichDocument')}
        value={isRegistered ? 'old' : 'new'}
        onChange={(which) => form.set({ isRegistered: which === 'old' })}
        data={[
          { value: 'new', label: t('registerNew') },
          { value: 'old', label: t('useOld') },
        ]}
      />
      {isRegistered ? (
        <DocumentField
          label={t('existing')}
          required
          {...form.field('documentId')}
          onChange={(documentId) => form.set({ documentId, savedAs: null })}
        />
      ) : (
        <NewDocument form={form} />
      )}
    </>
  );
}

function NewDocument({ form }: { form: FormState<Fields> }) {
  const t = useWords(words);
  const lang = useLang();
  const field = <K extends keyof Fields>(name: K) => ({ ...form.field(name), name: `document.${name}` });
  return (
    <>
      <div className="pair">
        <SelectField
          label={t('docType')}
          searchable
          options={DOCUMENT_TYPE_CODES.map((one) => ({ value: one, label: typeName(one, lang) }))}
          {...field('type')}
        />
        <TextField label={t('symbol')} maxLength={60} {...field('symbol')} />
        <DayField label={t('issuedOn')} {...field('issuedOn')} />
      </div>
      <LongTextField label={t('docTitle')} required rows={2} maxLength={1000} {...field('title')} />
      <div className="pair">
        <TextField label={t('issuer')} maxLength={200} {...field('issuer')} />
        <SelectField
          label={t('circulation')}
          options={(['public', 'internal', 'restricted'] as const).map((one) => ({
            value: one,
            label: t(one),
          }))}
          {...field('confidentiality')}
        />
      </div>
    </>
  );
}
