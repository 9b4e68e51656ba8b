// The open plan with its computed figures, shared by all parts of the page.
import { createContext, useContext } from 'react';
import type { Cell, FinancialPlan, RowCode } from '../../../features/financial-plans/contract.ts';
import { type Figures, showAmount, showPercent, showValue } from '../../../features/financial-plans/rules.ts';
import { useLang } from '../../i18n.ts';

/** A number whose origin is shown: a cell, or what is left of a row's frame after a year. */
export type Traced = Cell | { row: RowCode; leftAfter: number };

type OpenPlan = {
  plan: FinancialPlan;
  figures: Figures;
  /** The last year that counts as done. */
  afterYear: number;
  /** False also while an earlier version is shown. */
  mayEdit: boolean;
  trace: (traced: Traced) => void;
};

export const PlanContext = createContext<OpenPlan | null>(null);

export const usePlan = (): OpenPlan => {
  const open = useContext(PlanContext);
  if (!open) throw new Error('usePlan outside the page of a plan');
  return open;
};

const NONE = '–';

export const useAmounts = () => {
  const lang = useLang();
  return {
    lang,
    amount: (value: string | null, decimals = 1) =>
      value === null ? NONE : showAmount(value, lang, decimals),
    percent: (value: string | null, decimals = 1) =>
      value === null ? NONE : showPercent(value, lang, decimals),
    /** To the đồng. */
    exact: (row: RowCode, value: string | null) => (value === null ? NONE : showValue(row, value, lang, 9)),
  };
};
