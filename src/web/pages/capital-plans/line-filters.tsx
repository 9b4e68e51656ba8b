import { Select, TextInput } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { useState } from 'react';
import {
  CAPITAL_KIND_NAMES,
  type LineFilter,
  NATIONAL_PROGRAMME_NAMES,
  SOURCE_NAMES,
} from '../../../features/capital-plans/contract.ts';
import { contract as people } from '../../../features/people/contract.ts';
import { FilterBar } from '../../components/filters.tsx';
import { useRead } from '../../use-endpoint.ts';
import { capitalPlansRoute } from './routes.tsx';
import { usePlanWords } from './use-plan-words.ts';

type Choices = Pick<LineFilter, 'unitId' | 'source' | 'kind' | 'programme'>;

/** `input` is the request for the current page; a changed filter returns to the first page. */
export const useLineFilter = (id: string) => {
  const [q, setQ] = useState(capitalPlansRoute.useSearch().q ?? '');
  const [choices, setChoices] = useState<Choices>({});
  const [words] = useDebouncedValue(q.trim(), 200);
  const filter = { ...choices, ...(words && { q: words }) };
  const key = JSON.stringify(filter);
  const [paged, setPaged] = useState({ key, page: 1 });
  const page = paged.key === key ? paged.page : 1;
  const pager = { page, onChange: (next: number) => setPaged({ key, page: next }) };
  return { q, setQ, choices, setChoices, pager, input: { ...filter, id, page }, isFiltered: key !== '{}' };
};

type Props = { filter: ReturnType<typeof useLineFilter>; hasKinds: boolean };

export function LineFilters({ filter: { q, setQ, choices, setChoices }, hasKinds }: Props) {
  const { t, optionsOf } = usePlanWords();
  const units = useRead(people.listUnits, {}).data ?? [];
  const bind = (name: keyof Choices) => ({
    placeholder: t('all'),
    clearable: true,
    value: choices[name] ?? null,
    onChange: (value: string | null) => setChoices({ ...choices, [name]: value ?? undefined }),
  });
  return (
    <FilterBar active={Object.values(choices).filter(Boolean).length}>
      <TextInput
        label={t('find')}
        type="search"
        placeholder={t('findBy')}
        maxLength={200}
        value={q}
        onChange={(event) => setQ(event.currentTarget.value)}
      />
      <Select label={t('source')} data={optionsOf(SOURCE_NAMES)} {...bind('source')} />
      <Select
        label={t('owner')}
        searchable
        data={units.map(({ id, name }) => ({ value: id, label: name }))}
        {...bind('unitId')}
      />
      <Select label={t('programme')} data={optionsOf(NATIONAL_PROGRAMME_NAMES)} {...bind('programme')} />
      {hasKinds && <Select label={t('kind')} data={optionsOf(CAPITAL_KIND_NAMES)} {...bind('kind')} />}
    </FilterBar>
  );
}
