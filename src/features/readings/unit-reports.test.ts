import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { acceptReading, adoptTargets, must } from '../../../test/harness/read-documents.ts';
import { named, open, startReading } from '../../../test/harness/reading.ts';
import { contract as assessments } from '../assessments/contract.ts';
import { contract as documentFigures } from '../document-figures/contract.ts';
import { contract as indicators } from '../indicators/contract.ts';
import { GOOD_SUGGESTION } from './rules.ts';

const { newWorld } = await openSharedApp();

const saveReportOf = async (place: string) => {
  const world = await newWorld();
  await adoptTargets(world, ['Sản lượng muối đạt 90.000 tấn', 'Tổng đàn bò đạt 240.000 con']);
  const id = await startReading(
    world,
    `ỦY BAN NHÂN DÂN ${place.toUpperCase()}\nBÁO CÁO\nKết quả năm 2024 của ${place}\nSản lượng muối đạt 1.300 tấn. Tổng đàn bò có 5.100 con.`,
  );
  const { facts, suggestions } = await open(world, id);
  const { documentId } = await acceptReading(world, id, false, 2024);
  const { figures } = must(await world.call('nga', documentFigures.listDocumentFigures, { documentId }));
  const { rows } = must(await world.call('nga', assessments.getOverview, { year: 2024 }));
  return { world, figures, rows, score: suggestions[named(facts, 'muối').id]?.[0]?.score };
};

it('stores the amounts of a unit for that unit, however far below the plan of the body', async () => {
  const { world, figures, rows, score } = await saveReportOf('xã Bảo Thạnh');
  expect(score).toBeGreaterThanOrEqual(GOOD_SUGGESTION);
  expect(figures.map(({ subjectId }) => subjectId)).toEqual(rows.map(({ indicator }) => indicator?.id));
  const { values } = must(await world.call('nga', indicators.listValues, {}));
  expect(values.map(({ unit, value }) => `${unit.code} ${value}`).sort()).toEqual(['BTX 1300', 'BTX 5100']);
  expect(rows.map(({ result }) => result)).toEqual([null, null]);
});

it.each(['tỉnh Bến Tre', 'xã An Phú'])('does not link such amounts in a report of %s', async (place) => {
  const { figures, score } = await saveReportOf(place);
  expect(score).toBeLessThan(GOOD_SUGGESTION);
  expect(figures.map(({ indicator }) => indicator)).toEqual([null, null]);
});
