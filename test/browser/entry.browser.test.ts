// Entering figures: a pasted block with an invalid cell, fill and undo, a lost connection, two people in one cell,
// the Excel form.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectAccessible, expectAccessibleAtBothSizes } from './accessible.ts';
import { startApp, type TestApp, WIDE } from './app.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp();
});
afterAll(async () => {
  await app?.stop();
});

const open = async (page: Page) => {
  await page.goto('/app/entry?period=2022&year=2021');
  await page.locator('.entry-grid [data-row]').first().waitFor();
};
/** A cell in the column of 2022, which is next to that of 2021. */
const cellAt = (page: Page, row: number) => page.locator(`[data-row="${row}"][data-column="1"]`);
const figureIn = (page: Page, row: number) => cellAt(page, row).locator('.figure').textContent();

/** The grid does not offer indicators that are filled from other records. */
const shownOf = (indicators: { id: string; code: string; feed?: string }[]) =>
  indicators.filter(({ feed }) => !feed);

/** Saved, possibly with a warning that the figure is unlike those around it. */
const SAVED = /đã lưu|bất thường/;

/** A cell shows its new figure before the server has stored it. */
const expectSaved = async (page: Page, row: number, figure: string) => {
  await expect.poll(() => figureIn(page, row)).toBe(figure);
  await cellAt(page, row).getByText(SAVED).waitFor();
};

const paste = (page: Page, text: string) =>
  page.getByRole('grid').evaluate((grid, pasted) => {
    const data = new DataTransfer();
    data.setData('text/plain', pasted);
    grid.dispatchEvent(new ClipboardEvent('paste', { clipboardData: data, bubbles: true, cancelable: true }));
  }, text);

describe('the entry grid', () => {
  it('is accessible on desktop and phone, in both languages', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      for (const lang of ['vi', 'en']) {
        await using _script = await page.addInitScript(
          (chosen) => localStorage.setItem('plenum.lang', chosen),
          lang,
        );
        await open(page);
        await expectAccessibleAtBothSizes(page);
      }
    });
  });

  it('saves the valid cells of a pasted block and marks the invalid one', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await open(page);
      await cellAt(page, 0).click();
      await paste(page, '11\r\nkhoảng 5\r\n12\r\n');
      await cellAt(page, 1).getByText('“khoảng 5” không phải là số').waitFor();
      await cellAt(page, 0).getByText(SAVED).waitFor();
      await cellAt(page, 2).getByText(SAVED).waitFor();
      await page.getByText('1 ô chưa đúng').waitFor();
      await expectAccessible(page);
      await page.reload();
      await cellAt(page, 1).getByText('không phải là số').waitFor();
      expect(await figureIn(page, 0)).toBe('11');
      expect(await figureIn(page, 1)).toBe('khoảng 5');
      await cellAt(page, 1).click();
      await page.keyboard.type('5');
      await page.keyboard.press('Enter');
      await cellAt(page, 1).getByText(SAVED).waitFor();
      expect(await cellAt(page, 2).getAttribute('aria-selected')).toBe('true');
    });
  });

  it('accepts "53 tỷ" in a cell of tỷ đồng', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await open(page);
      const row = page.getByRole('row').filter({ hasText: 'tỷ đồng' }).first();
      const cell = row.locator('[data-column="1"]');
      await cell.click();
      await page.keyboard.type('53 tỷ');
      await page.keyboard.press('Enter');
      await cell.getByText(SAVED).waitFor();
      await expect.poll(() => cell.locator('.figure').textContent()).toBe('53');
    });
  });

  it('fills down the first row and undoes it with a recorded reason', async () => {
    await app.withPage('vanphong', WIDE, async (page, context) => {
      await open(page);
      await cellAt(page, 7).click();
      await page.keyboard.type('21');
      await page.keyboard.press('Enter');
      await cellAt(page, 7).getByText(SAVED).waitFor();
      await page.keyboard.type('22');
      await page.keyboard.press('Enter');
      await cellAt(page, 8).getByText(SAVED).waitFor();
      await cellAt(page, 7).click();
      await cellAt(page, 9).click({ modifiers: ['Shift'] });
      await page.keyboard.press('Control+d');
      await expectSaved(page, 8, '21');
      await expectSaved(page, 9, '21');
      await page.getByText('3 số: tổng 63').waitFor();
      await page.keyboard.press('Control+z');
      await expectSaved(page, 8, '22');
      await cellAt(page, 9).getByText('Chưa có số liệu').waitFor();
      await page.keyboard.press('Control+y');
      await expectSaved(page, 8, '21');
      await expectSaved(page, 9, '21');
      const grid = await (
        await context.request.get(`/api/entry-grid?period=2022&unitId=${await unitId(page)}`)
      ).json();
      const { values } = await (
        await context.request.get(
          `/api/values/history?period=2022&unitId=${grid.unit.id}&indicatorId=${shownOf(grid.rows)[8]?.id}`,
        )
      ).json();
      const saved = (values as { value: string; reason: string | null }[]).map((one) => [
        one.value,
        one.reason,
      ]);
      expect(saved).toEqual([
        ['21', 'Làm lại việc vừa hoàn tác'],
        ['22', 'Hoàn tác việc vừa nhập'],
        ['21', null],
        ['22', null],
      ]);
    });
  });

  it('keeps a correction and an undo that are made before the server answers', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto('/app/entry?period=2023&year=2021');
      const enter = async (row: number, figure: string) => {
        await cellAt(page, row).click();
        await page.keyboard.type(figure);
        await page.keyboard.press('Enter');
      };
      await enter(1, '31');
      await expectSaved(page, 1, '31');
      const slowLine = Promise.withResolvers<void>();
      await page.route('**/api/values', (route) => slowLine.promise.then(() => route.continue()));
      await enter(0, '6');
      await enter(0, '7');
      await enter(1, '32');
      await page.keyboard.press('Control+z');
      slowLine.resolve();
      await expectSaved(page, 0, '7');
      await expectSaved(page, 1, '31');
      await page.reload();
      await expect.poll(() => Promise.all([figureIn(page, 0), figureIn(page, 1)])).toEqual(['7', '31']);
    });
  });

  it('can be used by keyboard: arrows, F2, Escape, Delete, reason for no figure', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await open(page);
      await page.getByRole('grid').focus();
      await page.keyboard.press('Control+Home');
      await page.keyboard.press('ArrowRight');
      for (let down = 0; down < 12; down++) await page.keyboard.press('ArrowDown');
      await page.keyboard.type('8,5');
      await page.keyboard.press('Enter');
      await page.keyboard.press('ArrowUp');
      await cellAt(page, 12)
        .getByText(/đã lưu|phần lẻ/)
        .waitFor();
      await page.keyboard.press('F2');
      expect(await page.locator('input.writing').inputValue()).toBe('8,5');
      await page.keyboard.type('99');
      await page.keyboard.press('Escape');
      expect(await figureIn(page, 12)).toBe('8,5');
      await page.getByRole('grid').focus();
      await page.keyboard.press('Delete');
      await expect.poll(() => cellAt(page, 12).textContent()).not.toContain('8,5');
    });
  });

  it('keeps edits made offline, even after closing the page, and sends them later', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await open(page);
      await page.route('**/api/values/batch', (route) => route.abort());
      await cellAt(page, 3).click();
      await page.keyboard.type('31');
      await page.keyboard.press('Enter');
      await cellAt(page, 3).getByText('chưa gửi, chờ mạng').waitFor();
      await page.reload();
      await page.getByText('1 ô chưa gửi được').waitFor();
      expect(await figureIn(page, 3)).toBe('31');
      await page.unroute('**/api/values/batch');
      await page.getByRole('button', { name: 'Gửi ngay' }).click();
      await cellAt(page, 3).getByText(SAVED).waitFor();
      await page.reload();
      await cellAt(page, 3).waitFor();
      expect(await figureIn(page, 3)).toBe('31');
    });
  });

  it('shows other people in a cell, what they save, and both figures after a conflict', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await open(page);
      await cellAt(page, 4).click();
      await page.keyboard.type('4');
      await app.withPage('quantri', WIDE, async (other) => {
        await open(other);
        await cellAt(other, 4).click();
        await cellAt(page, 4).locator('em').waitFor();
        await page.getByText(/cũng ở ô này/).waitFor();
        await cellAt(other, 5).click();
        await other.keyboard.type('51');
        await other.keyboard.press('ArrowUp');
        // The other person's figure is saved, announced to this page and fetched.
        await cellAt(page, 5).getByText('51').waitFor();
        await other.keyboard.type('41');
        await other.keyboard.press('Enter');
        await cellAt(other, 4).getByText(SAVED).waitFor();
      });
      await page.keyboard.type('2');
      await page.keyboard.press('Enter');
      await cellAt(page, 4).getByText('bạn ghi 42').waitFor();
      await cellAt(page, 4).click();
      await page.locator('.cellbar').getByText('đã ghi 41').waitFor();
      await expectAccessible(page);
      await page.getByRole('button', { name: 'Ghi số của tôi' }).click();
      await cellAt(page, 4).getByText(SAVED).waitFor();
      expect(await figureIn(page, 4)).toBe('42');
    });
  });
});

const unitId = async (page: Page): Promise<string> => {
  const units = await (await page.request.get('/api/units')).json();
  return (units as { id: string; parentId: string | null }[]).find((one) => one.parentId === null)!.id;
};

describe('a pasted row', () => {
  it.each([
    ['units', ['61', '62', '63']],
    ['periods', ['71', '72', '73']],
  ])('fills every column of %s', async (by, figures) => {
    await app.withPage('vanphong', WIDE, async (page, context) => {
      const unit = await unitId(page);
      await page.goto(`/app/entry?period=2022-Q2&year=2021&unit=${unit}&by=${by}`);
      await page.locator('[data-row="0"][data-column="0"]').click();
      const line = await page.locator('.cellbar a').textContent();
      await paste(page, figures.join('\t'));
      for (const column of [0, 1, 2])
        await page.locator(`[data-row="0"][data-column="${column}"]`).getByText(SAVED).waitFor();
      const grid = await (
        await context.request.get(`/api/entry-grid?period=2022-Q2&unitId=${unit}&by=${by}`)
      ).json();
      const row = (grid.rows as { nameVi: string }[]).findIndex(({ nameVi }) => nameVi === line);
      const kept = grid.cells as [number, number, string][];
      expect([0, 1, 2].map((column) => kept.find((one) => one[0] === row && one[1] === column)?.[2])).toEqual(
        figures,
      );
    });
  });
});

describe('a pasted table with headings', () => {
  it('is matched by name on the import page, and nothing is saved before', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto(`/app/entry?period=2022-Q3&year=2021&unit=${await unitId(page)}`);
      await page.locator('[data-row="0"][data-column="0"]').click();
      const name = await page.locator('.cellbar a').textContent();
      await paste(page, `Chỉ tiêu\tQuý III năm 2022\n${name}\t64`);
      await page.getByText('Bảng vừa dán').waitFor();
      await page.getByRole('combobox', { name: 'Cột B là' }).waitFor();
      await expect
        .poll(() => page.getByRole('combobox', { name: 'Cột B là' }).inputValue())
        .toBe('quý III/2022');
      await page.getByRole('cell', { name: '64' }).waitFor();
    });
  });
});

describe('an ambiguous figure', () => {
  it('is read like the others of its block; otherwise one answer applies to all ambiguous figures', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto(`/app/entry?period=2022-Q4&year=2021&by=units&unit=${await unitId(page)}`);
      const at = (column: number) => page.locator(`[data-row="0"][data-column="${column}"]`);
      await at(0).click();
      await paste(page, '1.500\t2.500,5\t3.500');
      for (const column of [0, 1, 2]) await at(column).getByText(SAVED).waitFor();
      expect(await at(2).locator('.figure').textContent()).toBe('3.500');
      await at(3).click();
      await paste(page, '4.500\t5.500\t6.500');
      await page.getByRole('button', { name: /^4\.500 .*và 2 ô tương tự/ }).click();
      for (const column of [3, 4, 5]) await at(column).getByText(SAVED).waitFor();
      expect(await at(5).locator('.figure').textContent()).toBe('6.500');
    });
  });
});

describe('the initial selection', () => {
  it('is the report a reporter owes: unit, period and rows', async () => {
    await app.withPage('thanhphu', WIDE, async (page) => {
      await page.goto('/app/entry');
      await page.locator('.entry-grid [data-row]').first().waitFor();
      expect(await page.getByRole('combobox', { name: 'Đơn vị' }).inputValue()).toBe('Huyện Thạnh Phú');
      await page
        .getByRole('region', { name: 'Ô đang chọn' })
        .getByText(/Huyện Thạnh Phú, quý/)
        .waitFor();
      expect(await page.getByRole('grid').getAttribute('aria-rowcount')).toBe('3');
    });
  });

  it('allows promoting a range: the firmer figure is shown and the estimate is kept', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto('/app/entry?period=2021&year=2021');
      await cellAt(page, 0).click();
      await cellAt(page, 1).click({ modifiers: ['Shift'] });
      await page.getByRole('button', { name: 'Ghi 2 số chính thức' }).click();
      await page.getByRole('menuitem', { name: 'mức sơ bộ' }).click();
      await page.getByText('Đã ghi 2 số sơ bộ').waitFor();
      await cellAt(page, 1)
        .getByText(/^thực hiện, sơ bộ/)
        .waitFor();
      await expectAccessible(page);
    });
  });
});

describe('the .xlsx form', () => {
  it('is checked first, lists invalid cells, and saves the valid ones after confirmation', async () => {
    await app.withPage('vanphong', WIDE, async (page, context) => {
      await open(page);
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('link', { name: 'Tải biểu mẫu .xlsx' }).click(),
      ]);
      expect(download.suggestedFilename()).toMatch(/^so-lieu-.*-2022\.xlsx$/);
      const { indicators } = await (await context.request.get('/api/indicators')).json();
      const [first, second] = shownOf(indicators).slice(6);
      await page.locator('input[type=file]').setInputFiles({
        name: 'so.csv',
        mimeType: 'text/csv',
        buffer: Buffer.from(`Mã;Số liệu\n${first!.code};61\n${second!.code};nhiều\n`),
      });
      await page.getByText('CSV, B3').waitFor();
      await expectAccessible(page);
      await page.getByRole('button', { name: 'Chỉ ghi 1 số đúng' }).click();
      await page.getByText('Đã ghi 1 số').waitFor();
      await expect.poll(() => figureIn(page, 6)).toBe('61');
    });
  });
});
