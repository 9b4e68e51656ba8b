// Projections and comparisons of units, with the demo data of Vĩnh Long: from the targets at risk to a trajectory,
// from the province to its communes across the merger of 1 July 2025, and downloading the charts.
import type { Page } from 'playwright-core';
import { afterAll, describe, expect, it } from 'vitest';
import { loadVinhLong } from '../../seeds/vinh-long/index.ts';
import { expectAccessible } from './accessible.ts';
import { PHONE, startApp, WIDE } from './app.ts';

const app = await startApp({ instead: loadVinhLong });
afterAll(() => app.stop());

const WHO = 'vanphong.vl';
const choose = async (page: Page, label: string, option: string): Promise<void> => {
  await page.getByRole('combobox', { name: label, exact: true }).click();
  await page.getByRole('option', { name: option, exact: true }).click();
};
const download = async (page: Page, kind: string): Promise<string> => {
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page
      .getByRole('button', { name: new RegExp(`dạng \\${kind}$`) })
      .first()
      .click(),
  ]);
  return file.suggestedFilename();
};

describe('projections', () => {
  it('link a target at risk to its trajectory, with range and method', async () => {
    await app.withPage(WHO, WIDE, async (page) => {
      await page.goto('/app/insights?year=2025');
      await page.getByRole('heading', { level: 1, name: 'Chỉ tiêu có nguy cơ không đạt năm 2025' }).waitFor();
      await page.getByRole('link', { name: 'Kim ngạch xuất khẩu' }).waitFor();
      await expectAccessible(page);
      await page.getByRole('link', { name: 'Kim ngạch xuất khẩu' }).click();
      await page.getByRole('heading', { level: 1, name: 'Kim ngạch xuất khẩu' }).waitFor();
      await page.getByText('Dự kiến thiếu so với kế hoạch').waitFor();
      await page
        .getByText(/sai lệch của chính cách tính này ở \d năm trước/)
        .first()
        .waitFor();
      await page.locator('.chart canvas').waitFor();
      await page.getByText('Xem dạng bảng').click();
      await page.getByRole('columnheader', { name: 'Khoảng dự báo: từ' }).waitFor();
      await expectAccessible(page);
      expect(await download(page, '.svg')).toMatch(/^kim-ngach-xuat-khau.*\.svg$/);
      expect(await download(page, '.png')).toMatch(/\.png$/);
      expect(await download(page, '.xlsx')).toMatch(/\.xlsx$/);
      await page.getByText('Chia đều', { exact: true }).click();
      await page.getByText('Chia đều cho các tháng').waitFor();
    });
  });

  it('allow the office to enter a planned path', async () => {
    await app.withPage(WHO, WIDE, async (page) => {
      await page.goto('/app/insights?year=2025');
      await page.getByRole('link', { name: 'Kim ngạch xuất khẩu' }).click();
      await page.getByRole('button', { name: 'Nhập tiến độ kế hoạch' }).click();
      await page.getByLabel('Tháng 6').fill('1.500,5');
      await page.getByRole('button', { name: 'Lưu', exact: true }).click();
      await page.getByText('Theo mốc đã nhập').waitFor();
    });
  });
});

describe('the figures of a unit', () => {
  it('link from the province to a commune, and from a number to its versions', async () => {
    await app.withPage(WHO, WIDE, async (page) => {
      await page.goto('/app/insights/units?year=2025');
      await page.getByText(/\d chỉ tiêu có kế hoạch/).waitFor();
      await expectAccessible(page);
      const below = page.getByRole('region', { name: 'Các đơn vị trực thuộc' });
      await below.getByRole('link', { name: 'Tỉnh Vĩnh Long', exact: true }).click();
      await page.getByRole('heading', { level: 1, name: 'Tỉnh Vĩnh Long', exact: true }).waitFor();
      await below
        .getByRole('link', { name: /^(Xã|Phường) / })
        .first()
        .click();
      await page.getByRole('heading', { level: 1, name: /^(Xã|Phường) / }).waitFor();
      await page.locator('.way').getByRole('link', { name: 'Tỉnh Vĩnh Long' }).waitFor();
      await page
        .getByRole('link', { name: /^[^:]+: [\d.,]+$/ })
        .first()
        .click();
      await page
        .getByRole('button', { name: /các lần sửa/ })
        .first()
        .click();
      await page.getByRole('dialog').getByText('hiện hành').first().waitFor();
      await expectAccessible(page);
    });
  });
});

describe('comparing units', () => {
  it('does not rank amounts, ranks them per capita, and shows communes and former units', async () => {
    await app.withPage(WHO, WIDE, async (page) => {
      await page.goto('/app/insights/compare');
      await page.getByRole('link', { name: 'Tỉnh Vĩnh Long', exact: true }).first().waitFor();
      await page.getByRole('combobox', { name: 'Chỉ tiêu' }).fill('Thu ngân');
      await page.getByRole('option', { name: 'Thu ngân sách nhà nước trên địa bàn' }).click();
      await page.getByText('Không xếp hạng').waitFor();
      await choose(page, 'Kỳ', 'năm 2024');
      await page.getByRole('link', { name: 'Tỉnh Trà Vinh' }).waitFor();
      await expectAccessible(page);
      await choose(page, 'Chia cho', 'Dân số trung bình');
      await page.getByText('Có thứ hạng').waitFor();
      await choose(page, 'Cấp so sánh', 'Xã, phường');
      await page.getByRole('button', { name: 'Hiện cả 370 đơn vị' }).waitFor();
      await choose(page, 'Địa giới', 'Quy về một ngày');
      await page.getByRole('button', { name: 'Hiện cả 124 đơn vị' }).waitFor();
      await page.getByText(/^Quy về địa giới ngày/).waitFor();
      await choose(page, 'Kỳ', 'năm 2024');
      await page.getByText('tính lại').first().waitFor();
      await expectAccessible(page);
    });
  });

  it('keeps a search typed while the indicators load, and shows why ranks are not restated', async () => {
    await app.withPage(WHO, WIDE, async (page) => {
      const typed = Promise.withResolvers<void>();
      await page.route('**/api/indicators?*', (route) => typed.promise.then(() => route.continue()));
      await page.goto('/app/insights/compare?geo=restated');
      const indicator = page.getByRole('combobox', { name: 'Chỉ tiêu' });
      await indicator.fill('Thứ hạng');
      typed.resolve();
      const option = page.getByRole('option', { name: 'Thứ hạng cải cách hành chính' });
      await option.waitFor();
      expect(await indicator.inputValue()).toBe('Thứ hạng');
      await option.click();
      await page.getByText('không có cách cộng hạng').waitFor();
    });
  });

  it('fits on a phone', async () => {
    await app.withPage(WHO, PHONE, async (page) => {
      await page.goto('/app/insights?year=2025');
      await page.getByRole('link', { name: 'Tỷ lệ hộ nghèo' }).waitFor();
      await expectAccessible(page);
      await page.goto('/app/insights/compare');
      const indicator = page.getByRole('combobox', { name: 'Chỉ tiêu' });
      await expect.poll(() => indicator.inputValue(), { timeout: 45_000 }).not.toBe('');
      await indicator.click();
      await indicator.fill('Tỷ lệ');
      await page.getByRole('option', { name: 'Tỷ lệ hộ nghèo' }).click();
      await page.getByText('Có thứ hạng').waitFor();
      await expectAccessible(page);
    });
  });
});
