// Selects projects by a search on the server, because there can be thousands.
import { MultiSelect } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { useState } from 'react';
import { contract } from '../../../features/projects/contract.ts';
import { useRead } from '../../use-endpoint.ts';

type Choice = { value: string; label: string };
type Props = {
  label: string;
  value: string[];
  /** The names of those that were selected before. */
  known: readonly Choice[];
  onChange: (ids: string[]) => void;
};

export function ProjectsField({ label, value, known, onChange }: Props) {
  const [search, setSearch] = useState('');
  const [q] = useDebouncedValue(search.slice(0, 200), 200);
  const [picked, setPicked] = useState<Choice[]>([]);
  const projects = useRead(contract.listProjects, { q, limit: 50 }, { keep: true }).data?.projects ?? [];
  const found = projects.map(({ id, code, name }) => ({ value: id, label: `${code} · ${name}` }));
  const selected = [...known, ...picked].filter((one) => value.includes(one.value));
  const data = [...new Map([...selected, ...found].map((one) => [one.value, one])).values()];
  return (
    <MultiSelect
      label={label}
      searchable
      filter={({ options }) => options}
      onSearchChange={setSearch}
      data={data}
      value={value}
      onChange={(ids) => {
        setPicked(data.filter((one) => ids.includes(one.value)));
        onChange(ids);
      }}
    />
  );
}
