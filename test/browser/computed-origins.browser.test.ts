// The origin of a result that was summed from quarterly reports.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { contract } from '../../src/features/announcements/contract.ts';
import { filled } from '../harness/article.ts';
import { call, confirm, expectUsable, press } from './actions.ts';
import { startApp, type TestApp, WIDE } from './app.ts';
import { foundBody } from './empty-body.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp({ instead: foundBody });
});
afterAll(() => app?.stop());

const RESOLUTION = `Ngày 8 tháng 12 năm 2022
NGHỊ QUYẾT
Về nhiệm vụ năm 2023

Các chỉ tiêu chủ yếu năm 2023:
- Tổng thu ngân sách nhà nước 5.900 tỷ đồng`;
const REPORTS = ['I', 'II', 'III', 'IV'].map(
  (quarter, at) => `Số: ${at + 1}/BC-CTK
Ngày 27 tháng ${(at + 1) * 3} năm 2023
BÁO CÁO
Tình hình kinh tế - xã hội quý ${quarter} năm 2023

Tổng thu ngân sách nhà nước quý ${quarter} ước đạt 1.5${at + 1}0 tỷ đồng.`,
);

it('shows each quarter of a sum with its passage', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    await page.goto('/app/readings');
    await page.locator('input[type=file]').setInputFiles(
      [RESOLUTION, ...REPORTS].map((text, at) => ({
        name: `${at}.txt`,
        mimeType: 'text/plain',
        buffer: Buffer.from(text),
      })),
    );
    await page.getByRole('heading', { level: 1, name: /^5 văn bản/ }).waitFor();
    await press(page, 'Đã thông qua');
    await page.getByLabel('Ngày thông qua').fill('08/12/2022');
    await page.keyboard.press('Tab');
    await press(page, /^Lưu 1 chỉ tiêu/);
    await press(page, 'Soạn thông báo');
    await page.getByRole('textbox', { name: 'Nội dung thông báo' }).getByText('6.100 tỷ đồng').click();
    const origin = page.getByRole('complementary', { name: /^Nguồn của số/ });
    await origin.getByText('Quý IV/2023: 1.540 tỷ đồng (số ước)').waitFor();
    await origin.locator('mark', { hasText: '1.510 tỷ đồng' }).waitFor();
    await expectUsable(page);

    const id = new URL(page.url()).pathname.split('/').at(-1) ?? '';
    await page.goto('/app/announcements');
    await call(page, contract.saveAnnouncement, filled(await call(page, contract.getAnnouncement, { id })));
    await page.goto(`/app/announcements/${id}`);
    await press(page, 'Công bố');
    const dialog = page.getByRole('dialog');
    const open = dialog.getByRole('button', { name: /^Ghi là công khai/ });
    await expect.poll(() => open.count()).toBe(4);
    await expectUsable(page);
    await open.first().click();
    await expect.poll(() => open.count()).toBe(3);
    await dialog.getByRole('checkbox').check();
    await confirm(page, 'Công bố');
    await page.goto('/cong-khai/an-binh');
    await page.goto((await page.getByRole('link', { name: '6.100 tỷ đồng' }).getAttribute('href')) ?? '');
    await page.getByText(/^Quý I\/2023: 1\.5\d0 tỷ đồng/).waitFor();
    await expectUsable(page);
  });
});
