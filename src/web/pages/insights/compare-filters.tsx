// The settings of the comparison: indicator, units, period, boundaries, divisor. Stored in the URL.
import { Select } from '@mantine/core';
import { useNavigate } from '@tanstack/react-router';
import { contract as indicators } from '../../../features/indicators/contract.ts';
import type { Comparison } from '../../../features/insights/contract.ts';
import { DayInput } from '../../components/day-input.tsx';
import { FilterBar } from '../../components/filters.tsx';
import { indicatorName } from '../../figure-words.ts';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import { compareRoute } from './routes.tsx';
import { words } from './words.ts';

const SCALES = [1, 100, 1000, 10_000, 100_000];
const KINDS = [
  'province',
  'district',
  'commune',
  'department',
  'party_organ',
  'front',
  'armed_force',
  'company',
  'other',
] as const;
type Search = ReturnType<typeof compareRoute.useSearch>;

type Go = (change: Partial<Search>) => void;

export function CompareFilters({ data }: { data: Comparison | null }) {
  const t = useWords(words);
  const { lang } = useFormat();
  const search = compareRoute.useSearch();
  const navigate = useNavigate();
  const catalogue = useRead(indicators.listIndicators, { limit: 1000 });
  const go: Go = (change) =>
    void navigate({ to: '/insights/compare', search: { ...search, ...change }, replace: true });
  const all = catalogue.data?.indicators ?? [];
  // The select writes the name of its value over a typed search when that option arrives, so it is there from the start.
  const offered = catalogue.data || !data ? all : [data.indicator];
  const chosen = all.find(({ id }) => id === search.of);
  const divisors = all.filter(({ id, unitAggregation }) => id !== search.of && unitAggregation === 'sum');
  const named = (of: Comparison['indicator'][]) =>
    of.map((one) => ({ value: one.id, label: indicatorName(one, lang) }));
  return (
    <FilterBar active={[search.kind, search.period, search.geo, search.per].filter(Boolean).length}>
      <Select
        label={t('indicator')}
        searchable
        data={named(offered)}
        value={search.of ?? null}
        onChange={(of) => of && go({ of, period: undefined, per: undefined, rank: undefined })}
        style={{ flexBasis: 280 }}
      />
      {data && (
        <>
          <ScopeFilters data={data} go={go} />
          {data.planned && (
            <Select
              label={t('rankBy')}
              allowDeselect={false}
              data={(['plan', 'value'] as const).map((by) => ({ value: by, label: t(`rankBy_${by}`) }))}
              value={data.rankedBy}
              onChange={(rank) => rank && go({ rank })}
            />
          )}
          {chosen?.unitAggregation === 'sum' && divisors.length > 0 && (
            <Select
              label={t('per')}
              searchable
              data={[{ value: '', label: t('perNone') }, ...named(divisors)]}
              value={search.per ?? ''}
              onChange={(per) => go({ per: per || undefined })}
            />
          )}
          {data.per && <ScaleFilter unit={data.per.unit} go={go} />}
        </>
      )}
    </FilterBar>
  );
}

/** Which units, when, and in which boundaries. */
function ScopeFilters({ data, go }: { data: Comparison; go: Go }) {
  const t = useWords(words);
  const f = useFormat();
  const search = compareRoute.useSearch();
  const kinds = KINDS.filter((kind) => data.kinds.includes(kind));
  return (
    <>
      <Select
        label={t('level')}
        data={[
          { value: '', label: t('direct') },
          ...kinds.map((kind) => ({ value: kind, label: t(`kind_${kind}`) })),
        ]}
        value={search.kind ?? ''}
        onChange={(kind) => go({ kind: kind || undefined })}
      />
      {data.periods.length > 0 && (
        <Select
          label={t('period')}
          data={data.periods.map((period) => ({ value: period, label: f.period(period) }))}
          value={data.period}
          onChange={(period) => period && go({ period })}
        />
      )}
      <Select
        label={t('geography')}
        data={(['as_was', 'restated'] as const).map((geo) => ({ value: geo, label: t(`geo_${geo}`) }))}
        value={data.geography.mode}
        onChange={(geo) => geo && go({ geo: geo === 'restated' ? geo : undefined, period: undefined })}
      />
      {data.geography.mode === 'restated' && (
        <DayInput
          label={t('onDay')}
          value={data.geography.on}
          onChange={(day) => go({ on: day || undefined })}
        />
      )}
    </>
  );
}

/** How many of the divisor one figure is for, e.g. per 1,000 inhabitants. */
function ScaleFilter({ unit, go }: { unit: string; go: Go }) {
  const t = useWords(words);
  const f = useFormat();
  const { scale } = compareRoute.useSearch();
  return (
    <Select
      label={t('scale')}
      data={SCALES.map((one) => ({ value: String(one), label: `${f.num(String(one))} ${unit}` }))}
      value={scale ?? '1000'}
      onChange={(next) => next && go({ scale: next })}
    />
  );
}
