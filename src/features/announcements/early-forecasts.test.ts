// A target that is still rated by an estimate from the middle of its year.
import { expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { acceptAll, adoptTargets, composeDraft } from '../../../test/harness/read-documents.ts';
import { listTodos } from './rules.ts';

const { newWorld } = await openSharedApp();

const REVENUE = 'Thu ngân sách nhà nước';
const forecast = (month: number) =>
  `Ngày 8 tháng ${month} năm 2024\nBÁO CÁO\nTình hình thu ngân sách\n\n${REVENUE} cả năm 2024 ước đạt 5.500 tỷ đồng.`;
const elevenMonths = (amount: string) =>
  `Ngày 4 tháng 12 năm 2024\nBÁO CÁO\nTình hình 11 tháng năm 2024\n\n${REVENUE} 11 tháng đạt ${amount} tỷ đồng.`;

const listReminders = async (...reports: string[]) => {
  const world = await newWorld();
  await adoptTargets(world, [`${REVENUE} 5.900 tỷ đồng`]);
  for (const report of reports) await acceptAll(world, report);
  return listTodos((await composeDraft(world)).content)
    .map(({ prompt }) => prompt)
    .filter((prompt) => prompt.includes('còn dùng số ước'));
};

it.each([
  ['no other report', []],
  ['a lower figure of eleven months', [elevenMonths('5.100')]],
])('has a reminder with %s', async (_, later) =>
  expect(await listReminders(forecast(7), ...later)).toEqual([
    `“${REVENUE}”: bảng chỉ tiêu còn dùng số ước nêu ngày 08/07/2024. Cập nhật số cuối năm`,
  ]),
);

it('names the figure of eleven months that has passed the forecast', async () =>
  expect(await listReminders(forecast(7), elevenMonths('6.020'))).toEqual([
    expect.stringContaining('08/07/2024 (5.500 tỷ đồng), trong khi 11 tháng năm 2024 đã đạt 6.020 tỷ đồng.'),
  ]));

it('has none for an estimate of December', async () => expect(await listReminders(forecast(12))).toEqual([]));
