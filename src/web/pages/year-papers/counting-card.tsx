// Which items of the new resolution count as one target although they have several figures.
import { Checkbox } from '@mantine/core';
import type { CompoundItem, Counting, YearPapers } from '../../../features/year-papers/contract.ts';
import { countTargets } from '../../../features/year-papers/rules.ts';
import { useWords } from '../../i18n.ts';
import { useDraft } from '../../use-draft.ts';
import { words } from './words.ts';

/** An item follows the proposal until the officer has chosen. */
export const useCombinedItems = ({ newResolution }: YearPapers) => {
  const { value: chosen, change: setChosen } = useDraft<Record<number, boolean>>(
    `reading.${newResolution?.readingId}.combined`,
    {},
  );
  const { items = [], isProposed = false } = newResolution?.counting ?? {};
  return {
    combined: items.filter(({ start }) => chosen[start] ?? isProposed),
    choose: ({ start }: CompoundItem, isCombined: boolean) => setChosen({ ...chosen, [start]: isCombined }),
  };
};

type Props = ReturnType<typeof useCombinedItems> & { counting: Counting; figures: number };

export function CountingCard({
  counting: { items, statedTotal, isProposed },
  figures,
  combined,
  choose,
}: Props) {
  const t = useWords(words);
  if (!items.length) return null;
  const total = countTargets(figures, combined);
  return (
    <details className="card pad folded" open={isProposed}>
      <summary aria-live="polite">
        {t('countingTitle', { total, count: items.length })}{' '}
        {statedTotal !== null && statedTotal !== total && (
          <span className="tag warn">{t('countingDiffers', { count: statedTotal })}</span>
        )}
      </summary>
      <div className="stack tight">
        <p className="small muted">
          {statedTotal !== null && <b>{t('countingStated', { count: statedTotal })} </b>}
          {t('countingWhy')}
        </p>
        {items.map((item) => (
          <Checkbox
            key={item.start}
            label={<span lang="vi">{item.text}</span>}
            description={t('countingAs', { count: combined.includes(item) ? 1 : item.parts })}
            checked={combined.includes(item)}
            onChange={(event) => choose(item, event.currentTarget.checked)}
          />
        ))}
      </div>
    </details>
  );
}
