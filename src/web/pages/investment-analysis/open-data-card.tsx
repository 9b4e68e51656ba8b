// How many projects are public, and the settings of their open data.
import { contract } from '../../../features/public-projects/contract.ts';
import type { ResponseOf } from '../../../kernel/endpoint.ts';
import { TextField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { Await } from '../../components/states.tsx';
import { useWords } from '../../i18n.ts';
import { useRead, useWrite } from '../../use-endpoint.ts';
import { useForm } from '../../use-form.ts';
import { useMeQuery } from '../../use-me.ts';
import { words } from './words.ts';

export function OpenDataCard() {
  const t = useWords(words);
  const slug = useMeQuery().data?.body.slug;
  const query = useRead(contract.getOpenDataSettings, {});
  return (
    <Await query={query}>
      {(settings) => (
        <section className="card pad stack">
          <div className="row between">
            <h2>{t('publicCount', settings.projects)}</h2>
            <a href={`/cong-khai/${slug}/du-an`}>{t('seePublic')}</a>
          </div>
          <div className="muted">{t('publicWhy')}</div>
          <SettingsForm settings={settings} />
        </section>
      )}
    </Await>
  );
}

function SettingsForm({ settings }: { settings: ResponseOf<typeof contract.getOpenDataSettings> }) {
  const t = useWords(words);
  const form = useForm({
    draft: 'open-data',
    initial: { prefix: settings.prefix ?? '', licenseUrl: settings.licenseUrl ?? '' },
  });
  const set = useWrite(contract.setOpenDataSettings, { opened: form.opened });
  return (
    <Form
      form={form}
      save={() => set.mutateAsync(form.fields)}
      isMinor
      buttonsAt="start"
      actions={set.isSuccess && <span role="status">{t('saved')}</span>}
    >
      <TextField
        label={t('prefix')}
        description={t('prefixWhy', { prefix: settings.defaultPrefix })}
        maxLength={40}
        {...form.field('prefix')}
      />
      <TextField
        label={t('license')}
        description={t('licenseWhy')}
        maxLength={300}
        {...form.field('licenseUrl')}
      />
    </Form>
  );
}
