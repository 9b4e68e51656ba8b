import { Fragment } from 'react';
import type { RankedUnit, Ranking } from '../../../features/investment-analysis/contract.ts';
import { toBillions } from '../../../kernel/money.ts';
import { MoneyBar } from '../../components/money-bar.tsx';
import { TakeTable } from '../../components/take-table.tsx';
import { useFormat } from '../../format.ts';
import { useWords } from '../../i18n.ts';
import { words as unitWords } from '../units/words.ts';
import { useAmounts } from './use-amounts.ts';
import { words } from './words.ts';

type Props = { ranking: Ranking; month: string };

export function RankingTable({ ranking, month }: Props) {
  const t = useWords(words);
  const tu = useWords(unitWords);
  const { billions, percent } = useAmounts();
  const title = t(`base_${ranking.base}`);
  const leftOut = ranking.leftOut.map(({ name, planned }) => `${name} (${billions(planned)})`).join('; ');
  return (
    <section className="card tbl" aria-label={title}>
      <h3 className="analysis-head">{title}</h3>
      <table className="data ranking">
        <caption className="sr">{title}</caption>
        <thead>
          <tr>
            <th scope="col">{t('rank')}</th>
            <th scope="col">{t('unit')}</th>
            <th scope="col" className="num">
              {t('rate')}
            </th>
          </tr>
        </thead>
        <tbody>
          {ranking.groups.map(({ kind, rate, units }) => (
            <Fragment key={kind}>
              <tr className="group">
                <th scope="colgroup" colSpan={3}>
                  {tu(`kind_${kind}`)} ·{' '}
                  {units.length > 1 ? t('ofKind', { rate: percent(rate) }) : t('alone')}
                </th>
              </tr>
              {units.map((unit) => (
                <UnitRow key={unit.id} unit={unit} count={units.length} />
              ))}
            </Fragment>
          ))}
        </tbody>
      </table>
      <div className="analysis-foot">
        {leftOut && <p className="small muted">{t('leftOut', { units: leftOut })}</p>}
        <TakeRanking ranking={ranking} month={month} />
      </div>
    </section>
  );
}

function UnitRow({ unit, count }: { unit: RankedUnit; count: number }) {
  const t = useWords(words);
  const f = useFormat();
  const { billions, percent } = useAmounts();
  const isBelow = Number(unit.points) <= -0.05;
  return (
    <tr>
      <td className="nowrap">{unit.rank ? `${unit.rank}/${count}` : '–'}</td>
      <td>
        {unit.name}
        <div className="small muted">
          {billions(unit.paid)} / {billions(unit.planned)}{' '}
          {unit.unreported > 0 && (
            <span className="tag warn">{t('unreported', { count: unit.unreported })}</span>
          )}
        </div>
      </td>
      <td className="num">
        {isBelow && (
          <span className="small below">
            ▼ {t('points', { points: f.num(unit.points.slice(1), { decimals: 1, fixed: true }) })}
          </span>
        )}{' '}
        <b>{percent(unit.rate)}</b>
        <MoneyBar scale="100" paid={unit.rate} open={String(100 - Number(unit.rate))} />
      </td>
    </tr>
  );
}

function TakeRanking({ ranking: { base, groups, leftOut }, month }: Props) {
  const t = useWords(words);
  const tu = useWords(unitWords);
  const text = (key: 'unit' | 'unitKind' | 'rank') => ({ header: t(key), isFigure: false });
  const figure = (header: string) => ({ header, isFigure: true });
  return (
    <TakeTable
      title={`${t(`base_${base}`)}, ${t('through', { month })}`}
      notes={[t('inBillions')]}
      decimals={1}
      columns={[
        text('unit'),
        text('unitKind'),
        text('rank'),
        figure(t('planned')),
        figure(t('paid')),
        figure(`${t('rate')} (%)`),
      ]}
      rows={[
        ...groups.flatMap(({ kind, units }) =>
          units.map(({ name, rank, planned, paid, rate }) => [
            name,
            tu(`kind_${kind}`),
            rank ? `${rank}/${units.length}` : null,
            toBillions(planned),
            toBillions(paid),
            rate,
          ]),
        ),
        ...leftOut.map(({ name, planned }) => [name, null, t('notRanked'), toBillions(planned), null, null]),
      ]}
    />
  );
}
