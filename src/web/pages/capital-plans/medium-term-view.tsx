import { contract, type MediumTermAmounts, type PlanHead } from '../../../features/capital-plans/contract.ts';
import { decimal, toDecimalString } from '../../../kernel/decimal.ts';
import type { ResponseOf } from '../../../kernel/endpoint.ts';
import { sumAmounts } from '../../../kernel/money.ts';
import { DataTable } from '../../components/data-table.tsx';
import { MoneyBar } from '../../components/money-bar.tsx';
import { Await, Empty } from '../../components/states.tsx';
import { useRead } from '../../use-endpoint.ts';
import { LineFilters, useLineFilter } from './line-filters.tsx';
import { Pager } from './pager.tsx';
import { ProjectLink } from './project-link.tsx';
import { usePlanWords } from './use-plan-words.ts';

type Page = ResponseOf<typeof contract.listMediumTermProjects>;
/** Without a project: the sum of all matching ones. */
type Row = MediumTermAmounts & Partial<Page['projects'][number]>;

export function MediumTermView({ plan }: { plan: PlanHead }) {
  const { t } = usePlanWords();
  const filter = useLineFilter(plan.id);
  const query = useRead(contract.listMediumTermProjects, filter.input, { keep: true });
  const empty = filter.isFiltered ? (
    <Empty title={t('nothing')}>{t('nothingWhy')}</Empty>
  ) : (
    <Empty title={t('noLines')} />
  );
  return (
    <>
      <LineFilters filter={filter} hasKinds={false} />
      <Await query={query} isEmpty={({ count }) => count === 0} empty={empty}>
        {(page) => (
          <>
            <div className="small muted">{t('mediumWhy')}</div>
            <ProjectsTable page={page} />
            <Pager {...filter.pager} count={page.count} />
          </>
        )}
      </Await>
    </>
  );
}

function ProjectsTable({ page: { projects, sum, count } }: { page: Page }) {
  const { t, money, cell } = usePlanWords();
  const name = ({ project, ownerUnit }: Row) =>
    project ? (
      <>
        <ProjectLink {...project} />
        <div className="unit">
          {project.code} · {ownerUnit?.name}
        </div>
      </>
    ) : (
      t('sumOf', { count })
    );
  const ofYear = ({ allotted, paid }: Row['years'][number] = { year: 0, allotted: '0', paid: '0' }) =>
    (cell(allotted) || cell(paid)) && (
      <div>
        {money(allotted)}
        <div className="unit">
          <span className="sr">{t('paid')} </span>
          {cell(paid) ?? '–'}
        </div>
      </div>
    );
  const left = ({ left, cancelled }: Row) => (
    <div>
      {left.startsWith('-') ? (
        <span className="tag bad">{t('above', { amount: money(left.slice(1)) })}</span>
      ) : (
        <b>{money(left)}</b>
      )}
      {cell(cancelled) && <div className="unit">{t('cancelledPart', { amount: money(cancelled) })}</div>}
    </div>
  );
  return (
    <DataTable<Row>
      caption={t('view_projects')}
      className="capital-lines capital-summed"
      rows={[sum, ...projects]}
      rowKey={(row) => row.project?.id ?? ''}
      columns={[
        { key: 'project', head: t('project'), lead: true, cell: name },
        { key: 'total', head: t('mediumTotal'), numeric: true, cell: (row) => <TotalCell row={row} /> },
        ...sum.years.map(({ year }, at) => ({
          key: String(year),
          head: String(year),
          numeric: true,
          cell: (row: Row) => ofYear(row.years[at]),
        })),
        { key: 'left', head: t('left'), numeric: true, cell: left },
      ]}
    />
  );
}

function TotalCell({ row }: { row: Row }) {
  const { t, money } = usePlanWords();
  if (row.isListed === false) return <span className="tag warn">{t('unlisted')}</span>;
  const paid = sumAmounts(row.years.map((year) => year.paid));
  const planned = toDecimalString(decimal(row.total).minus(row.left).minus(paid));
  return (
    <div>
      <b>{money(row.total)}</b>
      <MoneyBar scale={row.total} paid={paid} planned={planned} open={row.left} />
    </div>
  );
}
