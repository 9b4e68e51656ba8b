import { getPeriod, samePeriodBefore } from '../../../kernel/period.ts';
import { asTypedFigure } from '../../../kernel/typed-figures.ts';
import type { Context } from '../../../store/context.ts';
import { chooseYearResults, listFigures } from '../../document-figures/index.ts';
import { listUnitSums, selectValues, type Value } from '../../indicators/index.ts';
import type { Finding, ScorecardRow } from '../contract.ts';
import {
  declaredDiffers,
  growthDiffers,
  impliedPlanDiffers,
  statedChangeDiffers,
  twoValues,
  typedKept,
  typedReplaced,
  unitsExceedWhole,
} from '../rules.ts';
import { dropSettled } from './drop-settled.ts';
import type { Figures } from './load-rows.ts';

type Subject = ScorecardRow['parts'][number];

/** Compares a level with its growth rate, where either is a target and both have a figure. */
const growthFindings = (subjects: readonly Subject[], figures: Figures): Finding[] => {
  const seen = new Set<string>();
  return subjects.flatMap((subject) => {
    const id = subject.indicator?.id;
    return [...figures.indicators.values()].flatMap((rateIndicator) => {
      const levelId = rateIndicator.growthOf?.id;
      if (!levelId || (rateIndicator.id !== id && levelId !== id)) return [];
      const key = `${rateIndicator.id} ${subject.unit.id} ${subject.period}`;
      const rate = figures.best(rateIndicator.id, subject.unit.id, subject.period);
      const level = figures.best(levelId, subject.unit.id, subject.period);
      if (!rate || !level || seen.has(key)) return [];
      seen.add(key);
      const before = samePeriodBefore(getPeriod(subject.period)).code;
      const finding = growthDiffers({
        name: { vi: rateIndicator.nameVi, en: rateIndicator.nameEn ?? rateIndicator.nameVi },
        targetId: subject.targetId,
        indicatorId: rateIndicator.id,
        rate,
        level,
        previousLevel: figures.best(levelId, subject.unit.id, before),
      });
      return finding ? [finding] : [];
    });
  });
};

/** Compares each typed result with the one that documents alone would give. */
const typedFindings = async (
  { db }: Pick<Context, 'db'>,
  subjects: readonly Subject[],
): Promise<Finding[]> => {
  const typed = subjects.filter(({ result }) => result && asTypedFigure(result, null));
  if (typed.length === 0) return [];
  const subjectIds = typed.flatMap(({ indicator }) => indicator?.id ?? []);
  const figures = await listFigures(db, { sees: 'unrestricted' }, { subjectIds });
  return typed.flatMap((row) => {
    const own = figures.filter(
      (one) => one.subjectId === row.indicator?.id && one.orgUnit?.id === row.unit.id,
    );
    const [stated] = chooseYearResults(own, row.period, () => row.targetId);
    return typedKept(row, stated) ?? [];
  });
};

/** All contradictions between these rows. */
export const findContradictions = async (
  { db }: Pick<Context, 'db'>,
  rows: readonly ScorecardRow[],
  figures: Figures,
): Promise<Finding[]> => {
  const subjects = rows
    .flatMap((row): Subject[] => [row, ...row.parts])
    .flatMap((row) => (row.indicator ? [{ ...row, indicator: row.indicator }] : []));
  const cells = {
    indicatorIds: [...new Set(subjects.map((row) => row.indicator.id))],
    unitIds: [...new Set(subjects.map((row) => row.unit.id))],
    periods: [...new Set(subjects.map((row) => row.period))],
  };
  const versions = subjects.length ? await selectValues(db, { ...cells, allVersions: true }) : [];
  const sums = await listUnitSums(db, cells);
  const unsettled = await dropSettled({ db }, versions);
  const own = (row: (typeof subjects)[number], values: readonly Value[]): Value[] =>
    values.filter(
      (value) =>
        value.indicatorId === row.indicator.id &&
        value.unit.id === row.unit.id &&
        value.period === row.period,
    );
  const perRow = subjects.flatMap((row) => {
    const figure = figures.best(row.indicator.id, row.unit.id, row.period);
    const two = typedReplaced(row, own(row, versions)) ?? twoValues(row, own(row, unsettled));
    if (!figure) return two ? [two] : [];
    const stated = statedChangeDiffers(row, figure);
    const sum = sums.find(
      (one) =>
        one.indicatorId === row.indicator.id && one.unitId === row.unit.id && one.period === row.period,
    );
    return [two, stated, sum ? unitsExceedWhole(row, figure, sum) : null]
      .filter((one) => one !== null)
      .concat(impliedPlanDiffers(row, figure));
  });
  const typed = await typedFindings({ db }, subjects);
  return [...growthFindings(subjects, figures), ...typed, ...perRow, ...declaredDiffers(rows)];
};
