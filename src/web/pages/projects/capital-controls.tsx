// The cost of a project, its sources, and what decides its group.
import { projectFields } from '../../../features/projects/contract.ts';
import { computeGroup } from '../../../features/projects/rules.ts';
import { SOURCE_NAMES, SOURCES } from '../../../kernel/capital-sources.ts';
import { EMPTY_NUMBER } from '../../components/exact-number.ts';
import { SelectField } from '../../components/fields.tsx';
import { PlainControls } from '../../components/plain-fields.tsx';
import { useLang, useWords } from '../../i18n.ts';
import type { FormState } from '../../use-form.ts';
import { AmountField } from './amount-field.tsx';
import { FormRows, newRowKey } from './form-rows.tsx';
import { useGroupBasis } from './group-basis.ts';
import { type Fields, inputOf } from './project-fields.ts';
import { words } from './words.ts';

const { sector, fieldClass, decidedOn, managedBy, nationalCriterion, group } = projectFields;

export function CapitalControls({ form }: { form: FormState<Fields> }) {
  const t = useWords(words);
  const input = inputOf(form.fields);
  const computed = computeGroup(input);
  const basisOf = useGroupBasis();
  const plain = { value: form.fields, set: form.set };
  return (
    <>
      <div className="pair">
        <AmountField label={t('cost')} {...form.field('totalCost')} />
        <PlainControls fields={{ sector }} {...plain} />
      </div>
      <PlainControls fields={{ fieldClass }} {...plain} />
      <div className="pair two">
        <PlainControls fields={{ decidedOn, managedBy, nationalCriterion, group }} {...plain} />
      </div>
      <div className="note small" aria-live="polite">
        {computed
          ? `${t('groupByLaw', { group: t(`group_${computed.group}`) })} ${basisOf(computed, input)}`
          : t('groupNeeds')}{' '}
        {t('groupWhy')}
      </div>
      <SourceRows form={form} />
    </>
  );
}

function SourceRows({ form }: { form: FormState<Fields> }) {
  const t = useWords(words);
  const lang = useLang();
  const { sources } = form.fields;
  const free = SOURCES.filter((source) => !sources.some((one) => one.source === source));
  const optionsOf = (own: string) =>
    SOURCES.filter((one) => one === own || free.includes(one)).map((value) => ({
      value,
      label: SOURCE_NAMES[value][lang],
    }));
  return (
    <FormRows
      legend={t('decidedSources')}
      rows={form.items('sources')}
      max={SOURCES.length}
      addLabel={t('addSource')}
      onAdd={() =>
        form.set({
          sources: [...sources, { key: newRowKey(), source: free[0] ?? 'central', amount: EMPTY_NUMBER }],
        })
      }
      removeLabel={({ item }) => t('removeSource', { name: SOURCE_NAMES[item.source][lang] })}
    >
      {({ item, field }) => (
        <>
          <SelectField label={t('source')} options={optionsOf(item.source)} {...field('source')} />
          <AmountField label={t('amount')} {...field('amount')} />
        </>
      )}
    </FormRows>
  );
}
