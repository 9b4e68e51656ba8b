// The reader misses a target and its result; the office adds them from the words of the documents.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { confirm, expectUsable, press } from './actions.ts';
import { PHONE, startApp, type TestApp, WIDE } from './app.ts';
import { foundBody, PAPERS } from './empty-body.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp({ instead: foundBody });
});
afterAll(() => app?.stop());

const upload = async (page: Page, text: string) => {
  await page.goto('/app/readings');
  await page
    .locator('input[type=file]')
    .setInputFiles({ name: 'van-ban.txt', mimeType: 'text/plain', buffer: Buffer.from(text) });
};

const highlight = (page: Page, words: string) =>
  page.locator('.paper [data-at]', { hasText: words }).evaluate((run, wanted) => {
    const start = run.textContent.indexOf(wanted);
    getSelection()?.setBaseAndExtent(run.firstChild!, start, run.firstChild!, start + wanted.length);
  }, words);

const fillZero = async (page: Page, name: string, unit: string) => {
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel(/^Tên/).fill(name);
  await dialog.getByLabel('Giá trị').fill('0');
  await dialog.getByLabel('Đơn vị tính').fill(unit);
};

it('adds a target to a resolution, and saves it alone as adopted', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    await upload(page, `${PAPERS['nghi-quyet.txt']}- Không để xảy ra cháy rừng.`);
    await highlight(page, 'Không để xảy ra cháy rừng');
    await page.locator('.paper').dispatchEvent('mouseup');
    await press(page, 'Thêm dữ kiện từ chữ đã chọn');
    await fillZero(page, 'Số vụ cháy rừng', 'vụ');
    await confirm(page, 'Lưu');
    await press(page, /^Lưu \d+ dữ kiện/);
    await page.getByText('3 chỉ tiêu kế hoạch').waitFor();
    await press(page, 'Đã thông qua');
    await page.getByLabel('Ngày thông qua').fill('09/12/2022');
    await expectUsable(page);
    await confirm(page, 'Lưu vào hệ thống');
    await page.getByText(/đã thông qua ngày 0?9\/12\/2022/).waitFor();
  });
});

it('adds figures to a saved document by keyboard and by selection', async () => {
  await app.withPage('vanphong', PHONE, async (page) => {
    const { keyboard } = page;
    await upload(
      page,
      `${PAPERS['ca-nam.txt']}Rừng được giữ yên, không xảy ra cháy. Tỉnh không còn hộ nghèo.`,
    );
    await press(page, /^Lưu \d+ dữ kiện/);
    await confirm(page, 'Lưu vào hệ thống');
    await page.getByRole('link', { name: 'Mở văn bản' }).click();

    await page.getByRole('button', { name: 'Thêm số liệu' }).press('Enter');
    await page.locator('input:focus').waitFor();
    await keyboard.type('xay ra chay');
    await expectUsable(page);
    await keyboard.press('Tab');
    await keyboard.press('Enter');
    await page.locator('.passage:focus').waitFor();
    for (const typed of ['Số vụ cháy rừng', '0', 'vụ']) {
      await keyboard.press('Tab');
      await keyboard.press('ControlOrMeta+a');
      await keyboard.type(typed);
    }
    await expectUsable(page);
    await keyboard.press('Enter');
    await page.getByText('Đang là số của: Số vụ cháy rừng · Phan Thị Lành đã thêm').first().waitFor();
    await expect.poll(() => page.locator('.paper mark').innerText()).toBe('không xảy ra cháy');
    await page.locator('button:focus', { hasText: 'Thêm số liệu' }).waitFor();

    await highlight(page, 'không còn hộ nghèo');
    await expectUsable(page);
    await press(page, 'Thêm số liệu từ đoạn này');
    await fillZero(page, 'Số hộ nghèo', 'hộ');
    await confirm(page, 'Lưu');
    await page.locator('.paper mark', { hasText: /^không còn hộ nghèo$/ }).waitFor();
    await page.getByText('Số liệu đã lưu từ văn bản này (4)').waitFor();
  });
});

const NARRATED = `Ngày 22 tháng 12 năm 2023
BÁO CÁO
Công tác giảm nghèo và du lịch tỉnh An Bình năm 2023

Tỷ lệ hộ nghèo giảm 4,23%, từ 28,94% xuống còn 24,71%, tương ứng 5.349 hộ thoát nghèo.
Doanh thu du lịch đạt 1,250 tỷ đồng. Du lịch lỡ hẹn với mốc 2.400 lao động. Xuất khẩu lỡ hẹn với mốc 350 triệu USD.`;

it('leads from the page of the year to the numbers that were not read, before and after saving', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const dialog = page.getByRole('dialog');
    const unread = (count: number) =>
      page.getByRole('link', { name: `${count} chỗ chưa đọc được: Công tác giảm nghèo` });
    await upload(page, NARRATED);
    await page.getByRole('tab', { name: 'Mâu thuẫn 0' }).waitFor();
    await press(page, '1.250 tỷ đồng');
    await page.getByText('đã nhận').waitFor();
    await page.getByText(/^đã lưu nháp/).waitFor();

    await page.goto('/app/readings/year?year=2023');
    await unread(3).click();
    await page.getByRole('tab', { name: 'Chưa đọc 3', selected: true }).waitFor();
    await press(page, 'Thêm số liệu: 350 triệu USD');
    await confirm(page, 'Hủy');
    await press(page, 'Thêm số liệu: 5.349 hộ');
    await dialog.getByLabel(/^Tên/).fill('Số hộ thoát nghèo');
    await confirm(page, 'Lưu');
    await page.getByRole('tab', { name: 'Số liệu 4' }).waitFor();
    await page.getByRole('button', { name: 'Xem “Số hộ thoát nghèo”' }).waitFor();
    await expectUsable(page);
    await press(page, /^Lưu \d+ dữ kiện/);
    await confirm(page, 'Lưu vào hệ thống');

    await page.goto('/app/readings/year?year=2023');
    await unread(2).click();
    await page.locator('summary:focus').waitFor();
    await expectUsable(page);
    await press(page, 'Thêm: 2.400 lao động');
    await dialog.getByLabel(/^Tên/).fill('Mục tiêu về lao động du lịch');
    await confirm(page, 'Lưu');
    await page.getByText('1 chỗ chưa đọc được').waitFor();
    await page.getByText('2.400 lao động', { exact: true }).first().waitFor();
  });
});
