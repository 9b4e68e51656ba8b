// An officer who leaves the documents of a year half done, and comes back to them and to their draft.
import { readFile } from 'node:fs/promises';
import { strFromU8, unzipSync } from 'fflate';
import { writeXlsx } from 'hucre/xlsx';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { contract as conferences } from '../../src/features/conferences/contract.ts';
import { contract as readings } from '../../src/features/readings/contract.ts';
import { contract as yearPapers } from '../../src/features/year-papers/contract.ts';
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

it('corrects the period of a table for all its places at once, and takes back its removal', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const table = `Kết quả trồng rừng và chăn nuôi năm 2012
Đơn vị\tDiện tích rừng trồng mới (ha)\tTổng đàn lợn (con)
Huyện Tân Phú\t210\t8.100
Huyện Tân Hòa\t310\t9.400
Tổng cộng\t520\t17.500`;
    await page.goto('/app/readings');
    await page
      .locator('input[type=file]')
      .setInputFiles({ name: 'theo-huyen.txt', mimeType: 'text/plain', buffer: Buffer.from(table) });
    await page.getByRole('link', { name: 'Để sau' }).click();
    await press(page, /^Bỏ .*theo-huyen\.txt/);
    await press(page, 'Hoàn tác');
    await page.getByRole('link', { name: 'theo-huyen.txt' }).waitFor();

    await page.goto('/app/readings/year?year=2012');
    await press(page, /^Kết quả năm 2012, sửa/);
    await page.getByRole('dialog').getByLabel('Kỳ', { exact: true }).first().click();
    await page.getByRole('option', { name: '9 tháng năm 2012', exact: true }).click();
    await page.getByRole('checkbox', { name: 'Tổng đàn lợn (Tổng cộng | 520 | 17.500)' }).waitFor();
    await confirm(page, 'Sửa 6 số');
    const id = (await call(page, yearPapers.listYearPapers, { year: 2012 })).papers[0]?.readingId ?? '';
    const { groups } = await call(page, readings.listReadingFrames, { id });
    expect(groups.map(({ period }) => period)).toEqual(['2012-9M', '2012-9M', '2012-9M']);
  });
});

it('asks whether a file with a registered number is a new version, on the page and in the review', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const drop = async (name: string, pigs: string) => {
      const text = `Số: 305/BC-UBND\nNgày 05 tháng 12 năm 2005\nBÁO CÁO\nKết quả năm 2005\nTổng đàn lợn đạt ${pigs} con.`;
      await page.goto('/app/readings');
      await page
        .locator('input[type=file]')
        .setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
      await page.waitForURL(/readings\/.+/);
    };
    await drop('ban-1.txt', '37.200');
    await page.goto('/app/readings/year?year=2005');
    await press(page, 'Lưu 1 số');
    await page.getByText('Năm 2005 đã lưu 1 văn bản').first().waitFor();
    await drop('ban-2.txt', '35.200');
    await press(page, /^Lưu/);
    const dialog = page.getByRole('dialog');
    await dialog.getByText('Đã có trong sổ').click();
    await dialog.getByPlaceholder(/./).first().fill('305/BC');
    await page.getByRole('option', { name: /305\/BC-UBND/ }).click();
    await dialog.getByPlaceholder('Hãy chọn bản mới hay phụ lục').waitFor();
    expect(await dialog.locator('[type=submit]').isDisabled()).toBe(true);
    await page.goto('/app/readings/year?year=2005');
    await page.getByRole('heading', { level: 1, name: /còn 1 câu hỏi/ }).waitFor();
    await expectUsable(page);
    await press(page, 'Bản mới, thay bản đã lưu');
    await press(page, 'Lưu 1 số');
    await page.getByRole('heading', { level: 1, name: 'Năm 2005 đã lưu 1 văn bản' }).waitFor();
    const { papers } = await call(page, yearPapers.listYearPapers, { year: 2005 });
    await page.goto(`/app/documents/${papers[0]?.documentId}`);
    await page.getByText('từ tệp ban-2.txt').waitFor();
    await page.getByRole('link', { name: 'Xem nội dung tệp ban-1.txt' }).click();
    await page.getByText('Tệp này đã được thay bằng bản mới.').waitFor();
    await page.getByRole('link', { name: 'Xem bản mới' }).click();
    await page.getByText('từ tệp ban-2.txt').waitFor();
  });
});

it('says on the page of the year that hidden rows of a workbook were not read', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const rows = [
      ['Chỉ tiêu', 'ĐVT', 'Thực hiện năm 2003'],
      ['Sản lượng lúa', 'tấn', 41200],
      ['Diện tích trồng rừng', 'ha', 777],
    ];
    const book = await writeXlsx({
      sheets: [{ name: 'Kết quả', rows, rowDefs: new Map([[2, { hidden: true }]]) }],
    });
    await page.goto('/app/readings');
    await page.locator('input[type=file]').setInputFiles({
      name: 'phu-luc-ket-qua-thuc-hien-cac-chi-tieu.xlsx',
      mimeType: 'application/octet-stream',
      buffer: Buffer.from(book),
    });
    await page.waitForURL(/readings\/.+/);
    await page.goto('/app/readings/year?year=2003');
    await page.getByText(/chi-tieu\.xlsx: Không đọc 1 dòng đang bị ẩn/).waitFor();
  });
});
