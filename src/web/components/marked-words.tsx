// A text with its removed and added words marked, also for screen readers.
import { Fragment } from 'react';
import type { Hunk } from '../../kernel/diff.ts';
import { useWords } from '../i18n.ts';
import { words } from '../words.ts';

type Props = { hunks: readonly Hunk<string>[]; side?: 'was' | 'is' | undefined };

/** Without `side`, removed and added words appear in one text. */
export function MarkedWords({ hunks, side }: Props) {
  const t = useWords(words);
  return [...hunks.entries()].map(([at, { same, removed, added }]) => (
    <Fragment key={at}>
      {same}
      {removed && side !== 'is' && (
        <del>
          <span className="sr">{t('removedWords')}: </span>
          {removed}
        </del>
      )}
      {added && side !== 'was' && (
        <ins>
          <span className="sr">{t('addedWords')}: </span>
          {added}
        </ins>
      )}
    </Fragment>
  ));
}
