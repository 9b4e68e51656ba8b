import { afterAll, beforeAll, expect, it } from 'vitest';
import { expectAccessible } from './accessible.ts';
import { confirm, expectUsable, press } from './actions.ts';
import { startApp, type TestApp, WIDE } from './app.ts';

let app: TestApp;
beforeAll(async () => {
  app = await startApp();
});
afterAll(async () => {
  await app?.stop();
});

it('replaces a resolution that was adopted by mistake', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const post = async (path: string, data: object): Promise<string> => {
      const response = await page.request.post(`/api/${path}`, { data, headers: { 'x-plenum': '1' } });
      expect(response.status(), await response.text()).toBe(200);
      return (await response.json()).id;
    };
    const dialog = page.getByRole('dialog');
    const open = (name: string) => page.getByRole('button', { name, exact: true }).click();
    const submit = async (name: string) => {
      await dialog.getByRole('button', { name }).click();
      await dialog.waitFor({ state: 'hidden' });
    };
    const documentId = await post('documents', {
      type: 'nghi_quyet',
      title: 'Nhiệm vụ năm 2023',
      issuer: 'Huyện ủy',
      issuedOn: '2022-12-05',
    });
    const wrong = await post('resolutions', { title: 'Nghị quyết nhầm', period: '2023', documentId });
    const right = await post('resolutions', { title: 'Nghị quyết đúng', period: '2023' });

    await page.goto(`/app/resolutions/${wrong}`);
    await open('Thêm chỉ tiêu');
    await dialog.getByLabel('Mức', { exact: true }).fill('286');
    await dialog.getByLabel('Chỉ tiêu thống kê').fill('Vườn mẫu');
    await page.getByRole('option', { name: 'Tạo chỉ tiêu mới “Vườn mẫu”' }).click();
    await dialog.getByLabel('Đơn vị tính').fill('vườn');
    await open('Thêm vào danh mục');
    await submit('Lưu chỉ tiêu');
    await page.getByRole('row', { name: /Vườn mẫu.*286/ }).waitFor();
    await open('Thông qua');
    await submit('Thông qua');
    await page.getByText('thông qua 05/12/2022').waitFor();

    await page.goto(`/app/resolutions/${right}`);
    await page.getByText('đang dùng một nghị quyết khác').waitFor();
    await expectAccessible(page);
    await page.getByRole('link', { name: 'Nghị quyết nhầm' }).click();
    await open('Hủy ghi nhận thông qua');
    await dialog.getByLabel('Lý do').fill('Của huyện khác');
    await submit('Hủy ghi nhận thông qua');
    await open('Bỏ dự thảo');
    await submit('Bỏ dự thảo');
    await page.getByRole('link', { name: 'Nghị quyết đúng' }).waitFor();
    await page.getByRole('link', { name: 'Nghị quyết nhầm' }).waitFor({ state: 'detached' });
  });
});

it('leads from a resolution that arrives after a plan to its adoption for the year', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const targets = [
      '- Thu ngân sách nhà nước đạt 4.200 tỷ đồng.',
      '- Sản lượng lương thực có hạt đạt 42.000 tấn.',
      '- Diện tích trồng rừng mới đạt 800 ha.',
      '- Tổng đàn lợn đạt 36.000 con.',
      '- Kim ngạch xuất khẩu đạt 900 triệu USD.',
      '- Tỷ lệ gia đình văn hóa đạt 90%.',
    ];
    const upload = async (head: string, count: number) => {
      const text = [
        'Ngày 18 tháng 12 năm 2015',
        head,
        'Các chỉ tiêu chủ yếu năm 2016:',
        ...targets.slice(0, count),
      ];
      const file = { name: `${count}.txt`, mimeType: 'text/plain', buffer: Buffer.from(text.join('\n')) };
      await page.goto('/app/readings?from=year');
      await page.locator('input[type=file]').setInputFiles(file);
    };
    await upload('KẾ HOẠCH\nPhát triển kinh tế - xã hội năm 2016', 5);
    await press(page, 'Đã thông qua');
    await press(page, /^Lưu 5 chỉ tiêu/);
    await page.getByText('Đã lưu 5 chỉ tiêu').waitFor();

    await upload('NGHỊ QUYẾT\nvề nhiệm vụ năm 2016', 6);
    await page
      .getByRole('region', { name: /dùng nhầm nghị quyết/ })
      .getByText('6 chỉ tiêu')
      .waitFor();
    await expectUsable(page);
    await page.getByRole('link', { name: 'Mở nghị quyết đang dùng' }).click();
    await press(page, 'Hủy ghi nhận thông qua');
    await page.getByLabel('Lý do').fill('Kế hoạch của UBND');
    await confirm(page, 'Hủy ghi nhận thông qua');
    await page.goBack();
    await page.getByRole('link', { name: 'Mở văn bản mới' }).click();
    await press(page, /^Lưu \d+ dữ kiện/);
    await press(page, 'Đã thông qua');
    await press(page, 'Lưu vào hệ thống');
    await page.getByText('được ghi là đã thông qua').waitFor();
    await page.goto('/app/readings/year?year=2016');
    await page.getByText('lập 6', { exact: true }).waitFor();

    const edit = page.getByRole('link', { name: 'Sửa chỉ tiêu' });
    await edit.click();
    await press(page, 'Lập bản sửa đổi');
    await page.getByRole('button', { name: 'Bỏ dự thảo' }).waitFor();
    const { pathname } = new URL(page.url());
    await page.goto('/app/readings/year?year=2016');
    for (const link of [page.getByRole('link', { name: 'Mở bản sửa đổi' }), edit])
      expect(await link.getAttribute('href')).toContain(pathname);
  });
});

it('names both resolutions of a year, and an annex that arrives after the adoption', async () => {
  await app.withPage('vanphong', WIDE, async (page) => {
    const list = ['Đàn trâu', 'Đàn dê', 'Đàn thỏ', 'Đàn ngựa', 'Đàn vịt'].map(
      (name) => `- ${name} đạt 9.000 con.`,
    );
    const resolution = (number: number, day: string) =>
      `Số: ${number}-NQ/TU\nBến Tre, ngày ${day}\nNGHỊ QUYẾT\nvề nhiệm vụ năm 2014\nCác chỉ tiêu chủ yếu năm 2014:\n${list.join('\n')}`;
    const upload = async (...texts: string[]) => {
      await page.goto('/app/readings?from=year');
      await page.locator('input[type=file]').setInputFiles(
        texts.map((text, i) => ({
          name: `nq-${i}.txt`,
          mimeType: 'text/plain',
          buffer: Buffer.from(text),
        })),
      );
    };
    await upload(resolution(71, '18 tháng 12 năm 2013'), resolution(82, '24 tháng 7 năm 2014'));
    const card = page.getByRole('region', { name: 'Năm 2014 có hai nghị quyết' });
    await card.getByRole('link', { name: 'Mở nghị quyết kia' }).waitFor();
    expect(await card.innerText()).toMatch(/Sẽ dùng.*82-NQ\/TU.*Không dùng.*71-NQ\/TU/s);
    await expectUsable(page);
    await press(page, 'Đã thông qua');
    await press(page, /^Lưu 5 chỉ tiêu/);
    await page.getByText('Đã lưu 5 chỉ tiêu').waitFor();

    await upload(
      'CÁC CHỈ TIÊU NĂM 2014\n(Kèm theo Nghị quyết số 82-NQ/TU ngày 24/7/2014)\nTT\tChỉ tiêu\tĐVT\tKế hoạch năm 2014\n1\tSản lượng muối\tTấn\t700\n2\tDiện tích cói\tHa\t90',
    );
    await page.getByText('có 2 chỉ tiêu mà nghị quyết đã thông qua chưa có').waitFor();
  });
});
