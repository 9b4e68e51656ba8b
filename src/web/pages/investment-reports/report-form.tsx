import { Button } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState } from 'react';
import { contract as conferences } from '../../../features/conferences/contract.ts';
import {
  contract,
  MAX_OWN_TEXT_LENGTH,
  type ReportChoice,
} from '../../../features/investment-reports/contract.ts';
import { addressOf, call, type DownloadedFile, saveFile } from '../../client.ts';
import { LongTextField, SelectField, TextField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { Await, ErrorBox } from '../../components/states.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useMay } from '../../session.ts';
import { useRead, useWrite } from '../../use-endpoint.ts';
import { type FormState, useForm } from '../../use-form.ts';
import { ReportPreview } from './report-preview.tsx';
import { words } from './words.ts';

const EMPTY = {
  assessment: '',
  measures: '',
  symbol: '',
  signerTitle: '',
  signerName: '',
  conferenceId: '',
  agendaItemId: '',
};
type Fields = typeof EMPTY;
type Choice = ReportChoice & { month: number };

export function ReportForm({ year, month }: { year: number; month: number }) {
  const t = useWords(words);
  const [kind, setKind] = useState<Choice['kind']>('monthly');
  const preview = useRead(contract.previewInvestmentReport, { kind, year, month }, { keep: true });
  return (
    <div className="stack">
      <fieldset className="row plain" aria-label={t('kind')} style={{ border: 0 }}>
        {(['monthly', 'yearly'] as const).map((one) => (
          <button
            key={one}
            type="button"
            className={one === kind ? 'pick on' : 'pick'}
            aria-pressed={one === kind}
            onClick={() => setKind(one)}
          >
            {t(one)}
          </button>
        ))}
      </fieldset>
      <Await query={preview}>
        {(report) => (
          <>
            <DraftForm key={kind} choice={{ kind, year, month }} />
            <ReportPreview {...report} />
          </>
        )}
      </Await>
    </div>
  );
}

/** A download keeps the typed texts as a draft, for the next version of the report. */
function DraftForm({ choice }: { choice: Choice }) {
  const t = useWords(words);
  const mayFile = useMay()('investment.manage');
  const form = useForm({
    draft: `investment-report.${choice.kind}.${choice.year}.${choice.month}`,
    initial: EMPTY,
  });
  const { conferenceId, agendaItemId, ...texts } = form.fields;
  const file = useWrite(contract.fileInvestmentReport);
  const word = useMutation({
    mutationFn: async () => {
      const downloaded: unknown = await call(contract.downloadInvestmentReport, { ...choice, ...texts });
      saveFile(downloaded as DownloadedFile);
    },
  });
  const save = () =>
    file.mutateAsync({
      ...choice,
      ...texts,
      conferenceId: conferenceId || null,
      agendaItemId: agendaItemId || null,
    });
  return (
    <>
      <OwnTexts form={form} />
      {mayFile && (
        <details className="report-more">
          <summary>{t('filing')}</summary>
          {file.data ? (
            <Filed documentId={file.data.documentId} conferenceId={conferenceId} />
          ) : (
            <Form
              form={form}
              className="stack"
              save={save}
              submitLabel={t(conferenceId ? 'fileWithPaper' : 'file')}
              buttonsAt="start"
              isMinor
            >
              <FilingFields form={form} />
            </Form>
          )}
        </details>
      )}
      <ErrorBox error={word.error} />
      <div className="row end">
        <Button component="a" variant="default" href={addressOf(contract.downloadInvestmentTables, choice)}>
          {t('excel')}
        </Button>
        <Button loading={word.isPending} onClick={() => word.mutate()}>
          {t('word')}
        </Button>
      </div>
    </>
  );
}

function OwnTexts({ form: { field, wasKept } }: { form: FormState<Fields> }) {
  const t = useWords(words);
  return (
    <details className="report-more" open={wasKept}>
      <summary>{t('ownTexts')}</summary>
      <div className="stack">
        <LongTextField label={t('assessment')} maxLength={MAX_OWN_TEXT_LENGTH} {...field('assessment')} />
        <LongTextField label={t('measures')} maxLength={MAX_OWN_TEXT_LENGTH} {...field('measures')} />
        <div className="cols three">
          <TextField label={t('symbol')} placeholder="125-BC/TU" maxLength={60} {...field('symbol')} />
          <TextField label={t('signerTitle')} maxLength={200} {...field('signerTitle')} />
          <TextField label={t('signerName')} maxLength={120} {...field('signerName')} />
        </div>
      </div>
    </details>
  );
}

function FilingFields({ form: { field, fields, set } }: { form: FormState<Fields> }) {
  const t = useWords(words);
  const f = useFormat();
  const id = fields.conferenceId;
  const coming = (useRead(conferences.listConferences, {}).data?.conferences ?? []).filter(
    ({ status }) => status === 'planned' || status === 'open',
  );
  const agenda = useRead(conferences.getConference, { id }, { enabled: id !== '' }).data?.agenda ?? [];
  return (
    <>
      <div className="small muted">{t('filingWhy')}</div>
      <div className="cols">
        <SelectField
          label={t('conference')}
          placeholder={t('noConference')}
          options={coming.map((one) => ({
            value: one.id,
            label: [one.title, ...one.days.slice(0, 1).map(f.day)].join(', '),
          }))}
          clearable
          {...field('conferenceId')}
          onChange={(conferenceId) => set({ conferenceId, agendaItemId: '' })}
        />
        <SelectField
          label={t('item')}
          placeholder={t('wholeConference')}
          options={agenda.map((one) => ({ value: one.id, label: one.title }))}
          disabled={!id}
          clearable
          {...field('agendaItemId')}
        />
      </div>
    </>
  );
}

function Filed({ documentId, conferenceId }: { documentId: string; conferenceId: string }) {
  const t = useWords(words);
  return (
    <div className="row" role="status">
      {t('filed')}
      <Link to="/documents/$id" params={{ id: documentId }}>
        {t('openDocument')}
      </Link>
      {conferenceId && (
        <Link to="/conferences/$id" params={{ id: conferenceId }}>
          {t('openConference')}
        </Link>
      )}
    </div>
  );
}
