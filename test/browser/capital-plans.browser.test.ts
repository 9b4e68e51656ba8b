// A yearly capital plan from its creation to the carry-over of what was not paid.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectAccessible, expectAccessibleAtBothSizes } from './accessible.ts';
import { PHONE, startApp, type TestApp, WIDE } from './app.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp();
});
afterAll(() => app?.stop());

const ADDRESS = '/app/investment/plans?year=2023';
const BRIDGE = 'Cầu Rạch Miễu 2';

const dialog = (page: Page) => page.getByRole('dialog');
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const fill = (page: Page, name: string, text: string) =>
  dialog(page).getByRole('textbox', { name }).fill(text);
const choose = async (page: Page, name: string, text: string) => {
  await dialog(page).getByRole('combobox', { name }).fill(text);
  await page.getByRole('option', { name: text }).first().click();
};
const submit = async (page: Page, name = 'Lưu') => {
  await dialog(page).getByRole('button', { name, exact: true }).click();
  await dialog(page).waitFor({ state: 'detached' });
};
const view = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Các phần của kế hoạch' }).getByRole('link', { name }).click();
const decide = async (page: Page, day: string) => {
  await fill(page, 'Số, ký hiệu', '15/QĐ');
  await fill(page, 'Ngày ban hành', day);
};

describe('a capital plan', () => {
  it('is created, divided and edited, with its findings shown before saving', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto(ADDRESS);
      await press(page, 'Lập kế hoạch');
      await submit(page, 'Lập kế hoạch');
      await press(page, 'Ghi tổng vốn');
      await fill(page, 'Xổ số kiến thiết: Thủ tướng giao', '100');
      await fill(page, 'Lý do', 'Theo nghị quyết');
      await submit(page);
      await press(page, 'Thêm dòng');
      await choose(page, 'Dự án', BRIDGE);
      await choose(page, 'Nguồn vốn', 'Xổ số kiến thiết');
      await fill(page, 'Thủ tướng giao', '120,5');
      await submit(page, 'Thêm dòng');
      await press(page, 'Xem lại và lưu');
      await dialog(page).getByText('vượt 20,5 tỷ đồng').waitFor();
      await fill(page, 'Lý do', 'Phân bổ lần đầu');
      await expectAccessible(page);
      await submit(page, 'Lưu thành phiên bản mới');

      await press(page, 'Sửa số vốn');
      const cell = page.getByRole('textbox', { name: `Điều chỉnh ±: ${BRIDGE}` });
      await cell.fill('1.750');
      await page.getByText('Ghi 1750 hoặc 1,75').waitFor();
      await cell.fill('-20,5');
      await page.reload();
      expect(await cell.inputValue()).toBe('-20,5');
      await expectAccessibleAtBothSizes(page);
      await press(page, 'Xem lại và lưu');
      await fill(page, 'Lý do', 'Giảm cho khớp tổng');
      await submit(page, 'Lưu thành phiên bản mới');
      await page.getByText('Đã bố trí đủ 100,0 tỷ đồng').waitFor();
      await view(page, 'Phiên bản');
      await press(page, 'Phiên bản 4');
      await dialog(page).getByText('120,5 → 100').waitFor();
    });
  });

  it('gets its steps, a transfer and a carry-over', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto(`${ADDRESS}&view=transfers`);
      await press(page, 'Ghi nhận: Cấp ủy cho ý kiến');
      await decide(page, '01/12/2022');
      await submit(page);
      await press(page, 'Đề nghị điều chuyển');
      await choose(page, 'Từ dự án', BRIDGE);
      await choose(page, 'Sang dự án', 'CTTD-02');
      await fill(page, 'Số tiền', '101');
      await fill(page, 'Lý do', 'Chậm mặt bằng');
      await dialog(page).getByRole('button', { name: 'Đề nghị điều chuyển' }).click();
      await dialog(page).getByText('chỉ còn 100 tỷ đồng').waitFor();
      await fill(page, 'Số tiền', '30');
      await submit(page, 'Đề nghị điều chuyển');
      await press(page, 'Ghi nhận quyết định');
      await decide(page, '15/11/2023');
      await submit(page);
      await page.getByRole('heading', { name: 'Điều chuyển 30 tỷ đồng đã quyết định' }).waitFor();

      await view(page, 'Kéo dài, hủy vốn');
      await page.getByRole('checkbox', { name: `Chọn ${BRIDGE}` }).check();
      await press(page, 'Ghi nhận kéo dài, hủy vốn');
      await dialog(page).getByRole('combobox', { name: 'Trường hợp' }).click();
      await page.getByRole('option', { name: 'Bồi thường' }).click();
      await decide(page, '20/03/2024');
      await fill(page, 'Lý do', 'Chưa chi trả xong bồi thường');
      await expectAccessible(page);
      await submit(page);
      await page.getByText('kéo dài 70,0, hủy 0,0, chưa xử lý 30,0').waitFor();
    });
  });

  it('is read by a leader on a phone, in the medium-term plan and on the page of the project', async () => {
    await app.withPage('lanhdao', PHONE, async (page) => {
      await page.goto(`${ADDRESS}&plan=medium_term&q=CTTD-01`);
      await page.getByText('Cộng 1 dự án').waitFor();
      expect(await page.getByRole('button', { name: 'Ghi tổng vốn' }).count()).toBe(0);
      await expectAccessible(page);
      await page.getByRole('link', { name: BRIDGE }).click();
      await page.getByRole('row', { name: /^Kéo dài sang năm sau.*70,0/ }).waitFor();
    });
  });
});
