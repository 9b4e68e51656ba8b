import { Button } from '@mantine/core';
import { contract as people } from '../../../features/people/contract.ts';
import {
  contract,
  type Group,
  MAX_MEMBERS,
  MEMBER_ROLE_NAMES,
  MEMBER_ROLES,
} from '../../../features/steering/contract.ts';
import { SelectField, TextField } from '../../components/fields.tsx';
import { Form } from '../../components/form.tsx';
import { useLang, useWords } from '../../i18n.ts';
import { useRead, useWrite } from '../../use-endpoint.ts';
import { type FormItem, useForm } from '../../use-form.ts';
import { words as shared } from '../../words.ts';
import { words } from './words.ts';

const toMember = ({
  personId,
  name = '',
  title,
  role = 'member',
  area,
}: Partial<Group['members'][number]>) => ({
  personId: personId ?? '',
  name,
  title: title ?? '',
  role,
  area: area ?? '',
});
type Member = ReturnType<typeof toMember>;
type Fields = { name: string; basis: string; members: Member[]; illustrative: boolean };

const toInput = (fields: Fields) => ({
  ...fields,
  members: fields.members.map((one) => ({ ...one, personId: one.personId || null })),
});

export function GroupForm({ group, onDone }: { group: Group | null; onDone: () => void }) {
  const t = useWords(words);
  const form = useForm<Fields>({
    draft: 'steering.group',
    initial: {
      name: group?.name ?? 'Ban chỉ đạo giải ngân vốn đầu tư công',
      basis: group?.basis ?? '',
      members: group?.members.map(toMember) ?? [toMember({ role: 'head' })],
      illustrative: group?.illustrative ?? false,
    },
  });
  const { members } = form.fields;
  const save = useWrite(contract.saveSteeringGroup, { opened: group ? toInput(form.opened) : undefined });
  return (
    <Form form={form} save={() => save.mutateAsync(toInput(form.fields))} onSaved={onDone} onCancel={onDone}>
      <TextField label={t('groupName')} maxLength={200} required {...form.field('name')} />
      <TextField label={t('basis')} maxLength={300} {...form.field('basis')} />
      <div className="small muted">{t('membersWhy')}</div>
      {form.items('members').map((member) => (
        <MemberFields key={member.at} {...member} />
      ))}
      <div>
        <Button
          variant="default"
          disabled={members.length >= MAX_MEMBERS}
          onClick={() => form.set({ members: [...members, toMember({})] })}
        >
          {t('addMember')}
        </Button>
      </div>
    </Form>
  );
}

function MemberFields({ at, field, set, remove }: FormItem<Member>) {
  const t = useWords(words);
  const s = useWords(shared);
  const lang = useLang();
  const persons = useRead(people.listPersons, {}).data ?? [];
  const choose = (personId: string) => {
    const person = persons.find(({ id }) => id === personId);
    set({ personId, ...(person && { name: person.name, title: person.title ?? '' }) });
  };
  return (
    <fieldset className="steering-member stack tight">
      <legend>{t('memberNo', { no: at + 1 })}</legend>
      <div className="cols">
        <SelectField
          label={t('account')}
          options={persons.map(({ id, name }) => ({ value: id, label: name }))}
          searchable
          clearable
          {...field('personId')}
          onChange={choose}
        />
        <SelectField
          label={t('role')}
          options={MEMBER_ROLES.map((value) => ({ value, label: MEMBER_ROLE_NAMES[value][lang] }))}
          {...field('role')}
        />
        <TextField label={t('name')} maxLength={120} required {...field('name')} />
        <TextField label={t('memberTitle')} maxLength={200} {...field('title')} />
      </div>
      <TextField label={t('area')} maxLength={500} {...field('area')} />
      <div>
        <button type="button" className="linkish" onClick={remove}>
          {s('remove')} <span className="sr">{t('memberNo', { no: at + 1 })}</span>
        </button>
      </div>
    </fieldset>
  );
}
