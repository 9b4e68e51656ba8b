import type { Page } from 'playwright-core';
import { afterAll, describe, expect, it } from 'vitest';
import type { ConferenceHead } from '../../src/features/conferences/contract.ts';
import { choose, confirm, expectUsable, press } from './actions.ts';
import { PHONE, startApp, TABLET, WIDE } from './app.ts';

const app = await startApp();
afterAll(() => app.stop());

const visit = async (page: Page, name: string) => {
  const { conferences } = await (await page.request.get('/api/conferences')).json();
  const { id } = conferences.find(({ status }: ConferenceHead) => status !== 'closed');
  await page.goto(`/app/conferences/${id}/${name}`);
};

const speak = async (chair: Page, member: Page, screen: Page) => {
  await press(member, 'Xin phát biểu');
  await member.getByText('Đồng chí là người tiếp theo').waitFor();
  await press(chair, 'Thêm người giơ tay');
  await chair.getByRole('dialog').getByLabel('Đại biểu').fill('ngo quoc');
  await chair.getByRole('option', { name: /Ngô Quốc Bảo/ }).click();
  await confirm(chair, 'Thêm');
  await press(chair, 'Mời người tiếp theo');
  await member.getByText(/Đang phát biểu, còn [0-5]:/).waitFor();
  await screen.getByRole('heading', { name: 'Đặng Ngọc Mai' }).waitFor();
  for (const page of [chair, member, screen]) await expectUsable(page);

  await chair.getByRole('textbox', { name: 'Ý kiến của Đặng Ngọc Mai' }).fill('Cần thêm ');
  await chair.getByText(/vào biên bản, đã lưu/).waitFor();
  await press(member, 'Xong');
  await chair.getByText('Đã phát biểu: 1').waitFor();
  // The note keeps the focus although the speech has ended.
  await chair.keyboard.insertText('hồ trữ nước ngọt');
  await chair.getByRole('paragraph').getByText('Cần thêm hồ trữ nước ngọt').waitFor();
};

const vote = async (chair: Page, member: Page, screen: Page) => {
  const text = 'Thống nhất đánh giá kết quả thực hiện 24 chỉ tiêu như báo cáo đã trình';
  await press(chair, 'Thêm biểu quyết');
  await chair.getByLabel('Nội dung biểu quyết').fill(text);
  await confirm(chair, 'Lưu');
  await chair.getByRole('article', { name: text }).getByRole('button', { name: 'Mở biểu quyết' }).click();
  await member.getByText(/Mục \d · Biểu quyết/).waitFor();
  await press(member, 'Tán thành');
  await press(chair, 'Tán thành');
  await screen.getByText(text).waitFor();
  await expectUsable(member);
};

const typeAtOnce = async (chair: Page, secretary: Page) => {
  const noteOn = (page: Page) => page.getByRole('textbox', { name: 'Ý kiến của Ngô Quốc Bảo' });
  await visit(secretary, 'chair');
  await press(chair, 'Mời người tiếp theo');
  await secretary.route('**/note', (route) => route.abort());
  await noteOn(secretary).fill('Thiếu điện');
  await noteOn(chair).fill('Thiếu mặt bằng');
  await press(secretary, 'Giữ cả hai');
  await secretary.unroute('**/note');
  await secretary.getByRole('paragraph').getByText('Thiếu mặt bằng Thiếu điện').waitFor();
  await visit(secretary, 'screen');
};

const conduct = async (chair: Page, member: Page, screen: Page) => {
  // The member's tablet is an hour fast.
  await member.clock.setSystemTime(Date.now() + 3_600_000);
  await Promise.all([visit(chair, 'chair'), visit(member, 'seat'), visit(screen, 'screen')]);
  await choose(chair, 'Màn hình', 'Chiếu mã điểm danh');
  const code = await screen.getByRole('status', { name: 'Mã điểm danh' }).innerText();
  await member.getByLabel('Mã điểm danh').fill(code);
  await member.keyboard.press('Enter');
  await chair.getByText(/\b1\/50/).waitFor();
  await visit(chair, 'participants?view=roll');
  await press(chair, /^Ghi có mặt \d+ người còn lại/);
  await screen.getByText(/[45]\d\/50/).waitFor();
  await visit(chair, 'chair');
  await press(chair, 'Khai mạc');
  await confirm(chair, 'Khai mạc');
  await choose(chair, /\d\. Kết quả thực hiện Nghị quyết/, 'Chuyển sang mục này');
  await member.waitForURL(/paper=/);
  const paper = member.locator('.seat-paper');
  await paper.getByText('I. Kết quả chủ yếu').waitFor();
  await speak(chair, member, screen);
  await typeAtOnce(chair, screen);

  await choose(chair, 'Giải lao', '15 phút');
  await screen.getByText(/họp tiếp lúc/).waitFor();
  await press(chair, 'Họp tiếp');
  await screen.getByRole('heading', { level: 2, name: /Kết quả thực hiện/ }).waitFor();
  await choose(chair, 'Màn hình', 'Chiếu kết quả các chỉ tiêu');
  await screen.getByText('13/24 chỉ tiêu đạt và vượt').waitFor();

  await paper.evaluate((element) => element.scrollTo(0, 150));
  await choose(chair, /\d\. Phương hướng/, 'Xếp làm mục tiếp theo');
  await chair.getByText(/Tiếp theo: Phương hướng/).waitFor();
  await press(chair, /^Sang mục/);
  await member.getByText('Trang đồng chí đang đọc vẫn giữ nguyên').waitFor();
  expect(await paper.evaluate((element) => element.scrollTop)).toBe(150);
  await choose(chair, /\d\. Chương trình làm việc/, 'Thảo luận chung');
  await screen.getByText(/Mục \d và \d/).waitFor();

  await choose(chair, /chỉ ủy viên/, 'Chuyển sang mục này');
  await confirm(chair, 'Khách mời đã rời hội trường');
  await screen.getByRole('heading', { name: 'Hội nghị họp kín' }).waitFor();
  await member.getByText(/Họp kín · Trình bày/).waitFor();
  await choose(chair, /\d\. Kết quả thực hiện Nghị quyết/, 'Chuyển sang mục này');
  await confirm(chair, 'Kết thúc họp kín');
  await vote(chair, member, screen);
  await member.clock.setSystemTime(Date.now());
};

describe('the day of a conference', () => {
  it('is followed on a tablet and on the screen as the chair conducts it', { timeout: 300_000 }, () =>
    app.withPage('lanhdao', WIDE, (chair) =>
      app.withPage('uyvien', TABLET, (member) =>
        app.withPage('vanphong', WIDE, (screen) => conduct(chair, member, screen)),
      ),
    ),
  );

  it('shows the office a written opinion under its topic, to be answered', async () => {
    const openItem = async (page: Page) => {
      await visit(page, 'discussion');
      await page.getByRole('combobox', { name: 'Mục chương trình' }).click();
      await page.getByRole('option', { name: /Kết quả thực hiện Nghị quyết/ }).click();
    };
    await app.withPage('uyvien', PHONE, async (page) => {
      await openItem(page);
      await press(page, 'Viết ý kiến');
      await page.getByLabel('Vấn đề').fill('vốn đầu tư');
      await page.getByRole('textbox', { name: 'Nội dung' }).fill('Công khai tiến độ giải ngân hằng tháng');
      await confirm(page, 'Gửi ý kiến');
    });
    await app.withPage('vanphong', WIDE, async (page) => {
      await openItem(page);
      await page.getByRole('heading', { name: 'Vốn đầu tư · 3 ý kiến' }).waitFor();
      await page.getByRole('button', { name: 'Ghi giải trình' }).first().click();
      await page.getByLabel('Cơ quan soạn thảo').fill('Sở Tài chính');
      await page.getByRole('textbox', { name: 'Nội dung' }).fill('Sẽ công khai từ tháng 01');
      await confirm(page, 'Lưu');
      await page.getByText('Sẽ công khai từ tháng 01').waitFor();
      await expectUsable(page);
      await press(page, 'Sửa: Tổ 1');
      await page.getByLabel('Địa điểm').fill('Phòng họp số 1');
      await confirm(page, 'Lưu');
      await page.getByRole('heading', { name: 'Tổ 1 · Phòng họp số 1' }).waitFor();
    });
  });
});
