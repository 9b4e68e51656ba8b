import type { ComputedGroup } from '../../../features/projects/contract.ts';
import { findGroupLimits } from '../../../features/projects/rules.ts';
import { formatBillions } from '../../../kernel/money.ts';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { words } from './words.ts';

/** Returns the sentences that say why a project is in its computed group, with the law and the day that chose it. */
export const useGroupBasis = () => {
  const t = useWords(words);
  const f = useFormat();
  return ({ by, group, law, day }: ComputedGroup, project: Parameters<typeof findGroupLimits>[0]): string => {
    const limits = findGroupLimits(project);
    const [a = '', b = ''] = [limits?.a, limits?.b].map((limit) => formatBillions(limit ?? '0', f.lang, 0));
    const why =
      by !== 'cost'
        ? t(`by_${by}`)
        : group === 'a'
          ? t('byCostA', { a })
          : group === 'b'
            ? t('byCostB', { a, b })
            : t('byCostC', { b });
    const basis = law.isConfirmed ? law.basis : `${law.basis} (${t('unconfirmed')})`;
    return `${why} ${t(project.decidedOn ? 'lawOnDecision' : 'lawOnStart', { basis, day: f.day(day) })}`;
  };
};
