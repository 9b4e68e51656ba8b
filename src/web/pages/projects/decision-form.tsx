// Records, corrects or removes one decision of a project.
import { Button } from '@mantine/core';
import {
  DECISION_KINDS,
  type Decision,
  type DecisionKind,
  type Project,
} from '../../../features/projects/contract.ts';
import { DECISION_NAMES, findApprovedCost } from '../../../features/projects/rules.ts';
import { decimal } from '../../../kernel/decimal.ts';
import { typedOf } from '../../components/exact-number.ts';
import { CheckField, DayField, LongTextField, SelectField, TextField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { useLang, useWords } from '../../i18n.ts';
import { bindFields, useForm } from '../../use-form.ts';
import { DocumentField } from '../documents/document-field.tsx';
import { AmountField, amountOf } from './amount-field.tsx';
import { usePartUpdate } from './use-part-update.ts';
import { words } from './words.ts';

type Props = {
  project: Project;
  /** Omitted for a new one. */
  decision?: Decision | undefined;
  /** The new decision is the one that the project was waiting for. */
  isAwaited?: boolean;
  onDone: () => void;
};

const MAIN_KINDS: readonly DecisionKind[] = ['policy', 'approval', 'contractor', 'acceptance', 'settlement'];

const initialOf = ({ project, decision, isAwaited }: Props) => {
  const awaited = isAwaited ? project.nextDecision : null;
  const reached = Math.max(-1, ...project.decisions.map(({ kind }) => MAIN_KINDS.indexOf(kind)));
  return {
    kind: decision?.kind ?? (awaited ? 'other' : (MAIN_KINDS[reached + 1] ?? 'other')),
    decider: decision?.decider ?? awaited?.decider ?? '',
    decidedOn: decision?.decidedOn ?? '',
    symbol: decision?.symbol ?? '',
    documentId: decision?.document?.id ?? null,
    amount: typedOf(decision?.amount ?? null),
    note: decision?.note ?? awaited?.subject ?? '',
    setsCost: true,
    reason: '',
  };
};
type Fields = ReturnType<typeof initialOf>;

export function DecisionForm(props: Props) {
  const { project, decision, isAwaited, onDone } = props;
  const t = useWords(words);
  const draft = `project.${project.id}.decision.${decision?.id ?? (isAwaited ? 'awaited' : 'new')}`;
  const form = useForm({ draft, initial: initialOf(props) });
  const { opened, save } = usePartUpdate(project);
  const { setsCost, reason, amount, ...typed } = form.fields;
  const others = opened.decisions.filter(({ id }) => id !== decision?.id);
  const entered = { ...typed, id: decision?.id ?? null, amount: amountOf(amount) };
  const decisions = [...others, entered];
  const cost = findApprovedCost(decisions);
  const isNewCost =
    cost !== null && cost === entered.amount && !(opened.totalCost && decimal(cost).eq(opened.totalCost));
  const part = {
    decisions,
    ...(isNewCost && setsCost && { totalCost: cost }),
    ...(isAwaited && { nextDecision: null }),
  };
  const removal = decision && (
    <Button variant="default" onClick={() => form.run(() => save({ decisions: others }, reason), onDone)}>
      {t('removeDecision')}
    </Button>
  );
  const saveEntered = () =>
    save(part, decision ? reason : typed.note.trim() || DECISION_NAMES[typed.kind].vi);
  return (
    <Form form={form} save={saveEntered} onSaved={onDone} onCancel={onDone} actions={removal}>
      <DecisionControls field={bindFields(form.fields, form.set, `decisions.${others.length}.`)} />
      {isNewCost && <CheckField label={t('setsCost')} {...form.field('setsCost')} />}
      {decision && (
        <TextField
          label={t('reason')}
          description={t('reasonWhy')}
          required
          maxLength={1000}
          {...form.field('reason')}
        />
      )}
    </Form>
  );
}

function DecisionControls({ field }: { field: ReturnType<typeof bindFields<Fields>> }) {
  const t = useWords(words);
  const lang = useLang();
  const kind = field('kind');
  const amountLabel =
    kind.value === 'settlement'
      ? 'settledValue'
      : kind.value === 'contractor'
        ? 'contractPrice'
        : 'decidedCost';
  return (
    <>
      <div className="pair">
        <SelectField
          label={t('decisionKind')}
          options={DECISION_KINDS.map((value) => ({ value, label: DECISION_NAMES[value][lang] }))}
          {...kind}
        />
        <DayField label={t('decidedOn')} required {...field('decidedOn')} />
      </div>
      <div className="pair">
        <TextField label={t('decider')} required maxLength={200} {...field('decider')} />
        <TextField label={t('symbol')} maxLength={100} {...field('symbol')} />
      </div>
      <DocumentField label={t('registered')} {...field('documentId')} />
      <AmountField label={t(amountLabel)} {...field('amount')} />
      <LongTextField label={t('content')} rows={2} maxLength={1000} {...field('note')} />
    </>
  );
}
