// The forms that plan, change and reopen a meeting.
import { Button } from '@mantine/core';
import { useQueryClient } from '@tanstack/react-query';
import { useNavigate } from '@tanstack/react-router';
import { contract as disbursements } from '../../../features/disbursements/contract.ts';
import { formatMonth, lastEndedMonth, MONTHS } from '../../../features/disbursements/rules.ts';
import {
  contract,
  type Group,
  MAX_ASSESSMENT_LENGTH,
  type Meeting,
} from '../../../features/steering/contract.ts';
import { localDay } from '../../../kernel/format.ts';
import {
  CheckField,
  CountField,
  DayField,
  LongTextField,
  SelectField,
  TextField,
} from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { Await } from '../../components/states.tsx';
import { useWords } from '../../i18n.ts';
import { useRead, useWrite } from '../../use-endpoint.ts';
import { type FormState, useForm } from '../../use-form.ts';
import { words } from './words.ts';

type Fields = Record<
  'title' | 'heldOn' | 'startsAt' | 'place' | 'month' | 'chair' | 'attendance' | 'assessment',
  string
> & {
  year: number | null;
};

/** Offices also write "8h30" and "8 giờ". */
const readTime = (typed: string): string | null => {
  const [, hours, minutes = '00'] =
    /^([01]?\d|2[0-3])\s*(?::|h|giờ|g)\s*([0-5]\d)?$/i.exec(typed.trim()) ?? [];
  return hours ? `${hours.padStart(2, '0')}:${minutes}` : null;
};

const toInput = (fields: Fields) => ({
  ...fields,
  startsAt: readTime(fields.startsAt) ?? (fields.startsAt.trim() || null),
  year: fields.year ?? 0,
  month: Number(fields.month),
});

function MeetingFields({ form: { field, fields, problem } }: { form: FormState<Fields> }) {
  const t = useWords(words);
  const isBadTime = problem !== null && fields.startsAt.trim() !== '' && !readTime(fields.startsAt);
  const months = MONTHS.map((month) => ({
    value: String(month),
    label: t('monthNamed', { month: formatMonth(fields.year ?? 0, month) }),
  }));
  return (
    <>
      <TextField label={t('meetingTitle')} maxLength={300} required {...field('title')} />
      <div className="cols three">
        <DayField label={t('heldOn')} required {...field('heldOn')} />
        <TextField
          label={t('startsAt')}
          placeholder="08:00"
          {...(isBadTime && { error: t('badTime') })}
          {...field('startsAt')}
        />
        <CountField label={t('year')} required {...field('year')} />
        <SelectField label={t('month')} options={months} required {...field('month')} />
      </div>
      <TextField label={t('place')} maxLength={200} {...field('place')} />
      <TextField label={t('chair')} maxLength={300} {...field('chair')} />
      <LongTextField label={t('attendance')} rows={2} maxLength={2000} {...field('attendance')} />
    </>
  );
}

type PlanProps = { group: Group | null; onCancel: () => void };

/** Starts with the latest month that has figures. */
export function PlanMeetingForm({ year, ...props }: PlanProps & { year: number }) {
  const summary = useRead(disbursements.getDisbursementSummary, { year });
  return (
    <Await query={summary}>
      {({ latestMonth }) => <PlanForm {...props} year={year} month={latestMonth} />}
    </Await>
  );
}

function PlanForm({ group, onCancel, year, month }: PlanProps & { year: number; month: number }) {
  const t = useWords(words);
  const navigate = useNavigate();
  const today = localDay(new Date().toISOString());
  const head = group?.members.find(({ role }) => role === 'head');
  const form = useForm<Fields>({
    draft: 'steering.meeting.new',
    initial: {
      title: t('defaultTitle'),
      heldOn: today,
      startsAt: '',
      place: '',
      year,
      month: String(month || lastEndedMonth(year, today) || 1),
      chair: [head?.name, head?.title].filter(Boolean).join(', '),
      attendance: '',
      assessment: '',
    },
  });
  const plan = useWrite(contract.planSteeringMeeting);
  return (
    <Form
      form={form}
      save={() => plan.mutateAsync(toInput(form.fields))}
      onSaved={({ id }) => navigate({ to: '/investment/steering/$id', params: { id } })}
      onCancel={onCancel}
      submitLabel={t('plan')}
    >
      <MeetingFields form={form} />
    </Form>
  );
}

type Props = { meeting: Meeting; onDone: () => void };

const useMeetingForm = (meeting: Meeting, part: string) => {
  const form = useForm<Fields>({
    draft: `steering.meeting.${meeting.id}.${part}`,
    initial: {
      title: meeting.title,
      heldOn: meeting.heldOn,
      startsAt: meeting.startsAt ?? '',
      place: meeting.place ?? '',
      year: meeting.year,
      month: String(meeting.month),
      chair: meeting.chair ?? '',
      attendance: meeting.attendance ?? '',
      assessment: meeting.assessment ?? '',
    },
  });
  const update = useWrite(contract.updateSteeringMeeting, { opened: toInput(form.opened) });
  return { form, save: () => update.mutateAsync({ id: meeting.id, ...toInput(form.fields) }) };
};

export function EditMeetingForm({ meeting, onDone }: Props) {
  const t = useWords(words);
  const navigate = useNavigate();
  const { form, save } = useMeetingForm(meeting, 'fields');
  const queries = useQueryClient();
  // Only the list is refreshed: the page of the meeting would find it missing.
  const remove = useWrite(contract.deleteSteeringMeeting, { refreshes: [] });
  const cancelMeeting = () =>
    form.run(
      () => remove.mutateAsync({ id: meeting.id }),
      () => {
        void queries.invalidateQueries({ queryKey: [contract.getSteering.path] });
        void navigate({ to: '/investment/steering' });
      },
    );
  const actions = meeting.conclusions.length === 0 && (
    <Button variant="default" onClick={cancelMeeting}>
      {t('cancelMeeting')}
    </Button>
  );
  return (
    <Form form={form} save={save} onSaved={onDone} actions={actions}>
      <MeetingFields form={form} />
    </Form>
  );
}

export function AssessmentForm({ meeting, onDone }: Props) {
  const t = useWords(words);
  const { form, save } = useMeetingForm(meeting, 'assessment');
  return (
    <Form form={form} save={save} onSaved={onDone} onCancel={onDone} isMinor>
      <LongTextField
        label={t('assessment')}
        rows={4}
        maxLength={MAX_ASSESSMENT_LENGTH}
        {...form.field('assessment')}
      />
    </Form>
  );
}

export function ReopenForm({ meeting: { id }, onDone }: Props) {
  const t = useWords(words);
  const form = useForm({
    draft: `steering.meeting.${id}.reopening`,
    initial: { reason: '', keepsFigures: true },
  });
  const reopen = useWrite(contract.reopenSteeringMeeting);
  return (
    <Form
      form={form}
      save={() => reopen.mutateAsync({ id, ...form.fields })}
      onSaved={onDone}
      onCancel={onDone}
      submitLabel={t('reopen')}
    >
      <TextField label={t('reason')} maxLength={500} isFirst required {...form.field('reason')} />
      <CheckField
        label={t('keepsFigures')}
        description={t('keepsFiguresWhy')}
        {...form.field('keepsFigures')}
      />
    </Form>
  );
}
