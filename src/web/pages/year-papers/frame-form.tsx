// Corrects the period, kind or place of figures that were read alike.
import { Checkbox } from '@mantine/core';
import {
  contract,
  type FrameChange,
  type FrameGroup,
  MOST_REFRAMED,
} from '../../../features/readings/contract.ts';
import type { YearPapers } from '../../../features/year-papers/contract.ts';
import { parsePeriod } from '../../../kernel/period.ts';
import { fieldProblem } from '../../api-problem.ts';
import { CheckField, SelectField, TextField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { PeriodField } from '../../components/period-field.tsx';
import { toast } from '../../components/undo-toast.tsx';
import { useWords } from '../../i18n.ts';
import { useWrite } from '../../use-endpoint.ts';
import { useForm } from '../../use-form.ts';
import { words } from './frame-words.ts';

const KINDS = ['result', 'plan'] as const;

type Fields = {
  period: string;
  kind: (typeof KINDS)[number];
  place: string;
  factIds: string[];
  withAlike: boolean;
};
type Props = {
  reading: { id: string; expectedRevision: number };
  group: FrameGroup;
  /** The groups that differ only in their place, such as the rows of a table by commune. */
  alike: readonly FrameGroup[];
  data: YearPapers;
  onDone: () => void;
};

const changeOf = (group: FrameGroup, { period, kind, place }: Fields): FrameChange => ({
  ...(period !== group.period && { period }),
  ...((kind === 'plan') !== group.isPlan && { isPlan: !group.isPlan }),
  ...(place.trim() !== (group.place ?? '') && { place: place.trim() || null }),
});

export function FrameForm({ reading, group, alike, data: { year, ownPlace }, onDone }: Props) {
  const t = useWords(words);
  const correct = useWrite(contract.correctReadingFrame);
  const figures = group.figures.slice(0, MOST_REFRAMED);
  const form = useForm<Fields>({
    draft: null,
    initial: {
      period: group.period ?? String(year),
      kind: group.isPlan ? 'plan' : 'result',
      place: group.place ?? '',
      factIds: figures.map(({ id }) => id),
      withAlike: true,
    },
  });
  const { period, factIds: chosen, withAlike } = form.fields;
  const change = changeOf(group, form.fields);
  const others = alike.flatMap((one) => one.figures.map(({ id }) => id));
  const offersAlike = others.length > 0 && change.place === undefined && chosen.length === figures.length;
  const factIds = (offersAlike && withAlike ? [...chosen, ...others] : chosen).slice(0, MOST_REFRAMED);
  // The new revision replaces this form before the request settles, so `onSaved` would not be called.
  const save = async () => {
    if (!parsePeriod(period)) throw fieldProblem('period', t('badYear'));
    await correct.mutateAsync({ ...reading, ...change, factIds });
    toast(t('saved', { count: factIds.length }));
    onDone();
  };
  return (
    <Form
      form={form}
      save={save}
      onCancel={onDone}
      submitLabel={t('save', { count: factIds.length })}
      isDisabled={factIds.length === 0 || Object.keys(change).length === 0}
    >
      <div className="pair">
        <SelectField
          label={t('kind')}
          options={KINDS.map((one) => ({ value: one, label: t(one) }))}
          {...form.field('kind')}
        />
        <PeriodField {...form.field('period')} withSpans />
      </div>
      <TextField
        label={t('place')}
        description={t('placeWhy', { place: ownPlace })}
        maxLength={200}
        {...form.field('place')}
      />
      <FigureChoice figures={figures} {...form.field('factIds')} />
      {offersAlike && (
        <CheckField label={t('alike', { count: others.length })} {...form.field('withAlike')} />
      )}
      {factIds.length === MOST_REFRAMED && (
        <p className="muted">{t('firstOnly', { count: MOST_REFRAMED })}</p>
      )}
    </Form>
  );
}

type ChoiceProps = Pick<FrameGroup, 'figures'> & { value: string[]; onChange: (ids: string[]) => void };

function FigureChoice({ figures, value, onChange }: ChoiceProps) {
  const t = useWords(words);
  const isAll = value.length === figures.length;
  return (
    <>
      <Checkbox
        label={t('all', { count: figures.length })}
        checked={isAll}
        indeterminate={!isAll && value.length > 0}
        onChange={() => onChange(isAll ? [] : figures.map(({ id }) => id))}
      />
      <Checkbox.Group aria-label={t('figures')} value={value} onChange={onChange}>
        <div className="frame-figures" lang="vi">
          {figures.map(({ id, text, name }) => (
            <Checkbox key={id} value={id} label={name ? `${name} (${text.replaceAll('\t', ' | ')})` : text} />
          ))}
        </div>
      </Checkbox.Group>
    </>
  );
}
