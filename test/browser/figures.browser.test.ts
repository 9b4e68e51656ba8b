// The pages for figures: overview, entry, declared ratings, drafting a resolution.
import { readFileSync } from 'node:fs';
import type { BrowserContext, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { emailOf } from '../../seeds/ben-tre/index.ts';
import { DEMO_PASSWORD } from '../../seeds/ben-tre/people.ts';
import { expectAccessible, expectAccessibleAtBothSizes } from './accessible.ts';
import { PHONE, startApp, type TestApp, WIDE } from './app.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp();
});
afterAll(async () => {
  await app?.stop();
});

type Overview = { rows: { targetId: string; name: { vi: string }; indicator: { id: string } | null }[] };

/** The demo target whose name starts with `name`. */
const findRow = async (context: BrowserContext, name: string) => {
  const overview = (await (await context.request.get('/api/overview?year=2021')).json()) as Overview;
  return overview.rows.find((row) => row.name.vi.startsWith(name))!;
};

const openForm = async (page: Page, context: BrowserContext, name: string): Promise<string> => {
  const row = await findRow(context, name);
  await page.goto(`/app/indicators/${row.indicator!.id}?enter=2021`);
  await page.getByRole('dialog').getByLabel('Số liệu', { exact: false }).first().waitFor();
  return row.indicator!.id;
};
const figureField = (page: Page) => page.locator('input[name=typed]');
const saveFigure = (page: Page) => page.getByRole('button', { name: 'Ghi số liệu' }).click();

describe('the overview of a year', () => {
  it('shows 24 blocks as 13, 3, 2 and 6, and the origin of a number', async () => {
    await app.withPage('lanhdao', WIDE, async (page) => {
      await page.goto('/app/?year=2021');
      await page.getByRole('heading', { name: 'Kết quả thực hiện Nghị quyết năm 2021' }).waitFor();
      expect(await page.locator('.blocks a').count()).toBe(24);
      expect(await page.locator('.legend b').allTextContents()).toEqual(['13', '3', '2', '6']);
      await page.getByRole('button', { name: /^4\.960\./ }).click();
      const where = page.getByRole('dialog');
      await where.getByText('năm 2021').waitFor();
      expect(await where.textContent()).toContain('4.896,8');
    });
  });

  it('downloads the year as a workbook and the report as a Word file', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto('/app/?year=2021');
      const write = page.getByRole('button', { name: 'Soạn báo cáo' });
      const [report] = await Promise.all([page.waitForEvent('download'), write.click()]);
      expect(report.suggestedFilename()).toBe('bao-cao-2021.docx');
      const [workbook] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('link', { name: 'Xuất .xlsx' }).click(),
      ]);
      expect(workbook.suggestedFilename()).toBe('chi-tieu-2021.xlsx');
      await expectAccessible(page);
    });
  });

  it('links a block to its target, and finds the target by name without diacritics', async () => {
    await app.withPage('lanhdao', WIDE, async (page) => {
      await page.goto('/app/?year=2021');
      await page.locator('.blocks a').first().click();
      await page.waitForURL(/\/app\/targets\//);
      await page.getByRole('heading', { level: 1 }).waitFor();
      await page.keyboard.press('/');
      await page.keyboard.type('thu ngan sach');
      await page.getByRole('option').first().waitFor();
      await page.keyboard.press('Enter');
      await page.getByRole('heading', { level: 1, name: 'Thu ngân sách trên địa bàn' }).waitFor();
    });
  });
});

describe('plans of units', () => {
  it('are assigned from the page of a target, keep invalid input with its error, and rank the units', async () => {
    await app.withPage('vanphong', WIDE, async (page, context) => {
      const target = await findRow(context, 'Doanh nghiệp thành lập mới');
      await page.goto(`/app/targets/${target.targetId}`);
      await page.getByRole('link', { name: 'Giao cho đơn vị' }).click();
      const planOf = (unit: string) => page.getByLabel(`Kế hoạch của ${unit}`);
      await planOf('Huyện Ba Tri').fill('tám mươi');
      await planOf('Huyện Thạnh Phú').fill('80');
      await page.getByRole('button', { name: 'Giao kế hoạch (2 thay đổi)' }).click();
      await page.getByText('“tám mươi” không phải là số').waitFor();
      expect(await planOf('Huyện Ba Tri').inputValue()).toBe('tám mươi');
      await page.getByText('còn 20 chưa giao').waitFor();
      await page.getByRole('button', { name: /^Chia 500 theo tỷ trọng/ }).click();
      await page.getByText('khớp', { exact: true }).waitFor();
      await page.getByRole('button', { name: /^Giao kế hoạch \(/ }).click();
      await page
        .getByText(/^Đã giao kế hoạch cho \d+ đơn vị$/)
        .last()
        .waitFor();
      await expectAccessible(page);
      await page.getByRole('link', { name: 'So mức đạt của các đơn vị' }).click();
      await page.getByText('Xếp 9/9 đơn vị được giao kế hoạch').waitFor();
      await expectAccessible(page);
    });
  });
});

describe('pages', () => {
  it('are accessible on desktop and phone, in both languages', async () => {
    await app.withPage('vanphong', WIDE, async (page, context) => {
      const target = await findRow(context, 'Tốc độ tăng trưởng GRDP');
      const { resolutions } = await (await context.request.get('/api/resolutions')).json();
      const paths = [
        '/app/?year=2021',
        '/app/targets?year=2021',
        `/app/targets/${target.targetId}`,
        '/app/indicators',
        `/app/indicators/${target.indicator!.id}`,
        `/app/indicators/${target.indicator!.id}?enter=2021`,
        `/app/indicators/${target.indicator!.id}?history=2021`,
        '/app/resolutions',
        '/app/resolutions?new=true',
        `/app/resolutions/${resolutions[0].id}`,
        '/app/schemes',
        `/app/plans/${target.indicator!.id}?period=2021`,
      ];
      for (const lang of ['vi', 'en']) {
        await using _script = await page.addInitScript(
          (chosen) => localStorage.setItem('plenum.lang', chosen),
          lang,
        );
        for (const path of paths) {
          await page.goto(path);
          await page.locator('#main h1').waitFor();
          if (/enter|history|new/.test(path)) await page.getByRole('dialog').waitFor();
          expect(await page.getAttribute('html', 'lang')).toBe(lang);
          await expectAccessibleAtBothSizes(page);
        }
      }
    });
  });

  it('have a menu on a phone', async () => {
    await app.withPage('vanphong', PHONE, async (page) => {
      await page.goto('/app/?year=2021');
      await page.getByRole('button', { name: 'Mục khác', exact: true }).click();
      await page.getByRole('dialog').getByRole('link', { name: 'Nghị quyết' }).click();
      await page.getByRole('heading', { level: 1, name: 'Nghị quyết' }).waitFor();
    });
  });
});

describe('entering a figure', () => {
  it('reads 8.5 as 8,5 and asks how to read 1.750', async () => {
    await app.withPage('vanphong', WIDE, async (page, context) => {
      await openForm(page, context, 'Kim ngạch xuất khẩu');
      await figureField(page).fill('8.5');
      await page.locator('.readback b', { hasText: '8,5' }).waitFor();
      await figureField(page).fill('1.750');
      expect(await page.getByRole('button', { name: 'Ghi số liệu' }).isDisabled()).toBe(true);
      await page.getByRole('button', { name: /^1\.750 triệu USD/ }).click();
      await page.locator('.readback b', { hasText: '1.750' }).waitFor();
      await saveFigure(page);
      await page.getByText('Đã ghi 1.750').waitFor();
      const row = await findRow(context, 'Kim ngạch xuất khẩu');
      await page.goto(`/app/indicators/${row.indicator!.id}?history=2021`);
      const versions = page.getByRole('dialog').getByRole('listitem');
      await versions.first().waitFor();
      expect(await versions.count()).toBeGreaterThanOrEqual(2);
      expect(await versions.first().textContent()).toContain('1.750');
    });
  });

  it('saves its source document and a file, and shows both in the version history', async () => {
    await app.withPage('vanphong', WIDE, async (page, context) => {
      const id = await openForm(page, context, 'Doanh nghiệp thành lập mới');
      await figureField(page).fill('905');
      await page.getByRole('combobox', { name: 'Văn bản nguồn' }).fill('28-ctr');
      await page.getByRole('option', { name: /^28-CTr\/TU/ }).click();
      await page
        .getByRole('dialog')
        .locator('input[type=file]')
        .setInputFiles({ name: 'phu-luc.txt', mimeType: 'text/plain', buffer: Buffer.from('905 hồ sơ') });
      await page.getByText('Đã chọn: phu-luc.txt').waitFor();
      await expectAccessible(page);
      await saveFigure(page);
      await page.getByText('Đã ghi 905').waitFor();
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      await page.goto(`/app/indicators/${id}?history=2021`);
      const newest = page.getByRole('dialog').getByRole('listitem').first();
      await newest.getByRole('link', { name: '28-CTr/TU' }).waitFor();
      const coming = page.waitForEvent('download');
      await newest.getByRole('link', { name: /^phu-luc\.txt/ }).click();
      expect(readFileSync(await (await coming).path(), 'utf8')).toBe('905 hồ sơ');
      await expectAccessible(page);
    });
  });

  it('reports that the figure was saved when its file upload fails, and retries the file', async () => {
    await app.withPage('vanphong', WIDE, async (page, context) => {
      await openForm(page, context, 'Hợp tác xã thành lập mới');
      await figureField(page).fill('27');
      const file = page.getByRole('dialog').locator('input[type=file]');
      const choose = (text: string) =>
        file.setInputFiles({ name: 'phu-luc.txt', mimeType: 'text/plain', buffer: Buffer.from(text) });
      await choose('');
      await saveFigure(page);
      await page.getByText('Đã ghi số liệu, nhưng tệp chưa đính kèm được. Hãy chọn lại tệp.').waitFor();
      await page.getByRole('alert').getByText('Tệp rỗng').first().waitFor();
      await choose('đủ');
      await page.getByRole('dialog').waitFor({ state: 'detached' });
    });
  });

  it('shows both figures when someone else saved one in the meantime', async () => {
    await app.withPage('vanphong', WIDE, async (page, context) => {
      await openForm(page, context, 'Vốn đầu tư');
      await figureField(page).fill('19100');
      await app.withPage('quantri', WIDE, async (other, otherContext) => {
        await openForm(other, otherContext, 'Vốn đầu tư');
        await figureField(other).fill('19050');
        await saveFigure(other);
        await other.getByText('Đã ghi 19.050').waitFor();
      });
      await saveFigure(page);
      const both = page.locator('.versus');
      await both.waitFor();
      await both.getByText('19.050').waitFor();
      expect(await both.textContent()).toContain('19.100');
      await expectAccessible(page);
      await page.getByRole('button', { name: 'Ghi số của tôi' }).click();
      await page.getByText('Đã ghi 19.100').waitFor();
    });
  });

  it('keeps the input when the session expires', async () => {
    await app.withPage('vanphong', WIDE, async (page, context) => {
      await openForm(page, context, 'Tỷ lệ hộ nghèo');
      await figureField(page).fill('3,61');
      await page.getByLabel('Ghi chú').fill('Rà soát lại theo chuẩn mới');
      await context.clearCookies();
      await saveFigure(page);
      const again = page.getByRole('dialog', { name: 'Phiên làm việc đã hết hạn' });
      await again.waitFor();
      await expectAccessible(page);
      await again.getByLabel('Thư điện tử').fill(emailOf('vanphong'));
      await again.locator('input[type=password]').fill(DEMO_PASSWORD);
      await again.getByRole('button', { name: 'Đăng nhập', exact: true }).click();
      await page.getByText('Đã ghi 3,61').waitFor();
    });
  });

  it('keeps the input when the dialog is closed and opened again', async () => {
    await app.withPage('vanphong', WIDE, async (page, context) => {
      await openForm(page, context, 'Giường bệnh');
      await page.getByLabel('Ghi chú').fill('Đang chờ báo cáo của ba bệnh viện');
      await page.keyboard.press('Escape');
      await page.getByRole('dialog').waitFor({ state: 'hidden' });
      await openForm(page, context, 'Giường bệnh');
      expect(await page.getByLabel('Ghi chú').inputValue()).toBe('Đang chờ báo cáo của ba bệnh viện');
    });
  });
});

describe('a declared rating', () => {
  it('is shown next to the computed one and can be withdrawn', async () => {
    await app.withPage('lanhdao', WIDE, async (page, context) => {
      const row = await findRow(context, 'Tỷ lệ bao phủ bảo hiểm y tế');
      await page.goto(`/app/targets/${row.targetId}`);
      await page.getByRole('button', { name: 'Xếp loại khác với hệ thống' }).click();
      const form = page.getByRole('dialog');
      await form.getByLabel('Mức xếp loại').click();
      await page.getByRole('option', { name: 'Xấp xỉ đạt' }).click();
      await form.getByLabel('Lý do').fill('Ba xã chưa đạt chỉ tiêu giao');
      await form.getByRole('button', { name: 'Ghi mức xếp loại' }).click();
      const card = page.locator('section', { has: page.getByRole('heading', { name: 'Xếp loại' }) });
      await card.locator('p', { hasText: 'Ba xã chưa đạt chỉ tiêu giao' }).waitFor();
      expect(await card.locator('.band').allTextContents()).toEqual(['Đạt và vượt', 'Xấp xỉ đạt']);
      await page.getByRole('button', { name: 'Rút ý kiến' }).click();
      await page.getByRole('dialog').getByLabel('Lý do').fill('Đã kiểm tra lại');
      await page.getByRole('button', { name: 'Rút ý kiến và dùng mức do hệ thống xếp' }).click();
      await card.getByText(/^Cấp ủy chưa xếp loại riêng/).waitFor();
    });
  });
});

describe('a resolution', () => {
  it('is drafted, completed and adopted', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto('/app/resolutions?new=true');
      const form = page.getByRole('dialog');
      await form.getByLabel('Tên nghị quyết').fill('Nghị quyết về nhiệm vụ năm 2023');
      await form.getByLabel('Năm', { exact: true }).fill('2023');
      await form.getByRole('button', { name: 'Tạo dự thảo' }).click();
      await page.getByRole('heading', { level: 1, name: 'Nghị quyết về nhiệm vụ năm 2023' }).waitFor();
      await page.getByRole('button', { name: 'Thêm chỉ tiêu' }).click();
      const target = page.getByRole('dialog');
      await target.getByLabel('Chỉ tiêu thống kê').fill('Thu ngân sách');
      await page.getByRole('option').first().click();
      await target.getByLabel('Mức', { exact: true }).fill('5500');
      await target.getByRole('button', { name: 'Lưu chỉ tiêu' }).click();
      await target.waitFor({ state: 'hidden' });
      await page.getByRole('cell', { name: /5\.500/ }).waitFor();
      await expectAccessible(page);
      await page.getByRole('button', { name: 'Thông qua' }).click();
      const adopting = page.getByRole('dialog');
      await adopting.getByLabel('Ngày thông qua').fill('2022-12-05');
      await adopting.getByRole('button', { name: 'Thông qua' }).click();
      await page.getByText('thông qua 05/12/2022').waitFor();
      expect(await page.getByRole('button', { name: 'Thêm chỉ tiêu' }).count()).toBe(0);
    });
  });
});
