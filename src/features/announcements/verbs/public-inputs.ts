// The figures from which a published number was computed. Publishing a sum or a growth does not open their values.
import { upperFirst } from '../../../kernel/format.ts';
import { getPeriod, type Period, periodName } from '../../../kernel/period.ts';
import type { Lang, Words } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import type { Fact, SnapshotContent } from '../../assessments/index.ts';
import { figureText } from '../compose/fact-text.ts';
import type { PublicFact } from '../contract.ts';
import { listChangeBases } from '../queries/change-bases.ts';
import { listResultInputs } from '../queries/result-inputs.ts';
import { publicSource } from './public-facts.ts';

type Input = {
  /** Where they differ from those of the number. */
  names: Words[];
  period: Period;
  value: string | null;
  unit: string | null;
  source: Fact['source'];
};

const listInputs = async (ctx: Context, snapshot: SnapshotContent, fact: Fact): Promise<Input[]> => {
  const own = [{ ...snapshot, facts: [fact] }];
  const base = (await listChangeBases(ctx, own)).get(fact.id);
  const inputs = ((await listResultInputs(ctx, own)).get(fact.id) ?? []).map(({ value, indicator }) => ({
    names: [
      ...(indicator.id === fact.indicator?.id
        ? []
        : [{ vi: indicator.nameVi, en: indicator.nameEn ?? indicator.nameVi }]),
      ...(value.unit.id === fact.orgUnit?.id ? [] : [{ vi: value.unit.name, en: value.unit.name }]),
    ],
    period: getPeriod(value.period),
    value: value.value,
    unit: indicator.unit,
    source: value.source,
  }));
  return [
    ...inputs.sort((a, b) => a.period.toMonth - b.period.toMonth),
    ...(base ? [{ ...base, names: [] }] : []),
  ];
};

export const listPublicInputs = async (
  ctx: Context,
  snapshot: SnapshotContent,
  fact: Fact,
): Promise<NonNullable<PublicFact['inputs']>> => {
  const listed: NonNullable<PublicFact['inputs']> = [];
  for (const { names, period, value, unit, source: ref } of await listInputs(ctx, snapshot, fact)) {
    const source = await publicSource(ctx, ref);
    // Only a public document has its title here.
    const label = (lang: Lang) =>
      upperFirst([...names.map((name) => name[lang]), periodName(period, lang)].join(', ')) +
      (source?.title && value ? `: ${figureText(value, unit, lang)}` : '');
    listed.push({ label: { vi: label('vi'), en: label('en') }, source });
  }
  return listed;
};
