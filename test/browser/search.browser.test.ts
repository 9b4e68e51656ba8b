// Search by name: the search box ("/") and the page of results.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectAccessible } from './accessible.ts';
import { PHONE, startApp, type TestApp, WIDE } from './app.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp();
});
afterAll(() => app?.stop());

describe('the search', () => {
  it('ignores diacritics, highlights matches, and opens a result with Enter', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto('/app/audit');
      await page.getByRole('heading', { level: 1 }).waitFor();
      await page.keyboard.press('/');
      await page.keyboard.type('so tai chinh');
      const unit = page.getByRole('option', { name: /Sở Tài chính/ }).first();
      await unit.waitFor();
      expect(await unit.locator('mark').allTextContents()).toEqual(['Sở', 'Tài', 'chính']);
      await expectAccessible(page);
      await page.keyboard.press('Escape');
      await page.getByRole('combobox').first().fill('18-nq');
      await page
        .getByRole('option', { name: /18-NQ\/TW/ })
        .first()
        .waitFor();
      await page.keyboard.press('Enter');
      await page.waitForURL(/\/app\/documents\//);
    });
  });

  it('opens the plan that was found, whatever year is shown', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto('/app/search?q=ke hoach von 2020');
      await page.getByRole('link', { name: 'Kế hoạch vốn đầu tư công năm 2020' }).click();
      await page.getByRole('heading', { level: 1, name: 'Kế hoạch vốn năm 2020' }).waitFor();
      await page.goto('/app/search?q=ngan sach 3 nam');
      await page.getByRole('link', { name: /ngân sách 3 năm 2022–2024/ }).click();
      await page.getByRole('heading', { level: 1, name: /2022–2024/ }).waitFor();
    });
  });

  it.each([WIDE, PHONE])('shows results by kind at %i px, or that there are none', async (width) => {
    await app.withPage('vanphong', width, async (page) => {
      await page.goto('/app/search');
      await page.getByText('Bạn muốn tìm gì?').waitFor();
      await page.getByLabel('Tìm theo tên, số, ký hiệu', { exact: true }).fill('chinh tai');
      const result = page.locator('.found-list li', { hasText: 'Sở Tài chính' }).first();
      await result.waitFor();
      await expectAccessible(page);
      await page.getByText('Đơn vị', { exact: true }).first().click();
      await page.waitForURL(/kind=unit/);
      await page.getByLabel('Tìm theo tên, số, ký hiệu', { exact: true }).fill('tai chihn');
      await page.getByText('đây là những tên gần giống').waitFor();
      await result.getByRole('link').click();
      await page.waitForURL(/\/app\/units\/./);
      await page.getByRole('heading', { name: 'Sở Tài chính', exact: true }).waitFor();
      await page.getByText('Phương án thu hồi nợ đọng thuế').waitFor();
      await page.getByRole('link', { name: 'Phương án thu hồi nợ đọng thuế' }).click();
      await page.getByRole('link', { name: 'Lê Thị Hoa' }).click();
      await page.waitForURL(/\/app\/people\/./);
      await page.getByText('Phương án thu hồi nợ đọng thuế').waitFor();
      await expectAccessible(page);
      await page.goto('/app/search?q=zzzz');
      await page.getByText('Không thấy gì khớp với “zzzz”').waitFor();
      await expectAccessible(page);
    });
  });
});
