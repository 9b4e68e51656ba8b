import { Link } from '@tanstack/react-router';
import { cutRuns } from '../../../features/readings/rules.ts';
import type { QuestionFigure } from '../../../features/year-papers/contract.ts';
import { itemAt } from '../../../kernel/must-get.ts';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { words } from './version-words.ts';

type Quoted = Pick<QuestionFigure, 'readingId' | 'factId' | 'paper' | 'issuedOn' | 'file' | 'quote'>;

/** One sentence with its figures marked, and a link to its document. */
export function Evidence({ figures }: { figures: readonly Quoted[] }) {
  const t = useWords(words);
  const f = useFormat();
  const { readingId, factId, paper, issuedOn, file, quote } = itemAt(figures, 0);
  const marks = figures.map((one) => ({ id: one.factId, start: one.quote.start, end: one.quote.end }));
  // Between the cells of a row, a space would let "1,2" and "2,5" read as one number.
  const wordsAt = (start: number, end: number) => quote.text.slice(start, end).replace(/\t+/g, ' | ');
  return (
    <li>
      <q>
        {cutRuns(quote.text.length, marks).map(({ start, end, ids }) =>
          ids.length > 0 ? <mark key={start}>{wordsAt(start, end)}</mark> : wordsAt(start, end),
        )}
      </q>
      <Link
        to="/readings/$id"
        params={{ id: readingId }}
        search={{ from: 'year', fact: factId }}
        className="small from"
      >
        {issuedOn && `${f.day(issuedOn)} · `}
        {paper}
        {file && ` · ${file.name}`}
        {file?.isSaved && ` (${t('savedMark')})`}
      </Link>
    </li>
  );
}
