// Importing any spreadsheet: mapping a column, checking, saving the valid figures, reusing the mapping.
import { writeXlsx } from 'hucre/xlsx';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectAccessible } from './accessible.ts';
import { PHONE, startApp, type TestApp, WIDE } from './app.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp();
});
afterAll(async () => {
  await app?.stop();
});

const drop = async (page: Page, code: string) => {
  // Wait for the import page, because the previous page also has a file input.
  await page.getByRole('heading', { level: 1, name: 'Nhập bảng tính khác' }).waitFor();
  await page.locator('input[type=file]').setInputFiles({
    name: 'bang.csv',
    mimeType: 'text/csv',
    buffer: Buffer.from(`Cột gì đó;Cột khác;Năm 2022\n${code};a;61\n${code}X;b;62\n${code}Y;c;63\n`),
  });
  await columnA(page).waitFor();
};
const columnA = (page: Page) => page.getByRole('combobox', { name: 'Cột A là' });

describe('a spreadsheet of another shape', () => {
  it('shows what will be saved, asks what it does not know, and reuses the answers', async () => {
    await app.withPage('vanphong', WIDE, async (page, context) => {
      const { indicators } = await (await context.request.get('/api/indicators')).json();
      const yearly = (
        indicators as { code: string; frequency: string; formula: string | null; feed?: string }[]
      ).filter((one) => one.frequency === 'year' && one.formula === null && !one.feed);
      const [first, second] = yearly;
      await page.goto('/app/entry?period=2022&year=2021');
      await page.getByRole('link', { name: 'Bảng tính khác: ghép cột' }).click();
      await drop(page, first!.code);
      await page.getByText('Cách đọc tệp').click();
      await expect
        .poll(() => page.getByRole('combobox', { name: 'Dấu ngăn cột' }).inputValue())
        .toBe('dấu chấm phẩy ;');
      await columnA(page).click();
      await page.getByRole('option', { name: 'chỉ tiêu (mã hoặc tên)' }).click();
      await page.getByRole('heading', { level: 1, name: '1 số sẽ ghi, còn 2 câu hỏi' }).waitFor();
      const question = page.getByRole('listitem').filter({ hasText: `“${first!.code}X” là chỉ tiêu nào?` });
      await question.getByText('1 số chờ câu trả lời này').waitFor();
      await expectAccessible(page);
      await page.getByRole('button', { name: 'Ghi 1 số' }).click();
      await page.getByText('Đã ghi 1 số').waitFor();
      await question.getByRole('combobox', { name: 'Chọn chỉ tiêu' }).fill(second!.code);
      await page.getByRole('option', { name: second!.code }).first().click();
      await page.getByRole('heading', { level: 1, name: '1 số sẽ ghi, còn 1 câu hỏi' }).waitFor();
      await page.getByRole('button', { name: 'Ghi 1 số' }).click();
      await page.getByText('Đã ghi 1 số').waitFor();
      await page.getByRole('heading', { level: 1, name: '0 số sẽ ghi, còn 1 câu hỏi' }).waitFor();
      await expectAccessible(page);
      await page.goto('/app/entry/import?period=2022');
      await drop(page, first!.code);
      await page.getByText('Đã ghép như lần trước').waitFor();
      expect(await columnA(page).inputValue()).toContain('chỉ tiêu');
      await page.getByText('2 số không đổi').waitFor();
    });
  });

  it('opens on the first sheet with figures', async () => {
    const sheets = [
      { name: 'Bìa', rows: [['Phụ lục số liệu']] },
      {
        name: 'Biểu 1',
        rows: [
          ['Chỉ tiêu', 'Năm 2020'],
          ['Tỷ lệ hộ nghèo', 3.71],
        ],
      },
    ];
    const buffer = Buffer.from(await writeXlsx({ sheets }));
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto('/app/entry/import?period=2020');
      await page
        .locator('input[type=file]')
        .setInputFiles({ name: 'phu-luc.xlsx', mimeType: 'application/octet-stream', buffer });
      await page.getByRole('cell', { name: '3,71' }).waitFor();
    });
  });

  it('opens the import page when uploaded as a form', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto('/app/entry?period=2021');
      await page.locator('input[type=file]').setInputFiles({
        name: 'phu-luc.csv',
        mimeType: 'text/csv',
        buffer: Buffer.from('Chỉ tiêu;Thực hiện 9 tháng năm 2021;Ước cả năm 2021\nTỷ lệ hộ nghèo;5;5,5%\n'),
      });
      expect(await page.getByRole('combobox', { name: 'Cột C là' }).inputValue()).toBe('năm 2021');
    });
  });

  it('is accessible on a phone, and shows why a file cannot be read', async () => {
    await app.withPage('vanphong', PHONE, async (page) => {
      await page.goto('/app/entry/import?period=2022');
      await page.locator('input[type=file]').setInputFiles({
        name: 'cu.xls',
        mimeType: 'application/vnd.ms-excel',
        buffer: Buffer.from([0xd0, 0xcf, 0x11, 0xe0]),
      });
      await page.getByText('mở bằng Excel rồi lưu lại thành .xlsx').waitFor();
      await expectAccessible(page);
    });
  });
});
