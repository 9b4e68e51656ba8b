import type { Page } from 'playwright-core';
import { afterAll, expect, it } from 'vitest';
import { contract as conferences } from '../../src/features/conferences/contract.ts';
import { call, confirm, expectUsable, press } from './actions.ts';
import { PHONE, startApp, WIDE } from './app.ts';

const app = await startApp();
afterAll(() => app.stop());

let address = '';
await app.withPage('vanphong', WIDE, async (page) => {
  const { id } = (await call(page, conferences.listConferences, {})).conferences.find(
    ({ status }) => status === 'planned',
  )!;
  const { attendance } = await call(page, conferences.openConference, { id });
  await call(page, conferences.setAttendance, {
    id,
    people: attendance.map((seat) => ({ ...seat, state: 'present' as const })),
  });
  address = `/app/conferences/${id}`;
});

const inHall = (use: (office: Page, member: Page) => Promise<void>) =>
  app.withPage('vanphong', WIDE, (office) =>
    app.withPage('uyvien', 820, async (member) => {
      await Promise.all([office.goto(`${address}/votes`), member.goto(`${address}/seat`)]);
      await use(office, member);
    }),
  );

it('takes a named vote from a tablet that loses its connection, together with raised hands', () =>
  inHall(async (office, member) => {
    await press(office, 'Thêm biểu quyết');
    await office.getByRole('dialog').getByLabel('Mục chương trình').click();
    await office.getByRole('option').first().click();
    await office.getByLabel('Nội dung biểu quyết').fill('Thông qua chương trình hội nghị');
    await confirm(office, 'Lưu');
    const card = office.getByRole('article', { name: 'Thông qua chương trình hội nghị' });
    await press(card, 'Mở biểu quyết');
    await member.getByText('0/50 phiếu đã nhận').waitFor();
    await member.context().setOffline(true);
    await press(member, 'Không tán thành');
    await member.getByText('Chưa gửi được phiếu').waitFor();
    await member.context().setOffline(false);
    await card.getByText('1/50 phiếu đã nhận').waitFor();
    await member.getByText('Đã ghi ý kiến của đồng chí: Không tán thành').waitFor();
    await expectUsable(member);
    await press(card, 'Ghi theo giơ tay');
    await office.getByRole('dialog').getByLabel('Ý kiến').click();
    await office.getByRole('option', { name: 'Tán thành', exact: true }).click();
    await press(office, 'Chọn tất cả người chưa biểu quyết (49)');
    await confirm(office, 'Lưu');
    await card.getByText('50/50 phiếu đã nhận').waitFor();
    await press(card, 'Đóng biểu quyết');
    await member.getByText('49 tán thành').waitFor();
    await office.goto(`${address}/screen`);
    await office.getByText('49 tán thành').waitFor();
    await expectUsable(office);
  }));

it('casts a secret ballot without a cookie, once, from the device that got it', () =>
  inHall(async (office, member) => {
    const card = office.getByRole('article', { name: 'Lấy phiếu tín nhiệm' });
    await press(card, 'Mở biểu quyết');
    await confirm(office, 'Mở biểu quyết');
    await member.getByRole('button', { name: 'Ghi phiếu kín' }).waitFor();
    await app.withPage('uyvien', PHONE, async (phone) => {
      await phone.goto(`${address}/votes`);
      await phone.getByText('đã được phát cho một máy khác').waitFor();
      await using _script = await phone.addInitScript('delete Crypto.prototype.subtle');
      await phone.reload();
      await phone.getByText('địa chỉ không phải https').waitFor();
    });
    await member.reload();
    await press(member, 'Ghi phiếu kín');
    await member.getByLabel('Tín nhiệm cao').first().check();
    await press(member, 'Bỏ phiếu');
    await member.getByText('không hợp lệ với người còn để trống').waitFor();
    await expectUsable(member);
    const [ballot] = await Promise.all([
      member.waitForRequest('**/ballots'),
      press(member, 'Xác nhận bỏ phiếu'),
    ]);
    expect(await ballot.allHeaders()).not.toHaveProperty('cookie');
    await member.getByText('Đã bỏ phiếu vào thùng').waitFor();
    expect(await member.evaluate('JSON.stringify(localStorage)')).not.toMatch(/signature|marks/);
    await card.getByText('1/50 phiếu đã nhận').waitFor();
    await press(card, 'Hủy biểu quyết');
    await office.getByLabel('Lý do').fill('Chuyển sang phiếu giấy');
    await confirm(office, 'Hủy biểu quyết');
  }));

it('publishes an election that the counting board signs, and shows its correction', () =>
  inHall(async (office, member) => {
    const card = office.getByRole('article', { name: 'Bầu bổ sung' });
    for (const step of ['Mở biểu quyết', 'Đóng biểu quyết', 'Ghi ban kiểm phiếu']) await press(card, step);
    for (const name of ['Đặng Ngọc Mai', 'Nguyễn Thanh Thảo'])
      await office.getByRole('checkbox', { name }).check();
    await confirm(office, 'Lưu');
    await press(card, 'Nhập kết quả kiểm phiếu');
    await office.getByLabel('Số phiếu thu về').fill('49');
    for (const [at, votes] of ['45', '42', '40', '30', '30'].entries())
      await office.getByLabel('Số phiếu bầu').nth(at).fill(votes);
    await confirm(office, 'Lưu');
    await member.getByRole('link', { name: 'Mở trang kiểm phiếu' }).click();
    for (const page of [member, office]) {
      await press(page, 'Ký kết quả kiểm phiếu');
      await confirm(page, 'Ký kết quả kiểm phiếu');
    }
    await press(card, 'Đính chính');
    await office.getByLabel('Số phiếu bầu').nth(4).fill('20');
    await office.getByLabel('Lý do').fill('Nhập nhầm so với biên bản');
    await confirm(office, 'Đính chính');
    await member.getByText('Bầu được 4/4 người').waitFor();
    await expectUsable(office);
  }));
