import { contract, type PlanHead, type PlanKind } from '../../../features/capital-plans/contract.ts';
import { CountField, SelectField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { useWrite } from '../../use-endpoint.ts';
import { useForm } from '../../use-form.ts';
import { usePlanWords } from './use-plan-words.ts';

type Props = {
  initial: Pick<PlanHead, 'kind' | 'firstYear'>;
  onCreated: (plan: PlanHead) => void;
  onDone: () => void;
};
type Fields = { kind: PlanKind; firstYear: number | null; lastYear: number | null };

export function PlanForm({ initial, onCreated, onDone }: Props) {
  const { t } = usePlanWords();
  const form = useForm<Fields>({ draft: null, initial: { ...initial, lastYear: initial.firstYear + 4 } });
  const create = useWrite(contract.createCapitalPlan);
  const { kind, firstYear, lastYear } = form.fields;
  const isYearly = kind === 'yearly';
  return (
    <Form
      form={form}
      save={() =>
        create.mutateAsync({ kind, firstYear: firstYear ?? 0, ...(!isYearly && { lastYear: lastYear ?? 0 }) })
      }
      onSaved={(plan) => {
        onDone();
        onCreated(plan);
      }}
      onCancel={onDone}
      submitLabel={t('newPlan')}
    >
      <SelectField
        label={t('planKind')}
        options={(['yearly', 'medium_term'] as const).map((value) => ({ value, label: t(value) }))}
        {...form.field('kind')}
      />
      <div className="pair">
        <CountField
          label={t(isYearly ? 'year' : 'firstYear')}
          required
          {...form.field('firstYear')}
          onChange={(year) => form.set({ firstYear: year, lastYear: year && year + 4 })}
        />
        {!isYearly && <CountField label={t('lastYear')} required {...form.field('lastYear')} />}
      </div>
    </Form>
  );
}
