import { usePlanWords } from './use-plan-words.ts';

export function LegalBasis({ basis, isConfirmed }: { basis: string; isConfirmed: boolean }) {
  const { t } = usePlanWords();
  return (
    <span>
      {t('basis', { basis })}
      {!isConfirmed && ` (${t('unconfirmed')})`}
    </span>
  );
}
