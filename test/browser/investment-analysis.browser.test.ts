// Investment over the years, its indicators and its public pages.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { expectAccessible } from './accessible.ts';
import { PHONE, startApp, type TestApp, WIDE } from './app.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp();
});
afterAll(() => app?.stop());

it('compares years and units, and connects a measure to a new indicator', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const button = (name: string) => page.getByRole('button', { name, exact: true });
    await page.goto('/app/investment/analysis?year=2021');
    await page.getByRole('region', { name: 'So với kế hoạch Thủ tướng giao' }).waitFor();
    await page.getByText('Ngành, lĩnh vực', { exact: true }).click();
    await page.getByRole('cell', { name: 'Các hoạt động kinh tế' }).waitFor();
    await expectAccessible(page);
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: /Vốn theo ngành.*\.xlsx/ }).click();
    expect((await download).suggestedFilename()).toBe('von-theo-nganh-linh-vuc.xlsx');

    await page.getByRole('link', { name: 'Nối chỉ tiêu và công khai' }).click();
    await button('Ngắt: Vốn đầu tư công đã giải ngân').click();
    await button('Nối với chỉ tiêu').click();
    await button('Nối và ghi số liệu').click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    await expectAccessible(page);
    await page.getByRole('link', { name: 'DTC-GN-2' }).click();
    await page.getByRole('link', { name: 'Số liệu đầu tư công' }).first().click();
    await page.waitForURL(/\/app\/investment\?year=/);
  });
});

it('leads the public from the home page to a project', async () => {
  await app.withPage(null, PHONE, async (page) => {
    await page.goto('/');
    await page.getByRole('link', { name: /^Xem cả \d+ dự án$/ }).click();
    await page.getByRole('searchbox').fill('rach mieu');
    await page.getByRole('button', { name: 'Tìm' }).click();
    await page.waitForURL(/tim=rach/);
    await expectAccessible(page);
    await page.getByRole('link', { name: 'Cầu Rạch Miễu 2', exact: true }).click();
    await page.getByRole('heading', { name: 'Vốn qua các năm' }).waitFor();
    await expectAccessible(page);
  });
});
