import { useDebouncedCallback } from '@mantine/hooks';
import { useState } from 'react';
import { contract } from '../../../features/projects/contract.ts';
import { FoundField } from '../../components/found-field.tsx';
import { useRead } from '../../use-endpoint.ts';
import { usePlanWords } from './use-plan-words.ts';

export type Choice = { value: string; label: string };
type Props = {
  label: string;
  name: string;
  value: Choice | null;
  onChange: (project: Choice | null) => void;
};

export function ProjectField({ value, onChange, ...field }: Props) {
  const { t } = usePlanWords();
  const [q, setQ] = useState('');
  const search = useDebouncedCallback(setQ, 200);
  const found = useRead(contract.listProjects, { q, limit: 50 }, { keep: true }).data?.projects ?? [];
  const options = found.slice(0, 50).map(({ id, code, name }) => ({ value: id, label: `${name} (${code})` }));
  return (
    <FoundField
      {...field}
      required
      placeholder={t('findBy')}
      value={value?.value ?? null}
      known={value?.label}
      options={options}
      onSearch={search}
      onChange={(id) => onChange(options.find((one) => one.value === id) ?? null)}
    />
  );
}
