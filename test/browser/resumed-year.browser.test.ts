// An officer who leaves the documents of a year half done, and comes back to them and to their draft.
import { readFile } from 'node:fs/promises';
import { strFromU8, unzipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { contract as conferences } from '../../src/features/conferences/contract.ts';
import { call, confirm, expectUsable, press } from './actions.ts';
import { startApp, type TestApp, WIDE } from './app.ts';
import { foundBody, PAPERS } from './empty-body.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp({ instead: foundBody });
});
afterAll(() => app?.stop());

const upload = async (page: Page, year: string, moreTargets = '') => {
  await page.goto('/app/readings');
  await page.locator('input[type=file]').setInputFiles(
    [PAPERS['nghi-quyet.txt'] + moreTargets, PAPERS['ca-nam.txt']].map((text, at) => ({
      name: `nam-${year}-${at}.txt`,
      mimeType: 'text/plain',
      buffer: Buffer.from(text.replaceAll('2023', year)),
    })),
  );
};

it('adopts the resolution with its last target, and leads back to the edited draft', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    await upload(page, '2023', '- Kim ngạch xuất khẩu: 980 triệu USD.\n');
    await press(page, 'Đã thông qua');
    await page.getByLabel('Ngày thông qua').fill('09/12/2022');
    await press(page, /^Lưu 1 chỉ tiêu/);
    await page.getByText(/^Đã lưu 1 chỉ tiêu/).waitFor();
    await page.reload();
    await press(page, /980 triệu USD/);
    await press(page, /^Lưu 1 chỉ tiêu/);
    await press(page, 'Soạn thông báo');

    const text = page.getByRole('textbox', { name: 'Nội dung thông báo' });
    await text.getByText(/^Chỉ tiêu chưa đạt/).click();
    await page.keyboard.insertText('Một năm vượt khó.');
    const download = page.waitForEvent('download');
    await page.getByRole('link', { name: 'Xuất .docx' }).click();
    const parts = unzipSync(await readFile(await (await download).path()));
    expect(strFromU8(parts['word/document.xml']!)).toContain('Một năm vượt khó.');

    await page.goto('/app/readings');
    await page.getByRole('link', { name: 'Xem các văn bản của cả năm' }).click();
    await press(page, 'Soạn thông báo');
    const dialog = page.getByRole('dialog', { name: 'Đã có thông báo cho năm 2023' });
    await dialog.waitFor();
    await expectUsable(page);
    await dialog.getByRole('link', { name: 'Mở bản gần nhất' }).click();
    expect(await text.innerText()).toContain('Một năm vượt khó.');

    await page.goBack();
    await press(page, 'Soạn thông báo');
    await confirm(page, 'Soạn bản mới');
    expect(await text.innerText()).not.toContain('vượt khó');
    await press(page, 'Xóa bản nháp');
    await confirm(page, 'Xóa bản nháp');
    await expect.poll(() => page.locator('tbody tr').count(), { timeout: 30_000 }).toBe(1);
  });
});

it('leads from a year whose resolution was saved as a draft to its adoption', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    await upload(page, '2019');
    await press(page, /^Lưu 2 chỉ tiêu/);
    await page.getByRole('link', { name: 'Xem và thông qua' }).click();
    await press(page, 'Thông qua');
    await page.getByLabel('Ngày thông qua').fill('07/12/2018');
    await confirm(page, 'Thông qua');
    await page.getByText('thông qua 07/12/2018').waitFor();
  });
});

it('plans a conference for the shown year, and warns before opening one without figures', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    await page.goto('/app/conferences?year=2017');
    await page.getByRole('button', { name: 'Lên lịch hội nghị' }).first().click();
    expect(await page.getByLabel('Năm', { exact: true }).inputValue()).toBe('2017');
    const { id } = await call(page, conferences.createConference, {
      title: 'Hội nghị tổng kết năm 2017',
      organ: 'Ban Chấp hành Đảng bộ tỉnh',
      period: '2017',
      days: ['2018-01-05'],
      incumbents: 45,
    });
    await page.goto(`/app/conferences/${id}`);
    await press(page, 'Khai mạc');
    await page
      .getByRole('dialog')
      .getByText(/^Năm 2017 chưa có nghị quyết/)
      .waitFor();
  });
});

it('compares a late document with the saved result, on the page of the year and in its own review', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    await upload(page, '2020');
    await press(page, 'Đã thông qua');
    await page.getByLabel('Ngày thông qua').fill('09/12/2019');
    await press(page, /^Lưu 2 chỉ tiêu/);
    await page.getByText(/^Đã lưu 2 chỉ tiêu/).waitFor();

    await page.getByRole('link', { name: 'Thêm văn bản' }).click();
    const late =
      'Ngày 30 tháng 12 năm 2020\nBÁO CÁO\nSố thu năm 2020\n\nThu ngân sách nhà nước đạt 3.950 tỷ đồng.';
    await page
      .locator('input[type=file]')
      .setInputFiles({ name: 'so-thu.txt', mimeType: 'text/plain', buffer: Buffer.from(late) });
    const question = page.getByRole('heading', { name: /4\.350 tỷ đồng hay 3\.950 tỷ đồng/ });
    await question.waitFor();

    await page.getByRole('rowheader').getByRole('link', { name: 'Số thu năm 2020' }).click();
    await press(page, /^Lưu \d+ dữ kiện/);
    await page.getByText('nhưng văn bản ngày 20/12/2020 nêu 4.350 tỷ đồng').waitFor();
    await expectUsable(page);
    await page.getByRole('link', { name: 'So sánh và chọn số đúng' }).click();
    await question.waitFor();

    await page
      .getByRole('rowheader')
      .getByRole('link', { name: /Kết quả nhiệm vụ/ })
      .click();
    await page.getByText('Số liệu đã lưu từ văn bản này').waitFor();
  });
});
