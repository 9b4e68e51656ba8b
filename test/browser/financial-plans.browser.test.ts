// A financial plan from the ministry's form to the filed report, and its figures as a member follows them.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { FORM_02 } from '../harness/financial-plan.ts';
import { expectAccessible } from './accessible.ts';
import { PHONE, startApp, type TestApp, WIDE } from './app.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp();
});
afterAll(() => app?.stop());

const PAGE = '/app/investment/financial-plan';
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const cell = (page: Page, name: string) => page.getByRole('textbox', { name, exact: true });
const save = async (page: Page, reason: string) => {
  await page.getByRole('textbox', { name: 'Lý do' }).fill(reason);
  await button(page, /^Lưu \d+ ô$/).click();
};

describe('a financial plan', () => {
  it('is read from a form, completed by pasting, and reported on', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto(PAGE);
      await button(page, /^Kế hoạch khác/).click();
      await page.getByRole('menuitem', { name: 'Lập kế hoạch mới' }).click();
      await page.getByRole('textbox', { name: 'Năm đầu' }).fill('2031');
      await button(page, 'Lập dự thảo').click();
      await page.getByRole('heading', { name: 'Kế hoạch tài chính 5 năm 2031–2035' }).waitFor();
      await button(page, 'Đọc biểu mẫu').click();
      const buffer = Buffer.from(FORM_02.replaceAll('2021-2025', '2031-2035'));
      await page
        .locator('input[type=file]')
        .setInputFiles({ name: 'bieu-02.csv', mimeType: 'text/csv', buffer });
      await page.getByLabel('Đưa phần còn thiếu vào “Chi khác, chưa chi tiết”').check();
      await page.getByText('“Bội chi (+), bội thu (−)” trong tệp khác').waitFor({ state: 'detached' });
      await expectAccessible(page);
      await save(page, 'Biểu 02 của Sở Tài chính');
      await page.getByRole('heading', { name: /Để đạt khung 29.500 tỷ đồng, từ năm 2031/ }).waitFor();

      await button(page, 'Bảng số liệu').click();
      await button(page, 'Nhập số liệu').click();
      await cell(page, 'Thu nội địa, Kế hoạch 2031').evaluate((input) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData('text/plain', '4.890\t5.170\t5.710\t6.310\t7.000\r\n');
        input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
      });
      await button(page, '4890').click();
      await cell(page, 'Thu nội địa, Kế hoạch 2034').focus();
      await page.keyboard.press('ArrowRight');
      await page.keyboard.type('6971');
      expect(await cell(page, 'Thu ngân sách nhà nước trên địa bàn, Kế hoạch 2035').inputValue()).toBe(
        '6.971',
      );
      await save(page, 'Chia theo năm');
      await button(page, /^Trình tự, kiểm tra \d/).click();
      await page.getByText('nhưng kế hoạch 5 năm cộng lại là 29.051 tỷ đồng').waitFor();

      await button(page, 'Soạn báo cáo').click();
      await button(page, 'Vào sổ văn bản').click();
      await page.getByText('bao-cao-ke-hoach-tai-chinh-5-nam-2031-2035-ban-2.docx').first().waitFor();
    });
  });

  it('shows a scenario and the origin of a total on a phone', async () => {
    await app.withPage('taichinh', PHONE, async (page) => {
      // The whole page fits, so that no control is half covered by the fixed bars when axe measures it.
      await page.setViewportSize({ width: PHONE, height: 7000 });
      await page.goto(PAGE);
      await page.getByText('tăng 10,5% mỗi năm').waitFor();
      await page.getByText('Thử một kịch bản khác').click();
      await page.getByRole('textbox', { name: 'Tăng mỗi năm' }).fill('0');
      await page
        .getByRole('row', { name: /Kịch bản đang thử/ })
        .getByText('thiếu 3.540')
        .waitFor();
      await expectAccessible(page);
      await button(page, '4.960').first().click();
      await page.getByRole('dialog').getByRole('button', { name: '4.890' }).click();
      await page.getByRole('dialog').getByText('Ước thực hiện năm 2021 và dự toán năm 2022').waitFor();
    });
  });
});
