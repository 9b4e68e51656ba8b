import { Link } from '@tanstack/react-router';
import type { DocumentRef } from '../../../features/projects/contract.ts';

/** `isShort`: the number alone, where the document has one. */
export function DocumentLink({
  document: { id, symbol, title },
  isShort,
}: {
  document: DocumentRef;
  isShort?: boolean;
}) {
  return (
    <Link to="/documents/$id" params={{ id }}>
      {isShort ? (symbol ?? title) : [symbol, title].filter(Boolean).join(' · ')}
    </Link>
  );
}
