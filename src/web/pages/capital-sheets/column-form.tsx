// Corrects what a column contains.
import { Button } from '@mantine/core';
import { useState } from 'react';
import { CAPITAL_KIND_NAMES } from '../../../features/capital-plans/contract.ts';
import {
  type ColumnMeaning,
  isMoneyRole,
  isYearlyRole,
  ROLE_NAMES,
  SCOPE_NAMES,
} from '../../../features/capital-sheets/contract.ts';
import type { Words } from '../../../kernel/problem.ts';
import { CheckField, SelectField } from '../../components/fields.tsx';
import { useLang, useWords } from '../../i18n.ts';
import { words } from './words.ts';

type Props = { head: string; meaning: ColumnMeaning; onDone: (meaning: ColumnMeaning) => void };

export function ColumnForm({ head, meaning, onDone }: Props) {
  const t = useWords(words);
  const lang = useLang();
  const [{ role, source, kind, isProgramme }, setDraft] = useState(meaning);
  const change = (changed: Partial<ColumnMeaning>) => setDraft((draft) => ({ ...draft, ...changed }));
  const optionsOf = <Key extends string>(names: Record<Key, Words>) =>
    (Object.keys(names) as Key[]).map((value) => ({ value, label: names[value][lang] }));
  const hasSource = isMoneyRole(role) && role !== 'totalCost';
  const submit = (event: React.FormEvent) => {
    event.preventDefault();
    onDone({
      role,
      source: hasSource ? source : null,
      kind: isYearlyRole(role) ? kind : null,
      isProgramme: hasSource && isProgramme,
    });
  };
  const byRow = { value: 'row', label: t('byRow') } as const;
  return (
    <form className="stack" onSubmit={submit}>
      {head && <p className="note">{head}</p>}
      <SelectField
        label={t('contains')}
        name="role"
        searchable
        options={optionsOf(ROLE_NAMES)}
        value={role}
        onChange={(value) => change({ role: value })}
      />
      {hasSource && (
        <SelectField
          label={t('source')}
          name="source"
          options={[byRow, ...optionsOf(SCOPE_NAMES)]}
          value={source ?? 'row'}
          onChange={(value) => change({ source: value === 'row' ? null : value })}
        />
      )}
      {isYearlyRole(role) && (
        <SelectField
          label={t('kind')}
          name="kind"
          options={[byRow, ...optionsOf(CAPITAL_KIND_NAMES)]}
          value={kind ?? 'row'}
          onChange={(value) => change({ kind: value === 'row' ? null : value })}
        />
      )}
      {hasSource && (
        <CheckField
          label={t('isProgramme')}
          name="isProgramme"
          value={isProgramme}
          onChange={(value) => change({ isProgramme: value })}
        />
      )}
      <p className="small muted">{t('columnWhy')}</p>
      <div className="row end">
        <Button type="submit">{t('useColumn')}</Button>
      </div>
    </form>
  );
}
