// Asks whether a file with the number of a registered document is a new version of it or an annex.
import { Button } from '@mantine/core';
import { Link } from '@tanstack/react-router';
import { SAVED_AS, type SavedAs } from '../../../features/readings/contract.ts';
import type { YearPaper } from '../../../features/year-papers/contract.ts';
import { useWords } from '../../i18n.ts';
import { words } from './version-words.ts';

type Props = {
  paper: YearPaper;
  isAnswering: boolean;
  onAnswer: (readingId: string, savedAs: SavedAs | null) => void;
};

export function VersionCard({ paper: { readingId, fileName, registered }, isAnswering, onAnswer }: Props) {
  const t = useWords(words);
  if (registered?.savedAs === undefined) return null;
  const { documentId, symbol, fileNames, savedAs } = registered;
  const id = `ask-version-${readingId}`;
  return (
    <li className="card question" aria-labelledby={id} tabIndex={-1} data-open={!savedAs || undefined}>
      <p className="over small muted">{t('over')}</p>
      <h3 id={id}>{t('ask', { symbol, file: fileName })}</h3>
      <p>
        {t('saved')}{' '}
        <Link to="/documents/$id" params={{ id: documentId }}>
          {fileNames.join(', ') || symbol}
        </Link>
      </p>
      <p className="small muted">{t('why')}</p>
      <div className="row answers">
        {SAVED_AS.map((answer) => (
          <Button
            key={answer}
            variant="default"
            aria-pressed={savedAs === answer}
            onClick={() => isAnswering || onAnswer(readingId, savedAs === answer ? null : answer)}
          >
            {t(answer)}
          </Button>
        ))}
        <Link to="/readings/$id" params={{ id: readingId }} search={{ from: 'year' }}>
          {t('other')}
        </Link>
      </div>
    </li>
  );
}
