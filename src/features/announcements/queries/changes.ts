// The numbers of a text whose figures are different today.
import type { Words } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { type Fact, listChangedFacts } from '../../assessments/index.ts';
import { factLabel, factText } from '../compose/fact-text.ts';
import type { Content, FactChange } from '../contract.ts';
import { listFactIds, listRuns } from '../rules.ts';

export type KnownFact = { fact: Fact; snapshotId: string };
type Changed = Awaited<ReturnType<typeof listChangedFacts>>;

const today = (fact: Fact, is: string | null): Words | null =>
  is === null
    ? null
    : factText(fact.part === 'band' ? { ...fact, band: is as Fact['band'] } : { ...fact, value: is });

const outOf = (count: string | null, total: string | null): Words => {
  const text = `${count ?? 0}/${total ?? 0}`;
  return { vi: text, en: text };
};

/** A count printed as "13/24" also changes with the number of targets. */
const findChange = (fact: Fact, text: string, changed: Changed): Pick<FactChange, 'was' | 'is'> | null => {
  const own = changed.find(({ factId }) => factId === fact.id);
  const total = fact.part === 'count' && text.includes('/') && changed.find(({ part }) => part === 'total');
  if (total) return { was: outOf(fact.value, total.was), is: outOf(own?.is ?? fact.value, total.is) };
  return own ? { was: factText(fact), is: today({ ...fact, unit: own.unit }, own.is) } : null;
};

export const listChanges = async (
  ctx: Context,
  content: Content,
  facts: ReadonlyMap<string, KnownFact>,
): Promise<FactChange[]> => {
  const texts = new Map(listRuns(content).map(({ factId, text }) => [factId, text]));
  const inTextOrder = listFactIds(content).flatMap((id) => facts.get(id) ?? []);
  const changes: FactChange[] = [];
  for (const [snapshotId, known] of Map.groupBy(inTextOrder, (one) => one.snapshotId)) {
    const changed = await listChangedFacts(ctx, snapshotId);
    for (const { fact } of known) {
      const change = findChange(fact, texts.get(fact.id) ?? '', changed);
      if (change) changes.push({ factId: fact.id, name: fact.name, label: factLabel(fact), ...change });
    }
  }
  return changes;
};
