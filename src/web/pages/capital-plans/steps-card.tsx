import { Button } from '@mantine/core';
import { useState } from 'react';
import {
  contract,
  type PlanHead,
  STEP_NAMES,
  STEPS,
  type Step,
  type StepName,
} from '../../../features/capital-plans/contract.ts';
import { findCalendar } from '../../../features/capital-plans/rules.ts';
import { Dialog } from '../../components/dialog.tsx';
import { TextField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { Await } from '../../components/states.tsx';
import { useMay } from '../../session.ts';
import { useRead, useWrite } from '../../use-endpoint.ts';
import { useForm } from '../../use-form.ts';
import { DecisionFields, DecisionText, decisionFieldsOf } from './decision-fields.tsx';
import { usePlanWords } from './use-plan-words.ts';

export function StepsCard({ plan }: { plan: PlanHead }) {
  const query = useRead(contract.listCapitalSteps, { id: plan.id });
  return <Await query={query}>{({ steps }) => <Steps plan={plan} steps={steps} />}</Await>;
}

function Steps({ plan, steps }: { plan: PlanHead; steps: Step[] }) {
  const { t, f } = usePlanWords();
  const manages = useMay()('investment.manage');
  const [edited, setEdited] = useState<StepName | null>(null);
  const calendar = findCalendar(plan, { steps, isDivided: null })?.items;
  return (
    <section className="card pad" aria-label={t('steps')}>
      <ol className="plain capital-steps">
        {STEPS.map((name, at) => {
          const step = steps[at];
          const dueOn = calendar?.find((item) => item.key === name && !item.isAdvised)?.dueOn;
          const action = t(step ? 'edit' : 'record');
          return (
            <li key={name} className={step && 'done'}>
              <b>{STEP_NAMES[name][f.lang]}</b>
              <div className="muted">
                {step ? <DecisionText decision={step} /> : t('notYet')}
                {!step && dueOn && ` · ${t('dueOn', { day: f.day(dueOn) })}`}{' '}
                {manages && at <= steps.length && (
                  <button
                    type="button"
                    className="linkish no-print"
                    aria-label={`${action}: ${STEP_NAMES[name][f.lang]}`}
                    onClick={() => setEdited(name)}
                  >
                    {action}
                  </button>
                )}
              </div>
              {step?.note && <div className="small muted">{step.note}</div>}
            </li>
          );
        })}
      </ol>
      <Dialog
        opened={edited !== null}
        onClose={() => setEdited(null)}
        title={edited ? STEP_NAMES[edited][f.lang] : ''}
      >
        {edited && <StepForm id={plan.id} step={edited} steps={steps} onDone={() => setEdited(null)} />}
      </Dialog>
    </section>
  );
}

function StepForm({
  id,
  step,
  steps,
  onDone,
}: {
  id: string;
  step: StepName;
  steps: Step[];
  onDone: () => void;
}) {
  const { t } = usePlanWords();
  const stored = steps.find((one) => one.step === step);
  const form = useForm({
    draft: `capital.step.${id}.${step}`,
    initial: { ...decisionFieldsOf(stored), note: stored?.note ?? '' },
  });
  const record = useWrite(contract.recordCapitalStep);
  const remove = useWrite(contract.removeCapitalStep);
  const removal = stored && stored === steps.at(-1) && (
    <Button variant="default" onClick={() => form.run(() => remove.mutateAsync({ id, step }), onDone)}>
      {t('removeStep')}
    </Button>
  );
  return (
    <Form
      form={form}
      save={() => record.mutateAsync({ id, step, ...form.fields })}
      onSaved={onDone}
      onCancel={onDone}
      actions={removal}
    >
      <DecisionFields value={form.fields} set={form.set} />
      <TextField label={t('note')} maxLength={1000} {...form.field('note')} />
    </Form>
  );
}
