// Completes a new fact, or corrects one. The original is kept and can be restored with undo.
import type { MeasureFact, ReviewFact } from '../../../features/readings/contract.ts';
import { cutOffOf } from '../../../features/readings/rules.ts';
import { isPercent } from '../../../kernel/measure.ts';
import { isPlanKind, MEASURE_KINDS } from '../../../kernel/measure-kinds.ts';
import { parsePeriod } from '../../../kernel/period.ts';
import { TARGET_GROUPS } from '../../../kernel/target-groups.ts';
import { fieldProblem } from '../../api-problem.ts';
import { Dialog } from '../../components/dialog.tsx';
import { exactOf, type TypedNumber, typedOf } from '../../components/exact-number.ts';
import {
  CheckField,
  CountField,
  DayField,
  LongTextField,
  SelectField,
  TextField,
} from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { NumberField } from '../../components/number-field.tsx';
import { useWords } from '../../i18n.ts';
import { bindFields, useForm } from '../../use-form.ts';
import { MarkedPassage } from '../documents/passage-picker.tsx';
import { words } from './words.ts';

type Registered = readonly { id: string; title: string }[];
type Props = {
  reading: { id: string; text: string };
  fact: ReviewFact | null;
  registered: Registered;
  onSave: (fact: ReviewFact, documentId: string | null) => void;
  onClose: () => void;
};

export function EditDialog({ fact, isNew, onClose, ...rest }: Props & { isNew: boolean }) {
  const t = useWords(words);
  return (
    <Dialog opened={fact !== null} onClose={onClose} title={t(isNew ? 'addUnread' : 'edit')}>
      {fact && <EditForm key={fact.id} fact={fact} onClose={onClose} {...rest} />}
    </Dialog>
  );
}

type Fields = { fact: ReviewFact; number: TypedNumber; documentId: string | null };

function EditForm({ reading, fact, registered, onSave, onClose }: Props & { fact: ReviewFact }) {
  const t = useWords(words);
  const form = useForm<Fields>({
    draft: `reading.${reading.id}.${fact.id}`,
    initial: { fact, number: typedOf(fact.kind === 'measure' ? fact.value : null), documentId: null },
  });
  const { fact: edited, number, documentId } = form.fields;
  const setFact = (next: ReviewFact) => form.set({ fact: next });
  const save = async () => {
    if (edited.kind !== 'measure') return edited;
    const period = edited.period || null;
    if (period && !parsePeriod(period)) throw fieldProblem('period', t('badPeriod'));
    const isRenamed = fact.kind === 'measure' && fact.indicator !== edited.indicator;
    const place = edited.place?.trim() || null;
    return { ...edited, period, place, value: exactOf(number), ...(isRenamed && { narratedAs: null }) };
  };
  return (
    <Form
      form={form}
      save={save}
      onSaved={(next) => onSave({ ...next, confidence: 1 }, documentId)}
      onCancel={onClose}
    >
      {fact.kind === 'measure' ? (
        <div className="passage">
          <p>
            <MarkedPassage text={reading.text} place={fact} />
          </p>
        </div>
      ) : (
        <q className="small muted">{fact.text.slice(0, 400)}</q>
      )}
      {edited.kind === 'measure' && (
        <MeasureFields fact={edited} set={setFact}>
          <NumberField label={t('value')} unit={edited.unit ?? undefined} {...form.field('number')} />
        </MeasureFields>
      )}
      {edited.kind === 'document' && (
        <DocumentFields fact={edited} set={setFact}>
          {registered.length > 1 && (
            <SelectField
              label={t('which')}
              options={registered.map((one) => ({ value: one.id, label: one.title }))}
              {...form.field('documentId')}
            />
          )}
        </DocumentFields>
      )}
      {edited.kind === 'count' && <CountFields fact={edited} set={setFact} />}
      {(edited.kind === 'task_group' || edited.kind === 'task') && (
        <LongTextField
          label={t('text')}
          name="title"
          rows={5}
          maxLength={2000}
          value={edited.title}
          onChange={(title) => setFact({ ...edited, title })}
        />
      )}
    </Form>
  );
}

type FactProps<Kind extends ReviewFact['kind']> = {
  fact: Extract<ReviewFact, { kind: Kind }>;
  set: (fact: ReviewFact) => void;
  children?: React.ReactNode;
};

function DocumentFields({ fact, set, children }: FactProps<'document'>) {
  const t = useWords(words);
  const field = bindFields(fact, (part) => set({ ...fact, ...part }));
  return (
    <>
      <TextField label={t('symbol')} maxLength={60} {...field('symbol')} />
      <SelectField
        label={t('relation')}
        options={(['refers', 'implements', 'amends', 'replaces'] as const).map((one) => ({
          value: one,
          label: t(`rel_${one}`),
        }))}
        {...field('relation')}
      />
      {children}
    </>
  );
}

function CountFields({ fact, set }: FactProps<'count'>) {
  const t = useWords(words);
  return (
    <>
      <div className="pair">
        <CountField
          label={t('count')}
          name="count"
          value={fact.count}
          onChange={(count) => set({ ...fact, count: count ?? 0 })}
        />
        <CountField
          label={t('total')}
          name="total"
          value={fact.total}
          onChange={(total) => set({ ...fact, total })}
        />
      </div>
      <SelectField
        label={t('targetGroup')}
        name="group"
        value={fact.group ?? 'all'}
        options={[
          { value: 'all', label: t('allTargets') },
          ...TARGET_GROUPS.map((one) => ({ value: one, label: t(`targets_${one}`) })),
        ]}
        onChange={(group) => set({ ...fact, group: TARGET_GROUPS.find((one) => one === group) })}
      />
    </>
  );
}

function MeasureFields({ fact, set, children }: FactProps<'measure'>) {
  const t = useWords(words);
  const edit = (part: Partial<MeasureFact>) => set({ ...fact, ...part });
  const field = bindFields(
    { ...fact, unit: fact.unit ?? '', period: fact.period ?? '', place: fact.place ?? '' },
    edit,
  );
  const isPlanned = isPlanKind(fact.measureKind);
  return (
    <>
      <TextField label={t('name')} maxLength={500} {...field('indicator')} />
      <div className="pair">
        {children}
        <TextField label={t('unit')} maxLength={60} {...field('unit')} />
      </div>
      <div className="pair">
        <SelectField
          label={t('kind')}
          options={MEASURE_KINDS.map((one) => ({ value: one, label: t(`kind_${one}`) }))}
          {...field('measureKind')}
        />
        <TextField
          label={t('period')}
          maxLength={20}
          {...field('period')}
          onChange={(period) => edit({ period: period.trim() })}
        />
      </div>
      <TextField label={t('place')} description={t('placeWhy')} maxLength={200} {...field('place')} />
      {fact.period?.length === 4 && !isPlanned && (
        <DayField
          label={t('countedTo')}
          name="countedTo"
          value={cutOffOf({ fact, period: fact.period }) ?? ''}
          onChange={(day) => edit({ countedTo: day || null, countedToInYear: null })}
        />
      )}
      {isPlanned && (
        <CheckField
          label={t('isInTasks')}
          name="isInTasks"
          value={fact.isInTasks ?? false}
          onChange={(isInTasks) => edit({ isInTasks })}
        />
      )}
      {!isPercent(fact.unit ?? '') && (
        <CheckField
          label={t('isAddition')}
          name="isAddition"
          value={fact.isAddition ?? false}
          onChange={(isAddition) => edit({ isAddition })}
        />
      )}
    </>
  );
}
