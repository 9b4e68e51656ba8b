import { contract, type PlanKind, type PlanSummary } from '../../../features/financial-plans/contract.ts';
import { Dialog } from '../../components/dialog.tsx';
import { CheckField, CountField, SelectField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { useWords } from '../../i18n.ts';
import { useWrite } from '../../use-endpoint.ts';
import { useForm } from '../../use-form.ts';
import { useChosenYear } from '../../use-overview.ts';
import { financialPlanRoute } from './routes.tsx';
import { words } from './words.ts';

/** Five-year periods begin in 2021, 2026 and so on. */
const startOfPeriod = (year: number): number => year - ((year - 1) % 5);

type Fields = { kind: PlanKind; firstYear: number | null; illustrative: boolean };

export function CreateDialog({ plans, onClose }: { plans: readonly PlanSummary[]; onClose: () => void }) {
  const t = useWords(words);
  const navigate = financialPlanRoute.useNavigate();
  const create = useWrite(contract.createFinancialPlan);
  const year = useChosenYear() ?? new Date().getFullYear();
  const latest = plans.find(({ kind }) => kind === 'five_year');
  const firstYear = latest ? latest.firstYear + 5 : startOfPeriod(year);
  const form = useForm<Fields>({
    draft: null,
    initial: { kind: 'five_year', firstYear, illustrative: false },
  });
  return (
    <Dialog opened onClose={onClose} title={t('create')}>
      <Form
        form={form}
        save={() => create.mutateAsync({ ...form.fields, firstYear: form.fields.firstYear ?? 0 })}
        onSaved={({ id }) => {
          onClose();
          void navigate({ search: { plan: id, view: 'figures' } });
        }}
        onCancel={onClose}
        submitLabel={t('createDraft')}
      >
        <SelectField
          label={t('kind')}
          options={(['five_year', 'three_year'] as const).map((value) => ({ value, label: t(value) }))}
          {...form.field('kind')}
        />
        <CountField
          label={t('firstYear')}
          description={t('takesOver')}
          required
          {...form.field('firstYear')}
        />
        <CheckField label={t('isIllustrative')} {...form.field('illustrative')} />
      </Form>
    </Dialog>
  );
}
