import { contract as catalogue } from '../../../features/indicators/contract.ts';
import { contract, type Measure } from '../../../features/investment-indicators/contract.ts';
import { checkIndicator, MEASURE_DEFINITIONS } from '../../../features/investment-indicators/rules.ts';
import { SelectField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { indicatorName } from '../../figure-words.ts';
import { useLang, useWords } from '../../i18n.ts';
import { useRead, useWrite } from '../../use-endpoint.ts';
import { useForm } from '../../use-form.ts';
import { words } from './words.ts';

const NEW = 'new';

export function ConnectForm({ measures, onDone }: { measures: readonly Measure[]; onDone: () => void }) {
  const t = useWords(words);
  const lang = useLang();
  const indicators = useRead(catalogue.listIndicators, { limit: 1000 }).data?.indicators ?? [];
  const connect = useWrite(contract.connectInvestmentIndicators);
  const form = useForm({
    draft: `investment-indicators.${measures.join()}`,
    initial: { connections: measures.map((measure) => ({ measure, indicatorId: NEW })) },
  });
  const save = () =>
    connect.mutateAsync({
      connections: form.fields.connections.map(({ measure, indicatorId }) => ({
        measure,
        indicatorId: indicatorId === NEW ? null : indicatorId,
      })),
    });
  return (
    <Form form={form} save={save} onSaved={onDone} onCancel={onDone} submitLabel={t('connectAndWrite')}>
      <div className="small muted">{t('connectWhy')}</div>
      {form.items('connections').map(({ item: { measure }, field }) => (
        <SelectField
          key={measure}
          searchable
          label={MEASURE_DEFINITIONS[measure].name[lang]}
          options={[
            { value: NEW, label: t('createIndicator') },
            ...indicators
              .filter((one) => checkIndicator(measure, one) === null)
              .map((one) => ({
                value: one.id,
                label: `${one.code} · ${indicatorName(one, lang)} (${one.unit})`,
              })),
          ]}
          {...field('indicatorId')}
        />
      ))}
    </Form>
  );
}
