// From a conference to a published announcement: opening, voting, composing, editing, publishing, reading,
// correcting; two people editing at once; a reader's comment.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectAccessible, expectAccessibleAtBothSizes } from './accessible.ts';
import { PHONE, startApp, type TestApp, WIDE } from './app.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp();
});
afterAll(() => app?.stop());

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: typeof name === 'string' });
const saved = (page: Page) => page.getByRole('status').filter({ hasText: 'Đã lưu lúc' }).waitFor();

/** Creates a conference with one agenda item, opens it and stays on its page. */
const openConference = async (page: Page): Promise<void> => {
  await page.goto('/app/conferences');
  await button(page, 'Lên lịch hội nghị').first().click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Tên hội nghị').fill('Hội nghị lần thứ 8');
  await dialog.getByLabel('Lần thứ').fill('8');
  await dialog.getByLabel('Cơ quan họp').fill('Ban Chấp hành Đảng bộ tỉnh');
  await dialog.getByLabel('Ngày bắt đầu').fill('2021-12-20');
  await dialog.getByLabel('Năm', { exact: true }).fill('2021');
  await dialog.getByLabel('Số ủy viên đương nhiệm').fill('50');
  await button(page, 'Lưu').click();
  await page.getByRole('heading', { level: 1, name: 'Hội nghị lần thứ 8' }).waitFor();
  await button(page, 'Thêm mục').click();
  await page.getByLabel('Nội dung').fill('Chương trình làm việc quý I');
  await button(page, 'Lưu').click();
  await page.getByRole('heading', { level: 3, name: '1. Chương trình làm việc quý I' }).waitFor();
  await button(page, 'Khai mạc').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Khai mạc' }).click();
  await page.getByText('Số liệu hiện tại vẫn khớp số liệu đã chốt.').waitFor();
};

const vote = async (page: Page, votesFor: string): Promise<void> => {
  await button(page, 'Ghi biểu quyết').first().click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Nội dung biểu quyết').fill(`Thông qua (${votesFor})`);
  await dialog.getByLabel('Tán thành', { exact: true }).fill(votesFor);
};

describe('a conference', () => {
  it('is opened, and a vote fails at exactly half and passes above it', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await openConference(page);
      await vote(page, '25');
      await page.getByRole('dialog').getByText('Không thông qua', { exact: true }).waitFor();
      await page.getByRole('dialog').getByLabel('Tán thành', { exact: true }).fill('26');
      await expectAccessible(page);
      await page.getByRole('dialog').getByRole('button', { name: 'Ghi biểu quyết' }).click();
      await page.getByText('✓ thông qua').waitFor();
      // The dialog must be gone before axe checks the page, because its colours change while it fades out.
      await page.getByRole('dialog').waitFor({ state: 'detached' });
      await expectAccessible(page);
    });
  });
});

describe('an announcement', () => {
  it('is composed, edited, published, and its numbers show their origin', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await openConference(page);
      await button(page, 'Soạn thông báo').click();
      await button(page, 'Soạn bản mới').click();
      const text = page.getByRole('textbox', { name: 'Nội dung thông báo' });
      await text.waitFor();
      expect(await text.locator('.todo').count()).toBe(4);
      await button(page, 'Công bố').click();
      const dialog = page.getByRole('dialog');
      await dialog.getByRole('checkbox', { name: /đồng ý công bố/ }).waitFor();
      await dialog.getByText('Chưa công bố được: còn 4 chỗ phải xử lý.').waitFor();
      await expectAccessibleAtBothSizes(page);
      await dialog
        .getByRole('button', { name: /^Còn phải làm/ })
        .last()
        .click();
      await dialog.waitFor({ state: 'detached' });
      const last = text.locator('.todo').last();
      expect(await last.getAttribute('class')).toContain('selectednode');
      const top = (await last.boundingBox())!.y;
      expect(top > 0 && top < page.viewportSize()!.height).toBe(true);
      await page.keyboard.type('Nhận định thứ 4 của văn phòng.');
      for (let left = 3; left > 0; left--) {
        await text.locator('.todo').first().click();
        await page.keyboard.type(`Nhận định thứ ${4 - left} của văn phòng.`);
      }
      await page.getByLabel('Tóm tắt trong một, hai câu').fill('Kết quả năm 2021 và phương hướng năm 2022.');
      await saved(page);
      await button(page, 'Chọn kết quả').click();
      const result = page.getByRole('checkbox', { name: /^Kim ngạch xuất khẩu/ });
      const numbers = () => text.locator('[data-factid]').count();
      const before = await numbers();
      await result.press('Space');
      await expect.poll(numbers).toBeLessThan(before);
      expect(await result.isChecked()).toBe(false);
      await expectAccessible(page);
      await result.press('Space');
      await expect.poll(numbers).toBe(before);
      await page.keyboard.press('Escape');
      await result.waitFor({ state: 'detached' });
      await text.getByText('Nhận định thứ 4 của văn phòng.').click();
      await page.keyboard.press('End');
      await page.keyboard.type(' Thu ngân sách là ');
      await button(page, 'Chèn số liệu').click();
      await page.getByLabel('Tìm số liệu').fill('thu ngan sach ket qua');
      await page
        .getByRole('dialog')
        .getByRole('button', { name: /4\.960 tỷ đồng/ })
        .click();
      await saved(page);
      await page.getByText('Không còn vướng mắc; có thể công bố.').waitFor();
      await expectAccessible(page);
      await button(page, 'Công bố').click();
      await dialog.getByText('Để công bố, hãy đánh dấu ô xác nhận ở trên.').waitFor();
      // The figures come from reports that are not public: whoever publishes reads which.
      await page
        .getByRole('dialog')
        .getByRole('checkbox', { name: /đồng ý công bố/ })
        .check();
      await page.getByRole('dialog').getByRole('button', { name: 'Công bố' }).click();
      await page.getByText('đã công bố').first().waitFor();
      const address = await page.getByRole('link', { name: 'Xem trang công khai' }).getAttribute('href');
      await page.goto(address!);
      await page.getByText('Nhận định thứ 4 của văn phòng.').waitFor();
      const number = page.locator('a.live', { hasText: '4.960 tỷ đồng' }).last();
      await number.click();
      const provenance = page.getByRole('dialog');
      await provenance.getByText('Sở Tài chính').waitFor();
      await expectAccessible(page);
      await page.keyboard.press('Escape');
      expect(await provenance.count()).toBe(0);
    });
  });

  it('has reminders that are dismissed by mouse and keyboard, which can be undone', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await openConference(page);
      await button(page, 'Soạn thông báo').click();
      await button(page, 'Soạn bản mới').click();
      const dismiss = button(page, /^Bỏ lời nhắc: /);
      await dismiss.first().click();
      expect(await dismiss.count()).toBe(3);
      await button(page, 'Hoàn tác').click();
      expect(await dismiss.count()).toBe(4);
      await expectAccessibleAtBothSizes(page);
      const paragraphs = () => page.locator('.paper-text p').allTextContents();
      const before = await paragraphs();
      await page
        .locator('.paper-text p')
        .first()
        .click({ position: { x: 2, y: 8 } });
      for (const key of ['Enter', 'Space']) {
        await page.keyboard.press('Tab');
        await page.keyboard.press(key);
      }
      expect(await dismiss.count()).toBe(2);
      expect(await paragraphs()).toEqual(before);
      await page.getByText('Chưa công bố được: còn 2 chỗ phải xử lý.').waitFor();
    });
  });

  it('shows both texts to the second of two people who edit it at once', async () => {
    await app.withPage('vanphong', WIDE, async (first) => {
      await first.goto('/app/announcements');
      await first
        .getByRole('link', { name: /Hội nghị lần thứ 7/ })
        .first()
        .click();
      const lead = (page: Page) => page.getByLabel('Tóm tắt trong một, hai câu');
      await lead(first).waitFor();
      await app.withPage('quantri', WIDE, async (second) => {
        await second.goto(first.url());
        await lead(second).fill('Tóm tắt của quản trị.');
        await saved(second);
      });
      const text = first.getByRole('textbox', { name: 'Nội dung thông báo' });
      await text.locator('p').last().click();
      await first.keyboard.press('End');
      await first.keyboard.type(' Câu của văn phòng.');
      const dialog = first.getByRole('dialog', { name: 'Người khác vừa lưu thông báo này' });
      await dialog.getByText('Câu của văn phòng.').waitFor();
      await expectAccessible(first);
      await dialog.getByRole('button', { name: 'Lấy bản kia, thêm phần của tôi vào cuối' }).click();
      await saved(first);
      expect(await lead(first).inputValue()).toBe('Tóm tắt của quản trị.');
      expect(await text.getByText('Câu của văn phòng.').count()).toBe(1);
    });
  });

  it('accepts a comment from a phone and shows it after approval', async () => {
    const path = '/cong-khai/ben-tre/thong-bao/ket-qua-hoi-nghi-lan-thu-7-ban-chap-hanh-dang-bo-tinh-khoa-xi';
    await app.withPage(null, PHONE, async (page) => {
      await page.goto(path);
      await page.getByLabel('Tên hiển thị').fill('Chị Tư');
      await page.getByLabel('Ý kiến của bạn').fill('Mong xã tôi sớm có nước sạch.');
      await button(page, 'Gửi ý kiến').click();
      await page.getByText('Đã nhận ý kiến của bạn').waitFor();
      await expectAccessible(page);
    });
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto('/app/comments');
      await page.getByText('Mong xã tôi sớm có nước sạch.').waitFor();
      await expectAccessible(page);
      await button(page, 'Duyệt').first().click();
      await page.getByText('đã duyệt').first().waitFor();
      await page.goto(path);
      await page.getByText('Mong xã tôi sớm có nước sạch.').waitFor();
    });
  });
});

describe('the public pages', () => {
  const base = '/cong-khai/ben-tre';
  it('state a growth once, and align the reason for a rating left on a phone', async () => {
    await app.withPage(null, PHONE, async (page) => {
      await page.goto(`${base}/chi-tieu`);
      const growth = page.getByRole('row', { name: /tăng.*GRDP/i }).first();
      expect.soft(await growth.locator('td').nth(3).innerText()).toBe('–');
      const reason = page.locator('td:last-child .what').first();
      expect(await reason.evaluate((one) => getComputedStyle(one).textAlign)).toBe('left');
    });
  });

  it.each([
    ['the first page', ''],
    ['the targets', '/chi-tieu'],
    ['the article', '/thong-bao/ket-qua-hoi-nghi-lan-thu-7-ban-chap-hanh-dang-bo-tinh-khoa-xi'],
  ])('are accessible on desktop and phone: %s', async (_name, path) => {
    await app.withPage(null, WIDE, async (page) => {
      await page.goto(base + path);
      await expectAccessibleAtBothSizes(page);
      await page.goto(`${base}${path}?lang=en`);
      await expectAccessibleAtBothSizes(page);
    });
  });
});
