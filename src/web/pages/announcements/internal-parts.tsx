// What of the saved text is not public, named before it goes out; publishing waits until somebody has read it.
import { Checkbox } from '@mantine/core';
import type { InternalPart } from '../../../features/announcements/contract.ts';
import { useWords } from '../../i18n.ts';
import { words } from './words.ts';

type Props = {
  parts: readonly InternalPart[];
  isConfirmed: boolean;
  onConfirm: (isConfirmed: boolean) => void;
};

export function InternalParts({ parts, isConfirmed, onConfirm }: Props) {
  const t = useWords(words);
  if (!parts.length) return null;
  return (
    <section className="stack tight" aria-labelledby="internal-parts">
      <h3 id="internal-parts">{t('internalParts', { count: parts.length })}</h3>
      <ul className="plain lines small">
        {parts.map((part) => (
          <li key={`${part.kind} ${part.text}`}>
            <span style={{ overflowWrap: 'anywhere' }}>
              <span className="muted">{t(`from_${part.kind}`, { count: part.count ?? 0 })}</span> {part.text}
            </span>
            <span className={part.isRestricted ? 'tag bad' : 'tag'}>
              {t(part.isRestricted ? 'restricted' : 'internal')}
            </span>
          </li>
        ))}
      </ul>
      <Checkbox
        label={t('confirmInternal')}
        checked={isConfirmed}
        onChange={(event) => onConfirm(event.currentTarget.checked)}
      />
    </section>
  );
}
