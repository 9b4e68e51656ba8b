// Converts the rows of the workbook's other sheets to the parts of a project. A project without rows in a sheet keeps
// those parts.
import type { HeadedRow } from '../../../formats/read/index.ts';
import { SOURCE_NAMES } from '../../../kernel/capital-sources.ts';
import { readChoice, readDay, readNumber } from '../../../kernel/field-cells.ts';
import { fold } from '../../../kernel/folding.ts';
import { Problem } from '../../../kernel/problem.ts';
import type { ProjectFields } from '../contract.ts';
import { DECISION_NAMES, PART_SHEETS } from '../rules.ts';

export type PartName = keyof typeof PART_SHEETS;
export type PartRows = {
  [Name in PartName]: HeadedRow<(typeof PART_SHEETS)[Name]['columns'][number]['key']>[];
};

const readAmount = (typed: string | null, isNumber: boolean): string | null =>
  typed ? (isNumber ? typed : readNumber('amount', typed, 3)) : null;

/** Errors are listed under the project's row, so their text names the sheet and row of the cell. */
const readRows = <Row extends { row: number }, Part>(
  name: PartName,
  rows: readonly Row[],
  read: (row: Row) => Part,
) => {
  if (!rows.length) return undefined;
  return rows.map((row) => {
    try {
      return read(row);
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      const sheet = PART_SHEETS[name].name;
      const message = {
        vi: `trang “${sheet}”, dòng ${row.row}: ${error.detail.vi}`,
        en: `sheet “${sheet}”, row ${row.row}: ${error.detail.en}`,
      };
      throw new Problem(
        error.code,
        error.reason,
        message,
        error.fields.map((field) => ({ ...field, message })),
      );
    }
  });
};

export const partsFrom = (rows: PartRows, before: ProjectFields | undefined) => ({
  milestones: readRows('milestones', rows.milestones, ({ values }) => ({
    id: before?.milestones.find(({ name }) => fold(name) === fold(values.name ?? ''))?.id ?? null,
    name: values.name ?? '',
    plannedOn: readDay('plannedOn', values.plannedOn ?? '') ?? '',
    forecastOn: values.forecastOn === null ? undefined : readDay('forecastOn', values.forecastOn),
    actualOn: readDay('actualOn', values.actualOn ?? ''),
    note: values.note,
  })),
  sources: readRows('sources', rows.sources, ({ values, numeric }) => ({
    source: readChoice('source', SOURCE_NAMES, values.source ?? ''),
    amount: readAmount(values.amount, numeric.has('amount')),
  })),
  decisions: decisionsFrom(rows.decisions, before?.decisions ?? []),
});

/** A stored decision of the same kind and day keeps its link to the register. */
const decisionsFrom = (rows: PartRows['decisions'], stored: NonNullable<ProjectFields['decisions']>) => {
  const unmatched = [...stored];
  return readRows('decisions', rows, ({ values, numeric }) => {
    const kind = readChoice('kind', DECISION_NAMES, values.kind ?? '');
    const decidedOn = readDay('decidedOn', values.decidedOn ?? '') ?? '';
    const at = unmatched.findIndex((one) => one.kind === kind && one.decidedOn === decidedOn);
    const [known] = at < 0 ? [] : unmatched.splice(at, 1);
    return {
      ...known,
      kind,
      decidedOn,
      decider: values.decider ?? known?.decider,
      symbol: values.symbol ?? known?.symbol,
      amount: values.amount === null ? known?.amount : readAmount(values.amount, numeric.has('amount')),
      note: values.note ?? known?.note,
    };
  });
};
