import { Link } from '@tanstack/react-router';
import { cutRuns } from '../../../features/readings/rules.ts';
import type { QuestionFigure } from '../../../features/year-papers/contract.ts';
import { itemAt } from '../../../kernel/must-get.ts';
import { useFormat } from '../../format.ts';

type Quoted = Pick<QuestionFigure, 'readingId' | 'factId' | 'paper' | 'issuedOn' | 'quote'>;

/** One sentence with its figures marked, and a link to its document. */
export function Evidence({ figures }: { figures: readonly Quoted[] }) {
  const f = useFormat();
  const { readingId, factId, paper, issuedOn, quote } = itemAt(figures, 0);
  const marks = figures.map((one) => ({ id: one.factId, start: one.quote.start, end: one.quote.end }));
  return (
    <li>
      <q>
        {cutRuns(quote.text.length, marks).map(({ start, end, ids }) =>
          ids.length > 0 ? (
            <mark key={start}>{quote.text.slice(start, end)}</mark>
          ) : (
            quote.text.slice(start, end)
          ),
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
      </Link>
    </li>
  );
}
