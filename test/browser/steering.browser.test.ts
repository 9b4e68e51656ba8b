// From an obstacle to the meeting of the steering group, its conclusion, and the report.
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { contract as plans } from '../../src/features/capital-plans/contract.ts';
import { contract as disbursements } from '../../src/features/disbursements/contract.ts';
import { contract as people } from '../../src/features/people/contract.ts';
import { contract as projects } from '../../src/features/projects/contract.ts';
import { expectAccessible } from './accessible.ts';
import { call, confirm, expectUsable, press } from './actions.ts';
import { startApp, type TestApp, WIDE } from './app.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp();
});
afterAll(() => app?.stop());

const select = async (within: Locator, field: string, name: string) => {
  await within.getByRole('combobox', { name: field }).fill(name);
  await within.page().getByRole('option', { name }).click();
};

const addSlowProject = async (page: Page): Promise<string> => {
  const ownerUnitId = (await call(page, people.listUnits, {})).find(({ code }) => code === 'STC')!.id;
  const fields = { code: 'DA-2023', name: 'Cống Bến Rớ', kind: 'public_investment' as const, ownerUnitId };
  const { id: projectId } = await call(page, projects.createProject, fields);
  const { id } = await call(page, plans.createCapitalPlan, { kind: 'yearly', firstYear: 2023 });
  const lines = [{ projectId, source: 'lottery' as const, assigned: '40000', added: '10000' }];
  await call(page, plans.saveCapitalLines, { id, reason: 'Giao đầu năm', lines });
  const sheet = await call(page, disbursements.listDisbursementLines, { year: 2023 });
  await call(page, disbursements.reportDisbursements, {
    figures: [{ lineId: sheet.lines[0]!.id, month: 11, paid: '10000' }],
  });
  return projectId;
};

describe('the steering group', () => {
  it('assigns an obstacle and a conclusion in its meeting, and the office files the report', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      const dialog = page.getByRole('dialog');
      await page.goto(`/app/projects/${await addSlowProject(page)}`);
      await press(page, 'Nêu vướng mắc');
      await dialog.getByLabel('Nội dung vướng mắc').fill('Còn 5 hộ chưa di dời');
      await dialog.getByLabel('Giao ngay').uncheck();
      await confirm(page, 'Lưu');

      await page.goto('/app/investment/steering?year=2023');
      await press(page, 'Lên lịch họp');
      await dialog.getByLabel('Giờ họp').fill('8h30');
      await expectAccessible(page);
      await confirm(page, 'Lên lịch họp');
      await page.getByRole('heading', { name: '1/1 dự án giải ngân chậm' }).waitFor();
      await press(page, /^Giao tháo gỡ ?: Còn 5 hộ/);
      await select(dialog, 'Đơn vị tháo gỡ', 'Huyện Ba Tri');
      await dialog.getByLabel('Thời hạn').fill('15/12/2098');
      await confirm(page, 'Giao tháo gỡ');
      await page.getByRole('row', { name: /Cống Bến Rớ.*trước 15\/12\/2098/ }).waitFor();

      const conclusions = page.getByRole('region', { name: 'Kết luận của cuộc họp' });
      await conclusions.getByLabel('Nội dung kết luận').fill('Rà soát khả năng giải ngân');
      await select(conclusions, 'Đơn vị chủ trì', 'Sở Tài chính');
      await conclusions.getByLabel('Thời hạn').fill('20/12/2098');
      await press(page, 'Ghi kết luận');
      await conclusions.getByRole('link', { name: 'Sở Tài chính · trước 20/12/2098' }).waitFor();
      // The top bar would cover a button of the scrolled page.
      await page.evaluate(() => window.scrollTo(0, 0));
      await expectUsable(page);
      await press(page, 'Kết thúc họp');
      await page.getByText(/số liệu chốt ngày/).waitFor();

      await page.goto('/app/investment?year=2023');
      await press(page, 'Soạn báo cáo');
      await dialog.getByText('bằng 25% kế hoạch Thủ tướng Chính phủ giao (40 tỷ đồng) và 20%').waitFor();
      const download = page.waitForEvent('download');
      await press(dialog, 'Tải Word');
      expect((await download).suggestedFilename()).toBe('bao-cao-giai-ngan-2023-11.docx');
      await dialog.getByText('Vào sổ văn bản và đưa vào hội nghị').click();
      await expectAccessible(page);
      await press(dialog, 'Vào sổ văn bản');
      await dialog.getByRole('link', { name: 'Mở văn bản' }).click();
      await page.getByText('bao-cao-giai-ngan-2023-11.xlsx').first().waitFor();
    });
  });
});
