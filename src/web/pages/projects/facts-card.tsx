// Everything else that is known about a project.
import { Link } from '@tanstack/react-router';
import { type Project, projectFields } from '../../../features/projects/contract.ts';
import { findPolicyDecider } from '../../../features/projects/rules.ts';
import { SOURCE_NAMES } from '../../../kernel/capital-sources.ts';
import { formatBillions } from '../../../kernel/money.ts';
import { type Fact, FactList } from '../../components/fact-list.tsx';
import { usePlainFacts } from '../../components/plain-fields.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { DocumentLink } from './document-link.tsx';
import { useGroupBasis } from './group-basis.ts';
import { words } from './words.ts';

const { group, latitude, longitude, ...listed } = projectFields;

const listOf = <Item,>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
  show: (item: Item) => React.ReactNode,
) => items.length > 0 && items.map((item) => <div key={keyOf(item)}>{show(item)}</div>);

const useLegalFacts = (project: Project): Fact[] => {
  const t = useWords(words);
  const f = useFormat();
  const basisOf = useGroupBasis();
  const { computedGroup: computed } = project;
  const decider = findPolicyDecider(project);
  const explained = (text: string, why: string | null) => (
    <>
      {text}
      <div className="small muted">{why}</div>
    </>
  );
  return [
    [
      group.label[f.lang],
      project.group &&
        explained(
          t(`group_${project.group}`),
          computed?.group === project.group ? basisOf(computed, project) : t('groupStated'),
        ),
    ],
    [
      t('policyDecider'),
      decider &&
        explained(
          decider.name[f.lang],
          `${decider.law.basis}${decider.law.isConfirmed ? '' : ` (${t('unconfirmed')})`}`,
        ),
    ],
    [
      t('decidedSources'),
      listOf(
        project.sources,
        ({ source }) => source,
        ({ source, amount }) =>
          [SOURCE_NAMES[source][f.lang], amount && t('billions', { amount: formatBillions(amount, f.lang) })]
            .filter(Boolean)
            .join(': '),
      ),
    ],
  ];
};

export function FactsCard({ project }: { project: Project }) {
  const t = useWords(words);
  const facts: Fact[] = [
    [t('code'), project.code],
    [t('status'), t(project.status)],
    [
      t('owner'),
      <Link key="owner" to="/projects" search={{ unit: project.ownerUnit.id }}>
        {project.ownerUnit.name}
      </Link>,
    ],
    [t('contributors'), project.contributors.map((unit) => unit.name).join(', ')],
    ...useLegalFacts(project),
    ...usePlainFacts(listed, project),
    [t('decision'), project.document && <DocumentLink document={project.document} />],
    [
      t('targets'),
      listOf(
        project.targets,
        ({ id }) => id,
        ({ id, name, period }) => <Link to="/targets/$id" params={{ id }}>{`${name} (${period})`}</Link>,
      ),
    ],
    [
      t('documents'),
      listOf(
        project.documents,
        ({ id }) => id,
        (document) => <DocumentLink document={document} />,
      ),
    ],
    [t('publicity'), t(project.isPublic ? 'inPublicList' : 'notPublic')],
  ];
  return (
    <section className="card pad stack tight project-facts">
      <h2>{t('facts')}</h2>
      <FactList facts={facts} />
    </section>
  );
}
