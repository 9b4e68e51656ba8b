// A review of six months, on the screen of the hall and on the public pages.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { contract as announcements } from '../../src/features/announcements/contract.ts';
import { contract as conferences } from '../../src/features/conferences/contract.ts';
import { contract as proceedings } from '../../src/features/proceedings/contract.ts';
import { call, expectUsable, press } from './actions.ts';
import { startApp, type TestApp, WIDE } from './app.ts';
import { foundBody, halfYear, PAPERS } from './empty-body.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp({ instead: foundBody });
});
afterAll(() => app?.stop());

const RESOLUTION = `${PAPERS['nghi-quyet.txt']}- Tốc độ tăng trưởng kinh tế (GRDP): 7,5%.
- Tổng mức bán lẻ hàng hóa và doanh thu dịch vụ tiêu dùng: 31.500 tỷ đồng.`;
const REPORT = `${halfYear('25', '2.310')}Tốc độ tăng trưởng kinh tế (GRDP) ước đạt 5,12%.
Tổng mức bán lẻ hàng hóa và doanh thu dịch vụ tiêu dùng ước đạt 14.820 tỷ đồng, tăng 10,8% so với cùng kỳ.`;

it('shows the progress of the targets, and no ratings', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    await page.goto('/app/readings');
    await page.locator('input[type=file]').setInputFiles(
      [RESOLUTION, REPORT].map((text, at) => ({
        name: `${at}.txt`,
        mimeType: 'text/plain',
        buffer: Buffer.from(text),
      })),
    );
    await press(page, 'Đã thông qua');
    await page.getByLabel('Ngày thông qua').fill('09/12/2022');
    await press(page, /^Lưu 4 chỉ tiêu/);
    await page.getByRole('button', { name: 'Soạn thông báo' }).waitFor();
    const { id: conferenceId } = await call(page, conferences.createConference, {
      title: 'Hội nghị sơ kết 6 tháng đầu năm 2023',
      organ: 'Ban Chấp hành Đảng bộ tỉnh',
      period: '2023-H1',
      days: ['2023-07-10'],
      incumbents: 50,
    });
    await call(page, conferences.openConference, { id: conferenceId });
    await call(page, proceedings.setScreen, { id: conferenceId, screen: 'targets' });
    await page.goto(`/app/conferences/${conferenceId}/screen`);
    await page.getByRole('listitem').filter({ hasText: 'Thu ngân sách nhà nước' }).getByText('55%').waitFor();
    await page.getByText('3/4 chỉ tiêu có số liệu').waitFor();
    await expectUsable(page);

    const { id, title, content, official, revision } = await call(page, announcements.composeAnnouncement, {
      conferenceId,
    });
    const sections = content.sections
      .map((one) => ({ ...one, blocks: one.blocks.filter(({ kind }) => kind !== 'todo') }))
      .filter(({ blocks }) => blocks.length > 0);
    const saved = await call(page, announcements.saveAnnouncement, {
      id,
      title,
      official,
      content: { ...content, sections },
      expectedRevision: revision,
    });
    await call(page, announcements.publishAnnouncement, { id, expectedRevision: saved.revision });
    await page.goto('/cong-khai/an-binh');
    await page.getByText('55% kế hoạch năm').waitFor();
    await page
      .getByRole('link', { name: /Kết quả Hội nghị sơ kết/ })
      .first()
      .click();
    await page.getByRole('heading', { name: /năm 2023 trong 6 tháng đầu năm$/ }).waitFor();
    await page.getByRole('link', { name: 'Xem tất cả chỉ tiêu' }).click();
    await page.getByText('Các chỉ tiêu được xếp loại khi hết năm.').waitFor();
    expect(await page.locator('thead th').allInnerTexts()).toEqual([
      'Chỉ tiêu',
      'Kế hoạch năm',
      'Kết quả',
      'So kế hoạch',
      'So cùng kỳ',
    ]);
    await expectUsable(page);
  });
});
