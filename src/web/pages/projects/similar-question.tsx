// Asks whether a project that is being entered exists already under another name.
import { Checkbox } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { Link } from '@tanstack/react-router';
import { contract, type Project } from '../../../features/projects/contract.ts';
import { useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import { words } from './words.ts';

type Props = { name: string; place: string; project: Project | undefined };

export function SimilarQuestion({ name, place, project }: Props) {
  const t = useWords(words);
  const [typedName] = useDebouncedValue(name.trim(), 300);
  const [typedPlace] = useDebouncedValue(place.trim(), 300);
  const enabled = typedName !== '' && typedName !== project?.name;
  const input = { name: typedName, place: typedPlace, ...(project && { exceptId: project.id }) };
  const similar = useRead(contract.listSimilarProjects, input, { enabled, keep: true }).data ?? [];
  if (!enabled || similar.length === 0) return null;
  return (
    <div className="ask project-question" role="status">
      <b>{t('similar')}</b>
      <ul className="plain">
        {similar.map(({ id, code, name, place }) => (
          <li key={id}>
            <Link to="/projects/$id" params={{ id }} target="_blank">
              {code} · {name}
            </Link>
            {place && ` (${place})`}
          </li>
        ))}
      </ul>
      {/* Being required, it holds the form back until it is answered. */}
      <Checkbox key={similar.map(({ id }) => id).join()} label={t('isAnother')} required />
    </div>
  );
}
