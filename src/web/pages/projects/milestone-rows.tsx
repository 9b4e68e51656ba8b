import { DayField, TextField } from '../../components/fields.tsx';
import { useWords } from '../../i18n.ts';
import type { FormState } from '../../use-form.ts';
import { FormRows, newRowKey } from './form-rows.tsx';
import type { Fields } from './project-fields.ts';
import { words } from './words.ts';

const MAX_MILESTONES = 60;
const EMPTY_ROW = { id: null, name: '', plannedOn: '', forecastOn: '', actualOn: '', note: '' };

export function MilestoneRows({ form }: { form: FormState<Fields> }) {
  const t = useWords(words);
  return (
    <FormRows
      legend={t('milestones')}
      rows={form.items('milestones')}
      max={MAX_MILESTONES}
      addLabel={t('addMilestone')}
      onAdd={() => form.set({ milestones: [...form.fields.milestones, { ...EMPTY_ROW, key: newRowKey() }] })}
      removeLabel={({ item, at }) => t('removeMilestone', { name: item.name || String(at + 1) })}
    >
      {({ field }) => (
        <>
          <div className="whole">
            <TextField label={t('milestone')} required maxLength={300} {...field('name')} />
          </div>
          <DayField label={t('planned')} required {...field('plannedOn')} />
          <DayField label={t('forecast')} {...field('forecastOn')} />
          <DayField label={t('actual')} {...field('actualOn')} />
        </>
      )}
    </FormRows>
  );
}
