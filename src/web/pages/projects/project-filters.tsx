import './projects.css';
import { Select, TextInput } from '@mantine/core';
import { useDebouncedCallback } from '@mantine/hooks';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { contract as people } from '../../../features/people/contract.ts';
import {
  INVESTMENT_GROUPS,
  PROJECT_KINDS,
  PROJECT_STANDINGS,
  PROJECT_STATUSES,
} from '../../../features/projects/contract.ts';
import { FilterBar } from '../../components/filters.tsx';
import { useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import { type ProjectSearch, projectsRoute } from './routes.tsx';
import { words } from './words.ts';

/** The filters are stored in the URL. */
export function ProjectFilters() {
  const t = useWords(words);
  const navigate = useNavigate();
  const search = projectsRoute.useSearch();
  const units = useRead(people.listUnits, {}).data ?? [];
  const [q, setQ] = useState(search.q ?? '');
  const set = (part: ProjectSearch) =>
    navigate({
      to: '/projects',
      search: (before) => ({ ...before, ...part, page: undefined }),
      replace: true,
    });
  const find = useDebouncedCallback((text: string) => {
    // Do nothing if the person has left the list in the meantime: navigating would bring them back.
    if (window.location.pathname.endsWith('/projects')) set({ q: text || undefined });
  }, 200);
  const choices = [
    ['standing', PROJECT_STANDINGS.map((one) => ({ value: one, label: t(`standing_${one}`) }))],
    ['unit', units.map((one) => ({ value: one.id, label: one.name }))],
    ['kind', PROJECT_KINDS.map((one) => ({ value: one, label: t(one) }))],
    ['group', INVESTMENT_GROUPS.map((one) => ({ value: one, label: t(`group_${one}`) }))],
    ['status', PROJECT_STATUSES.map((one) => ({ value: one, label: t(one) }))],
  ] as const;
  return (
    <FilterBar active={choices.filter(([name]) => search[name]).length}>
      <TextInput
        label={t('find')}
        type="search"
        placeholder={t('findBy')}
        value={q}
        onChange={(event) => {
          setQ(event.currentTarget.value);
          find(event.currentTarget.value);
        }}
      />
      {choices.map(([name, data]) => (
        <Select<string>
          key={name}
          className={name === 'unit' ? undefined : 'project-filter'}
          label={t(name)}
          placeholder={t('all')}
          searchable={name === 'unit'}
          clearable
          data={data}
          value={search[name] ?? null}
          onChange={(one) => set({ [name]: one ?? undefined })}
        />
      ))}
    </FilterBar>
  );
}
