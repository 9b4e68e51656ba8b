// The targets that a project serves, and its documents besides the decisions.
import { contract as documents } from '../../../features/documents/contract.ts';
import type { Project } from '../../../features/projects/contract.ts';
import { contract as resolutions } from '../../../features/resolutions/contract.ts';
import { ChoicesField } from '../../components/fields.tsx';
import { useWords } from '../../i18n.ts';
import { useRead } from '../../use-endpoint.ts';
import type { FormState } from '../../use-form.ts';
import { useOverview } from '../../use-overview.ts';
import { DocumentField } from '../documents/document-field.tsx';
import type { Fields } from './project-fields.ts';
import { words } from './words.ts';

type Props = { form: FormState<Fields>; linked: Project['targets'] };

export function LinkControls({ form, linked }: Props) {
  const t = useWords(words);
  const year = useOverview().data?.year;
  const targets = useRead(resolutions.listTargets, { year: year ?? 0 }, { enabled: year !== undefined });
  const names = new Map([
    ...linked.map(({ id, name, period }) => [id, `${name} (${period})`] as const),
    ...(targets.data?.targets ?? []).map(
      (one) => [one.id, one.title ?? one.indicator?.nameVi ?? ''] as const,
    ),
  ]);
  const { documentIds } = form.fields;
  return (
    <>
      <ChoicesField
        label={t('targets')}
        searchable
        options={[...names].map(([value, label]) => ({ value, label }))}
        {...form.field('targetIds')}
      />
      <DocumentField
        key={documentIds.length}
        label={t('addDocument')}
        name="documentIds"
        value={null}
        onChange={(id) => id && form.set({ documentIds: [...new Set([...documentIds, id])] })}
      />
      {documentIds.length > 0 && (
        <ul className="plain lines">
          {documentIds.map((id) => (
            <ChosenDocument
              key={id}
              id={id}
              onRemove={() => form.set({ documentIds: documentIds.filter((one) => one !== id) })}
            />
          ))}
        </ul>
      )}
    </>
  );
}

function ChosenDocument({ id, onRemove }: { id: string; onRemove: () => void }) {
  const t = useWords(words);
  const document = useRead(documents.getDocument, { id }).data;
  const name = [document?.symbol, document?.title].filter(Boolean).join(' · ');
  return (
    <li>
      <span>{name}</span>
      <button type="button" className="linkish" aria-label={t('removeDocument', { name })} onClick={onRemove}>
        ✕
      </button>
    </li>
  );
}
