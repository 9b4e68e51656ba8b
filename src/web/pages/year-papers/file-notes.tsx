// What was left out or guessed when the files were opened, such as hidden rows. Saving together skips their own pages.
import { Link } from '@tanstack/react-router';
import type { YearPaper } from '../../../features/year-papers/contract.ts';
import { useLang } from '../../i18n.ts';

export function FileNotes({ papers }: { papers: readonly YearPaper[] }) {
  const lang = useLang();
  return papers.map(
    ({ readingId, fileName, notes }) =>
      notes && (
        <p key={readingId} className="note warn" style={{ overflowWrap: 'anywhere' }}>
          <Link to="/readings/$id" params={{ id: readingId }} search={{ from: 'year' }}>
            {fileName}
          </Link>
          : {notes.map((note) => `${note[lang]}.`).join(' ')}
        </p>
      ),
  );
}
