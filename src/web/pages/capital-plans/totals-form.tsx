import {
  type CapitalPlan,
  contract,
  SOURCE_NAMES,
  SOURCES,
} from '../../../features/capital-plans/contract.ts';
import { TextField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { useWrite } from '../../use-endpoint.ts';
import { useForm } from '../../use-form.ts';
import { DocumentField } from '../documents/document-field.tsx';
import { AmountField } from './amount-field.tsx';
import { amountOf, typedAmount } from './typed-amount.ts';
import { usePlanWords } from './use-plan-words.ts';

const PARTS = ['assigned', 'added'] as const;

const fieldsOf = (plan: CapitalPlan) => ({
  baseVersion: plan.version,
  reason: '',
  documentId: null as string | null,
  totals: SOURCES.map((source) => {
    const decided = plan.sources.find((one) => one.source === source)?.decided;
    // A decided total of 0 is not the same as none.
    const assigned = typedAmount(decided?.assigned) || (decided?.total === '0' ? '0' : '');
    return { source, assigned, added: typedAmount(decided?.added) };
  }),
});

export function TotalsForm({ plan, onDone }: { plan: CapitalPlan; onDone: () => void }) {
  const { t, f } = usePlanWords();
  const form = useForm({ draft: `capital.totals.${plan.id}`, initial: fieldsOf(plan) });
  const write = useWrite(contract.setCapitalTotals);
  const totals = form.fields.totals
    .filter((one) => one.assigned.trim() || one.added.trim())
    .map(({ source, assigned, added }) => ({ source, assigned: amountOf(assigned), added: amountOf(added) }));
  return (
    <Form
      form={form}
      save={() => write.mutateAsync({ ...form.fields, id: plan.id, totals })}
      onSaved={onDone}
      onCancel={onDone}
    >
      <div className="muted">{t('totalsWhy')}</div>
      <div className="capital-totals">
        <span />
        {PARTS.map((part) => (
          <span key={part} className="small muted num">
            {t(part)}
          </span>
        ))}
        {form
          .items('totals')
          .flatMap(({ item: { source }, field }) => [
            <span key={source}>{SOURCE_NAMES[source][f.lang]}</span>,
            ...PARTS.map((part) => (
              <AmountField
                key={source + part}
                aria-label={`${SOURCE_NAMES[source][f.lang]}: ${t(part)}`}
                {...field(part)}
              />
            )),
          ])}
      </div>
      <TextField label={t('reason')} required maxLength={1000} {...form.field('reason')} />
      <DocumentField label={t('document')} {...form.field('documentId')} />
    </Form>
  );
}
