// Asks whether and when the resolution among the documents was adopted, which cannot be read from them.
import { Button } from '@mantine/core';
import type { YearPapers } from '../../../features/year-papers/contract.ts';
import { DayField } from '../../components/fields.tsx';
import { useWords } from '../../i18n.ts';
import { useDraft } from '../../use-draft.ts';
import { words } from './words.ts';

/** Null: not answered; an empty `day`: adopted, but the date is still missing. */
type Answer = { isAdopted: boolean; day: string } | null;

/** Null where no targets are left to save. The answer is needed for the last of them, so it outlasts a reload. */
export const useAdoption = ({ year, papers }: YearPapers) => {
  const { value: answer, change } = useDraft<Answer>(`year.${year}.adoption`, null);
  const paper = papers.find(({ setsTargets, status }) => setsTargets && status === 'draft');
  return paper ? { year, issuedOn: paper.issuedOn, answer, onChange: change } : null;
};
export type Adoption = NonNullable<ReturnType<typeof useAdoption>>;

export function AdoptionCard({ year, issuedOn, answer, onChange }: Adoption) {
  const t = useWords(words);
  const choose = (isAdopted: boolean) =>
    onChange(answer?.isAdopted === isAdopted ? null : { isAdopted, day: answer?.day ?? issuedOn ?? '' });
  const isOpen = answer === null || (answer.isAdopted && answer.day === '');
  return (
    <li
      className="card question"
      aria-labelledby="ask-adoption"
      tabIndex={-1}
      data-open={isOpen || undefined}
    >
      <p className="over small muted">{t('adoptOver')}</p>
      <h3 id="ask-adoption">{t('adoptAsk', { year })}</h3>
      <p className="small muted">{t('adoptWhy')}</p>
      <div className="row answers">
        {([true, false] as const).map((isAdopted) => (
          <Button
            key={String(isAdopted)}
            variant="default"
            aria-pressed={answer?.isAdopted === isAdopted}
            onClick={() => choose(isAdopted)}
          >
            {t(isAdopted ? 'adoptYes' : 'adoptNo')}
          </Button>
        ))}
      </div>
      {answer?.isAdopted && (
        <DayField
          label={t('adoptedOn')}
          name="adoptedOn"
          required
          value={answer.day}
          onChange={(day) => onChange({ isAdopted: true, day })}
        />
      )}
    </li>
  );
}
