// What each line is to pay within each month.
import { useState } from 'react';
import { contract, type EntryLine } from '../../../../features/disbursements/contract.ts';
import { formatMonth, MONTHS } from '../../../../features/disbursements/rules.ts';
import { sumAmounts } from '../../../../kernel/money.ts';
import { ApiProblem } from '../../../api-problem.ts';
import { toastUndo } from '../../../components/undo-toast.tsx';
import { useWords } from '../../../i18n.ts';
import { useMay } from '../../../session.ts';
import { useDraft } from '../../../use-draft.ts';
import { useWrite } from '../../../use-endpoint.ts';
import {
  AmountCell,
  focusFirstError,
  type GridProps,
  nameCapital,
  type Placed,
  placeBlock,
  SaveBar,
} from './grid.tsx';
import { type Notation, readAmount, showAmount } from './typed-amounts.ts';
import { words } from './words.ts';

type Cell = { lineId: string; name: string; month: number; text: string };
const keyOf = (lineId: string, month: number): string => `${lineId} ${month}`;

const useRegistrationDraft = (year: number, notation: Notation) => {
  const t = useWords(words);
  const { value: cells, change } = useDraft<Record<string, Cell>>(`disbursement-registration.${year}`, {});
  const [refusals, setRefusals] = useState<Record<string, string>>({});
  const [status, setStatus] = useState('');
  const register = useWrite(contract.registerDisbursements);
  const errorOf = (key: string): string | undefined => {
    const { fault } = readAmount(cells[key]?.text ?? '', notation);
    return fault ? t(fault) : refusals[key];
  };
  const type = (placed: readonly Placed[]) => {
    const typed = placed.map(({ line, column, text }) => ({
      lineId: line.id,
      name: line.project.name,
      month: column + 1,
      text,
    }));
    change((before) => ({
      ...before,
      ...Object.fromEntries(typed.map((cell) => [keyOf(cell.lineId, cell.month), cell])),
    }));
    setRefusals({});
    setStatus('');
  };
  const save = async () => {
    const sent = Object.values(cells).map((cell) => ({ ...cell, ...readAmount(cell.text, notation) }));
    if (sent.some(({ fault }) => fault)) {
      setStatus(t('correctFirst'));
      return focusFirstError();
    }
    try {
      await register.mutateAsync({
        amounts: sent.map(({ lineId, month, amount = null }) => ({ lineId, month, amount })),
      });
      change((before) =>
        Object.fromEntries(Object.entries(before).filter(([key, cell]) => cell !== cells[key])),
      );
      setStatus(t('registered'));
    } catch (error) {
      const errors = error instanceof ApiProblem ? error.errors : [];
      setRefusals(
        Object.fromEntries(
          errors.map(({ field }) => [Object.keys(cells)[Number(field.split('.')[1])], t('seeBelow')]),
        ),
      );
      focusFirstError();
    }
  };
  const discard = () => {
    change({});
    setRefusals({});
    register.reset();
    toastUndo(t('discarded'), async () => change(cells));
  };
  return { cells, errorOf, type, save, discard, status, error: register.error, isSaving: register.isPending };
};

export function RegistrationGrid({
  year,
  sheet,
  notation,
  onReading,
  children,
}: GridProps & { children: React.ReactNode }) {
  const t = useWords(words);
  const manages = useMay()('investment.manage');
  const draft = useRegistrationDraft(year, notation);
  const mayChange = (line: EntryLine, column: number) =>
    line.mayReport && column < MONTHS.length && (manages || column >= line.reportedMonth);
  const typed = Object.values(draft.cells);
  const hidden = typed.filter(
    ({ lineId, month }) =>
      draft.errorOf(keyOf(lineId, month)) && !sheet.lines.some(({ id }) => id === lineId),
  );
  return (
    <>
      <div className="card registration-scroll">
        <table className="amount-grid registration">
          <caption className="sr">{t('registration')}</caption>
          <thead>
            <tr>
              <th scope="col">{t('line')}</th>
              {MONTHS.map((month) => (
                <th key={month} scope="col" className="num">
                  {formatMonth(year, month)}
                </th>
              ))}
            </tr>
          </thead>
          {sheet.lines.map((line, row) => (
            <RegistrationRow
              key={line.id}
              {...{ year, line, notation, draft, mayChange }}
              onFill={(column, block) =>
                draft.type(placeBlock(block, sheet.lines.slice(row), column, mayChange))
              }
            />
          ))}
        </table>
      </div>
      {children}
      {sheet.lines.some(({ mayReport }) => mayReport) && (
        <SaveBar
          {...{ notation, onReading }}
          texts={typed.map(({ text }) => text)}
          changedLines={new Set(typed.map(({ lineId }) => lineId)).size}
          hiddenFaults={[...new Set(hidden.map(({ name }) => name))]}
          status={draft.status}
          error={draft.error}
          isSaving={draft.isSaving}
          onSave={draft.save}
          onDiscard={draft.discard}
        />
      )}
    </>
  );
}

type RowProps = Pick<GridProps, 'year' | 'notation'> & {
  line: EntryLine;
  draft: ReturnType<typeof useRegistrationDraft>;
  mayChange: (line: EntryLine, column: number) => boolean;
  onFill: (column: number, block: string[][]) => void;
};

function RegistrationRow({ year, line, notation, draft, mayChange, onFill }: RowProps) {
  const t = useWords(words);
  const capital = nameCapital(line, notation.lang);
  const cells = line.registered.map((stored, column) => {
    const key = keyOf(line.id, column + 1);
    const text = draft.cells[key]?.text;
    const amount = text === undefined ? stored : readAmount(text, notation).amount;
    return { key, column, text, amount, month: formatMonth(year, column + 1) };
  });
  const sum = sumAmounts(cells.map(({ amount }) => amount ?? '0'));
  return (
    <tbody>
      <tr>
        <th scope="row">
          {line.project.name}
          <small>{capital}</small>
          <small>
            {t('registeredOfPlan', { sum: showAmount(sum, notation), plan: showAmount(line.plan, notation) })}
          </small>
        </th>
        {cells.map(({ key, column, text, amount, month }) => (
          <td key={key} className="num" data-label={month}>
            <AmountCell
              label={`${month}: ${line.project.name}, ${capital}`}
              column={column}
              value={text ?? (amount ? showAmount(amount, notation) : '')}
              isChanged={text !== undefined}
              isReadOnly={!mayChange(line, column)}
              error={draft.errorOf(key)}
              onFill={(block) => onFill(column, block)}
            />
          </td>
        ))}
      </tr>
    </tbody>
  );
}
