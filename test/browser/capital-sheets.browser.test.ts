// From an office's own table to a saved plan, and back out as a workbook.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { PLAN_ANNEX } from '../harness/capital-sheets.ts';
import { expectAccessible } from './accessible.ts';
import { startApp, type TestApp, WIDE } from './app.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp();
});
afterAll(() => app?.stop());

const TABLE = PLAN_ANNEX.replace('Sở Công Thương', 'Ban QLDA Nông nghiệp').replace(
  '60.000;22.000',
  '60.000;22 tỷ',
);

it('saves the clear rows of a table, then the others once their questions are answered', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
    const headline = (name: string) => page.getByRole('heading', { level: 1, name, exact: true }).waitFor();
    await page.goto('/app/investment/plans?year=2023');
    await page.getByRole('link', { name: 'Nhập từ bảng tính' }).click();
    await headline('Nhập từ bảng tính');
    await expectAccessible(page);
    await page
      .locator('input[type=file]')
      .setInputFiles({ name: 'ke-hoach.csv', mimeType: 'text/csv', buffer: Buffer.from(TABLE) });
    await headline('3 dòng sẽ ghi, còn 2 câu hỏi');
    await expectAccessible(page);
    await button(/^Cột G/).click();
    await page.getByRole('combobox', { name: 'Cột này ghi' }).click();
    await page.getByRole('option', { name: 'Để ngoài' }).click();
    await button('Đọc cột như vậy').click();
    await page.getByText('3 dự án mới, 3 dòng kế hoạch').waitFor();
    await button('Ghi 3 dòng').click();
    await headline('Đã ghi xong, còn 2 câu hỏi');
    await button('tỷ đồng').click();
    await page.getByRole('combobox', { name: 'Chọn đơn vị' }).fill('Sở Tài chính');
    await page.getByRole('option', { name: 'Sở Tài chính' }).click();
    await button('Ghi 2 dòng').click();
    await headline('Đã ghi xong');
    await page.getByRole('link', { name: 'Xem kế hoạch vốn' }).click();
    await page.getByText('Cống Châu Bình').first().waitFor();
    await button('Nhập, xuất').click();
    const download = page.waitForEvent('download');
    await page.getByRole('menuitem', { name: 'Phân bổ vốn (01.a/PB)' }).click();
    expect((await download).suggestedFilename()).toBe('phan-bo-von-2023.xlsx');
  });
});
