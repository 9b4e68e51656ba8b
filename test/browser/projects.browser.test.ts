// Projects: created by the office, a milestone reported by the unit, a change with a reason, linked tasks.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { expectAccessible } from './accessible.ts';
import { PHONE, startApp, type TestApp, WIDE } from './app.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp();
});
afterAll(() => app?.stop());

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const dialog = (page: Page) => page.getByRole('dialog');
const choose = async (page: Page, field: string, name: string) => {
  await dialog(page).getByRole('combobox', { name: field }).fill(name);
  await page.getByRole('option', { name }).click();
};

const field = (page: Page, name: string) => dialog(page).getByRole('textbox', { name, exact: true });
const save = async (page: Page) => {
  await button(page, 'Lưu').click();
  await dialog(page).waitFor({ state: 'detached' });
};

const NAME = 'Trung tâm huấn luyện thể thao Sơn Đông';

describe('a project', () => {
  let address = '';

  it('is created after a question about its name, with a computed group', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto('/app/projects?q=CTTD-01');
      await page.getByRole('link', { name: 'Cầu Rạch Miễu 2' }).waitFor();
      await expectAccessible(page);
      await button(page, 'Thêm công trình, dự án').click();
      await field(page, 'Tên').fill('Dự án cau Rach Mieu II');
      await dialog(page).getByRole('link', { name: 'CTTD-01 · Cầu Rạch Miễu 2' }).waitFor();
      await field(page, 'Mã').fill('CTTD-01');
      await choose(page, 'Đơn vị phụ trách', 'Sở Tài chính');
      await dialog(page).getByRole('combobox', { name: 'Loại', exact: true }).click();
      await page.getByRole('option', { name: 'Công trình trọng điểm' }).click();
      await field(page, 'Tổng mức đầu tư').fill('250.000,5');
      await dialog(page).getByRole('combobox', { name: 'Loại công trình để phân nhóm' }).click();
      await page.getByRole('option', { name: /^Y tế, văn hóa/ }).click();
      await field(page, 'Ngày quyết định chủ trương').fill('2023-03-01');
      await dialog(page).getByText('Theo luật: Nhóm B').waitFor();
      await field(page, 'Vĩ độ').fill('10,2612');
      await field(page, 'Kinh độ').fill('106,3411');
      await button(page, 'Thêm mốc').click();
      await field(page, 'Mốc').fill('Khởi công');
      await field(page, 'Kế hoạch').fill('2024-01-15');
      await expectAccessible(page);
      await dialog(page).getByLabel('Không, đây là một dự án khác').check();
      await button(page, 'Lưu').click();
      await dialog(page).getByText('Mã CTTD-01 đã dùng').waitFor();
      await field(page, 'Tên').fill(NAME);
      await field(page, 'Mã').fill('TT-2023');
      await button(page, 'Lưu').click();
      await page.getByRole('heading', { level: 1, name: NAME }).waitFor();
      await page.getByText('250.000,5 triệu đồng').waitFor();
      await page.getByRole('img', { name: NAME }).waitFor();
      address = page.url();
    });
  });

  it('gets a decision, a next decision, a photo, a change with a reason and a task', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto(address);
      await button(page, 'Ghi quyết định').click();
      await dialog(page).getByRole('combobox', { name: 'Loại quyết định' }).click();
      await page.getByRole('option', { name: 'Phê duyệt dự án' }).click();
      await field(page, 'Ngày quyết định').fill('2023-06-01');
      await field(page, 'Cơ quan quyết định').fill('UBND tỉnh');
      await field(page, 'Tổng mức đầu tư theo quyết định').fill('200000');
      await dialog(page).getByLabel('Lấy số này làm tổng mức đầu tư').uncheck();
      await save(page);
      await page.getByText('cao hơn 50,0 tỷ đồng (+25%)').waitFor();
      await page.getByText('Quyết định gần nhất duyệt 200 tỷ đồng').waitFor();
      await button(page, 'Nêu việc cần quyết định').click();
      await field(page, 'Việc cần quyết định').fill('chọn vị trí nhà thi đấu');
      await field(page, 'Cơ quan quyết định').fill('UBND tỉnh');
      await button(page, 'Thêm phương án').click();
      await field(page, 'Phương án A').fill('Cạnh sân vận động');
      await save(page);
      await button(page, 'Thêm ảnh').click();
      await dialog(page).locator('input[type=file]').setInputFiles('seeds/ben-tre/hoi-nghi.jpg');
      await field(page, 'Mô tả ảnh').fill('Buổi họp dân');
      await save(page);
      await button(page, 'Sửa').click();
      await field(page, 'Địa điểm').fill('Ba Tri');
      await field(page, 'Lý do thay đổi').fill('Đã chọn địa điểm');
      await save(page);
      await page.getByText('(trống) → Ba Tri').waitFor();
      await button(page, `Giao nhiệm vụ: ${NAME}`).click();
      await dialog(page).getByLabel('Nội dung nhiệm vụ').fill('Bàn giao mặt bằng nhà thi đấu');
      await choose(page, 'Chủ trì', 'Sở Tài chính');
      await button(page, 'Lưu').click();
      await page.getByRole('link', { name: `TT-2023 · ${NAME}` }).click();
      await page.getByRole('link', { name: 'Bàn giao mặt bằng nhà thi đấu' }).waitFor();
      await expectAccessible(page);
    });
  });

  it('is shown to a leader on a phone among the key projects, and found with the filters', async () => {
    await app.withPage('lanhdao', PHONE, async (page) => {
      await page.goto('/app/investment/key-projects');
      await page.getByRole('heading', { name: /công trình đang chậm/ }).waitFor();
      const card = page.getByRole('article').filter({ hasText: NAME });
      await card.getByText('chọn vị trí nhà thi đấu').waitFor();
      await card
        .getByRole('img', { name: 'Buổi họp dân' })
        .evaluate((image: HTMLImageElement) => image.decode());
      await expectAccessible(page);
      await page.getByRole('figure').getByRole('link', { name: NAME }).press('Enter');
      await page.getByRole('heading', { level: 1, name: NAME }).waitFor();
      await page.goto('/app/projects?q=TT-2023');
      await page.getByRole('link', { name: NAME }).waitFor();
      expect(await page.getByRole('combobox', { name: 'Tiến độ' }).isVisible()).toBe(false);
      await page.getByRole('button', { name: 'Bộ lọc' }).click();
      await page.getByRole('combobox', { name: 'Tiến độ' }).click();
      await page.getByRole('option', { name: 'Đúng tiến độ' }).click();
      await page.getByRole('button', { name: 'Bộ lọc (1)' }).waitFor();
      await page.getByText('Không có công trình, dự án nào khớp').waitFor();
    });
  });

  it('has its milestone reported by its unit, which cannot change anything else', async () => {
    await app.withPage('taichinh', PHONE, async (page) => {
      await page.goto(address);
      await button(page, 'Cập nhật tiến độ').click();
      await dialog(page).getByRole('radio', { name: 'Đã đạt' }).check();
      await field(page, 'Thực tế').fill('2024-01-20');
      await field(page, 'Ghi chú').fill('Chậm năm ngày vì mưa');
      await save(page);
      await page.getByText('đạt 20/01/2024').waitFor();
      await expectAccessible(page);
      for (const name of ['Sửa', 'Ghi quyết định', 'Đổi ảnh'])
        expect(await button(page, name).count()).toBe(0);
    });
  });
});

describe('an agenda item', () => {
  it('shows its tasks and is linked from them', async () => {
    await app.withPage('vanphong', WIDE, async (page) => {
      await page.goto('/app/conferences');
      await page
        .getByRole('link', { name: /Hội nghị lần thứ 7/ })
        .first()
        .click();
      const first = page.getByRole('button', { name: /^Giao nhiệm vụ: / }).first();
      const item = (await first.getAttribute('aria-label'))!.replace('Giao nhiệm vụ: ', '');
      await first.click();
      await dialog(page).getByLabel('Nội dung nhiệm vụ').fill('Tiếp thu ý kiến về nội dung này');
      await choose(page, 'Chủ trì', 'Sở Tài chính');
      await button(page, 'Lưu').click();
      await page.getByRole('heading', { level: 1, name: 'Tiếp thu ý kiến về nội dung này' }).waitFor();
      await page.getByRole('link', { name: item }).click();
      await page.getByRole('link', { name: 'Tiếp thu ý kiến về nội dung này' }).waitFor();
      await expectAccessible(page);
    });
  });
});
