// What contradicts itself in a project's group, sources and cost. Nothing is corrected silently.
import type { Project } from '../../../features/projects/contract.ts';
import { findApprovedCost } from '../../../features/projects/rules.ts';
import { decimal } from '../../../kernel/decimal.ts';
import { sumAmounts, toBillions } from '../../../kernel/money.ts';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { useGroupBasis } from './group-basis.ts';
import { words } from './words.ts';

export function ProjectFindings({ project }: { project: Project }) {
  const t = useWords(words);
  const f = useFormat();
  const basisOf = useGroupBasis();
  const { group, computedGroup: computed, totalCost, sources } = project;
  const exact = (amount: string) => f.num(toBillions(amount));
  const shares = sources.flatMap(({ amount }) => amount ?? []);
  const sum = sumAmounts(shares);
  const approved = findApprovedCost(project.decisions);
  // Sources without an amount can make up what is missing, but not an excess.
  const isSumOff = (cost: string) =>
    shares.length === sources.length ? !decimal(sum).eq(cost) : decimal(sum).gt(cost);
  const findings = [
    group &&
      computed &&
      group !== computed.group &&
      `${t('groupDiffers', { stated: t(`group_${group}`), computed: t(`group_${computed.group}`) })} ${basisOf(computed, project)}`,
    totalCost &&
      shares.length > 0 &&
      isSumOff(totalCost) &&
      t('sourcesDiffer', { sum: exact(sum), cost: exact(totalCost) }),
    totalCost &&
      approved &&
      !decimal(approved).eq(totalCost) &&
      t('costDiffers', { approved: exact(approved), cost: exact(totalCost) }),
  ].flatMap((finding) => finding || []);
  if (findings.length === 0) return null;
  return (
    <section className="ask project-question">
      <h2>{t('findings')}</h2>
      {findings.map((finding) => (
        <div key={finding}>{finding}</div>
      ))}
    </section>
  );
}
